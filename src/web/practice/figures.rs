//! The figure of a problem. Logs and tables are HTML, so that they wrap and screen readers can move through them. Networks
//! and histories are the pictures that a still also has.

use crate::web::widgets::measured::Measured;
use crate::web::widgets::svg::image;
use quorarium_core::picture::Frame;
use quorarium_core::picture::stills::flow::Flow;
use quorarium_core::tools::practice::drawing::{describe, describe_log, draw, term_class};
use quorarium_core::tools::practice::problem::{Figure, LogRow, Message};
use quorarium_engine::translation::tr;
use yew::prelude::*;

pub fn figure(figure: &Figure, is_revealed: bool, room: &Measured) -> Html {
    match figure {
        Figure::Logs { rows, indexed } => {
            let logs = Logs::new(rows, *indexed, is_revealed);
            html! {
                <div class="logs">
                    if *indexed { <div class="about-what" aria-hidden="true">{ logs.indexes() }</div> }
                    { for rows.iter().map(|row| html! { <div class="about-what">{ logs.row(row) }</div> }) }
                </div>
            }
        }
        Figure::Table { columns, rows } => table(columns, rows),
        Figure::Network { .. } | Figure::History { .. } => {
            let mut flow = Flow::new(room.size.width as i32);
            draw(&mut flow, figure);
            let frame = Frame { width: room.size.width, height: flow.height.unsigned_abs() };
            html! { <div class="drawing" ref={&room.node}>{ image(flow.pen.0, frame, describe(figure)) }</div> }
        }
    }
}

/// What the rows of one figure have in common, so that their entries line up.
pub struct Logs {
    length: usize,
    class: Classes,
    is_indexed: bool,
    shows_marks: bool,
}

impl Logs {
    pub fn new(rows: &[LogRow], is_indexed: bool, shows_marks: bool) -> Logs {
        let cells = rows.iter().flat_map(|row| &row.cells).flatten();
        let is_wide = cells.map(|cell| cell.text.chars().count()).max() > Some(2);
        Logs {
            length: rows.iter().map(|row| row.cells.len()).max().unwrap_or_default().max(1),
            class: classes!("entries", is_wide.then_some("wide"), is_indexed.then_some("indexed")),
            is_indexed,
            shows_marks,
        }
    }

    /// The heading of the columns.
    pub fn indexes(&self) -> Html {
        html! {
            if self.is_indexed {
                <span class="server">{ tr!("Index") }</span>
                <span class={classes!(self.class.clone(), "indexes")}>{ for (1..=self.length).map(|index| html! { <i>{ index }</i> }) }</span>
            }
        }
    }

    /// A server's name and its log.
    pub fn row(&self, row: &LogRow) -> Html {
        let entry = |index: usize| match row.cells.get(index) {
            Some(Some(cell)) => {
                let marked = (cell.marked && self.shows_marks).then_some("marked");
                html! { <i class={classes!("entry", term_class(cell.term), marked)}>{ &cell.text }</i> }
            }
            Some(None) => html! { <i class="entry hole" /> },
            None if index == 0 => html! { <i class="no-entries">{ tr!("empty") }</i> },
            None => html! { <i /> },
        };
        html! {
            <>
                <span class="server"><b class="name">{ &row.label }</b>if !row.note.is_empty() { { " " }<small>{ &row.note }</small> }</span>
                <span class={self.class.clone()} role="img" aria-label={describe_log(row, self.is_indexed)}>{ for (0..self.length).map(entry) }</span>
            </>
        }
    }
}

fn table(columns: &[String], rows: &[Vec<String>]) -> Html {
    let cell = |(column, text): (usize, &String)| match column {
        0 => html! { <th scope="row">{ text }</th> },
        _ => html! { <td>{ text }</td> },
    };
    let heading = |text: &String| match text.is_empty() {
        true => html! { <td /> },
        false => html! { <th scope="col">{ text }</th> },
    };
    html! {
        <table class="states">
            <thead><tr>{ for columns.iter().map(heading) }</tr></thead>
            <tbody>{ for rows.iter().map(|row| html! { <tr>{ for row.iter().enumerate().map(cell) }</tr> }) }</tbody>
        </table>
    }
}

pub fn message(message: &Message) -> Html {
    let field =
        |(name, value): &(String, String)| html! { <div><dt>{ name }</dt><dd>{ value }</dd></div> };
    html! {
        <div class="envelope">
            <b>{ &message.title }</b>
            if !message.fields.is_empty() { <dl>{ for message.fields.iter().map(field) }</dl> }
        </div>
    }
}
