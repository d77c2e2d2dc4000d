//! What a presentation needs from a story: its text for the audience.

#[cfg(any(test, target_arch = "wasm32"))]
use quorarium_core::session::Session;

/// A story without its speaker notes, comments and checks, so that its link fits into a QR code.
#[cfg(any(test, target_arch = "wasm32"))]
pub(crate) fn for_audience(session: &Session) -> String {
    quorarium_core::link::without_notes(&session.to_whole_scenario())
}

#[cfg(test)]
mod tests {
    use super::*;
    use quorarium_core::link::Link;
    use quorarium_core::scenario::presets::LECTURES;
    use quorarium_core::session::opening::open::open_scenario;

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
