// One QuickJS context, with the few calls of the C interface that the harness needs.
//
// The package's own loader and wrapper provide files, time zones and callbacks that a node must not have, and would be three times
// the size of this bundle. So this uses the wasm file directly. Its names are minified and change between releases, so the
// version is pinned. To upgrade, look them up in the package's `emscripten-module.browser.mjs`.

/** The C functions, each with the name under which the wasm file exports it. */
const EXPORTS = {
  __wasm_call_ctors: "v",
  malloc: "w",
  free: "N",
  QTS_NewRuntime: "L",
  QTS_RuntimeSetMaxStackSize: "E",
  QTS_RuntimeEnableInterruptHandler: "Ga",
  QTS_IsJobPending: "ga",
  QTS_NewContext: "O",
  QTS_Eval: "qa",
  QTS_Call: "na",
  QTS_ResolveException: "oa",
  QTS_GetUndefined: "F",
  QTS_GetProp: "ia",
  QTS_NewString: "$",
  QTS_GetString: "aa",
  QTS_FreeCString: "T",
  QTS_FreeValuePointer: "Q",
};

/** The same for the imports that matter. All others may do nothing and return 0. */
const IMPORTS = { module: "a", memory: "a", environ_sizes_get: "f", should_interrupt: "i" };

/** The position of `should_interrupt` among the imported functions. */
export const SHOULD_INTERRUPT = 7;

const STACK_BYTES_MAX = 128 * 1024;
const PAGE_BYTES = 65536;

/** The flags of `QTS_NewContext` and `QTS_Eval` that select all built-ins, and a script rather than a module. */
const DEFAULTS = 0;

/** @typedef {Record<keyof typeof EXPORTS, (...parameters: number[]) => number>} Library */

/**
 * Copies the pages of a memory that are in use.
 * @param {WebAssembly.Memory} memory
 */
function snapshotOf(memory) {
  const words = new Int32Array(memory.buffer);
  let end = words.length;
  while (words[end - 1] === 0) end--;
  return new Uint8Array(memory.buffer.slice(0, Math.ceil((end * 4) / PAGE_BYTES) * PAGE_BYTES));
}

/**
 * Starts QuickJS, and evaluates a script whose value is a function from a string to a string.
 * @param {WebAssembly.Module} module
 * @param {string} script
 * @param {number} memoryBytes
 * @param {(runtime: number) => boolean} shouldInterrupt QuickJS calls this regularly while code runs
 */
export function evaluateFunction(module, script, memoryBytes, shouldInterrupt) {
  // QuickJS's own memory limit does not work in this build, so the wasm memory itself is the limit.
  const memory = new WebAssembly.Memory({ initial: memoryBytes / PAGE_BYTES, maximum: memoryBytes / PAGE_BYTES });
  const heap = new Uint8Array(memory.buffer);
  const imports = {
    ...Object.fromEntries(WebAssembly.Module.imports(module).map(({ name }) => [name, () => 0])),
    [IMPORTS.memory]: memory,
    // This error leaves the environment empty.
    [IMPORTS.environ_sizes_get]: () => 1,
    [IMPORTS.should_interrupt]: shouldInterrupt,
  };
  function instantiate() {
    const { exports } = new WebAssembly.Instance(module, { [IMPORTS.module]: imports });
    return /** @type {Library} */ (Object.fromEntries(Object.entries(EXPORTS).map(([name, short]) => [name, exports[short]])));
  }

  let c = instantiate();
  c.__wasm_call_ctors();
  const runtime = c.QTS_NewRuntime();
  c.QTS_RuntimeSetMaxStackSize(runtime, STACK_BYTES_MAX);
  const context = c.QTS_NewContext(runtime, DEFAULTS);
  const [encoder, decoder] = [new TextEncoder(), new TextDecoder()];

  /**
   * Passes a text to a call as a C string, which lives only during that call.
   * @param {string} text
   * @param {(pointer: number, length: number) => number} call
   */
  function withCString(text, call) {
    const bytes = encoder.encode(`${text}\0`);
    const pointer = c.malloc(bytes.length);
    if (!pointer) throw new WebAssembly.RuntimeError("out of memory");
    heap.set(bytes, pointer);
    const value = call(pointer, bytes.length - 1);
    c.free(pointer);
    return value;
  }

  /** @param {string} text */
  const newString = text => withCString(text, pointer => c.QTS_NewString(context, pointer));

  /**
   * Converts a value to a string, which is empty if there is no memory for it, and frees the value.
   * @param {number} value
   */
  function takeString(value) {
    const pointer = c.QTS_GetString(context, value);
    const text = pointer ? decoder.decode(heap.subarray(pointer, heap.indexOf(0, pointer))) : "";
    c.QTS_FreeCString(context, pointer);
    c.QTS_FreeValuePointer(context, value);
    return text;
  }

  const target = withCString("harness", file => withCString(script, (code, length) => c.QTS_Eval(context, code, length, file, DEFAULTS, DEFAULTS)));
  const failure = c.QTS_ResolveException(context, target);
  if (failure) throw new Error(takeString(failure));
  c.QTS_RuntimeEnableInterruptHandler(runtime);
  const argumentList = c.malloc(Uint32Array.BYTES_PER_ELEMENT);
  const snapshot = snapshotOf(memory);

  return {
    /**
     * Calls the function. If it throws, the result has the error's stack trace, and the error is not freed.
     * @param {string} text
     * @returns {{ reply: string } | { stack: string }}
     */
    call(text) {
      const argument = newString(text);
      new DataView(memory.buffer).setUint32(argumentList, argument, true);
      const result = c.QTS_Call(context, target, c.QTS_GetUndefined(), 1, argumentList);
      const error = c.QTS_ResolveException(context, result);
      if (error) return { stack: takeString(c.QTS_GetProp(context, error, newString("stack"))) };
      c.QTS_FreeValuePointer(context, argument);
      return { reply: takeString(result) };
    },

    hasPendingJob: () => Boolean(c.QTS_IsJobPending(runtime)),

    /** Returns to the state right after the script was evaluated. A new instance also has a new stack pointer. */
    reset() {
      c = instantiate();
      heap.set(snapshot);
    },
  };
}
