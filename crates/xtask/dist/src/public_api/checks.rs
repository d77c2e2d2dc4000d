//! Turns each public item into lines of Rust that compile only while the item keeps its signature.
//!
//! The macros that the lines call are in `tests/public_api/lib.rs`.

use std::collections::{BTreeMap, BTreeSet};

use rustdoc_types::{
    Attribute, Crate, Function, Generics, Id, Impl, Item, ItemEnum, Trait, Type, VariantKind,
};

use super::construction::{Usage, base, documented_fields};
use super::libraries::{Export, Libraries};
use super::names::{Imports, Names};
use super::syntax::{Printer, Scope, enclose};

/// A type alias does not state the bounds that its target needs, so they are inferred from the names of its parameters.
const ALIAS_BOUNDS: [(&str, &str); 2] = [
    ("P", "quorarium_engine::protocol::Protocol"),
    ("S", "quorarium::services::contract::Service"),
];

/// The checks for one target.
#[derive(Default)]
pub struct Checks {
    pub lines: BTreeSet<String>,
    /// The items whose signatures could not be printed in full.
    pub skipped: BTreeSet<String>,
    /// The traits of each type, collected so that one line checks them all.
    traits: BTreeMap<String, BTreeSet<String>>,
}

impl Checks {
    pub fn of(libraries: &Libraries, names: &Names) -> Checks {
        let imports = &Imports::new(names);
        let printer =
            |krate| Printer { libraries, krate, imports, self_type: "Self", elided: None };
        let mut checks = Checks::default();
        let mut other_paths: BTreeMap<String, Vec<String>> = BTreeMap::new();
        for export in libraries.exports() {
            if !(export.is_first && checks.item(printer(export.krate), &export).is_some()) {
                other_paths.entry(export.module).or_default().push(export.name);
            }
        }
        for (module, names) in other_paths {
            checks.lines.insert(anonymous(&format!("use ::{module}::{{{}}};", names.join(", "))));
        }
        for path in libraries.undescribed() {
            checks.lines.insert(anonymous(&format!("use ::{path};")));
            checks.skipped.insert(path);
        }

        let usage = Usage::of(libraries);
        let built = usage.built_by_callers();
        for export in libraries.exports() {
            let path = format!("{}::{}", export.module, export.name);
            if built.contains(&path) || usage.is_argument(&path) {
                checks.literal(printer(export.krate), &path, export.item, built.contains(&path));
            }
        }

        for krate in &libraries.crates {
            for block in impl_blocks(krate) {
                checks.impl_block(printer(krate), block);
            }
        }
        for (subject, traits) in std::mem::take(&mut checks.traits) {
            let traits = Vec::from_iter(traits).join(" + ");
            checks.lines.insert(format!("implements!({subject}: {traits});"));
        }
        checks.lines.extend(imports.lines());
        checks
    }

    fn add(&mut self, what: &str, line: Option<String>) -> Option<()> {
        let has_hole = |line: &String| line.contains(": _,") || line.contains(": _ ");
        if line.as_ref().is_none_or(has_hole) {
            self.skipped.insert(what.to_owned());
        }
        self.lines.insert(line?);
        Some(())
    }

    /// Checks an item of a module. Returns `None` if only the item's name can be checked.
    fn item(&mut self, printer: Printer, export: &Export) -> Option<()> {
        let value = || format!("{}::{}", printer.imports.name(&export.module), export.name);
        let what = &format!("{}::{}", export.module, export.name);
        let name = || printer.imports.name(what);
        match &export.item.inner {
            ItemEnum::Function(it) => {
                self.add(what, call(printer, &Scope::default(), &value(), it))
            }
            ItemEnum::Constant { type_, .. } => {
                self.add(what, constant(printer, &Scope::default(), &value(), type_))
            }
            ItemEnum::Static(it) => self.add(what, borrowed(printer, &value(), &it.type_)),
            ItemEnum::TypeAlias(it) => {
                self.add(what, alias(printer, &name(), &it.generics, &it.type_))
            }
            ItemEnum::Struct(it) => {
                let (ids, _) = documented_fields(it);
                self.add(what, fields(printer, &name(), "", &it.generics, &ids))
            }
            ItemEnum::Enum(it) => {
                let name = name();
                for item in it.variants.iter().map(|id| &printer.krate.index[id]) {
                    self.add(&member(what, item), variant(printer, &name, &it.generics, item));
                }
                Some(())
            }
            ItemEnum::Trait(it) => {
                let name = name();
                for item in it.items.iter().map(|id| &printer.krate.index[id]) {
                    self.add(&member(what, item), trait_member(printer, &name, it, item));
                }
                self.add(what, supertraits(printer, &name, it));
                self.add(what, implementation(printer, &name, it))
            }
            _ => None,
        }
    }

