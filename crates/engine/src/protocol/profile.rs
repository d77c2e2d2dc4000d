//! Profiles: a protocol's names, rules and options, its needs and its guarantee, known without running it.

use super::cluster::MemberRole;
use super::design_choice::DesignChoice;
use super::domain::Domain;
use super::inspect::{Glyph, Vocabulary};
use super::options::OptionSpec;
use super::rule::Rule;
use super::service::Program;

/// A protocol's profile. `..Profile::PLAIN` fills in what most protocols have in common.
#[derive(Clone, Copy, Debug)]
pub struct Profile {
    /// The protocol's name in scenarios and links.
    pub name: &'static str,
    /// The protocol's name in prose.
    pub title: &'static str,
    /// The protocol in a sentence, for people who do not know it.
    pub description: &'static str,
    /// The paper's words for what every protocol has.
    pub vocabulary: Vocabulary,
    /// The roles of its nodes, the one that leads first, with the shapes that stand for them.
    pub roles: &'static [(Glyph, &'static str)],
    /// The values of those variables that hold fixed words or node names. `role` is listed only if it has more values than
    /// [`Profile::roles`].
    pub domains: &'static [(&'static str, Domain)],
    /// The member roles of its nodes, in the order of the cluster; none if all nodes are alike.
    pub member_roles: &'static [MemberRole],
    /// The source of its work.
    pub workload: Workload,
    /// The transport of its messages.
    pub transport: Transport,
    /// The rule that connections are first-in first-out, if it can be switched off: then messages overtake each other.
    pub fifo: Option<&'static Rule>,
    /// Its guarantee to clients.
    pub guarantee: Guarantee,
    /// True if an operator can change its members, let another node lead, and cut its logs short.
    pub is_administered: bool,
    /// The options that a cluster needs to go on by itself once its members have changed: a node that was removed, and does
    /// not know it, must disturb nobody, and a leader that was removed must leave nothing undecided.
    pub after_changes: &'static [(&'static str, &'static str)],
    /// True if a node that has promised a later epoch than the present leader's cannot follow it, and waits for the
    /// next.
    pub awaits_next_epoch: bool,
    /// True if its logs hold results that a leader has worked out, which no `given` line can write.
    pub logs_results: bool,
    /// The rules, in the paper's order.
    pub rules: &'static [&'static Rule],
    /// The protocol's own options.
    pub options: &'static [&'static OptionSpec],
    /// Those of its extensions: at their defaults the protocol is what it was without them.
    pub extensions: &'static [&'static OptionSpec],
    /// The points on which its sources differ.
    pub stances: &'static [DesignChoice],
    /// The programs that always run beside a service, its clients first.
    pub programs: &'static [&'static Program],
    /// The programs that `kubernetes` starts; none if it does not run on this.
    pub components: &'static [&'static Program],
    /// Options that begin with another value than their default, since a service runs with these.
    pub runs_with: &'static [(&'static str, &'static str)],
    /// Those of them that cannot be changed.
    pub needs: &'static [&'static str],
    /// Defaults that were introduced after a release. Fingerprints leave them out, so that an older link still matches if
    /// its run is the same.
    pub later_defaults: &'static [(&'static str, &'static str)],
}

impl Profile {
    /// The protocol's own options, those of its extensions included.
    pub fn all_options(&self) -> impl Iterator<Item = &'static OptionSpec> + use<> {
        self.options.iter().chain(self.extensions).copied()
    }

    /// Equal nodes that send datagrams, and clients whose calls look like calls of a single copy.
    pub const PLAIN: Profile = Profile {
        name: "",
        title: "",
        description: "",
        vocabulary: Vocabulary { epoch: "", letter: "", sample: "", place: "", decided: "" },
        roles: &[],
        domains: &[],
        member_roles: &[],
        workload: Workload::Requests,
        transport: Transport::Datagram,
        fifo: None,
        guarantee: Guarantee::Linearizable,
        is_administered: false,
        after_changes: &[],
        awaits_next_epoch: false,
        logs_results: false,
        rules: &[],
        options: &[],
        extensions: &[],
        stances: &[],
        programs: &[],
        components: &[],
        runs_with: &[],
        needs: &[],
        later_defaults: &[],
    };
}

/// The transport of messages.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Transport {
    /// Each message by itself: lost, doubled or overtaken, as the network's options say.
    Datagram,
    /// First-in first-out connections that break as a whole, as TCP gives and ZAB assumes.
    Connection,
}

/// A protocol's guarantee to its clients.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Guarantee {
    /// Their calls look like calls of a single copy.
    Linearizable,
    /// Their writes do; a read may show the past, but no client ever sees it go back.
    LinearizableWrites,
    /// Nothing.
    Nothing,
}

/// The source of a protocol's work.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Workload {
    /// Clients send commands to the nodes.
    Requests,
    /// Nodes with this member role are told to propose a value.
    Proposals(&'static MemberRole),
}
