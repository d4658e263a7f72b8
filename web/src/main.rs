//! Starts the page.
fn main() {
    // The laboratory's workers load this module too.
    if web_sys::window().is_none() {
        return;
    }
    dynamo_web::adapters::trap::set();
    dynamo_web::kit::scheduler::flush_on_input();
    // Otherwise the first frame shows a page that has neither measured itself nor any listeners.
    dynamo_web::kit::scheduler::flush_soon();
    yew::Renderer::<dynamo_web::App>::new().render();
}
