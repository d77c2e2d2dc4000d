//! The images that Share offers for a story: one stop, all stops, or an animation.

use crate::web::browser::lazy::lazy;
use crate::web::browser::{self, files, png};
use crate::web::widgets::still_buttons::StillButtons;
use gloo_timers::future::TimeoutFuture;
use quorarium_core::assets::live::style_sheets;
use quorarium_core::picture::markup::stylesheet::with_fixed_theme;
use quorarium_core::scenario::drawing::PictureChoice;
use quorarium_core::session::opening::open::open_shared;
use quorarium_core::session::past::bookmark::Bookmark;
use quorarium_core::story::handout::animation::Animation;
use quorarium_core::story::handout::images::{Images, Look};
use quorarium_engine::translation::tr;
use std::io::{Cursor, Write};
use web_sys::HtmlSelectElement;
use yew::prelude::*;
use zip::ZipWriter;
use zip::write::SimpleFileOptions;

lazy!(CODE: fn(Story) -> Html, story_images_after_scenarios, style_sheets!("story-images.css"), |story| html! { <StoryImages ..story /> });

/// A story as text, so that drawing its stops does not move the page's own run.
#[derive(Clone, PartialEq, Properties)]
pub struct Story {
    pub text: String,
    /// The branch on which the story begins.
    pub branch: String,
    /// The stop at which the page stands, or `None` if it stands between two.
    pub stop: Option<Bookmark>,
    /// The name of the files, without an extension.
    pub stem: String,
    /// The picture of the page's present step, with its buttons.
    pub step: Html,
    pub picture: Option<PictureChoice>,
}

impl Story {
    fn images(&self, look: Look) -> Option<Images> {
        let mut session = open_shared(&self.text, None).ok()?.session;
        session.override_picture(self.picture);
        Images::of_story(session, &self.branch, look)
    }
}

enum Message {
    Choose(Option<usize>),
    ToggleCaption,
    ToggleSlide,
    SaveAll,
    SaveAnimation,
    Progress(usize),
    Done(Result<(), String>),
}

struct StoryImages {
    images: Option<Images>,
    look: Look,
    /// The index of the chosen image and its SVG, unless the present step is chosen.
    chosen: Option<(usize, String)>,
    /// The index of the image that is being drawn for a file.
    progress: Option<usize>,
    problem: String,
}

impl StoryImages {
    fn choose(&mut self, index: Option<usize>) {
        let Some(images) = &mut self.images else { return };
        images.set_look(self.look);
        self.chosen = index.map(|it| (it, images.svg(it)));
    }
}

impl Component for StoryImages {
    type Message = Message;
    type Properties = Story;

    fn create(ctx: &Context<Self>) -> Self {
        let look = Look { is_slide: true, ..Look::default() };
        let images = ctx.props().images(look);
        let index = images
            .as_ref()
            .zip(ctx.props().stop.as_ref())
            .map(|(images, stop)| images.index_at(stop));
        let mut sheet =
            StoryImages { images, look, chosen: None, progress: None, problem: String::new() };
        sheet.choose(index);
        sheet
    }

