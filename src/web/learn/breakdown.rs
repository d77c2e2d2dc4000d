//! The latency breakdown of the last write, for the parts whose picture shows it.

use crate::language::tr;
use crate::lesson::player::Player;
use crate::session::bookmark::Bookmark;
use crate::session::{Session, Simulation};
use crate::web::speed::Speed;
use yew::prelude::*;

pub struct Breakdown {
    /// The diagram's code, which belongs to the Performance page.
    speed: Speed,
    /// The position of the reply to the write that is drawn, and the diagram in a wide and a narrow size.
    drawn: Option<(Bookmark, Option<[Html; 2]>)>,
}

impl Breakdown {
    pub fn new(speed: Speed) -> Breakdown {
        Breakdown { speed, drawn: None }
    }

    /// Discards the diagram, because another run has replaced the one that it describes.
    pub fn clear(&mut self) {
        self.drawn = None;
    }

    /// Follows the run. The diagram is computed once per write, because that replays the write's steps.
    pub fn update(&mut self, session: &Session) {
        let last = session.calls().into_iter().filter_map(|call| Some(call.answered?.0)).max();
        let reply = last.map(|step| Bookmark { branch: session.point().branch, step });
        if self.drawn.as_ref().map(|(drawn, _)| drawn) != reply.as_ref() {
            self.drawn = reply.map(|reply| (reply, (self.speed.breakdown)(session)));
        }
    }

    /// Draws the diagram for the space below the stage. That space is kept free, so that the stage does not move.
    pub fn below_stage(&self, player: &Player) -> Html {
        let diagram = self.diagrams(player).map(|[wide, _]| wide.clone());
        let promise = || {
            html! { <p class="dim">{ tr!("When a write completes, its latency is broken down here.") }</p> }
        };
        html! { <div class="breakdown wide">{ diagram.unwrap_or_else(promise) }</div> }
    }

    /// Draws the diagram for the lesson's text, which shows it on screens that have no space below the stage.
    pub fn in_text(&self, player: &Player) -> Html {
        html! {
            if let Some([_, narrow]) = self.diagrams(player) {
                <div class="breakdown narrow">{ narrow.clone() }</div>
            }
        }
    }

    fn diagrams(&self, player: &Player) -> Option<&[Html; 2]> {
        self.drawn.as_ref().filter(|_| player.shows_latency())?.1.as_ref()
    }
}
