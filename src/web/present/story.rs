//! What a presentation needs from a story: its text for the audience, and the outcome of a detour.

use quorarium_core::session::Session;

pub use crate::deprecated::web::story::*;

/// The most steps that are searched for the outcome of a detour.
const ACT_STEPS: usize = 200;

/// A story without its speaker notes, comments and checks, so that its link fits into a QR code.
#[cfg(any(test, target_arch = "wasm32"))]
pub(crate) fn for_audience(session: &Session) -> String {
    let text = session.to_whole_scenario();
    text.split_inclusive('\n').filter(|line| !line.starts_with("aside ")).collect()
}

/// Lets a detour go on by itself up to its next election, commit or breach. False, and back where it was, if there is none soon.
pub fn go_to_outcome(session: &mut Session) -> bool {
    let from = session.position();
    for _ in 0..ACT_STEPS {
        if !session.step() {
            break;
        }
        if session
            .record(session.position())
            .is_some_and(|it| it.elected || it.committed || it.broke)
        {
            return true;
        }
    }
    session.seek(from);
    false
}

#[cfg(test)]
mod tests {
    use super::*;
    use quorarium_core::link::Link;
    use quorarium_core::presets::LECTURES;
    use quorarium_core::session::open::open_scenario;

    #[test]
    fn a_copy_of_any_lecture_fits_into_a_qr_code_with_all_of_its_stops() {
        for lecture in LECTURES {
            let original = open_scenario(lecture.text).unwrap().session;
            let text = for_audience(&original);
            let length = Link::packed(&text).print().len();
            assert!(length < 2_500, "{}: {length}", lecture.title());

            let copy = open_scenario(&text).unwrap().session;
            assert_eq!(copy.fingerprint(), original.fingerprint());
            assert_eq!(copy.stops().len(), original.stops().len());
        }
    }
}
