//! The Story panel's element. It takes the focus from the Story button, gives it back, and scrolls to the current stop.

use crate::language::tr;
use crate::web::browser;
use yew::prelude::*;

const BUTTON: &str = ".top [data-do^=story]";

#[derive(PartialEq, Properties)]
pub struct Props {
    /// The list of stops.
    pub list: NodeRef,
    /// The number of stops up to the current step.
    pub passed: usize,
    pub children: Html,
}

pub struct Frame {
    scrolled_to: Option<usize>,
}

impl Component for Frame {
    type Message = ();
    type Properties = Props;

    fn create(_: &Context<Self>) -> Self {
        Frame { scrolled_to: None }
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        html! { <aside class="panel story" aria-label={tr!("Story")}>{ ctx.props().children.clone() }</aside> }
    }

    fn rendered(&mut self, ctx: &Context<Self>, is_first: bool) {
        // A click does not focus the button, so only the keyboard moves the focus.
        if is_first && browser::find(&format!("{BUTTON}:focus")).is_some() {
            browser::focus(".story .seg .on");
        }
        let Props { list, passed, .. } = ctx.props();
        if self.scrolled_to.replace(*passed) != Some(*passed) {
            browser::keep_in_sight(list, ".now");
        }
    }

    fn destroy(&mut self, _: &Context<Self>) {
        if browser::find(".story:focus-within").is_some() {
            browser::focus(BUTTON);
        }
    }
}
