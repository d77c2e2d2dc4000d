//! A part of a lesson that is played in a lab.

mod commands;
mod glide;
mod stage;
mod turns;

use super::deck;
use super::figure::Figure;
use super::multi_raft::PartOf;
use super::narrative::Medium;
use super::part::{LessonPart, RunState};
use crate::web::action::UiAction;
use crate::web::browser::lazy::Lazy;
use crate::web::experiments::Experiments;
use crate::web::icons;
use crate::web::keys::Key;
use crate::web::lab::live::LiveLab;
use crate::web::lab::state::LabState;
use crate::web::lab::view::acts::acts;
use crate::web::lab::view::tags::icon_of;
use crate::web::player::address::Snapshot;
use crate::web::player::header::header;
use crate::web::player::page::{Destination, Page};
use crate::web::player::presenter::NewPresenter;
use crate::web::player::{Playable, built_around, player};
use crate::web::widgets::icon::icon;
use crate::web::widgets::root::Root;
use crate::web::widgets::transport::play_button;
use glide::Glide;
use quorarium_core::lesson::Control;
use quorarium_core::lesson::player::{LessonPlayer, Pending};
use quorarium_core::lesson::reading::Reading;
use quorarium_core::lesson::solution::Solution;
use quorarium_core::link::{Query, View};
use quorarium_core::picture::parts::layout::Beside;
use quorarium_core::picture::parts::target::Target;
use quorarium_core::scenario::picture_parts::PicturePart;
use quorarium_core::session::Session;
use quorarium_engine::translation::tr;
use std::cell::RefCell;
use turns::TurnLine;
use yew::prelude::*;

thread_local! {
    /// The reader's place in the lesson whose run is open in the lab.
    static LEFT_FOR_LAB: RefCell<Option<Reading>> = const { RefCell::new(None) };
}

pub struct LabLesson {
    pub part: LessonPart,
    pub lab: LiveLab,
    figure: Option<Figure>,
    /// The view that the author chose last.
    authors_view: View,
    /// True if anything moves on the way to this stop.
    has_movement: bool,
    /// The end of that movement, which follows its last step.
    glide: Option<Glide>,
    /// What the link under the pointer or the focus points at.
    looked_at: Option<Target>,
    turn_line: TurnLine,
}

/// Starts a part, or resumes it if the reader is returning from a lab.
pub fn page(
    page: &Page,
    query: &str,
    (lesson, source, at): PartOf,
    protocol: &str,
    experiments: Option<Experiments>,
) -> Result<Html, String> {
    let here = Destination::Lesson(page.lesson_address(&source, at));
    let from_lab = page.take_over::<LabState>(&here);
    let from_lab = from_lab.filter(|state| state.run.session().protocol() == protocol);
    let from_lab = LEFT_FOR_LAB.take().zip(from_lab);
    let is_returning = from_lab.is_some();
    let (reading, mut state) = match from_lab {
        Some(left) => left,
        None => {
            let (reader, session) = LessonPlayer::enter(lesson.clone(), at).map_err(|wrong| {
                tr!("Couldn't open this part: {why}.", why = wrong.error.message)
            })?;
            (Reading::new(reader), LabState::new(session))
        }
    };
    if state.sharing.from_lesson.take().is_some() {
        state.run.retranslate();
    }
    if reading.player.has_turn() {
        state.playback.set_speed(turns::SPEED);
    }
    state.view_options.view = View::Stage;
    state.view_options.shows_history = lesson.parts[at].shows_history().then_some(true);

    let linked = Query::parse(query).parsed("stop").map(|number| reading.linked(number));
    Ok(player(page, query, move |remote, _| {
        let figure = Figure::of(&reading.player, experiments);
        let part = LessonPart::new(remote, source, reading, Solution::grade::<Session>);
        let mut lab = LiveLab::new(remote, state);
        lab.appearance.beside =
            if part.hides(PicturePart::Count) { Beside::Logs } else { Beside::All };

        let mut lesson = LabLesson {
            figure,
            authors_view: View::Stage,
            has_movement: false,
            glide: None,
            looked_at: None,
            turn_line: TurnLine::default(),
            part,
            lab,
        };
        match lesson.part.opens_at_end() {
            _ if is_returning => lesson.return_from_lab(),
            true => lesson.go_to(usize::MAX, false),
            false => lesson.go_to(linked.unwrap_or_default(), true),
        }
        Box::new(lesson)
    }))
}

impl LabLesson {
    pub(crate) fn is_replaying(&self) -> bool {
        self.lab.state.playback.is_replaying()
    }

    fn is_presenting(&self) -> bool {
        self.lab.state.view_options.is_presenting
    }

