//! The statements `picture`, `name` and `group`.

mod removal;

use crate::support::scenarios::{manual_figures, open, open_inline, try_open};
use quorarium_core::scenario::drawing::PictureKind::{Full, Plain, SpaceTime};
use quorarium_core::scenario::presets;
use quorarium_core::session::opening::open::open_scenario;
use quorarium_engine::translation::{fill as fill_in, in_english};

#[test]
fn each_error_names_its_line_and_an_accepted_form() {
    let setup = "cluster raft 5\nname A=etcd-0 B=backup\ngroup \"Dublin\" D E\n";
    for (lines, expected) in [
        ("crash \"Dublin\"", "\"Dublin\" is a group: write `crash D E`"),
        ("partition Dublin", "\"Dublin\" is a group: write `partition D E`"),
        ("crash etcd-0", "etcd-0 is a display name: write `crash A`"),
        ("crash backup", "backup is a display name: write `crash B`"),
        ("cut etcd-0->C", "write `cut A->C`"),
        ("name F=x", "there is no node or client F"),
        ("name C=etcd-0", "A is already called etcd-0"),
        ("name A=other", "A is already called etcd-0"),
        ("name C=D", "D already stands for a node"),
        ("name c1=API server", "c1=\"API server\""),
        ("name C=twenty-one-characters", "use at most 20 characters"),
        ("group Paris C D", "D is already in \"Dublin\""),
        ("group Paris", "use up to three groups, each with a node"),
        ("group a A\ngroup b B\ngroup c C", "use up to three groups"),
        ("group New York A", "put a label with spaces in quotes"),
        (
            "picture plain with log",
            "unknown part \"log\": use one of clients, roles, logs, terms, indexes, timers, heartbeats",
        ),
        ("picture simple", "use plain, space-time, history or full"),
        ("timeout A\ngroup Paris A", "must come before the first action"),
    ] {
        let error = open_scenario(&format!("{setup}{lines}")).err().expect(lines);
        assert!(error.message.contains(expected), "{lines}: {error}");
        assert_eq!(error.line as usize, 3 + lines.lines().count(), "{lines}");
    }

    for other in ["compare raft 3", "cluster raft 3\nmeasure latency"] {
        let error = open_scenario(&format!("{other}\npicture plain")).err().expect(other);
        assert!(error.message.starts_with("`picture` needs a single cluster"), "{error}");
    }
}

#[test]
fn a_later_picture_applies_from_the_preceding_caption_on() {
    let mut session = open_inline(
        "cluster raft 3; name A=one; note First.; timeout A; note Second.; settle; picture full; note Third.; note Fourth.; picture space-time",
    );
    assert_eq!([0, 1].map(|step| session.at_step(step, |it| it.picture(None).kind)), [Plain, Full]);
    assert_eq!(["Third.", "Fourth."].map(|it| session.picture(Some(it)).kind), [Full, SpaceTime]);
    assert_eq!(open("cluster raft 3").picture(None).kind, Full);
}

#[test]
fn sentences_use_display_names_and_keep_their_articles() {
    let session = open_inline(
        "cluster raft 3; name A = “the first”, B=etcd-1 # Two of them; timeout A; settle",
    );
    let sentence = || fill_in("A majority is {nodes}, with {entry}.", &[&"A, B and C", &"x←A"]);
    let plain = sentence();
    {
        let _names = session.use_display_names();
        assert_eq!(sentence(), "A majority is the first, etcd-1 and C, with x←A.");
        assert!(session.scene().headline.contains("the first"));
        assert!(session.tell(1, 1)[0].says.contains("the first"));
        assert_eq!(in_english(sentence), plain);
    }
    assert_eq!(sentence(), plain);
}

#[test]
fn an_exported_figure_keeps_its_statements() {
    let added = "cluster raft 3\nname D=new\ngroup Paris D\ntimeout A\nsettle\nadd D\npicture full";
    for text in manual_figures().iter().map(String::as_str).chain([added]) {
        let session = open(text);
        let copy = open(&session.to_whole_scenario());
        assert_eq!(copy.annotations(), session.annotations());
    }
}

#[test]
#[ignore = "takes long: cargo xtask test --only slow"]
fn the_statements_change_no_step_of_a_built_in_scenario() {
    for preset in presets::all() {
        let session = try_open(preset.text).expect(preset.name);
        let node = &session.scene().nodes[0].name;
        let text = format!(
            "picture plain with terms\nname {node}=first c1=Ann\ngroup Rack {node}\n{}",
            preset.text
        );

        // The page takes its steps while the names are in use.
        let _names = open(&text).use_display_names();
        let drawn = open(&text);
        assert!(drawn.has_run_of(&session), "{}", preset.name);
        assert_eq!(drawn.fingerprint(), session.fingerprint(), "{}", preset.name);
    }
}
