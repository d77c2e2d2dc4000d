//! Everything that the command line prints goes through here, so that a failed write is never ignored.

mod files;

pub use files::{protect, save, save_with_folder, warn_about_leftovers};

use indicatif::{ProgressBar, ProgressStyle};
use serde::Serialize;
use serde_json::{Map, Value};
use std::fmt::Display;
use std::io::{self, ErrorKind, Write};
use std::sync::atomic::{AtomicBool, Ordering};

static IS_CLOSED: AtomicBool = AtomicBool::new(false);

/// Writes to standard output. Once a reader such as `head` has closed the pipe, the rest is dropped, and the command still
/// exits with its own code. Any other error ends the program.
pub fn write(bytes: impl AsRef<[u8]>) {
    if is_closed() {
        return;
    }
    let mut out = io::stdout().lock();
    match out.write_all(bytes.as_ref()).and_then(|()| out.flush()) {
        Ok(()) => {}
        Err(error) if error.kind() == ErrorKind::BrokenPipe => {
            IS_CLOSED.store(true, Ordering::Relaxed)
        }
        Err(error) => {
            warn(format!("cannot write to standard output: {error}"));
            std::process::exit(2);
        }
    }
}

/// Writes a line to standard output.
pub fn say(line: impl Display) {
    write(format!("{line}\n"));
}

/// Writes a line to standard error. If that fails, there is nowhere left to report it.
pub fn warn(line: impl Display) {
    let _ = writeln!(io::stderr(), "{line}");
}

/// True once nobody reads standard output any more, so that a long command can stop.
pub fn is_closed() -> bool {
    IS_CLOSED.load(Ordering::Relaxed)
}

/// A progress bar that counts up to `total`, or a counter if the total is unknown. It appears on standard error, only on a
/// terminal, and disappears when it is dropped.
pub fn progress(total: Option<u64>, unit: &str) -> ProgressBar {
    let (bar, template) = match total {
        Some(total) => (
            ProgressBar::new(total),
            format!("{{bar:30}} {{human_pos}} of {{human_len}} {unit}, {{eta}} left"),
        ),
        None => (
            ProgressBar::no_length(),
            format!("{{spinner}} {{human_pos}} {unit}{{msg}}, {{elapsed}}"),
        ),
    };
    bar.with_style(ProgressStyle::with_template(&template).expect("the templates above are valid"))
}

/// A JSON object with one more field, if there is a value for it.
pub fn with_field(object: String, name: &str, value: Option<impl Serialize>) -> String {
    let Some(value) = value.and_then(|it| serde_json::to_value(it).ok()) else { return object };
    let Ok(mut fields) = serde_json::from_str::<Map<String, Value>>(&object) else { return object };

    fields.insert(name.to_string(), value);
    Value::Object(fields).to_string()
}
