// Texts packed for links, by the browser's own streams.

const through = (parts, way) => new Blob(parts).stream().pipeThrough(way);

export const pack = async text =>
  new Uint8Array(await new Response(through([text], new CompressionStream('deflate-raw'))).arrayBuffer());

// Null if it is longer than the most; it is read in pieces, since a few bytes can stand for gigabytes.
export const unpack = async (bytes, most) => {
  const reader = through([bytes], new DecompressionStream('deflate-raw')).getReader();
  const parts = [];
  for (let size = 0; ;) {
    const { done, value } = await reader.read();
    if (done) return new TextDecoder('utf-8', { fatal: true }).decode(await new Blob(parts).arrayBuffer());
    parts.push(value);
    if ((size += value.length) > most) return reader.cancel(), null;
  }
};
