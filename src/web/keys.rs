//! The keys and their actions.

use super::action::UiAction;
use crate::render::target::Target;

/// The keys and their effects, as the sheet of keys lists them.
pub const KEYS: &[(&str, &str)] = &[
    (". ,", "step forward, step back"),
    ("Space", "play or pause; on a thing: press it"),
    ("→ ←", "step; between things when one has the keyboard"),
    ("Shift+→ Shift+←", "ten steps"),
    ("PageDown PageUp", "next and previous headline, for clickers"),
    ("Home End", "first and latest step"),
    ("[ ]", "previous and next event of the selected node"),
    ("{ }", "previous and next election, commit or deed of yours"),
    ("+ -", "faster, slower"),
    ("1 … 9", "select a node"),
    ("Enter", "what can be done to the selected thing"),
    ("Esc", "close, then let go of the selection"),
    (
        "K I T C",
        "on a node: crash or restart, cut or heal its links, fire its timer, ask it as a client",
    ),
    ("D X L U", "on a message: deliver, drop, delay, duplicate"),
    ("L", "on a node: to its links"),
    ("B Shift+B", "a branch from here; the next branch"),
    ("V", "stage, space-time, tables"),
    ("1 … 4", "in a question of a lesson: pick an answer"),
    ("N H R", "in a lesson: the next part, a hint, the part from its start"),
    ("P", "present: show it to an audience; Esc ends that"),
    (
        "Enter → ↓ PageDown",
        "while presenting: the next note or stop; with ← ↑ PageUp the one before",
    ),
    ("Q", "while presenting: the address, as a QR code"),
    ("Backspace", "while presenting: back to where exploring began"),
    ("Shift+1 … Shift+9", "while presenting in a lab: open an accident"),
    ("W Z B F", "while presenting: notes in a window, freeze, black, full screen"),
    ("S", "share this moment"),
    ("/", "search"),
    ("?", "these keys"),
];

/// A key as it was pressed.
#[derive(Clone, Copy, Debug)]
pub struct Key<'a> {
    /// Its name, as browsers give it.
    pub name: &'a str,
    /// Shift was down.
    pub shift: bool,
    /// The digit on the key, whatever it writes with Shift on this keyboard.
    pub digit: Option<usize>,
    /// The target on the stage that has the focus.
    pub on: Option<Target>,
    /// A button or a link has the focus, and wants Space and Enter for itself.
    pub on_button: bool,
    /// The timeline has the focus, and wants Home, End and the arrows for itself.
    pub on_slider: bool,
}

/// The action of a key; none if it has none here.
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
        'p' | 'P' => UiAction::Present(String::new()),
        '?' => UiAction::parse("sheet keys")?,
        'k' | 'i' | 't' | 'c' | 'd' | 'x' | 'l' | 'u' | 'b' => UiAction::Letter(letter),
        'K' | 'I' | 'T' | 'C' | 'D' | 'X' | 'L' | 'U' => {
            UiAction::Letter(letter.to_ascii_lowercase())
        }
        _ => return None,
    })
}

/// True for a single key, which readers of other keyboards may want to switch off.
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
