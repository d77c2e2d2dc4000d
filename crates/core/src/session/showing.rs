//! Describes a step as a scene, which has everything that a picture needs and no protocol's types.

mod activity;
pub(crate) mod configurations;
pub mod consequences;
pub(crate) mod decided;
pub mod extras;
pub mod falsified;
pub(crate) mod flow;
pub mod moment;
pub(super) mod older_ballots;
pub mod partition;
pub(crate) mod picture_choice;
pub mod plain_contents;
pub(crate) mod plain_settings;
pub(crate) mod reserved;
pub mod rule_titles;
pub mod scene;
pub mod space_time;
pub(crate) mod subject;
pub(super) mod window;
