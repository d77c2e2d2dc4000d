//! The old modules at the root of the crate.

/// The old name of [`crate::api`].
#[deprecated(note = "use `quorarium::api`, whose error type is `scenario::diagnostic::Diagnostic`")]
pub mod embed;

/// The old name of [`crate::presets`].
#[deprecated(note = "use `quorarium::presets`")]
pub mod scenarios {
    use crate::presets;

    pub type Preset = presets::Preset;

    pub static PRESETS: &[Preset] = presets::PRESETS;

    pub fn named(protocol: &str, name: &str) -> Option<&'static Preset> {
        presets::named(protocol, name)
    }

    pub fn of(protocol: &str) -> impl Iterator<Item = &'static Preset> {
        presets::of(protocol)
    }

    /// The rest of a preset's `cluster` line, or an empty string if there is no such preset.
    #[deprecated(
        note = "read the `cluster` line of the text that `quorarium::presets::named` returns"
    )]
    pub fn cluster_of(protocol: &str, name: &str) -> &'static str {
        let text = presets::named(protocol, name).map_or("", |preset| preset.text);
        text.lines().find_map(|line| line.strip_prefix("cluster ")).unwrap_or_default()
    }
}
