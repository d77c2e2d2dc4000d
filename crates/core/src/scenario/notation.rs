//! The spellings in a condition whose meaning depends on the cluster: `3` for the node S3, `3.1`
//! for the ballot 3.S1, `0x100000009` for the zxid 1.9, and a protocol's other words for its nodes
//! and messages.

use super::condition::{Condition, Expr, Literal, Operator, Path};
use super::evaluate::Facts;
use super::vocabulary::{HEARD, TIMER};
use quorarium_engine::protocol::cluster::numbered_name;
use quorarium_engine::protocol::domain::{Domain, Numbering, parse_zxid};

impl Condition {
    /// The same condition with its nodes, ballots and zxids written as the variables hold them.
    pub(crate) fn as_meant(&self, facts: &dyn Facts) -> Condition {
        let mut meant = self.clone();
        meant.respell(facts, false);
        meant
    }

    fn respell(&mut self, facts: &dyn Facts, in_count: bool) {
        if let Some(standard) = standard_comparison(self, facts) {
            *self = standard;
        }
        match self {
            Condition::And(parts) | Condition::Or(parts) => {
                parts.iter_mut().for_each(|part| part.respell(facts, in_count))
            }
            Condition::Not(part) => part.respell(facts, in_count),
            Condition::Compare { left, right, .. } => {
                left.respell(None, facts, in_count);
                right.respell(Some(left), facts, in_count);
            }
            Condition::Truth(term) => term.respell(None, facts, in_count),
            Condition::Cited(_) => {}
        }
    }
}

impl Expr {
    /// The right side of a comparison is respelled with its left one in view.
    fn respell(&mut self, left: Option<&Expr>, facts: &dyn Facts, in_count: bool) {
        match self {
            Expr::Count(counted) => counted.respell(facts, true),
            // Inside `count`, a word such as `primary` is first of all each node's own variable.
            Expr::Path(path) if in_count && facts.variable_names().contains(&path.head.name) => {}
            Expr::Path(path) => {
                let standard = with_standard_message(path, facts)
                    .or_else(|| with_standard_node(path, left, facts));
                if let Some(standard) = standard {
                    *path = standard;
                }
            }
            Expr::Holds(_) | Expr::Literal(_) | Expr::List(_) => {}
        }
    }
}

/// `C1.decision` for `coordinator.decision`, or `None` if the path does not start with a role.
pub(super) fn with_standard_node(
    path: &Path,
    left: Option<&Expr>,
    facts: &dyn Facts,
) -> Option<Path> {
    let name = facts.node_meant(&path.head.name).filter(|_| path.head.index.is_none())?;

    // A word on the right is a value, as in `role = primary`, unless the left side holds a node.
    if path.tail.is_empty() && left.is_some_and(|left| !holds_nodes(left, facts)) {
        return None;
    }

    let mut standard = path.clone();
    standard.head.name = name;
    Some(standard)
}

fn holds_nodes(term: &Expr, facts: &dyn Facts) -> bool {
    let Expr::Path(path) = term else { return false };
    let last = path.tail.last().unwrap_or(&path.head);
    !has_data(path) && matches!(facts.domain(&last.name), Some(Domain::Node | Domain::Nodes))
}

/// `sent.PrePrepare` for `sent.PRE-PREPARE`, or `None` if the path has no such spelling.
pub(super) fn with_standard_message(path: &Path, facts: &dyn Facts) -> Option<Path> {
    if !matches!(&*path.head.name, "sent" | "delivered") {
        return None;
    }
    let typed = path.head.index.as_ref().or(path.tail.first().map(|it| &it.name))?;
    let kind = facts.message_meant(typed)?.to_string();

    let mut standard = path.clone();
    match &mut standard.head.index {
        Some(index) => *index = kind,
        None => standard.tail[0].name = kind,
    }
    Some(standard)
}

/// A comparison in its standard spelling, or `None` if it already has that.
pub(super) fn standard_comparison(condition: &Condition, facts: &dyn Facts) -> Option<Condition> {
    let Condition::Compare { left, operator, right } = condition else { return None };
    let side = |side, other| standard_side(side, *operator, other, facts);
    let (left, right) = match side(left, right) {
        Some(left) => (left, right.clone()),
        None => side(right, left).map(|right| (left.clone(), right))?,
    };
    // A side that has become a variable can give the other side its meaning.
    let changed = Condition::Compare { left, operator: *operator, right };
    standard_comparison(&changed, facts).or(Some(changed))
}

