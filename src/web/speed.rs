//! The page of experiments: one write as a strip and the plots of `content/experiments/`, or one experiment beside its text.

mod figure;
mod job;
mod strip;

use super::browser::{files, location};
use super::widgets::icon::{self, brand, icon};
use super::{browser, dom_events};
use crate::experiment::{Listed, claim};
use crate::link::{LINK_MAX, Link, Source, TEXT_MAX, quotable};
use crate::web::browser::lazy::lazy;
use crate::web::language::translated;
use figure::{Figure, Room};
use yew::prelude::*;

/// The styles.
pub const STYLE: &str = concat!(
    include_str!("../../static/cards.css"),
    include_str!("../../static/speed-pictures.css"),
    include_str!("../../static/speed.css")
);

/// What the chunk brings.
#[derive(Clone, Copy)]
pub struct Speed {
    /// Draws the page, from the name and the query of its address.
    pub page: fn(&str, &str) -> Html,
    /// Draws the plot of a text, among prose.
    pub figure: fn(AttrValue) -> Html,
    /// Does a worker's job.
    pub work: fn(),
}

lazy!(CODE: Speed, speed, STYLE, SPEED);

const SPEED: Speed = Speed {
    page: |name, query| {
        html! { <Experiments key={format!("{name}?{query}")} name={name.to_string()} query={query.to_string()} /> }
    },
    figure: |text| html! { <Figure key={&*text} text={text.clone()} room={Room::Prose} /> },
    work: browser::worker::work::<job::Job>,
};

/// The address of a place with a text in it, at a step; none if it does not fit into a link.
async fn address(place: &str, text: &str, step: Option<u64>) -> Option<String> {
    let source = Some(Source::Packed(files::pack(text).await?));
    let query = Link { source, step, ..Link::default() }.print();
    (query.len() <= LINK_MAX).then(|| format!("#/{place}?{query}"))
}

/// What an address shows.
enum Shown {
    All(Vec<Listed>),
    One(AttrValue),
}

async fn shown(Props { name, query }: Props) -> Result<Shown, String> {
    let (link, problems) = Link::parse(&query);
    if let Some(Source::Packed(bytes)) = link.source {
        let text = files::unpack(&bytes, TEXT_MAX).await;
        let text = text.map_err(|_| "Couldn't read the scenario in this link. The link is damaged, incomplete or too long.")?;
        return Ok(Shown::One(text.into()));
    }
    if let Some(Source::File(file)) = &link.source {
        return Ok(Shown::One(files::fetch_text(file).await?.into()));
    }
    if !problems.is_empty() {
        return Err(problems.join(" "));
    }
    let bytes = files::fetch("experiments/list.bin").await.unwrap_or_default();
    let all: Vec<Listed> = postcard::from_bytes(&bytes)
        .map_err(|_| "Couldn't load the experiments. Reload the page to try again.")?;
    match all.iter().find(|it| it.name == *name) {
        _ if name.is_empty() => Ok(Shown::All(all)),
        Some(found) => Ok(Shown::One(found.text.clone().into())),
        None => Err(format!("There is no experiment named \"{}\".", quotable(&name))),
    }
}

#[derive(Clone, PartialEq, Properties)]
struct Props {
    name: AttrValue,
    query: AttrValue,
}

#[derive(Default)]
struct Experiments {
    shown: Option<Result<Shown, String>>,
    /// The text in the editor.
    draft: AttrValue,
    /// How often a text was run.
    runs: u32,
    notice: &'static str,
}

enum Message {
    Came(Result<Shown, String>),
    Write(String),
    Run,
    Notice(&'static str),
}

impl Component for Experiments {
    type Message = Message;
    type Properties = Props;

    fn create(ctx: &Context<Self>) -> Self {
        let props = ctx.props().clone();
        ctx.link().send_future(async { Message::Came(shown(props).await) });
        Experiments::default()
    }

