//! Draws the grid as a modal dialog, and handles its keys and the clipboard.

use super::saving::{forget_grid, resume_grid, save_grid};
use crate::web::lab::live::LiveLab;
use crate::web::lab::state::LabState;
use crate::web::lab::state::ask::SharedGrid;
use crate::web::player::Handle;
use crate::web::widgets::icon::icon;
use crate::web::{browser, dom_events, icons};
use js_sys::{Function, Reflect};
use quorarium_core::tools::can_this_happen::grid::{Column, Grid, Place};
use quorarium_engine::translation::{lookup, tr};
use std::cell::Cell;
use std::rc::Rc;
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{DataTransfer, HtmlInputElement};
use yew::html::Scope;
use yew::prelude::*;

/// The dialog, if it is open.
pub fn view(state: &LabState, lab: &Handle<LiveLab>) -> Html {
    let grid = state.ask.grid.clone();
    let is_open = grid.borrow().is_open;
    let start = lab.callback(|lab, edits_text| lab.state.start_from_grid(edits_text));
    let close = lab.callback(|lab, ()| lab.state.ask.grid.borrow_mut().is_open = false);
    let discard = lab.callback(|lab, _: MouseEvent| {
        forget_grid(&lab.state.ask.grid.take());
        lab.state.open_grid();
        browser::focus(".state-grid input");
    });
    if is_open {
        html! { <Dialog {grid} {start} {close} {discard} /> }
    } else {
        Html::default()
    }
}

#[derive(Properties)]
struct Props {
    grid: SharedGrid,
    /// Starts a run from the grid, and opens its text if the value is true.
    start: Callback<bool>,
    close: Callback<()>,
    discard: Callback<MouseEvent>,
}

/// The lab may have changed the grid in place.
impl PartialEq for Props {
    fn eq(&self, _: &Props) -> bool {
        false
    }
}

/// What the handlers share. They edit the grid and move the focus at once, because on a slow device the next key can arrive
/// before the dialog has been drawn again.
#[derive(Clone)]
struct Editor {
    grid: SharedGrid,
    /// The cell that gets the focus as soon as it has been drawn.
    awaited: Rc<Cell<Option<Place>>>,
    link: Scope<Dialog>,
}

impl Editor {
    /// Makes a change, which returns the cell to go on in.
    fn edit(&self, change: impl FnOnce(&mut Grid) -> Option<Place>) {
        let next = change(&mut self.grid.borrow_mut());
        save_grid(&self.grid.borrow());
        self.awaited.set(next.or(self.awaited.get()));
        self.move_focus();
        self.link.send_message(Message::Edited);
    }

    fn handler<E>(&self, handle: impl Fn(&Editor, E) + 'static) -> Callback<E> {
        let editor = self.clone();
        Callback::from(move |event| handle(&editor, event))
    }

    /// Focuses the awaited cell if it exists by now, and returns it.
    fn move_focus(&self) -> Option<Place> {
        let place = self.awaited.get().filter(|place| browser::element(&id(*place)).is_some())?;
        self.awaited.set(None);
        browser::focus(&format!("#{}", id(place)));
        Some(place)
    }

    /// Handles a key, unless it is left to the field. Left and Right leave a field only at the ends of its text.
    fn press(&self, place: Place, event: &KeyboardEvent) -> Option<()> {
        let place = self.move_focus().unwrap_or(place);
        let field: HtmlInputElement = browser::element(&id(place))?.dyn_into().ok()?;
        let (start, end) = (field.selection_start().ok()?, field.selection_end().ok()?);
        let length = field.value().encode_utf16().count();
        let is_chord = event.ctrl_key() || event.meta_key();
        let (down, right) = match &*event.key() {
            _ if event.shift_key() || event.alt_key() || event.is_composing() => return None,
            "Enter" => {
                event.prevent_default();
                let next = self.grid.borrow_mut().next_row(place.0).filter(|_| !is_chord);
                match next {
                    Some(_) => self.edit(|_| next),
                    None => self.link.send_message(Message::Start(false)),
                }
                return Some(());
            }
            _ if is_chord => return None,
            "ArrowUp" => (-1, 0),
            "ArrowDown" => (1, 0),
            "ArrowLeft" if start.is_none_or(|start| start == 0) => (0, -1),
            "ArrowRight" if end.is_none_or(|end| end as usize == length) => (0, 1),
            "Backspace" if matches!(place.1, Column::Entry(1..)) && length == 0 => (0, -1),
            _ => return None,
        };
        event.prevent_default();
        self.edit(|grid| grid.neighbor(place, down, right));
        Some(())
    }
}

struct Dialog {
    element: NodeRef,
    editor: Editor,
    /// True if the reader has just tried to start, so that a problem should come into view.
    has_tried: bool,
}

enum Message {
    Edited,
    Start(bool),
}

impl Component for Dialog {
    type Message = Message;
    type Properties = Props;

