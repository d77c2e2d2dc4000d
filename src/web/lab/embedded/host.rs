//! The host of an embedded lab. It opens the run at the requested step, uses a compact layout and talks to the parent page.

use super::{layout, messages};
use crate::language::tr;
use crate::render::Shape;
use crate::render::layout::Beside;
use crate::render::target::Target;
use crate::web::action::{Commands, Sheet, UiAction};
use crate::web::browser;
use crate::web::embed::mailbox::{self, FrameCommand, NO_FAULTS};
use crate::web::embed::options::{Options, Panel};
use crate::web::embed::parent;
use crate::web::keys::Key;
use crate::web::lab::LabParts;
use crate::web::lab::host::{Handled, HostProp, HostShare, LabHost};
use crate::web::lab::state::LabState;
use std::cell::{Cell, RefCell};
use yew::prelude::*;

/// An embed around a lab, or around another host.
pub struct EmbedHost {
    pub(super) options: Options,
    /// The errors found in the embed's URL.
    pub(super) problems: RefCell<Vec<String>>,
    within: Option<HostProp>,
    fresh: RefCell<Option<LabState>>,
    /// The step, last step and fingerprint most recently reported to the parent. This is `None` until the embed is ready.
    pub(super) told: Cell<Option<(u64, u64, u64)>>,
    /// The notice that was reported last.
    pub(super) notice: RefCell<String>,
    /// Whether the parent is waiting for the run as scenario text.
    pub(super) wants_text: Cell<bool>,
    /// Whether another embed is about to replace this one.
    pub(super) is_leaving: Cell<bool>,
    /// The callback that wakes the lab. It is passed to the mailbox after the first render.
    wake: RefCell<Option<Callback<UiAction>>>,
    is_attended: Cell<bool>,
    /// The last step of the scenario that was opened, or 0 for a new cluster.
    pub(super) end: Cell<u64>,
    /// The keys that would do nothing now.
    idle_keys: RefCell<Vec<&'static str>>,
}

impl EmbedHost {
    /// Creates an embed that shows a lab.
    pub fn new(options: Options, problems: Vec<String>, fresh: LabState) -> EmbedHost {
        EmbedHost { fresh: RefCell::new(Some(fresh)), ..EmbedHost::empty(options, problems) }
    }

    /// Creates an embed that wraps another host.
    pub fn around(options: Options, problems: Vec<String>, within: HostProp) -> EmbedHost {
        EmbedHost { within: Some(within), ..EmbedHost::empty(options, problems) }
    }

    // This must not take the inner host as an `Option`. A lesson would be the only value ever passed, so the optimizer would
    // refer to the lesson's code from here and move it into the first download.
    fn empty(options: Options, problems: Vec<String>) -> EmbedHost {
        EmbedHost {
            options,
            problems: RefCell::new(problems),
            within: None,
            fresh: RefCell::default(),
            told: Cell::default(),
            notice: RefCell::default(),
            wants_text: Cell::default(),
            is_leaving: Cell::default(),
            wake: RefCell::default(),
            is_attended: Cell::default(),
            end: Cell::default(),
            idle_keys: RefCell::default(),
        }
    }

    /// The wrapped host, if there is one.
    pub(super) fn inner(&self) -> Option<&dyn LabHost> {
        self.within.as_ref().map(|host| &*host.0)
    }

