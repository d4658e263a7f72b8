//! The public items of the 0.2.0 library crates. This module stops compiling if one is removed,
//! renamed or made private. Nothing in it runs.
#![allow(deprecated, unused_imports, reason = "released names only have to exist")]

/// Items of a module.
macro_rules! names {
    ($($($module:ident)::+: $($name:ident)+;)+) => {
        $(const _: () = { use $($module)::+::{$($name),+}; };)+
    };
}

/// Public fields of a struct.
macro_rules! fields {
    ($($type:ty: [$($field:tt)+];)+) => {
        $(const _: fn($type) = |value| { $(let _ = value.$field;)+ };)+
    };
}

/// Variants of an enum, with their fields.
macro_rules! variants {
    ($($($path:ident)::+: $($variant:ident $({$($field:tt),+})?)+;)+) => {
        $(const _: () = {
            use $($path)::+ as Enum;
            $(let _ = |value: Enum| matches!(value, Enum::$variant { $($($field: _),+)? });)+
        };)+
    };
}

/// Methods and associated constants.
macro_rules! methods {
    ($($type:ty: $($name:ident $(<$parameter:ty>)?)+;)+) => {
        $(const _: fn() = || { $(let _ = <$type>::$name $(::<$parameter>)?;)+ };)+
    };
}

/// Methods with `impl Trait` arguments, which can only be named in a call.
macro_rules! calls {
    ($($type:ty: $name:ident($($argument:ty),+);)+) => {
        $(const _: fn() -> Option<()> = || {
            let _ = <$type>::$name($(None::<$argument>?),+);
            None
        };)+
    };
}

/// Functions of `dynamo-words`, with their number of arguments.
macro_rules! texts {
    ($($module:ident: $($name:ident $arguments:tt)+;)+) => {
        $(const _: fn() = || { $(let _ = dynamo_words::$module::$name $arguments;)+ };)+
    };
}

#[path = "../../released/0.2.0/api/dynamo_check.rs"]
mod check_items;
#[path = "../../released/0.2.0/api/dynamo_core.rs"]
mod core_items;
#[path = "../../released/0.2.0/api/dynamo_lab.rs"]
mod lab_items;
#[path = "../../released/0.2.0/api/dynamo_lessons.rs"]
mod lessons_items;
#[path = "../../released/0.2.0/api/dynamo_scene.rs"]
mod scene_items;
#[path = "../../released/0.2.0/api/dynamo_sim.rs"]
mod sim_items;
#[path = "../../released/0.2.0/api/dynamo_words.rs"]
mod words_items;