    fn update(&mut self, ctx: &Context<Self>, message: Message) -> bool {
        match message {
            Message::Came(shown) => {
                if let Ok(Shown::One(text)) = &shown {
                    self.draft = text.clone();
                }
                self.shown = Some(shown);
            }
            Message::Write(text) => self.draft = text.into(),
            Message::Run => {
                let text = self.draft.clone();
                self.shown = Some(Ok(Shown::One(text.clone())));
                self.runs += 1;
                browser::scroll_to(".alone h1");
                ctx.link().send_future(async move {
                    match address("speed", &text, None).await {
                        Some(address) => {
                            location::set_address(&address, false);
                            Message::Notice("")
                        }
                        None => Message::Notice("This experiment is too long to fit in a link."),
                    }
                });
            }
            Message::Notice(notice) => self.notice = notice,
        }
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        translated(self.in_english(ctx))
    }
}

impl Experiments {
    fn in_english(&self, ctx: &Context<Self>) -> Html {
        let share = ctx.link().callback_future(|_| {
            let copied = files::copy(&(location::page() + &location::fragment()));
            async {
                Message::Notice(if copied.await {
                    "Link copied."
                } else {
                    "Copy the link from the address bar."
                })
            }
        });
        let body = match &self.shown {
            None => Html::default(),
            Some(Ok(Shown::All(listed))) => all(listed),
            Some(Ok(Shown::One(text))) => self.one(ctx, text),
            Some(Err(problem)) => html! {
                <div class="shell">
                    <h1>{ "Couldn't open this experiment" }</h1>
                    <p role="alert">{ problem }</p>
                    <p><a href="#/speed">{ "See all experiments" }</a></p>
                </div>
            },
        };
        html! {
            <main class="experiments" aria-busy={self.shown.is_none().to_string()}>
                <header class="top">
                    <a class="brand" href="#/" aria-label="Quorarium, home">{ brand() }<span>{ "Quorarium" }</span></a>
                    <a class="crumb" href="#/speed"><b>{ "Performance" }</b></a>
                    <span class="grow" />
                    <span role="status">{ self.notice }</span>
                    <div class="ends">
                        <button type="button" class="btn icon quiet" aria-label="Toggle dark mode" title="Toggle dark mode" onclick={|_| browser::toggle_theme()}>
                            { icon(icon::THEME) }
                        </button>
                        <button type="button" class="btn pri" onclick={share}>{ icon(icon::SHARE) }<span>{ "Copy link" }</span></button>
                    </div>
                </header>
                { body }
            </main>
        }
    }

    /// One experiment, beside its text.
    fn one(&self, ctx: &Context<Self>, text: &AttrValue) -> Html {
        let write = ctx.link().batch_callback(|event: InputEvent| {
            Some(Message::Write(dom_events::value(&dom_events::element(event.target())?)))
        });
        let (title, note) = claim(text);
        html! {
            <div class="alone">
                <h1>{ title }</h1>
                <p class="about">{ note }</p>
                <div><Figure key={self.runs} text={text.clone()} room={Room::Page} /></div>
                <div class="editor">
                    <label for="text">{ "Experiment script" }</label>
                    <textarea id="text" class="mono" rows="21" spellcheck="false" oninput={write} value={self.draft.clone()} />
                    <button type="button" class="btn pri" onclick={ctx.link().callback(|_| Message::Run)}>{ "Run" }</button>
                    <p class="mid">
                        { "You can vary any lab option, as well as the parameters \"nodes\", \"leader\", \"down\" and \"seed\". You can measure latency, throughput or time-to-leader. A curve's formula can use any option, as well as rtt (the round-trip time)." }
                    </p>
                </div>
            </div>
        }
    }
}

/// The plots in front, the first with its strip, and the ways to the others.
fn all(listed: &[Listed]) -> Html {
    let figure = |(place, it): (usize, &Listed)| {
        let room = if place == 0 { Room::BelowStrip } else { Room::Column };
        html! { <Figure text={it.text.clone()} {room} /> }
    };
    let card = |it: &Listed| {
        let (title, note) = claim(&it.text);
        html! { <li><a class="card" href={format!("#/speed/{}", it.name)}><b>{ title }</b><span class="dim">{ note }</span></a></li> }
    };
    html! {
        <>
            <div class="figures">{ for listed.iter().filter(|it| it.is_in_front).enumerate().map(figure) }</div>
            <section class="further" aria-labelledby="further">
                <h2 id="further">{ "More experiments" }</h2>
                <p class="about">{ "Each experiment is a short script that you can edit. The lessons on performance start with " }<a href="#/learn/where-3-ms-go">{ "the latency of a single write" }</a>{ "." }</p>
                <ul class="cards">{ for listed.iter().filter(|it| !it.is_in_front).map(card) }</ul>
            </section>
        </>
    }
}
