//! Lets the reader place a dot on each bar of a client history, with the pointer or the keyboard.

use crate::web::widgets::memo::memo_keyed;
use quorarium_core::picture::Frame;
use quorarium_core::picture::charts::client_history::dots::{Board, Dots, Track};
use quorarium_core::session::past::client_history::ClientHistory;
use quorarium_engine::translation::{DisplayNames, NameScope, tr};
use web_sys::Element;
use yew::prelude::*;

#[derive(PartialEq, Properties)]
pub struct Props {
    pub history: ClientHistory,
    pub room: Frame,
    /// The placer redraws by itself, while the names of its page are not in use.
    pub names: Option<DisplayNames>,
}

#[derive(Default)]
pub struct DotPlacer {
    dots: Dots,
    picture: NodeRef,
}

/// What the reader does to the dot of a call.
pub enum Move {
    /// Puts it at this horizontal position in the window.
    Point(i32),
    Forward,
    Back,
    Remove,
}

impl Component for DotPlacer {
    type Message = (usize, Move);
    type Properties = Props;

    fn create(_: &Context<Self>) -> Self {
        DotPlacer::default()
    }

    fn changed(&mut self, ctx: &Context<Self>, old: &Props) -> bool {
        if ctx.props().history != old.history {
            self.dots.clear();
        }
        true
    }

    fn update(&mut self, ctx: &Context<Self>, (call, change): (usize, Move)) -> bool {
        let _names = NameScope::enter(ctx.props().names.clone());
        let board = Board::new(&ctx.props().history, ctx.props().room);
        match change {
            Move::Point(x) => {
                let Some(picture) = self.picture.cast::<Element>() else { return false };
                let bounds = picture.get_bounding_client_rect();
                let share = (f64::from(x) - bounds.left()) / bounds.width();
                board.place(&mut self.dots, call, (share * f64::from(board.frame.width)) as i32);
            }
            Move::Forward => board.nudge(&mut self.dots, call, true),
            Move::Back => board.nudge(&mut self.dots, call, false),
            Move::Remove => drop(self.dots.remove(&call)),
        }
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let _names = NameScope::enter(ctx.props().names.clone());
        let board = Board::new(&ctx.props().history, ctx.props().room);
        let Frame { width, height } = board.frame;
        let shapes = board.shapes(&self.dots).into_iter();

        html! {
            <>
                <svg ref={self.picture.clone()} viewBox={format!("0 0 {width} {height}")} preserveAspectRatio="none"
                    role="group" aria-label={tr!("Each bar is a call, from its request to its reply.")}>
                    <g aria-hidden="true">{ for shapes.map(|shape| memo_keyed(shape.key.clone(), shape)) }</g>
                    <g>{ for board.tracks(&self.dots).into_iter().map(|it| track(ctx, it)) }</g>
                </svg>
                <p class="sr" role="status">{ board.feedback(&self.dots).words }</p>
            </>
        }
    }
}

fn track(ctx: &Context<DotPlacer>, track: Track) -> Html {
    let Track { call, corner: (x, y), size: (width, height), .. } = track;

    let onpointerdown = ctx.link().callback(move |event: PointerEvent| {
        // The dot keeps following a pointer that slips off its bar.
        let _ = event.target_unchecked_into::<Element>().set_pointer_capture(event.pointer_id());
        (call, Move::Point(event.client_x()))
    });
    let onpointermove = ctx.link().batch_callback(move |event: PointerEvent| {
        let bar = event.target_unchecked_into::<Element>();
        bar.has_pointer_capture(event.pointer_id()).then(|| (call, Move::Point(event.client_x())))
    });
    let onkeydown = ctx.link().batch_callback(move |event: KeyboardEvent| {
        let change = match event.key().as_str() {
            "ArrowRight" | "ArrowUp" | "Enter" | " " => Move::Forward,
            "ArrowLeft" | "ArrowDown" => Move::Back,
            "Home" => Move::Point(0),
            "End" => Move::Point(i32::from(i16::MAX)),
            "Delete" | "Backspace" => Move::Remove,
            _ => return None,
        };
        event.prevent_default();
        event.stop_propagation();
        Some((call, change))
    });

    html! {
        <rect class="call-track" x={x.to_string()} y={y.to_string()} width={width.to_string()} height={height.to_string()} rx="4"
            role="slider" tabindex="0" aria-label={track.name} aria-valuenow={track.percent.to_string()} aria-valuetext={track.place}
            {onpointerdown} {onpointermove} {onkeydown} />
    }
}
