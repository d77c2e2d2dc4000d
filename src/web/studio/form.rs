//! The form of the studio.

use super::content::{Item, items, section_of, sections};
use crate::web::dom_events;
use crate::web::embed::options::{Controls, Panel, Theme};
use crate::web::embed::spec::{HEIGHTS, SIZES, Size, Spec, WIDTHS, language};
use crate::web::widgets::number_field::NumberField;
use quorarium_core::link::Kind;
use quorarium_core::link::figure::RestingStop;
use quorarium_core::text::language::LANGUAGES;
use quorarium_engine::translation::tr;
use yew::prelude::*;

/// The current choice, and the callback that receives a changed one.
struct Form<'a> {
    spec: &'a Spec,
    chosen: &'a Callback<Spec>,
}

/// Draws the form. `seen` is the position that the preview shows, and its last position.
pub fn form(
    spec: &Spec,
    seen: Option<(u64, u64)>,
    is_story: bool,
    figure: Html,
    chosen: &Callback<Spec>,
) -> Html {
    let form = Form { spec, chosen };
    html! {
        <form class="choices" onsubmit={|event: SubmitEvent| event.prevent_default()}>
            { form.content() }
            { figure }
            { match spec.kind() {
                Kind::Lesson | Kind::Experiment | Kind::Exercise => Html::default(),
                Kind::Practice => form.seed(),
                _ => form.starting_point(seen, is_story),
            } }
            { form.size() }
            { form.appearance() }
        </form>
    }
}

