// Sends the page an empty message whenever a worker's download makes progress, so that the page
// does not mistake a slow network for a stalled worker.
{
  const fetchSilently = self.fetch;

  /** @type {Transformer<Uint8Array, Uint8Array>} */
  const reporting = {
    transform(bytes, stream) {
      self.postMessage(null);
      stream.enqueue(bytes);
    },
  };

  self.fetch = async (address, options) => {
    self.postMessage(null);
    const response = await fetchSilently(address, options);
    return new Response(response.body?.pipeThrough(new TransformStream(reporting)), response);
  };
}