fn standard_side(side: &Expr, operator: Operator, other: &Expr, facts: &dyn Facts) -> Option<Expr> {
    match side {
        Expr::Literal(literal) if is_numeric(literal) => {
            let text = numbered_path(&literal.text, other, facts)
                .or_else(|| standard_value(&literal.text, operator, other, facts))?;
            let literal = || Expr::Literal(Literal { text: text.clone(), quoted: false });
            Some(Path::of(&text).map_or_else(literal, Expr::Path))
        }
        Expr::Path(path) => {
            let last = path.tail.last().unwrap_or(&path.head);
            let index = last.index.as_ref().filter(|_| !has_data(path))?;
            let key = facts
                .domain(&last.name)
                .filter(|it| *it == Domain::ByNode)
                .and_then(|_| node(index, facts))?;
            let mut path = path.clone();
            path.tail.last_mut().unwrap_or(&mut path.head).index = Some(key);
            Some(Expr::Path(path))
        }
        Expr::List(items) => {
            let standard = |item: &Literal| {
                let text =
                    is_numeric(item).then(|| standard_value(&item.text, operator, other, facts))?;
                Some(Literal { text: text?, quoted: false })
            };
            items.iter().find_map(standard)?;
            Some(Expr::List(items.iter().map(|it| standard(it).unwrap_or(it.clone())).collect()))
        }
        _ => None,
    }
}

fn is_numeric(literal: &Literal) -> bool {
    !literal.quoted && literal.text.starts_with(|first: char| first.is_ascii_digit())
}

/// The name of the node that a number stands for, if the cluster has it.
fn node(number: &str, facts: &dyn Facts) -> Option<String> {
    numbered_name(number).filter(|name| facts.borrowed_names().contains(name))
}

/// `S2.role` for `2.role`, unless that is a ballot, or is compared with a client's data.
fn numbered_path(text: &str, other: &Expr, facts: &dyn Facts) -> Option<String> {
    let (number, rest) = text.split_once('.')?;
    let text = format!("{}.{rest}", node(number, facts)?);
    let variable = Path::of(&text)?.tail.first()?.name.clone();
    let is_data = matches!(other, Expr::Path(path) if has_data(path)) && variable != "state";
    // Opposite a value, this side can only be a variable, even a misspelled one.
    let is_variable = matches!(other, Expr::Literal(_) | Expr::List(_))
        || variable == TIMER
        || facts.variable_names().contains(&variable);
    (is_variable && !is_data && !facts.borrowed_names().contains(&variable)).then_some(text)
}

fn has_data(path: &Path) -> bool {
    let mut names = [&path.head].into_iter().chain(&path.tail).map(|it| &*it.name);
    names.any(|name| matches!(name, "state" | HEARD | "chosen" | "committed"))
}

/// A value in the form that the variable on the other side holds, or `None` if it already has that form.
fn standard_value(
    text: &str,
    operator: Operator,
    other: &Expr,
    facts: &dyn Facts,
) -> Option<String> {
    let Expr::Path(path) = other else { return None };
    let last = path.tail.last().unwrap_or(&path.head);
    let (numbering, is_list) = match facts.domain(&last.name).filter(|_| !has_data(path))? {
        Domain::Node if operator == Operator::Contains => return None,
        Domain::Node | Domain::Nodes => return node(text, facts),
        Domain::Number(numbering) | Domain::Entry(numbering) => (numbering, false),
        Domain::Entries(numbering) => (numbering, last.index.is_none()),
        _ => return None,
    };
    let (number, command) = text.split_at(text.find(':').unwrap_or(text.len()));
    let standard = match (numbering, number.split_once('.')) {
        // Within a single word, `contains` looks for a substring.
        _ if operator == Operator::Contains && !is_list => return None,
        (Numbering::Ballot, Some((round, name))) => format!("{round}.{}", node(name, facts)?),
        (Numbering::Zxid, None) => {
            let (epoch, counter) = parse_zxid(number).ok()?;
            format!("{epoch}.{counter}")
        }
        _ => return None,
    };
    Some(standard + command)
}