impl Form<'_> {
    /// A callback that applies the value of a control to the choice.
    fn change(&self, apply: fn(&mut Spec, &str)) -> Callback<Event> {
        let (spec, chosen) = (self.spec.clone(), self.chosen.clone());
        Callback::from(move |event: Event| {
            let mut spec = spec.clone();
            let control = dom_events::element(event.target());
            apply(&mut spec, &control.as_ref().map(dom_events::value).unwrap_or_default());
            chosen.emit(spec);
        })
    }

    fn content(&self) -> Html {
        let (spec, section) = (self.spec, section_of(self.spec));
        let all = items(section);
        let item = |it: &Item| option(&it.address, &it.title, it.is_shown_by(spec));
        let group = |group: &[Item]| match group[0].group {
            "" => group.iter().map(item).collect(),
            label => html! { <optgroup {label}>{ for group.iter().map(item) }</optgroup> },
        };
        let choose_section = self.change(|spec, section| {
            if let Some(first) = items(section).first() {
                spec.choose(&first.address);
            }
        });
        // A browser ignores `selected` on an option that the reader has used, so each section gets a new select.
        html! {
            <fieldset>
                <label class="wide">
                    <span>{ tr!("Kind") }</span>
                    <select class="field" onchange={choose_section}>
                        { for sections().map(|(name, title)| option(name, title, name == section)) }
                    </select>
                </label>
                <>
                    <label class="wide" key={section}>
                        <span>{ tr!("Content") }</span>
                        <select class="field" onchange={self.change(Spec::choose)}>
                            if !all.iter().any(|it| it.is_shown_by(spec)) {
                                <option value="" selected=true disabled=true>{ if spec.parameter("s").is_some() { tr!("Your own figure") } else { tr!("The run from your link") } }</option>
                            }
                            { for all.chunk_by(|one, next| one.group == next.group).map(group) }
                        </select>
                    </label>
                </>
            </fieldset>
        }
    }

    /// The seed of a practice problem. Without one, each reader gets a different problem.
    fn seed(&self) -> Html {
        let choose = self.change(|spec, text| {
            spec.set_parameter("seed", text.parse::<u32>().ok().map(|seed| seed.to_string()));
        });
        html! {
            <fieldset>
                <legend>{ tr!("Starting point") }</legend>
                <label class="wide">
                    <span>{ tr!("Seed (leave empty for a random problem)") }</span>
                    <NumberField max={u32::MAX.to_string()}
                        value={self.spec.parameter("seed").unwrap_or_default().to_string()} onchange={choose} />
                </label>
            </fieldset>
        }
    }

    /// The step or the time, and the view. A story has a step only if the author prefers it to a stop.
    fn starting_point(&self, seen: Option<(u64, u64)>, is_story: bool) -> Html {
        let (spec, views) = (self.spec, views(self.spec.kind()));
        let is_time = spec.kind().counts_time();
        let view = spec.parameter("v").or(views.first().map(|it| it.0));
        let has_step = !is_story || spec.step().is_some();
        let value = self.opening_step(seen);
        let choose_view = self.change(|spec, name| {
            let is_default = self::views(spec.kind()).first().is_some_and(|it| it.0 == name);
            spec.set_parameter("v", (!is_default).then(|| name.to_string()));
        });
        html! {
            <>
                <fieldset key={spec.name.clone()}>
                    <legend>{ tr!("Starting point") }</legend>
                    if is_story { { self.story_start(seen.unwrap_or_default().0) } }
                    if has_step {
                        <label>
                            <span>{ if is_time { tr!("Time (ms)") } else { tr!("Step") } }</span>
                            <NumberField takes_fractions={is_time}
                                max={seen.map(|(_, last)| spec.position_text(last))}
                                value={value.map(|it| spec.position_text(it)).unwrap_or_default()}
                                onchange={self.change(Spec::enter_position)} />
                        </label>
                    }
                    if !views.is_empty() {
                        { select(tr!("View"), choose_view, views.iter().map(|(name, label)| option(name, label, Some(*name) == view)).collect()) }
                    }
                    { for seen.filter(|_| has_step).map(|seen| self.preview_position(seen)) }
                </fieldset>
            </>
        }
    }

    /// The choice between a story's last stop, its first, and the step that the preview shows.
    fn story_start(&self, shown: u64) -> Html {
        let (spec, chosen) = (self.spec.clone(), self.chosen.clone());
        let onchange = Callback::from(move |event: Event| {
            let mut spec = spec.clone();
            match dom_events::element(event.target()).as_ref().map(dom_events::value) {
                Some(stop) if !stop.is_empty() => spec.rest_at(&stop),
                _ => spec.set_position(shown),
            }
            chosen.emit(spec);
        });

        let current = match self.spec.step() {
            Some(_) => "",
            None => self.spec.parameter(RestingStop::PARAMETER).unwrap_or("1"),
        };
        let choices =
            [("last", tr!("Last stop")), ("1", tr!("First stop")), ("", tr!("This step"))];
        let is_listed = choices.iter().any(|(stop, _)| *stop == current);
        html! {
            <label class="wide">
                <span>{ tr!("Readers first see") }</span>
                <select class="field" {onchange}>
                    { for choices.iter().map(|(stop, label)| option(stop, label, *stop == current)) }
                    if !is_listed { { option(current, &tr!("Stop {number}", number = current), true) } }
                </select>
            </label>
        }
    }

    /// The chosen step, or else the one at which a lab opens: the end of the author's own run, or the start of any other.
    fn opening_step(&self, seen: Option<(u64, u64)>) -> Option<u64> {
        let own_end = seen.filter(|_| self.spec.parameter("s").is_some()).map(|(_, last)| last);
        self.spec.step().or((self.spec.kind() == Kind::Lab).then(|| own_end.unwrap_or(0)))
    }

    fn preview_position(&self, (position, last): (u64, u64)) -> Html {
        let disabled = self.opening_step(Some((position, last))).unwrap_or_default() == position;
        let (mut spec, chosen) = (self.spec.clone(), self.chosen.clone());
        let (now, last) = (spec.position_text(position), spec.position_text(last));
        let (says, button) = match spec.kind().counts_time() {
            true => (
                tr!("The preview shows {time} ms of {last} ms.", time = now, last),
                tr!("Use this time"),
            ),
            false => (
                tr!("The preview shows step {step} of {last}.", step = now, last),
                tr!("Use this step"),
            ),
        };
        spec.set_position(position);
        html! {
            <p class="wide seen">
                <span class="mid">{ says }</span>
                <button type="button" class="btn" {disabled} onclick={move |_| chosen.emit(spec.clone())}>{ button }</button>
            </p>
        }
    }

    fn size(&self) -> Html {
        let size = self.spec.size;
        html! {
            <fieldset>
                <legend>{ tr!("Size") }</legend>
                <label class="wide">
                    <span>{ tr!("Preset") }</span>
                    <select class="field" onchange={self.change(|spec, index| {
                        if let Some(size) = index.parse().ok().and_then(|index: usize| SIZES.get(index)) {
                            spec.size = *size;
                        }
                    })}>
                        { option("", tr!("Custom"), !SIZES.contains(&size)) }
                        { for SIZES.iter().enumerate().map(|(index, it)| {
                            option(&index.to_string(), &format!("{} × {}", it.width, it.height.unwrap_or_default()), *it == size)
                        }) }
                    </select>
                </label>
                { number(tr!("Width"), size.width, WIDTHS, self.change(|spec, text| {
                    if let Ok(width) = text.parse::<u32>() {
                        spec.size.width = width.clamp(WIDTHS.0, WIDTHS.1);
                    }
                })) }
                if let Some(height) = size.height {
                    { number(tr!("Height"), height, HEIGHTS, self.change(|spec, text| {
                        if let Ok(height) = text.parse::<u32>() {
                            spec.size.height = Some(height.clamp(HEIGHTS.0, HEIGHTS.1));
                        }
                    })) }
                }
                { checkbox(tr!("Fit height to content"), size.height.is_none(), self.change(|spec, on| {
                    spec.size = Size { height: (on != "on").then_some(420), ..spec.size };
                    spec.options.fits_content = spec.size.height.is_none();
                })) }
            </fieldset>
        }
    }

    fn appearance(&self) -> Html {
        let (spec, options) = (self.spec, &self.spec.options);
        html! {
            <fieldset>
                <legend>{ tr!("Appearance") }</legend>
                if spec.has_playback() {
                    { choice(tr!("Controls"), &Controls::ALL, options.controls, self.change(|spec, name| {
                        spec.options.controls = found(&Controls::ALL, name);
                    })) }
                }
                { choice(tr!("Theme"), &Theme::ALL, options.theme, self.change(|spec, name| {
                    spec.options.theme = found(&Theme::ALL, name);
                })) }
                <label class="wide">
                    <span>{ tr!("Language") }</span>
                    <select class="field" onchange={self.change(|spec, tag| spec.language = language(tag))}>
                        { for LANGUAGES.iter().map(|(tag, name)| html! {
                            <option value={*tag} lang={*tag} selected={spec.language == Some(tag)}>{ *name }</option>
                        }) }
                    </select>
                </label>
                if spec.has_logs() {
                    { checkbox(tr!("Logs next to the cluster"), options.has(Panel::Logs), self.change(|spec, on| spec.options.put(Panel::Logs, on == "on"))) }
                }
                if spec.has_playback() {
                    { checkbox(tr!("Step explanations"), options.has(Panel::Caption), self.change(|spec, on| spec.options.put(Panel::Caption, on == "on"))) }
                    { checkbox(tr!("Timeline"), options.has(Panel::Timeline), self.change(|spec, on| spec.options.put(Panel::Timeline, on == "on"))) }
                }
                if spec.takes_faults() {
                    { checkbox(tr!("Let readers inject faults"), options.has_faults, self.change(|spec, on| spec.options.has_faults = on == "on")) }
                }
                if spec.has_logs() && options.has_faults {
                    { checkbox(tr!("Console (etcd, Kubernetes and ZooKeeper only)"), options.has(Panel::Console), self.change(|spec, on| spec.options.put(Panel::Console, on == "on"))) }
                }
            </fieldset>
        }
    }
}

