// engine-live.js: the engine of the page of `mqsim serve`: clusters that outside clients use at this moment.

export class LiveEngine {
  constructor() {
    this.canPlay = false;
    this.live = true;
  }

  async answer(path, options) {
    const r = await fetch(path, {credentials: 'same-origin', ...options});
    if (!r.ok) throw new Error((await r.text()).trim().slice(0, 200) || String(r.status));
    return r.json();
  }

  // orders are the words of the faults that can be ordered.
  orders() {
    return this.answer('orders');
  }

  // view is what the clusters look like. Each has a clock that began with its first client; here all go by the one that began first.
  async view() {
    const v = await this.answer('view');
    const now = Math.max(...v.results.results.map(r => r.ended));
    v.results.results = v.results.results.map(r => later(r, now - r.ended));
    return {...v, now};
  }

  order(system, word, hosts) {
    return this.answer('order', {
      method: 'POST',
      headers: {'Content-Type': 'application/json'},
      body: JSON.stringify({system, do: word, hosts}),
    });
  }
}

// later moves all times of a result.
function later(r, by) {
  if (!by) return r;
  const at = t => (t === null ? null : t + by);
  const span = s => ({...s, from: at(s.from), to: at(s.to)});
  const spans = x => ({...x, spans: x.spans.map(span)});
  const points = x => ({...x, points: x.points.map(([t, ...rest]) => [t + by, ...rest])});
  const p = r.picture;
  return {
    ...r,
    window: r.window.map(at),
    ended: at(r.ended),
    roles: r.roles.map(span),
    outages: r.outages.map(span),
    picture: {
      ...p,
      streams: p.streams.map(s => ({...s, in_sync: s.in_sync?.map(x => ({...x, from: at(x.from)})), split_brains: s.split_brains?.map(x => x.map(at))})),
      sessions: p.sessions?.map(span),
      replicas: p.replicas.map(x => ({...points(x), leads: x.leads?.map(span), truncations: x.truncations?.map(([t, ...rest]) => [t + by, ...rest])})),
      reads: p.reads.map(points),
      copies: p.copies.map(spans),
      clients: p.clients.map(spans),
      troubles: p.troubles.map(span),
      moments: p.moments.map(m => ({...m, t: at(m.t)})),
    },
  };
}
