//! What the console does with typed lines and keys, and which lines it shows. None of it needs the DOM.

use super::{Aside, Typed};
use crate::web::action::UiAction;
use crate::web::action::commands::commands;
use crate::web::lab::state::LabState;
use quorarium_core::services::console::{Line, LineKind, Plan, Rejection, Terminal};
use quorarium_core::services::shell::without_prompt;
use quorarium_engine::protocol::cluster::NodeId;
use quorarium_engine::protocol::time::Micros;
use quorarium_engine::protocol::value::Value;
use quorarium_engine::sim::event::EventKind;
use quorarium_engine::sim::world::World;

/// How long the console waits for a reply, which is longer than any client's default timeout.
const REPLY_WAIT: Micros = Micros::from_millis(5_000);
/// How long the console then waits for the command's effects, such as watch events and pods that start.
const AFTERMATH_WAIT: Micros = Micros::from_millis(200);
/// The most steps that either wait may take, because the page is unresponsive in the meantime.
const STEPS_MAX: usize = 10_000;

commands! {
    /// The actions of the console's controls.
    pub(crate) enum ConsoleCommand: "console" {
        /// Runs the line at the prompt.
        Enter = "enter",
        /// Runs a suggested command.
        Run(line: String) = "run",
        /// Replaces the last word at the prompt with the candidate at this index.
        Pick(candidate: usize) = "pick",
        Tab(node: u8) = "tab",
        Close = "close",
    }
}

/// The terminal of the selected tab, or else of the client with the most recent command.
pub(crate) fn terminal(state: &LabState) -> Option<Terminal<'_>> {
    let all = Terminal::all(state.run.session().world()).into_iter().rev();
    all.max_by_key(|it| (Some(it.node) == state.console.client, it.last_used()))
}

/// The lines of the selected tab: its transcript, with the asides in between.
pub(crate) fn lines(state: &LabState, terminal: &Terminal) -> Vec<Line> {
    let mut all = terminal.lines();
    let oldest = all.first().map_or(0, |(position, _)| *position);
    let history = state.run.session().history();
    let ancestry = history.ancestry();
    let is_shared = |aside: &Aside| {
        ancestry.iter().any(|(branch, shared)| {
            history.branches()[*branch].name == aside.branch && aside.step <= shared.step
        })
    };

    for aside in state.console.asides.iter().rev() {
        if aside.client == terminal.node
            && is_shared(aside)
            && aside.step <= state.run.step()
            && aside.position >= oldest
        {
            let at = all.iter().take_while(|(position, _)| *position < aside.position).count();
            all.splice(at..at, aside.lines.iter().map(|line| (aside.position, line.clone())));
        }
    }
    all.into_iter().map(|(_, line)| line).collect()
}

/// True if a client has output that the reader has not seen.
pub(crate) fn has_news(state: &LabState, terminal: &Terminal) -> bool {
    let seen = state.console.seen.iter().find(|(node, _)| *node == terminal.node);
    terminal.entry_count() > seen.map_or(0, |(_, count)| *count)
}

/// Marks the selected tab as seen. If the reader opened the console from a client, this selects that client's tab. If it
/// was a server, this addresses the line at the prompt to that server.
pub(crate) fn update(state: &mut LabState) {
    if let Some(node) = state.console.asked_node.take().map(|it| NodeId(it as u8)) {
        let all = Terminal::all(state.run.session().world());
        let mut candidates = terminal(state).into_iter().chain(all.iter().copied());
        if all.iter().any(|it| it.node == node) {
            state.console.client = Some(node);
        } else if let Some((client, draft)) =
            candidates.find_map(|it| Some((it.node, it.addressed_to(node, &state.console.draft)?)))
        {
            (state.console.client, state.console.draft) = (Some(client), draft);
        }
    }
    if let Some(shown) = terminal(state).map(|it| (it.node, it.entry_count())) {
        state.console.seen.retain(|(node, _)| *node != shown.0);
        state.console.seen.push(shown);
    }
}