/// The value and the label of each view, the default first.
fn views(kind: Kind) -> Vec<(&'static str, &'static str)> {
    let (names, labels) = match kind {
        Kind::Lab => (kind.views(), [tr!("Cluster"), tr!("Space-time"), tr!("Tables")]),
        Kind::MultiRaft => (kind.views(), [tr!("Stores"), tr!("Ranges"), tr!("Balance")]),
        Kind::Comparison => (kind.views(), [tr!("Timeline"), tr!("Clusters"), tr!("Numbers")]),
        // The diagram has no name in addresses.
        Kind::Counterexample => return vec![("", tr!("Diagram")), ("stage", tr!("Side by side"))],
        _ => return Vec::new(),
    };
    names.iter().copied().zip(labels).collect()
}

pub(super) fn option(value: &str, label: &str, selected: bool) -> Html {
    html! { <option value={value.to_string()} {selected}>{ label }</option> }
}

pub(super) fn select(label: &'static str, onchange: Callback<Event>, options: Html) -> Html {
    html! { <label><span>{ label }</span><select class="field" {onchange}>{ options }</select></label> }
}

fn number(label: &'static str, value: u32, within: (u32, u32), change: Callback<Event>) -> Html {
    html! {
        <label>
            <span>{ label }</span>
            <NumberField min={within.0} max={within.1.to_string()} value={value.to_string()} onchange={change} />
        </label>
    }
}

pub(super) fn checkbox(label: &'static str, is_on: bool, change: Callback<Event>) -> Html {
    html! {
        <label class="wide tick">
            <input type="checkbox" checked={is_on} onchange={change} /><span>{ label }</span>
        </label>
    }
}

pub(super) fn choice<T: Copy + PartialEq>(
    label: &'static str,
    all: &[(T, &'static str)],
    current: T,
    change: Callback<Event>,
) -> Html {
    select(label, change, all.iter().map(|(it, name)| option(name, name, *it == current)).collect())
}

fn found<T: Copy + Default>(all: &[(T, &str)], name: &str) -> T {
    all.iter().find(|(_, known)| *known == name).map(|(it, _)| *it).unwrap_or_default()
}
