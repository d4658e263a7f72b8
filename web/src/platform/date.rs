//! The date of stored work, in the user's time zone.

use js_sys::Date;

use crate::platform::frame::object;

thread_local! {
    /// Making a format takes much longer than using it.
    static DAY: js_sys::Function = {
        let options = object(&[("dateStyle", "long".into())]);
        js_sys::Intl::DateTimeFormat::new(&js_sys::Array::of1(&"en-GB".into()), &options.into()).format()
    };
}

/// " · today, 14:05" or " · 3 December 2026, 14:05". Seconds tell apart runs with the same steps.
pub(crate) fn after_dot(millis: u64, has_seconds: bool) -> String {
    let then = Date::new(&(millis as f64).into());
    let day = |date: &Date| DAY.with(|it| it.call1(it, date).ok()?.as_string());
    let Some(name) = day(&then).filter(|_| millis > 0) else { return String::new() };
    let name = if day(&Date::new_0()).as_ref() == Some(&name) { "today" } else { &name };
    let seconds = if has_seconds { format!(":{:02}", then.get_seconds()) } else { String::new() };
    format!(" · {name}, {}:{:02}{seconds}", then.get_hours(), then.get_minutes())
}
