//! Opens the content that is not a lab or a lesson: Multi-Raft, comparisons, experiments, counterexamples, the adversary,
//! practice problems and exercises.

use crate::block::Block;
use crate::moment::{Moment, Twin, check_length};
use crate::settings::Still;
use quorarium_core::catalog::{entries, find_protocol};
use quorarium_core::compare::{self, COMPARISONS, Comparison, report};
use quorarium_core::exercise::catalog::{EXERCISE_LESSONS, find_exercise_lesson};
use quorarium_core::experiment::measurement::Measurement;
use quorarium_core::experiment::{self, EXPERIMENTS, Experiment};
use quorarium_core::find::counterexample::Counterexample;
use quorarium_core::find::search::CounterexampleSearch;
use quorarium_core::find::undecided::Undecided;
use quorarium_core::find::{self, Case};
use quorarium_core::link::{Kind, Link, Query, figure};
use quorarium_core::practice::{self, families, find_family};
use quorarium_core::protocol::time::Micros;
use quorarium_core::render::fleet;
use quorarium_core::scenario::diagnostic::Diagnostic;
use quorarium_core::scenario::parse::parse;
use quorarium_core::scenario::word::unknown;
use quorarium_core::session::fleet::{FleetSession, presets::PRESETS};

/// The number of steps that the adversary's run continues for, if a block gives no step. That is about ten proposals.
const ADVERSARY_STEPS: usize = 118;

/// Content that was run and drawn.
struct Drawn {
    title: String,
    /// The step or the time in microseconds. A plot has neither.
    position: Option<u64>,
    svg: String,
    /// The picture in one line.
    caption: String,
    /// The still in plain text.
    text: String,
}

/// Opens content by its address, such as `compare/lost-leader` or `find/raft?rule=raft.majority`.
pub fn named(address: &str, block: &Block) -> Result<Moment, String> {
    let (path, mut query) = Query::split(address);
    let (kind, name) = (Kind::of(path), path.split_once('/').map_or("", |(_, name)| name));
    check_options(kind, &query, block)?;
    let drawn = match kind {
        Kind::Exercise => return exercise(name, block),
        Kind::MultiRaft => {
            let name = if name.is_empty() { PRESETS[0].name } else { name };
            let all = PRESETS.iter().map(|it| (it.name, it.text));
            multi_raft(text_of("Multi-Raft scenario", name, all)?, &query, block)
        }
        Kind::Comparison => {
            let all = COMPARISONS.iter().map(|it| (it.name, it.text));
            comparison(text_of("comparison", name, all)?, block)
        }
        Kind::Experiment => plot(text_of("experiment", name, EXPERIMENTS.iter().copied())?, block),
        Kind::Adversary => adversary(&query, block),
        Kind::Practice => problem(name, &mut query, block),
        _ => counterexample(name, &mut query, block),
    }?;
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
    let drawn = check_options(kind, &Query::default(), block).and_then(|()| match kind {
        Kind::MultiRaft => multi_raft(text, &query, block),
        Kind::Comparison => comparison(text, block),
        _ => plot(text, block),
    });
    Some(drawn.and_then(|drawn| moment(query.address(path), (path, query), drawn, block)))
}

