//! Merges pieces of the program into one wasm module.
//!
//! The splitter makes a piece of every set of functions that the same parts share, so a file has up to 200 of them. Each piece
//! calls the others through its own stubs and numbers its own types. Merged, they call each other directly and compress better.

use std::collections::BTreeMap;
use std::convert::Infallible;

use anyhow::{Context, Result, bail};
use wasm_encoder::reencode::{Error, Reencode, RoundtripReencoder};
use wasm_encoder::{
    CodeSection, ConstExpr, ElementSection, Elements, FunctionSection, ImportSection, Module,
    TypeSection,
};
use wasmparser::{
    Data, DataKind, ElementItems, ElementKind, FuncType, FunctionBody, Import, Operator, Parser,
    Payload, TypeRef,
};

/// A module that puts the functions of all these pieces into the program's table.
pub fn code(pieces: &[&[u8]]) -> Result<Vec<u8>> {
    let pieces = read(pieces)?;
    let imports = distinct(pieces.iter().flat_map(|it| it.imports.iter().copied()));
    let mut types = distinct(pieces.iter().flat_map(|it| it.types.iter().cloned()));
    types.sort();
    let numbering = Numbering::of(&pieces)?;
    let (mut functions, mut bodies) = (FunctionSection::new(), CodeSection::new());
    for &(piece, function) in &numbering.kept {
        let (numbers, piece) = (&numbering.numbers[piece], &pieces[piece]);
        let mut renumber = Renumber { piece, functions: numbers, types: &types, imports: &imports };
        functions.function(renumber.type_index(piece.function_types[function])?);
        renumber.parse_function_body(&mut bodies, piece.bodies[function].clone())?;
    }
    let mut elements = ElementSection::new();
    let slots = Vec::from_iter(
        numbering.slots.iter().map(|(slot, (piece, it))| (*slot, numbering.numbers[*piece][*it])),
    );
    for run in slots.chunk_by(|one, next| one.0 + 1 == next.0) {
        let functions = Elements::Functions(run.iter().map(|(_, function)| *function).collect());
        elements.active(None, &ConstExpr::i32_const(run[0].0), functions);
    }
    let mut type_section = TypeSection::new();
    for signature in types {
        type_section.ty().func_type(&RoundtripReencoder.func_type(signature)?);
    }
    let mut module = Module::new();
    module.section(&type_section).section(&import_section(&imports)?);
    module.section(&functions).section(&elements).section(&bodies);
    Ok(module.finish())
}

/// The data segments of all these pieces, by their addresses in the program's memory.
pub fn data<'a>(pieces: &[&'a [u8]]) -> Result<BTreeMap<i32, &'a [u8]>> {
    let mut segments = BTreeMap::new();
    for segment in read(pieces)?.iter().flat_map(|it| &it.data).filter(|it| !it.data.is_empty()) {
        let DataKind::Active { offset_expr, .. } = &segment.kind else {
            bail!("a piece of the program has data without an address");
        };
        segments.insert(constant(offset_expr)?, segment.data);
    }
    Ok(segments)
}

fn constant(offset: &wasmparser::ConstExpr) -> Result<i32> {
    match offset.get_operators_reader().read()? {
        Operator::I32Const { value } => Ok(value),
        other => bail!("a segment has a computed offset: {other:?}"),
    }
}

fn distinct<T: PartialEq>(all: impl Iterator<Item = T>) -> Vec<T> {
    all.fold(Vec::new(), |mut known, item| {
        known.extend((!known.contains(&item)).then_some(item));
        known
    })
}

fn import_section(imports: &[Import]) -> Result<ImportSection> {
    let mut section = ImportSection::new();
    for import in imports {
        section.import(import.module, import.name, RoundtripReencoder.entity_type(import.ty)?);
    }
    Ok(section)
}

#[derive(Default)]
struct Piece<'a> {
    types: Vec<FuncType>,
    imports: Vec<Import<'a>>,
    function_types: Vec<u32>,
    bodies: Vec<FunctionBody<'a>>,
    /// Slots of the program's table, each with the function that this piece puts there.
    slots: Vec<(i32, usize)>,
    data: Vec<Data<'a>>,
}

