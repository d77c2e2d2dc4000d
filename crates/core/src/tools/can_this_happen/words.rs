//! Finds the question that typed words ask.
//!
//! An answer to a similar question would be a wrong answer. So the words count as a question only if it accounts for every one
//! of them, and no other question does. Otherwise the reader chooses from the [`list`].

pub mod list;
mod patterns;
#[cfg(test)]
mod tests;
mod tokens;

use super::question::{Predicate, Question, QuestionSubject};
use super::topics::Topics;
use patterns::Pattern;
use quorarium_engine::translation::tr;
use quorarium_engine::wording::and_list;
use tokens::{Token, has};

/// The maximum number of questions that are offered.
const OFFERS_MAX: usize = 3;

#[derive(Debug, PartialEq)]
pub enum Reading {
    Exact(Question),
    Unclear(Doubt),
}

/// Why words were not taken as a question, and the questions that they may mean.
#[derive(Debug, Default, PartialEq)]
pub struct Doubt {
    pub note: String,
    pub offers: Vec<Question>,
    /// True if each of the offers accounts for all of the words.
    pub is_ambiguous: bool,
}

/// How well words fit a question.
struct Fit<'a> {
    question: Question,
    /// The number of the pattern's groups that the words have no key for.
    missing: usize,
    /// The tokens that the question does not account for.
    extra: Vec<&'a Token>,
    is_exact: bool,
}

pub fn read(text: &str, topics: &Topics) -> Reading {
    let all = Question::all(topics);
    let bare = |text: &str| text.trim().trim_end_matches('?').to_lowercase();
    let spelled_out = all.iter().filter(|it| bare(&it.sentence(topics)) == bare(text));
    if let Some(question) = tokens::only(spelled_out) {
        return Reading::Exact(question.clone());
    }

    let mut tokens = tokens::of(text, topics);
    let down = take_premise(&mut tokens, topics);
    assign_roles(&mut tokens, topics);
    let best = |question: Question| {
        let each = patterns::of(&question, topics).into_iter();
        let fits = each.filter_map(|pattern| Fit::of(&question, &pattern, &tokens));
        fits.min_by_key(Fit::rank)
    };
    let mut fits: Vec<Fit> = all.into_iter().filter_map(best).collect();
    fits.retain(|it| it.question.subject != QuestionSubject::AnyNode || !has(&tokens, "name"));
    fits.sort_by_key(Fit::rank);
    let exact = fits.iter().take_while(|it| it.is_exact).count();
    if exact == 1 && down.is_empty() {
        return Reading::Exact(fits.swap_remove(0).question);
    }
    match fits.first().map(Fit::rank) {
        Some(_) if exact > 0 => fits.truncate(exact),
        Some((missing, extra, _)) => {
            fits.retain(|it| it.missing == missing && it.rank().1 <= extra + 1);
        }
        None => {}
    }
    let note = note(&tokens, &fits, !down.is_empty(), topics);
    let offer = |Fit { mut question, .. }: Fit| {
        // A node that stays down keeps its entry, although the cluster has lost it.
        if question.predicate == Predicate::Overwritten && !down.is_empty() {
            if topics.protocol.has_slots() {
                return question;
            }
            question.predicate = Predicate::Lost;
        }
        Question { down: down.clone(), ..question }
    };
    let mut offers: Vec<Question> = fits.into_iter().map(offer).collect();
    offers.dedup();
    offers.truncate(OFFERS_MAX.max(exact));
    Reading::Unclear(Doubt { note, offers, is_ambiguous: exact > 0 })
}

