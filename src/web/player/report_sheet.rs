//! The sheet "Report a problem". It sends nothing: the reader copies its text or follows its link.

use super::share::{Shared, copyable, save};
use crate::web::browser::location;
use crate::web::problem_report::{details, new_issue};
use quorarium_core::link::Query;
use quorarium_core::repository_url;
use quorarium_engine::translation::{lookup, tr};
use yew::prelude::*;

/// The sheet's content.
pub fn report(shared: &Shared) -> Html {
    let text = match &shared.url {
        Some(Ok(url)) => details(url),
        // The run has no link, but the page that it is on still helps.
        Some(Err(_)) => details(&(location::page() + Query::split(&location::fragment()).0)),
        None => String::new(),
    };

    html! {
        <>
            { copyable(shared, tr!("Version and link"), &text) }
            if let Some(Err(problem)) = &shared.url {
                <p class="none">{ lookup(problem) }</p>
                if shared.has_file { <p>{ save() }</p> }
            }
            <p class="dim">{ tr!("This page sends nothing by itself. Anyone who has the link can see your run, including your code.") }</p>
            if shared.url.is_some() { { where_to_send(&text) } }
        </>
    }
}

/// Advice, and the link to a new issue if the build knows its repository. The advice stays, because a fork has no issues until
/// its owner turns them on.
fn where_to_send(text: &str) -> Html {
    let repository =
        repository_url(option_env!("GITHUB_SERVER_URL"), option_env!("GITHUB_REPOSITORY"));
    let issue = repository.map(|repository| new_issue(&repository, text));

    html! {
        <>
            <p>{ tr!("Copy these details, and send them to whoever runs this site. Say what happened and what you expected.") }</p>
            if let Some(issue) = issue {
                if !issue.has_details {
                    <p>{ tr!("The link is too long to fill in for you. Copy these details, and paste them into the issue.") }</p>
                }
                <p><a class="btn" href={issue.url} target="_blank" rel="noreferrer">{ tr!("Open an issue on GitHub") }</a></p>
            }
        </>
    }
}
