// servers.js: draws the servers of a cluster: their roles, their replicas, and the replication between them.
import {say, msg, plural, list, count} from './words.js';
import {ailmentOf} from './actions.js';
import {toneOf, pairKey, covers} from './run.js';
import {along} from './lines.js';
import {countOf} from './harms.js';
import {saturationNote} from './throughput.js';
import {widthOf, shortened, firstThatFits, cross} from './pen.js';

/** @import {Run, Stream} from './run.js' */
/** @import {Layout, Card, Row} from './layout.js' */
/** @import {Pen} from './pen.js' */
/**
 * @typedef {{run: Run, pen: Pen, layout: Layout, t: number, phase: number | null, clickable: boolean, scale: number, asking: boolean}} Frame
 *   phase is null if nothing moves, and scale is the length of a full bar, in messages. While the page is asking for a prediction,
 *   the diagram shows only how the cluster is set up.
 */

/** For how many seconds the place of truncated messages stays marked in full. */
const TRUNCATION_SHOWN = 3;

/** @type {Record<string, string>} The roles whose names in a result are not the words for users. */
const ROLE_WORDS = {
  home: msg('hosts the queue'),
  idle: msg('holds no replica'),
  down: msg('down'),
  paused: msg('paused'),
  frozen: msg('paused'),
  stopped: msg('stopped'),
  starting: msg('starting'),
  mirror: msg('mirror'),
  unsynced: msg('unsynchronised'),
  'unsynced-mirror': msg('unsynchronised'),
  syncing: msg('synchronising'),
  behind: msg('lagging'),
  'catching-up': msg('catching up'),
  'out-of-sync': msg('out of sync'),
};

/** @type {(role: string) => string} */
export const roleWords = role => (ROLE_WORDS[role] ? say(ROLE_WORDS[role]) : role);

/**
 * Returns the broker's own word for the leader of a partition or queue.
 * @param {Run} run
 * @param {Stream} stream
 */
export function leaderWord(run, stream) {
  if (run.model !== 'rabbitmq') return run.model === 'kafka' ? 'leader' : 'master';
  if (stream.replicas.size === 1) return 'host';
  return run.roles.some(r => r.role === 'leader' && stream.replicas.has(r.host)) ? 'leader' : 'master';
}

/** @param {Frame} f */
export function drawServers(f) {
  const {run, pen, layout, t} = f;
  const {u} = layout;
  for (const z of layout.zones) {
    pen.put('wires', 'zone' + z.name, 'rect', {class: 'zone', x: layout.left - 4 * u, y: z.y, width: layout.right - layout.left + 8 * u, height: z.height, rx: 10 * u});
    pen.text('zonename' + z.name, say('zone %s', z.name), layout.left + 4 * u, z.y + layout.small * 0.85, layout.small, 'note');
  }
  const range = run.live ? liveRange(run, t) : [0, f.scale];
  const leaders = new Map(run.streams.map(s => [s, run.leadersOf(s, t)]));
  for (const card of layout.cards) {
    drawCard(f, card, leaders);
    for (const row of card.rows) drawReplica(f, card.host, row, leaders.get(row.stream), range);
  }
  drawLinks(f);
}

/**
 * Returns the offsets at the two ends of a live cluster's bars.
 * @param {Run} run
 * @param {number} t
 */
function liveRange(run, t) {
  const lines = run.streams.flatMap(s => [...s.replicas.values()].map(r => r.points));
  const most = run.longestLog;
  const least = Math.min(most - 1, ...lines.map(points => along(points, run.start, 1)));
  return [least, least + (most - least) / Math.max(0.1, Math.min(0.95, (t - run.start) / (run.end - run.start)))];
}

/**
 * @param {Frame} f
 * @param {Card} card
 * @param {Map<Stream, {host: string}[]>} leaders
 */
