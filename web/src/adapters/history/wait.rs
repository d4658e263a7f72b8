//! The wait for the browser after the page has asked it to go back, which it may ignore.

use std::cell::Cell;
use std::rc::Rc;

use gloo_timers::callback::Timeout;
use yew::functional::UseForceUpdateHandle;

/// How long the page waits, in milliseconds.
const PATIENCE: u32 = 5_000;

/// Renders the page again when its time is up, unless it is dropped before.
pub(crate) struct Wait {
    is_overdue: Rc<Cell<bool>>,
    _timer: Timeout,
}

impl Wait {
    /// Starts the timer.
    pub(crate) fn begin(page: UseForceUpdateHandle) -> Wait {
        let is_overdue = Rc::new(Cell::new(false));
        let timer = Timeout::new(PATIENCE, {
            let is_overdue = is_overdue.clone();
            move || {
                is_overdue.set(true);
                page.force_update();
            }
        });
        Wait { is_overdue, _timer: timer }
    }

    /// Whether its time is up.
    pub(crate) fn is_overdue(&self) -> bool {
        self.is_overdue.get()
    }
}
