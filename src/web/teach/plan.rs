//! A plan for one class on Paxos and Raft, made of lectures, parts of lessons, a challenge and a worksheet.

use quorarium_engine::translation::msg;

/// What the class does next.
pub struct Item {
    pub minutes: usize,
    pub kind: &'static str,
    pub title: &'static str,
    /// Its address. All but the worksheet's open in presenter mode.
    pub address: &'static str,
}

const LECTURE: &str = msg!("Lecture");
const PROOF: &str = msg!("Proof");

pub const ITEMS: [Item; 7] = [
    Item {
        minutes: 15,
        kind: LECTURE,
        title: msg!("Paxos: choosing one value"),
        address: "#/lab/paxos?scenario=lecture&present=1",
    },
    Item {
        minutes: 10,
        kind: PROOF,
        title: msg!("A chosen value stays chosen"),
        address: "#/learn/paxos-keep-the-value/4?present=1",
    },
    Item {
        minutes: 15,
        kind: LECTURE,
        title: msg!("Raft: leader election"),
        address: "#/lab/raft?scenario=lecture-elections&present=1",
    },
    Item {
        minutes: 15,
        kind: LECTURE,
        title: msg!("Raft: log replication and safety"),
        address: "#/lab/raft?scenario=lecture-replication&present=1",
    },
    Item {
        minutes: 10,
        kind: PROOF,
        title: msg!("Leader Completeness"),
        address: "#/learn/raft-figure-8/6?present=1",
    },
    Item {
        minutes: 5,
        kind: msg!("Challenge"),
        title: msg!("Lose a confirmed write"),
        address: "#/learn/raft-challenges/4?present=1",
    },
    Item {
        minutes: 5,
        kind: msg!("Worksheet"),
        title: msg!("Start it in class, and finish it at home"),
        address: "#/teach/worksheets?topics=paxos-propose,paxos-chosen,raft-election,raft-commit&count=4",
    },
];

/// The length of the class.
pub fn minutes() -> usize {
    ITEMS.iter().map(|item| item.minutes).sum()
}

#[cfg(test)]
mod tests {
    use super::super::choices::Choices;
    use super::super::outline;
    use super::*;
    use quorarium_core::lesson::course::{CHALLENGES, FILES};
    use quorarium_core::link::Query;
    use quorarium_core::scenario::presets;

    #[test]
    fn the_plan_fills_75_minutes_and_every_link_leads_to_what_it_names() {
        assert_eq!(minutes(), 75);
        for Item { minutes, kind, title, address } in ITEMS {
            let (path, query) = Query::split(address);
            match Vec::from_iter(path.split('/').skip(1))[..] {
                ["lab", protocol] => {
                    let name = query.get("scenario").unwrap().value().unwrap();
                    let lecture = presets::named(protocol, &name).unwrap();
                    assert_eq!((&*lecture.title(), outline::minutes(lecture)), (title, minutes));
                }
                ["learn", lesson, part] if kind == PROOF => {
                    let (_, text) =
                        FILES.iter().find(|(name, _)| *name == format!("{lesson}.md")).unwrap();
                    let part = text.split("\n## ").nth(part.parse().unwrap()).unwrap();
                    assert!(part.contains("\n5. "), "{address} has no proof");
                }
                ["learn", ..] => {
                    let challenge = CHALLENGES.iter().find(|challenge| challenge.address() == path);
                    assert_eq!(challenge.unwrap().title, title);
                }
                _ => {
                    let (choices, problems) = Choices::open(&query, 1);
                    assert_eq!((choices.topics.len(), problems), (4, Vec::new()));
                }
            }
        }
    }
}
