//! Chooses the entries that a plain picture shows of each log, and the room that they need.

use super::words::{Boxed, Type, is_numbered, named};
use crate::picture::shown::ShownScene;
use crate::scenario::picture_parts::PicturePart;
use crate::scene::consequences::Mark;
use crate::scene::{ClientScene, NodeScene};
use quorarium_engine::protocol::command::{CommandKind, written};
use quorarium_engine::protocol::inspect::LogCell;
use quorarium_engine::protocol::profile::LabPicture;
use quorarium_engine::translation::tr;

/// The number of entries that a log keeps room for.
pub(super) const LATEST: usize = 3;

/// The end of the class of an entry that the tally counts.
pub(super) const COUNTED: &str = " replica";

/// The room for the entries of the whole story.
#[derive(Default)]
pub(super) struct Needs {
    /// The width of the widest entry, and its text.
    pub width: i32,
    pub longest: String,
    /// The number of entries in the longest log.
    pub count: usize,
    /// The longest command, and its width alone and with its term.
    pub command: String,
    pub value_width: i32,
    pub cell_width: i32,
}

impl Needs {
    pub fn of(scene: &ShownScene, font: Type) -> Needs {
        let reserved = &scene.spec.reserved;
        let command = named(scene, &reserved.longest_command);
        let value_width = font.box_width(&command);
        if !scene.reserves(PicturePart::Logs) {
            return Needs { value_width, ..Needs::default() };
        }

        // The numbers of later entries are not known yet, so these stand in for them.
        let number = match () {
            () if !is_numbered(scene, ShownScene::reserves) => String::new(),
            () if scene.extras.has_zxids => "0.0 ".to_string(),
            () => format!("{}{} ", scene.vocabulary.letter, scene.vocabulary.sample),
        };
        let has_indexes = scene.reserves(PicturePart::Indexes) && is_log(scene);
        let index = if has_indexes { "0: " } else { "" };
        let commands = [command.as_str()].into_iter().chain(has_indexes.then_some("no-op"));
        let mut texts = Vec::from_iter(commands.map(|command| format!("{index}{number}{command}")));

        let mut count =
            if is_log(scene) { (reserved.commands + usize::from(has_indexes)).max(1) } else { 1 };
        for node in scene.members() {
            let log = Log::of(scene, node);
            count = count.max(log.cells.len() + log.missing);
            texts.extend(
                log.cells[..log.end].iter().rev().take(LATEST).map(|it| log.boxed(it).text),
            );
        }
        let longest = texts.into_iter().max_by_key(|it| font.box_width(it)).unwrap_or_default();
        let cell_width = font.box_width(&format!("{number}{command}"));
        Needs { width: font.box_width(&longest), longest, count, command, value_width, cell_width }
    }
}

pub(super) fn is_log(scene: &ShownScene) -> bool {
    scene.has_log && scene.picture != LabPicture::Ballots
}

/// True if the logs have no-ops and configuration entries. Under indexes, leaving them out would make gaps.
pub(super) fn shows_noops(scene: &ShownScene) -> bool {
    scene.shows(PicturePart::Indexes) || scene.shows(PicturePart::NoOps)
}

/// The index of the entry that the picture is about.
fn subject(scene: &ShownScene) -> Option<u64> {
    if scene.shows(PicturePart::Count) && is_log(scene) {
        scene.count.as_ref()?.entry
    } else {
        None
    }
}

/// The first committed entry that a node has not applied, if it has just served a stale read. Its log would
/// otherwise look like the leader's.
pub(super) fn unapplied<'s>(scene: &ShownScene, node: &'s NodeScene) -> Option<&'s LogCell> {
    let is_marked = |client: &&ClientScene| {
        let mut marks = scene.consequences.marks.iter();
        marks.any(|mark| matches!(mark, Mark::Tag { name, .. } if *name == client.name))
    };
    let mut readers = scene.clients.iter().filter(is_marked);
    let has_served = readers.any(|client| scene.nodes[client.node].name == node.name);
    if !has_served || !scene.shows(PicturePart::Consequences) {
        return None;
    }
    let log = &node.view.as_ref()?.log;
    log.iter().find(|cell| !cell.committed && !cell.is_noop() && scene.is_decided(cell))
}

/// The entries of one node that the picture may show.
pub(super) struct Log<'s> {
    scene: &'s ShownScene,
    node: &'s NodeScene,
    cells: Vec<&'s LogCell>,
    /// The number of earlier entries that a snapshot has replaced, or that the scene leaves out.
    missing: usize,
    /// The number of cells up to the one that must be in view, which is the subject, a named index or the last.
    end: usize,
    /// The index of the subject, if the tally counts this node's replica of it.
    counted: Option<u64>,
    unapplied: Option<&'s LogCell>,
}

impl<'s> Log<'s> {
    pub fn of(scene: &'s ShownScene, node: &'s NodeScene) -> Log<'s> {
        let view = node.latest_view();
        let all = view.map_or(&[][..], |view| &view.log);
        let subject = subject(scene);
        let shows_noops = shows_noops(scene);
        let is_internal =
            |cell: &LogCell| cell.is_noop() || cell.kind == CommandKind::Configuration;
        let cells = Vec::from_iter(
            all.iter()
                .filter(|cell| shows_noops || !is_internal(cell) || Some(cell.index) == subject),
        );

