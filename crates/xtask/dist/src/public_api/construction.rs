//! Finds the structs that a caller has to build, and the way in which each of them is built.
//!
//! Code that only reads a struct survives a new field, but code that builds the struct may not.

use std::collections::{BTreeMap, BTreeSet};

use rustdoc_types::{
    AssocItemConstraintKind, Crate, GenericArg, GenericArgs, GenericBound, Id, ItemEnum, Path,
    Struct, StructKind, Term, Type, VariantKind,
};

use super::libraries::Libraries;

/// The traits that an outside protocol, service or interpreter implements. The libraries
/// themselves implement the other public traits, such as the type-erased forms of these.
const IMPLEMENTED: [&str; 8] =
    ["Protocol", "Message", "Timer", "Stable", "Explorable", "Recovery", "Service", "Code"];

/// A rule is built by the macro `rules!`, which `tests/public_api/by_hand.rs` calls.
const RULE: &str = "quorarium_engine::protocol::rule::Rule";

/// Types, by their public paths.
type Types = BTreeSet<String>;

/// How values pass between the libraries and their callers.
#[derive(Default)]
pub struct Usage {
    /// The types that functions take.
    arguments: Types,
    /// The types that functions return, that constants have, or that a trait's methods receive.
    provided: Types,
    /// The types that the implementor of a trait has to return.
    implemented: Types,
    /// The types in the public fields of each type.
    parts: BTreeMap<String, Types>,
}

impl Usage {
    pub fn of(libraries: &Libraries) -> Usage {
        let mut usage = Usage::default();

        for export in libraries.exports().filter(|it| it.is_first) {
            let owner = &format!("{}::{}", export.module, export.name);
            let finder = TypeFinder { libraries, krate: export.krate, owner };
            let item = &export.item.inner;
            usage.parts.insert(owner.clone(), finder.parts(item));

            let members = match item {
                ItemEnum::Struct(it) => inherent_items(export.krate, &it.impls),
                ItemEnum::Enum(it) => inherent_items(export.krate, &it.impls),
                ItemEnum::Trait(it) => it.items.clone(),
                _ => vec![export.item.id],
            };
            let is_implemented =
                matches!(item, ItemEnum::Trait(_)) && IMPLEMENTED.contains(&&*export.name);
            for member in members.iter().map(|id| &export.krate.index[id].inner) {
                if is_implemented {
                    usage.provided.extend(finder.inputs(member));
                    usage.implemented.extend(finder.output(member));
                } else {
                    usage.arguments.extend(finder.inputs(member));
                    usage.provided.extend(finder.output(member));
                }
            }
        }
        usage
    }

    /// True if some function takes this type.
    pub fn is_argument(&self, path: &str) -> bool {
        self.arguments.contains(path)
    }

    /// The types that an implementor returns, and the arguments that the libraries never provide.
    pub fn built_by_callers(&self) -> Types {
        let provided = self.with_parts(&self.provided, &Types::new());
        let arguments = self.with_parts(&self.arguments, &provided);
        let implemented = self.with_parts(&self.implemented, &Types::from([RULE.to_owned()]));
        &arguments | &implemented
    }

    /// These types and everything that they are made of, without entering the `excluded` types.
    fn with_parts(&self, types: &Types, excluded: &Types) -> Types {
        let mut found = Types::new();
        let mut pending = Vec::from_iter(types);
        while let Some(path) = pending.pop() {
            if !excluded.contains(path) && found.insert(path.clone()) {
                pending.extend(self.parts.get(path).into_iter().flatten());
            }
        }
        found
    }
}

/// The value that can follow `..` in a struct's literal: its default, or else its first constant,
/// or else the result of `new`. Without one, a caller has to list every field.
pub fn base(krate: &Crate, name: &str, id: Id, it: &Struct) -> Option<String> {
    let is_default = |block: &Id| match &krate.index[block].inner {
        ItemEnum::Impl(block) => block.trait_.as_ref().is_some_and(|it| it.path == "Default"),
        _ => false,
    };
    if it.impls.iter().any(is_default) {
        return Some(format!("{name}::default()"));
    }

    let is_self = |ty: &Type| match ty {
        Type::ResolvedPath(path) => path.id == id,
        Type::Generic(name) => name == "Self",
        _ => false,
    };
    let items = Vec::from_iter(inherent_items(krate, &it.impls).iter().map(|id| &krate.index[id]));
    let constant = items.iter().find_map(|item| match &item.inner {
        ItemEnum::AssocConst { type_, .. } if is_self(type_) => {
            Some(format!("{name}::{}", item.name.as_ref()?))
        }
        _ => None,
    });

    constant.or_else(|| match &items.iter().find(|it| it.name.as_deref() == Some("new"))?.inner {
        ItemEnum::Function(new) if new.sig.output.as_ref().is_some_and(is_self) => {
            // The compiler cannot infer a generic argument, and another check calls `new` anyway.
            if !new.generics.params.is_empty() {
                return Some("any_value()".to_owned());
            }
            Some(format!("{name}::new({})", vec!["any_value()"; new.sig.inputs.len()].join(", ")))
        }
        _ => None,
    })
}

