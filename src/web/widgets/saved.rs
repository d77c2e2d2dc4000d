//! The list of the texts that are saved in the browser, and the warning that a text could not be saved.

use super::icon::icon;
use crate::web::browser::{files, location};
use crate::web::icons;
use crate::web::storage::saved::{Entry, Kind};
use crate::web::storage::{LocalStorage, is_losing_texts, saved_work};
use quorarium_core::link::{Link, Source};
use quorarium_core::scenario::parse::first_word;
use quorarium_engine::translation::tr;
use wasm_bindgen::JsValue;
use yew::prelude::*;

/// The entries of version 1 have a small number in place of a time.
const EARLIEST_TIME: u64 = 1 << 32;

/// Warns the reader if a typed text could not be stored, and offers to save `text` as a file with this name.
pub fn unsaved_warning(name: String, text: impl FnOnce() -> String) -> Html {
    let save = (is_losing_texts() && !location::is_embed())
        .then(text)
        .map(|text| Callback::from(move |_: MouseEvent| files::save(&name, &text)));
    html! {
        if let Some(onclick) = save {
            <div class="unsaved" role="alert">
                <p>{ tr!("Your text is not being saved, because the browser's storage is full or blocked.") }</p>
                <button type="button" class="btn" {onclick}>{ tr!("Save to a file") }</button>
            </div>
        }
    }
}

/// The name of the file that a text of this page is saved as.
pub fn file_name(place: &str) -> String {
    format!("{}.scenario", place.trim_matches('/').replace('/', "-"))
}

/// The list needs the styles in `static/editor.css`.
#[derive(PartialEq, Properties)]
pub struct Props {
    /// The path of the page, such as `lab/raft`. The list has the texts of all pages of that kind.
    pub place: AttrValue,
    /// The text of the current run. The list is read again when it changes.
    pub current: AttrValue,
    #[prop_or_default]
    pub is_open: bool,
}

pub enum Message {
    Toggle,
    Delete(String),
    Undo,
}

pub struct SavedList {
    is_open: bool,
    /// The entry that was deleted last, which Undo brings back.
    deleted: Option<Entry>,
}

impl Component for SavedList {
    type Message = Message;
    type Properties = Props;

    fn create(ctx: &Context<Self>) -> Self {
        SavedList { is_open: ctx.props().is_open, deleted: None }
    }

    fn changed(&mut self, ctx: &Context<Self>, previous: &Props) -> bool {
        self.is_open &= ctx.props().current == previous.current;
        true
    }

    fn update(&mut self, _: &Context<Self>, message: Message) -> bool {
        let work = saved_work();
        match message {
            Message::Toggle => self.is_open ^= true,
            Message::Delete(id) => {
                self.deleted = work.get(&id);
                work.remove(&id);
                LocalStorage.retry_texts();
            }
            Message::Undo => self.deleted.take().iter().for_each(|entry| work.put(entry)),
        }
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let mut entries = saved_work().around(&ctx.props().place);
        if entries.is_empty() && self.deleted.is_none() {
            return Html::default();
        }
        entries.sort_by_key(|entry| std::cmp::Reverse(entry.time));
        html! {
            <section class="saved-work">
                <button type="button" class="btn quiet" aria-expanded={self.is_open.to_string()} onclick={ctx.link().callback(|_| Message::Toggle)}>
                    { tr!("Saved in this browser ({count})", count = entries.len()) }{ icon(icons::MORE) }
                </button>
                if self.is_open {
                    <ul>{ for entries.into_iter().map(|entry| item(entry, ctx)) }</ul>
                    if let Some(entry) = &self.deleted {
                        <p role="status">
                            <span>{ tr!("Deleted \"{title}\".", title = title(&entry.text)) }</span>
                            <button type="button" class="btn quiet" onclick={ctx.link().callback(|_| Message::Undo)}>{ tr!("Undo") }</button>
                        </p>
                    }
                }
            </section>
        }
    }
}

fn item(entry: Entry, ctx: &Context<SavedList>) -> Html {
    let (title, name) = (title(&entry.text), file_name(entry.place()));
    let link = Link { source: Some(Source::Saved(entry.id.clone())), ..Link::default() };
    let address = link.query().address(&format!("#/{}", entry.place()));
    let date = js_sys::Date::new(&(entry.time as f64).into());
    let details = [
        (entry.text == *ctx.props().current).then(|| tr!("Open now").to_string()),
        (entry.kind != Kind::Run).then(|| tr!("Draft").to_string()),
        Some(tr!("Lines: {count}", count = entry.text.lines().count())),
        (entry.time > EARLIEST_TIME)
            .then(|| date.to_locale_string("default", &JsValue::UNDEFINED).into()),
    ];
    let Entry { id, text, .. } = entry;
    html! {
        <li>
            <a href={address}><b>{ &title }</b><span>{ details.into_iter().flatten().collect::<Vec<_>>().join(" · ") }</span></a>
            <button type="button" class="btn quiet" onclick={move |_| files::save(&name, &text)}>{ tr!("Download") }</button>
            <button type="button" class="btn icon quiet" aria-label={tr!("Delete \"{title}\"", title)} title={tr!("Delete")}
                onclick={ctx.link().callback(move |_| Message::Delete(id.clone()))}>{ icon(icons::WIPE) }</button>
        </li>
    }
}

/// The title of a text, or else its first caption, or else its first line.
fn title(text: &str) -> String {
    let after = |word| text.lines().map(first_word).find(|it| it.0 == word).map(|it| it.1);
    let line = after("title").or_else(|| after("note")).or_else(|| text.trim().lines().next());
    line.unwrap_or(tr!("Empty text")).trim().chars().take(80).collect()
}