function drawCard(f, card, leaders) {
  const {run, pen, layout, t} = f;
  const {u, font, small} = layout;
  const {host} = card;
  const role = run.roleAt(host, t);
  const led = card.rows.map(r => r.stream).filter(s => leaders.get(s).some(l => l.host === host));
  const rival = led.some(s => leaders.get(s).length > 1);
  let tone = toneOf(role.role);
  let words = run.model === 'rabbitmq' && role.role === 'idle' ? say('metadata only') : roleWords(role.role);
  if (tone !== 'down' && tone !== 'paused') {
    if (led.length && (rival || tone !== 'lead' || led[0].replicas.size > 1)) words = role.role === 'acting-master' ? words : leaderWord(run, led[0]);
    if (led.length) tone = 'lead';
    if (rival && led.some(s => leaders.get(s)[0].host === host)) words = say('old %s', words);
    else if (rival) words = say('new %s', words);
    if (layout.perRow) words = '';
    else if (run.model === 'kafka' && role.role === 'out-of-sync') words = 'follower';
  }
  const deposed = (/** @type {Row} */ {stream}) => !leaders.get(stream).length && stream.replicas.get(host).leads?.some(s => Math.abs(s.to - role.from) < 0.2);
  const former = tone === 'down' && card.rows.find(r => r.stream.replicas.size > 1 && deposed(r));
  if (former) words = say('%s (was %s)', words, leaderWord(run, former.stream));
  pen.put('cards', 'card' + host, 'rect', {
    class: `machine t-${tone}${rival ? ' rival' : ''}`,
    x: layout.left, y: card.y, width: layout.right - layout.left, height: card.height, rx: 8 * u,
  });

  const y = card.y + font * 0.95;
  const end = layout.right - 7 * u;
  let x = layout.textX;
  /** @type {(key: string, text: string, size: number, cls: string, weight?: number) => void} */
  const add = (key, text, size, cls, weight) => {
    const fitted = key === 'name' ? shortened(text, end - x, size, weight) : text;
    if (!fitted || widthOf(fitted, size, weight) > end - x) return;
    pen.text(key + host, fitted, x, y, size, cls, {'data-of': host});
    x += widthOf(fitted, size, weight) + 6 * u;
  };
  add('name', host, font, 'name t-' + tone, 650);
  add('role', words, small * 1.08, 'role t-' + tone, 650);
  const isr = !layout.perRow && card.rows.length ? run.isrOf(card.rows[0].stream, t) : undefined;
  if (isr && !isr.includes(host)) add('isr', say('not in ISR'), small, 'isr out', 650);
  else if (isr && led.length) add('isr', `ISR [${isr.map(h => h.replace(/^broker-/, '')).sort()}]`, small, 'isr');
  else if (isr) add('isr', say('in ISR'), small, 'isr');
  if (role.also) add('also', role.also === 'active controller' ? 'controller' : role.also, small, 'note');

  const [note, cls] = noteOf(f, card, tone);
  if (note && card.height > font * 1.6 + small) pen.text('note' + host, firstThatFits(note, end - layout.textX, small, 650), layout.textX, card.y + card.height - small * 1.05, small, cls, {'data-of': host});
  if (tone === 'down') pen.put('marks', 'node' + host, 'path', {class: 'cross', d: cross(layout.linkX - u, y, 4 * u)});
  else pen.put('marks', 'node' + host, 'circle', {class: 'node t-' + tone, cx: layout.linkX, cy: y, r: 4 * u});
}

/**
 * Returns the most important remark about a server, in wordings of decreasing length, and its class.
 * @param {Frame} f
 * @param {Card} card
 * @param {string} tone
 * @returns {[string[] | null, string]}
 */
function noteOf({run, t}, {host, rows, hidden}, tone) {
  const losses = run.harms.of('lost');
  const own = losses.filter(c => c.host === host);
  const sum = (/** @type {typeof own} */ curves) => curves.reduce((n, c) => n + countOf(c, t), 0);
  const gone = sum(own.filter(c => c.gone !== null && c.gone <= t));
  const doomed = sum(own) - gone;
  if (doomed) return [[say('holds %s that will be lost', count(doomed)), say('%s will be lost', count(doomed))], 'lost'];
  const dropping = run.model === 'rabbitmq' && losses.some(c => !c.host && countOf(c, t) > countOf(c, t - 0.3));
  if (dropping && tone !== 'down' && run.clients.some(c => c.does === 'writes' && run.clientAt(c, t).some(s => s.at === host)))
    return [[say('accepts and drops messages'), say('drops messages')], 'lost'];
  if (gone) return [[say('removed %s acknowledged messages', count(gone)), say('%s lost here', count(gone))], 'lost'];

  const cut = run.cutsAt(t).filter(c => c.cut && (c.a === host || c.b === host)).map(c => (c.a === host ? c.b : c.a));
  const peers = [...new Set(cut)].sort((a, b) => Number(run.servers.includes(b)) - Number(run.servers.includes(a)));
  const ailments = run.troublesAt(t).filter(x => x.hosts.includes(host)).map(x => ailmentOf(x.action)).filter(Boolean);
  if (tone !== 'down' && peers.length) {
    const wordings = [peers, peers.filter(h => run.servers.includes(h))].filter(l => l.length).map(l => say('cut off from %s', list(l)));
    return [[...wordings, say('cut off from %s hosts', peers.length)], 'wrong'];
  }
  if (tone !== 'down' && ailments.length) return [[[...new Set(ailments)].join(say(', '))], 'wrong'];
  const truncated = rows.flatMap(r => r.stream.replicas.get(host).truncations || []).filter(([at]) => at <= t && t < at + TRUNCATION_SHOWN);
  if (truncated.length) return [[say('truncates its log')], 'note'];
  const saturated = run.saturatedAt(t);
  if (saturated?.host === host && tone !== 'down') return [[saturationNote(saturated)], 'wrong saturated'];
  return [hidden ? [plural(hidden, '%s more partition is not shown', '%s more partitions are not shown', hidden)] : null, 'note'];
}

