//! The rarer fields of a request, under "More options".

use dynamo_core::NodeId;
use dynamo_core::quorum::Quorum;
use dynamo_session::commands::forms::{OperationErrors, RequestOptions};
use dynamo_session::request_form::FormChange;
use dynamo_sim::View;
use yew::prelude::*;

use crate::kit::fields::{Field, on_choose, on_type};
use crate::state::store::use_dispatch;

/// Each node with its name in the list.
pub(crate) fn node_labels(view: &View) -> Vec<(NodeId, String)> {
    let label = |name, is_up| if is_up { name } else { format!("{name} (down)") };
    view.nodes.iter().map(|(id, node)| (*id, label(view.name(*id), node.is_up()))).collect()
}

/// The props of [`Options`].
#[derive(Clone, PartialEq, Properties)]
pub(crate) struct OptionsProps {
    pub is_open: bool,
    pub quorum: Quorum,
    pub nodes: Vec<(NodeId, String)>,
    pub options: RequestOptions,
    pub errors: UseStateHandle<OperationErrors>,
}

/// The node to ask, R and W, and whether to write without the context.
#[component]
pub(crate) fn Options(props: &OptionsProps) -> Html {
    let OptionsProps { is_open, quorum, nodes, options, errors } = props;
    let dispatch = use_dispatch();
    let change = |edit: fn(&mut RequestOptions, String)| {
        let dispatch = dispatch.clone();
        move |text| {
            let mut options = dispatch.session().form().options().clone();
            edit(&mut options, text);
            dispatch.dispatch(FormChange::Options(options));
        }
    };
    // The list shows "any node" once the chosen one is gone, and the form must agree.
    let is_gone = !options.via.is_empty() && nodes.iter().all(|it| it.0.to_string() != options.via);
    let set_via = change(|options, text| options.via = text);
    use_effect_with(is_gone, move |is_gone| {
        if *is_gone {
            set_via(String::new());
        }
    });
    let number = |id: &'static str,
                  label: &'static str,
                  value: &str,
                  now: u8,
                  then: fn(&mut RequestOptions, String)| {
        Field { id, label, class: "is-small", ..Field::default() }.around(html! {
            <input {id} class="input" inputmode="numeric" autocomplete="off" placeholder={now.to_string()}
                aria-describedby="put-needed-more" value={value.to_string()} oninput={on_type(change(then))} />
        })
    };
    let toggle_forgets = change(|options, _| options.forgets = !options.forgets);
    let forgets = move |_: Event| toggle_forgets(String::new());
    // Folded options still apply.
    let is_set = *options != RequestOptions::default();
    html! {
        <details class={classes!("more", is_set.then_some("is-set"))} open={*is_open}>
            <summary title="More options"><span>{ "More options" }</span></summary>
            <div class="row">
                { Field { id: "put-via", label: "Send to", ..Field::default() }.around(html! {
                    <select id="put-via" class="input" onchange={on_choose(change(|options, text| options.via = text))}>
                        <option value="" selected={options.via.is_empty()}>{ "any node" }</option>
                        { for nodes.iter().map(|(node, label)| html! {
                            <option key={node.0} value={node.to_string()} selected={options.via == node.to_string()}>{ label }</option>
                        }) }
                    </select>
                }) }
                { number("put-r", "R for get", &options.r, quorum.r(), |options, text| options.r = text) }
                { number("put-w", "W for put", &options.w, quorum.w(), |options, text| options.w = text) }
            </div>
            <div id="put-needed-more" class="field-more">
                if let Some(error) = &errors.needed { <p class="error" role="alert">{ error }</p> }
            </div>
            <label class="check">
                <input type="checkbox" checked={options.forgets} onchange={forgets} />
                <span>{ "Blind write" }<span class="hint">{ ": sends no context, so it can create siblings." }</span></span>
            </label>
        </details>
    }
}
