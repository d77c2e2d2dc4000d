//! The keys and their actions.

use super::action::UiAction;
use quorarium_core::picture::parts::target::Target;
use quorarium_engine::translation::msg;

/// The keys and their effects, as listed in the keyboard shortcuts sheet.
pub const KEYS: &[(&str, &str)] = &[
    (". ,", msg!("step forward or back")),
    ("Space", msg!("play or pause, or click the focused item")),
    ("→ ←", msg!("step forward or back, or move the focus within the picture")),
    ("Shift+→ Shift+←", msg!("go forward or back 10 steps")),
    (
        "PageDown PageUp",
        msg!("go to the next or previous headline (works with a presentation remote)"),
    ),
    ("Home End", msg!("go to the first or last step")),
    ("[ ]", msg!("go to the selected node's previous or next event")),
    ("{ }", msg!("go to the previous or next election, commit or manual action")),
    ("+ -", msg!("speed up or slow down")),
    ("1 … 9", msg!("select a node")),
    ("Enter", msg!("show the actions for the selected item")),
    ("Esc", msg!("close the dialog or panel, or clear the selection")),
    (
        "K I T C",
        msg!(
            "on the selected node: crash or restart it, isolate it or heal its links, trigger its next timer, send it a client request"
        ),
    ),
    ("D X L U", msg!("on the selected message: deliver, drop, delay, duplicate")),
    ("L", msg!("on the selected node: select one of its links")),
    ("B Shift+B", msg!("create a branch at this step, or switch to the next branch")),
    ("V", msg!("switch between the Cluster, Space-time and Tables views")),
    ("1 … 4", msg!("in a lesson: choose an answer to a question")),
    ("N H R", msg!("in a lesson: go to the next part, show a hint, restart the part")),
    ("E H Ctrl+Enter", msg!("in Write a node: go to the code, show a hint, run the tests")),
    ("N", msg!("in a lab: add a stop to the story at this step")),
    ("P", msg!("start presenter mode (Esc to exit)")),
    (
        "Enter → ↓ PageDown",
        msg!("while presenting: go to the next note or slide (← ↑ PageUp to go back)"),
    ),
    ("Q", msg!("while presenting: show the link as a QR code")),
    ("Backspace", msg!("while presenting: return to the step where you started exploring")),
    ("Shift+1 … Shift+9", msg!("while presenting in a lab: open a scenario")),
    (
        "W Z B F",
        msg!(
            "while presenting: open the speaker notes, freeze the picture, black out the screen, go full screen"
        ),
    ),
    ("S", msg!("share this step")),
    ("/", msg!("search")),
    ("?", msg!("show these shortcuts")),
];

/// A key press and its context.
#[derive(Clone, Copy, Debug)]
pub struct Key<'a> {
    /// The key's name, from `KeyboardEvent.key`.
    pub name: &'a str,
    /// Whether Shift was held.
    pub shift: bool,
    /// The digit on the physical key, regardless of what the key types with Shift.
    pub digit: Option<usize>,
    /// The target on the stage that has the focus.
    pub on: Option<Target>,
    /// Whether a button or a link has the focus, in which case it handles Space and Enter itself.
    pub on_button: bool,
    /// Whether a slider or a radio button has the focus, in which case it handles Home, End and the arrow keys itself.
    pub on_slider: bool,
}