    fn create(ctx: &Context<Self>) -> Self {
        let (grid, link) = (ctx.props().grid.clone(), ctx.link().clone());
        resume_grid(&mut grid.borrow_mut());
        let awaited = Rc::new(Cell::new(Some(grid.borrow().first_cell(0))));
        Dialog {
            element: NodeRef::default(),
            editor: Editor { grid, awaited, link },
            has_tried: false,
        }
    }

    fn update(&mut self, ctx: &Context<Self>, message: Message) -> bool {
        let Props { grid, start, .. } = ctx.props();
        match message {
            Message::Edited => grid.borrow_mut().check_again(),
            Message::Start(edits_text) => {
                self.has_tried = grid.borrow_mut().open().is_none();
                if !self.has_tried {
                    // From here on, the state is saved as a run.
                    forget_grid(&grid.borrow());
                    start.emit(edits_text);
                }
            }
        }
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let (grid, link, close) = (ctx.props().grid.borrow(), ctx.link(), &ctx.props().close);
        let general = grid.problem.as_ref().filter(|it| it.row.is_none());
        let add = self.editor.handler(|editor, _: MouseEvent| {
            editor.edit(|grid| grid.add_row().map(|row| grid.first_cell(row)))
        });
        let example = self.editor.handler(|editor, _: MouseEvent| {
            editor.edit(|grid| {
                grid.fill_in_example();
                Some(grid.first_cell(0))
            })
        });
        let trim = self.editor.handler(|editor, _: MouseEvent| {
            editor.edit(|grid| {
                grid.remove_spare_rows();
                Some(grid.first_cell(0))
            })
        });
        // The lab's shortcuts must not act on the cluster behind the dialog.
        let onkeydown = |event: KeyboardEvent| event.stop_propagation();
        html! {
            <dialog class="input-dialog state-grid" aria-labelledby="state-grid-title" ref={self.element.clone()} {onkeydown} onclose={close.reform(drop)}>
                <div class="ph">
                    <h2 id="state-grid-title">{ tr!("Starting state") }</h2>
                    <span class="grow" />
                    <button type="button" class="btn icon quiet" aria-label={tr!("Close (Esc)")} onclick={close.reform(drop)}>{ icon(icons::CROSS) }</button>
                </div>
                <div class="state-body">
                    <p>{ advice(&grid) }</p>
                    <div class="state-rows">{ table(&self.editor, &grid) }</div>
                    <div class="state-buttons">
                        <button type="button" class="btn" disabled={!grid.has_room()} onclick={add}>{ tr!("Add node") }</button>
                        <button type="button" class="btn quiet" hidden={!grid.is_blank()} onclick={example}>{ tr!("Fill in an example") }</button>
                        <button type="button" class="btn quiet" hidden={!grid.has_spare_rows()} onclick={trim}>{ tr!("Remove empty nodes") }</button>
                        <button type="button" class="btn quiet" hidden={!grid.is_draft()} onclick={&ctx.props().discard}>{ tr!("Discard draft") }</button>
                    </div>
                    <div role="alert">
                        if let Some(problem) = general { <p class="state-problem">{ &problem.message }</p> }
                        if !grid.skipped.is_empty() {
                            <p class="state-problem">
                                { tr!("These pasted lines were skipped, because they are headings or borders.") }
                                if let Some(first) = grid.first_index {
                                    { " " }{ tr!("Every log starts at index 1, so your index {first} is index 1 here.", first) }
                                }
                                <code>{ grid.skipped.join("\n") }</code>
                            </p>
                        }
                        if !grid.unread.is_empty() {
                            <p class="state-problem">
                                if let Some(cause) = &grid.unread_cause {
                                    { tr!("These pasted lines are not in the grid. {cause}", cause) }
                                } else {
                                    { tr!("These pasted lines are not in the grid. Each line needs a name and a state, and there can be at most 9 nodes.") }
                                }
                                if grid.has_unknown_columns {
                                    { " " }{ tr!("The grid cannot read the columns of this table, so write each value as NAME=VALUE, or type it into its cell.") }
                                }
                                <code>{ grid.unread.join("\n") }</code>
                            </p>
                        }
                    </div>
                </div>
                <div class="state-buttons last">
                    <button type="button" class="btn quiet" onclick={link.callback(|_| Message::Start(true))}>{ tr!("Edit as text") }</button>
                    <button type="button" class="btn pri" onclick={link.callback(|_| Message::Start(false))}>{ tr!("Start from this state") }</button>
                </div>
            </dialog>
        }
    }

    fn rendered(&mut self, _: &Context<Self>, is_first: bool) {
        if is_first {
            call_method(&self.element, "showModal");
        }
        self.editor.move_focus();
        if std::mem::take(&mut self.has_tried) {
            browser::scroll_to(".state-problem");
        }
    }

    fn destroy(&mut self, _: &Context<Self>) {
        // The rest of the page cannot take the focus while the dialog is modal.
        call_method(&self.element, "close");
    }
}