/// `embedded` is the address for the element, and `path` and `query` are those of the full page.
fn moment(
    embedded: String,
    (path, mut query): (&str, Query),
    drawn: Drawn,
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
    Ok(Moment {
        kind,
        attribute: ("scenario", embedded),
        step: drawn.position,
        title: drawn.title,
        address: query.address(&format!("#/{path}")),
        // A book whose default is Mermaid gets a picture, because only a lab has a sequence diagram.
        twin: match block.settings.still {
            Still::Text => Twin::Text(drawn.text),
            Still::Svg | Still::Mermaid => Twin::Picture(drawn.svg, drawn.caption),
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

fn text_of(
    what: &str,
    name: &str,
    all: impl Iterator<Item = (&'static str, &'static str)> + Clone,
) -> Result<&'static str, String> {
    let found = all.clone().find(|(known, _)| *known == name).map(|(_, text)| text);
    found.ok_or_else(|| unknown(what, name, &all.map(|(name, _)| name).collect::<Vec<_>>()))
}

fn complaint(error: Diagnostic) -> String {
    error.in_file("scenario")
}

/// The instant that a block asks for, which is the end by default.
fn instant(block: &Block, end: Micros) -> Result<Micros, String> {
    match block.time.or(block.step.map(Micros)).unwrap_or(end) {
        at if at > end => Err(format!("there is nothing to show at {at}: the run ends at {end}")),
        at => Ok(at),
    }
}

fn multi_raft(text: &str, query: &Query, block: &Block) -> Result<Drawn, String> {
    let session = FleetSession::run(text, None).map_err(complaint)?;
    if let Some(name) = query.get("range").map(|it| it.raw()) {
        let range = quorarium_core::fleet::descriptor::RangeId::parse(name);
        let range = range.ok_or_else(|| {
            format!("\"{name}\" is not a range: ranges are named r1, r2 and so on")
        })?;
        session.fleet().descriptor(range)?;
    }
    let moment = fleet::Moment::new(&session, instant(block, session.fleet().now())?);
    let (headline, why) = moment.claim();
    let title = text.lines().find_map(|line| line.strip_prefix("title "));
    Ok(Drawn {
        title: title.unwrap_or("Multi-Raft").to_string(),
        position: Some(moment.at.0),
        svg: fleet::still::picture(&moment, block.settings.width(), &block.settings.style()),
        caption: format!("{headline} {why}"),
        text: fleet::still::text(&moment),
    })
}

fn comparison(text: &str, block: &Block) -> Result<Drawn, String> {
    let all =
        |errors: Vec<Diagnostic>| errors.into_iter().map(complaint).collect::<Vec<_>>().join("\n");
    let mut comparison = Comparison::open(text).map_err(all)?;
    let (at, table) = (instant(block, comparison.end)?, report::text(&comparison));
    comparison.seek(at);
    let (width, style) = (block.settings.width(), block.settings.style());
    let shows_clusters = block.view(Kind::Comparison)? == Some("stage");
    let caption = compare::still::caption(&comparison, at);
    Ok(Drawn {
        title: comparison.title().to_string(),
        position: Some(at.0),
        svg: compare::still::picture(&comparison, at, shows_clusters, width, &style),
        // The table is about the whole run, so it would give the answer away at an earlier instant.
        text: if at == comparison.end { table } else { caption.clone() },
        caption,
    })
}

fn plot(text: &str, block: &Block) -> Result<Drawn, String> {
    let opened = Experiment::open(text).map_err(complaint)?;
    let measurement = Measurement::whole(&opened).map_err(complaint)?;
    let (title, _) = experiment::claim(text);
    let (width, style) = (block.settings.width(), block.settings.style());
    Ok(Drawn {
        title: title.to_string(),
        position: None,
        svg: experiment::still::picture(&opened, &measurement.results(), title, width, &style),
        caption: experiment::still::caption(&opened, title),
        text: measurement.csv(),
    })
}

/// A practice problem. Adds the seed 1 if the query has none, so that the page shows the same problem as the still.
fn problem(id: &str, query: &mut Query, block: &Block) -> Result<Drawn, String> {
    let ids: Vec<&str> = families().map(|it| it.id).collect();
    let family = find_family(id).ok_or_else(|| unknown("practice topic", id, &ids))?;
    if query.get("seed").is_none() {
        query.push("seed", "1");
    }
    let seed = query.get("seed").map_or("", |it| it.raw());
    let invalid = |_| format!("seed must be a number from 0 to {}, not \"{seed}\"", u32::MAX);
    let problem = family.problem(seed.parse().map_err(invalid)?)?;
    Ok(Drawn {
        title: family.title.to_string(),
        position: None,
        svg: practice::still::picture(&problem, block.settings.width(), &block.settings.style()),
        text: practice::still::text(&problem),
        caption: problem.question,
    })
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
        warning: None,
    })
}

/// The rule that a query names. Adds the right guess if the query has none, so that the page shows the result.
fn case(protocol: &str, query: &mut Query) -> Result<Case, String> {
    let names: Vec<&str> = entries().map(|it| it.name).chain([find::ADVERSARY]).collect();
    let found = find_protocol(protocol).and_then(|it| it.protocol());
    let found = found.ok_or_else(|| unknown("protocol", protocol, &names))?;
    let rules: Vec<&str> = Case::all(found).iter().map(|it| it.rule.id).collect();
    let rule = query.get("rule").map(|it| it.raw()).ok_or_else(|| {
        let example = rules.first().unwrap_or(&"");
        format!("a counterexample needs a rule to turn off, such as scenario=find/{protocol}?rule={example}")
    })?;
    let case = Case::named(found, rule).ok_or_else(|| unknown("safety rule", rule, &rules))?;
    let guesses = case.guesses();
    match query.get("guess").map(|it| it.raw()) {
        Some(guess) if guess.parse().is_ok_and(|it: usize| it < guesses.len()) => {}
        Some(guess) => {
            return Err(format!(
                "guess must be a number from 0 to {}, not \"{guess}\"",
                guesses.len() - 1
            ));
        }
        None => {
            let right = guesses.iter().position(|it| *it == case.description());
            query.push("guess", &right.unwrap_or_default().to_string());
        }
    }
    Ok(case)
}

fn counterexample(protocol: &str, query: &mut Query, block: &Block) -> Result<Drawn, String> {
    let case = case(protocol, query)?;
    // The search is deterministic, so running it to its end gives the counterexample that readers will see.
    let mut search = CounterexampleSearch::new(case.clone());
    while !search.step().is_done {}
    let text =
        search.progress.scenario.ok_or("the search found no counterexample for this rule")?;
    let found = Counterexample::new(&case, &text).map_err(complaint)?;
    let (step, last) = (block.step.unwrap_or(found.parts), found.off.len() as u64);
    if !(1..=last).contains(&step) {
        return Err(format!("there is no step {step}: the counterexample has steps 1 to {last}"));
    }
    let (width, style) = (block.settings.width(), block.settings.style());
    let side_by_side = block.view(Kind::Counterexample)?.is_some();
    let caption = find::still::caption(&case, &found);
    let steps =
        found.off.iter().map(|it| format!("{}. {}\n", it.line.event.step, it.line.brief().0));
    Ok(Drawn {
        title: case.description().to_string(),
        position: Some(step),
        svg: find::still::counterexample(&case, &found, step, side_by_side, width, &style),
        text: format!("{}\n{caption}\n", steps.collect::<String>()),
        caption,
    })
}

fn adversary(query: &Query, block: &Block) -> Result<Drawn, String> {
    let moves = query.get("moves").map_or("", |it| it.raw());
    let mut run = Undecided::with_moves(moves).ok_or_else(|| {
        format!("\"{moves}\" is not a list of moves that can be replayed: copy it from a link to the adversary's page")
    })?;
    let asked = block.step.map(|step| usize::try_from(step).unwrap_or(usize::MAX));
    let wanted = asked.unwrap_or(run.moments.len() + ADVERSARY_STEPS);
    while run.moments.len() < wanted && run.advance() {}
    let (step, first, last) =
        (asked.unwrap_or(run.moments.len()), Undecided::FIRST, run.moments.len());
    if step < first {
        return Err(format!("there is no step {step}: the adversary starts at step {first}"));
    } else if step > last {
        return Err(format!("there is no step {step}: the run ends at step {last}"));
    }
    let caption = format!("Basic Paxos against an adversary, step {step}: {}", run.headline(step));
    Ok(Drawn {
        title: "The adversary".to_string(),
        position: Some(step as u64),
        svg: find::still::adversary(&run, step, block.settings.width(), &block.settings.style()),
        text: caption.clone(),
        caption,
    })
}
