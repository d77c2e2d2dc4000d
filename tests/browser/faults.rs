//! Every fault of the engine, by a press with the pointer, with the keyboard alone, and by its letter.
//! The state after it is the same each way, and the events name the fault.

use thirtyfour::prelude::*;

use crate::coverage::is_due;
use crate::fault_table::{Fault, FaultContext, OF_LINKS, OF_NODES, On};
use crate::lab_table::{LABS, Lab, in_every_lab, in_raft_lab, in_two_labs};
use crate::page::Page;

/// The first message that nothing covers and that shares its token with no other: its number, and its ends.
const CAPSULE: &str = "const caps = [...document.querySelectorAll('.stage .msg.cap')];
const way = cap => cap.ariaLabel.match(/from \\w+ to \\w+/)[0];
const company = cap => caps.filter(other => way(other) === way(cap)).length;
const cap = caps.toSorted((one, other) => company(one) - company(other)).find(cap => {
    const box = cap.querySelector('.bx').getBoundingClientRect();
    const at = document.elementFromPoint((box.left + box.right) / 2, (box.top + box.bottom) / 2);
    return at && cap.contains(at) && !cap.querySelector('.under');
});
return [cap.dataset.key.slice('message-'.length), way(cap)]";

/// A point of a link that no token covers. The middle comes first, because a cut link has its scissors there.
const FREE_POINT: &str = "const line = document.querySelector(`${arguments[0]} .hit`);
return [0.5, 0.3, 0.7, 0.15, 0.85]
    .map(share => line.getPointAtLength(share * line.getTotalLength()).matrixTransform(line.getScreenCTM()))
    .map(({ x, y }) => [Math.round(x), Math.round(y)])
    .find(([x, y]) => !document.elementFromPoint(x, y).closest('.msg'))";

/// The ways to cause a fault.
#[derive(Clone, Copy, Debug, PartialEq)]
enum Way {
    Pointer,
    Keyboard,
    Letter,
}

impl Page {
    /// The first node of a role: its place and its name.
    pub async fn node_of(&self, role: &str) -> WebDriverResult<(usize, String)> {
        let script = format!(
            "const all = [...document.querySelectorAll('.stage .node')].map(it => it.ariaLabel.split(', '));
            const place = all.findIndex(([, role]) => role === '{role}');
            return [place, all[place][0]]"
        );
        self.evaluate(&script).await?.convert()
    }

    /// Opens the lab again with its roles, and does what a fault needs before it.
    pub async fn before(&self, lab: &Lab, fault: &Fault) -> WebDriverResult<FaultContext> {
        lab.begin_again(self).await?;
        let role = match fault.on {
            On::Role(role) => role,
            _ => lab.role,
        };
        let (place, name) = self.node_of(role).await?;
        let Lab { link, stands, asks: [ask, _], .. } = *lab;
        let mut scene = FaultContext { place, name, link, ask, stands, ..FaultContext::default() };
        for action in fault.before {
            self.change(&scene.fill(action)).await?;
        }
        if fault.on == On::Message {
            [scene.message, scene.way] = self.evaluate(CAPSULE).await?.convert()?;
        }
        Ok(scene)
    }

    pub async fn go_to(&self, key: &str) -> WebDriverResult<()> {
        self.give_focus(".stage > :first-child [tabindex='0']").await?;
        let has_it = format!("document.activeElement.dataset.key === '{key}'");
        for _ in 0..60 {
            if self.is_true(&has_it).await? {
                return Ok(());
            }
            self.keys(Key::Right + "").await?;
        }
        panic!("the keyboard does not come to {key}")
    }

    /// Causes a fault, and returns the fingerprint after it.
    async fn suffer(&self, lab: &Lab, fault: &Fault, way: Way) -> WebDriverResult<String> {
        let scene = self.before(lab, fault).await?;
        let key = scene.fill(match fault.on {
            On::Message => "message-{m}",
            On::Link => "{l}",
            On::Node | On::Role(_) => "node-{f}",
        });
        let (action, shows) = (scene.fill(fault.action), scene.fill(fault.shows));
        let before = self.fingerprint().await?;
        if fault.on != On::Message || way == Way::Pointer {
            let is_so: bool = self.is_true(&shows).await?;
            assert!(!is_so || fault.action.contains("delay"), "{action}: it shows before");
        }
        match way {
            Way::Pointer => self.point_and_click(fault, &key, &action).await?,
            Way::Keyboard => self.enter_and_tab(&key, &action).await?,
            Way::Letter => {
                self.go_to(&key).await?;
                self.keys(fault.letter.expect("a letter")).await?;
            }
        }
        self.changed(&before, &action).await?;
        self.settle().await?;
        assert!(self.is_true(&shows).await?, "{action} by {way:?}: {shows}");
        let told = self.told().await?;
        assert!(told.contains(&scene.fill(fault.says)), "{action} by {way:?}: {told}");
        let after = self.fingerprint().await?;
        if way == Way::Pointer {
            // A step back undoes it, but for time that ran on after a step, and a step forward does it again.
            self.keys(",").await?;
            let back = self.fingerprint().await?;
            let is_a_step = !fault.before.iter().any(|action| action.starts_with("do run"));
            assert!(if is_a_step { back == before } else { back != after }, "{action} taken back");
            self.keys(".").await?;
            assert_eq!(self.fingerprint().await?, after, "{action} done again");
        } else {
            let is_somewhere = "document.activeElement.closest('.stage [data-key], .panel .act')";
            assert!(
                self.is_true(is_somewhere).await?,
                "{action} by {way:?}: the keyboard is nowhere"
            );
        }
        Ok(after)
    }

