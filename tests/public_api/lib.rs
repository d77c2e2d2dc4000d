//! Uses every documented item of each release, with its signature. Nothing here runs: compiling is the test.
//!
//! `cargo xtask freeze-api` adds each release to `frozen.rs`. An error there or in `by_hand.rs`
//! means that code written against a release no longer compiles, so fix the library, not the file.
//! See "The public Rust API" in `docs/changing.md`.

// Deprecated aliases count as kept, and generated code is not held to our style.
#![allow(warnings, clippy::all)]

mod by_hand;

/// Stands for a field's value in a literal. `fields!` checks the field's type.
fn any_value<T>() -> T {
    unreachable!("nothing in this package runs")
}

/// Checks that a struct or a variant has these fields with exactly these types. It may have more.
macro_rules! fields {
    ([$($generics:tt)*] [$($bounds:tt)*] $owner:ty as $path:path { $($field:tt: $type:ty),* }) => {
        const _: () = {
            fn check<$($generics)*>(value: &$owner) where $($bounds)* {
                if let $path { .. } = value {}
                $(if let $path { $field: found, .. } = value {
                    // The tuple prevents deref coercion, which would accept a `Box<T>` as a `T`.
                    let found = (found,);
                    let _: (&$type,) = found;
                })*
            }
        };
    };
    ($owner:ident $(:: $variant:ident)? { $($fields:tt)* }) => {
        fields!([] [] $owner as $owner $(:: $variant)? { $($fields)* });
    };
}

/// Checks that a type implements these traits.
macro_rules! implements {
    ([$($generics:tt)*] [$($bounds:tt)*] $type:ty: $($traits:tt)+) => {
        const _: () = {
            use std::marker::PhantomData;
            fn check<$($generics)*>(it: PhantomData<$type>) -> PhantomData<impl ?Sized + $($traits)+>
            where $($bounds)* {
                it
            }
        };
    };
    ($type:ty: $($traits:tt)+) => {
        implements!([] [] $type: $($traits)+);
    };
}

// rustfmt does not follow `include!`, so the generated file keeps one check per line.
include!("frozen.rs");
