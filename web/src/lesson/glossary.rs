//! The glossary: all terms on one page, each with a short run.

use dynamo_session::course::study::Study;
use dynamo_session::session::Navigate;
use yew::prelude::*;

use crate::kit::tag;
use crate::lesson::text::Text;
use crate::state::store::use_dispatch;
use crate::words::SEE_AN_EXAMPLE;

/// All terms.
#[component]
pub(crate) fn Glossary() -> Html {
    let dispatch = use_dispatch();
    let terms = use_memo((), |()| dynamo_lessons::glossary().unwrap_or_default());
    let see = |index: usize| {
        let (dispatch, terms) = (dispatch.clone(), terms.clone());
        Callback::from(move |_: MouseEvent| {
            let study = Study::new(None, terms[index].lesson());
            dispatch.dispatch(Navigate::Study(Box::new(study), 0));
        })
    };
    html! {
        <dl class="glossary">
            { for terms.iter().enumerate().map(|(index, term)| html! {
                <div key={term.name.clone()}>
                    <dt>{ &term.name }</dt>
                    <dd>
                        <Text blocks={term.text.clone()} />
                        { tag::button("link", SEE_AN_EXAMPLE, see(index)) }
                    </dd>
                </div>
            }) }
        </dl>
    }
}
