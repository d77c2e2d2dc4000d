//! A part's choice of what its picture shows.

use crate::link::View;
use crate::picture::spec::PictureSpec;
use crate::scenario::picture_parts::PicturePart;
use crate::scenario::subject::{CountChoice, Counted, Subject};
use quorarium_engine::multi_raft::descriptor::RangeId;
use serde::{Deserialize, Serialize};

/// The extras that a lesson draws next to the stage rather than on it.
const LATENCY: &str = "latency";
const HISTORY: &str = "history";
const DOTS: &str = "dots";

/// The word that puts the space-time view in the place of the stage.
const SPACE_TIME: &str = "space-time";

/// The words that do not concern the stage.
const BESIDE: [&str; 4] = [LATENCY, HISTORY, DOTS, SPACE_TIME];

/// The first words under which the compiler stores the choices for a plain picture among the extras.
pub(super) const ABOUT: &str = "about ";
pub(super) const WITH: &str = "with ";
pub(super) const WITHOUT: &str = "without ";
pub(super) const VARIABLE: &str = "variable ";
pub(super) const NODE: &str = "node ";

/// The count and the extras of a picture, in the author's words. [`PictureSpec`] lists the words.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Picture {
    /// The count, such as `votes for B`. If it is empty, the picture counts whatever is in progress.
    pub count: String,
    /// The extras, such as `values`, and the subject, such as `about entry 3`.
    pub show: Vec<String>,
}

impl Picture {
    /// Parses the words that concern the stage.
    pub(crate) fn emphasis(&self) -> Result<PictureSpec, String> {
        let mut spec =
            PictureSpec { count: CountChoice::parse(&self.count)?, ..PictureSpec::default() };
        for subject in self.choices(ABOUT) {
            spec.subject = Some(Subject::parse(&subject)?);
        }
        if *spec.tallied() != spec.count && spec.count.counted != Counted::Auto {
            return Err(format!(
                "the subject keeps the tally, so the count \"{}\" would not be shown: remove it",
                self.count
            ));
        }

        let is_own = |word: &str| {
            [ABOUT, WITH, WITHOUT, VARIABLE, NODE].iter().any(|it| word.starts_with(it))
        };
        for extra in self.show.iter().filter(|it| !BESIDE.contains(&it.as_str()) && !is_own(it)) {
            match extra.split_whitespace().collect::<Vec<_>>()[..] {
                ["values"] => spec.has_values = true,
                ["timeouts"] => spec.has_timeouts = true,
                ["index", index] if let Ok(index @ 1..) = index.parse() => spec.index = Some(index),
                ["range", range] if RangeId::parse(range).is_some() => {}
                _ => {
                    return Err(format!(
                        "cannot show \"{extra}\": use values, timeouts, index NUMBER or range rNUMBER. A lesson can also show {LATENCY}, {HISTORY}, {DOTS} and {SPACE_TIME}"
                    ));
                }
            }
        }
        Ok(spec)
    }

    /// The range whose replicas a Multi-Raft picture marks.
    pub(super) fn range(&self) -> Option<RangeId> {
        RangeId::parse(self.choices("range ").last()?.trim())
    }

    /// True if the author has chosen something to count.
    pub(super) fn names_count(&self) -> bool {
        self.emphasis()
            .is_ok_and(|spec| !matches!(spec.tallied().counted, Counted::Auto | Counted::None))
    }

    /// The same choices for the full picture, which has as extras what the plain one draws as two of its columns.
    pub(super) fn for_full_picture(&self) -> Picture {
        let mut columns = self.choices(VARIABLE);
        columns.retain(|column| column == "values" || column == "timeouts");
        Picture { count: self.count.clone(), show: [self.show.clone(), columns].concat() }
    }

    /// The choices of one kind for a plain picture.
    pub(super) fn choices(&self, kind: &str) -> Vec<String> {
        self.show.iter().filter_map(|it| Some(it.strip_prefix(kind)?.to_string())).collect()
    }

    /// True if it draws a lock, a tree or pods.
    pub fn draws_subject(&self) -> bool {
        let parts = self.choices(WITH);
        PicturePart::SUBJECTS.iter().any(|subject| parts.iter().any(|word| word == subject.word()))
    }

    /// The view in which the run is shown.
    pub(crate) fn view(&self) -> View {
        if self.show.iter().any(|it| it == SPACE_TIME) { View::SpaceTime } else { View::Stage }
    }

    /// True if the latency of the last write is broken down next to the stage.
    pub(crate) fn shows_latency(&self) -> bool {
        self.show.iter().any(|extra| extra == LATENCY)
    }

    /// True if it shows the latency and makes its own choice about the logs, so that the latency does not take their place.
    pub(super) fn has_latency_below(&self) -> bool {
        let parts = [WITH, WITHOUT].map(|kind| self.choices(kind)).concat();
        self.shows_latency() && parts.iter().any(|word| word == PicturePart::Logs.word())
    }

    /// True if the clients' history is drawn below the stage.
    pub(crate) fn shows_history(&self) -> bool {
        self.show.iter().any(|extra| extra == HISTORY) || self.offers_dots()
    }

    /// True if the reader can place the dots of that history while a question is open.
    pub fn offers_dots(&self) -> bool {
        self.show.iter().any(|extra| extra == DOTS)
    }
}
