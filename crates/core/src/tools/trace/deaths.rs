//! The processes that ended although the test had not stopped them.

use super::telling::{plain, seconds};
use super::{At, Claim, Event, Trace, What};
use serde::Deserialize;

/// Ctrl+C ends the servers a moment before it ends their test. A trace that goes on for this long was not interrupted.
const INTERRUPTION_US: u64 = 100_000;

/// An `exit` event.
#[derive(Deserialize)]
pub(super) struct Death {
    /// `None` for the process of the test, which may also run every server.
    pub server: Option<usize>,
    life: Option<u64>,
    /// `panic` or `fatal`, if Go has reported a crash.
    cause: Option<String>,
    message: Option<String>,
    place: Option<String>,
    /// True if Go's stack shows that the goroutine that crashed was handling an RPC.
    #[serde(default)]
    pub in_handler: bool,
    #[serde(skip)]
    us: u64,
    /// The last event before it.
    #[serde(skip)]
    after: Option<At>,
}

impl Death {
    /// True if the death is known to be a fault. Otherwise, a timeout or the harness may have ended a test that had stalled.
    pub fn is_fault(&self) -> bool {
        self.server.is_some() || self.cause.is_some()
    }

    pub fn claim(&self) -> Claim {
        let who =
            self.server.map_or("The test's process".to_string(), |server| format!("S{server}"));
        let place = self.place.iter().map(|place| format!(" at {}", plain(place, 80)));
        let message = self.message.iter().map(|message| format!(": {}", plain(message, 160)));
        let details = String::from_iter(place.chain(message));

        let stack = "Read the stack trace that Go has printed.";
        let unknown = "If Go has printed a stack trace, read that first. Otherwise, look for a call of os.Exit or log.Fatal.";
        let says = match (self.cause.as_deref(), self.server) {
            (Some("panic"), _) => format!("{who} panicked{details}. {stack}"),
            (Some(_), _) => format!("{who} ended with a fatal error{details}. {stack}"),
            (None, Some(_)) => format!(
                "{who}'s process ended after {}, although the test had not stopped it. {unknown}",
                seconds(self.us)
            ),
            (None, None) => format!("{who} ended before the test had finished. {unknown}"),
        };
        Claim::new(says, self.after)
    }
}

impl Trace {
    /// Adds a death. The cause is known only after the test, so it may come in a second event about the same process.
    pub(super) fn add_death(&mut self, death: Death, us: Option<u64>) {
        let process = (death.server, death.life.unwrap_or(0));
        let index = *self.death_of.entry(process).or_insert(self.deaths.len());
        if let Some(known) = self.deaths.get_mut(index) {
            if death.cause.is_some() {
                *known = Death { us: known.us, after: known.after, ..death };
            }
            return;
        }

        // The harness may have gone on to shut the dead server down.
        let is_own =
            |event: &Event| event.is_live && death.server.is_none_or(|own| own == event.server);
        let after = self
            .events
            .iter()
            .rposition(|event| is_own(event) && !matches!(event.what, What::Crash));
        self.deaths.push(Death { us: us.unwrap_or(self.end_us), after, ..death });
    }

    /// The death that a report is about, because the later ones may follow from it.
    pub(super) fn first_death(&self) -> Option<&Death> {
        let is_certain = |death: &&Death| {
            death.server.is_none()
                || death.cause.is_some()
                || self.passed == Some(false)
                || self.end_us.saturating_sub(death.us) >= INTERRUPTION_US
        };
        self.deaths.iter().find(is_certain).filter(|_| !self.events.is_empty())
    }
}
