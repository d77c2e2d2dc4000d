//! A part of a lesson that is played in a lab.

use super::article::RunState;
use super::deck;
use super::figure::Figure;
use super::fleet::PartOf;
use super::overview::{AtLastStop, Overview};
use super::part::{LessonPart, ReaderState, button};
use crate::web::action::{Commands, LessonCommand, UiAction};
use crate::web::browser::lazy::Lazy;
use crate::web::browser::{self, location};
use crate::web::experiments::Experiments;
use crate::web::keys::Key;
use crate::web::lab::live::LiveLab;
use crate::web::lab::state::LabState;
use crate::web::lab::state::inquiry::Help;
use crate::web::lab::state::sharing::FromLesson;
use crate::web::lab::state::stall_line::Stalls;
use crate::web::lab::view::authored::is_history;
use crate::web::lab::view::client_history::Reveals;
use crate::web::lab::view::toolbar::view_button;
use crate::web::player::header::header;
use crate::web::player::page::{Destination, Page};
use crate::web::player::presenter::NewPresenter;
use crate::web::player::{Playable, Snapshot, built_around, player};
use quorarium_core::language::tr;
use quorarium_core::lesson::Detail;
use quorarium_core::lesson::player::{Pending, Player, statements};
use quorarium_core::lesson::prose::resolve_target;
use quorarium_core::lesson::solution::Solution;
use quorarium_core::link::{Query, View};
use quorarium_core::render::description::Description;
use quorarium_core::render::layout::Beside;
use quorarium_core::render::plain;
use quorarium_core::render::target::Target;
use quorarium_core::session::Session;
use quorarium_core::session::open::open_scenario;
use yew::prelude::*;

pub struct LabLesson {
    pub part: LessonPart,
    pub lab: LiveLab,
    figure: Option<Figure>,
    /// The steps at which the reader clicked Continue, which Back returns to.
    stops: Vec<u64>,
    /// The view that the author chose last. The reader's own choice lasts until that changes.
    authors_view: View,
    /// True if the reader has left an overview's story, to act on its cluster.
    pub has_taken_over: bool,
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
    let is_going_back = page.take_over::<AtLastStop>(&here).is_some();
    let back =
        page.take_over::<LabState>(&here).filter(|it| it.run.session().protocol() == protocol);
    let back = back.and_then(|mut state| {
        let from_lesson = state.sharing.from_lesson.take()?;
        state.run.retranslate();
        Some((from_lesson.player, state))
    });
    let (reader, state) = match back {
        Some(back) => back,
        None => {
            let (reader, session) = Player::enter(lesson, at).map_err(|wrong| {
                tr!("Couldn't open this part: {why}.", why = wrong.error.message)
            })?;
            let mut state = LabState::new(session);
            state.view_options.shows_quorums = reader.outlines_quorums();
            state.view_options.shows_history =
                reader.lesson().parts[at].shows_history().then_some(true);
            (reader, state)
        }
    };
    let part = LessonPart::new(page, source, reader, Solution::grade::<Session>);
    let stop = Query::parse(query).parsed::<usize>("stop").unwrap_or(1).saturating_sub(1);
    Ok(player(page, query, move |remote, _| {
        let mut lab = LiveLab::new(remote, state);
        lab.appearance.beside = if part.hides(Detail::Count) { Beside::Logs } else { Beside::All };
        lab.stalls = Stalls::AfterPlay;
        let figure = Figure::of(&part.lesson.parts[at], experiments);
        let lesson = LabLesson {
            part,
            lab,
            figure,
            stops: Vec::new(),
            authors_view: View::Stage,
            has_taken_over: false,
        };
        Overview::around(lesson, stop, is_going_back)
    }))
}

