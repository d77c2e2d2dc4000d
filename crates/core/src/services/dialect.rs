//! How a service writes its keys, replies and events. The linter warns about a condition that
//! expects another form.

use super::{etcd, zookeeper};

/// The forms of a service's keys, replies and events.
pub(crate) struct Dialect {
    /// The service's name in scenarios.
    pub service: &'static str,
    /// True if every key is a path that starts with a slash.
    pub has_paths: bool,
    /// True if a read returns a list of keys with their revisions, rather than the data alone.
    pub has_revisions: bool,
    /// The texts of its errors.
    pub errors: fn() -> Vec<String>,
    /// The replies that report a success.
    pub successes: &'static [&'static str],
    /// The beginnings of its events.
    pub event_kinds: &'static [&'static str],
    /// The form of its events, as a phrase that can follow "an event has".
    pub event_form: &'static str,
}

impl Dialect {
    /// The dialect of the service with this name.
    pub fn of(service: &str) -> Option<&'static Dialect> {
        let all = [&etcd::profile::DIALECT, &zookeeper::profile::DIALECT];
        all.into_iter().find(|it| it.service == service)
    }
}
