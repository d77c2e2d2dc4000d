//! A real run of two-phase commit, which stops at a random point. Its records are the state that a question shows.

use crate::session::random::Random;
use crate::tools::practice::play::Play;
use quorarium_engine::protocol::value::Value;

pub(super) const COORDINATOR: &str = "C1";
pub(super) const PARTICIPANTS: [&str; 3] = ["P1", "P2", "P3"];

/// A whole transaction takes four messages for each participant.
const MESSAGES: usize = 4 * PARTICIPANTS.len();

/// Runs a part of a transaction, and loses the messages that are then in flight.
pub(super) fn interrupted(random: &mut Random, options: &str) -> Result<Play, String> {
    let mut setup = format!(
        "title Recovery in two-phase commit\ncluster two-phase-commit 3\ntimers manual\nnetwork manual\n{options}"
    );
    if random.chance(20) {
        setup += &format!("given {} vote=no\n", random.pick(&PARTICIPANTS));
    }
    let mut play = Play::start(&setup)?;
    let request = random.weighted([(Some("commit"), 80), (Some("abort"), 14), (None, 6)]);
    let Some(request) = request.flatten() else { return Ok(play) };
    play.note(&format!("The client asks C1 to {request} the transaction."));
    play.run(&format!("propose C1 {request}"))?;
    for _ in 0..random.within(0..=MESSAGES) {
        let messages = in_flight(&play);
        if messages.is_empty() {
            break;
        }
        if is(&play, COORDINATOR, "phase", "voting") && random.chance(4) {
            play.run("timeout C1")?;
        }
        play.run(&format!("deliver {}", random.pick(&messages)))?;
    }
    if !in_flight(&play).is_empty() {
        play.note("The messages that are in flight now are lost.");
        play.run("drop all")?;
    }
    Ok(play)
}

/// The messages in flight, as a `deliver` statement names them.
fn in_flight(play: &Play) -> Vec<String> {
    let world = play.session().world();
    let named = world.in_flight().iter().map(|packet| {
        let (from, to) = (world.endpoint_name(packet.from), world.endpoint_name(packet.to));
        format!("{from}->{to} {}", packet.body.kind())
    });
    named.collect()
}

/// True if a node's variable has this value.
pub(super) fn is(play: &Play, node: &str, variable: &str, value: &str) -> bool {
    play.value(node, variable).to_string() == value
}

/// The participants whose variable has this value.
pub(super) fn those_with(play: &Play, variable: &str, value: &str) -> Vec<&'static str> {
    PARTICIPANTS.into_iter().filter(|node| is(play, node, variable, value)).collect()
}

/// The records of the coordinator, and then those of each participant.
pub(super) fn disks(play: &Play) -> Vec<Vec<String>> {
    let records = |node| match play.value(node, "records") {
        Value::List(records) => records.iter().map(ToString::to_string).collect(),
        _ => Vec::new(),
    };
    [COORDINATOR].into_iter().chain(PARTICIPANTS).map(records).collect()
}