    /// Builds a struct with a literal. A full literal forbids new fields, so a struct without a
    /// base value gets one only if `is_required`, which means that a caller has no other way.
    fn literal(
        &mut self,
        printer: Printer,
        path: &str,
        item: &Item,
        is_required: bool,
    ) -> Option<()> {
        let ItemEnum::Struct(it) = &item.inner else { return None };
        let name = printer.imports.name(path);
        let base = base(printer.krate, &name, item.id, it);
        let (ids, is_complete) = documented_fields(it);

        // Only its constructors can build an opaque struct, and they have their own checks.
        let is_opaque = ids.is_empty() || item.attrs.contains(&Attribute::NonExhaustive);
        if is_opaque || !(is_required || is_complete && base.is_some()) {
            return None;
        }

        let fields = ids.iter().filter_map(|id| printer.krate.index[id].name.as_ref());
        let mut parts = Vec::from_iter(fields.map(|field| format!("{field}: any_value()")));
        parts.extend(base.map(|base| format!("..{base}")));

        let line = printer.scope(&it.generics).filter(|_| is_complete).map(|scope| {
            let signature = format!("() -> {name}{}", angled(&scope));
            anonymous(&function(&scope, &signature, &format!("{name} {{ {} }}", parts.join(", "))))
        });
        self.add(&format!("a literal of {path}"), line)
    }

    fn impl_block(&mut self, printer: Printer, block: &Impl) -> Option<()> {
        let self_type = &printer.ty(&block.for_)?;
        let printer = Printer { self_type, ..printer };
        let items = block.items.iter().map(|id| &printer.krate.index[id]);
        let Some(path) = &block.trait_ else {
            for item in items {
                let path = member(&format!("<{self_type}>"), item);
                let line = printer.scope(&block.generics).and_then(|scope| match &item.inner {
                    ItemEnum::Function(it) => call(printer, &scope, &path, it),
                    ItemEnum::AssocConst { type_, .. } => constant(printer, &scope, &path, type_),
                    _ => None,
                });
                // Without the block's parameters, whose bounds may have no public path, not even the name can be written.
                if self.add(&path, line).is_none() && block.generics.params.is_empty() {
                    self.lines.insert(anonymous(&format!("let _ = {path};")));
                }
            }
            return Some(());
        };
        // Of the auto traits, only these two matter to users in practice.
        if block.is_synthetic && !["Send", "Sync"].contains(&path.path.as_str()) {
            return None;
        }
        printer.name(path.id)?;
        let associated = items.filter_map(|item| match &item.inner {
            ItemEnum::AssocType { type_: Some(ty), .. } => {
                Some(format!("{} = {}", item.name.as_ref()?, printer.ty(ty)?))
            }
            _ => None,
        });
        let associated: Vec<String> = associated.collect();
        // A bound cannot elide the lifetime in `From<&str>`.
        let bound = Printer { elided: Some("'s"), ..printer }.path(path, &associated);
        let bound = bound.map(|it| if it.contains("'s ") { format!("for<'s> {it}") } else { it });
        let Some((scope, bound)) = impl_scope(printer, block).zip(bound) else {
            return self.add(&format!("impl {} for {self_type}", path.path), None);
        };
        self.traits.entry(macro_scope(&scope) + self_type).or_default().insert(bound);
        Some(())
    }
}

/// The parameters of an impl. For an auto trait, rustdoc may omit the bounds that the type needs.
fn impl_scope(printer: Printer, block: &Impl) -> Option<Scope> {
    let scope = printer.scope(&block.generics)?;
    let subject = match &block.for_ {
        Type::ResolvedPath(path) if block.is_synthetic && scope.predicates.is_empty() => {
            printer.krate.index.get(&path.id)
        }
        _ => None,
    };

    match subject.map(|item| &item.inner) {
        Some(ItemEnum::Struct(it)) => printer.scope(&it.generics),
        Some(ItemEnum::Enum(it)) => printer.scope(&it.generics),
        _ => Some(scope),
    }
}

/// The crate's own positive impls, in a fixed order because short names are given on first use.
fn impl_blocks(krate: &Crate) -> impl Iterator<Item = &Impl> {
    let items: BTreeMap<_, _> = krate.index.iter().filter(|(_, item)| item.crate_id == 0).collect();
    items.into_values().filter_map(|item| match &item.inner {
        ItemEnum::Impl(it) if it.blanket_impl.is_none() && !it.is_negative => Some(it),
        _ => None,
    })
}

fn member(owner: &str, item: &Item) -> String {
    format!("{owner}::{}", item.name.as_deref().unwrap_or_default())
}

/// Gives items their own namespace, so that no check needs a unique name.
fn anonymous(items: &str) -> String {
    format!("const _: () = {{ {items} }};")
}

