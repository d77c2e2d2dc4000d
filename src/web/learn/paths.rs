//! Draws the paths through a course, and the reader's progress along one of them.

use quorarium_core::lesson::path::LearningPath;
use quorarium_core::lesson::progress::Progress;
use quorarium_core::link::lesson_source::{LessonSource, along};
use quorarium_engine::translation::{lookup, tr};
use yew::prelude::*;

/// True if the reader has completed any part of a path.
pub(super) fn is_begun(path: &LearningPath, progress: &Progress) -> bool {
    path.lessons.iter().any(|it| progress.count(&it.id) > 0)
}

/// The address of a path's page. `course` is any lesson of its course.
pub(super) fn address(course: &LessonSource, path: &LearningPath) -> String {
    along(course.in_course(None), Some(&path.id))
}

/// The number of lessons and their minutes.
pub(super) fn length(count: usize, minutes: usize) -> String {
    match count {
        1 => tr!("{minutes} minutes", minutes),
        _ => tr!("{count} lessons, {minutes} minutes", count, minutes),
    }
}

/// Draws a bar for the share of a path's parts that the reader has completed.
pub(super) fn bar(path: &LearningPath, progress: &Progress) -> Html {
    let done: usize = path.lessons.iter().map(|lesson| progress.completed(lesson)).sum();
    let all: usize = path.lessons.iter().map(|it| it.parts).sum();
    html! { <progress class="along" value={done.to_string()} max={all.to_string()} aria-label={tr!("Your progress")} /> }
}

/// Draws a card for each path of a course, and below them a plain link for each path that accompanies another course or a
/// book. `course` is any lesson of the course.
pub(super) fn cards(course: &LessonSource, paths: &[LearningPath], progress: &Progress) -> Html {
    let card = |path: &LearningPath| {
        html! {
            <li>
                <a href={address(course, path)}>
                    <b>{ lookup(&path.title) }</b>
                    <span class="mid">{ lookup(&path.about) }</span>
                    <span class="dim">{ length(path.lessons.len(), path.minutes()) }</span>
                    if is_begun(path, progress) { { bar(path, progress) } }
                </a>
            </li>
        }
    };
    let link = |path: &LearningPath| html! { <a href={address(course, path)}>{ lookup(&path.guide.follows) }</a> };
    let stands_alone = |path: &&LearningPath| path.guide.follows.is_empty();
    html! {
        <div class="path-list">
            <ul class="paths">{ for paths.iter().filter(stands_alone).map(card) }</ul>
            if !paths.iter().all(|it| stands_alone(&it)) {
                <p class="companions">
                    <span class="mid">{ tr!("Or follow a course or a book:") }</span>
                    { for paths.iter().filter(|it| !stands_alone(it)).map(link) }
                </p>
            }
        </div>
    }
}
