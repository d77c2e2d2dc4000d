// Loads the parts of the program that come later. A file holds several modules, and a module that is in several files is
// instantiated only once.
import { initSync } from "{{main}}";

let imports;
const shared = () => {
  if (!imports) {
    const { {{shares}} } = initSync(undefined, undefined);
    imports = { __wasm_split: { {{canary}} {{shares}} } };
  }
  return imports;
};

// The modules of a file: a line of JSON tells the name and the length of each.
const unpack = bytes => {
  let at = new Uint8Array(bytes).indexOf(10);
  const list = JSON.parse(new TextDecoder().decode(bytes.slice(0, at++)));
  return list.map(([name, length]) => [name, bytes.slice(at, (at += length))]);
};

const instances = {};
const instantiate = async file => {
  const answer = await fetch(new URL(file, import.meta.url));
  if (!answer.ok) throw new Error(`${file}: ${answer.status}`);
  for (const [name, bytes] of unpack(await answer.arrayBuffer())) {
    await (instances[name] ??= WebAssembly.instantiate(bytes, shared()));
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
