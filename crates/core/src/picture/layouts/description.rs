//! The one description of a step's picture, and the one function that assembles it.
//!
//! A scenario converts to a description here, and a lesson in `lesson/player/description.rs`. The page, stills, handouts,
//! static pages and early pictures all pass it to [`Description::assemble`].
//!
//! A description says what to draw, and never who is asking. For example, the line `picture plain with terms` and a lesson's
//! `show = ["terms"]` both add the same part to it. Comparisons, counterexamples, the start page and link previews have no such
//! choices, and call `stage::of` directly.
//!
//! The plain picture is laid out for what is `Reserved`: the parts, clients, commands and servers of all stops. A story has those in
//! its history, and a lesson's player finds them by playing the part once on a run of its own. Display names work like a language:
//! within `Session::use_display_names`, they fill a template's placeholders. A lesson's names for values replace words in finished
//! sentences.

use super::plain;
use super::stage::{self, Painter};
use crate::picture::marks::emphasis::Emphasis;
use crate::picture::parts::layout::Beside;
use crate::picture::parts::target::Target;
use crate::picture::parts::viewpoint::{Seen, StageParams};
use crate::picture::{Frame, Shape};
use crate::scenario::drawing::{PictureChoice, PictureKind};
use crate::scenario::picture_parts::{Parts, PicturePart};
use crate::scenario::subject::Subject;
use crate::scene::Scene;
use crate::scene::plain_settings::{CitedEntry, PlainSettings};
use crate::session::Session;

/// What a reader needs in order to see what an action does, and what will happen next.
const FOR_ACTING: Parts = Parts::BASIC.and(Parts::of(&[
    PicturePart::Roles,
    PicturePart::Logs,
    PicturePart::Timers,
    PicturePart::Heartbeats,
    PicturePart::Targets,
    PicturePart::Answers,
]));

/// What the picture of a step shows.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Description {
    pub kind: PictureKind,
    /// The subject and the count.
    pub emphasis: Emphasis,
    /// How the cluster is drawn, unless it has the full picture.
    plain: Option<Plain>,
}

/// The plain picture's settings. Its code comes with them, so that a page with only full pictures does not download it.
#[derive(Clone, Debug)]
struct Plain {
    settings: PlainSettings,
    painter: fn(&mut Scene, &Session) -> Painter,
}

impl PartialEq for Plain {
    fn eq(&self, other: &Plain) -> bool {
        self.settings == other.settings
    }
}

/// A scene that is ready to be drawn, and its painter.
pub struct Assembled {
    pub scene: Scene,
    pub painter: Painter,
    pub kind: PictureKind,
}

impl Description {
    /// The lab's own picture.
    pub fn full(emphasis: Emphasis) -> Description {
        Description { kind: PictureKind::Full, emphasis, plain: None }
    }

    pub(crate) fn new(
        kind: PictureKind,
        emphasis: Emphasis,
        settings: PlainSettings,
    ) -> Description {
        let plain = Plain { settings, painter: plain::prepare };
        Description { kind, emphasis, plain: (kind != PictureKind::Full).then_some(plain) }
    }

    /// What a scenario chooses for the present step. If several captions share that step, `caption` is the one that is shown.
    pub fn of_story(session: &Session, caption: Option<&str>, emphasis: Emphasis) -> Description {
        let choice = session.picture(caption);
        let mut settings = session.plain_settings(choice.parts);
        let counts = emphasis.subject.as_ref().and_then(Subject::count).is_some();
        settings.parts.set(PicturePart::Count, counts || choice.parts.has(PicturePart::Count));
        Description::new(choice.kind, emphasis, settings)
    }

    /// The same for the last caption of the step.
    pub fn of_step(session: &Session) -> Description {
        Description::of_story(session, None, Emphasis::about(session.subject()))
    }

    /// True if the cluster has the plain picture, wherever it is drawn.
    pub fn is_plain(&self) -> bool {
        self.plain.is_some()
    }

    /// The cluster in place of a diagram or the clients' history.
    pub fn of_cluster(self) -> Description {
        let kind = if self.is_plain() { PictureKind::Plain } else { PictureKind::Full };
        Description { kind, ..self }
    }

    /// Highlights the entries among these targets. The plain picture's entries are no targets of their own, so it has to be told.
    pub fn cite(&mut self, targets: &[Target]) {
        let entries = targets.iter().filter_map(|target| match *target {
            Target::Cell(node, index) => Some(CitedEntry { node, index }),
            _ => None,
        });
        if let Some(Plain { settings, .. }) = &mut self.plain {
            settings.cited_entries = entries.collect();
        }
    }