impl LabLesson {
    /// True if stepping forward should continue the lesson rather than just the simulation.
    fn waits(&self) -> bool {
        let LabState { run, playback, .. } = &self.lab.state;
        self.part.waits()
            && run.bookmark.is_none()
            && !playback.is_replaying()
            && run.session().position() == run.session().last_step()
            && !self.part.now.player.has_strayed(run.session())
    }

    /// True while the script plays or waits. The lesson's text then speaks to screen readers, instead of the lab.
    fn is_on_script(&self) -> bool {
        let (state, player) = (&self.lab.state, &self.part.now.player);
        let session = state.run.session();
        state.playback.is_replaying()
            || (session.position() == player.stop() && !player.has_strayed(session))
    }

    /// The author's headline, or else the generated one where the script waits and no question hides it.
    fn headline(&self) -> Option<&str> {
        let state = &self.lab.state;
        let is_asking = matches!(self.part.now.player.pending(), Pending::Question(_));
        let is_told = self.is_on_script() && !is_asking;
        let generated = is_told.then_some(&*state.run.shown.scene.headline);
        let headline = self.lab.appearance.headline.as_deref().or(generated);
        headline.filter(|_| !state.playback.is_running())
    }

    /// Draws the part's figure for one of its places, if it has one.
    pub fn figure(&self, place: fn(&Figure, &Player) -> Html) -> Html {
        self.figure.as_ref().map(|it| place(it, &self.part.now.drawn)).unwrap_or_default()
    }

    pub fn run_state(&self) -> RunState<'_> {
        let state = &self.lab.state;
        let session = state.run.session();
        RunState {
            facts: session.facts(),
            options: session.options(),
            is_past: session.position() < session.last_step(),
            has_strayed: self.part.now.player.has_strayed(session),
            is_replaying: state.playback.is_replaying(),
            figure: self.figure(Figure::in_text),
        }
    }

    pub fn run(&mut self, command: LessonCommand) {
        let (state, now) = (&mut self.lab.state, &mut self.part.now);
        match command {
            LessonCommand::Press(block, index) => {
                for (_, line) in statements(button(&now.player, block, index)) {
                    state.apply(UiAction::Statement(line.to_string()));
                    if !state.refusal.is_empty() {
                        break;
                    }
                }
            }
            LessonCommand::Repair => {
                let repair = now.player.setback().and_then(|it| it.repair.as_ref());
                for statement in repair.iter().flat_map(|it| &it.statements) {
                    state.apply(UiAction::Statement(statement.to_string()));
                }
            }
            LessonCommand::Highlight(ref target) | LessonCommand::Look(ref target) => {
                let found = resolve_target(target, &state.run.session().scene());
                // The picture does not show variables, so their node is highlighted instead.
                self.lab.appearance.highlights.lit = found.into_iter().map(of_picture).collect();
                // Log entries are marked as selected. A message that is open stays open.
                let open = state.view_options.selected.filter(|it| it.message().is_some());
                state.view_options.selected =
                    found.filter(|it| matches!(it, Target::Cell(..))).or(open);
                // A click opens a message that the reader can change, because it can be hard to hit among the others.
                let opens = matches!(command, LessonCommand::Look(_)) && now.player.delivers();
                let can_change = |number| !state.run.session().world().lies(number).is_empty();
                if let Some(it) = found.filter(|it| opens && it.message().is_some_and(can_change)) {
                    state.apply(UiAction::Open(it));
                }
            }
            LessonCommand::OpenInLab => self.open_in_lab(),
            LessonCommand::Back if let Some(step) = self.stops.pop() => {
                state.apply(UiAction::Seek(step))
            }
            LessonCommand::Restart => match Player::enter(self.part.lesson.clone(), self.part.at) {
                Ok((player, session)) => {
                    state.replace(session);
                    self.figure.iter_mut().for_each(Figure::clear);
                    self.stops.clear();
                    *now = ReaderState::new(player);
                }
                Err(wrong) => now.problem = wrong.error.message,
            },
            LessonCommand::Slide(position) => {
                state.apply(UiAction::End);
                let done = now.player.slide(position.checked_sub(1), state.run.session_mut());
                now.report(done);
                self.figure.iter_mut().for_each(Figure::clear);
                state.replay_from(state.run.session().position());
            }
            // A click during a replay ends it at once.
            LessonCommand::Continue if state.playback.is_replaying() => {
                state.playback.end_replay(&mut state.run);
            }
            command => {
                let goes_on = command == LessonCommand::Continue;
                if goes_on && !now.player.has_strayed(state.run.session()) {
                    state.apply(UiAction::End);
                }
                if let Some(from) = self.part.command(command, state.run.session_mut()) {
                    self.stops.extend(goes_on.then_some(from));
                    state.replay_from(from);
                }
            }
        }
    }

    fn open_in_lab(&mut self) {
        self.lab.handle.handle().leave(|LabLesson { part, lab, .. }| {
            let (mut state, address) = (lab.state, part.address());
            state.sharing.from = Some(address.clone());
            let (title, player) = (part.lesson.title.clone(), part.now.player);
            state.sharing.from_lesson = Some(FromLesson { address, title, player });
            location::visit(&format!("#/lab/{}", state.run.session().protocol()));
            part.page.hand_over(Destination::Lab, state);
        });
    }
}

