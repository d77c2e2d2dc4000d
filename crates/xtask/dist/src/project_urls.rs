//! The project's repository and homepage, as package manifests name them.
//!
//! Both come from the environment of the build, so that a fork's packages link to the fork.

use std::env;

use anyhow::Result;
use xtask::project::public_url;

#[derive(Default)]
pub struct ProjectUrls {
    pub repository: Option<String>,
    pub homepage: Option<String>,
}

impl ProjectUrls {
    /// Reads `QUORARIUM_URL` and the variables that GitHub Actions sets.
    pub fn from_environment() -> Result<ProjectUrls> {
        Ok(ProjectUrls {
            repository: repository(|name| env::var(name).ok()),
            homepage: public_url()?,
        })
    }
}

fn repository(variable: impl Fn(&str) -> Option<String>) -> Option<String> {
    let variable = |name| variable(name).filter(|value| !value.is_empty());
    let server = variable("GITHUB_SERVER_URL").unwrap_or_else(|| "https://github.com".into());
    Some(format!("{server}/{}", variable("GITHUB_REPOSITORY")?))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_repository_comes_from_the_variables_of_github() {
        let with = |server: &str, path: &str| {
            repository(|name| Some(if name == "GITHUB_SERVER_URL" { server } else { path }.into()))
        };
        assert_eq!(
            with("https://example.org", "OWNER/NAME").unwrap(),
            "https://example.org/OWNER/NAME"
        );
        assert_eq!(with("", "OWNER/NAME").unwrap(), "https://github.com/OWNER/NAME");
        assert_eq!(with("https://example.org", ""), None);
        assert_eq!(repository(|_| None), None);
    }
}
