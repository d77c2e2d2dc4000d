//! Writes down the course, the scenarios and the languages in `OUT_DIR`, so that the page knows them
//! without fetching a list. For the command line, it adds the experiments. It also minifies the
//! style sheets.
//!
//! The files in `lists/` are the only ones that the page compiles in from the content. The development server compares them to
//! decide whether an edit needs a Rust build.
//!
//! Only what stands in front matter is read here, and what is wrong there is left to `quorarium check` to say well.

#[path = "build/challenges.rs"]
mod challenges;
#[path = "build/content_lists.rs"]
mod content_lists;
#[path = "build/map.rs"]
mod map;

use std::fmt::Write;
use std::path::{Path, PathBuf};
use std::{env, fs};

const LESSONS: &str = "lessons";
const LANGUAGES: &str = "content/languages";
const EXERCISES: &str = "content/exercises";
const EXPERIMENTS: &str = "content/experiments";
const STYLES: &str = "static";

/// The ids of the lessons in `content/exercises/`, in the order in which a learner takes them.
const EXERCISE_LESSONS: &[&str] = &["fix-raft", "write-raft", "own-protocol"];

fn main() {
    println!("cargo::rustc-env=QUORARIUM_FILES={}", root().display());
    let styles = style_sheets();
    println!("cargo::rustc-env=QUORARIUM_STYLES={}", styles.display());
    println!("cargo::metadata=styles={}", styles.display());
    let folder = watched(LESSONS);
    let text = fs::read_to_string(folder.join("course.toml")).unwrap_or_default();
    let course: toml::Table = text.parse().unwrap_or_default();
    let empty = Vec::new();
    let parts = course.get("part").and_then(toml::Value::as_array).unwrap_or(&empty);
    let (mut entries, mut abouts, mut asked) = (String::new(), String::new(), String::new());
    let mut translated = Vec::new();
    let (mut terms, mut files) = (Vec::new(), Vec::<(String, String)>::new());
    for part in parts {
        let text = |name: &str| part.get(name).and_then(toml::Value::as_str).unwrap_or_default();
        let lessons = lessons(&folder.join(text("folder")));
        if lessons.is_empty() {
            continue;
        }
        let _ = write!(
            entries,
            "CoursePart {{ title: {:?}, says: {:?}, lessons: &[",
            text("title"),
            text("says")
        );
        let file_names = Vec::from_iter(
            fs::read_dir(folder.join(text("folder")))
                .into_iter()
                .flatten()
                .flatten()
                .map(|file| file.file_name()),
        );
        for lesson in lessons {
            for name in file_names.iter().filter_map(|name| name.to_str()?.strip_suffix(".md")) {
                if let Some((_, tag)) = name.split_once(&format!("-{}.", lesson.id)) {
                    translated.push((lesson.id.clone(), tag.to_string()));
                }
            }
            let _ = write!(
                entries,
                "Entry {{ id: {:?}, title: {:?}, minutes: {}, parts: {} }},",
                lesson.id,
                lesson.title,
                lesson.minutes,
                lesson.parts.len()
            );
            let _ = write!(abouts, "{:?},", lesson.about);
            let _ = write!(asked, "{:?},", lesson.asked);
            terms.extend(lesson.terms.into_iter().map(|term| (term, files.len())));
            files.push((format!("{}.md", lesson.id), lesson.text));
        }
        entries.push_str("] },");
    }
    terms.sort();
    translated.sort();
    let taught = slices(terms.iter().map(|((name, _), first)| taught(name, *first, &files)));
    let terms: Vec<_> = terms.iter().map(|(term, _)| term).collect();
    let paths = paths(&course);
    let made = format!(
        "/// The parts of the course, in order.\n\
         pub static COURSE: &[CoursePart] = &[{entries}];\n\
         /// What each lesson is about, in the same order.\n\
         pub static ABOUT: &[&str] = &[{abouts}];\n\
         /// The titles of its parts and the words that people ask with, in the same order.\n\
         pub static ASKED: &[&str] = &[{asked}];\n\
         /// The id of each translated lesson, with the tag of each of its languages.\n\
         pub static TRANSLATED: &[(&str, &str)] = &{translated:?};\n\
         /// Every term that a lesson explains, by name.\n\
         pub static TERMS: &[(&str, &str)] = &{terms:?};\n\
         /// For each term, the positions of the lessons that link to it, starting with the one that defines it.\n\
         pub(crate) static TAUGHT: &[&[u8]] = &[{taught}];\n\
         /// The id, the title and the description of each path, what it follows, and its lessons.\n\
         pub(crate) static PATHS: &[([&str; 4], &[&str])] = &[{paths}];\n"
    );
    let ladders = lessons(&folder.join(challenges::FOLDER));
    write("lists/course.rs", &(made + &challenges::list(&ladders)));
    files.extend(ladders.into_iter().map(|lesson| (format!("{}.md", lesson.id), lesson.text)));
    write("course_files.rs", &format!("&{files:?}"));
    write_experiments();
    write_exercises();
    content_lists::write_all();
    map::write_all();

    let names = [vec![("en".to_string(), "English".to_string())], languages("name")].concat();
    write("lists/languages.rs", &format!("&{names:?}"));
    write("lists/offers.rs", &format!("&{:?}", languages("offer")));
}

