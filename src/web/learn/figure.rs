//! The figure that a part shows next to its picture: a diagram, or the latency breakdown of the last write.

use crate::web::experiments::Experiments;
use crate::web::lab::state::LabState;
use crate::web::widgets::svg::image;
use quorarium_core::lesson::player::LessonPlayer;
use quorarium_core::picture::charts::diagram::Diagram;
use quorarium_core::session::past::bookmark::Bookmark;
use quorarium_core::session::running::simulation::Simulation;
use quorarium_engine::protocol::time::Micros;
use quorarium_engine::translation::tr;
use yew::prelude::*;

pub struct Figure {
    subject: FigureContent,
    /// The figure in a wide and a narrow size, unless there is nothing to show yet.
    sizes: Option<[Html; 2]>,
}

/// What a figure shows, and what it was last drawn for.
enum FigureContent {
    /// The breakdown's code, which belongs to the Experiments page, its scale, and the position of the write's reply.
    Latency(Experiments, Micros, Option<Bookmark>),
    /// A diagram, and the fingerprint of the state.
    Diagram(Diagram, Option<u64>),
}

impl Figure {
    /// The figure of a part, if it has one. `experiments` is set if the part shows the latency.
    pub fn of(player: &LessonPlayer, experiments: Option<Experiments>) -> Option<Figure> {
        let part = &player.own_part();
        let subject = match experiments {
            Some(experiments) => FigureContent::Latency(experiments, player.longest_write(), None),
            None => FigureContent::Diagram(Diagram::named(part.diagram()?)?, None),
        };
        Some(Figure { subject, sizes: None })
    }

    /// Discards the breakdown, because another run has replaced the one that it describes. A diagram notices that itself.
    pub fn clear(&mut self) {
        if let FigureContent::Latency(.., drawn) = &mut self.subject {
            (*drawn, self.sizes) = (None, None);
        }
    }

    /// Follows the run.
    pub fn update(&mut self, state: &LabState) {
        let (session, shown) = (state.run.session(), &state.run.shown);
        match &mut self.subject {
            FigureContent::Latency(..) if state.playback.is_replaying() => {}
            // The breakdown is computed once per write, because that replays the write's steps.
            FigureContent::Latency(experiments, longest, drawn) => {
                let replies = session.calls().into_iter().filter_map(|it| Some(it.answered?.0));
                let reply =
                    replies.max().map(|step| Bookmark { branch: session.point().branch, step });
                if *drawn != reply {
                    self.sizes =
                        reply.as_ref().and_then(|_| (experiments.breakdown)(session, *longest));
                    *drawn = reply;
                }
            }
            FigureContent::Diagram(diagram, drawn) => {
                if drawn.replace(shown.fingerprint) != Some(shown.fingerprint) {
                    let chart = diagram.chart(session, &shown.scene);
                    self.sizes = Some(
                        chart.draw().map(|(shapes, frame)| image(shapes, frame, chart.words())),
                    );
                }
            }
        }
    }

    /// Draws the figure for the band below the stage. The band is kept free, so that the stage does not move.
    pub(crate) fn below_stage(&self, player: &LessonPlayer) -> Html {
        let content = |size: usize| match (self.shown(player), &self.subject) {
            (Some(sizes), _) => sizes[size].clone(),
            (None, FigureContent::Latency(..)) => {
                html! { <p class="dim">{ tr!("When a write completes, its latency is broken down here.") }</p> }
            }
            (None, FigureContent::Diagram(..)) => Html::default(),
        };

        // On a phone, the latency has a band above the stage instead.
        let comes_first = matches!(self.subject, FigureContent::Latency(..));
        html! { <>{ self.framed("wide", content(0)) }if comes_first { { self.framed("upper", content(1)) } }</> }
    }

    /// Draws the figure for the lesson's text, which shows it on screens that have no space below the stage.
    pub(crate) fn in_text(&self, player: &LessonPlayer) -> Html {
        self.shown(player)
            .map(|[_, narrow]| self.framed("narrow", narrow.clone()))
            .unwrap_or_default()
    }

    fn shown(&self, player: &LessonPlayer) -> Option<&[Html; 2]> {
        self.sizes.as_ref().filter(|_| player.shows_latency() || player.shows_diagram())
    }

    fn framed(&self, size: &str, content: Html) -> Html {
        let subject = match self.subject {
            FigureContent::Latency(..) => "breakdown",
            FigureContent::Diagram(..) => "diagram",
        };
        html! { <div class={format!("lesson-figure {subject} {size}")}>{ content }</div> }
    }
}
