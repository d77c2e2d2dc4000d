//! The form of the studio.

use super::spec::{HEIGHTS, SIZES, Size, Spec, WIDTHS, language};
use crate::catalog;
use crate::language::LANGUAGES;
use crate::lesson::course::lessons;
use crate::link::View;
use crate::presets::PRESETS;
use crate::web::dom_events;
use crate::web::embed::options::{Controls, Panel, Theme};
use crate::web::lab::toolbar::view_label;
use yew::prelude::*;

/// The form; every change calls back with a new choice.
pub fn form(spec: &Spec, seen: Option<(u64, u64)>, chosen: &Callback<Spec>) -> Html {
    let change = |then: fn(&mut Spec, &str)| {
        let (spec, chosen) = (spec.clone(), chosen.clone());
        Callback::from(move |event: Event| {
            let mut spec = spec.clone();
            let control = dom_events::element(event.target());
            then(&mut spec, &control.as_ref().map(dom_events::value).unwrap_or_default());
            chosen.emit(spec);
        })
    };
    html! {
        <form class="choices" onsubmit={|event: SubmitEvent| event.prevent_default()}>
            <label class="wide">
                <span>{ "Content" }</span>
                <select class="field" onchange={change(|spec, name| spec.choose(name))}>{ subjects(spec) }</select>
            </label>
            if !spec.is_lesson() { { moment(spec, seen, chosen, &change) } }
            <fieldset>
                <legend>{ "Size" }</legend>
                <label class="wide">
                    <span>{ "Preset" }</span>
                    <select class="field" onchange={change(|spec, at| {
                        if let Some(size) = at.parse().ok().and_then(|at: usize| SIZES.get(at)) {
                            spec.size = *size;
                        }
                    })}>
                        <option value="" selected={!SIZES.contains(&spec.size)}>{ "Custom" }</option>
                        { for SIZES.iter().enumerate().map(|(at, size)| html! {
                            <option value={at.to_string()} selected={*size == spec.size}>
                                { format!("{} × {}", size.width, size.height.unwrap_or_default()) }
                            </option>
                        }) }
                    </select>
                </label>
                { number("Width", spec.size.width, WIDTHS, change(|spec, text| {
                    if let Ok(width) = text.parse::<u32>() {
                        spec.size.width = width.clamp(WIDTHS.0, WIDTHS.1);
                    }
                })) }
                if let Some(height) = spec.size.height {
                    { number("Height", height, HEIGHTS, change(|spec, text| {
                        if let Ok(height) = text.parse::<u32>() {
                            spec.size.height = Some(height.clamp(HEIGHTS.0, HEIGHTS.1));
                        }
                    })) }
                }
                { tick("Fit height to content", spec.size.height.is_none(), change(|spec, on| {
                    spec.size = Size { height: (on != "on").then_some(420), ..spec.size };
                    spec.options.fits_content = spec.size.height.is_none();
                })) }
            </fieldset>
            <fieldset>
                <legend>{ "Appearance" }</legend>
                { choice("Controls", &Controls::ALL, spec.options.controls, change(|spec, name| {
                    spec.options.controls = found(&Controls::ALL, name);
                })) }
                { choice("Theme", &Theme::ALL, spec.options.theme, change(|spec, name| {
                    spec.options.theme = found(&Theme::ALL, name);
                })) }
                <label class="wide">
                    <span>{ "Language" }</span>
                    <select class="field" onchange={change(|spec, tag| spec.language = language(tag))}>
                        { for LANGUAGES.iter().map(|(tag, name)| html! {
                            <option value={*tag} lang={*tag} selected={spec.language == Some(tag)}>{ *name }</option>
                        }) }
                    </select>
                </label>
                { tick("Logs next to the cluster", spec.options.has(Panel::Logs), change(|spec, on| spec.options.put(Panel::Logs, on == "on"))) }
                { tick("Step explanations", spec.options.has(Panel::Caption), change(|spec, on| spec.options.put(Panel::Caption, on == "on"))) }
                { tick("Timeline", spec.options.has(Panel::Timeline), change(|spec, on| spec.options.put(Panel::Timeline, on == "on"))) }
                { tick("Let readers inject faults", spec.options.has_faults, change(|spec, on| spec.options.has_faults = on == "on")) }
            </fieldset>
        </form>
    }
}

