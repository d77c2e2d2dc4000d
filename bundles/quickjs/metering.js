// Makes QuickJS's wasm file interruptible everywhere. QuickJS polls for an interrupt only between a script's own calls and
// branches, so a single built-in function could otherwise block the page for hours.
//
// Every loop in the file is made to count down a new global variable. When that runs out, the loop calls the host, which may throw.
// The file is changed after it has been downloaded, because the result is larger.
// See https://webassembly.github.io/spec/core/binary/ for the format.

const [GLOBAL_SECTION, CODE_SECTION] = [6, 10];
const [LOOP, IF, END, BR_TABLE, CALL, DROP, GLOBAL_GET, GLOBAL_SET] = [0x03, 0x04, 0x0b, 0x0e, 0x10, 0x1a, 0x23, 0x24];
const [I32_CONST, F32_CONST, F64_CONST, I32_LT_S, I32_SUB, PREFIX] = [0x41, 0x43, 0x44, 0x48, 0x6b, 0xfc];
const [MEMORY_COPY, MEMORY_FILL] = [10, 11];
const [I32, NO_RESULT, MUTABLE] = [0x7f, 0x40, 1];

/** The iterations between two calls of the host, which take well under a millisecond. */
const ITERATIONS = 100000;

/** Copying or filling memory is one instruction for any size, so it counts as this many iterations. */
const BULK_COST = 500;

/**
 * A number that is not negative in LEB128, in a form that is valid both as a signed and as an unsigned integer.
 * @type {(value: number) => number[]}
 */
const encoded = value => (value < 0x40 ? [value] : [(value & 0x7f) | 0x80, ...encoded(value >> 7)]);

/** @type {(opcode: number, first: number, last: number) => boolean} */
const within = (opcode, first, last) => opcode >= first && opcode <= last;

/**
 * The number of integers that follow an opcode. This covers the instructions that Emscripten emits.
 * @param {number} opcode
 */
function immediatesOf(opcode) {
  // Memory accesses and indirect calls.
  if (within(opcode, 0x28, 0x3e) || opcode === 0x11) return 2;
  // Blocks, branches, calls, variables, the size of the memory, and integer constants.
  const hasOne = within(opcode, 0x02, 0x04) || within(opcode, 0x0c, 0x10) || within(opcode, 0x20, 0x24) || within(opcode, 0x3f, 0x42);
  return hasOne ? 1 : 0;
}

/**
 * @param {Uint8Array} wasm
 * @param {number} poll the index of an imported function from an integer to an integer, which the loops call with 0
 */
export function metered(wasm, poll) {
  const output = new Uint8Array(2 * wasm.length);
  let [read, copied, written] = [8, 0, 0];
  let counter = 0;

  function integer() {
    let value = 0;
    for (let shift = 0; ; shift += 7) {
      value |= (wasm[read] & 0x7f) << shift;
      if (wasm[read++] < 0x80) return value;
    }
  }

  /**
   * Copies the input up to the current position, and adds some bytes.
   * @param {number[]} bytes
   */
  function insert(bytes) {
    output.set(wasm.subarray(copied, read), written);
    output.set(bytes, (written += read - copied));
    [copied, written] = [read, written + bytes.length];
  }

  /**
   * Rewrites a section or a function, and the size that precedes it.
   * @param {(end: number) => void} rewrite
   */
  function sized(rewrite) {
    insert([0, 0, 0, 0]);
    const [start, size] = [written, integer()];
    const end = (copied = read) + size;
    rewrite(end);
    read = end;
    insert([]);
    output.set([0, 7, 14, 21].map(shift => (((written - start) >> shift) & 0x7f) | (shift < 21 ? 0x80 : 0)), start - 4);
  }

  /** @param {number} cost */
  const countDown = cost => [
    ...[GLOBAL_GET, counter, I32_CONST, ...encoded(cost), I32_SUB, GLOBAL_SET, counter],
    ...[GLOBAL_GET, counter, I32_CONST, 0, I32_LT_S, IF, NO_RESULT],
    ...[I32_CONST, ...encoded(ITERATIONS), GLOBAL_SET, counter, I32_CONST, 0, CALL, poll, DROP, END],
  ];

  /** @param {number} end */
  function addCounter(end) {
    counter = wasm[read];
    insert([counter + 1]);
    [copied, read] = [read + 1, end];
    insert([I32, MUTABLE, I32_CONST, ...encoded(ITERATIONS), END]);
  }

  /** @param {number} end */
  function meterFunction(end) {
    for (let locals = 2 * integer(); locals > 0; locals--) integer();
    while (read < end) {
      const opcode = wasm[read++];
      const operation = opcode === PREFIX ? integer() : 0;
      const immediates = opcode === BR_TABLE ? integer() + 1 : immediatesOf(opcode);
      for (let left = immediates; left > 0; left--) integer();
      read += opcode === F64_CONST ? 8 : opcode === F32_CONST ? 4 : operation === MEMORY_COPY ? 2 : operation === MEMORY_FILL ? 1 : 0;
      if (opcode === LOOP) insert(countDown(1));
      if (operation >= MEMORY_COPY) insert(countDown(BULK_COST));
    }
  }

  function meterFunctions() {
    for (let left = integer(); left > 0; left--) sized(meterFunction);
  }

  while (read < wasm.length) {
    const section = wasm[read++];
    sized(section === GLOBAL_SECTION ? addCounter : section === CODE_SECTION ? meterFunctions : () => {});
  }
  return output.slice(0, written);
}
