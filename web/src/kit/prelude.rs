//! Yew's prelude, with hooks that are compiled once.
//!
//! Yew's state, effect and memo hooks are generic over their value and their closure, so each call
//! adds its own copy of them to the Wasm module. The hooks here have the same names and behaviour.
//! They box their arguments and call a single instance of Yew's hook.

use std::any::Any;
use std::cell::RefCell;
use std::marker::PhantomData;
use std::ops::Deref;
use std::rc::Rc;

use yew::html::ImplicitClone;
pub(crate) use yew::prelude::*;

/// A value whose type only the caller of a hook knows.
struct Erased {
    value: Box<dyn Any>,
    equals: fn(&Erased, &Erased) -> bool,
}

impl Erased {
    fn new<T: PartialEq + 'static>(value: T) -> Self {
        Erased { value: Box::new(value), equals: |one, other| one.get::<T>() == other.get::<T>() }
    }

    fn get<T: 'static>(&self) -> &T {
        self.value.downcast_ref().expect(SAME_ORDER)
    }
}

const SAME_ORDER: &str = "hooks run in the same order in every render";

impl PartialEq for Erased {
    fn eq(&self, other: &Self) -> bool {
        (self.equals)(self, other)
    }
}

/// Like [`yew::UseStateHandle`].
pub(crate) struct UseStateHandle<T>(yew::UseStateHandle<Erased>, PhantomData<T>);

/// Like [`yew::UseStateSetter`].
pub(crate) struct UseStateSetter<T>(yew::UseStateSetter<Erased>, PhantomData<T>);

impl<T: PartialEq + 'static> UseStateHandle<T> {
    /// Replaces the value.
    pub(crate) fn set(&self, value: T) {
        self.0.set(Erased::new(value));
    }

    /// A handle that can only replace the value.
    pub(crate) fn setter(&self) -> UseStateSetter<T> {
        UseStateSetter(self.0.setter(), PhantomData)
    }
}

impl<T: PartialEq + 'static> UseStateSetter<T> {
    /// Replaces the value.
    pub(crate) fn set(&self, value: T) {
        self.0.set(Erased::new(value));
    }

    /// A new callback that replaces the value.
    pub(crate) fn to_callback(&self) -> Callback<T> {
        self.0.to_callback().reform(Erased::new)
    }
}

impl<T: 'static> Deref for UseStateHandle<T> {
    type Target = T;

    fn deref(&self) -> &T {
        self.0.get()
    }
}

impl<T> Clone for UseStateHandle<T> {
    fn clone(&self) -> Self {
        UseStateHandle(self.0.clone(), PhantomData)
    }
}

impl<T> Clone for UseStateSetter<T> {
    fn clone(&self) -> Self {
        UseStateSetter(self.0.clone(), PhantomData)
    }
}

impl<T> ImplicitClone for UseStateHandle<T> {}

impl<T> PartialEq for UseStateHandle<T> {
    fn eq(&self, other: &Self) -> bool {
        self.0 == other.0
    }
}

impl<T> PartialEq for UseStateSetter<T> {
    fn eq(&self, other: &Self) -> bool {
        self.0 == other.0
    }
}

/// Like [`yew::use_state_eq`].
#[hook]
pub(crate) fn use_state_eq<T, F>(init: F) -> UseStateHandle<T>
where
    T: PartialEq + 'static,
    F: FnOnce() -> T,
{
    let init: Box<dyn FnOnce() -> Erased> = Box::new(|| Erased::new(init()));
    UseStateHandle(yew::use_state_eq(init), PhantomData)
}

/// Like [`yew::use_mut_ref`].
#[hook]
pub(crate) fn use_mut_ref<T, F>(init: F) -> Rc<RefCell<T>>
where
    T: 'static,
    F: FnOnce() -> T,
{
    let init: Box<dyn FnOnce() -> Rc<dyn Any>> = Box::new(|| Rc::new(RefCell::new(init())));
    downcast(yew::use_ref(init))
}

type Compute<'a> = Box<dyn FnOnce(&Erased) -> Rc<dyn Any> + 'a>;

/// Like [`yew::use_memo`].
#[hook]
pub(crate) fn use_memo<T, F, D>(deps: D, compute: F) -> Rc<T>
where
    T: 'static,
    F: FnOnce(&D) -> T,
    D: PartialEq + 'static,
{
    let compute: Compute<'_> = Box::new(|deps| Rc::new(compute(deps.get())));
    downcast(yew::use_memo(Erased::new(deps), compute))
}

fn downcast<T: 'static>(stored: Rc<Rc<dyn Any>>) -> Rc<T> {
    Rc::unwrap_or_clone(stored).downcast().expect(SAME_ORDER)
}

type Cleanup = Box<dyn FnOnce()>;

/// Like [`yew::use_effect_with`].
pub(crate) fn use_effect_with<T: PartialEq + 'static, D: TearDown>(
    deps: T,
    effect: impl FnOnce(&T) -> D + 'static,
) -> impl Hook<Output = ()> {
    let effect: Box<dyn FnOnce(&Erased) -> Cleanup> = Box::new(|deps| cleanup(effect(deps.get())));
    yew::use_effect_with(Erased::new(deps), effect)
}

fn cleanup(of_effect: impl TearDown) -> Cleanup {
    Box::new(|| of_effect.tear_down())
}