/**
 * Draws one replica as a bar from the first offset to its log end offset.
 * @param {Frame} f
 * @param {string} host
 * @param {Row} row
 * @param {{host: string, from: number}[]} leaders
 * @param {number[]} range
 */
function drawReplica({run, pen, layout, t}, host, {stream, y}, leaders, [first, last]) {
  const {u, small, barX, barWidth, barHeight} = layout;
  const key = host + stream.name;
  const replica = stream.replicas.get(host);
  const x = (/** @type {number} */ offset) => barX + barWidth * Math.max(0, Math.min(1, (offset - first) / (last - first)));
  /** Draws the offsets [from, to), at least `least` pixels wide, in the part of the bar's height between top and bottom. */
  const band = (/** @type {string} */ name, /** @type {string} */ cls, from = 0, to = 0, {least = 0, top = 0, bottom = 1} = {}) => {
    const width = Math.max(x(to) - x(from), least * u);
    if (width < 1) return;
    const box = {x: Math.max(barX, x(to) - width), y: y + barHeight * (top - 0.5), width, height: barHeight * (bottom - top)};
    pen.put(name.startsWith('lost') ? 'marks' : name === 'held' || name === 'read' ? 'bars' : 'tails', name + key, 'rect', {class: cls, ...box});
  };

  const hostTone = toneOf(run.roleAt(host, t).role);
  const running = hostTone !== 'down' && hostTone !== 'paused';
  const leads = leaders.some(l => l.host === host);
  const tone = !running ? hostTone : leads ? 'lead' : 'copy';
  pen.text('name' + key, shortened(stream.name, layout.nameWidth + 1, small), layout.textX, y, small, leads ? 'part t-lead' : 'part');
  if (layout.perRow && (running || leads)) {
    const isr = run.isrOf(stream, t);
    const out = isr && !isr.includes(host);
    const word = leads ? leaderWord(run, stream) : out ? say('not ISR') : isr ? say('in ISR') : run.model === 'kafka' ? 'follower' : say('replica');
    const fitted = firstThatFits([word, 'ISR'], layout.barX - layout.roleX, small, 650);
    pen.text('role' + key, leads || out ? word : fitted, layout.roleX, y, small, leads ? 'role t-lead' : out ? 'isr out' : 'isr', {'data-of': host, 'data-stream': stream.name});
  }
  pen.put('cards', 'track' + key, 'rect', {class: 'track', x: barX, y: y - barHeight / 2, width: barWidth, height: barHeight, rx: 2 * u});

  const end = run.endOf(host, stream, t);
  const read = Math.min(end, run.readUpTo(stream, t) ?? 0);
  const bases = (replica.segments || []).filter(s => covers(s, t)).map(s => s.base).sort((a, b) => a - b);
  const start = stream.queue ? read : (bases[0] ?? first);
  const committed = Math.min(end, along(replica.points, t, 2) ?? end);
  band('read', `held deleted t-${tone}${stream.queue ? ' consumed' : ''}`, first, start, {top: 0.42, bottom: 0.58});
  band('held', 'held t-' + tone, start, end, {least: end > first ? 3 : 0});
  const borders = bases.filter((base, i) => i && x(base) - x(bases[i - 1]) > 4 * u).map(base => `M${x(base)} ${y - barHeight / 2}v${barHeight}`);
  if (borders.length) pen.put('marks', 'segments' + key, 'path', {class: 'segments', d: borders.join('')});
  if (x(end) - x(committed) > 2) band('open', 'open t-' + tone, Math.max(start, committed), end);
  const durable = along(replica.points, t, 3);
  if (durable !== null && run.troubles.some(x => x.action === 'power-loss')) band('disk', 'ground', start, Math.min(durable, end), {top: 0.75});

  // Two leaders: each log has its own tail after the offset at which the new leader took over.
  const source = leads ? host : run.sourceOf(host, stream, t);
  const branch = leaders.findIndex(l => l.host === source);
  if (leaders.length > 1 && branch >= 0) {
    const newest = leaders.at(-1);
    const fork = Math.max(start, Math.min(...[0, 0.15].map(before => run.endOf(newest.host, stream, newest.from - before))));
    if (end > fork) band('fork', branch === leaders.length - 1 ? 'fork new' : 'fork old', fork, end, {least: 3});
  }
  const leader = leaders.at(-1);
  if (running && !leads && leader && branch < 0 && x(run.endOf(leader.host, stream, t)) - x(end) > 3) band('miss', 'miss', end, run.endOf(leader.host, stream, t));
  if (leads && stream.reads.length && run.lagAt(t) && x(end) - x(read) > 2) band('lag', 'h-lag', Math.max(start, read), end, {top: 0.62});

  run.harms.of('lost').forEach((curve, i) => {
    const n = countOf(curve, t);
    if (curve.host !== host || curve.stream !== stream.name || !n) return;
    const to = run.endOf(host, stream, Math.min(t, curve.points.at(-1)[0]));
    const since = t - (curve.gone ?? Infinity);
    if (since < 0) band('lost' + i, 'h-lost', to - n, to, {least: 5});
    else if (since < TRUNCATION_SHOWN) band('lost' + i, 'removed', to - n, to, {least: 5, top: -0.1, bottom: 1.1});
    else band('lost' + i, 'h-lost', to - n, to, {least: 5, top: -0.2, bottom: 0.1});
  });
  (replica.truncations || []).forEach(([at, before, after], i) => {
    if (at <= t && t < at + TRUNCATION_SHOWN) band('cut' + i, 'removed plain', after, before, {least: 5});
  });
}