fn angled(scope: &Scope) -> String {
    enclose("<", &scope.parameters(), ">")
}

/// A generic function, whose body the compiler checks although nothing calls it.
fn function(scope: &Scope, signature: &str, body: &str) -> String {
    format!("fn f{}{signature}{} {{ {body} }}", angled(scope), scope.where_clause())
}

/// The generics as the macros take them.
fn macro_scope(scope: &Scope) -> String {
    enclose("[", &scope.parameters(), &format!("] [{}] ", scope.predicates.join(", ")))
}

/// Assigns a function to a pointer of its exact type, or calls it from a wrapper if no pointer can express that type.
fn call(printer: Printer, outer: &Scope, path: &str, it: &Function) -> Option<String> {
    let own = printer.scope(&it.generics)?;
    let mut inputs: Vec<String> =
        it.sig.inputs.iter().map(|(_, ty)| printer.ty(ty)).collect::<Option<_>>()?;
    let mut output = printer.output(it.sig.output.as_ref())?;

    // Outside an impl there is no `self` for the result to borrow from, so that lifetime needs a name.
    let mut borrow = Scope::default();
    if let Some((name, Type::BorrowedRef { lifetime: None, .. })) = it.sig.inputs.first() {
        let named = Printer { elided: Some("'s"), ..printer }.output(it.sig.output.as_ref())?;
        if name == "self" && named != output {
            inputs[0] = inputs[0].replacen('&', "&'s ", 1);
            output = named;
            borrow.lifetimes.push("'s".to_owned());
        }
    }

    let is_generic = !it.generics.params.is_empty()
        || !outer.parameters().is_empty()
        || printer.self_type.contains("'_");
    if !(is_generic || it.header.is_async || it.header.is_const || output.contains("impl ")) {
        let binder = enclose("for<", &borrow.parameters(), "> ");
        return Some(format!("const _: {binder}fn({}){output} = {path};", inputs.join(", ")));
    }
    let names: Vec<String> = (0..inputs.len()).map(|index| format!("a{index}")).collect();
    let inputs: Vec<String> =
        names.iter().zip(inputs).map(|(a, ty)| format!("{a}: {ty}")).collect();
    let (qualifier, wait) = match (it.header.is_async, it.header.is_const) {
        (true, _) => ("async ", ".await"),
        (_, true) => ("const ", ""),
        _ => ("", ""),
    };
    let turbofish = enclose("::<", &own.types.join(", "), ">");
    let body = format!("{path}{turbofish}({}){wait}", names.join(", "));
    let signature = format!("({}){output}", inputs.join(", "));
    let wrapper = function(&borrow.and(outer).and(&own), &signature, &body);
    Some(anonymous(&format!("{qualifier}{wrapper}")))
}

fn constant(printer: Printer, scope: &Scope, path: &str, ty: &Type) -> Option<String> {
    let printer = Printer { elided: Some("'static"), ..printer };
    if !scope.parameters().is_empty() {
        Some(anonymous(&function(scope, &format!("() -> {}", printer.ty(ty)?), path)))
    } else {
        Some(format!("const _: {} = {path};", printer.ty(ty)?))
    }
}

/// A static is checked by reference, because a constant cannot move out of it.
fn borrowed(printer: Printer, path: &str, ty: &Type) -> Option<String> {
    Some(format!("const _: &{} = &{path};", printer.ty(ty)?))
}

fn alias(printer: Printer, name: &str, generics: &Generics, target: &Type) -> Option<String> {
    let mut scope = printer.scope(generics)?;
    for (parameter, bound) in ALIAS_BOUNDS {
        if scope.types.iter().any(|it| it == parameter) {
            scope.predicates.push(format!("{parameter}: {}", printer.imports.name(bound)));
        }
    }
    let signature = format!("(it: *mut {name}{}) -> *mut {}", angled(&scope), printer.ty(target)?);
    Some(anonymous(&function(&scope, &signature, "it")))
}

/// A field whose type users cannot name gets the type `_`, so that the other fields are still checked.
fn fields(
    printer: Printer,
    name: &str,
    variant: &str,
    generics: &Generics,
    ids: &[Id],
) -> Option<String> {
    let scope = printer.scope(generics)?;
    let self_type = &format!("{name}{}", angled(&scope));
    let printer = Printer { self_type, ..printer };
    let fields = ids.iter().map(|id| match &printer.krate.index[id] {
        Item { name: Some(name), inner: ItemEnum::StructField(ty), .. } => {
            Some(format!("{name}: {}", printer.ty(ty).as_deref().unwrap_or("_")))
        }
        _ => None,
    });
    let fields = fields.collect::<Option<Vec<_>>>()?.join(", ");
    let generic = enclose("", &macro_scope(&scope), &format!("{self_type} as "));
    Some(format!("fields!({generic}{name}{variant} {{{}}});", enclose(" ", &fields, " ")))
}