    /// Returns the keys that would do nothing: Escape if nothing is open, and the keys that would step past either end of
    /// the scenario. A lesson keeps the step keys, because it uses them to change parts.
    fn idle_keys(&self, state: &LabState) -> Vec<&'static str> {
        let (options, session) = (&state.view_options, state.run.session());
        if options.sheet.is_some() || options.panel.is_some() {
            return Vec::new();
        }
        let mut keys = vec!["Escape"];
        if self.inner().is_none() && !state.playback.is_replaying() {
            let (step, end) = (session.position(), self.end.get());
            let is_told = end > 0 && (step, session.last_step()) == (end, end);
            if is_told || session.next_due().is_none() {
                keys.extend(["ArrowRight", "PageDown"]);
            }
            if step == 0 {
                keys.extend(["ArrowLeft", "PageUp"]);
            }
        }
        keys
    }

    /// Filters a reader's action when faults are disabled. Returns `None` if the action could inject a fault.
    fn tamed(state: &mut LabState, action: UiAction) -> Option<UiAction> {
        match action {
            UiAction::Press(Target::Link(..)) => None,
            UiAction::Press(
                target @ (Target::Node(_) | Target::Message(_) | Target::Client(_)),
            ) => Some(UiAction::Select(target)),
            UiAction::Statement(_)
            | UiAction::SetUp(_)
            | UiAction::Letter(_)
            | UiAction::OpenRequest(_)
            | UiAction::Console(_)
            | UiAction::Open(_)
            | UiAction::OpenSelected
            | UiAction::Sheet(Sheet::Request | Sheet::Settings | Sheet::Partition) => {
                state.refusal = NO_FAULTS.to_string();
                None
            }
            other => Some(other),
        }
    }
}

impl LabHost for EmbedHost {
    fn beside(&self) -> Beside {
        match self.inner() {
            Some(host) => host.beside(),
            None if self.options.has(Panel::Logs) => Beside::All,
            None => Beside::Nothing,
        }
    }

    fn share(&self, state: &LabState) -> Option<HostShare> {
        self.inner()?.share(state)
    }

    fn pauses_at_consequences(&self) -> bool {
        self.inner().is_none_or(LabHost::pauses_at_consequences)
    }

    fn shows_console(&self) -> bool {
        self.options.has(Panel::Console) && self.options.has_faults
    }

    fn open(&self) -> Result<LabState, String> {
        let mut state = match self.inner() {
            Some(host) => host.open()?,
            None => self.fresh.take().ok_or(tr!("This embed is already open."))?,
        };
        state.sharing.is_embedded = self.inner().is_none();
        state.view_options.can_present = false;
        Ok(state)
    }

    fn moment(&self) -> Option<String> {
        self.options.moment()
    }

    fn class(&self) -> String {
        let inner = self.inner().map_or_else(|| "app lab".to_string(), LabHost::class);
        format!("{inner} {}", self.options.class())
    }

    fn view(&self, state: &LabState, parts: &LabParts) -> Html {
        if !self.is_attended.replace(true) {
            self.wake.replace(Some(parts.dispatch()));
        }
        match self.inner() {
            Some(host) => host.view(state, parts),
            None => layout::lay_out(self, state, parts),
        }
    }

    fn key_action(&self, key: &Key) -> Option<UiAction> {
        let is_free = key.name == "Escape" || (key.on.is_none() && !key.shift);
        if is_free && self.idle_keys.borrow().contains(&key.name) {
            return Some(FrameCommand::HandBack(key.name.to_string()).into());
        }
        self.inner()?.key_action(key)
    }

    fn apply(&self, state: &mut LabState, action: UiAction) -> Handled {
        let action = match action {
            _ if let Some(command) = FrameCommand::of(&action) => {
                match command {
                    FrameCommand::Wake => return messages::obey(self, state),
                    FrameCommand::HandBack(key) => parent::hand_back(&key),
                    FrameCommand::FullScreen => browser::toggle_fullscreen(),
                }
                return Handled::Done;
            }
            action if self.options.has_faults => Some(action),
            action => EmbedHost::tamed(state, action),
        };
        match (self.inner(), action) {
            (_, None) => Handled::Done,
            (Some(host), Some(action)) => host.apply(state, action),
            (None, Some(action)) => Handled::Pass(action),
        }
    }

    fn after_update(&self, state: &mut LabState) {
        if let Some(host) = self.inner() {
            host.after_update(state);
        }
        messages::look(self, state);
        self.idle_keys.replace(self.idle_keys(state));
    }

    fn after_render(&self) {
        if let Some(host) = self.inner() {
            host.after_render();
        }
        if let Some(wake) = self.wake.take() {
            mailbox::attend(&wake);
            if self.options.fits_content {
                parent::report_height(".embed");
            }
        }
    }

    fn highlight(&self, state: &LabState, shapes: &mut [Shape]) {
        if let Some(host) = self.inner() {
            host.highlight(state, shapes);
        }
    }
}
