//! Starts the page.
fn main() {
    dynamo_web::adapters::trap::set();
    yew::Renderer::<dynamo_web::App>::new().render();
}