        let missing = match all.last() {
            Some(last) if is_log(scene) && !scene.extras.window.is_whole() => {
                (last.index as usize).saturating_sub(all.len())
            }
            _ => view.map_or(0, |it| {
                it.covered.min(all.first().map_or(u64::MAX, |it| it.index.saturating_sub(1)))
                    as usize
            }),
        };
        let named = scene.spec.named_indexes.iter().min().copied();
        let in_view = subject.or(named.filter(|_| scene.shows(PicturePart::Indexes)));
        let end = cells.iter().position(|cell| Some(cell.index) == in_view);
        let end = end.map_or(cells.len(), |position| position + 1);
        let mut holders = scene.count.iter().flat_map(|count| count.in_all_groups().iter());
        let is_counted = holders.any(|holder| scene.nodes[holder.index()].name == node.name);
        let counted = subject.filter(|_| is_counted);
        Log { scene, node, cells, missing, end, counted, unapplied: unapplied(scene, node) }
    }

    fn boxed(&self, cell: &LogCell) -> Boxed {
        let mut entry = Boxed::entry(self.scene, cell);
        if is_log(self.scene) && self.scene.shows(PicturePart::Indexes) {
            entry.text = format!("{}: {}", cell.index, entry.text);
        }
        entry.cite(self.scene, self.node, cell.index);
        if self.counted == Some(cell.index) {
            entry.class += COUNTED;
        }
        if self.unapplied.is_some_and(|first| first.index <= cell.index) {
            entry.class = entry.class.replace(" ok ", " unapplied ");
        }
        entry
    }

    /// As many entries as pass the test, up to `most`, with boxes that count the others.
    pub fn window(&self, most: usize, fits: &dyn Fn(&[Boxed]) -> bool) -> Vec<Boxed> {
        // A count of one earlier entry would take as much room as that entry.
        let most = most + usize::from(self.cells.len() == most + 1);
        for length in (1..=most.min(self.cells.len())).rev() {
            let first = (self.cells.len() - length).min(self.end - 1);
            let ways = [true, false].map(|is_worded| self.part(first, length, is_worded));
            if let Some(boxes) = ways.into_iter().find(|it| fits(it)) {
                return boxes;
            }
        }

        if self.cells.is_empty() {
            let ways = [true, false].map(|is_worded| Vec::from_iter(self.before(0, is_worded)));
            return ways.into_iter().find(|boxes| fits(boxes)).unwrap_or_default();
        }

        // There is always room for one entry and one count.
        let entry = self.cells[..self.end].last().map(|it| self.boxed(it));
        match self.cells.len() - self.end {
            0 => self.before(self.end.saturating_sub(1), false).into_iter().chain(entry).collect(),
            later => entry.into_iter().chain(fold(later, false)).collect(),
        }
    }

    fn part(&self, first: usize, length: usize, is_worded: bool) -> Vec<Boxed> {
        let entries = self.cells[first..first + length].iter().map(|it| self.boxed(it));
        let later = fold(self.cells.len() - first - length, false);
        self.before(first, is_worded).into_iter().chain(entries).chain(later).collect()
    }

    /// The box that stands for everything before one of the cells.
    fn before(&self, first: usize, is_worded: bool) -> Option<Boxed> {
        let covered = self.node.latest_view().map_or(0, |view| view.covered);
        if first == 0 && self.missing > 0 && self.missing as u64 <= covered {
            return Some(snapshot(is_worded));
        }
        fold(first + self.missing, is_worded)
    }
}

/// The box for the entries that a snapshot has replaced.
pub(super) fn snapshot(is_worded: bool) -> Boxed {
    let text = if is_worded { tr!("snapshot") } else { "snap" };
    Boxed { class: "cell snapshot".to_string(), text: text.to_string() }
}

/// The box that counts entries which are left out.
pub(super) fn fold(count: usize, is_worded: bool) -> Option<Boxed> {
    let text = if is_worded { tr!("{count} earlier", count) } else { format!("+{count}") };
    (count > 0).then(|| Boxed { class: "cell folded".to_string(), text })
}

/// The value that a node without a log wants, is proposing or has learned.
pub(super) fn value(scene: &ShownScene, node: &NodeScene) -> Option<Boxed> {
    let view = node.view.as_ref()?;
    let mut wishes = scene.contents.wishes.iter();
    if let Some((_, value)) = wishes.find(|(proposer, _)| *proposer == node.name) {
        return Some(Boxed::plain(scene, value));
    }
    Some(match &view.proposal {
        Some(it) => Boxed::plain(scene, it.value.as_ref().or(it.own.as_ref())?),
        None => {
            let cell = view.log.last()?;
            Boxed { text: named(scene, &written(cell.name())), ..Boxed::entry(scene, cell) }
        }
    })
}