impl<'a> Fit<'a> {
    /// Returns `None` if the words have too little to do with the pattern.
    fn of(question: &Question, pattern: &Pattern, tokens: &'a [Token]) -> Option<Fit<'a>> {
        let is_met = |group: &&Vec<String>| group.iter().any(|key| has(tokens, key));
        let met = pattern.needs.iter().filter(is_met).count();
        let missing = pattern.needs.len() - met;
        let known = || pattern.needs.iter().flatten().chain(&pattern.allows);
        let extra: Vec<_> = tokens.iter().filter(|it| known().all(|key| *key != it.key)).collect();
        let is_exact = pattern.is_exact && missing == 0 && extra.is_empty();
        (met > 0 && missing <= usize::from(pattern.is_exact)).then(|| Fit {
            question: question.clone(),
            missing,
            extra,
            is_exact,
        })
    }

    /// Better fits come first.
    fn rank(&self) -> (usize, usize, bool) {
        // A question about two nodes or values is never one about either of them.
        let weights = self.extra.iter().map(|it| if it.key == "two" { 4 } else { 1 });
        (self.missing, weights.sum(), !self.is_exact)
    }
}

/// Removes clauses such as "if S1 and S2 crash" and "without S3's vote", and returns their nodes.
fn take_premise(tokens: &mut Vec<Token>, topics: &Topics) -> Vec<String> {
    let node = |token: &Token| match (&*token.key, &topics.leaders[..]) {
        ("leader", [leader]) if token.before == "the" => Some(leader.clone()),
        _ => token.name("node").or(token.name("owner")).map(String::from),
    };
    let is_part = |token: &&Token| node(token).is_some() || token.key == "node";
    let mut down = Vec::new();
    for at in (0..tokens.len()).rev() {
        let (start, end) = match tokens.get(at).map(|it| &*it.key) {
            Some("down") => {
                let start = at - tokens[..at].iter().rev().take_while(is_part).count();
                (start - usize::from(start > 0 && tokens[start - 1].key == "if"), at + 1)
            }
            Some("without") => {
                let is_clause = |token: &&Token| is_part(token) || token.key == "vote";
                (at, at + 1 + tokens[at + 1..].iter().take_while(is_clause).count())
            }
            _ => continue,
        };
        if tokens[start..end].iter().any(|it| node(it).is_some()) {
            down.extend(tokens.drain(start..end).filter_map(|it| node(&it)));
        }
    }
    topics.nodes.iter().filter(|it| down.contains(it)).cloned().collect()
}

/// Works out from the order of the words whether a node votes, gets a vote or owns an entry.
fn assign_roles(tokens: &mut [Token], topics: &Topics) {
    let is_node = |it: &Token| it.name("node").or(it.name("owner")).is_some();
    // In "for server 2", the preposition comes before another token.
    for at in 1..tokens.len() {
        if tokens[at - 1].key == "node" && is_node(&tokens[at]) && tokens[at].before != "of" {
            tokens[at].before = tokens[at - 1].before.clone();
        }
    }
    let parties = tokens.iter().filter(|it| is_node(it) || it.key == "who").count();
    // In "can S2 win with S3's vote", the vote is only a means.
    let is_means = tokens.iter().any(|it| it.before == "with" && is_node(it));
    let is_ballot = has(tokens, "vote") && parties >= 2 && !has(tokens, "majority") && !is_means;
    let is_voter =
        |it: &Token| it.name("owner").is_some() || matches!(&*it.before, "from" | "by" | "of");
    let receives = has(tokens, "get") || tokens.iter().any(|it| is_node(it) && is_voter(it));
    let is_about_entry =
        has(tokens, "entry") || tokens.iter().any(|it| it.name("command").is_some());
    let (loses, steps_down) = (has(tokens, "lost"), has(tokens, "stepdown"));
    let has_node = tokens.iter().any(is_node);
    for token in tokens.iter_mut() {
        let name = token.name("node").or(token.name("owner")).map(String::from);
        token.key = match (name, &topics.leaders[..]) {
            (Some(name), _) if is_ballot && is_voter(token) => format!("node:{name}"),
            (Some(name), _)
                if is_ballot && (receives || matches!(&*token.before, "for" | "to")) =>
            {
                format!("for:{name}")
            }
            (Some(name), _)
                if is_about_entry
                    && (loses && token.before == "can"
                        || matches!(&*token.before, "on" | "in" | "of" | "from" | "at")) =>
            {
                format!("owner:{name}")
            }
            (None, [leader]) if token.key == "leader" && steps_down && !has_node => {
                format!("node:{leader}")
            }
            _ => continue,
        };
    }
    let owner = tokens.iter().find_map(|it| it.name("owner"));
    let log = topics.nodes.iter().zip(&topics.logs).find(|(name, _)| Some(name.as_str()) == owner);
    if let Some(last) = log.and_then(|(_, log)| log.last())
        && let Some(token) = tokens.iter_mut().find(|it| it.key == "last")
    {
        token.key = format!("index:{}", last.index);
    }
}

/// Says why the words are not a question, if the list cannot show that.
fn note(tokens: &[Token], fits: &[Fit], has_premise: bool, topics: &Topics) -> String {
    let extra = fits.first().map_or(&[][..], |it| &it.extra);
    let mut indexes = tokens.iter().filter_map(|it| it.name("index")?.parse::<u64>().ok());
    let absent = indexes.find(|index| topics.entries.iter().all(|it| it.index != *index));
    let is_election = |it: &Fit| it.question.predicate == Predicate::EverLead;
    let is_opposite = |it: &Fit| {
        it.question.predicate == Predicate::Lost
            && it.missing == 0
            && it.question.subject.entry().is_some()
            && !has(tokens, "lost")
    };

    if let Some(name) = tokens.iter().find(|it| it.key == "name") {
        let name = &name.typed;
        match topics.protocol.proposals {
            Some(_) => {
                tr!("No node has proposed or accepted “{name}”.", name)
            }
            None => {
                let nodes = and_list(&topics.nodes);
                tr!("No node or entry is called “{name}”. The nodes are {nodes}.", name, nodes)
            }
        }
    } else if let Some(index) = absent {
        tr!("No log has entry {index}.", index)
    } else if fits.first().is_some_and(is_opposite) {
        tr!("An entry is committed, and safe to apply, only if it cannot be lost.").into()
    } else if extra.iter().any(|it| matches!(&*it.key, "not" | "sure" | "fact")) {
        tr!("The search tells only what can happen. Something is guaranteed if its opposite cannot happen.").into()
    } else if fits.len() > 1 && fits.iter().any(is_election) {
        tr!("A node that cannot win the next election may still win a later one.").into()
    } else if has_premise {
        tr!("The search can assume that a node crashes now and stays down.").into()
    } else {
        String::new()
    }
}