    pub(crate) fn run_state(&self) -> RunState<'_> {
        let state = &self.lab.state;
        let (session, reading) = (state.run.session(), &self.part.reading);
        let invited = state.hands_on.invited.as_ref();
        RunState {
            facts: session.facts(),
            protocol: Some(session.protocol()),
            options: session.options(),
            headline: state.reworded(&state.on_stage().0.headline),
            marks: &state.node_marks,
            is_replaying: self.is_replaying(),
            is_running: state.playback.is_running(),
            has_movement: state.excursion.is_what_if()
                || (self.has_movement && !reading.player.has_strayed(session)),
            invited: invited.map(|invited| (&*invited.label, icon_of(&invited.action))),
            what_if: state.what_if_words(),
            has_moves: state.excursion.has_moves() || self.can_undo_move(),
            turn: self.is_in_turns().then_some(&self.turn_line.words),
        }
    }

    /// The buttons that the reader may use here.
    fn offered(&self) -> &[Control] {
        let reading = &self.part.reading;
        let is_over = reading.follows_goal() && reading.player.pending() != Pending::Goals;
        match reading.is_in_what_if() {
            true => &Control::ALL,
            false if is_over || reading.is_done() && reading.solved() > 0 => &[],
            false => reading.shown().controls(),
        }
    }

    /// The controls of the cluster, if the reader is meant to use any.
    fn cluster_controls(&self) -> Option<Html> {
        let state = &self.lab.state;
        let has_clock = self.part.reading.is_acting() && !self.is_in_turns();
        // A what-if plays by itself. An embed has no lab to go to, so it also allows free play.
        if state.what_if_words().is_some() && self.part.page.embedding().is_none() {
            return None;
        }

        let has_acts = !self.offered().is_empty();
        (has_clock || has_acts).then(|| html! {
            <>
                if has_clock {
                    { play_button("play", state.playback.is_running(), state.playback.hold()) }
                    <button type="button" class="btn icon" data-do="step" title={tr!("Step forward (.)")} aria-label={tr!("Step forward (.)")}>{ icon(icons::FORWARD) }</button>
                }
                if has_acts { { acts(state, true) } }
            </>
        })
    }
}

impl Playable for LabLesson {
    built_around!(lab);

    fn class(&self) -> String {
        let left_out = Control::ALL.iter().filter(|control| !self.offered().contains(control));
        let left_out = String::from_iter(left_out.map(|control| format!(" no-{}", control.name())));
        let pinned = if self.part.points_at_picture() { " pins-picture" } else { "" };
        format!("{} {}{left_out}{pinned}", self.part.class(), self.picture_classes())
    }

    fn view(&self) -> Html {
        let (part, state, parts) = (&self.part, &self.lab.state, self.lab.parts());
        let run = self.run_state();
        let figure = html! { if !self.figure_replaces_logs() && part.reading.plot().is_none() { { self.figure(Figure::in_text) } } };
        let controls = self.cluster_controls();

        // The controls of the cluster leave no room in the bar.
        let is_in_bar = controls.is_none() && part.page.embedding().is_none();
        let mut toolbar = part.toolbar();
        if is_in_bar {
            toolbar.tools = Html::default();
        }
        html! {
            <>
                { header(Some(toolbar), state.view_options.sheet) }
                { parts.notices() }
                { part.narrative(&run, Medium::Page, figure) }
                { part.bar(&run, controls, is_in_bar) }
                { self.scene() }
            </>
        }
    }

    fn root(&self) -> Root {
        // The text announces itself, so the lab speaks only of what the reader does to the cluster.
        let root = self.lab.root();
        let state = &self.lab.state;
        let is_narrated = (self.part.reading.is_acting() || state.excursion.has_left())
            && state.what_if_words().is_none()
            && (!self.is_in_turns() || !state.refusal.is_empty());
        Root {
            announcements: if is_narrated { root.announcements.clone() } else { Html::default() },
            ..root
        }
    }

    fn presenter(&self) -> Option<Lazy<NewPresenter>> {
        self.lab.presenter().map(|_| deck::CODE)
    }

    fn snapshot(&self) -> Option<Snapshot> {
        Some(Snapshot::fixed(&self.part.source.address(self.part.at)))
    }

    fn unfinished(&self) -> Option<Query> {
        let mut work = self.part.reading.record(self.lab.state.run.session());
        if work.get("run").is_some() {
            work.push("replaying", &self.is_replaying().to_string());
            work = work.and(self.lab.state.record_what_if());
        }
        Some(self.lab.unfinished()?.and(work))
    }

    fn resume(&mut self, work: &Query) {
        if let Some(run) = self.part.reading.resume(work) {
            self.arrive(Some(run), false);
            if work.parsed("replaying") == Some(true) {
                self.lab.state.apply(UiAction::End);
            }
            if let Some(record) = work.parsed::<String>(LabState::WHAT_IF)
                && self.part.reading.is_in_what_if()
            {
                self.lab.state.resume_what_if(&record);
            }
        }
        self.lab.resume(work);
    }

    fn key_action(&self, key: &Key) -> Option<UiAction> {
        let options = &self.lab.state.view_options;
        let is_covered =
            options.sheet.is_some() || (options.is_presenting && options.panel.is_some());
        self.part.key_action(key).filter(|_| !is_covered)
    }

    fn apply(&mut self, action: UiAction) -> Result<(), String> {
        self.perform(action)
    }

    fn is_moving(&self) -> bool {
        self.glide.is_some() || self.lab.is_moving()
    }

    fn tick(&mut self, at: f64) {
        self.lab.tick(at);
        if !self.is_replaying() {
            self.glide.iter_mut().for_each(|glide| glide.tick(at));
        }
    }

    fn refresh(&mut self) {
        if let Some(glide) = self.glide.as_ref().filter(|_| !self.is_replaying()) {
            self.lab.state.playback.clock = glide.clock();
        }
        self.glide.take_if(|glide| glide.is_over());

        if self.is_replaying() {
            // The reader may leave before their move has played to its end.
            self.part.notice_work(self.lab.state.run.session());
        } else {
            self.follow_run();
        }
        self.part.follow_replay(self.is_replaying());
        self.offer_moves();
        self.choose_picture();
        if self.is_in_turns() {
            self.describe_turn();
        }
        self.lab.refresh();
    }

    fn after_render(&mut self) {
        self.lab.after_render();
        self.part.after_render();
    }

    fn measure(&mut self) -> bool {
        self.lab.measure() | self.part.sight.measure()
    }
}
