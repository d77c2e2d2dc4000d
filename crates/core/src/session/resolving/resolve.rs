//! Resolves the words of a statement to in-flight messages, directed links, clients and commands.

use crate::catalog::SERVICES;
use crate::scenario::command::{CommandText, texts};
use crate::scenario::diagnostic::Diagnostic;
use crate::scenario::phrase::{Link, LinkEnd, LocalOption, Selector};
use crate::scenario::statement::{KUBECTL, RECIPE, Statement};
use crate::scenario::word::{Word, unknown, unknown_node};
use quorarium_engine::protocol::cluster::{ClientId, Cluster, NodeId};
use quorarium_engine::protocol::command::Operation;
use quorarium_engine::protocol::options::{OptionValue, Settings};
use quorarium_engine::protocol::profile::Workload;
use quorarium_engine::protocol::time::parse_range;
use quorarium_engine::sim::event::MessageLabel;
use quorarium_engine::sim::local::{Local, Region};
use quorarium_engine::sim::network::{CLIENT_KINDS, CLIENT_NETWORK, Endpoint};
use quorarium_engine::sim::world::World;

/// The client that sends a request if the line names no client.
pub const USUAL_CLIENT: ClientId = ClientId(1);

/// The node with this name, or an error that lists the nodes.
pub fn node(cluster: &Cluster, word: &Word) -> Result<NodeId, Diagnostic> {
    node_of(None, cluster, word)
}

/// The same, with the protocol that an error puts into its example of a `cluster` line.
pub(in crate::session) fn node_of(
    protocol: Option<&str>,
    cluster: &Cluster,
    word: &Word,
) -> Result<NodeId, Diagnostic> {
    if let Some(node) = cluster.node(&word.text) {
        return Ok(node);
    }

    // The usual advice, to rename the nodes, would be wrong for the name of a client.
    let is_typo = cluster.names().iter().any(|name| name.eq_ignore_ascii_case(&word.text));
    let has_only_servers = !cluster.has_programs() && cluster.role(NodeId::default()).is_none();
    if client_of(&word.text).is_some() && has_only_servers && !is_typo {
        return Err(word.error(format!(
            "unknown node \"{word}\": that is a client, and the nodes are {}. To lose its messages, write `set client-network on` and `drop {word}->* all`",
            cluster.names().join(", ")
        )));
    }
    Err(word.error(unknown_node(&word.text, cluster.names(), protocol)))
}

/// The numbers of the messages that a selector matches, in order. An empty match is an error unless the selector says
/// `all`.
pub fn messages(world: &World, selector: &Selector) -> Result<Vec<u64>, Diagnostic> {
    let in_flight: Vec<MessageLabel> = world.labels().collect();
    let (link, kind, all) = match selector {
        Selector::All => return Ok(in_flight.iter().map(|label| label.number).collect()),
        Selector::Number(number) => return Ok(vec![*number]),
        Selector::Link { link, kind, all } => (link, kind.as_ref(), *all),
    };
    if let Some(kind) = kind {
        let kinds: Vec<&str> =
            world.protocol().messages().iter().chain(CLIENT_KINDS).copied().collect();
        if !kinds.contains(&kind.text.as_str()) {
            return Err(kind.error(unknown("message", &kind.text, &kinds)));
        }
    }
    let (from, to) = (end(world.cluster(), &link.from)?, end(world.cluster(), &link.to)?);
    let is = |wanted: Option<Endpoint>, actual: Endpoint| wanted.is_none_or(|end| end == actual);
    let matches = |label: &&MessageLabel| {
        let forth = is(from, label.from) && is(to, label.to);
        let back = link.both_ways && is(from, label.to) && is(to, label.from);
        (forth || back) && kind.is_none_or(|kind| kind.text == label.kind)
    };
    let mut numbers: Vec<u64> =
        in_flight.iter().filter(matches).map(|label| label.number).collect();
    if !all {
        numbers.truncate(1);
        if numbers.is_empty() {
            let there = listed(world, &in_flight);
            return Err(Diagnostic::impossible(format!(
                "no message in flight matches {selector} (in flight: {there})"
            )));
        }
    }
    Ok(numbers)
}

/// The maximum number of messages that an error lists.
const LISTED: usize = 8;

fn listed(world: &World, in_flight: &[MessageLabel]) -> String {
    let end = |endpoint: Endpoint| match endpoint {
        Endpoint::Node(node) => world.cluster().name(node).to_string(),
        Endpoint::Client(client) => client.to_string(),
    };
    let mut said: Vec<String> = in_flight
        .iter()
        .take(LISTED)
        .map(|label| {
            format!("#{} {}->{} {}", label.number, end(label.from), end(label.to), label.kind)
        })
        .collect();
    match in_flight.len() {
        0 => return "nothing".to_string(),
        many if many > LISTED => said.push(format!("and {} more", many - LISTED)),
        _ => {}
    }
    said.join(", ")
}