/// The folder that holds `content/`, `lessons/` and `static/`.
///
/// This crate has symbolic links to them, which `cargo package` replaces with copies. A checkout uses the originals, because Git
/// on Windows checks out a link as a text file.
fn root() -> PathBuf {
    let own = env::current_dir().expect("a build script runs in the folder of its package");
    let is_packaged = fs::symlink_metadata(LESSONS).is_ok_and(|it| it.is_dir());
    own.ancestors().nth(if is_packaged { 0 } else { 2 }).unwrap_or(&own).to_owned()
}

/// The path of a file or a folder of content. Cargo runs this script again when it changes.
fn watched(name: &str) -> PathBuf {
    let path = root().join(name);
    println!("cargo::rerun-if-changed={}", path.display());
    path
}

/// The folder of the style sheets that are compiled in. They are minified, because the page downloads them. The development
/// server replaces them at run time, so its build takes the originals and does not watch them.
fn style_sheets() -> PathBuf {
    if env::var_os("CARGO_FEATURE_LIVE").is_some() {
        return root().join(STYLES);
    }
    for (name, text) in texts(&watched(STYLES), &[""]).iter().filter(|it| it.0.ends_with(".css")) {
        let minified = minifier::css::minify(text)
            .unwrap_or_else(|error| panic!("could not minify {STYLES}/{name}: {error}"));
        write(&format!("{STYLES}/{name}"), minified.to_string().trim());
    }
    PathBuf::from(env::var_os("OUT_DIR").unwrap_or_default()).join(STYLES)
}

fn slices(lists: impl Iterator<Item = Vec<usize>>) -> String {
    lists.map(|list| format!("&{list:?}")).collect::<Vec<_>>().join(",")
}

/// The position of the lesson that defines a term, followed by those of the later and then the earlier lessons that use it.
fn taught(term: &str, first: usize, files: &[(String, String)]) -> Vec<usize> {
    let links = [format!("(term:{term})"), format!("(<term:{term}>)")];
    let uses = |place: &usize| links.iter().any(|link| files[*place].1.contains(link));
    [first].into_iter().chain((first + 1..files.len()).chain(0..first).filter(uses)).collect()
}

/// The paths of `course.toml`, as Rust tuples.
fn paths(course: &toml::Table) -> String {
    let path = |path: &toml::Value| {
        let text = |name: &str| path.get(name).and_then(toml::Value::as_str).unwrap_or_default();
        let tables = [path].into_iter().chain(items(path.get("section")));
        let lessons = tables.flat_map(|table| items(table.get("lessons")));
        let lessons: Vec<&str> = lessons.filter_map(toml::Value::as_str).collect();
        format!("({:?}, &{lessons:?}),", ["id", "title", "about", "follows"].map(text))
    };
    items(course.get("path")).map(path).collect()
}

/// The items of an array, or none if the value is missing or is not an array.
fn items(value: Option<&toml::Value>) -> impl Iterator<Item = &toml::Value> {
    value.and_then(toml::Value::as_array).into_iter().flatten()
}

fn write(name: &str, text: &str) {
    let out = PathBuf::from(env::var_os("OUT_DIR").unwrap_or_default()).join(name);
    let made = out.parent().map_or(Ok(()), fs::create_dir_all);
    made.and_then(|()| fs::write(&out, text))
        .unwrap_or_else(|error| panic!("{}: {error}", out.display()));
}

/// The tag of each language file with the value of one of its top-level keys, if it has one.
fn languages(key: &str) -> Vec<(String, String)> {
    let language = |path: PathBuf| {
        let table: toml::Table = fs::read_to_string(&path).ok()?.parse().ok()?;
        let value = table.get(key)?.as_str().filter(|value| !value.is_empty())?;
        Some((path.file_stem()?.to_str()?.to_string(), value.to_string()))
    };
    let files = fs::read_dir(watched(LANGUAGES)).into_iter().flatten().flatten();
    let mut all: Vec<_> = files.filter_map(|entry| language(entry.path())).collect();
    all.sort();
    all
}

