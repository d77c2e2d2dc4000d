//! The plot of an experiment among the prose. Its code is fetched when a lesson first shows one.

use crate::language::tr;
use crate::web::browser::lazy::{Arrival, Chunks};
use crate::web::speed;
use yew::prelude::*;

#[derive(PartialEq, Properties)]
pub struct Props {
    pub text: AttrValue,
}

pub struct Experiment(Chunks);

impl Component for Experiment {
    type Message = Arrival;
    type Properties = Props;

    fn create(ctx: &Context<Self>) -> Self {
        let mut chunks = Chunks::default();
        if let Some(fetch) = chunks.request(speed::CODE) {
            ctx.link().send_future(fetch);
        }
        Experiment(chunks)
    }

    fn update(&mut self, _: &Context<Self>, arrival: Self::Message) -> bool {
        self.0.insert(arrival);
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let inside = match self.0.code(speed::CODE) {
            Some(speed) => (speed.figure)(ctx.props().text.clone()),
            _ if self.0.is_loading() => Html::default(),
            _ => {
                html! { <p class="astray">{ tr!("Couldn't load this plot. Reload the page to try again.") }</p> }
            }
        };
        html! { <div class="experiment">{ inside }</div> }
    }
}