/// Maps a key to its action, or returns `None` if it has no action in this context.
pub fn action(key: Key<'_>) -> Option<UiAction> {
    let arrow = |by: i32| match (key.on, key.shift) {
        (_, true) => UiAction::StepBy(i64::from(by) * 10),
        (Some(_), false) => UiAction::MoveSelection(by),
        (None, false) => UiAction::StepBy(i64::from(by)),
    };
    Some(match key.name {
        "." => UiAction::StepBy(1),
        "," => UiAction::StepBy(-1),
        " " => match key.on {
            Some(thing) => UiAction::Press(thing),
            None if key.on_button => return None,
            None => UiAction::TogglePlay,
        },
        "Enter" => match key.on {
            Some(thing) => UiAction::Open(thing),
            None if key.on_button => return None,
            None => UiAction::OpenSelected,
        },
        "Escape" => UiAction::Close,
        "PageDown" => UiAction::Headline(true),
        "PageUp" => UiAction::Headline(false),
        _ if key.on_slider && matches!(key.name, "Home" | "End") => return None,
        _ if key.on_slider && key.name.starts_with("Arrow") => return None,
        "Home" => UiAction::Seek(0),
        "End" => UiAction::End,
        "ArrowRight" => arrow(1),
        "ArrowLeft" => arrow(-1),
        "ArrowDown" if matches!(key.on, Some(Target::Cell(..))) => UiAction::MoveSelectionDown(1),
        "ArrowUp" if matches!(key.on, Some(Target::Cell(..))) => UiAction::MoveSelectionDown(-1),
        "ArrowDown" if key.on.is_some() => UiAction::MoveSelection(1),
        "ArrowUp" if key.on.is_some() => UiAction::MoveSelection(-1),
        name => return letter(name),
    })
}

fn letter(name: &str) -> Option<UiAction> {
    let mut letters = name.chars();
    let letter = letters.next().filter(|_| letters.next().is_none())?;
    Some(match letter {
        '[' => UiAction::OfNode(-1),
        ']' => UiAction::OfNode(1),
        '{' => UiAction::Notable(-1),
        '}' => UiAction::Notable(1),
        '+' | '=' => UiAction::Faster(1),
        '-' => UiAction::Faster(-1),
        '1'..='9' => {
            let place = usize::try_from(letter.to_digit(10)?).ok()? - 1;
            UiAction::Select(Target::Node(place))
        }
        'B' => UiAction::NextBranch,
        'v' | 'V' => UiAction::NextView,
        's' | 'S' => UiAction::parse("sheet share")?,
        '/' => UiAction::parse("sheet search")?,
        'n' | 'N' => UiAction::parse("story add")?,
        'p' | 'P' => UiAction::Command("present", String::new()),
        '?' => UiAction::parse("sheet keys")?,
        'k' | 'i' | 't' | 'c' | 'd' | 'x' | 'l' | 'u' | 'b' => UiAction::Letter(letter),
        'K' | 'I' | 'T' | 'C' | 'D' | 'X' | 'L' | 'U' => {
            UiAction::Letter(letter.to_ascii_lowercase())
        }
        _ => return None,
    })
}

/// True for a single-character shortcut, which the reader can turn off.
pub fn is_single(name: &str) -> bool {
    name.chars().count() == 1 && name != " "
}

#[cfg(test)]
mod tests {
    use super::*;

    fn plain(name: &str) -> Key<'_> {
        Key { name, shift: false, digit: None, on: None, on_button: false, on_slider: false }
    }

    #[test]
    fn arrows_step_or_go_from_thing_to_thing() {
        assert_eq!(action(plain("ArrowRight")), Some(UiAction::StepBy(1)));
        assert_eq!(action(Key { shift: true, ..plain("ArrowLeft") }), Some(UiAction::StepBy(-10)));
        let on = Some(Target::Node(1));
        assert_eq!(action(Key { on, ..plain("ArrowRight") }), Some(UiAction::MoveSelection(1)));
        assert_eq!(action(Key { on_slider: true, ..plain("ArrowRight") }), None);
    }

    #[test]
    fn a_focused_button_keeps_space_and_enter() {
        for name in [" ", "Enter"] {
            assert_eq!(action(Key { on_button: true, ..plain(name) }), None);
        }
        assert_eq!(action(plain(" ")), Some(UiAction::TogglePlay));
        let on = Some(Target::Message(7));
        assert_eq!(action(Key { on, ..plain("Enter") }), Some(UiAction::Open(Target::Message(7))));
    }

    #[test]
    fn letters_act_whatever_their_case_but_for_the_branches() {
        assert_eq!(action(plain("k")), action(plain("K")));
        assert_ne!(action(plain("b")), action(plain("B")));
        for name in ["q", "F5", "Shift", "é", ""] {
            assert_eq!(action(plain(name)), None, "{name}");
        }
    }
}
