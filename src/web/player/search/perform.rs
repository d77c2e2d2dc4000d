//! Carries out an action that the reader chose in Search: on this page if it can, and otherwise on the page that the result opens.

use super::{ERRAND, FIELD};
use crate::web::action::UiAction;
use crate::web::browser::{self, StyleSheet, location};
use crate::web::player::component::Player;
use crate::web::player::{Playable, Remote};
use crate::web::search::actions::{Action, Needs};
use gloo_timers::future::TimeoutFuture;
use quorarium_core::catalog::find_protocol;
use quorarium_core::link::Query;
use quorarium_core::link::route::Route;
use quorarium_engine::protocol::profile::Workload;
use quorarium_engine::translation::tr;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};

/// An action that needs a message or a leader steps forward at most this often to get one.
const STEPS_MAX: usize = 200;

/// How often, and how many times, to look for a control whose code may still be downloading.
const LOOK_MS: u32 = 50;
const LOOKS_MAX: usize = 100;

const MARK_MS: u32 = 3_000;
const MARK: &str = "[data-sought]{outline:2px solid var(--focus);outline-offset:2px}";

/// True if a page can carry out an action.
pub fn is_possible(action: &Action, page: &dyn Playable) -> bool {
    let session = page.steps().map(|it| it.session).filter(|it| !it.is_recording());
    let entry = session.and_then(|it| find_protocol(it.protocol()));
    let is_service = entry.is_some_and(|it| it.on.is_some());
    match action.needs {
        Needs::Nothing => true,
        // The cluster of the start page has none of a lab's controls.
        _ if Route::parse(&location::fragment()) == Route::Home => false,
        Needs::Playback => page.playhead().is_some(),
        Needs::Share => browser::find(".top [data-do='sheet share']").is_some(),
        Needs::Presenter => page.presenter().is_some() && page.caption().is_some(),
        Needs::Cluster => session.is_some(),
        Needs::Clients => {
            session.is_some_and(|it| it.world().protocol().profile().workload == Workload::Requests)
        }
        Needs::Operator => {
            session.is_some_and(|it| it.world().protocol().profile().is_administered)
        }
        Needs::Service => is_service,
        Needs::Lab => page.has_story(),
        Needs::Checker => {
            page.has_story() && !is_service && session.is_some_and(|it| !it.world().has_code())
        }
        Needs::Control => browser::find(action.control).is_some(),
    }
}

/// Closes Search, performs an action and points out its control.
pub fn perform(action: &'static Action, remote: &Remote) {
    remote.change(move |player| {
        player.show(None);
        if let Some(action) = with_targets(action, player).as_deref().and_then(UiAction::parse) {
            player.remote.dispatch().emit(action);
        }
        if !action.control.is_empty() {
            yew::platform::spawn_local(point_out(action.control));
        }
    });
}

/// Leaves an action for the page at its address, which the reader is about to open.
pub fn perform_there(action: &'static Action) {
    ERRAND.set(Some(Box::new(move |remote| {
        if location::fragment() == action.address {
            perform(action, remote);
        }
    })));
}

/// The text of an action. A lab first steps forward until its run has the action's targets. A lesson does not, because that
/// would give its answers away. If a target is still missing, this tells the reader.
fn with_targets(action: &Action, player: &mut Player) -> Option<String> {
    let text = |page: &dyn Playable| match page.steps() {
        Some(steps) => action.text(&steps.session.scene()),
        None => Some(action.does.to_string()),
    };
    let page = &mut *player.page;
    if text(page).is_none() && page.has_story() {
        (0..STEPS_MAX).find(|_| page.apply(UiAction::StepBy(1)).is_err() || text(page).is_some());
        // This skips the animation, so that the picture shows the targets at once.
        let position = page.steps()?.session.position();
        page.apply(UiAction::Seek(position)).ok()?;
    }
    let text = text(page);
    if text.is_none() {
        player.refuse(match action.does.contains("{message}") {
            true => tr!("No message is in flight. Send a request, or step forward.").to_string(),
            false => tr!("This action needs a running leader and follower.").to_string(),
        });
    }
    text
}

/// Waits for a control to appear on the current page. It must not take the focus from a new search.
async fn appeared(selector: &str) -> Option<Element> {
    let path = || Query::split(&location::fragment()).0.to_string();
    let (page, mut was_there) = (path(), false);
    for _ in 0..LOOKS_MAX {
        TimeoutFuture::new(LOOK_MS).await;
        let control =
            browser::find(selector).filter(|_| path() == page && browser::find(FIELD).is_none());
        // A sheet or a panel moves the focus just after it has been drawn, so this waits for one more look.
        if std::mem::replace(&mut was_there, control.is_some()) {
            return control;
        }
    }
    None
}

/// Marks a control for a moment, after unfolding the group that hides it. A tab is also opened.
async fn point_out(selector: &'static str) {
    let Some(control) = appeared(selector).await else { return };
    if control.matches(".seg > button").unwrap_or_default() {
        control.unchecked_ref::<HtmlElement>().click();
    }
    if let Ok(Some(group)) = control.closest("details") {
        let _ = group.set_attribute("open", "");
    }
    browser::focus(selector);
    let _style = StyleSheet::new(MARK);
    let _ = control.set_attribute("data-sought", "");
    TimeoutFuture::new(MARK_MS).await;
    let _ = control.remove_attribute("data-sought");
}
