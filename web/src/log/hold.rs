//! Keeps the rows of the log still while someone reads them or is about to press one.

use std::cell::RefCell;
use std::rc::Rc;

use dynamo_sim::Moment;

/// The last moment that the log lists, and what keeps it from following playback.
#[derive(Default)]
pub(crate) struct Hold {
    /// Whether a pointer has moved or gone down on the rows, and has not left them.
    pub is_pointed_at: bool,
    /// Whether a row has the focus.
    pub has_focus: bool,
    /// Whether the newest row is scrolled out of view.
    pub is_scrolled: bool,
    listed: Moment,
    previous_playhead: Moment,
    was_playing: bool,
}

impl Hold {
    /// Moves on with the playhead unless the rows are held, and returns the last moment to list.
    /// `is_paged_back` says that the user has pressed Earlier.
    pub(crate) fn follow(
        &mut self,
        playhead: Moment,
        is_playing: bool,
        is_paged_back: bool,
    ) -> Moment {
        // Whoever moves the paused playhead, or starts playback, wants to see what happens there.
        let is_users_move = !self.was_playing && (is_playing || playhead != self.previous_playhead);
        if is_users_move {
            self.is_scrolled = false;
        }
        let is_held = self.is_pointed_at || self.has_focus || self.is_scrolled || is_paged_back;
        let lists_future = playhead < self.listed;
        if is_users_move || !is_held || lists_future {
            self.listed = playhead;
        }
        self.previous_playhead = playhead;
        self.was_playing = is_playing;
        self.listed
    }

    /// Lists everything up to the playhead again.
    pub(crate) fn release(&mut self) {
        self.is_scrolled = false;
        self.has_focus = false;
        self.is_pointed_at = false;
    }
}

/// A handler that records an event in the hold.
pub(crate) fn on<E: 'static>(hold: &Rc<RefCell<Hold>>, note: fn(&mut Hold, E)) -> yew::Callback<E> {
    let hold = hold.clone();
    yew::Callback::from(move |event| note(&mut hold.borrow_mut(), event))
}
