//! What a lesson's stage shows at the reader's place: the picture, a figure or a plot, and the warnings above them.

use super::LabLesson;
use crate::web::action::Sheet;
use crate::web::lab::live::LiveLab;
use crate::web::lab::state::inquiry::Help;
use crate::web::lab::state::stall_line::Stalls;
use crate::web::lab::view::authored::is_history;
use crate::web::lab::view::client_history::Reveals;
use crate::web::learn::experiment::experiment;
use crate::web::learn::figure::Figure;
use quorarium_core::explain::stall::Wording;
use quorarium_core::lesson::Control;
use quorarium_core::lesson::player::{LessonPlayer, Pending, statements};
use quorarium_core::link::View;
use quorarium_core::picture::parts::target::Target;
use quorarium_core::picture::spec::CitedEntry;
use quorarium_core::scenario::picture_parts::PicturePart;
use quorarium_core::scene::consequences::{rules_off_label, violations_label};
use quorarium_engine::protocol::invariant;
use quorarium_engine::translation::tr;
use yew::prelude::*;

impl LabLesson {
    /// True if a figure takes the place of the logs. Only the plain picture leaves that room free.
    pub(super) fn figure_replaces_logs(&self) -> bool {
        self.part.reading.player.own_part().figure_replaces_logs()
            && self.lab.drawing.chosen.is_plain
    }

    /// The classes with which the style sheets hide parts of the picture.
    pub(crate) fn picture_classes(&self) -> String {
        let asking = if self.part.is_asking() { " asking" } else { "" };
        let protocol = self.lab.state.run.session().protocol();
        format!("{protocol}{}{asking}", self.part.reading.shown().classes())
    }

    /// Draws the part's figure for one of its places, if it has one.
    pub(super) fn figure(&self, place: fn(&Figure, &LessonPlayer) -> Html) -> Html {
        let shown = self.part.reading.shown();
        self.figure.as_ref().map(|figure| place(figure, shown)).unwrap_or_default()
    }

    /// Draws the part's figure for the stage.
    pub(crate) fn figure_on_stage(&self) -> Html {
        match self.figure_replaces_logs() {
            true if self.part.reading.is_in_what_if() => Html::default(),
            true => self.figure(Figure::in_text),
            false => self.figure(Figure::below_stage),
        }
    }

    /// Draws the plot that takes the place of the cluster, if there is one.
    pub fn plot(&self) -> Option<Html> {
        self.part.reading.plot().map(experiment)
    }

    pub(super) fn scene(&self) -> Html {
        let (state, parts) = (&self.lab.state, self.lab.parts());
        html! {
            <div class="scene">
                if let Some(plot) = self.plot() {
                    { plot }
                } else if state.view_options.view == View::Stage {
                    <section class="stagebox" aria-label={tr!("Cluster")}>
                        { parts.picture() }
                        { self.figure_on_stage() }
                        <p class="refusal" aria-hidden="true">{ self.response() }</p>
                    </section>
                } else {
                    { parts.chosen_view() }
                }
                <div class="warnings" role="status">{ self.warnings() }</div>
                { parts.panel() }
            </div>
        }
    }

    /// Why the reader's last action was rejected, or else why the cluster makes no progress, unless a goal says that already.
    fn response(&self) -> &str {
        let state = &self.lab.state;
        let stall =
            state.run.stall_line.shown().filter(|_| self.part.reading.shown().setback().is_none());
        match stall {
            Some(stall) if state.refusal.is_empty() => &stall.cause,
            _ => &state.refusal,
        }
    }

    /// Draws the labels of a rule that is off, and of violated invariants. A question keeps the first, because it is a premise.
    pub fn warnings(&self) -> Html {
        let (shown, is_asking) = (&self.lab.state.run.shown, self.part.is_asking());
        let consequences = &shown.scene.consequences;
        let setup = match is_asking {
            true => rules_off_label(&consequences.rules_off),
            false => consequences.warning(),
        };

        // The plain picture names a violation itself.
        let picture = &self.lab.drawing.chosen;
        let names_violations = !picture.is_plain
            && !is_asking
            && !picture.hides_violations
            && !self.part.hides(PicturePart::Invariants);
        let broken = shown.scene.broken.iter().filter(|_| names_violations);
        let broken = Vec::from_iter(broken.map(|name| invariant::title(name)));

        html! {
            <>
                if let Some(setup) = setup { <p class="rule-off">{ setup }</p> }
                if let Some(violations) = violations_label(&broken, &|_| true) {
                    <p class="rule-off violated">{ violations }</p>
                }
            </>
        }
    }

