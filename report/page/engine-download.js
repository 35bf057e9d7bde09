// engine-download.js: downloads and compiles the static site's engine, and shows the progress while the learner waits for it.
import {say} from './words.js';
import {page, make, setText} from './page.js';

const download = {
  /** @type {Promise<WebAssembly.Module> | null} */
  engine: null,
  /** bytes, after the browser has decompressed them */
  received: 0,
  /** @type {Set<object>} a token for each request that the learner waits for */
  waiting: new Set(),
  /** @type {HTMLElement | null} */
  notice: null,
};

function showProgress() {
  // Content-Length is that of the compressed file, so the page brings the size.
  const size = Number(document.documentElement.dataset.engineSize);
  const isShown = download.waiting.size > 0 && download.received < size;
  if (!isShown) return download.notice?.remove();

  download.notice ??= make('aside', {id: 'download'}, make('label', {}, make('span', {}), make('progress', {max: size})));
  if (!download.notice.isConnected) document.body.append(download.notice);
  const percent = Math.floor((100 * download.received) / size) + '%';
  setText(download.notice.querySelector('span'), say('Downloading the engine: %s', percent));
  download.notice.querySelector('progress').value = download.received;
}

async function fetchEngine() {
  download.received = 0;
  const response = await fetch('engine.wasm', {priority: 'low'});
  const counter = new WritableStream({
    write(chunk) {
      download.received += chunk.length;
      showProgress();
    },
  });
  const counted = response.clone().body.pipeTo(counter); // the browser caches compiled code only for the response itself
  const [engine] = await Promise.all([WebAssembly.compileStreaming(response), counted]);
  return engine;
}

/** Returns the engine that the workers share. It is downloaded on first use, and again after a failure. */
export function compileEngine() {
  download.engine ??= fetchEngine().catch(e => {
    download.engine = null;
    throw e;
  });
  return download.engine;
}

/**
 * Waits for the engine, and shows the progress of its download.
 * @param {AbortSignal} [signal] ends the display, because the learner has gone on to something else
 */
export async function awaitEngine(signal = page.busy?.signal) {
  signal?.throwIfAborted();
  const token = {};
  const release = () => download.waiting.delete(token) && showProgress();
  signal?.addEventListener('abort', release);
  download.waiting.add(token);

  const engine = compileEngine();
  showProgress();
  await engine.finally(release);
}
