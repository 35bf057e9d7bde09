// Globals that no module of the page declares.

/** The runtime of Go's WebAssembly modules, from wasm_exec.js. */
declare class Go {
  importObject: WebAssembly.Imports;
  run(instance: WebAssembly.Instance): Promise<void>;
}

interface Window {
  /** What browser tests call; see main.js. */
  mqsimPlay: object;
}