/// The value that a node should propose, which must be a single word other than `none`.
pub fn proposed(value: &Word) -> Result<Operation, Diagnostic> {
    let text = &value.text;
    match text.is_empty() || text.contains(char::is_whitespace) || text == "none" {
        true => Err(value.error("a value must be a single word other than \"none\"")),
        false => Ok(Operation::Word(text.clone())),
    }
}

/// Checks that the statement suits the protocol's workload (requests or proposals). The error says what to write instead.
pub fn check_workload(world: &World, statement: &Statement) -> Result<(), Diagnostic> {
    let (protocol, cluster) = (world.protocol(), world.cluster());
    let title = protocol.profile().title;
    match (statement, protocol.profile().workload) {
        (Statement::Propose { .. }, Workload::Requests) => Err(Diagnostic::invalid(format!(
            "`propose` does not apply to {title}: use `request x=1` instead"
        ))),
        (Statement::Request { .. } | Statement::Retry(_), Workload::Proposals(part)) => {
            let proposer = cluster.with_role(part).next().map_or("P1", |node| cluster.name(node));
            Err(Diagnostic::invalid(format!(
                "{title} does not take client requests: use `propose {proposer} value_X` instead"
            )))
        }
        _ => Ok(()),
    }
}

/// The participant that holds the key of a read, or else any participant.
pub(in crate::session) fn holder_of_key(world: &World, operation: &Operation) -> NodeId {
    let holds = |node: &NodeId| {
        let own = world
            .disk_view(*node)
            .or_else(|| world.node_view(*node))
            .and_then(|view| view.transaction?.participant);
        matches!((own, operation), (Some(it), Operation::Get { key }) if it.key == key)
    };
    let last = world.cluster().nodes().next_back().unwrap_or_default();
    world.cluster().nodes().find(holds).unwrap_or(last)
}

/// Resolves one end of a selector to a node, or to a client if no node has that name. `*` resolves to `None`.
fn end(cluster: &Cluster, end: &LinkEnd) -> Result<Option<Endpoint>, Diagnostic> {
    match end {
        LinkEnd::Any => Ok(None),
        LinkEnd::Node(word) => match (cluster.node(&word.text), client_of(&word.text)) {
            (None, Some(client)) => Ok(Some(Endpoint::Client(client))),
            _ => node(cluster, word).map(|node| Some(Endpoint::Node(node))),
        },
    }
}

/// Expands links into directed links, without duplicates. `*` stands for every other node.
pub fn directions(cluster: &Cluster, links: &[Link]) -> Result<Vec<(NodeId, NodeId)>, Diagnostic> {
    let mut directions = Vec::new();
    for link in links {
        for direction in of_link(cluster, link)? {
            if !directions.contains(&direction) {
                directions.push(direction);
            }
        }
    }
    Ok(directions)
}

/// Expands one link into directed links.
pub fn of_link(cluster: &Cluster, link: &Link) -> Result<Vec<(NodeId, NodeId)>, Diagnostic> {
    let nodes = |end: &LinkEnd| match end {
        LinkEnd::Any => Ok(cluster.nodes().collect()),
        LinkEnd::Node(word) => node(cluster, word).map(|node| vec![node]),
    };
    let (from, to): (Vec<NodeId>, Vec<NodeId>) = (nodes(&link.from)?, nodes(&link.to)?);
    let mut directions = Vec::new();
    for a in &from {
        for b in to.iter().filter(|b| cluster.are_linked(*a, **b)) {
            directions.push((*a, *b));
            if link.both_ways {
                directions.push((*b, *a));
            }
        }
    }
    if directions.is_empty() {
        let which = if cluster.has_programs() { " that communicate with each other" } else { "" };
        return Err(Diagnostic::impossible(format!(
            "{link} is not a link between two nodes{which}"
        )));
    }
    Ok(directions)
}

/// The settings that a line makes for one link or one node.
pub fn locals(
    cluster: &Cluster,
    settings: &Settings,
    option: &LocalOption,
    value: &Word,
) -> Result<Vec<Local>, Diagnostic> {
    let wrong = |message: String| value.error(message);
    // A value for one link or node follows the same rules as the value for all of them.
    let parsed = |name: &str| {
        let spec = settings.iter().map(|(spec, _)| spec).find(|spec| spec.name == name);
        let missing = || Diagnostic::invalid(format!("this protocol has no option \"{name}\""));
        spec.ok_or_else(missing)?.parse(&value.text).map_err(wrong)
    };
    Ok(match option {
        LocalOption::Loss(link) => {
            let OptionValue::Share(share) = parsed("loss")? else {
                unreachable!("loss is a share")
            };
            let directions = of_link(cluster, link)?;
            directions.iter().map(|(from, to)| Local::Loss(*from, *to, share)).collect()
        }
        LocalOption::ElectionTimeout(whose) => {
            let (node, timeout) = (node(cluster, whose)?, parsed("election-timeout")?);
            let OptionValue::Range(range) = timeout else { unreachable!("a timeout is a range") };
            if cluster.program(node).is_some() {
                return Err(
                    whose.error(format!("{whose} is not a server, so it has no election timeout"))
                );
            }
            vec![Local::ElectionTimeout(node, range)]
        }
        LocalOption::Latency(link) => {
            let delay = parse_range(&value.text).map_err(wrong)?;
            let directions = of_link(cluster, link)?;
            directions.iter().map(|(from, to)| Local::Latency(*from, *to, delay.clone())).collect()
        }
        LocalOption::Disk(whose) => {
            vec![Local::Disk(node(cluster, whose)?, value.text.parse().map_err(wrong)?)]
        }
        LocalOption::Region(whose) => {
            let names: Vec<&str> = Region::all().map(Region::name).collect();
            let region = Region::all().find(|it| it.name() == value.text);
            let region = region.ok_or_else(|| wrong(unknown("region", &value.text, &names)))?;
            vec![Local::Region(node(cluster, whose)?, region)]
        }
    })
}