/// Writes the list of the exercises, and for the command line their files and their tests.
fn write_exercises() {
    let folder = watched(EXERCISES);
    let mut files = texts(&folder, &[""]);
    files.retain(|(name, _)| name.ends_with(".md") || name.ends_with(".js"));
    let entry = |id: &&str| {
        let (_, text) = files.iter().find(|(name, _)| *name == format!("{id}.md"))?;
        let Lesson { title, about, parts, .. } = lesson(text)?;
        Some(format!(
            "ExerciseLesson {{ id: {id:?}, title: {title:?}, about: {about:?}, parts: &{parts:?} }},"
        ))
    };
    let entries: String = EXERCISE_LESSONS.iter().filter_map(entry).collect();
    write("lists/exercise_lessons.rs", &format!("&[{entries}]"));
    write("exercise_files.rs", &format!("&{files:?}"));
    let tests = texts(&folder.join("tests"), &["", "rules/", "stories/"]);
    write("exercise_tests.rs", &format!("&{tests:?}"));
}

/// The path and the text of each file in some folders below a root.
fn texts(root: &Path, folders: &[&str]) -> Vec<(String, String)> {
    let files = folders.iter().flat_map(|folder| {
        let entries = fs::read_dir(root.join(folder)).into_iter().flatten();
        entries.flatten().filter_map(move |entry| {
            let text = fs::read_to_string(entry.path()).ok()?;
            Some((format!("{folder}{}", entry.file_name().to_str()?), text))
        })
    });
    let mut all: Vec<_> = files.collect();
    all.sort();
    all
}

/// Writes the titles of the experiments, and for the command line their texts.
fn write_experiments() {
    let experiments = experiments();
    let titles = experiments.iter().map(|(name, text)| {
        (name, text.lines().find_map(|line| line.strip_prefix("title ")).unwrap_or(name))
    });
    write("lists/experiment_titles.rs", &format!("&{:?}", titles.collect::<Vec<_>>()));
    write("experiments.rs", &format!("&{experiments:?}"));
}

/// The name and the text of each experiment, in the order of their files.
fn experiments() -> Vec<(String, String)> {
    let folder = watched(EXPERIMENTS);
    let experiment = |path: PathBuf| {
        let (_, name) = path.file_name()?.to_str()?.strip_suffix(".scenario")?.split_once('-')?;
        Some((name.to_string(), fs::read_to_string(&path).ok()?))
    };
    let folders = [folder.join("more"), folder];
    let files = folders.into_iter().flat_map(fs::read_dir).flatten();
    let mut paths: Vec<PathBuf> = files.flatten().map(|entry| entry.path()).collect();
    paths.sort();
    paths.into_iter().filter_map(experiment).collect()
}

struct Lesson {
    id: String,
    title: String,
    minutes: i64,
    about: String,
    asked: String,
    parts: Vec<String>,
    terms: Vec<(String, String)>,
    text: String,
}

/// The lessons of a folder, in the order of their files.
fn lessons(folder: &Path) -> Vec<Lesson> {
    let mut files: Vec<PathBuf> = fs::read_dir(folder)
        .into_iter()
        .flatten()
        .flatten()
        .map(|entry| entry.path())
        .filter(|path| path.extension().is_some_and(|ending| ending == "md"))
        // A translation has its language before that ending.
        .filter(|path| path.with_extension("").extension().is_none())
        .collect();
    files.sort();
    files.iter().filter_map(|path| lesson(&fs::read_to_string(path).ok()?)).collect()
}

fn lesson(text: &str) -> Option<Lesson> {
    let text = text.replace("\r\n", "\n");
    let (front, body) = text.strip_prefix("+++\n")?.split_once("\n+++\n")?;
    let front: toml::Table = front.parse().ok()?;
    let (about, _) = body.split_once("## ").unwrap_or((body, ""));
    let terms = front.get("terms").and_then(toml::Value::as_table).into_iter().flatten();
    let word = |name: &str| Some(front.get(name)?.as_str()?.to_string());
    let asked = front.get("asked").and_then(toml::Value::as_array).into_iter().flatten();
    let titles = || body.lines().filter_map(|line| line.strip_prefix("## "));
    let asked: Vec<&str> = titles().chain(asked.filter_map(toml::Value::as_str)).collect();
    Some(Lesson {
        id: word("id")?,
        title: word("title")?,
        minutes: front.get("minutes")?.as_integer()?,
        about: about.split_whitespace().collect::<Vec<_>>().join(" "),
        parts: titles().map(str::to_string).collect(),
        asked: asked.join(". "),
        terms: terms
            .filter_map(|(name, says)| Some((name.clone(), says.as_str()?.to_string())))
            .collect(),
        text: text.clone(),
    })
}
