//! The macro with which a page defines its own commands, so that its buttons and its handler use the same type.

/// Defines an enum of commands. In a `data-do` attribute, a command is the prefix, its name and its arguments, separated
/// by spaces. The last argument takes the rest of the text. `Display` and `FromStr` leave the prefix out.
macro_rules! commands {
    ($(#[$doc:meta])* $visibility:vis enum $type:ident: $prefix:literal => $action:ident {
        $($(#[$variant_doc:meta])* $variant:ident $(($($argument:ident: $kind:ty),+))? = $name:literal,)*
    }) => {
        $(#[$doc])*
        #[derive(Clone, Debug, PartialEq)]
        $visibility enum $type { $($(#[$variant_doc])* $variant $(($($kind),+))?,)* }

        impl std::fmt::Display for $type {
            fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
                match self {
                    $($type::$variant $(($($argument),+))? => {
                        f.write_str($name)?;
                        $($(write!(f, " {}", $argument)?;)+)?
                    })*
                }
                Ok(())
            }
        }

        impl std::str::FromStr for $type {
            type Err = ();

            fn from_str(text: &str) -> Result<$type, ()> {
                $({
                    let read = |_arguments: Vec<&str>| {
                        $(let [$($argument),+] = _arguments[..] else { return None };)?
                        Some($type::$variant $(($($argument.parse().ok()?),+))?)
                    };
                    let names: &[&str] = &[$($(stringify!($argument)),+)?];
                    let arguments = $crate::web::action::commands::arguments(text, $name, names.len());
                    if let Some(command) = arguments.and_then(read) {
                        return Ok(command);
                    }
                })*
                Err(())
            }
        }

        impl From<$type> for $crate::web::action::UiAction {
            fn from(command: $type) -> Self {
                Self::$action(command.to_string())
            }
        }

        /// The text of the `data-do` attribute.
        impl From<$type> for String {
            fn from(command: $type) -> String {
                format!("{} {command}", $prefix)
            }
        }

        #[cfg(target_arch = "wasm32")]
        impl yew::html::IntoPropValue<Option<yew::AttrValue>> for $type {
            fn into_prop_value(self) -> Option<yew::AttrValue> {
                Some(String::from(self).into())
            }
        }
    };
}
pub(crate) use commands;

/// The arguments of a command with this name, or `None` if the text is a different command. Missing ones are empty.
pub(crate) fn arguments<'t>(text: &'t str, name: &str, count: usize) -> Option<Vec<&'t str>> {
    let rest = text.strip_prefix(name)?;
    let rest = if rest.is_empty() { rest } else { rest.strip_prefix(' ').filter(|_| count > 0)? };
    Some(rest.splitn(count, ' ').chain(std::iter::repeat("")).take(count).collect())
}

#[cfg(test)]
mod tests {
    use crate::web::action::UiAction;

    commands! {
        enum Sample: "task" => Task {
            Next = "next",
            NextPage = "next page",
            Find(text: String) = "find",
            Rename(index: usize, name: String) = "rename",
        }
    }

    #[test]
    fn a_button_produces_the_command_that_it_was_built_from() {
        let (find, rename) = (Sample::Find(String::new()), Sample::Rename(2, "what if".into()));
        for command in [Sample::Next, Sample::NextPage, find, rename] {
            let Some(UiAction::Task(text)) = UiAction::parse(&String::from(command.clone())) else {
                panic!("{command} is not a task");
            };
            assert_eq!(text.parse(), Ok(command));
        }
    }

    #[test]
    fn a_malformed_command_is_rejected() {
        for text in ["", "nextpage", "next week", "finder", "rename x y", "rename"] {
            assert_eq!(text.parse::<Sample>(), Err(()), "{text}");
        }
    }
}
