//! Opens a figure that an author has written as text. `embed.js` passes that text as the name of the frame.
//!
//! A text that runs becomes an ordinary embed of its link. Otherwise, its error takes the place of the figure.

use crate::web::browser::lazy::{Loading, NOT_LOADED, lazy, load_protocols};
use crate::web::browser::location;
use crate::web::embed::{mailbox, parent};
use crate::web::player::address::packed;
use crate::web::player::page::Page;
use quorarium_core::link::{Link, Query, figure};
use quorarium_core::scenario::diagnostic::Diagnostic;
use quorarium_core::scenario::parse::parse;
use quorarium_core::session::opening::open::open_with_capacity;
use quorarium_core::session::running::capacity::LAB_STEPS_MAX;
use quorarium_engine::translation::{lookup, tr};
use yew::prelude::*;

/// The name of such a figure in an embed's address.
pub const NAME: &str = "text";

/// The path and the parameters with which an embed shows a text.
type Content = (String, Query);

lazy!(CODE: fn(String) -> Loading<Result<Content, Problem>>, text_figure in scenarios, "", |text| Box::pin(content_of(text)));

pub enum Problem {
    Download(String),
    /// An error, and the line of the text that it is about.
    Text(String, Option<String>),
}

async fn content_of(text: String) -> Result<Content, Problem> {
    if let Some((path, query)) = figure::name(&text).map(Query::split) {
        return Ok((path.to_string(), query));
    }

    let wrong = |error: &Diagnostic| {
        let line = (error.line as usize).checked_sub(1).and_then(|at| text.lines().nth(at));
        Problem::Text(error.sentence(), line.map(str::to_string))
    };
    let scenario = parse(&text).map_err(|errors| wrong(&errors[0]))?;
    let path = match figure::page_of(&scenario) {
        Some(path) => path,
        // The lab asks for the reader's consent before it runs any code.
        None if scenario.section.is_some() => {
            scenario.protocols().first().copied().unwrap_or_default()
        }
        None => {
            load_protocols(&text).await.map_err(Problem::Download)?;
            let opened = open_with_capacity(&text, LAB_STEPS_MAX).map_err(|it| wrong(&it))?;
            opened.problems.first().map_or(Ok(opened.session.protocol()), |it| Err(wrong(it)))?
        }
    };

    let link = packed(&text, Link::default())
        .await
        .ok()
        .filter(|it| it.print().len() <= figure::PACKED_MAX);
    let link = link.ok_or_else(|| wrong(&Diagnostic::impossible(figure::TOO_LONG)))?;
    Ok((path.to_string(), link.query()))
}

#[derive(Clone, PartialEq, Properties)]
pub struct Props {
    pub page: Page,
    /// The step and the view.
    pub query: String,
}

pub struct Figure(Option<Problem>);

impl Component for Figure {
    type Message = Result<Content, Problem>;
    type Properties = Props;

    fn create(ctx: &Context<Self>) -> Self {
        ctx.link().send_future(async {
            let loaded = (CODE.load)()
                .await
                .map_err(|_| Problem::Download(lookup(NOT_LOADED).to_string()))?;
            (loaded.code)(gloo_utils::window().name().unwrap_or_default()).await
        });
        Figure(None)
    }

    fn update(&mut self, ctx: &Context<Self>, opened: Self::Message) -> bool {
        let Props { page, query } = ctx.props();
        match &opened {
            Ok((path, own)) => {
                let query = own.clone().and(Query::parse(query)).to_string();
                page.embedding()
                    .iter()
                    .for_each(|it| location::replace(&it.elsewhere(path, &query)));
            }
            Err(Problem::Download(message)) => parent::post_stalled(message),
            Err(Problem::Text(message, _)) => mailbox::give_up(message),
        }
        self.0 = opened.err();
        true
    }

    fn view(&self, _: &Context<Self>) -> Html {
        let (title, message, rest) = match &self.0 {
            None => return Html::default(),
            Some(Problem::Download(message)) => (
                tr!("Couldn't load this embed"),
                message,
                html! { <button type="button" class="btn pri" onclick={|_| location::reload()}>{ tr!("Retry") }</button> },
            ),
            Some(Problem::Text(message, line)) => (
                tr!("This figure has an error"),
                message,
                html! { <code class="mono">{ line.clone().unwrap_or_default() }</code> },
            ),
        };
        html! {
            <main class="embed unloaded">
                <div class="apology"><h1>{ title }</h1><p role="alert">{ message }</p>{ rest }</div>
            </main>
        }
    }
}
