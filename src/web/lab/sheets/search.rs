//! Search: lessons, labs, accidents, terms and events of the present branch, by the words with which people ask.

use crate::catalog;
use crate::lesson::course::{ABOUT, ASKED, TERMS, headword, lessons};
use crate::presets::PRESETS;
use crate::web::lab::sharing::search::SEARCHED_MAX;
use crate::web::lab::state::LabState;
use yew::prelude::*;

/// The most events that are listed.
const LISTED: usize = 40;

/// Systems that people search for, with the protocol that each runs, or one close to it.
const SYSTEMS: [(&str, &str); 5] = [
    ("raft", "etcd, Kubernetes, Consul, CockroachDB, TiKV, Kafka"),
    ("zab", "ZooKeeper"),
    ("zookeeper", "Locks, fencing, service discovery"),
    ("multi-paxos", "Chubby, Spanner"),
    ("paxos", "Paxos made simple"),
];

/// True if a text has a word that begins with each word of a query; a plural finds its singular.
fn finds(query: &str, text: &str) -> bool {
    let words = |text: &str| -> Vec<String> {
        let text = text.to_lowercase();
        text.split(|c: char| !c.is_alphanumeric()).map(str::to_string).collect()
    };
    let text = words(text);
    let has = |word: &String| {
        let stem = if word.len() > 3 { word.trim_end_matches('s') } else { word };
        text.iter().any(|it| it.starts_with(stem))
    };
    words(query).iter().all(has)
}

/// The field and the results.
pub fn search(state: &LabState) -> Html {
    html! {
        <>
            <label class="find">
                <span class="sr">{ "Search lessons, labs, scenarios, terms and events" }</span>
                <input type="search" class="field" placeholder="For example: leader dies" autocomplete="off" data-do="task find {}" />
            </label>
            if !state.sharing.search.query.trim().is_empty() { { found(state) } }
        </>
    }
}

fn found(state: &LabState) -> Html {
    let query = state.sharing.search.query.trim().to_lowercase();
    let has = |text: &str| text.to_lowercase().contains(&query);
    let way = |address: String, name: &str, says: &str| {
        html! {
            <li><a href={address} data-do="close"><b>{ name.to_string() }</b><span>{ says.to_string() }</span></a></li>
        }
    };
    let about = lessons().zip(ABOUT).zip(ASKED);
    let lessons = about
        .filter(|((entry, about), asked)| {
            finds(&query, &format!("{} {about} {asked}", entry.title))
        })
        .map(|((entry, about), _)| way(format!("#/learn/{}", entry.id), entry.title, about));
    let lessons: Vec<Html> = lessons.collect();
    let labs = catalog::entries().filter_map(|entry| {
        let (_, systems) =
            SYSTEMS.iter().find(|(name, _)| *name == entry.name).unwrap_or(&("", ""));
        let is_found = finds(&query, &format!("{} {} {systems}", entry.title, entry.name));
        is_found.then(|| way(format!("#/lab/{}", entry.name), entry.title, "Lab"))
    });
    let presets = PRESETS.iter().filter(|preset| finds(&query, preset.text));
    let presets = presets.map(|preset| {
        let address = format!("#/lab/{}?scenario={}", preset.protocol, preset.name);
        way(address, &preset.title(), &preset.about())
    });
    let speed = finds(&query, "speed performance latency throughput benchmark experiment regions");
    let speed = speed.then(|| way("#/speed".to_string(), "Performance", "Experiments"));
    let find = finds(&query, "find a bug rule off model checker explore adversary flp");
    let find = find.then(|| {
        way(
            "#/find".to_string(),
            "Find a bug",
            "Turn off one rule and find a minimal counterexample.",
        )
    });
    let places: Vec<Html> = labs.chain(speed).chain(find).chain(presets).collect();
    let terms: Vec<_> = TERMS.iter().filter(|(name, _)| finds(&query, name)).collect();
    let index = &state.sharing.search;
    let events: Vec<_> = index.lines.iter().filter(|(_, says)| has(says)).collect();
    let says = match events.len() {
        0 if !index.is_whole => "Searching events…".to_string(),
        0 => "No matching events.".to_string(),
        1 => "1 event".to_string(),
        many if many > LISTED => format!("{many} events (showing the first {LISTED})"),
        many => format!("{many} events"),
    };
    html! {
        <>
            if !lessons.is_empty() {
                <h3>{ "Lessons" }</h3>
                <ul class="presets">{ for lessons }</ul>
            }
            if !terms.is_empty() {
                <h3>{ "Glossary" }</h3>
                <dl class="terms">
                    { for terms.iter().map(|(name, says)| html! { <><dt>{ headword(name) }</dt><dd>{ *says }</dd></> }) }
                </dl>
            }
            if !places.is_empty() {
                <h3>{ "Labs and scenarios" }</h3>
                <ul class="presets">{ for places }</ul>
            }
            <h3>{ "Events" }</h3>
            <p class="dim" role="status">{ says }</p>
            <ol class="found">
                { for events.iter().take(LISTED).map(|(step, says)| html! {
                    <li>
                        <button type="button" class="ev" data-do={format!("seek {step}")}>
                            <span class="no">{ *step }</span><span class="what">{ says }</span>
                        </button>
                    </li>
                }) }
            </ol>
            if state.run.shown.last_step > SEARCHED_MAX {
                <p class="dim">{ format!("Only the first {SEARCHED_MAX} of {} steps are searched.", state.run.shown.last_step) }</p>
            }
        </>
    }
}
