// Starts the page's own program a second time, without a document: it then does the job of the first message.
import init from "./{{js}}";

onmessage = ({ data }) => {
  self.job = data;
  init({ module_or_path: new URL("./{{wasm}}", import.meta.url) });
};

// The page hears of errors, and not of broken promises.
onunhandledrejection = ({ reason }) => reportError(reason);

// The build appends a function for each npm bundle, which imports it.
self.bundles = {};
