//! The labs that open with three servers. A service also has a leader, so that its first command gets a reply.

/// A lab that has already run the beginning of a scenario. Its route is that of its service's lab,
/// with a parameter that has its name.
#[derive(Debug)]
pub struct ReadyLab {
    /// The last part of its address.
    pub name: &'static str,
    pub title: &'static str,
    /// The service or the protocol that it runs.
    pub service: &'static str,
    /// The scenario that it opens with.
    pub scenario: &'static str,
}

/// The Kubernetes lab, whose control plane has started too.
pub const KUBERNETES: ReadyLab = ReadyLab {
    name: "kubernetes",
    title: "Kubernetes",
    service: "etcd",
    scenario: "cluster raft 3\nset machine etcd\nkubernetes nodes=2\nseed 1\ntimeout A\nsettle\nrun 100ms\nsettle\n",
};

/// All of these labs. The first one of a service is the one that the menu lists for that service.
pub static READY_LABS: [ReadyLab; 4] = [
    // Five servers would open with 20 votes in flight.
    ReadyLab { name: "zab-3", title: "ZAB", service: "zab", scenario: "cluster zab 3\nseed 7\n" },
    ReadyLab {
        name: "etcd-3",
        title: "etcd",
        service: "etcd",
        scenario: "cluster etcd 3\nseed 1\ntimeout A\nrun until leader != none\nsettle\n",
    },
    ReadyLab {
        name: "zookeeper-3",
        title: "ZooKeeper",
        service: "zookeeper",
        scenario: "cluster zookeeper 3\nseed 1\nrun until leader != none\nsettle\n",
    },
    KUBERNETES,
];

impl ReadyLab {
    /// The lab with this name.
    pub fn named(name: &str) -> Option<&'static ReadyLab> {
        READY_LABS.iter().find(|lab| lab.name == name)
    }

    /// The lab that the menu lists for a service.
    pub fn of_service(service: &str) -> Option<&'static ReadyLab> {
        READY_LABS.iter().find(|lab| lab.service == service)
    }

    /// The lab that the query of a [`Route::Lab`](super::route::Route::Lab) begins with.
    pub fn of_query(query: &str) -> Option<&'static ReadyLab> {
        ReadyLab::named(query.split_once('=')?.0)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::link::route::Route;
    use crate::session::opening::open::open_scenario;

    #[test]
    fn every_ready_lab_has_three_servers_and_a_service_has_elected_a_leader() {
        for lab in &READY_LABS {
            let address = format!("#/lab/{}", lab.name);
            let Route::Lab { protocol, query } = Route::parse(&address) else {
                panic!("{address} is not a lab")
            };
            assert_eq!(ReadyLab::of_query(&query).map(|it| it.name), Some(lab.name));

            let opened = open_scenario(lab.scenario).unwrap();
            let scene = opened.session.scene();
            assert!(opened.problems.is_empty(), "{address}");
            assert_eq!(opened.session.protocol(), protocol);
            assert_eq!(scene.members().count(), 3, "{address}");
            let has_elected = scene.leader().is_some() && scene.messages.is_empty();
            assert_eq!(has_elected, scene.service.is_some(), "{address}");
        }
    }
}
