//! What a reader does on the picture outside a lab: the move that a stop invites, the bubble of an object, and a what-if.

use super::{LabState, input};
use crate::web::action::UiAction;
use quorarium_core::language::tr;
use quorarium_core::lesson::Control;
use quorarium_core::render::target::Target;
use quorarium_core::session::bookmark::Bookmark;
use quorarium_core::session::moves::{InvitedMove, Move};
use quorarium_core::session::reader::READER;
use quorarium_core::session::watching;
use quorarium_core::session::why_not::WhatIf;

#[derive(Default)]
pub(crate) struct HandsOn {
    pub invited: Option<InvitedMove>,
    /// True if a touch opens a bubble instead of the inspector.
    pub has_bubbles: bool,
    /// The kinds of action that a goal leaves out of the bubbles.
    pub withheld: Vec<Control>,
    /// True while an action comes from the page around an embed, which also decides what is played after it.
    pub is_from_host: bool,
    pub(super) bubble: Option<Target>,
    /// The action that has just changed the run.
    pub(super) last_action: Option<LastAction>,
    what_if: Option<Progress>,
}

/// An action that has changed the run. Those that only the inspector offers are no moves.
pub(super) struct LastAction(pub Option<Move>);

enum Progress {
    /// The code that plays it is still being downloaded.
    Wanted(LastAction),
    Played {
        told: Box<WhatIf>,
        from: u64,
        end: Bookmark,
    },
}

/// What the page says about a what-if.
#[derive(Debug, PartialEq)]
pub(crate) struct WhatIfWords {
    pub headline: String,
    pub line: String,
    /// False until the picture has come to the outcome.
    pub is_final: bool,
}

impl HandsOn {
    pub fn has_what_if(&self) -> bool {
        self.what_if.is_some()
    }

    pub fn awaits_outcome(&self) -> bool {
        matches!(self.what_if, Some(Progress::Wanted(_)))
    }

    pub fn end_what_if(&mut self) {
        self.what_if = None;
    }
}

impl LabState {
    /// The object whose bubble is open. Whatever ends its selection or covers it also closes it.
    pub(crate) fn bubble(&self) -> Option<Target> {
        let options = &self.view_options;
        let is_uncovered = options.panel.is_none() && options.sheet.is_none();
        self.hands_on.bubble.filter(|target| is_uncovered && options.selected == Some(*target))
    }

    /// Opens or closes the bubble of an object. Returns false if the inspector is to open instead.
    pub(super) fn toggle_bubble(&mut self, target: Target) -> bool {
        let is_object = matches!(
            target,
            Target::Node(_) | Target::Message(_) | Target::Link(..) | Target::Client(_)
        );
        if !self.hands_on.has_bubbles || !is_object || self.view_options.panel.is_some() {
            return false;
        }

        self.hands_on.bubble = (self.bubble() != Some(target)).then_some(target);
        (self.view_options.selected, self.view_options.sheet) = (self.hands_on.bubble, None);
        true
    }

    /// The line that a click, a key or a stroke of the reader stands for, if it is one.
    pub(crate) fn readers_line(&self, action: &UiAction) -> Option<String> {
        match input::resolve(self, action.clone()) {
            Some(UiAction::Statement(line)) if !self.hands_on.is_from_host => Some(line),
            _ => None,
        }
    }

    /// True if an action is the move that the stop invites, however the reader has made it.
    pub(crate) fn is_invited(&self, action: &UiAction) -> bool {
        let session = self.run.session();
        let read = |line: String| (READER.get()?.read_line)(session, &line, false).ok();
        self.hands_on.invited.as_ref().is_some_and(|invited| {
            match self.readers_line(action).and_then(read).as_deref() {
                Some([only]) => Move::of(only, session.world()).as_ref() == Some(&invited.action),
                _ => false,
            }
        })
    }

    /// Lets the cluster run by itself, although a script has moved its messages and timers by hand.
    pub(crate) fn let_run(&mut self) {
        for statement in self.run.session().unstaging() {
            self.apply(UiAction::Statement(statement));
        }
    }

    /// Performs a line, and lets a what-if follow it. Returns false if the line has not changed the run.
    pub(crate) fn begin_what_if(&mut self, line: String) -> bool {
        self.hands_on.last_action = None;
        self.apply(UiAction::Statement(line));
        let Some(action) = self.hands_on.last_action.take() else { return false };

        self.pause();
        (self.view_options.panel, self.view_options.selected) = (None, None);
        self.hands_on.what_if = Some(Progress::Wanted(action));
        true
    }

    /// Plays the what-if that is waiting. `names_terms` is false until the reader has learned about terms.
    pub(crate) fn play_what_if(&mut self, names_terms: bool) {
        let Some(Progress::Wanted(LastAction(action))) = self.hands_on.what_if.take() else {
            return;
        };
        let from = self.run.step();
        self.let_run();

        let told = self.run.session_mut().play_out(
            action.as_ref(),
            self.asked_for.as_deref(),
            names_terms,
        );
        let end = Bookmark::of(self.run.session());
        self.replay_outcome(from);
        self.hands_on.what_if = Some(Progress::Played { told: Box::new(told), from, end });
    }

    /// Replays the way from a step to the outcome at the present one.
    #[doc(hidden)]
    pub fn replay_outcome(&mut self, from: u64) {
        let skipped = from..watching::start_of_outcome(self.run.session(), from);
        self.playback.replay_except(vec![skipped], &mut self.run, from);
    }

    pub(crate) fn replay_what_if(&mut self) {
        if let Some(Progress::Played { from, end, .. }) = &self.hands_on.what_if {
            let (from, last) = (*from, end.step);
            self.playback.end_replay(&mut self.run);
            self.run.session_mut().seek(last);
            self.replay_outcome(from);
        }
    }

    /// The words of the what-if, unless the run has moved on from its outcome.
    pub(crate) fn what_if_words(&self) -> Option<WhatIfWords> {
        let open = |line: &str| WhatIfWords {
            headline: tr!("What happens now?").to_string(),
            line: self.reworded(line),
            is_final: false,
        };
        match self.hands_on.what_if.as_ref()? {
            Progress::Wanted(_) => Some(open("")),
            Progress::Played { told, .. } if self.playback.is_replaying() => {
                Some(open(&told.account))
            }
            Progress::Played { told, end, .. } => (*end == self.run.place()).then(|| WhatIfWords {
                headline: self.reworded(&told.headline),
                line: self.reworded(format!("{} {}", told.account, told.cause).trim_end()),
                is_final: true,
            }),
        }
    }
}
