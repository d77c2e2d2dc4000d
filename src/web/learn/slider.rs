//! Draws a part's slider, and the result of the value that it is set to.

use super::part::PartView;
use crate::web::action::LessonCommand;
use quorarium_engine::translation::tr;
use yew::prelude::*;

impl PartView<'_> {
    /// Position 0 stands for the run before any value, and the values follow it. A slider that rests at a value begins at 1.
    pub(super) fn slider(&self) -> Html {
        let Some((at, slider)) = self.reading.shown().slider() else { return Html::default() };
        let rest = slider.rest().map(|index| (index, &slider.values[index].reading));
        let (first, slid) = (usize::from(rest.is_some()), self.reading.shown().slid().or(rest));
        let position = slid.map_or(0, |(index, _)| index + 1);
        let labels: Vec<&str> =
            [tr!("Start")].into_iter().chain(slider.values.iter().map(|it| &*it.label)).collect();
        // The labels are larger targets than the slider's steps. The keyboard uses the slider itself.
        let tick = |(place, label): (usize, &&str)| {
            html! { <span class={(place == position).then_some("on")} data-do={LessonCommand::Slide(place)}>{ *label }</span> }
        };
        html! {
            <section class="vary" data-count={(labels.len() - first).to_string()}>
                <h2 id="vary">{ self.own(&slider.label) }</h2>
                <input type="range" min={first.to_string()} max={slider.values.len().to_string()} ~value={position.to_string()} aria-labelledby="vary"
                    aria-valuetext={labels[position].to_string()} data-do="guide slide {}" />
                <div class="ticks" aria-hidden="true">{ for labels.iter().enumerate().skip(first).map(tick) }</div>
                <p class="result" role="status">
                    { match slid {
                        Some((_, reading)) => self.text(at, reading),
                        None => html! { <span class="dim">{ tr!("Move the slider to run the cluster with each value.") }</span> },
                    } }
                </p>
            </section>
        }
    }
}
