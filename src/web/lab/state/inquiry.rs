//! What the reader asks of the Why panel, and which clicks open it.
//!
//! The reducer only records the question. [`LabState::explain`] answers it, and is downloaded with the panels.

use super::LabState;
use super::explained::Question;
use super::stall_line::Stalls;
use crate::web::action::Panel;
use quorarium_core::explain::stall::WaitSubject;
use quorarium_core::explain::why::About;
use quorarium_core::picture::parts::target::Target;

/// How much an answer may give away.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Help {
    Nothing,
    Reasons,
    #[default]
    Remedies,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum Topic {
    #[default]
    Headline,
    Selected,
    Step,
}

#[derive(Default)]
pub(crate) struct Inquiry {
    /// The most that the page allows.
    pub help: Help,
    pub stalls: Stalls,
    pub topic: Topic,
    /// The target that was just opened, until it is known whether that target is waiting.
    opened: Option<Target>,
}

impl LabState {
    pub(crate) fn help(&self) -> Help {
        if self.playback.hides_captions {
            Help::Nothing
        } else if self.view_options.is_presenting || self.playback.is_replaying() {
            self.inquiry.help.min(Help::Reasons)
        } else {
            self.inquiry.help
        }
    }

    /// True if nodes and clients have a Why tab. In a goal, on a slide and in an embed, the reader clicks them to act.
    pub(crate) fn explains_nodes(&self) -> bool {
        self.help() == Help::Remedies && !self.sharing.is_embedded
    }

    /// The target that the Why panel is asked about.
    pub(crate) fn asked_target(&self) -> Option<Target> {
        self.view_options.selected.filter(|target| match target {
            _ if !self.view_options.asks_why() => false,
            Target::Cell(..) | Target::Variable(..) => self.inquiry.topic != Topic::Step,
            Target::Node(_) | Target::Client(_) => self.inquiry.topic == Topic::Selected,
            _ => false,
        })
    }

    pub(super) fn is_panel_about(&self, target: Target) -> bool {
        match self.view_options.asks_why() {
            true => self.asked_target() == Some(target),
            false => self.view_options.is_about(target),
        }
    }

    /// True if the Why panel has no answer until playback pauses. Only a variable is cheap enough to explain at every step.
    pub(crate) fn answer_needs_pause(&self) -> bool {
        self.view_options.asks_why()
            && self.playback.is_running()
            && !matches!(self.asked_target(), Some(Target::Variable(..)))
    }

    fn set_topic(&mut self, topic: Topic) {
        self.inquiry.topic = topic;
        self.inquiry.opened = None;
        if self.answer_needs_pause() {
            self.playback.toggle(&mut self.run);
        }
    }

    pub(super) fn ask_why(&mut self, topic: Topic) {
        self.view_options.panel = Some(Panel::Why);
        self.set_topic(topic);
    }

    /// Opens or closes a panel. A Why panel that is about something else turns to the headline instead of closing.
    pub(super) fn toggle_panel(&mut self, panel: Panel) {
        if self.asked_target().is_some() || self.inquiry.topic == Topic::Step {
            self.view_options.panel.take_if(|open| *open == Panel::Why);
        }
        self.view_options.toggle_panel(panel);
        self.set_topic(Topic::Headline);
    }

    pub(super) fn select(&mut self, target: Target) {
        // The focus selects a target whenever it returns there, and that must not change the tab.
        if self.asked_target() != Some(target) {
            self.view_options.select(target);
            self.set_topic(Topic::Selected);
        }
    }

    /// Opens the inspector, or the Why panel if it turns out that the target is waiting.
    pub(super) fn inspect(&mut self, target: Target) {
        self.view_options.open(target);
        self.set_topic(Topic::Selected);
        self.inquiry.opened = Some(target);
    }

    pub(super) fn close(&mut self) {
        if self.view_options.sheet.is_none() && self.asked_target().is_some() {
            self.view_options.selected = None;
        }
        self.view_options.close();
    }

    /// Updates the stall line, and the explanation and the quorums if the reader has asked to see them.
    pub fn explain(&mut self) {
        let opened = self.inquiry.opened.take().filter(|it| self.view_options.is_about(*it));
        let subject = opened.filter(|_| self.explains_nodes()).and_then(|it| self.subject_of(it));
        if subject.is_some_and(|it| self.run.session().is_waiting(it)) {
            self.ask_why(Topic::Selected);
        }

        self.follow_stall();
        self.run.answer(self.questions(), self.view_options.shows_quorums);
    }

    /// The questions for the Why panel, from the most specific to the most general.
    fn questions(&self) -> Vec<Question> {
        if !self.view_options.asks_why()
            || self.answer_needs_pause()
            || self.help() == Help::Nothing
        {
            return Vec::new();
        }

        let target = self.asked_target();
        let mut all =
            Vec::from_iter(target.and_then(|it| self.subject_of(it)).map(Question::WhyNot));
        all.extend(target.and_then(Question::about));

        // In a what-if, the headline is its answer.
        if let Some(told) = self.shown_answer().filter(|_| self.inquiry.topic != Topic::Step) {
            all.extend(told.wait.map(Question::WhyNot));
            all.push(Question::Decided(told.decided.clone()));
        }

        if self.inquiry.topic != Topic::Step && !self.playback.is_running() {
            let stall =
                self.run.stall_line.shown().filter(|_| self.run.shown.scene.broken.is_empty());
            let subject = stall.map_or(WaitSubject::Headline, |it| it.subject);
            all.extend([subject, WaitSubject::BlockedClient].map(Question::WhyNot));
            all.push(Question::Why(About::Headline));
        }
        all.push(Question::Why(About::Step(self.run.step())));
        all
    }

    fn subject_of(&self, target: Target) -> Option<WaitSubject> {
        match target {
            Target::Node(node) => Some(WaitSubject::Node(node)),
            Target::Cell(node, index) => Some(WaitSubject::Entry(node, index)),
            Target::Client(place) => {
                let (client, _) = self.run.session().world().clients().iter().nth(place)?;
                Some(WaitSubject::Client(client))
            }
            _ => None,
        }
    }
}
