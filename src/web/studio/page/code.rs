//! The code to copy, with the steps that it needs.

use super::{FOLDER, Studio};
use crate::web::browser::files;
use crate::web::embed::host::{self, public_page};
use crate::web::embed::snippets::recipes::Recipe;
use crate::web::embed::snippets::{Content, Snippet, Tool};
use crate::web::embed::spec::Spec;
use crate::web::icons;
use crate::web::widgets::icon::icon;
use quorarium_engine::translation::tr;
use web_sys::HtmlInputElement;
use yew::prelude::*;

impl Studio {
    /// The code for the chosen tool, with every further step that it needs.
    pub(super) fn code(&self) -> Html {
        let page = host::typed_folder(&self.folder).unwrap_or_else(public_page);
        let file = self.spec.still();
        let caption = self.stills().map_or(&self.spec.name, |it| &it.caption);
        let content = Content { title: &self.title, caption, is_story: self.is_story };
        let readable = Snippet::as_text(self.tool, &self.spec, &page, self.text.as_deref());
        let recipe = readable.as_ref().and(Recipe::of(self.tool));
        let Snippet { once, place, lines } =
            readable.unwrap_or_else(|| Snippet::new(self.tool, &self.spec, &page, content));

        let other_host = host::typed_folder(&self.folder).filter(|folder| folder.contains("://"));
        let mut setup = Vec::from_iter(once.map(|(says, code)| (says.to_string(), code)));
        setup.extend(recipe.iter().flat_map(|recipe| recipe.steps(other_host.as_deref())));
        let setup_step = |(says, code): &(String, String)| {
            self.paste_step(says, code, tr!("Copy the one-time setup code"))
        };

        let choose_tool = self.handle.callback(|it, tool: Tool| (it.tool, it.outcome) = (tool, ""));
        let tab = |&(tool, name): &(Tool, &'static str)| {
            let (is_on, onclick) = (tool == self.tool, choose_tool.reform(move |_| tool));
            html! { <button type="button" class={is_on.then_some("on")} aria-pressed={is_on.to_string()} {onclick}>{ name }</button> }
        };
        let toggle_image = self.handle.callback(|it, _: Event| {
            it.choose(Spec { has_image: !it.spec.has_image, ..it.spec.clone() });
        });
        html! {
            <section class="snippets" aria-label={tr!("Embed code")}>
                <div class="seg" role="group" aria-label={tr!("Tool")}>{ for Tool::ALL.iter().map(tab) }</div>
                <ol class="embed-steps">
                    { self.paste_step(place, &lines, tr!("Copy the embed code")) }
                    { for setup.iter().map(setup_step) }
                    if lines.contains(&file) { { self.save_step(file) } }
                </ol>
                <div class="below">
                    <label class="tick">
                        <input type="checkbox" checked={self.spec.has_image} onchange={toggle_image} />
                        <span>{ tr!("Add a fallback image, for print and for readers without scripts") }</span>
                    </label>
                    <p class="done" role="status">{ self.outcome }</p>
                </div>
                { self.folder_field(recipe.is_some()) }
            </section>
        }
    }

    /// Asks where Quorarium will be published, and says how to get it there, unless the tool's recipe does that.
    fn folder_field(&self, has_recipe: bool) -> Html {
        let oninput = self.handle.callback(|it, event: InputEvent| {
            it.folder = event.target_unchecked_into::<HtmlInputElement>().value();
            files::store(FOLDER, &it.folder);
        });
        let typed =
            host::typed_folder(&self.folder).filter(|folder| !has_recipe || folder.contains("://"));
        let placeholder =
            if has_recipe { tr!("With your site").to_string() } else { public_page() };

        html! {
            <>
                <label class="host">
                    <span>{ tr!("Where will you publish Quorarium?") }</span>
                    <input class="field" name="folder" inputmode="url" value={self.folder.clone()} {placeholder} {oninput} />
                </label>
                if let Some(folder) = typed {
                    if let Some(warning) = host::folder_warning(&folder) { <p class="problem">{ warning }</p> }
                    <p>{ tr!("This command writes the folder to publish there:") }{ " " }<code>{ "quorarium embed-folder quorarium" }</code></p>
                } else if let Some(warning) = host::warning(&public_page()).filter(|_| !has_recipe) {
                    <p class="problem">{ warning }</p>
                }
            </>
        }
    }

    /// A step with code to copy. `name` is the accessible name of its button.
    fn paste_step(&self, says: &str, code: &str, name: &'static str) -> Html {
        let text = code.to_string();
        let onclick = self.handle.callback(Studio::copy).reform(move |_| text.clone());
        html! {
            <li class="lines">
                <p>{ says }</p>
                <pre class="mono" tabindex="0">{ code }</pre>
                <button type="button" class="btn pri" aria-label={name} {onclick}>{ icon(icons::COPY) }<span>{ tr!("Copy") }</span></button>
            </li>
        }
    }

    /// The step that saves the fallback image under the name that the code uses.
    fn save_step(&self, file: String) -> Html {
        let says = match self.tool {
            Tool::Hugo => tr!("Save {file} in that page's bundle.", file),
            _ => tr!("Save {file} in the same folder as your page.", file),
        };
        let picture = self.stills().map(|it| it.picture.clone());
        let disabled = picture.is_none();
        let onclick = move |_| picture.iter().for_each(|it| files::save(&file, it));
        html! {
            <li class="lines image">
                <p>{ says }</p>
                <button type="button" class="btn pri" {disabled} {onclick}>{ tr!("Save image") }</button>
            </li>
        }
    }

    fn copy(&mut self, text: String) {
        self.handle.spawn(files::copy(&text), |studio, is_copied| {
            studio.outcome = match is_copied {
                true => tr!("Copied."),
                false => tr!("The browser blocked access to the clipboard. Select the code and copy it yourself."),
            };
        });
    }
}
