//! Opens the content that is not a lab or a lesson: Multi-Raft, comparisons, experiments, counterexamples, the adversary,
//! practice problems and exercises.

use crate::block::Block;
use crate::moment::{Moment, Twin, check_length};
use crate::settings::Still;
use quorarium_core::link::{Kind, Link, Query, figure};
use quorarium_core::scenario::parse::parse;
use quorarium_core::scenario::word::unknown;
use quorarium_core::session::lint::run_multi_raft;
use quorarium_core::site::figure_stills::pages::{self, Drawn, Wanted};
use quorarium_core::site::figure_stills::{self, WIDTHS};
use quorarium_core::tools::compare::Comparison;
use quorarium_core::tools::exercise::catalog::{EXERCISE_LESSONS, find_exercise_lesson};
use quorarium_core::tools::experiment::Experiment;

/// Opens content by its address, such as `compare/lost-leader` or `find/raft?rule=raft.majority`.
pub fn named(address: &str, block: &Block) -> Result<Moment, String> {
    let (path, mut query) = Query::split(address);
    let (kind, name) = (Kind::of(path), path.split_once('/').map_or("", |(_, name)| name));
    check_options(kind, &query, block)?;
    if kind == Kind::Exercise {
        return exercise(name, block);
    }
    let drawn = pages::named(path, &mut query, &wanted(kind, block)?)?;

    // Outside an embed, the name of a Multi-Raft scenario is a parameter.
    let mut outside = Query::default();
    let is_preset = kind == Kind::MultiRaft && !name.is_empty();
    if is_preset {
        outside.push("scenario", name);
    }
    let outside = (if is_preset { "multi-raft" } else { path }, outside.and(query.clone()));
    moment(query.address(path), outside, drawn, block)
}

/// Opens the body of a block, or returns `None` if it is the scenario of a lab.
pub fn inline(text: &str, block: &Block) -> Option<Result<Moment, String>> {
    let path = figure::page_of(&parse(text).ok()?)?;
    let (kind, query) = (Kind::of(path), Query::parse(&Link::packed(text).print()));
    let drawn = check_options(kind, &Query::default(), block)
        .and_then(|()| check_meaning(kind, text))
        .and_then(|()| pages::written(kind, text, &query, &wanted(kind, block)?));
    Some(drawn.and_then(|drawn| moment(query.address(path), (path, query), drawn, block)))
}

/// Rejects a line whose result would mislead. Drawing the text reports its other errors.
fn check_meaning(kind: Kind, text: &str) -> Result<(), String> {
    let found = match kind {
        Kind::MultiRaft => run_multi_raft(text, None, None).1,
        Kind::Comparison => Comparison::open(text).map(|it| it.warnings(text)).unwrap_or_default(),
        _ => Experiment::open(text).map(|it| it.warnings(text)).unwrap_or_default(),
    };
    found.iter().find(|it| it.is_misleading()).map_or(Ok(()), |it| Err(it.in_file("scenario")))
}

fn wanted(kind: Kind, block: &Block) -> Result<Wanted<'_>, String> {
    let mut widths = vec![block.settings.width()];
    if block.settings.waits_for_click {
        widths.extend(WIDTHS);
    }
    let (view, style) = (block.view(kind)?, block.settings.style());
    Ok(Wanted { step: block.step, time: block.time, view, widths, style })
}

/// `embedded` is the address for the element, and `path` and `query` are those of the full page.
fn moment(
    embedded: String,
    (path, mut query): (&str, Query),
    mut drawn: Drawn,
    block: &Block,
) -> Result<Moment, String> {
    let kind = Kind::of(path);
    if let Some(position) = drawn.position {
        query.push("k", &position.to_string());
    }
    if let Some(view) = block.view(kind)? {
        query.push("v", view);
    }
    check_length(&query.to_string())?;
    let waits = block.settings.waits_for_click && figure_stills::Still::suits(kind);
    Ok(Moment {
        kind,
        stand_in: waits.then(|| figure_stills::Still::of_page(&drawn)),
        attribute: ("scenario", embedded),
        step: drawn.position,
        title: drawn.title,
        address: query.address(&format!("#/{path}")),
        // A book whose default is Mermaid gets a picture, because only a lab has a sequence diagram.
        twin: match block.settings.still {
            Still::Text => Twin::Text(drawn.text),
            Still::Svg | Still::Mermaid => Twin::Picture(drawn.pictures.remove(0), drawn.caption),
        },
        warning: None,
    })
}

fn check_options(kind: Kind, query: &Query, block: &Block) -> Result<(), String> {
    let known: &[&str] = match kind {
        Kind::MultiRaft => &["range"],
        Kind::Counterexample => &["rule", "guess"],
        Kind::Adversary => &["moves"],
        Kind::Practice => &["seed"],
        _ => &[],
    };
    if let Some(wrong) = query.parameters().iter().find(|it| !known.contains(&it.name())) {
        return Err(match known {
            [] => format!("this scenario takes no parameters: remove \"{}\"", wrong.text()),
            _ => unknown("parameter", wrong.name(), known),
        });
    }
    if block.from.is_some() || block.gives("still") && block.settings.still == Still::Mermaid {
        return Err(
            "only a lab has a sequence diagram: remove from, and use still=svg or still=text"
                .to_string(),
        );
    }
    if kind == Kind::Experiment && block.step.is_some() {
        return Err("a plot has no steps: remove the option step".to_string());
    }
    if kind == Kind::Practice && block.step.is_some() {
        return Err("a practice problem has no steps: remove the option step".to_string());
    }
    block.check_time(kind)?;
    block.view(kind).map(drop)
}

/// An exercise has no still, because it shows a run of the reader's own code.
fn exercise(name: &str, block: &Block) -> Result<Moment, String> {
    if block.step.is_some() {
        return Err("an exercise has no fixed steps: remove the option step".to_string());
    }
    let (id, part) = name.split_once('/').unwrap_or((name, "1"));
    let ids: Vec<&str> = EXERCISE_LESSONS.iter().map(|it| it.id).collect();
    let lesson = find_exercise_lesson(id).ok_or_else(|| unknown("set of exercises", id, &ids))?;
    let index = part.parse::<usize>().ok().and_then(|part| part.checked_sub(1));
    let title = index.and_then(|index| lesson.parts.get(index)).ok_or_else(|| {
        format!("{id} has no exercise {part}: its last exercise is {}", lesson.parts.len())
    })?;
    Ok(Moment {
        kind: Kind::Exercise,
        attribute: ("scenario", format!("write/{id}/{part}")),
        step: None,
        title: title.to_string(),
        address: format!("#/write/{id}/{part}"),
        twin: Twin::Nothing,
        stand_in: None,
        warning: None,
    })
}