/// The choices of content: clusters, presets and lessons, and the present one if it is none of them.
fn subjects(spec: &Spec) -> Html {
    let option = |name: String, title: String| {
        let is_chosen = name == spec.name && spec.parameter("s").is_none();
        html! { <option value={name} selected={is_chosen}>{ title }</option> }
    };
    let titled = |text: &str, name: &str| {
        let title = text.lines().find_map(|line| line.strip_prefix("title "));
        title.unwrap_or(name).to_string()
    };
    let is_known = spec.parameter("s").is_none() && spec.parameter("scenario").is_none();
    html! {
        <>
            if !is_known { <option value="" selected=true disabled=true>{ "The run from your link" }</option> }
            <optgroup label="New cluster">
                { for catalog::entries().map(|entry| option(entry.name.to_string(), entry.title.to_string())) }
            </optgroup>
            { for catalog::entries().map(|entry| html! {
                <optgroup label={entry.title}>
                    { for PRESETS.iter().filter(|it| it.protocol == entry.name).map(|it| {
                        option(format!("{}/{}", it.protocol, it.name), titled(it.text, it.name))
                    }) }
                </optgroup>
            }) }
            <optgroup label="Lessons">
                { for lessons().flat_map(|entry| (1..=entry.parts).map(move |part| (entry, part))).map(|(entry, part)| {
                    option(format!("learn/{}/{part}", entry.id), format!("{}, part {part}", entry.title))
                }) }
            </optgroup>
        </>
    }
}

/// The step and the view.
fn moment(
    spec: &Spec,
    seen: Option<(u64, u64)>,
    chosen: &Callback<Spec>,
    change: &impl Fn(fn(&mut Spec, &str)) -> Callback<Event>,
) -> Html {
    let take = |step: u64| {
        let (mut spec, chosen) = (spec.clone(), chosen.clone());
        spec.set_parameter("f", None);
        spec.set_parameter("k", Some(step.to_string()));
        Callback::from(move |_: MouseEvent| chosen.emit(spec.clone()))
    };
    let view = spec.parameter("v").and_then(View::parse).unwrap_or(View::Stage);
    html! {
        <fieldset>
            <legend>{ "Starting point" }</legend>
            <label>
                <span>{ "Step" }</span>
                <input class="field" type="number" min="0" max={seen.map(|(_, last)| last.to_string())}
                    value={spec.parameter("k").unwrap_or("0").to_string()}
                    onchange={change(|spec, text| {
                        if let Ok(step) = text.parse::<u64>() {
                            spec.set_parameter("f", None);
                            spec.set_parameter("k", Some(step.to_string()));
                        }
                    })} />
            </label>
            <label>
                <span>{ "View" }</span>
                <select class="field" onchange={change(|spec, name| {
                    spec.set_parameter("v", Some(name.to_string()).filter(|name| name != View::Stage.name()));
                })}>
                    { for View::ALL.iter().map(|it| html! {
                        <option value={it.name()} selected={*it == view}>{ view_label(*it).1 }</option>
                    }) }
                </select>
            </label>
            if let Some((step, last)) = seen {
                <p class="wide seen">
                    <span class="mid">{ format!("The preview shows step {step} of {last}.") }</span>
                    <button type="button" class="btn" disabled={spec.step().unwrap_or_default() == step} onclick={take(step)}>
                        { "Use this step" }
                    </button>
                </p>
            }
        </fieldset>
    }
}

fn number(name: &'static str, value: u32, within: (u32, u32), change: Callback<Event>) -> Html {
    html! {
        <label>
            <span>{ name }</span>
            <input class="field" type="number" min={within.0.to_string()} max={within.1.to_string()}
                value={value.to_string()} onchange={change} />
        </label>
    }
}

fn tick(name: &'static str, is_on: bool, change: Callback<Event>) -> Html {
    html! {
        <label class="wide tick">
            <input type="checkbox" checked={is_on} onchange={change} /><span>{ name }</span>
        </label>
    }
}

fn choice<T: Copy + PartialEq>(
    name: &'static str,
    all: &[(T, &'static str)],
    present: T,
    change: Callback<Event>,
) -> Html {
    html! {
        <label>
            <span>{ name }</span>
            <select class="field" onchange={change}>
                { for all.iter().map(|(it, name)| html! {
                    <option value={*name} selected={*it == present}>{ *name }</option>
                }) }
            </select>
        </label>
    }
}

fn found<T: Copy + Default>(all: &[(T, &str)], name: &str) -> T {
    all.iter().find(|(_, known)| *known == name).map(|(it, _)| *it).unwrap_or_default()
}
