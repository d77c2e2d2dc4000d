//! Every picture has its styles, on the screen and on paper. Without them, the browser fills a shape with black.

use quorarium_core::link::Link;
use quorarium_core::scenario::presets::LECTURES;
use serde_json::json;
use thirtyfour::prelude::*;

use crate::harness::Browser;
use crate::page::Page;

/// Each kind of page and of picture, with a selector for a part of that picture.
const PLACES: [(&str, &str); 21] = [
    ("", ".stage .node"),
    ("#/lab/raft?scenario=figure-8&k=56", ".stage .cell"),
    ("#/lab/raft?scenario=figure-8&k=56&v=space-time", ".lifeline"),
    ("#/lab/paxos?scenario=lecture&k=12", ".simple"),
    ("#/lab/raft?scenario=lecture-replication&present=1", ".simple"),
    ("#/lab/kubernetes", ".stage .node"),
    ("#/lab/zookeeper", ".stage .node"),
    ("#/embed/zab?scenario=lecture", ".simple"),
    ("#/learn/raft-figure-8/2", ".simple"),
    ("#/learn/raft-figure-8/2?present=1", ".node"),
    ("#/learn/linearizability/2?stop=3", ".client-history svg"),
    ("#/learn/multi-raft-tikv/2", ".fleet"),
    ("#/embed/learn/raft-replication/2", ".simple"),
    ("#/multi-raft?scenario=losing-a-store&k=9000000", ".fleet"),
    ("#/compare/half-finished-write", ".runs .run"),
    ("#/speed/slow-follower", ".plot .run"),
    ("#/find/raft?rule=raft.votes-of-this-term&guess=0&k=3", ".on .parts"),
    ("#/find/adversary?k=30", ".chart .drawn svg"),
    ("#/practice/raft-election?seed=7", ".part .entry"),
    ("#/write/fix-raft/3?k=3", ".stage .node"),
    ("#/teach", "main svg"),
];

/// The pages that are written at build time.
const STATIC_PAGES: [&str; 2] = ["learn/raft-figure-8/", "learn/lectures/quorum-register/"];

/// The tag and the classes of each shape that is painted in the browser's default black. Only a QR code is black on purpose.
const UNSTYLED: &str = "return [...document.querySelectorAll('svg :is(rect, circle, ellipse, path, polygon, polyline)')]
    .filter(shape => {
        const { width, height } = shape.getBoundingClientRect();
        const { fill, fillOpacity, color } = getComputedStyle(shape);
        const isBlack = fill === 'rgb(0, 0, 0)' && fillOpacity !== '0' && color !== fill;
        return isBlack && width > 2 && height > 2 && !shape.closest('.qr, mask, clipPath, defs');
    })
    .map(shape => shape.tagName + '.' + shape.getAttribute('class'))";

const FORGET_PLAIN_STYLES: &str = "for (const sheet of document.styleSheets)
    for (let index = sheet.cssRules.length; index--;)
        if (sheet.cssRules[index].selectorText?.includes('.simple')) sheet.deleteRule(index)";

impl Page {
    async fn unstyled_shapes(&self) -> WebDriverResult<Vec<String>> {
        let mut shapes = Vec::new();
        for media in ["print", ""] {
            self.devtools("Emulation.setEmulatedMedia", json!({ "media": media })).await?;
            shapes.extend(self.evaluate(UNSTYLED).await?.convert::<Vec<String>>()?);
        }
        Ok(shapes)
    }

    async fn assert_styled(&self, address: &str, part: &str) -> WebDriverResult<()> {
        self.until(&format!("{part} in {address}"), &format!("document.querySelector('{part}')"))
            .await?;
        assert_eq!(self.unstyled_shapes().await?, Vec::<String>::new(), "{address}");
        Ok(())
    }
}

#[test]
fn no_page_draws_an_unstyled_picture_on_screen_or_on_paper() {
    let Some(browser) = Browser::open() else { return };
    let history = Link::packed(
        "cluster register 3\nrequest x=1 to A\nsettle\nnote A write.\npicture history",
    );
    let mut places = PLACES.map(|(address, part)| (address.to_string(), part)).to_vec();
    places.push((history.query().address("#/lab/register"), ".call-bar"));
    for (lecture, slides) in LECTURES.iter().zip([0, 1].into_iter().cycle()) {
        let story = format!("lab={}&scenario={}", lecture.protocol, lecture.name);
        places.push((format!("#/teach/handout?{story}&slides={slides}"), ".printed .simple"));
    }

    browser.run(async |page| {
        // Each place is loaded afresh, so that it cannot borrow the styles of an earlier one.
        for (address, part) in &places {
            page.open(address).await?;
            page.assert_styled(address, part).await?;
        }

        // The last handout shows that the check can fail.
        page.evaluate(FORGET_PLAIN_STYLES).await?;
        assert_ne!(page.unstyled_shapes().await?, Vec::<String>::new());

        for path in STATIC_PAGES {
            page.goto(format!("{}{path}", page.base())).await?;
            page.assert_styled(path, "svg .node").await?;
        }
        Ok(())
    });
}