impl Playable for LabLesson {
    built_around!(lab);

    fn class(&self) -> String {
        let (now, state) = (&self.part.now, &self.lab.state);
        let asks = |player: &Player| matches!(player.pending(), Pending::Question(_));
        let is_next_hidden = now.verdict.is_some() && !state.playback.is_replaying();
        // Some numbers and the generated headline could give away the answer to a question. The numbers return with the
        // answer's text. The headline returns earlier, to narrate the steps that lead to the answer.
        let flags = [
            (" asking", asks(&now.drawn) || (is_next_hidden && asks(&now.player))),
            (" strayed", now.player.has_strayed(state.run.session())),
            (
                " drawn-plain",
                self.part.lesson.is_plain(self.part.at)
                    || self.lab.drawing.plain_height().is_some(),
            ),
            (" unanswered", asks(&now.player)),
            (" at-question", asks(&now.drawn) && self.waits()),
            (" at-answer", now.verdict.is_some() && !now.player.has_strayed(state.run.session())),
        ];
        let flags: String =
            flags.into_iter().filter_map(|(class, is_on)| is_on.then_some(class)).collect();
        format!("app lab led {}{}{flags}", state.run.session().protocol(), now.drawn.classes())
    }

    /// The prose beside the stage, and a smaller dock.
    fn view(&self) -> Html {
        let (state, parts) = (&self.lab.state, self.lab.parts());
        let has_acts = self.part.lesson.parts[self.part.at].controls().is_some();
        let run = self.run_state();
        let toolbar = self.part.toolbar(view_button(state), tr!("Open in lab"));
        html! {
            <>
                { header(Some(toolbar), state.view_options.sheet) }
                { parts.notices() }
                { self.part.story(&run, self.headline(), &parts.dispatch()) }
                { parts.view() }
                { self.figure(Figure::below_stage) }
                if !self.part.hides(Detail::Clock) {
                    { parts.dock(has_acts, !self.part.hides(Detail::Timeline)) }
                    <p class="dock-note">{ tr!("Paused for your prediction. The controls appear here after the run.") }</p>
                }
            </>
        }
    }

    fn presenter(&self) -> Option<Lazy<NewPresenter>> {
        self.lab.presenter().map(|_| deck::CODE)
    }

    fn snapshot(&self) -> Option<Snapshot> {
        Some(Snapshot::fixed(&self.part.source.address(self.part.at)))
    }

