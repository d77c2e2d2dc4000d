//! The replicas of a store on a canvas. Only the squares that have changed are painted.

use super::command::Command;
use crate::web::action::UiAction;
use quorarium_core::picture::charts::multi_raft::{Grid, Square};
use quorarium_engine::multi_raft::descriptor::RangeId;
use std::rc::Rc;
use wasm_bindgen::JsCast;
use web_sys::{CanvasRenderingContext2d, HtmlCanvasElement};
use yew::prelude::*;

#[derive(PartialEq, Properties)]
pub struct Props {
    pub squares: Rc<Vec<(RangeId, Square)>>,
    /// The number of squares to make room for, which is the same for every store.
    pub most: u32,
    pub selected: Option<RangeId>,
    /// A counter that changes whenever the size or the theme may have changed.
    pub looks: u32,
    pub label: AttrValue,
    pub act: Callback<UiAction>,
}

#[derive(Default)]
pub struct Squares {
    canvas: NodeRef,
    grid: Grid,
    /// The fill and edge colors of each kind of square.
    colors: Vec<(String, String)>,
    painted: Vec<Square>,
    /// The inputs that the canvas was prepared for: `looks`, `most` and the index of the selected square.
    made_for: Option<(u32, u32, Option<usize>)>,
}

impl Component for Squares {
    type Message = MouseEvent;
    type Properties = Props;

    fn create(_: &Context<Self>) -> Self {
        Squares::default()
    }

    fn update(&mut self, ctx: &Context<Self>, click: MouseEvent) -> bool {
        let Some(canvas) =
            self.canvas.cast::<HtmlCanvasElement>().filter(|_| self.made_for.is_some())
        else {
            return false;
        };
        let bounds = canvas.get_bounding_client_rect();
        let x = (f64::from(click.client_x()) - bounds.left()) * f64::from(canvas.width())
            / bounds.width();
        let y = (f64::from(click.client_y()) - bounds.top()) * f64::from(canvas.height())
            / bounds.height();
        if let Some((range, _)) = ctx.props().squares.get(self.grid.place_at(x as u32, y as u32)) {
            ctx.props().act.emit(Command::Select(range.to_string()).into());
        }
        false
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        html! { <canvas ref={&self.canvas} role="img" aria-label={&ctx.props().label} onclick={ctx.link().callback(|click| click)} /> }
    }

    fn rendered(&mut self, ctx: &Context<Self>, _: bool) {
        self.paint(ctx.props());
    }
}

impl Squares {
    /// Resizes the canvas and reads its colors from the style sheet. Resizing also clears the canvas.
    fn prepare(&mut self, canvas: &HtmlCanvasElement, most: u32) -> Option<()> {
        let (window, bounds) = (gloo_utils::window(), canvas.get_bounding_client_rect());
        let [width, height] = [bounds.width(), bounds.height()]
            .map(|it| (it * window.device_pixel_ratio()).round() as u32);
        canvas.set_width(width);
        canvas.set_height(height);
        let style = window.get_computed_style(canvas).ok()??;
        let color = |square: Square, part| {
            style.get_property_value(&format!("--{}{part}", square.name())).unwrap_or_default()
        };
        self.colors = Square::ALL.map(|it| (color(it, ""), color(it, "-edge"))).to_vec();
        (self.grid, self.painted) = (Grid::fit(most, width, height), Vec::new());
        Some(())
    }

    fn paint(&mut self, Props { squares, most, selected, looks, .. }: &Props) -> Option<()> {
        let canvas = self.canvas.cast::<HtmlCanvasElement>()?;
        let ring =
            selected.and_then(|range| squares.binary_search_by_key(&range, |(it, _)| *it).ok());
        if self.made_for != Some((*looks, *most, ring)) {
            self.prepare(&canvas, *most)?;
            self.made_for = Some((*looks, *most, ring));
        }
        let pen: CanvasRenderingContext2d = canvas.get_context("2d").ok()??.unchecked_into();
        let side = f64::from(self.grid.side());
        let corner = |place| {
            let (x, y) = self.grid.corner(place);
            (f64::from(x), f64::from(y))
        };
        let changed: Vec<usize> = (0..squares.len())
            .filter(|it| self.painted.get(*it) != Some(&squares[*it].1))
            .collect();
        for (kind, (fill, edge)) in Square::ALL.into_iter().zip(&self.colors) {
            // The smallest squares have no room for a fill, so they are painted in the edge color.
            let layers: &[_] = if edge.is_empty() {
                &[(fill, 0.0)]
            } else if side < 4.0 {
                &[(edge, 0.0)]
            } else {
                &[(edge, 0.0), (fill, 1.0)]
            };
            for (color, inset) in layers {
                pen.set_fill_style_str(color);
                for (x, y) in
                    changed.iter().filter(|it| squares[**it].1 == kind).map(|it| corner(*it))
                {
                    pen.fill_rect(x + inset, y + inset, side - 2.0 * inset, side - 2.0 * inset);
                }
            }
        }
        for (x, y) in (squares.len()..self.painted.len()).map(corner) {
            pen.clear_rect(x, y, side, side);
        }
        if let Some((x, y)) = ring.map(corner) {
            let unit = gloo_utils::window().device_pixel_ratio().round();
            let (own_fill, own_edge) = &self.colors[squares[ring?].1 as usize];
            let [ink, paper] =
                [Square::Leader, Square::Stopped].map(|it| &self.colors[it as usize].0);
            for (color, out) in [
                (paper, 7.0),
                (ink, 5.0),
                (paper, 2.0),
                (if own_edge.is_empty() { own_fill } else { own_edge }, 0.0),
            ] {
                pen.set_fill_style_str(color);
                pen.fill_rect(
                    x - out * unit,
                    y - out * unit,
                    side + 2.0 * out * unit,
                    side + 2.0 * out * unit,
                );
            }
        }
        self.painted = squares.iter().map(|(_, it)| *it).collect();
        Some(())
    }
}
