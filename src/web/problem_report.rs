//! The text with which a reader reports a problem, and the link to a new issue that contains it.
//!
//! The text is for the maintainers, so it is never translated.

use quorarium_core::link::Query;

/// The longest link to a new issue. Servers reject a URL of about 8 KB, and the redirect to a
/// sign-in page encodes this one again.
const ISSUE_URL_MAX: usize = 6_000;

const QUESTIONS: &str = "What happened?\n\n\nWhat did you expect?\n\n\n";

/// A link to the form for a new issue.
pub struct NewIssue {
    pub url: String,
    /// False if the details are too long for a URL, so that the reader has to paste them.
    pub has_details: bool,
}

/// The version, and the link to the reader's run or page.
pub fn details(link: &str) -> String {
    format!("Version: Quorarium {}\nLink: {link}", env!("CARGO_PKG_VERSION"))
}

/// Fills in a new issue. A shortened link would not open, so details that are too long are omitted.
pub fn new_issue(repository: &str, details: &str) -> NewIssue {
    let url_with = |text: &str| {
        let mut query = Query::default();
        query.push("body", &format!("{QUESTIONS}{text}"));
        query.address(&format!("{repository}/issues/new"))
    };

    let url = url_with(details);
    if url.len() <= ISSUE_URL_MAX {
        return NewIssue { url, has_details: true };
    }
    NewIssue { url: url_with("Paste the version and the link here:\n"), has_details: false }
}

#[cfg(test)]
mod tests {
    use super::*;
    use quorarium_core::repository_url;

    const REPOSITORY: &str = "https://example.org/OWNER/NAME";

    fn body(issue: &NewIssue) -> String {
        let (path, query) = Query::split(&issue.url);
        assert_eq!(path, "https://example.org/OWNER/NAME/issues/new");
        query.get("body").unwrap().value().unwrap()
    }

    #[test]
    fn an_issue_has_the_version_and_the_exact_link() {
        let link = "https://example.org/?lang=de#/lab/raft?s=a+b%20ä&k=3";
        let issue = new_issue(REPOSITORY, &details(link));

        assert!(issue.has_details);
        assert!(!issue.url.contains(['#', '&', ' ', '\n']), "{}", issue.url);
        assert!(body(&issue).contains(env!("CARGO_PKG_VERSION")));
        assert!(body(&issue).ends_with(link));
    }

    #[test]
    fn details_that_are_too_long_once_encoded_have_to_be_pasted() {
        let issue = new_issue(REPOSITORY, &details(&"&".repeat(ISSUE_URL_MAX / 3)));

        assert!(!issue.has_details);
        assert!(issue.url.len() <= ISSUE_URL_MAX);
        assert!(body(&issue).contains("Paste"));
    }

    #[test]
    fn a_repository_needs_a_name_but_no_server() {
        let server = Some("https://example.org");
        let name = Some("OWNER/NAME");
        assert_eq!(repository_url(server, name).unwrap(), REPOSITORY);

        for unset in [None, Some("")] {
            assert_eq!(repository_url(unset, name).unwrap(), "https://github.com/OWNER/NAME");
            assert_eq!(repository_url(server, unset), None);
        }
    }
}
