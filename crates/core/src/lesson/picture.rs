//! A part's choice of what its picture shows.

use crate::link::View;
use crate::render::marks::emphasis::{ABOUT, Emphasis};
use serde::{Deserialize, Serialize};

/// The extras that a lesson draws next to the stage rather than on it.
const LATENCY: &str = "latency";
const HISTORY: &str = "history";
const DOTS: &str = "dots";

/// The word that puts the space-time view in the place of the stage.
const SPACE_TIME: &str = "space-time";

/// The words that do not concern the stage.
const BESIDE: [&str; 4] = [LATENCY, HISTORY, DOTS, SPACE_TIME];

/// The count and the extras of a picture, in the author's words. [`Emphasis`] lists the words.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Picture {
    /// The count, such as `votes for B`. If it is empty, the picture counts whatever is in progress.
    pub count: String,
    /// The extras, such as `values`, and the subject, such as `about entry 3`.
    pub show: Vec<String>,
}

impl Picture {
    /// Parses the words that concern the stage.
    pub(crate) fn emphasis(&self) -> Result<Emphasis, String> {
        let subject: Vec<String> =
            self.show.iter().filter(|it| it.starts_with(ABOUT)).cloned().collect();
        Emphasis::parse(&self.count, &subject)?;

        let extras: Vec<String> =
            self.show.iter().filter(|it| !BESIDE.contains(&it.as_str())).cloned().collect();
        Emphasis::parse(&self.count, &extras).map_err(|message| {
            format!(
                "{message}. A lesson can also show {LATENCY}, {HISTORY}, {DOTS} and {SPACE_TIME}"
            )
        })
    }

    /// The view in which the run is shown.
    pub(crate) fn view(&self) -> View {
        if self.show.iter().any(|it| it == SPACE_TIME) { View::SpaceTime } else { View::Stage }
    }

    /// True if the latency of the last write is broken down next to the stage.
    pub(crate) fn shows_latency(&self) -> bool {
        self.show.iter().any(|extra| extra == LATENCY)
    }

    /// True if the clients' history is drawn below the stage.
    pub(crate) fn shows_history(&self) -> bool {
        self.show.iter().any(|extra| extra == HISTORY) || self.offers_dots()
    }

    /// True if the reader can place the dots of that history while a question is open.
    #[doc(hidden)]
    pub fn offers_dots(&self) -> bool {
        self.show.iter().any(|extra| extra == DOTS)
    }
}
