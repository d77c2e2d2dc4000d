//! Assembles the lessons of a folder, and resolves the links and glossary terms that they share.

use super::Picture;
use super::compile::{Source, from_toml, lines, read_with};
use super::course::{Listed, Outline};
use super::path::LearningPath;
use super::path::read::{PathText, resolve};
use super::prose::LinkTarget;
use super::{Block, GlossaryTerm, Lesson, Part, Place};
use crate::scenario::diagnostic::Diagnostic;
use crate::scenario::picture_parts::Parts;
use crate::scenario::picture_parts::PicturePart;
use crate::scenario::word::did_you_mean;
use crate::text::{natural_order, normalize, straighten_toml};
use crate::tools::exercise::catalog::EXERCISE_LESSONS;
use crate::tools::exercise::plan::Plan;
use serde::Deserialize;

/// A file of a course.
#[derive(Clone, Debug)]
pub struct File {
    /// Its path, as errors name it.
    pub path: String,
    /// Its text.
    pub text: String,
}

impl File {
    /// The path of a lesson that comes from standard input, and so has no file name.
    pub const STDIN: &str = "<stdin>";

    /// The last part of its path.
    fn name(&self) -> &str {
        self.path.rsplit('/').next().unwrap_or(&self.path)
    }
}

/// The name of a lesson's file in lowercase and without its extension; none if it is not a lesson's name. Some editors add
/// `.txt` to every file name.
pub fn lesson_stem(name: &str) -> Option<String> {
    let name = name.to_ascii_lowercase();
    let endings = [".md", ".markdown", ".md.txt"];
    endings.iter().find_map(|ending| name.strip_suffix(ending)).map(str::to_string)
}

/// True for the name of the file that makes a folder a course.
pub fn is_course_file(name: &str) -> bool {
    ["course.toml", "course.toml.txt"].iter().any(|known| known.eq_ignore_ascii_case(name))
}

/// The lesson id that a file's stem stands for: `3-My Lesson` is `my-lesson`.
pub fn id_of(stem: &str) -> String {
    slug(stem.trim_start_matches(|c: char| c.is_ascii_digit()))
}

fn slug(name: &str) -> String {
    let words = name.split(|c: char| !c.is_ascii_alphanumeric()).filter(|word| !word.is_empty());
    words.collect::<Vec<_>>().join("-").to_ascii_lowercase()
}