fn variant(printer: Printer, name: &str, generics: &Generics, item: &Item) -> Option<String> {
    let ItemEnum::Variant(variant) = &item.inner else { return None };
    let ids = match &variant.kind {
        VariantKind::Tuple(ids) => ids.iter().flatten().copied().collect(),
        VariantKind::Struct { fields, .. } => fields.clone(),
        // A unit variant is checked as a value, so that an associated constant can be its deprecated alias.
        VariantKind::Plain => {
            let scope = printer.scope(generics)?;
            let self_type = &format!("{name}{}", angled(&scope));
            let ty = Type::Generic("Self".to_owned());
            return constant(Printer { self_type, ..printer }, &scope, &member(name, item), &ty);
        }
    };
    fields(printer, name, &member("", item), generics, &ids)
}

/// The trait with its parameters, and a scope in which `Implementor` is any type that implements it.
fn implementor(printer: Printer, name: &str, it: &Trait) -> Option<(String, Scope)> {
    let mut scope = printer.scope(&it.generics)?;
    let bound = format!("{name}{}", angled(&scope));
    scope.types.push("Implementor".to_owned());
    scope.predicates.push(format!("Implementor: {bound}"));
    Some((bound, scope))
}

/// Checks a member of a trait as a caller sees it.
fn trait_member(printer: Printer, name: &str, it: &Trait, item: &Item) -> Option<String> {
    let printer = Printer { self_type: "Implementor", ..printer };
    let (bound, scope) = implementor(printer, name, it)?;
    let path = member(&format!("<Implementor as {bound}>"), item);
    match &item.inner {
        ItemEnum::Function(it) => call(printer, &scope, &path, it),
        ItemEnum::AssocConst { type_, .. } => constant(printer, &scope, &path, type_),
        ItemEnum::AssocType { bounds, .. } => Some(format!(
            "implements!({}{path}: {});",
            macro_scope(&scope),
            printer.bounds(bounds)?
        )),
        _ => None,
    }
}

fn supertraits(printer: Printer, name: &str, it: &Trait) -> Option<String> {
    let printer = Printer { self_type: "Implementor", ..printer };
    let (bound, scope) = implementor(printer, name, it)?;
    let supertraits = enclose(" + ", &printer.bounds(&it.bounds)?, "");
    Some(format!("implements!({}Implementor: {bound}{supertraits});", macro_scope(&scope)))
}

/// Implements a trait with only its required members, which fails if the trait gains a required member or a supertrait.
fn implementation(printer: Printer, name: &str, it: &Trait) -> Option<String> {
    let (bound, mut scope) = implementor(printer, name, it)?;
    // The supertraits are assumed rather than implemented, and the associated types are borrowed from another implementor.
    scope.predicates.push(format!("Self: {}", printer.bounds(&it.bounds)?));
    let mut members = String::new();
    for item in it.items.iter().map(|id| &printer.krate.index[id]) {
        let name = item.name.as_ref()?;
        members += &match &item.inner {
            ItemEnum::AssocType { type_: None, .. } => {
                format!("type {name} = Implementor::{name}; ")
            }
            ItemEnum::AssocConst { type_, value: None, .. } => {
                format!("const {name}: {} = panic!(); ", printer.ty(type_)?)
            }
            ItemEnum::Function(it) if !it.has_body => {
                let own = printer.scope(&it.generics)?;
                let inputs = it.sig.inputs.iter().map(|(name, ty)| {
                    Some(format!(
                        "{}: {}",
                        if name == "self" { name } else { "_" },
                        printer.ty(ty)?
                    ))
                });
                let inputs = inputs.collect::<Option<Vec<_>>>()?.join(", ");
                let output = printer.output(it.sig.output.as_ref())?;
                let (generics, bounds) = (angled(&own), own.where_clause());
                format!("fn {name}{generics}({inputs}){output}{bounds} {{ panic!() }} ")
            }
            _ => String::new(),
        };
    }
    let (generics, bounds) = (angled(&scope), scope.where_clause());
    let mut items = format!(
        "struct Own<T>(T); impl{generics} {bound} for Own<Implementor>{bounds} {{ {members}}}"
    );
    let has_types = |id| matches!(printer.krate.index[id].inner, ItemEnum::AssocType { .. });
    if it.is_dyn_compatible && !it.items.iter().any(has_types) {
        let scope = printer.scope(&it.generics)?;
        items += &format!(" {}", function(&scope, &format!("(_: &dyn {bound})"), ""));
    }
    Some(anonymous(&items))
}
