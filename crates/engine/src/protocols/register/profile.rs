//! What the simulator and the lab know about the register without running it.

use super::design_choices::DESIGN_CHOICES;
use super::rules::*;
use crate::protocol::domain::Domain;
use crate::protocol::inspect::{Glyph, Vocabulary};
use crate::protocol::leadership::Leadership;
use crate::protocol::phases::MessagePhase;
use crate::protocol::profile::{Guarantee, MainAction, Profile, Transport};
use crate::protocol::variables::{Contents, Variables};
use crate::protocol::words::Words;
use crate::translation::msg;

pub(super) const PROFILE: Profile = Profile {
    name: "register",
    title: "Register",
    description: "Nodes replicate a value without waiting for a quorum. The last write wins, and lost writes are never recovered.",
    vocabulary: Vocabulary {
        epoch: "counter",
        letter: "#",
        sample: "3",
        place: "version",
        decided: "stored",
    },
    roles: &[(Glyph::Circle, "node")],
    domains: &[("role", Domain::Word(&["replica"]))],
    transport: Transport::Datagram,
    guarantee: Guarantee::Nothing,
    rules: RULES,
    options: &[],
    stances: DESIGN_CHOICES,
    has_log: false,
    leadership: Leadership::LEADERLESS,
    variables: Variables { contents: &[("register", Contents::CommandsByKey)], ..Variables::NONE },
    phases: PHASES,
    words: Words::USUAL,
    main_action: Some(MainAction::Read),
    ..Profile::PLAIN
};

const PHASES: &[MessagePhase] =
    &[MessagePhase::new(msg!("Replicate"), msg!("{sender} sends the write to all"), &["Write"])];
