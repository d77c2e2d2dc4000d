//! The statements `picture`, `name` and `group`.

mod removal;

use crate::support::scenarios::{manual_figures, open, open_inline, try_open};
use quorarium::language::{fill_in, in_english};
use quorarium::presets;
use quorarium::scenario::drawing::PictureKind::{Full, Plain, SpaceTime};
use quorarium::scenario::picture_parts::Part;
use quorarium::session::open::open_scenario;
use quorarium::session::picture_form::{PictureForm, current_run};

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

#[test]
fn the_form_rewrites_only_the_lines_of_its_fields() {
    let story = "note One.\ntimeout A # Go\nnote Two.\npicture full\n";
    let text = format!("cluster raft 3\ngroup West C\nname c7=Ann\n{story}");
    let mut form = PictureForm::read(&text, &open(&text)).unwrap();
    form.choice.parts.set(Part::Clients, false);
    form.choice.parts.set(Part::Terms, true);
    form.rows[1].name = "the first".to_string();
    form.rows[1].group = Some("West".to_string());

    let setup = "picture plain with terms without clients\nname A=\"the first\"\nname c7=\"Ann\"\ngroup \"West\" C A";
    assert_eq!(form.write(), Ok(format!("cluster raft 3\n{setup}\n{story}")));
    form.rows[2].name = "the first".to_string();
    assert!(form.write().unwrap_err().starts_with("A is already called"));
}

fn form_of(text: &str) -> PictureForm {
    PictureForm::read(text, &open(text)).unwrap()
}

#[test]
fn the_form_has_a_caption_and_a_size_unless_they_would_ruin_the_run() {
    for (text, caption, size) in [
        ("cluster raft 3", Some(""), Some(3)),
        ("cluster raft 3\nstep 2\nnote Done.\n\n", Some("Done."), Some(3)),
        ("cluster raft 3 # Mine", None, None),
        ("cluster raft 3\nexpect leader = none", None, None),
        ("cluster raft 3\nstep 2\nbranch other at 1", None, None),
        ("cluster raft S1 S2 S3", Some(""), None),
        ("cluster raft 3\nnote Early.\nstep 2", None, None),
        ("cluster raft 3\nnote One.\nstep 2\nnote Two.", None, None),
    ] {
        let form = form_of(text);
        assert_eq!((form.caption.as_deref(), form.size()), (caption, size), "{text}");
    }
}

#[test]
fn every_offered_size_starts_a_new_run_that_keeps_the_remaining_names() {
    let mut form =
        form_of("cluster raft 5\nset machine etcd\nname A=one E=five\ncrash E\nnote Down.");
    form.resize(3).unwrap();
    let expected = "cluster raft 3\npicture plain\nname A=\"one\"\nset machine etcd\nnote Down.\n";
    assert_eq!(form.write().as_deref(), Ok(expected));

    for entry in quorarium::catalog::entries() {
        let fresh = form_of(&quorarium::session::reader::fresh_text(entry.name, 7, &[]));
        assert!(fresh.sizes.contains(&fresh.size().unwrap()), "{}", entry.name);
        for size in &fresh.sizes {
            let mut form = fresh.clone();
            let written = form.resize(*size).and_then(|()| form.write());
            assert!(written.is_ok(), "{} {size}: {written:?}", entry.name);
        }
    }
}

#[test]
fn a_run_from_the_preview_gets_the_fields_of_the_form() {
    let text = "cluster etcd 3\nname A=one\ngroup West A\ntimeout A\nsettle\nnote A zone fails.\n";
    let mut form = form_of(text);
    let mut preview = open(&format!("{text}branch other at 3\ncrash A\nrun 1s\n"));
    let end = preview.fingerprint();
    preview.seek(1);

    form.replace_run(&current_run(&preview.to_whole_scenario()).unwrap()).unwrap();
    let written = form.write().unwrap();

    assert_eq!(open(&written).fingerprint(), end);
    assert!(written.ends_with("note A zone fails.\n") && !written.contains("branch"), "{written}");
    for once in ["note ", "name ", "group "] {
        assert_eq!(written.matches(once).count(), 1, "{written}");
    }
}

#[test]
fn a_caption_is_kept_as_it_was_typed() {
    for caption in ["Zone #1 fails", "\"Quoted\" & <b>", "a; b", "分区"] {
        let mut form = form_of("cluster raft 3");
        form.caption = Some(caption.to_string());
        assert_eq!(form_of(&form.write().unwrap()).caption.as_deref(), Some(caption));
    }
}