pub(crate) fn apply(state: &mut LabState, command: ConsoleCommand) {
    match command {
        ConsoleCommand::Enter => run(state, state.console.draft.clone()),
        ConsoleCommand::Run(line) => run(state, line),
        ConsoleCommand::Pick(index) => {
            let Some(terminal) = terminal(state) else { return };
            let (before, candidates) = terminal.complete(&state.console.draft);
            if let Some(line) = candidates.get(index).map(|it| format!("{before}{it}")) {
                edit(state, line);
                state.console.wants_focus = true;
            }
        }
        ConsoleCommand::Tab(node) => {
            let console = &mut state.console;
            (console.client, console.rejection, console.recalled) =
                (Some(NodeId(node)), None, None);
        }
        ConsoleCommand::Close => state.console.choice = Some(false),
    }
}

/// Replaces the text at the prompt. An error stays until the line is cleared, so that the reader can follow its advice.
pub(crate) fn edit(state: &mut LabState, line: String) {
    let console = &mut state.console;
    console.rejection.take_if(|_| line.is_empty());
    (console.draft, console.recalled) = (line, None);
}

/// Extends the last word as far as all candidates agree. Returns false if that adds nothing, so that Tab can move the focus.
pub(crate) fn complete(state: &mut LabState) -> bool {
    let draft = &state.console.draft;
    let Some(terminal) = terminal(state).filter(|_| !draft.is_empty()) else { return false };
    let (before, candidates) = terminal.complete(draft);
    let mut common = candidates.first().cloned().unwrap_or_default();
    while !candidates.iter().all(|it| it.starts_with(&common)) {
        common.pop();
    }
    let line = format!("{before}{common}");
    let is_longer = line.len() > draft.len();
    if is_longer {
        edit(state, line);
    }
    is_longer
}

/// Moves through the history, which holds the scenario's commands followed by those that the reader typed.
pub(crate) fn recall(state: &mut LabState, is_back: bool) {
    let Some(terminal) = terminal(state) else { return };
    let mut history = terminal.history();
    let typed = state.console.typed.iter().filter(|it| it.client == terminal.node);
    let requests = typed.clone().filter(|it| it.is_request);
    history.truncate(history.len().saturating_sub(requests.count()));
    history.extend(typed.map(|it| it.line.clone()));
    history.dedup();
    let console = &mut state.console;
    let (depth, draft) = console.recalled.take().unwrap_or_else(|| (0, console.draft.clone()));
    let depth = if is_back { depth + 1 } else { depth.saturating_sub(1) }.min(history.len());
    console.draft = history.get(history.len() - depth).unwrap_or(&draft).clone();
    console.recalled = Some((depth, draft));
}

/// Runs a line. If the line is rejected, it stays at the prompt with its error.
fn run(state: &mut LabState, line: String) {
    let is_fault = terminal(state).is_some_and(|it| it.read(&line).is_ok_and(|it| it.is_fault()));
    let last_tab = state.console.typed.last().map(|it| it.client);
    // As in a terminal, a command waits for the one before it. A fault or another client does not wait.
    if !is_fault && last_tab == terminal(state).map(|it| it.node) {
        state.playback.skip_to_end(&mut state.run);
    }
    // During playback the reply arrives by itself, and with manual delivery the reader delivers it.
    let is_automatic = (!state.playback.is_playing || state.playback.is_in_command())
        && !state.run.shown.scene.network_manual;

    let Some(terminal) = terminal(state).filter(|_| !line.trim().is_empty()) else { return };
    let (selected, from) = (terminal.node, state.run.session().position());
    let counts: Vec<_> =
        Terminal::all(terminal.world).iter().map(|it| (it.node, it.entry_count())).collect();
    let outcome = terminal.read(&line).and_then(|Plan { statement, client, lines }| {
        perform(state, statement).map(|()| (client, lines))
    });
    let (requester, mut lines) = match outcome {
        Ok(outcome) => outcome,
        Err(rejection) => {
            return (state.console.draft, state.console.rejection) = (line, Some(rejection));
        }
    };
    let (client, is_request) = (requester.unwrap_or(selected), requester.is_some());
    edit(state, String::new());
    state.console.client = Some(client);
    // A request is printed from the client's transcript, and its remarks follow that entry.
    if !is_request {
        lines.insert(0, LineKind::Command.line(without_prompt(&line).trim()));
    }
    lines.extend(disk_remarks(state, from));
    let before = counts.iter().find(|(node, _)| *node == client).map_or(0, |(_, count)| *count);
    let (branch, step) = (state.run.shown.branch().to_string(), state.run.step().min(from + 1));
    let position = before + usize::from(is_request);
    state.console.asides.push(Aside { client, branch, step, position, lines });
    state.console.typed.push(Typed { client, line, is_request });

    if !is_automatic || state.run.session().position() <= from {
        return;
    }
    let (last, has_reply) = end_of_command(state.run.session().world().clone(), client);
    if has_reply && (is_request || is_fault) {
        return state.playback.play_command(&mut state.run, last);
    }

    // Only the end of a long wait is worth watching.
    let session = state.run.session_mut();
    while session.position() < last && session.step() {}
    state.replay_from(from + 1);
}

