//! A Multi-Raft run in the words of the text that it was loaded from, with that text's comments and checks.

use super::{MultiRaftSession, TextEnd};
use quorarium_engine::protocol::time::Micros;

impl MultiRaftSession {
    /// Like [`MultiRaftSession::to_scenario`], but begins with `loaded`, the text that this session was loaded from, if that leads
    /// to the same state.
    pub fn continued(&self, loaded: &str, instant: Micros) -> String {
        let TextEnd::At(end, moves) = self.text_end else { return self.to_scenario(instant) };
        let rest = (end.time <= instant)
            .then(|| self.lines_from(end, &self.moves[moves..], instant, None));
        match rest.as_deref() {
            Some("") => loaded.to_string(),
            // A later move may violate an `always`, and a setting at time 0 would be read as part of the setup.
            Some(rest) if self.checks.watchers().is_empty() && end.time > Micros::ZERO => {
                format!("{}\n{rest}", loaded.trim_end())
            }
            _ => self.to_scenario(instant),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::scenario::parse::parse_statement;

    const TEXT: &str =
        "cluster multi-raft stores=3 ranges=4\n# Elect leaders.\nrun 2s\nexpect safe\n";

    fn loaded(text: &str) -> MultiRaftSession {
        let mut session = MultiRaftSession::load(text, None).unwrap();
        while session.is_busy() && session.proceed(1_000).is_ok() {}
        session
    }

    #[test]
    fn a_continued_text_keeps_its_comments_and_leads_to_the_same_state() {
        let mut session = loaded(TEXT);
        assert_eq!(session.continued(TEXT, session.multi_raft().now()), TEXT);
        for line in ["run 1s", "crash s1", "run 1s"] {
            session.perform(&parse_statement(line).unwrap()).unwrap();
        }
        let text = session.continued(TEXT, session.multi_raft().now());
        assert!(text.starts_with(TEXT), "{text}");
        assert_eq!(loaded(&text).fingerprint(), session.fingerprint());
    }

    #[test]
    fn a_text_that_failed_is_not_continued() {
        let text = format!("{TEXT}expect not safe\nrun 1s\n");
        let (session, end) = (loaded(&text), Micros(2_000_000));
        assert_eq!(session.continued(&text, end), session.to_scenario(end));
    }
}