    /// Writes these words in place of the roles of their nodes, in the plain picture.
    pub fn label(&mut self, labels: Vec<(usize, String)>) {
        if let Some(Plain { settings, .. }) = &mut self.plain {
            settings.labels = labels;
        }
    }

    /// The picture for a reader who has the lab's controls.
    pub fn for_acting(self) -> Description {
        self.off_script(FOR_ACTING)
    }

    /// The picture of a what-if, which has no part that the reader has not been taught.
    pub fn for_what_if(self) -> Description {
        self.off_script(Parts::BASIC.and(Parts::of(&[PicturePart::Answers])))
    }

    /// The choice with which a lab, or a link to it, draws the parts of this picture too. The full picture needs none.
    pub fn as_viewers_choice(&self) -> Option<PictureChoice> {
        let own = self.plain.as_ref()?.settings.parts;
        let mut choice = PictureChoice::of_kind(PictureKind::Plain);
        for (part, _) in PicturePart::NAMED.iter().filter(|(part, _)| !Parts::PLAIN.has(*part)) {
            choice.parts.set(*part, own.has(*part));
        }
        Some(choice)
    }

    /// Displays these words under other names, and draws these clients as people.
    pub(crate) fn set_names(&mut self, words: Vec<(String, String)>, people: Vec<String>) {
        if let Some(Plain { settings, .. }) = &mut self.plain {
            (settings.words, settings.people) = (words, people);
        }
    }

    /// True if the picture has a part. The full picture has all of them.
    pub fn shows(&self, part: PicturePart) -> bool {
        self.plain.as_ref().is_none_or(|plain| plain.settings.parts.has(part))
    }

    /// True if it draws one of [`PicturePart::SUBJECTS`], whose code is a download of its own.
    pub fn has_subject(&self) -> bool {
        self.plain.as_ref().is_some_and(|plain| plain.settings.parts.subject().is_some())
    }

    /// Adds some parts, and removes all that the author chose for one stop.
    fn off_script(mut self, added: Parts) -> Description {
        if self.kind == PictureKind::History {
            self = self.of_cluster();
        }
        if let Some(Plain { settings, .. }) = &mut self.plain {
            let is_on_slide = self.emphasis.is_on_slide;
            self.emphasis = Emphasis::default();
            self.emphasis.is_on_slide = is_on_slide;
            settings.parts = settings.parts.and(added);
            settings.parts.set(PicturePart::Count, false);
            settings.reserved.absent.clear();
            settings.variables.clear();
            settings.named_indexes.clear();
            settings.featured_clients.clear();
            settings.highlighted.clear();
            settings.hidden_nodes.clear();
        }
        self
    }

    /// Draws the messages that a stop hides, because the movement toward it consists of them.
    pub fn show_messages(&mut self) {
        if let Some(plain) = &mut self.plain {
            plain.settings.parts.set(PicturePart::Messages, true);
        }
    }

    /// Prepares a scene of a session, and chooses its painter.
    pub fn assemble(&self, session: &Session, mut scene: Scene) -> Assembled {
        let _names = session.use_display_names();

        // A space-time diagram shows late replies as such, so its tally must not count them as the plain picture does.
        let plain = self.plain.as_ref().filter(|_| self.kind != PictureKind::SpaceTime);
        if let Some(plain) = plain {
            scene.extras.settings = plain.settings.clone();
        }
        self.emphasis.apply(&mut scene);

        let painter = match plain {
            Some(plain) => (plain.painter)(&mut scene, session),
            None => Painter::usual(stage::of(&scene)),
        };
        Assembled { scene, painter, kind: self.kind }
    }
}

impl Assembled {
    /// The cluster at rest. `before` is the previous step, if its changes are to be marked.
    pub fn shapes(&self, frame: Frame, beside: Beside, before: Option<&Scene>) -> Vec<Shape> {
        let params = StageParams { frame, clock: self.scene.now, selected: None, beside };
        self.painter.picture(&self.scene, Seen { selected: None, before }, params)
    }

    /// The picture in words.
    pub fn words(&self) -> String {
        (self.painter.stage.describe)(&self.scene)
    }

    /// The frame that the picture needs for a room of this size. The caller scales it to the room.
    pub fn frame_for(&self, room: Frame) -> Frame {
        (self.painter.fit)(&self.scene, room)
    }
}
