//! The SPLICE messages with which an embed reports a score to a learning management system (LMS), and gets its state back.

use super::parent::{get, message_id, overhear, send};
use serde::{Deserialize, Serialize};

/// The state that the LMS stores.
#[derive(Serialize, Deserialize)]
pub struct State {
    pub progress: String,
    pub solutions: Vec<String>,
}

#[derive(Serialize)]
struct Message {
    subject: &'static str,
    message_id: String,
    #[serde(skip_serializing_if = "Option::is_none")]
    score: Option<f64>,
    #[serde(skip_serializing_if = "Option::is_none")]
    state: Option<State>,
}

fn message(subject: &'static str) -> Message {
    Message { subject, message_id: message_id(), score: None, state: None }
}

/// Asks for the state of an earlier visit, and passes it to `restore` if the LMS has one.
pub fn request(restore: impl Fn(State) + 'static) {
    overhear(move |message| {
        if get(message, "subject").as_string().as_deref() == Some("SPLICE.getState.response")
            && let Ok(state) = serde_wasm_bindgen::from_value(get(message, "state"))
        {
            restore(state);
        }
    });
    send(&message("SPLICE.getState"));
}

/// Reports a score between 0 and 1.
pub fn report(score: f64, state: State) {
    send(&Message {
        score: Some(score),
        state: Some(state),
        ..message("SPLICE.reportScoreAndState")
    });
}