/**
 * Draws replication as arrows from leaders to followers, and network partitions between servers.
 * @param {Frame} f
 */
function drawLinks({run, pen, layout, t, phase, clickable}) {
  const {u, cards, gap} = layout;
  const sides = run.sidesAt(t);
  cards.slice(1).forEach((card, i) => {
    if (sides.get(card.host) !== sides.get(cards[i].host))
      pen.put('links', 'wall' + i, 'path', {class: 'wall', d: `M${layout.left - 8 * u} ${cards[i].y + cards[i].height + gap / 2}H${layout.right + 8 * u}`});
  });
  const pairs = run.copiesAt(t);
  const cuts = new Map(run.cutsAt(t).filter(c => sides.has(c.a) && sides.has(c.b)).map(c => [pairKey(c.a, c.b), c]));
  for (const [key, c] of cuts) {
    if (sides.get(c.a) !== sides.get(c.b)) pairs.delete(key); // the wall shows it
    else if (!pairs.has(key) && c.cut && cuts.size <= 3) pairs.set(key, {from: c.a, to: c.b});
  }
  for (const [key, {from, to}] of pairs) {
    const [a, b] = [layout.cardOf(from), layout.cardOf(to)];
    const cut = cuts.get(key);
    const [y1, y2] = [a.y + layout.font * 0.95, b.y + layout.font * 0.95];
    const bow = Math.abs(cards.indexOf(a) - cards.indexOf(b)) > 1 ? 19 * u : 0;
    const d = `M${layout.linkX} ${y1}Q${layout.linkX - bow} ${(y1 + y2) / 2} ${layout.linkX} ${y2}`;
    const at = (/** @type {number} */ v) => [layout.linkX - 2 * v * (1 - v) * bow, y1 + (y2 - y1) * v];
    pen.put('links', 'link' + key, 'path', {class: cut ? (cut.cut ? 'link cut' : 'link slow') : 'link', d});
    if (clickable) pen.put('links', 'reach' + key, 'path', {class: 'reach', d, 'data-link': key});
    if (cut?.cut) {
      const [x, y] = at(bow ? 0.2 : 0.55);
      pen.put('marks', 'cut' + key, 'path', {class: 'cross', d: cross(x, y, 4 * u)});
    } else if (phase !== null && !run.service(t).now && pairs.size < 12) {
      const [cx, cy] = at((phase * (cut ? 0.25 : 0.8) + cards.indexOf(b) * 0.3) % 1);
      pen.put('marks', 'drop' + key, 'circle', {class: 'drop', cx, cy, r: 2.2 * u});
    }
  }
}
