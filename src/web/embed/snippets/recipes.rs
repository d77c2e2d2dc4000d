//! The one-time setup of each site generator whose figures are fenced blocks. The studio shows these recipes, and a test keeps the
//! manual's the same.

use super::Tool;
use quorarium_engine::translation::{lookup, msg, tr};

/// In a recipe's code, this stands for the address of the script.
const SCRIPT: &str = "SCRIPT";

pub(crate) struct Recipe {
    tool: Tool,
    /// The folder of the site's pages, and the one that the site publishes unchanged.
    pages: &'static str,
    public: &'static str,
    /// The address under which the configuration names that folder's script.
    script: &'static str,
    file: &'static str,
    code: &'static str,
}

static RECIPES: [Recipe; 5] = [
    Recipe {
        tool: Tool::MkDocs,
        pages: "docs",
        public: "docs",
        script: "quorarium/embed.js?stills",
        file: "mkdocs.yml",
        code: "extra_javascript:
  - SCRIPT
markdown_extensions:
  - pymdownx.superfences:
      custom_fences:
        - name: quorarium
          class: quorarium
          format: !!python/name:pymdownx.superfences.fence_code_format",
    },
    // Sphinx would take a query for a part of the file's name.
    Recipe {
        tool: Tool::Sphinx,
        pages: ".",
        public: "_static",
        script: "quorarium/embed.js",
        file: "conf.py",
        code: r#"from pygments.lexers import TextLexer

html_static_path = ["_static"]
html_js_files = [("SCRIPT", {"defer": "defer", "data-stills": ""})]

def setup(app):
    app.add_lexer("quorarium", TextLexer)"#,
    },
    Recipe {
        tool: Tool::VitePress,
        pages: "docs",
        public: "docs/public",
        script: "/quorarium/embed.js?stills",
        file: "docs/.vitepress/config.mjs",
        code: "head: [['script', { src: 'SCRIPT', defer: '' }]],",
    },
    Recipe {
        tool: Tool::Docusaurus,
        pages: "docs",
        public: "static",
        script: "/quorarium/embed.js?stills",
        file: "docusaurus.config.js",
        code: "scripts: [{ src: 'SCRIPT', defer: true }],",
    },
    Recipe {
        tool: Tool::Hugo,
        pages: "content",
        public: "static",
        script: r#"{{ "quorarium/embed.js" | relURL }}?stills"#,
        file: msg!("the <head> of your layout"),
        code: r#"<script src="SCRIPT" defer></script>"#,
    },
];

impl Recipe {
    pub fn of(tool: Tool) -> Option<&'static Recipe> {
        RECIPES.iter().find(|recipe| recipe.tool == tool)
    }

    /// The steps, each as an instruction and its code. `host` is a copy of Quorarium on another site, which has no stills.
    pub fn steps(&self, host: Option<&str>) -> Vec<(String, String)> {
        let add = tr!("Add this once to {file}:", file = lookup(self.file));
        if let Some(host) = host {
            let code = self.code.replace("data-stills", "data-blocks");
            return vec![(add, code.replace(SCRIPT, &format!("{host}embed.js?blocks")))];
        }

        let Recipe { pages, public, .. } = self;
        let commands =
            format!("quorarium embed-folder {public}/quorarium\nquorarium stills {pages}");
        let run = tr!("Run these commands, and the second again whenever a figure changes:");
        vec![(add, self.code.replace(SCRIPT, self.script)), (run.to_string(), commands)]
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_manual_has_the_recipes_of_the_studio() {
        let manual = std::fs::read_to_string("docs/embedding.md").unwrap().replace("\n    ", "\n");
        for recipe in RECIPES.iter().filter(|recipe| recipe.tool != Tool::Hugo) {
            let steps = recipe.steps(None);
            assert!(manual.contains(&steps[0].1), "{}", steps[0].1);
            assert!(manual.contains(&format!("`{}/quorarium`", recipe.public)), "{}", recipe.file);
        }
    }

    #[test]
    fn a_copy_on_another_host_needs_no_commands_and_asks_for_no_stills() {
        for recipe in &RECIPES {
            let [(_, code)] = &recipe.steps(Some("https://example.org/q/"))[..] else { panic!() };
            assert!(
                code.contains("https://example.org/q/embed.js?blocks") && !code.contains("stills")
            );
        }
    }
}
