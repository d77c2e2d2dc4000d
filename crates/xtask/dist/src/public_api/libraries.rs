//! Our libraries as rustdoc describes them, and the paths by which a user can reach their items.

use std::collections::HashMap;

use anyhow::{Context, Result, ensure};
use rustdoc_types::{Crate, FORMAT_VERSION, Id, Item, ItemEnum, ItemKind};
use xtask::output;
use xtask::project::{Project, run};

/// The crate whose items are promised only at the paths at which `quorarium` re-exports them.
const INTERNAL: &str = "quorarium_core";

/// An item of one of our crates: the crate's index, and rustdoc's id within that crate.
type Key = (usize, Id);

/// One public path of an item. A re-exported item has several.
pub struct Export<'a> {
    pub module: String,
    pub name: String,
    pub krate: &'a Crate,
    pub item: &'a Item,
    /// Whether this is the item's first path, at which its signature is checked.
    pub is_first: bool,
}

/// The libraries, documented for one target.
pub struct Libraries {
    pub crates: Vec<Crate>,
    /// Ids differ between crates, so an item of another crate is found by the path of its definition.
    definitions: HashMap<(Vec<String>, ItemKind), Key>,
    /// The module and the name of every public path, with its item if rustdoc describes that.
    exports: Vec<(String, String, Option<Key>)>,
    first_paths: HashMap<Key, String>,
}

impl Libraries {
    /// Runs rustdoc on the packages. List a package before those that re-export its items.
    pub fn document(project: &Project, packages: &[&str], target: Option<&str>) -> Result<Self> {
        // The unstable flag would invalidate the ordinary build, so this build has its own folder.
        let folder = project.root.join("target/freeze-api");
        let mut cargo = project.cargo();
        cargo.args(["doc", "--lib", "--no-deps", "--target-dir"]).arg(&folder);
        // Only the command line uses the default features.
        cargo.arg("--no-default-features");
        cargo.args(packages.iter().flat_map(|package| ["-p", package]));
        cargo.args(target.into_iter().flat_map(|target| ["--target", target]));
        cargo.env("RUSTDOCFLAGS", "-Z unstable-options --output-format json --cap-lints allow");
        run(cargo.env("RUSTC_BOOTSTRAP", "1"))?;

        let docs = folder.join(target.unwrap_or_default()).join("doc");
        let advice = "update rustdoc-types in crates/xtask/dist/Cargo.toml to the format that rustdoc writes";
        let mut crates = Vec::new();
        for package in packages {
            let json = output::read(&docs.join(format!("{}.json", package.replace('-', "_"))))?;
            let krate: Crate = serde_json::from_slice(&json).context(advice)?;
            ensure!(krate.format_version == FORMAT_VERSION, advice);
            crates.push(krate);
        }
        Self::index(crates)
    }

    fn index(crates: Vec<Crate>) -> Result<Self> {
        let mut definitions = HashMap::new();
        for (index, krate) in crates.iter().enumerate() {
            for (id, summary) in krate.paths.iter().filter(|(_, summary)| summary.crate_id == 0) {
                definitions.insert((summary.path.clone(), summary.kind), (index, *id));
            }
        }
        let mut libraries =
            Libraries { crates, definitions, exports: Vec::new(), first_paths: HashMap::new() };
        let mut exports = Vec::new();
        for (index, krate) in libraries.crates.iter().enumerate() {
            let name = krate.index[&krate.root].name.as_deref().unwrap_or_default();
            if name != INTERNAL {
                libraries.walk(name, (index, krate.root), &mut exports)?;
            }
        }
        for (module, name, key) in &exports {
            let Some(key) = key else { continue };
            libraries.first_paths.entry(*key).or_insert_with(|| format!("{module}::{name}"));
        }
        Ok(Libraries { exports, ..libraries })
    }

    /// Collects everything that can be named below `path`, following re-exports.
    fn walk(
        &self,
        path: &str,
        module: Key,
        found: &mut Vec<(String, String, Option<Key>)>,
    ) -> Result<()> {
        let krate = &self.crates[module.0];
        let ItemEnum::Module(contents) = &self.item(module).inner else { return Ok(()) };
        for item in contents.items.iter().map(|id| &krate.index[id]) {
            let (name, key) = match &item.inner {
                ItemEnum::Use(import) => {
                    let key = import.id.and_then(|id| self.find(krate, id));
                    if import.is_glob {
                        let source = &import.source;
                        let unknown =
                            || format!("{path} re-exports {source}::*, which is hidden or foreign");
                        self.walk(path, key.with_context(unknown)?, found)?;
                        continue;
                    }
                    (import.name.clone(), key)
                }
                _ => (item.name.clone().unwrap_or_default(), Some((module.0, item.id))),
            };
            found.push((path.to_owned(), name.clone(), key));
            if let Some(key) = key {
                self.walk(&format!("{path}::{name}"), key, found)?;
            }
        }
        Ok(())
    }

    fn item(&self, (index, id): Key) -> &Item {
        &self.crates[index].index[&id]
    }

    fn find(&self, krate: &Crate, id: Id) -> Option<Key> {
        // Rustdoc lists no path for a private module, although a glob may re-export its items.
        if krate.index.get(&id).is_some_and(|item| item.crate_id == 0) {
            return Some((self.crates.iter().position(|ours| std::ptr::eq(ours, krate))?, id));
        }
        let summary = krate.paths.get(&id)?;
        let key = *self.definitions.get(&(summary.path.clone(), summary.kind))?;
        self.crates[key.0].index.contains_key(&key.1).then_some(key)
    }

    pub fn exports(&self) -> impl Iterator<Item = Export<'_>> {
        let described = self
            .exports
            .iter()
            .filter_map(|(module, name, key)| Some((module, name, key.as_ref()?)));
        described.map(|(module, name, key)| Export {
            module: module.clone(),
            name: name.clone(),
            krate: &self.crates[key.0],
            item: self.item(*key),
            is_first: self.first_paths[key] == format!("{module}::{name}"),
        })
    }

    /// The paths of items that are re-exported from a hidden module or a foreign crate.
    pub fn undescribed(&self) -> impl Iterator<Item = String> {
        let undescribed = self.exports.iter().filter(|(_, _, key)| key.is_none());
        undescribed.map(|(module, name, _)| format!("{module}::{name}"))
    }

    /// The path that a user would write for a type or a trait, or `None` if no user can name it.
    pub fn public_path(&self, krate: &Crate, id: Id) -> Option<String> {
        let path = &krate.paths.get(&id)?.path;
        match self.crates.iter().any(|ours| ours.index[&ours.root].name.as_ref() == path.first()) {
            true => self.first_paths.get(&self.find(krate, id)?).cloned(),
            false => foreign_path(path),
        }
    }
}

/// Rustdoc gives the path at which a foreign item is defined, which often leads through private modules. These rules find
/// the public path of every item that our signatures use; a wrong guess shows as an error when the result is compiled.
fn foreign_path(definition: &[String]) -> Option<String> {
    let parts: Vec<&str> = definition.iter().map(String::as_str).collect();
    Some(match parts[..] {
        // Derives implement these unstable traits, which a user cannot name.
        ["core", .., "StructuralPartialEq" | "TrivialClone"] => return None,
        ["core" | "alloc" | "std", module, .., name] => format!("std::{module}::{name}"),
        ["serde_core", .., name] => format!("serde::{name}"),
        ["mdbook_core", module, name] => format!("mdbook_preprocessor::{module}::{name}"),
        ["yew", "html", .., name] => format!("yew::html::{name}"),
        [krate, .., name] => format!("{krate}::{name}"),
        _ => return None,
    })
}
