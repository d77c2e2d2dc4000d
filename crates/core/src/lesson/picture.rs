//! What a `picture` block chooses, and the words for that.

use crate::link::View;
use crate::picture::spec::PictureSpec;
use crate::picture::spec::named::log_owner;
use crate::scenario::picture_parts::{Parts, PicturePart};
use crate::scenario::subject::{CountChoice, Counted, Subject};
use quorarium_engine::multi_raft::descriptor::RangeId;
use serde::{Deserialize, Serialize};

/// An author's choices for the picture, from this block on.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Picture {
    pub count: Option<CountChoice>,
    pub subject: Option<Subject>,
    /// An index of the logs that stays in view.
    pub index: Option<u64>,
    /// The number of the range whose replicas a Multi-Raft picture marks.
    pub range: Option<u32>,

    /// The parts that it adds to the plain picture, and those that it leaves out.
    pub with: Parts,
    pub without: Parts,
    /// The columns of the plain picture, such as `C.matchIndex`. The full one has only `values` and `timeouts`.
    pub variables: Vec<String>,
    /// The names of the nodes whose rows stand out, of those that are left out, and of those whose logs are left out.
    pub highlighted: Vec<String>,
    pub hidden_nodes: Vec<String>,
    pub hidden_logs: Vec<String>,

    /// True if the latency of the last write is broken down next to the stage.
    pub has_latency: bool,
    pub has_history: bool,
    /// True if the reader can place the dots of the clients' history while a question is open.
    pub has_dots: bool,
    /// True if the space-time view takes the place of the stage.
    pub is_space_time: bool,
}

impl Picture {
    /// Adds an entry of `show`. Only the run can tell whether a word is a variable, so every unknown one is taken for that.
    pub(super) fn show(&mut self, words: &str) -> Result<(), String> {
        match words.split_whitespace().collect::<Vec<_>>()[..] {
            [word]
                if let Some(part) =
                    PicturePart::in_lesson(word).filter(|part| part.is_optional()) =>
            {
                part.add_to(&mut self.with)?
            }
            ["latency"] => self.has_latency = true,
            ["history"] => self.has_history = true,
            ["dots"] => self.has_dots = true,
            ["space-time"] => self.is_space_time = true,
            ["index", index] if let Ok(index @ 1..) = index.parse() => self.index = Some(index),
            ["range", range] if let Some(range) = RangeId::parse(range) => {
                self.range = Some(range.0)
            }
            ["index" | "range", ..] => return Err(Picture::unknown(words)),
            ["node", name] => self.highlighted.push(name.to_string()),
            ["about", ref subject @ ..] => self.subject = Some(Subject::parse(&subject.join(" "))?),
            _ => self.variables.push(words.trim().to_string()),
        }
        Ok(())
    }

    /// Adds an entry of `hide`.
    pub(super) fn hide(&mut self, word: &str) {
        if let Some(part) = PicturePart::in_lesson(word).filter(|part| part.is_optional()) {
            self.without.set(part, true);
        } else if let Some(owner) = log_owner(word) {
            self.hidden_logs.push(owner.to_string());
        } else {
            self.hidden_nodes.push(word.to_string());
        }
    }

    /// The error for an entry of `show` that not every picture knows.
    pub(super) fn unknown(words: &str) -> String {
        format!(
            "cannot show \"{words}\": use values, timeouts, index NUMBER or range rNUMBER. A lesson can also show latency, history, dots and space-time"
        )
    }

    /// Its subject, its count and its index, which both kinds of picture have.
    pub(super) fn emphasis(&self) -> PictureSpec {
        let count = self.count.clone().unwrap_or_default();
        PictureSpec { count, index: self.index, ..PictureSpec::about(self.subject.clone()) }
    }

    /// True if the author has chosen something to count.
    pub(super) fn names_count(&self) -> bool {
        !matches!(self.emphasis().tallied().counted, Counted::Auto | Counted::None)
    }

    /// The view in which the run is shown.
    pub(crate) fn view(&self) -> View {
        if self.is_space_time { View::SpaceTime } else { View::Stage }
    }

    /// True if it shows the latency and makes its own choice about the logs, so that the latency does not take their place.
    pub(super) fn has_latency_below(&self) -> bool {
        self.has_latency && self.with.and(self.without).has(PicturePart::Logs)
    }

    /// True if the clients' history is drawn below the stage.
    pub(crate) fn shows_history(&self) -> bool {
        self.has_history || self.has_dots
    }
}
