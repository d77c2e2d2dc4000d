//! Chooses the sentences that fit on the screen, and prepares the answer to Why?.

use super::change::Change;
use super::claim::{Because, Claim};
use super::finding::{Finding, Weight};
use super::{Decided, WhatIf, words};
use quorarium_engine::protocol::command::in_sentence;
use quorarium_engine::sim::trace::Sentence;
use quorarium_engine::translation::tr;
use quorarium_engine::wording::{first_sentence, sentences, without_period};

/// The most sentences below the headline.
const DETAILS_MAX: usize = 2;

/// The order in which sentences get the room below the headline.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Rank {
    Essential,
    ReasonOfHeadline,
    Subject,
    /// The first thing that has happened, if the headline has not.
    FirstNews,
    /// The reason for one of the above.
    NextReason,
    News,
    Background,
    OtherReason,
}

/// A sentence, and the places of the findings that it tells.
struct Line {
    says: String,
    places: Vec<usize>,
}

/// Makes the first finding the headline. The sentences below it keep the order of their findings.
pub(super) fn tell(change: &Change, mut findings: Vec<Finding>) -> WhatIf {
    let mut lines = lines(change, &findings);
    let headline = lines.remove(0);
    let first = &findings[headline.places[0]];

    let mut candidates = Vec::new();
    for says in reasons(change, &headline, &findings) {
        candidates.push((Rank::ReasonOfHeadline, Line { says, places: Vec::new() }));
    }

    // A reason ranks below its own finding, so it is never said without that.
    lines.sort_by_key(|line| findings[line.places[0]].weight != Weight::Probe);
    let mut has_news = first.is_news();
    for line in lines {
        let finding = &findings[line.places[0]];
        let (rank, of_reason) = match finding.weight {
            Weight::Probe | Weight::Write | Weight::Essential => {
                (Rank::Essential, Rank::NextReason)
            }
            Weight::Subject => (Rank::Subject, Rank::NextReason),
            Weight::Background if finding.is_news() && !has_news => {
                (Rank::FirstNews, Rank::NextReason)
            }
            Weight::Background if finding.is_news() => (Rank::News, Rank::OtherReason),
            Weight::Background => (Rank::Background, Rank::OtherReason),
        };
        has_news |= finding.is_news();
        let reason = reasons(change, &line, &findings).into_iter().next();
        candidates.push((rank, line));
        candidates.extend(reason.map(|says| (of_reason, Line { says, places: Vec::new() })));
    }

    let details = those_that_fit(candidates);
    let (decided, wait) = (decided(change, &headline, &details, &findings), first.wait);

    let mut deciding_steps = Vec::new();
    for place in [&headline].into_iter().chain(&details).flat_map(|line| &line.places) {
        let finding = &mut findings[*place];
        finding.is_told = true;
        let steps = [finding.step, finding.deciding_step()].into_iter().flatten();
        deciding_steps.extend(steps.filter(|step| *step > change.span.from));
    }
    deciding_steps.dedup();

    let details = details.into_iter().map(|line| line.says).collect();
    WhatIf { headline: headline.says, details, findings, deciding_steps, wait, decided }
}

/// If the essential findings fill all three sentences, nothing else may take the headline. If they need more, the writes share one.
fn lines(change: &Change, findings: &[Finding]) -> Vec<Line> {
    let line = |(place, finding)| Line { says: words::claim(change, finding), places: vec![place] };
    let mut lines = Vec::from_iter(findings.iter().enumerate().map(line));
    let weight = |line: &Line| findings[line.places[0]].weight;

    let is_essential = |line: &Line| weight(line) <= Weight::Essential;
    if lines.iter().filter(|line| is_essential(line)).count() <= DETAILS_MAX {
        return lines;
    }
    lines.retain(is_essential);

    let is_write = |line: &Line| weight(line) == Weight::Write;
    while lines.len() > DETAILS_MAX + 1
        && let Some(last) = lines.iter().rposition(is_write)
        && let Some(earlier) = lines[..last].iter().rposition(is_write)
    {
        let Line { says: second, places } = lines.remove(last);
        let shared = &mut lines[earlier];
        shared.says = tr!("{first}; {second}", first = without_period(&shared.says), second);
        shared.places.extend(places);
    }
    lines
}

/// The reasons for a line in words. A line that several findings share gets none, because it would be unclear whose they are.
fn reasons(change: &Change, line: &Line, findings: &[Finding]) -> Vec<String> {
    let [place] = line.places[..] else { return Vec::new() };
    let finding = &findings[place];
    let in_words = |reason: &Because| match reason {
        Because::Stall { says, .. } => says.clone(),
        Because::Assumption { says, .. } => vec![first_sentence(says).trim().into()],
        _ => vec![words::reason(change, reason, &finding.claim)],
    };
    finding.reasons.iter().flat_map(in_words).collect()
}

fn those_that_fit(candidates: Vec<(Rank, Line)>) -> Vec<Line> {
    let mut by_rank = Vec::from_iter(0..candidates.len());
    by_rank.sort_by_key(|index| candidates[*index].0);

    let mut room = DETAILS_MAX;
    by_rank.retain(|index| {
        let length = sentences(&candidates[*index].1.says).count();
        let fits = length <= room;
        room -= if fits { length } else { 0 };
        fits
    });
    let chosen = candidates.into_iter().enumerate().filter(|(index, _)| by_rank.contains(index));
    chosen.map(|(_, (_, line))| line).collect()
}

/// The headline with its reasons, and then what the deciding rule says in its step.
fn decided(change: &Change, headline: &Line, details: &[Line], findings: &[Finding]) -> Decided {
    let finding = |line: &Line| line.places.first().map(|place| &findings[*place]);

    // A headline that says that nothing has changed has no step of its own. It is so because of what the cluster has done since.
    let is_explained = |line: &&Line| {
        finding(line).is_some_and(|finding| finding.is_news() || !finding.reasons.is_empty())
    };
    let line = [headline]
        .into_iter()
        .chain(details)
        .find(is_explained)
        .or(details.first())
        .unwrap_or(headline);
    let mut why = reasons(change, line, findings);
    if line.says != headline.says && why.is_empty() {
        why.push(line.says.clone());
    }

    let step = finding(line).and_then(Finding::deciding_step).unwrap_or(change.span.from + 1);
    let cited = finding(line).and_then(|finding| finding.decided);
    let what = if line.says == headline.says || why == [&*line.says] {
        headline.says.clone()
    } else {
        format!("{} {}", headline.says, line.says)
    };
    let answer = Sentence { what, why: why.join(" "), rule: cited.map(|cited| cited.rule) };

    // A new leader applies one rule to several entries in the same step.
    let named = match finding(line).map(|finding| &finding.claim) {
        Some(Claim::Writes(writes, _)) => in_sentence(&writes[0].label),
        _ => String::new(),
    };
    let mut of_rule = cited.and_then(|cited| change.sentence(cited, &named));
    of_rule
        .iter_mut()
        .filter(|sentence| answer.why.contains(&sentence.why))
        .for_each(|sentence| sentence.why.clear());
    of_rule.take_if(|sentence| answer.why.contains(&sentence.what));
    Decided { step, answer: [answer].into_iter().chain(of_rule).collect() }
}