/// A struct's documented fields, and whether it has no others.
pub fn documented_fields(it: &Struct) -> (Vec<Id>, bool) {
    match &it.kind {
        StructKind::Unit => (Vec::new(), true),
        StructKind::Tuple(ids) => (ids.iter().flatten().copied().collect(), !ids.contains(&None)),
        StructKind::Plain { fields, has_stripped_fields } => (fields.clone(), !has_stripped_fields),
    }
}

/// The functions and constants of those impl blocks that implement no trait.
fn inherent_items(krate: &Crate, blocks: &[Id]) -> Vec<Id> {
    let items = blocks.iter().filter_map(|id| match &krate.index[id].inner {
        ItemEnum::Impl(block) if block.trait_.is_none() => Some(&block.items),
        _ => None,
    });
    items.flatten().copied().collect()
}

/// Lists the types that an item's signatures mention.
struct TypeFinder<'a> {
    libraries: &'a Libraries,
    krate: &'a Crate,
    /// The type that `Self` stands for.
    owner: &'a str,
}

impl TypeFinder<'_> {
    fn inputs(&self, item: &ItemEnum) -> Types {
        let ItemEnum::Function(it) = item else { return Types::new() };
        let inputs = it.sig.inputs.iter().filter(|(name, _)| name != "self");
        self.in_all(inputs.map(|(_, ty)| ty))
    }

    fn output(&self, item: &ItemEnum) -> Types {
        self.in_all(match item {
            ItemEnum::Function(it) => it.sig.output.as_ref(),
            ItemEnum::Constant { type_, .. } | ItemEnum::AssocConst { type_, .. } => Some(type_),
            ItemEnum::Static(it) => Some(&it.type_),
            _ => None,
        })
    }

    fn parts(&self, item: &ItemEnum) -> Types {
        let members = match item {
            ItemEnum::StructField(ty) => return self.in_type(ty),
            ItemEnum::TypeAlias(it) => return self.in_type(&it.type_),
            ItemEnum::Struct(it) => documented_fields(it).0,
            ItemEnum::Enum(it) => it.variants.clone(),
            ItemEnum::Variant(it) => match &it.kind {
                VariantKind::Plain => Vec::new(),
                VariantKind::Tuple(ids) => ids.iter().flatten().copied().collect(),
                VariantKind::Struct { fields, .. } => fields.clone(),
            },
            _ => Vec::new(),
        };
        members.iter().flat_map(|id| self.parts(&self.krate.index[id].inner)).collect()
    }

    fn in_all<'t>(&self, types: impl IntoIterator<Item = &'t Type>) -> Types {
        types.into_iter().flat_map(|ty| self.in_type(ty)).collect()
    }

    fn in_type(&self, ty: &Type) -> Types {
        match ty {
            Type::ResolvedPath(path) => self.in_path(path),
            Type::Generic(name) if name == "Self" => Types::from([self.owner.to_owned()]),
            Type::Tuple(types) => self.in_all(types),
            Type::Slice(type_) | Type::Array { type_, .. } | Type::BorrowedRef { type_, .. } => {
                self.in_type(type_)
            }
            // Whoever supplies a function also builds its result, but not its arguments.
            Type::FunctionPointer(it) => self.in_all(&it.sig.output),
            Type::ImplTrait(bounds) => match bounds.first() {
                Some(GenericBound::TraitBound { trait_, .. }) => self.in_path(trait_),
                _ => Types::new(),
            },
            _ => Types::new(),
        }
    }

    fn in_path(&self, path: &Path) -> Types {
        let mut types = Types::from_iter(self.libraries.public_path(self.krate, path.id));

        if let Some(GenericArgs::AngleBracketed { args, constraints }) = path.args.as_deref() {
            let arguments = args.iter().filter_map(|it| match it {
                GenericArg::Type(ty) => Some(ty),
                _ => None,
            });
            let associated = constraints.iter().filter_map(|it| match &it.binding {
                AssocItemConstraintKind::Equality(Term::Type(ty)) => Some(ty),
                _ => None,
            });
            types.extend(self.in_all(arguments.chain(associated)));
        }
        types
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn types(names: &str) -> Types {
        names.split(' ').map(String::from).collect()
    }

    #[test]
    fn a_caller_builds_what_it_returns_and_the_arguments_that_it_cannot_get() {
        let parts = [("Profile", "Vocabulary"), ("Scene", "Node"), ("Params", "Frame Node")];
        let usage = Usage {
            arguments: types("Params Scene"),
            provided: types("Profile Scene"),
            implemented: types(&format!("Profile {RULE}")),
            parts: parts.map(|(owner, parts)| (owner.to_owned(), types(parts))).into(),
        };
        assert_eq!(usage.built_by_callers(), types("Frame Params Profile Vocabulary"));
    }
}
