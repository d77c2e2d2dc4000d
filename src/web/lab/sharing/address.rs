//! The address of the present moment: a link that leads another reader to the same state.

use crate::language::msg;
use crate::link::{Link, View};
use crate::web::action::Sheet;
use crate::web::lab::state::LabState;

/// The most bytes of a text that is packed into a link; what is longer would not become short enough.
const PACKED_MAX: usize = 60_000;

/// Why a history has no link.
pub const TOO_LONG: &str =
    msg!("This run is too long to fit in a link. Save it to a file instead.");

/// The address, made when the reader rests.
#[derive(Default)]
pub struct Address {
    /// The address, or why there is none; nothing while it is made.
    pub text: Option<Result<String, &'static str>>,
    /// Counts the changes that an address shows; work begun for an older one is dropped.
    pub revision: u64,
    /// The branch of the last address.
    branch: Option<String>,
    /// The moment of the last change.
    moment: Option<Moment>,
}

/// The facts that an address shows of the present moment, short of the history itself: the branch, the step, the last
/// step, the fingerprint and the view.
type Moment = (String, u64, u64, u64, View);

impl Address {
    /// The address of another history is a new entry of the browser's history.
    pub(super) fn of_another_history(&self) -> Address {
        Address { revision: self.revision + 1, branch: Some(String::new()), ..Address::default() }
    }

    /// Forgets the moment, so that the next one counts as another.
    pub(crate) fn forget_moment(&mut self) {
        self.moment = None;
    }
}

impl LabState {
    /// Notes whether the moment changed, which makes the address stale. Called after every action.
    pub fn update_moment(&mut self) -> bool {
        if self.playback.is_playing || self.sharing.is_opening {
            return false;
        }
        let moment = Some(self.moment());
        let address = &mut self.sharing.address;
        if address.moment == moment {
            return false;
        }
        address.moment = moment;
        address.revision += 1;
        address.text = None;
        true
    }

    fn moment(&self) -> Moment {
        let shown = &self.run.shown;
        let (branch, view) = (shown.branch().to_string(), self.view_options.view);
        (branch, self.run.step(), shown.last_step, shown.fingerprint, view)
    }

    /// The present moment has its address already: it was opened by it.
    pub(super) fn moment_is_addressed(&mut self) {
        let moment = self.moment();
        self.sharing.address.branch = Some(moment.0.clone());
        self.sharing.address.moment = Some(moment);
    }

    /// The link to the present moment, and the text to pack into it if it names no preset and no file.
    pub fn link(&self) -> (Link, Option<String>) {
        let shown = &self.run.shown;
        let link = Link {
            step: Some(self.run.step()),
            branch: (shown.branches.len() > 1).then(|| shown.branch().to_string()),
            view: Some(self.view_options.view).filter(|view| *view != View::Stage),
            fingerprint: Some(shown.fingerprint),
            is_presented: self.view_options.is_presenting,
            from: self.sharing.from.clone(),
            ..Link::default()
        };
        let session = self.run.session();
        let origin = self.sharing.origin.as_ref().filter(|it| session.is_all_in(&it.written));
        match origin.and_then(|it| it.source.clone()) {
            None => (link, Some(session.to_whole_scenario())),
            source => (Link { source, ..link }, None),
        }
    }

    /// True if a text is short enough to pack.
    pub fn may_be_packed(text: &str) -> bool {
        text.len() <= PACKED_MAX
    }

    /// The address of the present moment was made, or could not be. Returns whether it begins a new entry of the
    /// browser's history, and the part after the `#`.
    pub fn addressed(
        &mut self,
        page: &str,
        made: Result<Link, &'static str>,
    ) -> Option<(bool, String)> {
        let protocol = self.run.session().protocol();
        let fragment =
            made.and_then(|link| link.address(page, &format!("#/lab/{protocol}")).ok_or(TOO_LONG));
        let address = &mut self.sharing.address;
        address.text = Some(fragment.clone().map(|fragment| format!("{page}{fragment}")));
        let fragment = fragment.ok()?;
        let branch = self.run.shown.branch();
        let before = address.branch.replace(branch.to_string());
        Some((before.is_some_and(|before| before != branch), fragment))
    }

    /// True if an address is needed at once, and not only when the reader has come to rest.
    pub fn wants_address(&self) -> bool {
        self.view_options.sheet.is_some_and(Sheet::needs_address)
            && self.sharing.address.text.is_none()
    }
}
