// engine-http.js: the engine of `mqsim play`, on the server that this page came from.

export class HttpEngine {
  constructor() {
    this.canPlay = true;
    this.slow = false;
    this.page = crypto.randomUUID();
  }

  async answer(path, options) {
    const r = await fetch(path, {credentials: 'same-origin', ...options});
    const text = await r.text();
    let body = null;
    try {
      body = JSON.parse(text);
    } catch {
      /* told below */
    }
    if (!r.ok && !(body && body.problems)) throw new Error(text.trim().slice(0, 200) || String(r.status), {cause: r.status});
    return body;
  }

  catalogue() {
    return this.answer('catalogue');
  }

  cards(broker = '') {
    return this.answer('cards?' + new URLSearchParams({broker}));
  }

  /** @type {(question: string, broker: string) => Promise<any>} */
  explain = (question, broker) => this.answer('explain?' + new URLSearchParams({q: question, broker}));

  /** @type {(request: object) => Promise<any>} */
  practise = request => this.post('practice', request);

  /** @type {() => Promise<any>} Reads the learner's state. */
  state = () => this.answer('state');

  /** @type {(change: import('./progress.js').Change) => Promise<any>} */
  remember = change => this.post('remember', change);

  /** @type {(request: object, signal: AbortSignal) => Promise<any>} */
  play = (request, signal) => this.post('play', request, signal);

  /** @type {(request: object, signal: AbortSignal) => Promise<import('./seeds.js').SeedFindings[] | null>} */
  seeds = (request, signal) => this.post('seeds', request, signal);

  /**
   * @param {string} path
   * @param {object} request
   * @param {AbortSignal} [signal]
   */
  post(path, request, signal) {
    return this.answer(path, {
      method: 'POST',
      headers: {'Content-Type': 'application/json', 'X-Mqsim-Page': this.page},
      body: JSON.stringify(request),
      signal,
    });
  }
}
