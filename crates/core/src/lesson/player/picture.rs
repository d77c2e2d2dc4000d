//! Describes a lesson's picture at the reader's place.

use super::{LessonPlayer, Pending, statements};
use crate::lesson::picture::{NODE, VARIABLE, WITH, WITHOUT};
use crate::lesson::{Block, Detail, Picture};
use crate::picture::spec::LABELS;
use crate::picture::spec::PictureSpec;
use crate::picture::spec::named::log_owner;
use crate::picture::spec::reserved::Reserved;
use crate::scenario::drawing::{PictureChoice, PictureKind};
use crate::scenario::parse::parse_statement;
use crate::scenario::picture_parts::{Parts, PicturePart};
use crate::scenario::statement::Statement;
use crate::session::Session;
use quorarium_engine::sim::history::AnnotationKind;

/// The part that each of a lesson's details stands for.
const DETAILS: [(Detail, PicturePart); 7] = [
    (Detail::Count, PicturePart::Count),
    (Detail::Waits, PicturePart::Timers),
    (Detail::Terms, PicturePart::Terms),
    (Detail::Logs, PicturePart::Logs),
    (Detail::Roles, PicturePart::Roles),
    (Detail::Heartbeats, PicturePart::Heartbeats),
    (Detail::Indexes, PicturePart::Indexes),
];

/// A lesson's text explains the notation, so its own picture needs few labels, and can show more of the protocol.
const EXPLAINED: Parts = Parts::of(&[
    PicturePart::NoOps,
    PicturePart::Promises,
    PicturePart::Values,
    PicturePart::Stores,
]);

/// What a lesson's picture has even if its scenario chooses the parts.
const ALWAYS: Parts =
    Parts::of(&[PicturePart::EntryTerms, PicturePart::LatestCard, PicturePart::Latency]);

impl LessonPlayer {
    /// True if this lesson takes a detail as known or has introduced it, or if the present picture asks for it.
    pub fn has_introduced(&self, detail: Detail) -> bool {
        let asks = |picture: &Picture| {
            let counts =
                detail == Detail::Count && (picture.names_count() || picture.count == "auto");
            (counts && self.style.draws_named_count)
                || picture.choices(WITH).iter().any(|word| word == detail.name())
        };

        let earlier = self.lesson.parts[..self.part].iter().flat_map(|part| &part.blocks);
        let blocks = earlier.chain(&self.blocks()[..self.seen.len()]);
        blocks.flat_map(Block::introduces).any(|introduced| introduced == detail)
            || self.style.known.contains(&detail)
            || self.picture().is_some_and(asks)
    }

    /// The picture at this place. `session` is the run that this player has played.
    pub fn picture_spec(&self, session: &Session) -> PictureSpec {
        let kind = match self.scenarios_choice(session) {
            // The plain picture marks quorums only within configurations.
            _ if self.outlines_quorums()
                && !self.parts_before_hiding(session).has(PicturePart::Configurations) =>
            {
                PictureKind::Full
            }
            Some(choice) => choice.kind,
            None if self.style.has_plain_picture && !self.is_set_up_as_full() => PictureKind::Plain,
            None => PictureKind::Full,
        };
        if kind == PictureKind::Full {
            let picture = self.picture().map(Picture::for_full_picture);
            return self.emphasis_of(picture.as_ref(), session);
        }

        let mut settings = self.plain_settings(session);
        settings.reserved = self.reserved.get_or_init(|| self.rehearse()).clone();
        settings
            .parts
            .set(PicturePart::TermColors, settings.reserved.parts.has(PicturePart::TermColors));
        settings.in_plain(kind)
    }

    /// What the scenario's `picture`, `name` and `group` lines choose, if it has any.
    fn scenarios_choice(&self, session: &Session) -> Option<PictureChoice> {
        session.chooses_picture().then(|| session.picture(None))
    }

    /// True if this part's cluster is set up with `picture full`. A run that was saved in an earlier version of the lesson
    /// lacks that line.
    fn is_set_up_as_full(&self) -> bool {
        let parts = self.lesson.parts[..=self.part].iter().rev();
        let mut openings = parts.filter_map(|part| match part.blocks.first() {
            Some(Block::Scenario(text)) => Some(text),
            _ => None,
        });

        let set_up =
            openings.find(|text| statements(text).any(|(_, line)| line.starts_with("cluster ")));
        set_up.is_some_and(|text| statements(text).any(|(_, line)| line == "picture full"))
    }

    /// The settings of this stop alone.
    fn plain_settings(&self, session: &Session) -> PictureSpec {
        let choices =
            |kind| self.picture().map(|picture| picture.choices(kind)).unwrap_or_default();
        let mut parts = self.parts_before_hiding(session);
        let (mut hidden_nodes, mut hidden_logs) = (Vec::new(), Vec::new());
        for word in choices(WITHOUT) {
            match (part_named(&word), log_owner(&word)) {
                (Some(part), _) => parts.set(part, false),
                (None, Some(owner)) => hidden_logs.push(owner.to_string()),
                (None, None) => hidden_nodes.push(word.clone()),
            }
            if word == Detail::Terms.name() {
                parts.set(PicturePart::EntryTerms, false);
            }
        }

        // Below a caption, a diagram takes the place of the logs and the variables.
        let is_covered = self.is_table_covered();
        parts.set(PicturePart::Logs, parts.has(PicturePart::Logs) && !is_covered);

        PictureSpec {
            parts,
            variables: if is_covered { Vec::new() } else { choices(VARIABLE) },
            fields: self.named_fields(),
            named_indexes: self.named_indexes(),
            highlighted: choices(NODE),
            hidden_nodes,
            people: self.lesson.people(),
            hidden_logs,
            featured_clients: self.featured_clients(session),
            words: self.lesson.names().to_vec(),
            ..self.emphasis_of(self.picture(), session)
        }
    }