    fn update(&mut self, ctx: &Context<Self>, message: Message) -> bool {
        let index = self.chosen.as_ref().map(|it| it.0);
        match message {
            Message::Choose(index) => self.choose(index),
            Message::ToggleCaption => {
                self.look.has_caption ^= true;
                self.choose(index);
            }
            Message::ToggleSlide => {
                self.look.is_slide ^= true;
                self.choose(index);
            }
            Message::SaveAll | Message::SaveAnimation if self.progress.is_some() => {}
            Message::SaveAll | Message::SaveAnimation => {
                let Some(images) = ctx.props().images(self.look) else { return false };
                let (stem, progress) =
                    (ctx.props().stem.clone(), ctx.link().callback(Message::Progress));
                self.progress = Some(0);
                ctx.link().send_future(async move {
                    Message::Done(match message {
                        Message::SaveAnimation => save_animation(images, &stem, progress).await,
                        _ => save_all(images, &stem, progress).await.ok_or_else(|| {
                            tr!("The browser could not render the PNG. Save the SVG instead.")
                                .to_string()
                        }),
                    })
                });
            }
            Message::Progress(index) => self.progress = Some(index),
            Message::Done(outcome) => {
                self.progress = None;
                self.problem = outcome.err().unwrap_or_default();
            }
        }
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let (story, link) = (ctx.props(), ctx.link());
        let Some(images) = &self.images else { return story.step.clone() };
        let list = images.list();
        let chosen = self.chosen.as_ref().map(|it| it.0);
        let choose = link.callback(|event: Event| {
            Message::Choose(event.target_unchecked_into::<HtmlSelectElement>().value().parse().ok())
        });
        let option = |(index, (name, caption)): (usize, &(String, &str))| {
            html! { <option value={index.to_string()} selected={chosen == Some(index)}>{ format!("{name}: {caption}") }</option> }
        };
        let status = match self.progress {
            Some(index) => tr!(
                "Drawing image {number} of {all}…",
                number = (index + 1).min(list.len()),
                all = list.len()
            ),
            None => self.problem.clone(),
        };

        html! {
            <>
                <div class="story-images">
                    <select class="field" aria-label={tr!("Stops")} onchange={choose}>
                        <option value="" selected={chosen.is_none()}>{ tr!("The current step") }</option>
                        { for list.iter().enumerate().map(option) }
                    </select>
                    if chosen.is_some() {
                        <label><input type="checkbox" checked={self.look.has_caption} onchange={link.callback(|_| Message::ToggleCaption)} />{ tr!("Caption") }</label>
                        <label><input type="checkbox" checked={self.look.is_slide} onchange={link.callback(|_| Message::ToggleSlide)} />{ tr!("Slide (16:9)") }</label>
                    }
                </div>
                if let Some((index, svg)) = &self.chosen {
                    <img class="thumbnail" src={png::data_url(&with_fixed_theme(svg, browser::is_dark()))} alt={list[*index].1.to_string()} />
                    <StillButtons stem={format!("{}-{}", story.stem, images.file_stem(*index))} picture={svg.clone()} />
                } else {
                    { story.step.clone() }
                }
                <div class="story-images">
                    <button type="button" class="btn" onclick={link.callback(|_| Message::SaveAll)}>{ tr!("Save all stops") }</button>
                    <button type="button" class="btn" onclick={link.callback(|_| Message::SaveAnimation)}>{ tr!("Save as animated SVG") }</button>
                    <span role="status">{ status }</span>
                </div>
            </>
        }
    }
}

async fn save_animation(
    mut images: Images,
    stem: &str,
    progress: Callback<usize>,
) -> Result<(), String> {
    let all = 0..images.list().len();
    let mut animation = Animation::new(&mut images, all.clone())?;
    for index in all {
        progress.emit(index);
        TimeoutFuture::new(0).await;
        animation.draw_next_stop();
    }
    files::save(&format!("{stem}-animation.svg"), &animation.svg());
    Ok(())
}

/// Saves one archive, because browsers block a series of downloads.
async fn save_all(mut images: Images, stem: &str, progress: Callback<usize>) -> Option<()> {
    let mut archive = ZipWriter::new(Cursor::new(Vec::new()));
    for index in 0..images.list().len() {
        progress.emit(index);
        let svg = images.svg(index);
        let png = png::bytes(with_fixed_theme(&svg, browser::is_dark())).await?;
        for (kind, bytes) in [("png", &png[..]), ("svg", svg.as_bytes())] {
            archive
                .start_file(
                    format!("{kind}/{}.{kind}", images.file_stem(index)),
                    SimpleFileOptions::default(),
                )
                .ok()?;
            archive.write_all(bytes).ok()?;
        }
    }
    files::save_blob(
        &format!("{stem}-stops.zip"),
        gloo_file::Blob::new(&archive.finish().ok()?.into_inner()[..]),
    );
    Some(())
}