    /// Presses a target, and a button of the panel that opens.
    async fn point_and_click(&self, fault: &Fault, key: &str, action: &str) -> WebDriverResult<()> {
        let part = if fault.on == On::Message { " .bx" } else { "" };
        let target = format!(".stage [data-key='{key}']{part}");
        let (x, y) = match fault.on {
            On::Link => self.execute(FREE_POINT, vec![target.into()]).await?.convert()?,
            _ => self.middle(&target).await?,
        };

        // A click on a cut link would heal it.
        let pointer = self.pointer().move_to(x, y);
        let is_cut = fault.before.iter().any(|before| before.starts_with("do cut"));
        if is_cut { pointer.context_click() } else { pointer.click() }.perform().await?;

        let button = format!(".target [data-do=\"{action}\"]");
        self.press_in_panel(&button, "").await
    }

    /// Opens the panel of a target with Enter, and goes to a button in it.
    async fn enter_and_tab(&self, key: &str, action: &str) -> WebDriverResult<()> {
        self.go_to(key).await?;
        self.keys(Key::Enter + "").await?;
        let is_in = "document.activeElement.closest('.panel')";
        self.until("the keyboard is in the panel", is_in).await?;
        if self.has_opened_why().await? {
            // The focus is on the Selected tab.
            self.keys(Key::Enter + "").await?;
        }
        self.reveal_by_keys(&format!(".target [data-do=\"{action}\"]")).await?;
        let is_there = format!("document.activeElement.dataset.do === '{action}'");
        for _ in 0..12 {
            if self.is_true(&is_there).await? {
                break;
            }
            self.keys(Key::Tab + "").await?;
        }
        assert!(self.is_true(&is_there).await?, "Tab does not come to `{action}`");
        self.keys(Key::Enter + "").await
    }

    async fn suffer_all(&self, lab: &Lab, faults: &[Fault]) -> WebDriverResult<()> {
        self.emulate(&[("prefers-reduced-motion", "reduce")]).await?;
        self.lab_of(lab.name, "").await?;
        for fault in faults {
            let state = self.suffer(lab, fault, Way::Pointer).await?;
            // The keyboard's code is the same in every lab.
            if !is_due(lab.name) && lab.name != LABS[0].name {
                continue;
            }
            assert_eq!(self.suffer(lab, fault, Way::Keyboard).await?, state, "{}", fault.action);
            if fault.letter.is_some() {
                assert_eq!(self.suffer(lab, fault, Way::Letter).await?, state, "{}", fault.action);
            }
        }
        Ok(())
    }
}

#[test]
fn every_node_fault_can_be_injected() {
    in_raft_lab(async |page, lab| page.suffer_all(lab, OF_NODES).await);
}

#[test]
fn each_protocol_shows_the_faults_of_its_nodes_in_its_own_way() {
    in_every_lab(async |page, lab| page.suffer_all(lab, lab.faults).await);
}

#[test]
fn a_membership_change_can_be_sent_to_either_of_two_leaders() {
    in_raft_lab(async |page, _| {
        let two_leaders = "do timeout A\ndo run 20ms\ndo isolate A\ndo timeout B\ndo run 20ms";
        page.lab_of("raft", two_leaders).await?;
        page.press(".stage [data-key='node-3']").await?;
        page.until("B is offered", "document.querySelector('[data-do=\"do remove D to B\"]')")
            .await?;
        page.press_in_panel(".target [data-do=\"do remove D to A\"]", "").await?;
        page.settle().await?;
        let told = page.told().await?;
        assert!(told.contains("An operator asks A to remove D"), "{told}");
        Ok(())
    });
}

#[test]
fn every_message_fault_can_be_injected() {
    in_two_labs(async |page, lab| page.suffer_all(lab, lab.messages).await);
}

#[test]
fn every_link_fault_can_be_injected() {
    in_raft_lab(async |page, lab| {
        page.suffer_all(lab, OF_LINKS).await?;
        // Its letter goes to the first link, and Space shows what can be done to it.
        page.act("reset").await?;
        page.act("close").await?;
        page.give_focus(".stage > :first-child [tabindex='0']").await?;
        page.keys("l").await?;
        page.keys(" ").await?;
        page.until("a panel", "document.querySelector('.target [data-do^=\"do cut\"]')").await
    });
}
