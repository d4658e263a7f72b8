//! Starts the page.
fn main() {
    dynamo_web::start();
}