    /// The parts that the scenario chooses, and those that the lesson has added.
    fn parts_before_hiding(&self, session: &Session) -> Parts {
        // Names and groups alone must not reveal what the lesson introduces later.
        let has_parts = !session.pictures().is_empty() || !self.style.has_plain_picture;
        let is_review = self.part >= self.lesson.own_parts();
        let mut parts = ALWAYS.and(match self.scenarios_choice(session) {
            // A review question has the notation of the lesson that it is about, and not that of a figure.
            Some(choice) if is_review => choice.parts.and(EXPLAINED),
            Some(choice) if has_parts => choice.parts.and(LABELS),
            Some(_) => Parts::BASIC.and(LABELS),
            None => Parts::BASIC.and(EXPLAINED),
        });

        // What this lesson introduces still lies ahead of its review questions.
        let introduced =
            DETAILS.into_iter().filter(|(detail, _)| !is_review && self.has_introduced(*detail));
        introduced.for_each(|(_, part)| parts.set(part, true));
        if let Some(picture) = self.picture() {
            picture.choices(WITH).iter().filter_map(|word| part_named(word)).for_each(|part| {
                parts.make_room_for(Parts::of(&[part]));
                parts.set(part, true);
            });
            if has_parts && picture.names_count() {
                parts.set(PicturePart::Count, true);
            }
        }

        parts.set(PicturePart::Targets, self.pending() == Pending::Goals);
        parts.set(PicturePart::Answers, !matches!(self.pending(), Pending::Question(_)));
        parts
    }

    fn is_table_covered(&self) -> bool {
        self.style.figure_replaces_logs && (self.shows_diagram() || self.shows_latency())
    }

    /// True if any part of the lesson numbers the terms. They then have their colors from the start.
    fn ever_shows_terms(&self) -> bool {
        let shows_terms = |block: &Block| match block {
            Block::Scenario(text) => {
                statements(text).any(|(_, line)| match parse_statement(line) {
                    Ok(Statement::Annotation(AnnotationKind::Picture, words)) => {
                        PictureChoice::parse(&words)
                            .is_ok_and(|choice| choice.parts.has(PicturePart::Terms))
                    }
                    _ => false,
                })
            }
            Block::Picture(picture) => {
                picture.choices(WITH).iter().any(|word| word == Detail::Terms.name())
            }
            _ => block.introduces().any(|detail| detail == Detail::Terms),
        };
        self.style.known.contains(&Detail::Terms)
            || self.lesson.parts.iter().flat_map(|part| &part.blocks).any(shows_terms)
    }

    /// Plays the part's script on a run of its own, and gathers what its stops draw. An error only ends the rehearsal early,
    /// because the reader's run reports it.
    fn rehearse(&self) -> Reserved {
        let mut reserved = Reserved::default();
        reserved.parts.set(PicturePart::TermColors, self.ever_shows_terms());
        let Ok((mut player, mut session)) = LessonPlayer::enter(self.lesson.clone(), self.part)
        else {
            return reserved;
        };
        reserved.absent = session.world().cluster().names().to_vec();

        let mut passages = self.lesson.passages(self.part).into_iter().peekable();
        loop {
            while let Some(passage) = passages.next_if(|passage| player.has_come_to(passage)) {
                player.up_to(passage.end).reserve(&mut reserved, &session);
            }
            if !player.follow_script(&mut session).unwrap_or(false) {
                break;
            }
        }

        // A service's client stands at the server that its session begins with.
        if reserved.parts.subject().is_some() {
            return reserved;
        }

        // The nodes that the clients asked in earlier parts no longer matter.
        for (client, node) in &mut reserved.clients {
            *node = session.world().clients().get(*client).map_or(*node, |known| known.target);
        }
        reserved
    }

    /// Makes room for the picture at this place.
    fn reserve(&self, reserved: &mut Reserved, session: &Session) {
        let PictureSpec { mut parts, variables, hidden_nodes, .. } = self.plain_settings(session);
        let has_store = parts.has(PicturePart::Stores) && session.scene().has_stored_value();
        parts.set(
            PicturePart::Logs,
            parts.has(PicturePart::Logs) || has_store || self.is_table_covered(),
        );

        reserved.include(session, parts.has(PicturePart::Clients));
        reserved.parts = reserved.parts.and(parts);
        if parts.has(PicturePart::Configurations) {
            reserved.include_voters(session);
        }
        if parts.has(PicturePart::Indexes) {
            let scene = session.scene();
            let ends =
                scene.members().filter_map(|node| Some(node.latest_view()?.log.last()?.index));
            reserved.last_index = ends.fold(reserved.last_index, u64::max);
        }
        reserved.absent.retain(|name| hidden_nodes.contains(name));
        if !variables.is_empty() && !reserved.variables.contains(&variables) {
            reserved.variables.push(variables);
        }
    }
}

/// The part that a word of `show` or `hide` stands for.
fn part_named(word: &str) -> Option<PicturePart> {
    let detail = DETAILS.into_iter().find(|(detail, _)| detail.name() == word);
    detail.map(|(_, part)| part).or(PicturePart::named(word))
}
