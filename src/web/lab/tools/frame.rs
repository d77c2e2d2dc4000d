//! The frame of the Story panel and of "Can this happen?". It takes the focus when the keyboard opens it, gives
//! it back to the header's menu, and keeps the current item of the panel's list in sight.

use crate::web::browser;
use yew::prelude::*;

#[derive(PartialEq, Properties)]
pub struct Props {
    /// The panel's class, which the `data-opens` attribute of its menu's button names too.
    pub name: &'static str,
    pub label: &'static str,
    /// The selector of the control that gets the focus when the keyboard opens the panel.
    pub first: &'static str,
    /// The selector of the buttons that pass the keyboard's focus to that control if they disappear.
    #[prop_or_default]
    pub transient: Option<&'static str>,
    /// The part that scrolls.
    pub list: NodeRef,
    /// The selector of the item that is scrolled into view whenever `position` changes.
    pub follows: &'static str,
    pub position: u64,
    pub children: Html,
}

pub struct SidePanel {
    scrolled_to: Option<u64>,
    /// True if a transient button had the focus before this redraw.
    may_lose_focus: bool,
}

impl Props {
    fn button(&self) -> String {
        format!(".top [data-opens~={}]", self.name)
    }
}

impl Component for SidePanel {
    type Message = ();
    type Properties = Props;

    fn create(_: &Context<Self>) -> Self {
        SidePanel { scrolled_to: None, may_lose_focus: false }
    }

    fn changed(&mut self, ctx: &Context<Self>, _: &Props) -> bool {
        let is_focused = |it| browser::find(&format!("{it}:focus-visible")).is_some();
        self.may_lose_focus |= ctx.props().transient.is_some_and(is_focused);
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let Props { name, label, children, .. } = ctx.props();
        html! { <aside class={classes!("panel", "side-panel", *name)} aria-label={*label}>{ children.clone() }</aside> }
    }

    fn rendered(&mut self, ctx: &Context<Self>, is_first: bool) {
        let props = ctx.props();
        // After a click the focus stays outside, so that the lab's keys keep working.
        if is_first && browser::find(&format!("{}:focus-visible", props.button())).is_some() {
            browser::focus(props.first);
        }
        if std::mem::take(&mut self.may_lose_focus) && browser::has_lost_focus() {
            browser::focus(props.first);
        }

        if self.scrolled_to.replace(props.position) != Some(props.position) {
            browser::keep_in_sight(&props.list, props.follows);
            // Several stops can share a step, and the one that is being edited matters most.
            browser::keep_in_sight(&props.list, &format!("{}:focus-within", props.follows));
        }
    }

    fn destroy(&mut self, ctx: &Context<Self>) {
        if browser::find(&format!(".side-panel.{}:focus-within", ctx.props().name)).is_some() {
            browser::focus(&ctx.props().button());
        }
    }
}