fn read<'a>(pieces: &[&'a [u8]]) -> Result<Vec<Piece<'a>>> {
    pieces
        .iter()
        .map(|wasm| Piece::read(wasm).context("could not merge a piece of the program"))
        .collect()
}

impl Piece<'_> {
    fn read(wasm: &[u8]) -> Result<Piece<'_>> {
        let mut piece = Piece::default();
        for payload in Parser::new(0).parse_all(wasm) {
            match payload? {
                Payload::TypeSection(it) => {
                    piece.types = it.into_iter_err_on_gc_types().collect::<Result<_, _>>()?
                }
                Payload::ImportSection(it) => {
                    piece.imports = it.into_imports().collect::<Result<_, _>>()?
                }
                Payload::FunctionSection(it) => {
                    piece.function_types = it.into_iter().collect::<Result<_, _>>()?
                }
                Payload::DataSection(it) => {
                    piece.data = it.into_iter().collect::<Result<_, _>>()?
                }
                Payload::CodeSectionEntry(body) => piece.bodies.push(body),
                Payload::ElementSection(section) => {
                    for element in section {
                        let element = element?;
                        let (
                            ElementKind::Active { offset_expr, .. },
                            ElementItems::Functions(items),
                        ) = (element.kind, element.items)
                        else {
                            bail!("it has elements that are not table entries");
                        };
                        for (slot, function) in (constant(&offset_expr)?..).zip(items) {
                            piece.slots.push((slot, function? as usize));
                        }
                    }
                }
                Payload::Version { .. } | Payload::CodeSectionStart { .. } | Payload::End(_) => {}
                other => bail!("it has an unexpected section: {other:?}"),
            }
        }
        if piece.imports.iter().any(|it| matches!(it.ty, TypeRef::Func(_))) {
            bail!("it imports a function");
        }
        Ok(piece)
    }

    /// If a function only passes its arguments to a slot of the table, this returns that slot.
    fn stub_for(&self, function: usize) -> Result<Option<i32>> {
        let own_type = self.function_types[function];
        let count = self.types[own_type as usize].params().len();
        let operators = self.bodies[function].get_operators_reader()?.into_iter().take(count + 4);
        let operators = operators.collect::<Result<Vec<_>, _>>()?;
        let arguments = (0..count as u32).map(|local_index| Operator::LocalGet { local_index });
        Ok(match operators.strip_prefix(&Vec::from_iter(arguments)[..]) {
            Some(
                [
                    Operator::I32Const { value },
                    Operator::CallIndirect { type_index, .. },
                    Operator::End,
                ],
            ) if *type_index == own_type => Some(*value),
            _ => None,
        })
    }
}

/// The index of a piece, and the index of a function in it.
type Place = (usize, usize);

/// Which functions the merged module keeps, and their new indexes.
#[derive(Default)]
struct Numbering {
    slots: BTreeMap<i32, Place>,
    kept: Vec<Place>,
    /// For each function of each piece, the index of the function that replaces it.
    numbers: Vec<Vec<u32>>,
}

impl Numbering {
    /// Replaces a stub by its target if that is in one of the pieces, and otherwise by the first stub for the same slot.
    fn of(pieces: &[Piece]) -> Result<Numbering> {
        let mut numbering = Numbering::default();
        for (index, piece) in pieces.iter().enumerate() {
            numbering.slots.extend(piece.slots.iter().map(|(slot, it)| (*slot, (index, *it))));
        }
        let (mut targets, mut known) = (numbering.slots.clone(), BTreeMap::new());
        for (index, piece) in pieces.iter().enumerate() {
            let mut numbers = Vec::new();
            for function in 0..piece.bodies.len() {
                let place = match piece.stub_for(function)? {
                    Some(slot) => *targets.entry(slot).or_insert((index, function)),
                    None => (index, function),
                };
                numbers.push(*known.entry(place).or_insert_with(|| {
                    numbering.kept.push(place);
                    numbering.kept.len() as u32 - 1
                }));
            }
            numbering.numbers.push(numbers);
        }
        Ok(numbering)
    }
}

