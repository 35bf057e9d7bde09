// clients.js: draws producers and consumers, and the lines to the servers and partitions that they use.
import {say, plural, count} from './words.js';
import {covers, toneOf} from './run.js';
import {countOf} from './harms.js';
import {seatOf} from './layout.js';
import {shortened, firstThatFits, cross} from './pen.js';

/** @import {Frame} from './servers.js' */
/** @import {Pill} from './layout.js' */
/** @import {Run, Client} from './run.js' */
/** @typedef {{host: string, stream?: string, look: string}} Wire */

/** @type {Record<string, string>} How each state of a client is drawn. */
const CLIENT_LOOK = {connected: 'ok', looking: 'wait', waiting: 'wait', 'no-route': 'dead', refused: 'dead', down: 'gone'};

/** @param {Frame} f */
export function drawClients(f) {
  const {run, pen, layout, t} = f;
  const {small} = layout;
  for (const pill of layout.producers) drawClient(f, pill, producerAt(run, pill.client, t));
  for (const pill of layout.consumers) drawClient(f, pill, f.asking ? {look: 'ok', wires: []} : consumerAt(run, pill.client, t));
  for (const pills of [layout.producers, layout.consumers]) {
    if (!pills.length || pills[0].named) continue;
    const writes = pills === layout.producers;
    const text = writes ? plural(pills.length, 'producer', 'producers') : plural(pills.length, 'consumer', 'consumers');
    pen.text('many' + writes, text, pills[0].x + pills[0].width / 2, Math.min(...pills.map(p => p.y)) - small * 1.2, small, 'note halo middle');
  }
  const last = layout.producers.at(-1);
  if (!last) return;
  const dropped = run.harms.of('lost').reduce((n, c) => n + (c.host ? 0 : countOf(c, t)), 0);
  const lines = dropped && run.knowsLeaders ? [count(dropped), say('dropped')] : [];
  lines.forEach((text, i) =>
    pen.text('sends' + i, text, last.x + last.width / 2, last.y + last.height / 2 + small * (1 + 1.25 * i), small, 'halo middle lost'),
  );
}

/**
 * Returns the state of a client and its connections. Without one, it points at the server that it used last.
 * @param {Run} run
 * @param {Client} client
 * @param {number} t
 * @returns {{look: string, wires: Wire[], detail?: string[]}}
 */
function connectionsAt(run, client, t) {
  const spans = run.clientAt(client, t);
  let look = CLIENT_LOOK[spans[0].state] || 'ok';
  if (look === 'wait' && !run.live && client.does !== 'writes' && !run.incidentAt('read', t) && spans[0].at) look = 'ok';
  const last = look === 'gone' || spans[0].at ? spans : [client.spans.findLast(s => s.at && s.from <= t)];
  return {look, wires: last.filter(s => s?.at).map(s => ({host: s.at, look}))};
}

/** @type {typeof connectionsAt} */
function producerAt(run, client, t) {
  const state = connectionsAt(run, client, t);
  const losing = run.harms.of('lost').filter(c => countOf(c, t) > countOf(c, t - 0.3));
  for (const w of state.wires) if (w.look === 'ok' && losing.some(c => !c.host || c.host === w.host)) w.look = 'lost';
  return state;
}

