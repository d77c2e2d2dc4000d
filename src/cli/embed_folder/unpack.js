// Comes first in the page and in its workers, in the folder for embeds. It answers requests for files that are in a pack.
{
  /**
   * The paths of the files and folders that `embed_folder.rs` has packed.
   * @type {string[]}
   */
  const packed = [/* packed */];
  const root = new URL(".", location.href).href;
  const download = fetch;

  /** @type {Map<string, Map<string, Blob>>} */
  const opened = new Map();

  /**
   * Downloads a pack. `offline.rs` describes its format.
   * @param {string} path
   */
  const open = async path => {
    const { ok, status, body } = await download(`${root}${path}.pack`);
    if (!ok || !body) throw new TypeError(`${path}.pack: ${status}`);
    const bytes = new Uint8Array(await new Response(body.pipeThrough(new DecompressionStream("deflate-raw"))).arrayBuffer());

    let at = bytes.indexOf(10);
    /** @type {[string, number][]} */
    const list = JSON.parse(new TextDecoder().decode(bytes.subarray(0, at++)));
    const files = new Map(list.map(([name, length]) => [name, new Blob([bytes.subarray(at, (at += length))])]));
    if (files.size > 1) opened.set(path, files);
    return files;
  };

  globalThis.fetch = async (request, options) => {
    const name = new URL(request instanceof Request ? request.url : request, root).href.replace(root, "");
    const path = packed.find(it => name === it || name.startsWith(`${it}/`));
    const file = path && (opened.get(path) ?? (await open(path))).get(name);
    if (!file) return download(request, options);
    return new Response(file, { headers: name.endsWith(".wasm") ? { "Content-Type": "application/wasm" } : {} });
  };
}