    /// Tells the lab what the reader can do on the picture.
    pub(super) fn offer_moves(&mut self) {
        let reading = &self.part.reading;
        let is_at_goal = reading.is_at_goal();
        let withheld = Control::ALL
            .into_iter()
            .filter(|control| is_at_goal && !self.offered().contains(control));
        let withheld = withheld.collect();

        self.lab.allows_strokes = !is_at_goal || self.offered().contains(&Control::Partition);

        // A presenter has no other way to start an election with the pointer.
        let is_in_turns = self.is_in_turns();
        let has_bubbles = !self.is_presenting() || is_in_turns;
        let lines = reading.player.goals().flat_map(|(_, goal)| statements(&goal.task.solution));
        self.lab.state.hands_on.solution =
            is_at_goal.then(|| lines.map(|(_, line)| line.to_string()).collect());

        let state = &mut self.lab.state;
        if !is_at_goal {
            state.hands_on.values.clear();
        } else if state.view_options.sheet == Some(Sheet::Request) {
            state.hands_on.values = reading.player.values();
        }

        let mut invited = reading.invited_move(state.run.session());
        // The run is still behind the stop while it plays there, and the main button must not change its name on arrival.
        if state.playback.is_replaying() && !reading.is_in_what_if() {
            invited = state.hands_on.invited.take();
        }
        invited.iter_mut().for_each(|invited| invited.label = state.reworded(&invited.label));

        let hands_on = &mut state.hands_on;
        (hands_on.invited, hands_on.has_bubbles, hands_on.withheld) =
            (invited, has_bubbles, withheld);
        (hands_on.is_in_turns, hands_on.writer) = (is_in_turns, None);
        if is_in_turns {
            self.choose_request();
        }
    }

    /// Tells the lab what to draw.
    pub(super) fn choose_picture(&mut self) {
        (self.lab.help, self.lab.appearance.history) = (self.help(), self.reveals());
        let is_told = self.lab.state.what_if_words().is_some() || self.is_in_turns();
        self.lab.stalls = if self.part.reading.is_acting() && !is_told {
            Stalls::AfterPlay
        } else {
            Stalls::Never
        };
        let LiveLab { state, appearance, .. } = &mut self.lab;
        let (reading, session) = (&self.part.reading, state.run.session());
        let (shown, is_replaying) = (reading.shown(), state.playback.is_replaying());

        let wording = self.part.lesson.settings.wording;
        let mut picture = shown.picture_spec(session);
        let mut pointed_at = Vec::from_iter(self.looked_at);
        if !is_replaying && !reading.is_in_what_if() {
            pointed_at.extend(reading.pointed_at(session));
            picture.labels = reading.labels(session);
        }
        state.hands_on.hides_timers =
            !picture.shows(PicturePart::Timers) && wording == Wording::Everyday;
        state.hands_on.wording = if wording == Wording::Technical && shown.shows_latency() {
            Wording::Timed
        } else {
            wording
        };
        picture.cited_entries.extend(pointed_at.iter().filter_map(|target| match *target {
            Target::Cell(node, index) => Some(CitedEntry { node, index }),
            _ => None,
        }));
        picture.hides_violations |= reading.player.hides_violations();
        if reading.is_in_what_if() || state.excursion.is_what_if() {
            picture = picture.for_what_if();
        } else if is_replaying {
            // A stop may hide the messages, but the movement toward it consists of them.
            picture.parts.set(PicturePart::Messages, true);
        }

        appearance.highlights.lit = pointed_at.into_iter().map(in_picture).collect();
        appearance.highlights.focus = if is_replaying { Vec::new() } else { shown.focus(session) };
        if !is_replaying && !state.hands_on.is_in_turns {
            let next = || match session.proposers().is_empty() || reading.is_at_goal() {
                true => shown.next_write(session),
                false => shown.next_value(session),
            };
            let needed = shown.asked_for();
            state.is_example = needed.is_none();
            state.asked_for = needed.or_else(next);
        }

        let has_history_stops = session.has_history_stops();
        state.view_options.is_at_history =
            has_history_stops.then(|| is_history(picture.kind, state));
        state.view_options.shows_quorums = shown.outlines_quorums();
        if std::mem::replace(&mut self.authors_view, shown.view()) != shown.view() {
            state.view_options.view = shown.view();
        }
        state.playback.hides_captions = matches!(reading.player.pending(), Pending::Question(_))
            && !state.excursion.is_what_if();
        appearance.picture = Some(picture);
        self.figure.iter_mut().for_each(|figure| figure.update(state));
    }

    /// A reason could answer a question. A remedy could solve a goal or leave the script.
    fn help(&self) -> Help {
        match self.part.reading.player.pending() {
            _ if self.part.reading.is_in_what_if() => Help::Remedies,
            Pending::Question(_) if !self.lab.state.excursion.is_what_if() => Help::Nothing,
            _ => Help::Reasons,
        }
    }

    /// How much of the clients' history the reader may see. A question hides the verdict from the steps that lead to it until
    /// its feedback.
    fn reveals(&self) -> Reveals {
        let (part, shown) = (&self.part, self.part.reading.shown());
        if part.lesson.parts[part.at].shows_history() && !shown.shows_history() {
            Reveals::Nothing
        } else if part.is_asking() && shown.picture().is_some_and(|picture| picture.has_dots) {
            Reveals::Exercise
        } else if part.is_asking() || part.awaits_feedback(self.is_replaying()) {
            Reveals::Bars
        } else {
            Reveals::Verdict
        }
    }
}

/// The picture does not show variables, so their node is highlighted instead.
fn in_picture(target: Target) -> Target {
    match target {
        Target::Variable(node, _) => Target::Node(node),
        other => other,
    }
}