/** @type {typeof connectionsAt} */
function consumerAt(run, client, t) {
  const state = connectionsAt(run, client, t);
  if (state.look === 'gone') {
    const ran = client.spans.some(s => s.from <= t && s.state !== 'down');
    return {...state, detail: [ran || run.live ? say('down') : say('not started')]};
  }
  if (!run.knowsAssignments) return {...state, detail: [client.group || '']};
  const assigned = (client.assignments || []).filter(a => covers(a, t));
  if (!assigned.length) {
    // It is idle if the other members of its group hold all partitions. Otherwise it is still joining or subscribing.
    const taken = new Set(run.clients.filter(c => c.group === client.group).flatMap(c => (c.assignments || []).filter(a => covers(a, t)).map(a => a.stream)));
    const all = run.result.picture.streams.filter(s => client.streams.includes(s.of));
    if (run.model !== 'rabbitmq' && all.every(s => taken.has(s.name))) return {look: 'idle', wires: [], detail: [say('idle')]};
    return {look: 'wait', wires: run.model === 'rabbitmq' ? state.wires.map(w => ({...w, look: 'wait'})) : [], detail: [say('waiting')]};
  }
  const incident = run.incidentAt('read', t);
  const wires = assigned.flatMap(a => {
    const hosts = a.at ? [a.at] : run.model === 'rabbitmq' ? state.wires.map(w => w.host) : [];
    const stalled = incident?.kind === 'down' && incident.partitions.includes(a.stream);
    return hosts.map(host => ({host, stream: a.stream, look: stalled || toneOf(run.roleAt(host, t).role) === 'down' ? 'wait' : 'ok'}));
  });
  const names = assigned.map(a => a.stream);
  const prefix = names[0].slice(0, names[0].lastIndexOf('-') + 1);
  const short = names.every(n => n.startsWith(prefix)) ? prefix + names.map(n => n.slice(prefix.length)).join(',') : names.join(',');
  const many = run.model === 'kafka' ? say('%s partitions', names.length) : say('%s queues', names.length);
  return {look: wires.some(w => w.look === 'ok') ? 'ok' : 'wait', wires, detail: names.length > 1 ? [names.join(', '), short, many] : names};
}

/**
 * @param {Frame} f
 * @param {Pill} pill
 * @param {ReturnType<typeof connectionsAt>} state
 */
function drawClient({run, pen, layout, t, phase}, pill, {look, wires, detail}) {
  const {u, small} = layout;
  const {client, x, y, width, height} = pill;
  const seat = seatOf(client);
  const writes = client.does === 'writes';
  const crowd = (writes ? layout.producers : layout.consumers).length * wires.length;
  const flowing = phase !== null && crowd <= 12 && (writes ? !run.service(t).now && t < run.loadEnd : !run.service(t).now || run.lagAt(t));
  wires.forEach((w, i) => {
    const card = layout.cardOf(w.host);
    if (!card) return;
    const key = seat + w.host + (w.stream || '');
    const [x1, x2] = writes ? [x + width, layout.left] : [x, layout.right];
    const y2 = card.rows.find(r => r.stream.name === w.stream)?.y ?? card.y + card.height / 2;
    const at = (/** @type {number} */ v) => [x1 + (x2 - x1) * v, y + (y2 - y) * v];
    const cut = run.cutsAt(t).find(c => (c.a === client.host && c.b === w.host) || (c.b === client.host && c.a === w.host));
    const cls = cut?.cut ? 'dead' : cut && w.look === 'ok' ? 'wait' : w.look;
    pen.put('wires', 'wire' + key, 'path', {class: 'wire ' + cls, d: `M${x1} ${y}L${x2} ${y2}`, 'data-client': client.host, 'data-of': w.host, 'data-stream': w.stream});
    if (w.stream) pen.put('marks', 'port' + key, 'circle', {class: 'port ' + cls, cx: x2, cy: y2, r: 3 * u});
    if (cut?.cut) pen.put('marks', 'cut' + key, 'path', {class: 'cross', d: cross(at(0.5)[0], at(0.5)[1], 3.5 * u)});
    else if (flowing && (cls === 'ok' || cls === 'lost')) {
      const v = (phase * 0.9 + y * 0.013 + i * 0.37) % 1;
      const [cx, cy] = at(writes ? v : 1 - v);
      pen.put('marks', 'drop' + key, 'circle', {class: 'drop ' + cls, cx, cy, r: 2.4 * u});
    }
  });
  pen.put('cards', 'client' + seat, 'rect', {class: 'client ' + look, x, y: y - height / 2, width, height, rx: Math.min(height / 2, 7 * u), 'data-client': client.host});
  if (!pill.named) return;
  const middle = x + width / 2;
  pen.text('name' + seat, shortened(client.host, width - 4 * u, small), middle, detail ? y - small * 0.62 : y, small, 'middle who ' + look);
  if (detail) pen.text('detail' + seat, firstThatFits(detail, width - 3 * u, small, 650), middle, y + small * 0.66, small, 'middle detail ' + look, {'data-client': client.host});
}
