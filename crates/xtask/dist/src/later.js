// Loads the parts of the program that come later. `bundles.rs` describes their files.
import { initSync } from "{{main}}";

let imports;
const shared = () => {
  if (!imports) {
    const { {{shares}} } = initSync(undefined, undefined);
    imports = { __wasm_split: { {{canary}} {{shares}} } };
  }
  return imports;
};

/**
 * The addresses of the data segments in memory. Writing one again would reset its variables.
 * @type {Set<number>}
 */
const written = new Set();

const instantiate = async file => {
  const answer = await fetch(new URL(file, import.meta.url));
  if (!answer.ok) throw new Error(`${file}: ${answer.status}`);
  const bytes = new Uint8Array(await answer.arrayBuffer());

  let at = bytes.indexOf(10);
  const list = JSON.parse(new TextDecoder().decode(bytes.subarray(0, at++)));
  const segments = list.map(([address, length]) => [address, bytes.subarray(at, (at += length))]);
  // A truncated file fails here, before any of its data counts as written.
  // In a worker, WebKit sometimes never finishes an asynchronous instantiation.
  if ("document" in globalThis) await WebAssembly.instantiate(bytes.subarray(at), shared());
  else new WebAssembly.Instance(new WebAssembly.Module(bytes.subarray(at)), shared());

  const memory = new Uint8Array(shared().__wasm_split.memory.buffer);
  for (const [address, data] of segments) {
    if (!written.has(address)) memory.set(data, address);
    written.add(address);
  }
};

// Several functions may lie in one file, which is fetched once, unless that fails.
const files = {};
const load = file => async (callback, data) => {
  let came = true;
  try {
    await (files[file] ??= instantiate(file));
  } catch (error) {
    // `fetch` throws a TypeError also when the reader leaves the page during a prefetch, which is not an error.
    if (error instanceof TypeError) console.warn(error);
    else console.error(error);
    delete files[file];
    came = false;
  }
  shared().__wasm_split.__indirect_function_table.get(callback)(data, came);
};

{{loads}}
