//! How an embed recovers from a failed download. Its reader has no address bar, and a reload of the host's page would lose
//! the reader's place in every embed on it.

use super::component::Player;
use super::page::Embedding;
use super::{Shell, embedded};
use crate::web::action::UiAction;
use crate::web::browser::{files, location};
use crate::web::embed::mailbox::FrameCommand;
use crate::web::embed::options::content_of;
use crate::web::language;
use crate::web::widgets::buttons::button;
use crate::web::widgets::dialog::notice;
use quorarium_engine::translation::tr;
use yew::prelude::*;

/// What an embed needs to know in order to retry.
#[derive(Default)]
pub(super) struct Recovery {
    /// Why the content that the address names could not be downloaded.
    pub missing_content: Option<String>,
    /// The last action of the reader or the parent.
    pub last_action: Option<UiAction>,
    /// True if the reader has dismissed the notice about a missing translation.
    pub accepts_english: bool,
}

/// Offers Retry if the page's notice is about a failed download. Call this whenever the page has come to rest.
pub(super) fn check(player: &mut Player) {
    let is_starting = !player.reported.is_ready();
    let Some(problem) = files::take_failure() else { return };
    if player.shell().notice.is_empty() {
        return;
    }
    match is_starting {
        true => player.reported.recovery.missing_content = Some(problem),
        false => player.remote.chunks.borrow_mut().note_failure(),
    }
    player.remote.change(move |player| {
        if is_starting {
            player.shell().notice.clear();
        }
    });
}

/// Remembers an action. For Retry, it returns the action that the page has dropped for lack of a download, if there is one.
pub(super) fn resume(player: &mut Player, action: UiAction) -> UiAction {
    let last = player.reported.recovery.last_action.take();
    let Shell { notice, refusal, .. } = player.shell();
    let was_dropped = |last: &UiAction| match last {
        UiAction::Text(_) => !std::mem::take(notice).is_empty(),
        _ => refusal.is_some_and(|it| !it.is_empty()),
    };
    let dropped = last.filter(|_| action == UiAction::Fetch).filter(was_dropped);
    if dropped.is_some() {
        player.remote.chunks.borrow_mut().try_again();
    }
    let action = dropped.unwrap_or(action);
    player.reported.recovery.last_action = Some(action.clone());
    action
}

/// Downloads the translation again. A page caches its text, so the embed then opens again at the reader's position.
pub(super) fn retry_language(player: &Player) {
    let page = player.remote.page.clone();
    player.remote.with_address(async move |address| {
        language::speak(&language::chosen().unwrap_or_default()).await;
        let content = address.as_deref().and_then(content_of).filter(|_| !language::is_missing());
        if let Some(((name, query), embedding)) = content.zip(page.embedding()) {
            location::replace(&embedding.elsewhere(&name, &query.to_string()));
        }
    });
}

/// The classes and the content of an embedded page. If its content is missing, an error replaces the run that stands in for it.
pub(super) fn view(player: &Player, embedding: &Embedding) -> (String, Html) {
    let recovery = &player.reported.recovery;
    if let Some(problem) = &recovery.missing_content {
        let fits = if embedding.options.fits_content { " fits" } else { "" };
        let error = html! {
            <div class="apology">
                <h1>{ tr!("Couldn't load this embed") }</h1>
                <p role="alert">{ problem }</p>
                { button("btn pri", tr!("Retry"), FrameCommand::Reload) }
            </div>
        };
        return (format!("embed unloaded{fits}"), error);
    }
    let (class, content) = embedded::view(player, embedding);
    let untranslated = match language::is_missing() && !recovery.accepts_english {
        true => notice(
            tr!("Couldn't load the translation, so this is shown in English."),
            button("btn", tr!("Retry"), FrameCommand::RetryLanguage),
            FrameCommand::AcceptEnglish.into(),
        ),
        false => Html::default(),
    };
    (class, html! { <>{ content }{ untranslated }</> })
}
