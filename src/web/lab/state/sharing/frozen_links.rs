//! Opens every link to a lab that e84b297b and later releases recorded. The browser tests open only a
//! sample of them, but they also cover the comparisons and the answers to questions.

use super::ScenarioText;
use crate::web::lab::state::reader::moves::rest_at;
use crate::web::lab::state::{LabState, open_session};
use miniz_oxide::inflate::decompress_to_vec;
use quorarium_core::link::figure::RestingStop;
use quorarium_core::link::{Link, QUESTION_PARAMETERS, Query, Source};
use quorarium_core::scenario::presets;
use quorarium_core::session::past::bookmark::Bookmark;
use serde_json::{Value, json};

/// Opens the part of an address that follows `#/lab/`, and returns the lab with the link's text.
fn open(address: &str) -> (LabState, ScenarioText) {
    let (protocol, mut query) = Query::split(address);
    // The page takes these parameters itself, before it opens the link.
    query.take(&|parameter| {
        parameter.name() == "picture" || QUESTION_PARAMETERS.contains(&parameter.name())
    });
    let stop = query.take_value(RestingStop::PARAMETER, RestingStop::parse);
    let (link, problems) = Link::parse(&query.to_string());

    let text = match &link.source {
        Some(Source::Packed(bytes)) => {
            ScenarioText::Packed(String::from_utf8(decompress_to_vec(bytes).unwrap()).unwrap())
        }
        Some(Source::Named(name)) => {
            let preset = presets::named(protocol, name).expect(address);
            ScenarioText::Preset(name.clone(), preset.text.to_string())
        }
        _ => panic!("{address} has no scenario: {problems:?}"),
    };

    let mut lab = LabState::new(open_session("cluster raft 3\n").unwrap());
    lab.open_text(&text, &link, problems);
    if let Some(stop) = stop {
        rest_at(&mut lab, stop);
    }
    (lab, text)
}

/// Checks each link to a lab among a release's samples, and returns their number.
fn open_lab_links(release: &str) -> usize {
    let text = std::fs::read_to_string(format!("tests/data/frozen/links-{release}.json"));
    let sample: Value = serde_json::from_str(&text.unwrap()).unwrap();
    let mut opened = 0;

    for link in sample["links"].as_array().unwrap() {
        let fragment = link["fragment"].as_str().unwrap();
        let Some(address) = fragment.strip_prefix("#/lab/") else { continue };
        // A trace's story runs a recording, which only the browser tests load.
        if address.starts_with("custom?") {
            continue;
        }
        let (lab, text) = open(address);
        let session = lab.run.session();

        // A state that differs from the link's fingerprint would appear in the notice.
        let mut seen = json!({
            "notice": lab.sharing.notice,
            "step": session.position(),
            // The sample has the end of the slider, which is 1 for an empty run.
            "last": session.last_step().max(1),
            "branch": Bookmark::of(session).branch,
            "view": lab.view_options.view.name(),
        });
        // Only e84b297b recorded the text of its links.
        if release == "e84b297b" {
            seen["scenario"] = json!(matches!(text, ScenarioText::Packed(_)).then(|| text.words()));
        }
        for (field, value) in seen.as_object().unwrap() {
            assert_eq!(value, &link["showed"][field], "{}: {field}", link["name"]);
        }
        opened += 1;
    }

    opened
}

#[test]
fn every_lab_link_of_e84b297b_opens_at_its_state() {
    assert_eq!(open_lab_links("e84b297b"), 29);
}

#[test]
fn every_lab_link_of_a0462045_opens_at_its_state() {
    assert_eq!(open_lab_links("a0462045"), 18);
}

#[test]
fn every_lab_link_of_3de75edd_opens_at_its_state() {
    assert_eq!(open_lab_links("3de75edd"), 18);
}

#[test]
fn every_lab_link_of_e58df450_opens_at_its_state() {
    assert_eq!(open_lab_links("e58df450"), 8);
}

#[test]
fn every_lab_link_of_90e6035b_opens_at_its_state() {
    assert_eq!(open_lab_links("90e6035b"), 9);
}