/// Describes the steps after `from` that acted on a disk, because their outcome depends on what the disk held.
fn disk_remarks(state: &LabState, from: u64) -> Vec<Line> {
    let (shown, mut remarks) = (&state.run.shown, Vec::new());
    for step in from + 1..=state.run.step() {
        if let Some(line) = shown.line_of(step)
            && matches!(
                line.event.kind,
                EventKind::ForceNewCluster | EventKind::Backup | EventKind::Wipe
            )
        {
            remarks.push(LineKind::Remark.line(line.brief().0));
        }
    }
    remarks
}

/// Performs a statement, and reports its error under the prompt instead of on the stage.
fn perform(state: &mut LabState, statement: String) -> Result<(), Rejection> {
    if statement.is_empty() {
        return Ok(());
    }
    state.apply(UiAction::Statement(statement));
    match std::mem::take(&mut state.refusal) {
        message if message.is_empty() => Ok(()),
        message => Err(message.into()),
    }
}

/// Runs a copy of the world until a client has its reply and the cluster has settled, or until an
/// invariant is violated. Returns that step, and false if the client is still waiting there.
fn end_of_command(mut world: World, client: NodeId) -> (u64, bool) {
    let breaches = world.breaches().len();
    let mut run_while = |limit: Micros, goes_on: &dyn Fn(&World) -> bool| {
        let end = world.now() + limit;
        for _ in 0..STEPS_MAX {
            let is_due = world.next_due().is_some_and(|due| due <= end);
            let is_safe = world.breaches().len() == breaches;
            if !(is_due && is_safe && goes_on(&world) && world.advance(false).is_some()) {
                break;
            }
        }
    };
    let is_waiting = |world: &World| {
        // A recipe has no reply, but it cannot start before the cluster has a leader.
        let waits =
            |it: &Terminal| it.is_waiting() || (it.runs_recipe() && world.leader().is_none());
        let is_awake = !world.host(client).paused;
        is_awake && Terminal::all(world).iter().any(|it| it.node == client && waits(it))
    };

    run_while(REPLY_WAIT, &is_waiting);
    run_while(AFTERMATH_WAIT, &|world| !is_settled(world));
    (world.steps(), !is_waiting(&world))
}

/// True if no message is in flight, every running member knows of the last commit, and the programs have nothing left to do.
fn is_settled(world: &World) -> bool {
    let cluster = world.cluster();
    let members = world.voters().iter().filter_map(|it| world.host(it).process.as_ref());
    let commits: Vec<_> = members.map(|it| it.last_committed(cluster)).collect();
    world.next_to_settle().is_none()
        && commits.iter().all(|it| *it == commits[0])
        && world.global("converged") != Some(Value::Bool(false))
}