/// Calls a method of a dialog element.
pub(super) fn call_method(dialog: &NodeRef, name: &str) {
    if let Some(dialog) = dialog.get() {
        let _ = property(&dialog, name).unchecked_into::<Function>().call0(&dialog);
    }
}

fn property(object: &JsValue, name: &str) -> JsValue {
    Reflect::get(object, &name.into()).unwrap_or_default()
}

fn id((row, column): Place) -> String {
    match column {
        Column::Name => format!("state-{row}-name"),
        Column::Value(at) => format!("state-{row}-value-{at}"),
        Column::Entry(at) => format!("state-{row}-entry-{at}"),
        Column::Other => format!("state-{row}-other"),
        Column::Down => format!("state-{row}-down"),
    }
}

fn advice(grid: &Grid) -> String {
    tr!(
        "{how} You can also paste lines such as \"{line}\". Leave a cell empty if the exercise does not give it.",
        how = lookup(grid.layout.advice),
        line = grid.layout.sample_line
    )
}

/// The heading of a column.
fn heading(grid: &Grid, column: Column) -> String {
    match column {
        Column::Name => tr!("Node").to_string(),
        Column::Value(at) => grid.layout.values[at].to_string(),
        Column::Entry(at) => format!("{}[{}]", grid.layout.list.unwrap_or_default(), at + 1),
        Column::Other => tr!("Other variables").to_string(),
        Column::Down => tr!("Down").to_string(),
    }
}

fn table(editor: &Editor, grid: &Grid) -> Html {
    let columns = grid.columns();
    let head = |column: &Column| match column {
        Column::Entry(at) => html! {
            <th scope="col" class="state-entry">
                if *at == 0 { <span>{ grid.layout.list.unwrap_or_default() }</span> }
                { at + 1 }
            </th>
        },
        _ => html! { <th scope="col">{ heading(grid, *column) }</th> },
    };
    let body = |at: usize| {
        let problem = grid.problem.as_ref().filter(|it| it.row == Some(at));
        let remove = editor.handler(move |editor, _: MouseEvent| {
            editor.edit(|grid| {
                grid.remove_row(at);
                Some((at.min(grid.rows.len() - 1), Column::Down))
            })
        });
        let label = tr!("Remove {name}", name = grid.rows[at].name);
        let message = problem.map(|problem| html! {
            <tr><td colspan={(columns.len() + 1).to_string()}><p class="state-problem" role="alert">{ &problem.message }</p></td></tr>
        });
        html! {
            <tbody class={problem.map(|_| "state-wrong")}>
                <tr>
                    <>{ for columns.iter().map(|column| cell(editor, grid, (at, *column))) }</>
                    <td>
                        <button type="button" class="btn icon quiet" aria-label={label} disabled={!grid.can_remove(at)} onclick={remove}>{ icon(icons::CROSS) }</button>
                    </td>
                </tr>
                { message.unwrap_or_default() }
            </tbody>
        }
    };
    // Keys keep each field's element, and so its focus, when the number of rows or columns changes.
    let keyed = |at: usize| html! { <key={at}>{ body(at) }</> };
    html! {
        <table>
            <thead><tr>{ for columns.iter().map(head) }<td /></tr></thead>
            <>{ for (0..grid.rows.len()).map(keyed) }</>
        </table>
    }
}

fn cell(editor: &Editor, grid: &Grid, place: Place) -> Html {
    let (row, column) = (&grid.rows[place.0], place.1);
    let (text, label) = (row.text(column), format!("{} {}", row.name, heading(grid, column)));
    let oninput = editor.handler(move |editor, event: InputEvent| {
        let field = dom_events::element(event.target());
        let text = field.as_ref().map(dom_events::value).unwrap_or_default();
        editor.edit(|grid| Some(grid.type_in(place, &text)).filter(|next| *next != place));
    });
    let onkeydown =
        editor.handler(move |editor, event: KeyboardEvent| _ = editor.press(place, &event));
    let onpaste = editor.handler(move |editor, event: Event| {
        let data = property(&event, "clipboardData").unchecked_into::<DataTransfer>();
        let text = data.get_data("text").unwrap_or_default();
        editor.edit(|grid| grid.paste(place, &text).inspect(|_| event.prevent_default()));
    });
    let class = match column {
        Column::Name => Some("state-name"),
        Column::Entry(_) => Some("state-entry"),
        Column::Value(_) | Column::Other | Column::Down => None,
    };
    html! {
        <td key={id(place)} {class} data-text={text.to_string()}>
            if column == Column::Down {
                <label><input id={id(place)} type="checkbox" checked={row.is_down} aria-label={label} {oninput} {onkeydown} /></label>
            } else {
                <input id={id(place)} value={text.to_string()} aria-label={label}
                    class={text.is_empty().then_some("state-empty")} tabindex={(!grid.is_tab_stop(place)).then_some("-1")}
                    autocomplete="off" autocapitalize="off" spellcheck="false" enterkeyhint="next" {oninput} {onkeydown} {onpaste} />
            }
        </td>
    }
}
