// Starts the page's own program a second time, without a document: it then does the job of the first message.
import { initSync } from "./{{js}}";

onmessage = async ({ data }) => {
  self.job = data;
  const program = await fetch(new URL("./{{wasm}}", import.meta.url));
  if (!program.ok) throw new Error(`{{wasm}}: ${program.status}`);

  // In a worker, WebKit sometimes never finishes an asynchronous instantiation.
  initSync({ module: await program.arrayBuffer() });
};

// The page hears of errors, and not of broken promises.
onunhandledrejection = ({ reason }) => reportError(reason);

// The build appends a function for each npm bundle, which imports it.
self.bundles = {};