/// The lessons that were read successfully, and the errors of the others.
#[derive(Debug, Default)]
pub struct Collection {
    /// Each lesson with the path of its file.
    pub lessons: Vec<(String, Source)>,
    /// The lessons that `course.toml` keeps outside the numbered course, each with the path of its file.
    pub unnumbered: Vec<(String, Source)>,
    /// Each translation with the path of its file.
    pub translations: Vec<(String, Source)>,
    /// The outline, if the lessons form a course.
    pub outline: Option<Outline>,
    /// The paths through the course.
    pub paths: Vec<LearningPath>,
    /// The recall questions, one per part, with the path of their file.
    pub recall: Option<(String, Source)>,
    /// Every term that a lesson explains, by name.
    pub terms: Vec<GlossaryTerm>,
    /// The errors, by file and line.
    pub wrong: Vec<(String, Diagnostic)>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct CourseText {
    title: Option<String>,
    /// The folders whose lessons stand outside the numbered course.
    #[serde(default)]
    unnumbered: Vec<String>,
    #[serde(default)]
    part: Vec<PartText>,
    #[serde(default)]
    path: Vec<PathText>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct PartText {
    folder: String,
    #[serde(rename = "title")]
    _title: String,
    #[serde(rename = "says")]
    _says: String,
}

/// The id of the lesson whose parts are questions about the others. Its headings are their ids.
const RECALL: &str = "recall";

/// Reads lessons, and `course.toml` if it is among the files. The order of the paths is that of the course.
/// The scripts that exercises name must be among the files too.
pub fn assemble(files: &[File]) -> Collection {
    assemble_with(files, &|lesson, path| {
        let folder = &lesson.path[..lesson.path.len() - lesson.name().len()];
        let found = files.iter().find(|file| file.path.strip_prefix(folder) == Some(path));
        found.map(|file| file.text.clone()).ok_or_else(|| "there is no such file".to_string())
    })
}

/// Like [`assemble`], but `beside` reads the scripts. It gets the lesson, and the script's path from the lesson's folder.
pub fn assemble_with(
    files: &[File],
    beside: &dyn Fn(&File, &str) -> Result<String, String>,
) -> Collection {
    let mut made = Collection::default();
    for file in
        files.iter().filter(|file| lesson_stem(file.name()).is_some() || file.path == File::STDIN)
    {
        match read_with(&file.text, &|path| beside(file, path)) {
            Ok(source) => made.add(file, source),
            Err(wrong) => {
                made.wrong.extend(wrong.into_iter().map(|it| (file.path.clone(), it)));
            }
        }
    }
    made.lessons.sort_by(|(a, _), (b, _)| natural_order(a, b));
    made.gather_terms();
    made.resolve();

    let course_file = files.iter().find(|file| is_course_file(file.name()));
    let course = course_file.and_then(|file| made.read_course(file));
    made.hide_what_comes_later();
    made.recall();
    if let Some((file, course)) = course_file.zip(course) {
        made.check_course(file, course);
    }

    made.join_translations();
    made.wrong.sort();
    made.wrong.dedup();
    made
}

impl Collection {
    fn add(&mut self, file: &File, source: Source) {
        let id = &source.lesson.id;
        let stem = lesson_stem(file.name()).unwrap_or_else(|| id.clone());
        if let Some((_, lang)) = stem.split_once('.') {
            if !source.lesson.lang.eq_ignore_ascii_case(&lang.replace('_', "-")) {
                let message = format!(
                    "the file name marks this lesson as a translation: write `lang = \"{lang}\"`"
                );
                self.complain(&file.path, source.id_line, message);
            }
            return self.translations.push((file.path.clone(), source));
        }
        if ![id_of(&stem), slug(&stem)].contains(&slug(id)) {
            let message = format!("the file for lesson \"{id}\" must be named <number>-{id}.md");
            self.complain(&file.path, source.id_line, message);
        }
        if let Some((other, _)) = self.lessons.iter().find(|(_, known)| known.lesson.id == *id) {
            let message = format!("the id \"{id}\" is already used by {other}");
            self.complain(&file.path, source.id_line, message);
        }
        self.lessons.push((file.path.clone(), source));
    }

    fn complain(&mut self, path: &str, line: u32, message: String) {
        self.wrong.push((path.to_string(), Diagnostic::of_line(line, message)));
    }

    fn gather_terms(&mut self) {
        let mut terms: Vec<(GlossaryTerm, &str)> = Vec::new();
        let mut wrong = Vec::new();
        for (path, source) in &self.lessons {
            for term in &source.lesson.terms {
                let explained = source.explained.iter().find(|(_, name)| *name == term.name);
                let line = explained.map_or(2, |(line, _)| *line);
                if let Some((_, other)) = terms.iter().find(|(known, _)| known.name == term.name) {
                    let message =
                        format!("the term \"{}\" is already defined in {other}", term.name);
                    wrong.push((path.clone(), Diagnostic::of_line(line, message)));
                }
                terms.push((term.clone(), path));
            }
        }
        self.terms = terms.into_iter().map(|(term, _)| term).collect();
        self.terms.sort_by(|a, b| a.name.cmp(&b.name));
        self.wrong.extend(wrong);
    }

    /// Resolves the links between lessons, and the terms that they use.
    fn resolve(&mut self) {
        let ids: Vec<String> = self.lessons.iter().map(|(_, it)| it.lesson.id.clone()).collect();
        let exercises = self.exercises();
        let known = &self.terms;
        let mut wrong = Vec::new();
        for (path, source) in &mut self.lessons {
            let mut used: Vec<GlossaryTerm> = Vec::new();
            for (line, target) in &source.refers {
                let message = match target {
                    LinkTarget::Lesson(id) if !ids.contains(id) => {
                        format!("unknown lesson \"{id}\"{}", did_you_mean(id, &ids))
                    }
                    LinkTarget::Write(name) if !exercises.contains(name) => {
                        format!(
                            "there is no exercise \"{name}\": write a lesson id and a part number, as in write:fix-raft/3{}",
                            did_you_mean(name, &exercises)
                        )
                    }
                    LinkTarget::Term(name) => match known.iter().find(|term| term.name == *name) {
                        Some(term) if used.contains(term) => continue,
                        Some(term) => {
                            used.push(term.clone());
                            continue;
                        }
                        None => {
                            let names = known.iter().map(|term| &term.name);
                            let meant = did_you_mean(name, names);
                            format!(
                                "no lesson defines the term \"{name}\" under [terms] in its front matter{meant}"
                            )
                        }
                    },
                    _ => continue,
                };
                wrong.push((path.clone(), Diagnostic::of_line(*line, message)));
            }
            for (line, name) in &source.explained {
                if used.iter().all(|term| term.name != *name) {
                    let message = format!(
                        "the lesson defines \"{name}\" but never links to it: write [words](term:{name}) where the term first appears"
                    );
                    wrong.push((path.clone(), Diagnostic::of_line(*line, message)));
                }
            }
            source.lesson.terms = used;
        }
        self.wrong.extend(wrong);
    }

    /// Every name that a `write:` link can have: `ID/PART`, or `ID` for the first part.
    fn exercises(&self) -> Vec<String> {
        let own = self.lessons.iter().flat_map(|(_, Source { lesson, .. })| {
            let parts = (1..).zip(&lesson.parts).filter(|(_, part)| part.exercise().is_some());
            parts.map(|(number, _)| (&*lesson.id, number))
        });
        let built_in = EXERCISE_LESSONS
            .iter()
            .flat_map(|it| (1..=it.parts.len()).map(|number| (it.id, number)));
        let names = |(id, number): (&str, usize)| {
            [format!("{id}/{number}")].into_iter().chain((number == 1).then(|| id.to_string()))
        };
        own.flat_map(names).chain(built_in.flat_map(names)).collect()
    }

    /// Hides each detail in all parts before the one that introduces it.
    fn hide_what_comes_later(&mut self) {
        let shown = |lesson: &Lesson, part: usize| -> Vec<PicturePart> {
            // Captions introduce the parts of the plain picture for their own lesson alone.
            let Part { blocks, has_captions, .. } = &lesson.parts[part];
            let introduced = blocks.iter().flat_map(Block::introduces);
            introduced.filter(|part| !(*has_captions && Parts::TAUGHT.has(*part))).collect()
        };
        let mut hidden = Vec::new();
        for (_, Source { lesson, .. }) in &self.lessons {
            hidden.extend((0..lesson.parts.len()).flat_map(|part| shown(lesson, part)));
        }

        for (_, Source { lesson, .. }) in &mut self.lessons {
            for part in 0..lesson.parts.len() {
                let shown = shown(lesson, part);
                hidden.retain(|detail| !shown.contains(detail));
                lesson.parts[part].hides.clone_from(&hidden);
            }
        }
    }

    /// Adds two recall questions to each lesson: one about the previous lesson, and one about the lesson three back.
    fn recall(&mut self) {
        let Some(at) = self.lessons.iter().position(|(_, it)| it.lesson.id == RECALL) else {
            return;
        };
        let (path, mut asked) = self.lessons.remove(at);
        let course: Vec<(String, String)> = self
            .lessons
            .iter()
            .map(|(_, it)| (it.lesson.id.clone(), it.lesson.title.clone()))
            .collect();
        let lesson: &mut Lesson = &mut asked.lesson;
        for (part, lines) in lesson.parts.iter_mut().zip(&asked.lines) {
            let id = std::mem::take(&mut part.title);
            match course.iter().find(|(known, _)| *known == id) {
                Some((_, title)) => part.title.clone_from(title),
                None => {
                    let meant = did_you_mean(&id, course.iter().map(|(id, _)| id));
                    let message = format!(
                        "a review question's heading must be a lesson id, but there is no lesson \"{id}\"{meant}"
                    );
                    self.wrong.push((path.clone(), Diagnostic::of_line(lines.heading, message)));
                }
            }
            lesson.recalls.push(id);
        }
        for (place, (_, source)) in self.lessons.iter_mut().enumerate().skip(1) {
            let mut taken = Vec::new();
            for about in [place - 1, place.saturating_sub(3)] {
                let (id, _) = &course[about];
                let is_about = |at: &usize| lesson.recalls[*at] == *id && !taken.contains(at);
                match (0..lesson.parts.len()).rfind(is_about) {
                    Some(question) => taken.push(question),
                    None => {
                        let message =
                            format!("there are too few review questions for lesson \"{id}\"");
                        self.wrong.push((path.clone(), Diagnostic::of_line(1, message)));
                    }
                }
            }
            let later = &mut source.lesson;
            later.recalls = taken.iter().map(|at| lesson.recalls[*at].clone()).collect();
            for question in taken {
                let mut part = lesson.parts[question].clone();
                part.hides = later.parts.first().map(|part| part.hides.clone()).unwrap_or_default();
                // The question stands among the parts of another lesson, so it is prose and chooses its own picture.
                (part.has_captions, part.has_plain_picture) = (false, false);
                later.parts.push(part);
            }
            let is_new = |term: &&GlossaryTerm| !later.terms.contains(term);
            let more: Vec<GlossaryTerm> = lesson.terms.iter().filter(is_new).cloned().collect();
            later.terms.extend(more);
        }
        self.recall = Some((path, asked));
    }

    /// Everything that can be played.
    pub fn all(&self) -> impl Iterator<Item = &(String, Source)> {
        self.originals().chain(&self.translations).chain(&self.recall)
    }

    /// The lessons with and without a number.
    pub fn originals(&self) -> impl Iterator<Item = &(String, Source)> {
        self.lessons.iter().chain(&self.unnumbered)
    }

    /// Reads `course.toml`, and sets aside the lessons that it leaves unnumbered.
    fn read_course(&mut self, file: &File) -> Option<CourseText> {
        let course: CourseText = from_toml(&normalize(&file.text), 1)
            .map_err(|error| self.complain(&file.path, error.line, error.message))
            .ok()?;

        let is_unnumbered =
            |path: &str| course.unnumbered.iter().any(|folder| folder == folder_of(path));
        self.unnumbered = self.lessons.extract_if(.., |(path, _)| is_unnumbered(path)).collect();
        Some(course)
    }

    /// Checks that a course has a part for every folder that holds a lesson, and reads its paths.
    fn check_course(&mut self, file: &File, course: CourseText) {
        let text = normalize(&file.text);
        let CourseText { title, part: folders, path: paths, .. } = course;
        let homeless: Vec<String> = self
            .lessons
            .iter()
            .map(|(path, _)| path.clone())
            .filter(|path| {
                !folders.is_empty() && folders.iter().all(|part| part.folder != folder_of(path))
            })
            .collect();
        for path in homeless {
            let folder = folder_of(&path);
            let message = format!("course.toml has no part with the folder \"{folder}\"");
            self.complain(&path, 1, message);
        }
        self.number(title.unwrap_or_else(|| "Lessons".to_string()));
        let is_broken = |id: &str| {
            let names = self.wrong.iter().filter_map(|(path, _)| path.rsplit('/').next());
            names.filter_map(lesson_stem).any(|stem| id_of(&stem) == id)
        };
        let course = self.outline.as_ref().map_or(&[][..], |outline| &outline.lessons);
        let (paths, errors) = resolve(&paths, course, is_broken);
        self.paths = paths;
        for (at, message) in errors {
            self.complain(&file.path, 1 + lines(&straighten_toml(&text), at), message);
        }
    }

    /// Builds the outline of a course, and gives each lesson its position.
    pub fn number(&mut self, title: String) {
        let listed = |(_, Source { lesson, about, .. }): &(String, Source)| Listed {
            id: lesson.id.clone(),
            title: lesson.title.clone(),
            lang: lesson.lang.clone(),
            about: about.clone(),
            minutes: lesson.minutes,
            parts: lesson.own_parts(),
        };
        let lessons: Vec<Listed> = self.lessons.iter().map(listed).collect();
        for (number, (_, source)) in (1..).zip(&mut self.lessons) {
            let next = lessons.get(number).map(|it| (it.id.clone(), it.title.clone()));
            source.lesson.place = Some(Place { number, of: lessons.len(), next });
        }
        self.outline = Some(Outline { title, lessons });
    }

    /// Gives each translation the position of its original. The two may differ only in wording, so a solution is valid for
    /// both.
    fn join_translations(&mut self) {
        for (path, Source { lesson, id_line, lines, .. }) in &mut self.translations {
            let mut complain =
                |line, message| self.wrong.push((path.clone(), Diagnostic::of_line(line, message)));
            let mut originals = self.lessons.iter_mut().chain(&mut self.unnumbered);
            let Some((_, original)) = originals.find(|(_, source)| source.lesson.id == lesson.id)
            else {
                complain(
                    *id_line,
                    format!(
                        "this file is a translation, but there is no original lesson \"{}\"",
                        lesson.id
                    ),
                );
                continue;
            };
            let original = &mut original.lesson;
            if lesson.parts.len() != original.own_parts() {
                complain(
                    *id_line,
                    format!(
                        "a translation must have as many parts as the original, which has {}",
                        original.own_parts()
                    ),
                );
            }
            for ((part, model), lines) in lesson.parts.iter_mut().zip(&original.parts).zip(&*lines)
            {
                part.hides.clone_from(&model.hides);
                if script(part) != script(model)
                    || plan(part) != plan(model)
                    || !pictures(part).eq(pictures(model))
                {
                    complain(
                        lines.heading,
                        format!(
                            "the statements or conditions differ from those in the original part, \"{}\"",
                            model.title
                        ),
                    );
                }
            }
            let lacking: Vec<GlossaryTerm> = original
                .terms
                .iter()
                .filter(|it| lesson.term(&it.name).is_none())
                .cloned()
                .collect();
            lesson.terms.extend(lacking);
            lesson.place.clone_from(&original.place);
            original.translations.push(lesson.lang.clone());
        }
    }
}

/// Everything in a part except its wording.
fn script(part: &Part) -> Vec<&str> {
    let mut all = Vec::new();
    for block in &part.blocks {
        match block {
            Block::Scenario(text) => all.push(super::player::without_invitation(text)),
            Block::Compare(text) | Block::Diagram(text) | Block::Turn(text) => all.push(&**text),
            Block::Predict(predict) => {
                // The order of the choices depends on the question's wording, so they are compared in sorted order.
                let mut holds: Vec<&str> = predict.choices.iter().map(|it| &*it.holds).collect();
                holds.sort_unstable();
                all.extend(holds.into_iter().chain([&*predict.until]));
            }
            Block::Do(goal) => {
                all.extend(goal.stalled.iter().map(|way| &*way.condition));
                let buttons = goal.buttons.iter().map(|(_, moves)| moves);
                all.extend(
                    buttons
                        .chain(&goal.allows)
                        .chain([&goal.check, &goal.solution])
                        .chain(goal.lost.iter().map(|way| &way.condition))
                        .map(String::as_str),
                );
            }
            Block::Exercise(it) => {
                all.extend([&it.starter, &it.solution, &it.failing, &it.run].map(String::as_str));
            }
            Block::Slider(slider) => all.extend(slider.values.iter().map(|it| &*it.statements)),
            Block::Controls(controls) => all.extend(controls.iter().map(|it| it.name())),
            _ => {}
        }
    }
    all
}

fn pictures(part: &Part) -> impl Iterator<Item = &Picture> {
    part.blocks.iter().filter_map(|block| match block {
        Block::Picture(picture) => Some(picture),
        _ => None,
    })
}

fn plan(part: &Part) -> Option<&Plan> {
    part.exercise().map(|exercise| &exercise.plan)
}

/// The folder of a file.
fn folder_of(path: &str) -> &str {
    path.rsplit('/').nth(1).unwrap_or_default()
}