    fn unfinished(&self) -> Option<Query> {
        let session = self.lab.state.run.session();
        let player = &self.part.now.player;
        let mut work = self.lab.unfinished()?;

        let has_run = session.last_step() > player.stop() || session.branches().len() > 1;
        if has_run || player.has_begun() || player.has_strayed(session) {
            work = work.and(self.part.now.record(session, &session.to_whole_scenario()));
            self.stops.iter().for_each(|step| work.push("continued", &step.to_string()));
            work.push("replaying", &self.lab.state.playback.is_replaying().to_string());
        }
        Some(work)
    }

    fn resume(&mut self, work: &Query) {
        let state = &mut self.lab.state;
        let open = |text: &str| Some(open_scenario(text).ok()?.session);
        if let Some(run) = self.part.now.resume(work, state.run.session_mut(), open) {
            state.replace(run);
            if work.parsed("replaying") == Some(true) {
                state.apply(UiAction::End);
            }
            state.playback.narration = state.run.sentence();
            self.figure.iter_mut().for_each(Figure::clear);
            self.stops = work.values("continued").iter().flat_map(|it| it.parse()).collect();
        }

        self.lab.resume(work);
    }

    fn key_action(&self, key: &Key) -> Option<UiAction> {
        let options = &self.lab.state.view_options;
        let is_covered =
            options.is_presenting && (options.sheet.is_some() || options.panel.is_some());
        self.part.key_action(key).filter(|_| !is_covered)
    }

    fn apply(&mut self, action: UiAction) -> Result<(), String> {
        let (player, session) = (&self.part.now.player, self.lab.state.run.session());
        let is_finished = player.pending() == Pending::Nothing
            && session.next_due().is_none()
            && session.position() == session.last_step();
        match action {
            _ if let Some(command) = LessonCommand::of(&action) => self.run(command),
            _ if self.lab.ends_drag(&action) => {}
            UiAction::StepBy(1) | UiAction::TogglePlay if self.waits() => {
                self.run(LessonCommand::Continue)
            }
            UiAction::TogglePlay => {
                self.lab.apply(action)?;
                self.lab.state.respond_to_play();
            }
            // Reset returns to the start of the part, not to the start of the run.
            UiAction::Reset => self.run(LessonCommand::Restart),
            UiAction::StepBy(1) if is_finished => self.run(LessonCommand::NextPart),
            // A Byzantine node's message opens its menu instead, so that the reader can change it first.
            UiAction::Press(Target::Message(number)) | UiAction::Open(Target::Message(number))
                if player.delivers()
                    && !self.lab.state.is_stack(number)
                    && self.lab.state.run.session().world().lies(number).is_empty() =>
            {
                return self.lab.apply(UiAction::Statement(format!("deliver #{number}")));
            }
            // The reader's next step is to click Play, which the node's panel may cover.
            UiAction::Statement(_)
                if self.lab.state.view_options.sheet.is_none()
                    && !self.lab.state.console.is_open =>
            {
                self.lab.apply(action)?;
                uncover(&mut self.lab.state);
            }
            action => return self.lab.apply(action),
        }
        Ok(())
    }