/// The directed links to and from a node. Clients that bypass the network can still reach a member.
pub fn around(world: &World, node: NodeId) -> Vec<(NodeId, NodeId)> {
    let cluster = world.cluster();
    let has_network = |peer| {
        world.settings().is_on(&CLIENT_NETWORK)
            || cluster.program(node).is_some()
            || cluster.program(peer).is_none()
    };
    let peers =
        cluster.nodes().filter(|peer| cluster.are_linked(node, *peer) && has_network(*peer));
    peers.flat_map(|peer| [(node, peer), (peer, node)]).collect()
}

/// The directed links between groups. Unlisted members form one more group, and unlisted programs can reach all groups.
pub fn between(
    cluster: &Cluster,
    groups: &[Vec<Word>],
) -> Result<Vec<(NodeId, NodeId)>, Diagnostic> {
    let mut group_of = vec![groups.len(); cluster.size()];
    for (index, group) in groups.iter().enumerate() {
        for word in group {
            group_of[node(cluster, word)?.index()] = index;
        }
    }
    let pairs = cluster.nodes().flat_map(|a| cluster.others(a).map(move |b| (a, b)));
    let is_parted =
        |node: NodeId| cluster.program(node).is_none() || group_of[node.index()] < groups.len();
    let pairs = pairs.filter(|(a, b)| cluster.are_linked(*a, *b) && is_parted(*a) && is_parted(*b));
    Ok(pairs.filter(|(a, b)| group_of[a.index()] != group_of[b.index()]).collect())
}

/// The client that a word names.
pub fn client(cluster: &Cluster, word: &Word) -> Result<ClientId, Diagnostic> {
    if word.text == KUBECTL {
        let lacking =
            || word.error("kubectl needs `set machine etcd` and `kubernetes nodes=2` in the setup");
        return cluster.client(ClientId::KUBECTL).map(|_| ClientId::KUBECTL).ok_or_else(lacking);
    }
    client_of(&word.text).ok_or_else(|| {
        word.error(format!("\"{word}\" is not a client: clients are named c1, c2 and so on"))
    })
}

pub fn client_of(text: &str) -> Option<ClientId> {
    let number: u16 = text.strip_prefix('c')?.parse().ok()?;
    (number > 0 && format!("c{number}") == text).then_some(ClientId(number))
}

/// The operation that a client asks for.
pub fn operation(
    world: &World,
    client: ClientId,
    command: &CommandText,
) -> Result<Operation, Diagnostic> {
    match (command, world.protocol().service()) {
        (CommandText::Operation(operation), None)
        | (CommandText::Operation(operation @ Operation::Service(_)), _) => Ok(operation.clone()),
        (CommandText::Operation(short), Some(_)) => {
            // The command has lost its column numbers, so assume that it directly follows `request` or `kubectl`.
            let mut column = KUBECTL.len() as u32 + 2;
            let word = |text: &str| {
                let word = Word { text: text.to_string(), column };
                column = word.end() + 1;
                word
            };
            operation(
                world,
                client,
                &CommandText::Words(short.to_string().split(' ').map(word).collect()),
            )
        }
        (CommandText::Words(words), Some(service)) => {
            service.parse(client, &texts(words)).map_err(|(index, message)| {
                Diagnostic::at(
                    words.get(index).map_or_else(|| words[index - 1].end(), |word| word.column),
                    message,
                )
            })
        }
        (CommandText::Words(words), None) => Err(words[0].error(lacks_machine(world, command))),
        (CommandText::Config(_), _) => Err(Diagnostic::invalid(
            "a client cannot request a configuration: use `reconfigure` instead",
        )),
    }
}

/// The error for a multi-word command on the default key-value store. It suggests a state machine that suits this protocol.
fn lacks_machine(world: &World, command: &CommandText) -> String {
    if matches!(command, CommandText::Words(words) if words[0].text == RECIPE) {
        return "the default key-value store does not support recipes: use `cluster zookeeper 3` (the lock recipe also works with `cluster etcd 3`)".to_string();
    }
    let on_this = SERVICES.iter().find(|it| it.on == Some(world.protocol().profile().name));
    let machine = on_this.unwrap_or(&SERVICES[0]).name;
    format!(
        "\"{command}\" is not a command of the default key-value store: write key=value or get key, or add `set machine {machine}` to the setup"
    )
}
