//! Prints rustdoc's types, bounds and generics as Rust source.
//!
//! A method returns `None` if it meets a type that users cannot name, or syntax that our API has not needed yet.

use rustdoc_types::{
    AssocItemConstraintKind, Crate, GenericArg, GenericArgs, GenericBound, GenericParamDef,
    GenericParamDefKind, Generics, Id, Path, Term, TraitBoundModifier, Type, WherePredicate,
};

use super::libraries::Libraries;
use super::names::Imports;

#[derive(Clone, Copy)]
pub struct Printer<'a> {
    pub libraries: &'a Libraries,
    pub krate: &'a Crate,
    pub imports: &'a Imports<'a>,
    /// The text that replaces `Self`.
    pub self_type: &'a str,
    /// The lifetime that replaces an elided one.
    pub elided: Option<&'a str>,
}

/// The generic parameters that are in scope of a check.
#[derive(Clone, Default)]
pub struct Scope {
    pub lifetimes: Vec<String>,
    pub types: Vec<String>,
    pub predicates: Vec<String>,
}

impl Scope {
    /// The parameters without their bounds, which serves both to declare them and to pass them on.
    pub fn parameters(&self) -> String {
        [&self.lifetimes[..], &self.types].concat().join(", ")
    }

    pub fn where_clause(&self) -> String {
        enclose(" where ", &self.predicates.join(", "), "")
    }

    pub fn and(&self, inner: &Scope) -> Scope {
        Scope {
            lifetimes: [&self.lifetimes[..], &inner.lifetimes].concat(),
            types: [&self.types[..], &inner.types].concat(),
            predicates: [&self.predicates[..], &inner.predicates].concat(),
        }
    }
}

/// Puts text between two delimiters, unless it is empty.
pub fn enclose(open: &str, text: &str, close: &str) -> String {
    if text.is_empty() { String::new() } else { format!("{open}{text}{close}") }
}

fn join(parts: impl IntoIterator<Item = Option<String>>, separator: &str) -> Option<String> {
    Some(parts.into_iter().collect::<Option<Vec<_>>>()?.join(separator))
}

fn binder(parameters: &[GenericParamDef]) -> String {
    let names: Vec<&str> = parameters.iter().map(|parameter| parameter.name.as_str()).collect();
    enclose("for<", &names.join(", "), "> ")
}

