//! `check`, `compile` and `grade` read whole folders, and leave nothing out without saying so.

use super::CASES;
use crate::support::program::{file, folder, quorarium, written};
use quorarium_core::lesson::course::Outline;
use std::fs;
use std::io::{Cursor, Write};
use zip::ZipWriter;
use zip::write::SimpleFileOptions;

fn lesson() -> String {
    fs::read_to_string(format!("{CASES}/lessons/clean/mine.md")).unwrap()
}

#[test]
fn a_lesson_is_compiled_like_its_clean_twin() {
    let compiled = |path: &str| {
        let out = folder("twin");
        let (code, _, error) = quorarium(&["compile", path, "--out", &out.to_string_lossy()]);
        assert_eq!(code, Some(0), "{path}: {error}");
        fs::read(out.join("mine.lesson")).unwrap()
    };
    let clean = compiled(&format!("{CASES}/lessons/clean"));
    for name in ["bom", "smart-quotes", "space-after-front-matter"] {
        assert_eq!(compiled(&format!("{CASES}/lessons/{name}")), clean, "{name}");
    }
    let utf16: Vec<u8> = format!("\u{feff}{}", lesson().replace('\n', "\r\n"))
        .encode_utf16()
        .flat_map(u16::to_le_bytes)
        .collect();
    assert_eq!(compiled(&file("mine.md.txt", utf16)), clean);
    for heading in ["##Another", "##\u{a0}Another"] {
        assert_eq!(
            compiled(&file("MINE.MD", format!("\n{}", lesson().replace("## Another", heading)))),
            clean
        );
    }
}

#[test]
#[ignore = "takes long: cargo xtask test --only slow"]
fn check_skips_no_lesson_silently() {
    for (name, code, says) in [
        ("tab-in-cluster", 0, "1 lesson, 2 parts"),
        ("with-readme", 0, "README.md: skipped"),
        ("many-parts", 0, "all checks passed"),
        ("with-language", 1, "unknown node \"Q\""),
        ("with-language", 1, "fr.toml [interface]"),
    ] {
        let (ended, printed, error) = quorarium(&["check", &format!("{CASES}/lessons/{name}")]);
        assert!(
            ended == Some(code) && format!("{printed}{error}").contains(says),
            "{name}: {printed}{error}"
        );
    }
    for (name, code) in [("fr.TOML", 0), ("french.toml", 1), ("pt_BR.toml", 1)] {
        let (ended, _, error) = quorarium(&["check", &file(name, "name = “Français”")]);
        assert!(
            ended == Some(code) && (code == 0 || error.contains("such as fr.toml")),
            "{name}: {error}"
        );
    }
}

#[test]
fn a_course_is_in_numeric_order_whatever_the_case_of_its_names() {
    let (course, out) = (folder("course"), folder("course-out"));
    for (from, to) in
        [("1-one.md", "1-one.md"), ("2-two.md", "2-two.MD"), ("10-ten.md", "10-ten.md")]
    {
        fs::copy(format!("{CASES}/lessons/order/{from}"), course.join(to)).unwrap();
    }
    written(&course, "Course.toml", "title = “Mine”");
    written(&course, "._1-one.md", [0, 5, 22, 7, 0xff]);
    let (code, _, error) =
        quorarium(&["compile", &course.to_string_lossy(), "--out", &out.to_string_lossy()]);
    assert_eq!(code, Some(0), "{error}");
    let outline: Outline =
        postcard::from_bytes(&fs::read(out.join(Outline::FILE)).unwrap()).unwrap();
    let ids: Vec<&str> = outline.lessons.iter().map(|it| &*it.id).collect();
    assert_eq!((&*outline.title, &ids[..]), ("Mine", &["one", "two", "ten"][..]));
}

/// The exit code, and the rows with single spaces.
fn graded(path: &str) -> (Option<i32>, Vec<String>) {
    let (code, table, _) = quorarium(&["grade", path]);
    (
        code,
        table
            .lines()
            .skip(1)
            .map(|row| row.split_whitespace().collect::<Vec<_>>().join(" "))
            .collect(),
    )
}

