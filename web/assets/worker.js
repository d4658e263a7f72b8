// A Web Worker of the laboratory (web/src/laboratory/runner.rs). Its first message has the
// URL of the wasm-bindgen glue and the page's compiled Wasm module, so the module is not downloaded
// or compiled again. Each further message is a batch of runs.
/* global importScripts, wasm_bindgen */

/** @typedef {{ initSync(options: { module: WebAssembly.Module }): void, runBatch(batch: Uint8Array): Uint8Array }} Glue */

/** @param {MessageEvent<[string, WebAssembly.Module]>} event */
onmessage = ({ data: [url, module] }) => {
  importScripts(url);
  /** @type {Glue} */
  // @ts-expect-error The imported script declares it.
  const glue = wasm_bindgen;
  glue.initSync({ module });
  onmessage = ({ data }) => postMessage(glue.runBatch(data));
};

// The page falls back to time slicing after any error.
onmessageerror = () => {
  throw new Error("The worker could not receive the Wasm module.");
};
