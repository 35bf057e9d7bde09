// engine-worker.js: runs the engine's WebAssembly module beside the page. The first message brings the compiled module.
importScripts('wasm_exec.js');

let ready = null;

/** @param {WebAssembly.Module} module */
async function start(module) {
  const go = new Go();
  const there = new Promise(done => {
    globalThis.mqsimReady = done;
  });
  go.run(await WebAssembly.instantiate(module, go.importObject));
  await there;
}

onmessage = async e => {
  const {module, what, argument} = e.data;
  if (module) {
    ready = start(module);
    ready.catch(() => {}); // the next call reports the error
    return;
  }
  try {
    await ready;
    postMessage({text: globalThis.mqsim[what](argument)});
  } catch (error) {
    postMessage({error: String((error && error.message) || error)});
  }
};