impl Printer<'_> {
    pub fn name(self, id: Id) -> Option<String> {
        Some(self.imports.name(&self.libraries.public_path(self.krate, id)?))
    }

    pub fn ty(self, ty: &Type) -> Option<String> {
        Some(match ty {
            Type::ResolvedPath(path) => self.path(path, &[])?,
            Type::Generic(name) if name == "Self" => self.self_type.to_owned(),
            Type::Primitive(name) if name == "never" => "!".to_owned(),
            Type::Generic(name) | Type::Primitive(name) => name.clone(),
            Type::Tuple(types) if types.len() == 1 => format!("({},)", self.ty(&types[0])?),
            Type::Tuple(types) => format!("({})", self.types(types)?),
            Type::Slice(element) => format!("[{}]", self.ty(element)?),
            Type::Array { type_, len } => {
                format!("[{}; {}]", self.ty(type_)?, len.parse::<usize>().ok()?)
            }
            Type::ImplTrait(bounds) => format!("impl {}", self.bounds(bounds)?),
            Type::DynTrait(object) => {
                let traits = object
                    .traits
                    .iter()
                    .map(|it| Some(binder(&it.generic_params) + &self.path(&it.trait_, &[])?));
                let lifetime = object.lifetime.iter().map(|it| Some(self.lifetime(it)));
                format!("dyn {}", join(traits.chain(lifetime), " + ")?)
            }
            Type::BorrowedRef { lifetime, is_mutable, type_ } => {
                let lifetime = lifetime.as_deref().map(|it| self.lifetime(it));
                let lifetime = lifetime.as_deref().or(self.elided).unwrap_or_default();
                let mut target = self.ty(type_)?;
                if target.contains(" + ")
                    && matches!(**type_, Type::DynTrait(_) | Type::ImplTrait(_))
                {
                    target = format!("({target})");
                }
                let mutable = if *is_mutable { "mut " } else { "" };
                format!("&{}{mutable}{target}", enclose("", lifetime, " "))
            }
            Type::FunctionPointer(pointer) => {
                let inputs = pointer.sig.inputs.iter().map(|(_, ty)| ty);
                let signature = self.parenthesized(inputs, pointer.sig.output.as_ref())?;
                format!("{}fn{signature}", binder(&pointer.generic_params))
            }
            Type::QualifiedPath { name, args: None, self_type, trait_: Some(path) } => {
                match path.path.is_empty() {
                    true => format!("{}::{name}", self.ty(self_type)?),
                    false => {
                        format!("<{} as {}>::{name}", self.ty(self_type)?, self.path(path, &[])?)
                    }
                }
            }
            _ => return None,
        })
    }

    pub fn types<'t>(self, types: impl IntoIterator<Item = &'t Type>) -> Option<String> {
        join(types.into_iter().map(|ty| self.ty(ty)), ", ")
    }

    /// The arrow and the return type, if there is one.
    pub fn output(self, output: Option<&Type>) -> Option<String> {
        output.map_or(Some(String::new()), |ty| Some(format!(" -> {}", self.ty(ty)?)))
    }

    /// The signature of a `fn` or a `Fn`, which has its own scope for elided lifetimes.
    fn parenthesized<'t>(
        self,
        inputs: impl IntoIterator<Item = &'t Type>,
        output: Option<&Type>,
    ) -> Option<String> {
        let inner = Printer { elided: None, ..self };
        Some(format!("({}){}", inner.types(inputs)?, inner.output(output)?))
    }

    fn lifetime(self, name: &str) -> String {
        self.elided.filter(|_| name == "'_").unwrap_or(name).to_owned()
    }

    /// A type or a trait with its arguments, followed by `extra` ones such as `Item = u8`.
    pub fn path(self, path: &Path, extra: &[String]) -> Option<String> {
        let name = self.name(path.id)?;
        let mut arguments = Vec::new();
        match path.args.as_deref() {
            None => {}
            Some(GenericArgs::ReturnTypeNotation) => return None,
            Some(GenericArgs::Parenthesized { inputs, output }) => {
                return Some(name + &self.parenthesized(inputs, output.as_ref())?);
            }
            Some(GenericArgs::AngleBracketed { args, constraints }) => {
                arguments.extend(args.iter().map(|argument| match argument {
                    GenericArg::Lifetime(name) => Some(self.lifetime(name)),
                    GenericArg::Type(ty) => self.ty(ty),
                    _ => None,
                }));
                arguments.extend(constraints.iter().map(|it| match &it.binding {
                    AssocItemConstraintKind::Equality(Term::Type(ty)) => {
                        Some(format!("{} = {}", it.name, self.ty(ty)?))
                    }
                    AssocItemConstraintKind::Constraint(bounds) => {
                        Some(format!("{}: {}", it.name, self.bounds(bounds)?))
                    }
                    _ => None,
                }));
            }
        }
        arguments.extend(extra.iter().cloned().map(Some));
        Some(name + &enclose("<", &join(arguments, ", ")?, ">"))
    }

    pub fn bounds(self, bounds: &[GenericBound]) -> Option<String> {
        let bounds = bounds.iter().map(|bound| match bound {
            GenericBound::TraitBound { trait_, generic_params, modifier } => {
                let maybe = if *modifier == TraitBoundModifier::Maybe { "?" } else { "" };
                Some(format!("{}{maybe}{}", binder(generic_params), self.path(trait_, &[])?))
            }
            GenericBound::Outlives(lifetime) => Some(self.lifetime(lifetime)),
            GenericBound::Use(captures) => {
                use rustdoc_types::PreciseCapturingArg::{Lifetime, Param};
                let names =
                    captures.iter().map(|(Lifetime(it) | Param(it))| Some(self.lifetime(it)));
                Some(format!("use<{}>", join(names, ", ")?))
            }
        });
        join(bounds, " + ")
    }

    /// The parameters of an item, with all their bounds moved into predicates.
    pub fn scope(self, generics: &Generics) -> Option<Scope> {
        let mut scope = Scope::default();
        let mut predicates = Vec::new();
        for GenericParamDef { name, kind } in &generics.params {
            match kind {
                GenericParamDefKind::Lifetime { outlives } => {
                    scope.lifetimes.push(name.clone());
                    predicates.push((name.clone(), outlives.join(" + ")));
                }
                // An `impl Trait` argument is printed where it is used.
                GenericParamDefKind::Type { is_synthetic: true, .. } => {}
                GenericParamDefKind::Type { bounds, .. } => {
                    scope.types.push(name.clone());
                    predicates.push((name.clone(), self.bounds(bounds)?));
                }
                GenericParamDefKind::Const { .. } => return None,
            }
        }
        for predicate in &generics.where_predicates {
            let WherePredicate::BoundPredicate { type_, bounds, generic_params } = predicate else {
                return None;
            };
            predicates.push((binder(generic_params) + &self.ty(type_)?, self.bounds(bounds)?));
        }
        predicates.retain(|(_, bounds)| !bounds.is_empty());
        scope.predicates =
            predicates.iter().map(|(ty, bounds)| format!("{ty}: {bounds}")).collect();
        Some(scope)
    }
}
