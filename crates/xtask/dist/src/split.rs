//! Takes the compiled program apart: the part that the page starts with, and the files that are fetched when needed.

use std::collections::BTreeMap;
use std::fs;
use std::path::Path;

use anyhow::{Context, Result, anyhow};
use walrus::{ConstExpr, Element, ElementItems, ElementKind, Module, ModuleConfig};
use wasm_split_cli_support::{Options, transform};
use xtask::output::read;

/// The module that the program asks for its further files: a name inside the build, changed when `dist/` is written.
pub const LOADER: &str = "./later.js";

/// A program taken apart.
pub struct Parts {
    /// The part that the page starts with, not yet bound to JavaScript.
    pub main: Vec<u8>,
    /// The rest, piece by piece, by name.
    pub later: BTreeMap<String, Vec<u8>>,
    /// The parts that the program asks for, each with the names of the pieces that it needs, its own the last.
    pub needs: BTreeMap<String, Vec<String>>,
    /// The things that the program shares with all pieces, as JavaScript names them.
    pub shares: String,
    /// The name that a piece built for debugging asks for besides.
    pub canary: String,
}

/// Splits a program that was linked with its relocations kept (`--emit-relocs`).
pub fn split(compiled: &Path) -> Result<Parts> {
    let wasm = read(compiled)?;
    let folder = compiled.with_extension("split");
    // The files of an earlier build must not pass for a part of this one.
    if folder.exists() {
        fs::remove_dir_all(&folder)
            .with_context(|| format!("could not empty {}", folder.display()))?;
    }
    let main = folder.join("main.wasm");
    let mut options = Options::new(&wasm);
    options.output_dir = &folder;
    options.main_out_path = &main;
    options.link_name = LOADER;
    options.emit_dwarf = false;
    // Its errors are of another library's type.
    let split = transform(options).map_err(|error| anyhow!("{error:#}"));
    let split = split.context("could not split the wasm module")?;
    let mut later = BTreeMap::new();
    for path in &split.split_modules {
        later.insert(piece_name(path)?, tightened(&read(path)?)?);
    }
    let loader = folder.join(LOADER);
    let loader = fs::read_to_string(&loader)
        .with_context(|| format!("could not read {}", loader.display()))?;
    let between = |start: &str, end: &str| {
        let rest = loader.split_once(start).map(|(_, rest)| rest);
        let inside = rest.and_then(|rest| rest.split_once(end)).map(|(inside, _)| inside.trim());
        inside.map(str::to_owned).with_context(|| format!("the splitter's script has no {start}"))
    };
    let (shares, canary) = (between("const {", "} =")?, between("__wasm_split: {", "}")?);
    let needs = split
        .prefetch_map
        .into_iter()
        .map(|(part, pieces)| (bare(&part), pieces.iter().map(|piece| bare(piece)).collect()));
    Ok(Parts { main: read(&main)?, later, needs: needs.collect(), shares, canary })
}

/// A piece's name, without what the splitter puts before it.
fn bare(name: &str) -> String {
    name.trim_start_matches("split_").to_owned()
}

/// The same module, shorter: the linker leaves room in every number, and types, names, notes and places without content
/// that nothing here uses.
fn tightened(wasm: &[u8]) -> Result<Vec<u8>> {
    let mut config = ModuleConfig::new();
    let mut module =
        config.generate_name_section(false).generate_producers_section(false).parse(wasm)?;
    let notes: Vec<_> = module.customs.iter().map(|(id, _)| id).collect();
    for note in notes {
        module.customs.delete(note);
    }
    walrus::passes::gc::run(&mut module);
    Ok(module.emit_wasm())
}

/// Removes the element segments that hold only nulls. The splitter writes one for each run of table slots that a piece fills
/// later, but these slots are null anyway.
pub fn remove_null_elements(main: &mut Module) {
    let is_null = |element: &&Element| match (&element.kind, &element.items) {
        (ElementKind::Active { .. }, ElementItems::Expressions(_, items)) => {
            items.iter().all(|item| matches!(item, ConstExpr::RefNull(_)))
        }
        _ => false,
    };
    for id in Vec::from_iter(main.elements.iter().filter(is_null).map(Element::id)) {
        main.elements.delete(id);
        main.tables.iter_mut().for_each(|table| _ = table.elem_segments.remove(&id));
    }
}

fn piece_name(path: &Path) -> Result<String> {
    let name = path.file_stem().and_then(|name| name.to_str());
    name.map(bare).with_context(|| format!("{} has no name", path.display()))
}
