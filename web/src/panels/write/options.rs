//! The rarer fields of a request, under "More options".

use dynamo_core::NodeId;
use dynamo_core::quorum::Quorum;
use dynamo_session::commands::forms::{OperationErrors, OperationForm, PutOptions};
use dynamo_session::session::{Action, Merge};
use dynamo_sim::View;
use yew::prelude::*;

use super::{FormState, change};
use crate::kit::fields::{Field, on_choose, on_type};
use crate::state::store::use_dispatch;

/// Each node with its name in the list.
pub(crate) fn node_labels(view: &View) -> Vec<(NodeId, String)> {
    let label = |name, is_up| if is_up { name } else { format!("{name} (down)") };
    view.nodes.iter().map(|(id, node)| (*id, label(view.name(*id), node.is_up()))).collect()
}

/// Lets the put of a merge use these options for as long as their form exists.
#[hook]
pub(crate) fn use_for_merge(options: PutOptions) {
    let dispatch = use_dispatch();
    let tell = move |options| {
        if dispatch.session().put_options() != options {
            dispatch.dispatch(Action::Merge(Merge::Options(options)));
        }
    };
    use_effect_with(options, {
        let tell = tell.clone();
        move |options| tell(options.clone())
    });
    use_effect_with((), move |()| move || tell(PutOptions::default()));
}

/// The props of [`Options`].
#[derive(Clone, PartialEq, Properties)]
pub(crate) struct OptionsProps {
    pub is_open: bool,
    pub quorum: Quorum,
    pub nodes: Vec<(NodeId, String)>,
    pub form: FormState,
    pub errors: UseStateHandle<OperationErrors>,
}

/// The node to ask, R and W, and whether to write without the context.
#[component]
pub(crate) fn Options(props: &OptionsProps) -> Html {
    let OptionsProps { is_open, quorum, nodes, form, errors } = props;
    // The list shows "any node" once the chosen one is gone, and the form must agree.
    let is_gone = !form.via.is_empty() && nodes.iter().all(|it| it.0.to_string() != form.via);
    use_effect({
        let form = form.clone();
        move || {
            if is_gone {
                form.set(OperationForm { via: String::new(), ..(*form).clone() });
            }
        }
    });
    let number = |id: &'static str,
                  label: &'static str,
                  value: &str,
                  now: u8,
                  then: fn(&mut OperationForm, String)| {
        Field { id, label, class: "is-small", ..Field::default() }.around(html! {
            <input {id} class="input" inputmode="numeric" autocomplete="off" placeholder={now.to_string()}
                aria-describedby="put-needed-more" value={value.to_string()} oninput={on_type(change(form, then))} />
        })
    };
    let forgets = {
        let form = form.clone();
        Callback::from(move |_: Event| {
            form.set(OperationForm { forgets: !form.forgets, ..(*form).clone() });
        })
    };
    // Folded options still apply.
    let is_set = form.forgets || [&form.via, &form.r, &form.w].iter().any(|text| !text.is_empty());
    html! {
        <details class={classes!("more", is_set.then_some("is-set"))} open={*is_open}>
            <summary title="More options"><span>{ "More options" }</span></summary>
            <div class="row">
                { Field { id: "put-via", label: "Send to", ..Field::default() }.around(html! {
                    <select id="put-via" class="input" onchange={on_choose(change(form, |form, text| form.via = text))}>
                        <option value="" selected={form.via.is_empty()}>{ "any node" }</option>
                        { for nodes.iter().map(|(node, label)| html! {
                            <option key={node.0} value={node.to_string()} selected={form.via == node.to_string()}>{ label }</option>
                        }) }
                    </select>
                }) }
                { number("put-r", "R for get", &form.r, quorum.r(), |form, text| form.r = text) }
                { number("put-w", "W for put", &form.w, quorum.w(), |form, text| form.w = text) }
            </div>
            <div id="put-needed-more" class="field-more">
                if let Some(error) = &errors.needed { <p class="error" role="alert">{ error }</p> }
            </div>
            <label class="check">
                <input type="checkbox" checked={form.forgets} onchange={forgets} />
                <span>{ "Blind write" }<span class="hint">{ ": sends no context, so it can create siblings." }</span></span>
            </label>
        </details>
    }
}