fn zip(files: &[(&str, &[u8])]) -> Vec<u8> {
    let mut zip = ZipWriter::new(Cursor::new(Vec::new()));
    for (name, bytes) in files {
        zip.start_file(*name, SimpleFileOptions::default()).unwrap();
        zip.write_all(bytes).unwrap();
    }
    zip.finish().unwrap().into_inner()
}

#[test]
#[ignore = "takes long: cargo xtask test --only slow"]
fn every_student_of_a_moodle_download_is_graded() {
    let (code, rows) = graded(&format!("{CASES}/submissions"));
    assert!(
        code == Some(0) && rows.len() == 4 && rows.iter().all(|row| row.ends_with("quorums 5 2 2")),
        "{rows:?}"
    );
    let (code, rows) = graded(&format!("{CASES}/solutions"));
    let passed: Vec<bool> = rows.iter().map(|row| row.ends_with("quorums 5 2 2")).collect();
    assert_eq!((code, passed), (Some(1), vec![true, true, false, true]), "{rows:?}");
    assert!(rows[2].contains("not counted: the file has no `lesson` line"), "{rows:?}");
}

#[test]
#[ignore = "takes long: cargo xtask test --only slow"]
fn a_hidden_solution_and_a_lesson_with_another_extension_are_listed() {
    let handed_in = folder("hidden");
    for name in [".bob.scenario", "._bob.scenario", ".DS_Store"] {
        fs::copy(format!("{CASES}/solutions/clean.scenario"), handed_in.join(name)).unwrap();
    }
    let (_, rows) = graded(&handed_in.to_string_lossy());
    assert!(rows.len() == 1 && rows[0].contains(".bob.scenario"), "{rows:?}");
    let lessons = folder("extensions");
    for name in ["mine.md", "other.mdx"] {
        written(&lessons, name, lesson());
    }
    assert!(quorarium(&["check", &lessons.to_string_lossy()]).1.contains("other.mdx: skipped"));
}

#[test]
#[ignore = "takes long: cargo xtask test --only slow"]
fn every_file_of_an_archive_gets_a_row_except_litter() {
    let solution = fs::read(format!("{CASES}/solutions/clean.scenario")).unwrap();
    let download = zip(&[
        ("10/work.zip", &zip(&[("solution", &solution), ("__MACOSX/._solution", b"\0\x05")])),
        ("2/essay.docx", &zip(&[("[Content_Types].xml", b"<a/>")])),
        ("3/onlinetext.html", b"<p>See my mail</p>"),
        ("4/photo.png", b"\x89PNG\0\0"),
        ("4/.DS_Store", b"\0"),
        ("5/cut-off.zip", b"PK\x03\x04"),
    ]);
    let (code, rows) = graded(&file("download.zip", download));
    let says = [
        "office document",
        "no `lesson` line",
        "not a text file",
        "damaged or incomplete",
        "10/work.zip/solution quorums 5 2 2",
    ];
    assert!(code == Some(1) && rows.len() == says.len(), "{rows:?}");
    assert!(rows.iter().zip(says).all(|(row, says)| row.contains(says)), "{rows:?}");
}

#[test]
#[ignore = "takes long: cargo xtask test --only slow"]
fn file_names_in_another_encoding_are_an_error_until_it_is_stated() {
    let solution = fs::read(format!("{CASES}/solutions/clean.scenario")).unwrap();
    // The zip library writes only UTF-8, so the name is replaced afterward with its bytes in code page 866.
    let mut archive = zip(&[("NAME.scenario", &solution), ("José.scenario", &solution)]);
    while let Some(at) = archive.windows(5).position(|it| it == b"NAME.") {
        archive[at..at + 4].copy_from_slice(b"\x88\xa2\xa0\xad");
    }
    let archive = file("windows.zip", archive);
    let (code, table, _) = quorarium(&["grade", &archive]);
    assert!(code == Some(2) && table.contains("--encoding"), "{table}");
    let (_, table, warning) = quorarium(&["grade", &archive, "--encoding", "cp866"]);
    assert!(table.contains("/Иван.scenario") && table.contains("/José.scenario"), "{table}");
    assert_eq!(warning, "");
}
