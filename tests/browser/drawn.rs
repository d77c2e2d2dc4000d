//! The pictures of a lab are the same in every browser: each has to the letter the shapes that are computed here, since
//! nothing in them is placed by what a browser measures.

use quorarium_core::picture::layouts::{stage, timeline};
use quorarium_core::picture::markup::svg;
use quorarium_core::picture::parts::layout::Beside;
use quorarium_core::picture::parts::viewpoint::{Seen, StageParams};
use quorarium_core::picture::shown::ShownScene;
use quorarium_core::picture::{Form, Frame, Shape};
use quorarium_core::scenario::presets;
use quorarium_core::session::Session;
use quorarium_core::session::reporting::runner::end_of_scenario;
use thirtyfour::prelude::*;

use crate::lab_table::{LABS, in_labs};
use crate::page::Page;

/// The step that is looked at: in each preset there is something of everything by then.
const STEP: u64 = 20;

/// The size of a picture, and every element in it, a line each.
const ELEMENTS: &str = "
    const element = it => {
        const attributes = [...it.attributes].filter(({ name }) => name !== 'data-key');
        const text = it.tagName === 'text' ? it.textContent.slice(1) : '';
        return [
            [it.tagName, ...attributes.map(({ name, value }) => `${name}=${value}`).sort(), text].join(' | '),
            ...[...it.children].flatMap(element),
        ];
    };
    const size = ['width', 'height'].map(name => Number(picture.getAttribute(name)));
    return [size, [...picture.children].flatMap(element)];";

impl Page {
    async fn drawn(&self, picture: &str) -> WebDriverResult<(Frame, Vec<String>)> {
        let script = format!("const picture = document.querySelector('{picture}');{ELEMENTS}");
        let ([width, height], elements) = self.evaluate(&script).await?.convert()?;
        Ok((Frame { width, height }, elements))
    }
}

/// The same lines of shapes.
fn elements(shapes: &[Shape]) -> Vec<String> {
    let element = |shape: &Shape| {
        let mut attributes: Vec<String> =
            svg::attributes(shape).iter().map(|(name, value)| format!("{name}={value}")).collect();
        attributes.sort();
        let (text, parts) = match &shape.form {
            Form::Text { text, .. } => (text.as_str(), Vec::new()),
            Form::Group { parts } => ("", elements(parts)),
            _ => ("", Vec::new()),
        };
        let line = format!("{} | {} | {text}", svg::tag(&shape.form), attributes.join(" | "));
        [vec![line], parts].concat()
    };
    shapes.iter().flat_map(element).collect()
}

/// The pictures of a session in the sizes that they have on the page: the stage, what the nodes have, the timeline.
fn drawn_here(session: &Session, [on, beside, below]: [Frame; 3]) -> [Vec<String>; 3] {
    let (mut scene, before) = (session.shown_scene(), session.previous_scene().map(ShownScene::of));
    scene.spec.has_dials = !session.world().protocol().profile().dials.is_empty();
    let stage = stage::of(&scene);
    let look = StageParams { frame: on, clock: scene.now, selected: None, beside: Beside::All };
    let seen = Seen { selected: None, before: before.as_ref() };
    let layout = (stage.layout)(&scene, beside, Beside::All);
    let timeline = timeline::of_bar(session, &scene, &session.branches(), below.width);
    let logs = (stage.beside)(&scene, &layout, seen);
    let nodes = stage.picture(&scene, seen, look).split_off(logs.len());
    [nodes, logs, timeline.shapes].map(|shapes| elements(&shapes))
}

#[test]
fn pictures_are_the_same_in_every_browser() {
    in_labs(LABS.iter().filter(|lab| lab.preset.is_some()), async |page, lab| {
        page.emulate(&[("prefers-reduced-motion", "reduce")]).await?;
        let name = lab.preset.as_ref().expect("a preset").name;
        let preset = presets::named(lab.name, name).expect("its scenario");
        let mut session = end_of_scenario(preset.text, name).expect("it holds");
        session.seek(STEP);
        page.open(&format!("#/lab/{}?scenario={name}&k={STEP}", lab.name)).await?;
        page.show_lab_controls().await?;
        assert_eq!(page.fingerprint().await?, format!("{:016x}", session.fingerprint()));
        let pictures = [
            page.drawn(".stage > :first-child").await?,
            page.drawn(".stage > :last-child").await?,
            page.drawn(".timeline .track svg").await?,
        ];
        let here = drawn_here(&session, pictures.each_ref().map(|(frame, _)| *frame));
        for ((_, there), here) in pictures.iter().zip(&here) {
            assert!(!here.is_empty());
            let other = there.iter().zip(here).find(|(there, here)| there != here);
            assert_eq!((other, there.len()), (None, here.len()), "{name}, there and here");
        }
        Ok(())
    });
}
