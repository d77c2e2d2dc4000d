//! `quorarium embed-folder` replaces its own files, and no others.

use crate::support::program::{folder, quorarium};
use std::fs;
use std::path::{Path, PathBuf};

fn written(root: &Path, name: &str, text: &str) -> PathBuf {
    let path = root.join(name);
    fs::create_dir_all(path.parent().unwrap()).unwrap();
    fs::write(&path, text).unwrap();
    path
}

/// Writes `out/` from a page with one chunk, and returns the exit code and the errors.
fn write(root: &Path) -> (Option<i32>, String) {
    for name in ["index.html", "later/new.bin", "learn/index.html"] {
        written(root, &format!("page/{name}"), "new");
    }
    let [out, page] = ["out", "page"].map(|it| root.join(it).display().to_string());
    let (code, _, errors) = quorarium(&["embed-folder", &out, "--page", &page]);
    (code, errors)
}

#[test]
fn an_update_removes_the_earlier_version_and_keeps_the_authors_files() {
    let root = folder("embed-folder-update");
    written(&root, "out/quorarium-files.txt", include_str!("../data/frozen/embed-folder-1.txt"));
    written(&root, "out/later/old.bin.pack", "old");
    written(&root, "out/monday.scenario", "mine");
    assert_eq!(write(&root), (Some(0), String::new()));

    let names = ["later/new.bin.pack", "monday.scenario", "later/old.bin.pack", "learn"];
    assert_eq!(names.map(|it| root.join("out").join(it).exists()), [true, true, false, false]);
}

#[test]
fn a_translated_lesson_is_not_in_the_pack_of_the_others() {
    let root = folder("embed-folder-translation");
    written(&root, "page/lessons/raft.lesson", "English");
    written(&root, "page/lessons/raft.zh.lesson", "Chinese");
    assert_eq!(write(&root), (Some(0), String::new()));

    let names = ["lessons.pack", "lessons/raft.zh.lesson.pack", "lessons/raft.lesson.pack"];
    assert_eq!(names.map(|name| root.join("out").join(name).exists()), [true, true, false]);
}

#[test]
fn a_folder_with_other_files_is_left_alone() {
    let root = folder("embed-folder-foreign");
    let own = written(&root, "out/index.html", "mine");

    let (code, errors) = write(&root);
    assert!(code == Some(2) && errors.contains("choose a new or empty one"), "{errors}");
    assert_eq!(fs::read_to_string(own).unwrap(), "mine");
}