    fn refresh(&mut self) {
        // An overview keeps room for its picture, but the stage next to a column can be very small in an embed.
        let has_room = self.part.lesson.overview().is_some()
            || plain::has_room_for_ring(self.lab.drawing.size);
        let (LiveLab { state, appearance, .. }, part) = (&mut self.lab, &mut self.part);
        // A presentation has a slide of its own for the answer.
        part.now.verdict.take_if(|_| state.view_options.is_presenting);
        if !state.playback.is_replaying() {
            let before = Progress::of(&part.now.drawn);
            part.now.player.update_goals(state.run.session_mut());
            let stall = state.run.stall_line.shown().map(|it| it.cause.as_str());
            part.now.player.review(state.run.session(), stall, state.playback.is_playing);
            part.catch_up(state.run.session());
            let (drawn, after) = (&part.now.drawn, Progress::of(&part.now.drawn));
            if after.blocks != before.blocks {
                state.view_options.shows_quorums = drawn.outlines_quorums();
            }
            // The text describes the state in which an attempt has ended.
            if after.ended > before.ended {
                state.pause();
                uncover(state);
            }
            appearance.highlights.focus = drawn.focus(state.run.session());
            state.asked_for = drawn.asked_for().or_else(|| drawn.next_write(state.run.session()));
        }
        let view = part.now.drawn.view();
        if std::mem::replace(&mut self.authors_view, view) != view {
            state.view_options.view = view;
        }
        state.playback.hides_captions = matches!(part.now.player.pending(), Pending::Question(_));
        self.figure.iter_mut().for_each(|it| it.update(state));
        let headline = part.now.drawn.headline(state.run.shown.fingerprint);
        appearance.headline = headline.filter(|_| !state.playback.is_playing).map(str::to_string);
        let mut picture = part.now.drawn.description(state.run.session());
        picture.emphasis.hides_violations |= part.now.player.emphasis().hides_violations;
        if !has_room || state.view_options.is_presenting {
            picture = Description::full(picture.emphasis);
        }
        if self.has_taken_over {
            picture = picture.for_acting();
        } else if state.playback.is_replaying() {
            picture.show_messages();
        }
        let has_history_stops = state.run.session().has_history_stops();
        state.view_options.is_at_history =
            has_history_stops.then(|| is_history(picture.kind, state));
        appearance.picture = Some(picture);
        appearance.history = reveals(part);
        self.lab.help = help(part);
        if self.is_on_script() {
            self.lab.state.playback.narration.clear();
        }
        self.lab.refresh();
    }

    fn after_render(&mut self) {
        self.lab.after_render();
        self.part.after_render();
    }
}

/// A reason could answer a question. A remedy could solve a goal or leave the script, and it needs the playback controls.
fn help(part: &LessonPart) -> Help {
    match [&part.now.drawn, &part.now.player].map(Player::pending) {
        [Pending::Question(_), _] | [_, Pending::Question(_)] => Help::Nothing,
        [Pending::Nothing, Pending::Nothing] if !part.hides(Detail::Clock) => Help::Remedies,
        _ => Help::Reasons,
    }
}

/// How much of the clients' history the reader may see at this point. The player is ahead of the text during a replay, so a
/// question hides the verdict already in the steps that lead to it.
fn reveals(part: &LessonPart) -> Reveals {
    let ReaderState { drawn, player, .. } = &part.now;
    if part.lesson.parts[part.at].shows_history() && !drawn.shows_history() {
        Reveals::Nothing
    } else if [drawn, player].iter().any(|it| matches!(it.pending(), Pending::Question(_))) {
        let offers_dots = drawn.picture().is_some_and(|it| it.offers_dots());
        if offers_dots { Reveals::Exercise } else { Reveals::Bars }
    } else {
        Reveals::Verdict
    }
}

/// On a phone, closes the panel and the sheet, because they lie over the lesson's column.
fn uncover(state: &mut LabState) {
    if browser::is_narrow() && state.refusal.is_empty() {
        (state.view_options.panel, state.view_options.sheet) = (None, None);
    }
}

/// How far a part has come.
struct Progress {
    blocks: usize,
    /// Grows when a goal is reached, and when one of the author's conditions calls an attempt stalled or lost.
    ended: (usize, Option<bool>),
}

impl Progress {
    fn of(player: &Player) -> Progress {
        let reached = player.goals().filter(|(_, goal)| goal.is_reached).count();
        let setback = player.setback().filter(|it| it.rewind.is_some());
        let ended = (reached, setback.map(|it| it.is_lost));
        Progress { blocks: player.seen().len(), ended }
    }
}

/// Maps a variable or a log entry to the node that represents it in the picture.
fn of_picture(target: Target) -> Target {
    match target {
        Target::Variable(node, _) | Target::Cell(node, _) => Target::Node(node),
        other => other,
    }
}