/// Translates the indexes of a piece to those of the merged module, which has at most one memory and one table.
struct Renumber<'a> {
    piece: &'a Piece<'a>,
    functions: &'a [u32],
    types: &'a [FuncType],
    imports: &'a [Import<'a>],
}

impl Reencode for Renumber<'_> {
    type Error = Infallible;

    fn function_index(&mut self, old: u32) -> Result<u32, Error> {
        Ok(self.functions[old as usize])
    }

    fn type_index(&mut self, old: u32) -> Result<u32, Error> {
        let index = self.types.binary_search(&self.piece.types[old as usize]);
        Ok(index.expect("every type is kept") as u32)
    }

    fn global_index(&mut self, old: u32) -> Result<u32, Error> {
        let is_global = |import: &&Import| matches!(import.ty, TypeRef::Global(_));
        let wanted = self.piece.imports.iter().filter(is_global).nth(old as usize);
        let index = self.imports.iter().filter(is_global).position(|it| Some(it) == wanted);
        Ok(index.expect("every global is imported") as u32)
    }
}

#[cfg(test)]
pub mod tests {
    use super::*;
    use wasm_encoder::{DataSection, Function, MemoryType, RefType, TableType};

    /// A piece with one byte of data, and a function in `slot` that calls the slot `callee` through a stub.
    pub fn piece(slot: i32, callee: i32) -> Vec<u8> {
        let (mut types, mut imports) = (TypeSection::new(), ImportSection::new());
        types.ty().function([], []);
        let table = TableType {
            element_type: RefType::FUNCREF,
            table64: false,
            minimum: 9,
            maximum: None,
            shared: false,
        };
        let memory = MemoryType {
            minimum: 1,
            maximum: None,
            memory64: false,
            shared: false,
            page_size_log2: None,
        };
        imports.import("main", "table", table).import("main", "memory", memory);
        let (mut functions, mut elements) = (FunctionSection::new(), ElementSection::new());
        functions.function(0).function(0);
        elements.active(None, &ConstExpr::i32_const(slot), Elements::Functions([1][..].into()));
        let (mut stub, mut own, mut code) =
            (Function::new([]), Function::new([]), CodeSection::new());
        stub.instructions().i32_const(callee).call_indirect(0, 0).end();
        own.instructions().i32_const(slot).drop().call(0).end();
        code.function(&stub).function(&own);
        let (mut data, mut module) = (DataSection::new(), Module::new());
        data.active(0, &ConstExpr::i32_const(slot), [slot as u8]);
        module
            .section(&types)
            .section(&imports)
            .section(&functions)
            .section(&elements)
            .section(&code)
            .section(&data);
        module.finish()
    }

    /// The slots that a module fills, and the bytes of its data.
    pub fn contents(wasm: &[u8]) -> (Vec<i32>, Vec<u8>) {
        wasmparser::validate(wasm).unwrap();
        let piece = Piece::read(wasm).unwrap();
        (
            piece.slots.iter().map(|it| it.0).collect(),
            piece.data.iter().flat_map(|it| it.data).copied().collect(),
        )
    }

    #[test]
    fn merged_pieces_call_each_other_directly_and_share_their_other_stubs() {
        let pieces = [piece(1, 2), piece(2, 8), piece(4, 8)];
        let merged = code(&pieces.each_ref().map(Vec::as_slice)).unwrap();
        assert_eq!(contents(&merged), (vec![1, 2, 4], Vec::new()));
        let merged = Piece::read(&merged).unwrap();
        let callee = |(_, function): &(i32, usize)| {
            let mut operators =
                merged.bodies[*function].get_operators_reader().unwrap().into_iter();
            let Some(Ok(Operator::Call { function_index })) = operators.nth(2) else {
                panic!("no call")
            };
            function_index as usize
        };
        let callees = Vec::from_iter(merged.slots.iter().map(callee));
        assert_eq!(
            (merged.bodies.len(), callees[0], callees[1]),
            (4, merged.slots[1].1, callees[2])
        );
        assert_eq!(merged.stub_for(callees[1]).unwrap(), Some(8));
    }
}
