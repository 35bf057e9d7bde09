// run.js: the state of one run at any time. It knows neither the page nor the clock.
import {say, systemTitle, local} from './words.js';
import {along} from './lines.js';
import {Harms} from './harms.js';

/** @typedef {{key: string, group?: any, title: any, value: string, shown?: boolean, grave?: boolean}} Cell */

const LEADING = new Set(['leader', 'master', 'home', 'promoted', 'acting-master', 'active']);
const COPYING = new Set(['follower', 'slave', 'mirror', 'in-sync', 'member']);
const BEHIND = new Set([
  'out-of-sync',
  'behind',
  'catching-up',
  'unsynced',
  'unsynced-mirror',
  'syncing',
  'candidate',
  'pre-candidate',
  'fenced',
  'starting',
  'looking',
]);
const SILENT = new Set(['paused', 'frozen', 'stopped']);
const SIDES = new Set(['partition', 'cut']);
const TROUBLED_LINKS = new Set(['partition', 'cut', 'delay', 'loss', 'bandwidth']);

/**
 * @typedef {{from: number, to: number | null, at?: string, stream?: string, state?: string}} Span
 * @typedef {{host: string, points: number[][], leads?: Span[], truncations?: number[][], segments?: (Span & {base: number})[]}} Replica
 * @typedef {{host: string, does: string, group?: string, streams: string[], spans: Span[], assignments?: Span[], exchange?: any}} Client
 * @typedef {object} Stream a partition or queue
 * @property {string} name
 * @property {boolean} queue consumed messages are deleted
 * @property {Map<string, Replica>} replicas by host
 * @property {{group: string, points: number[][]}[]} reads
 * @property {{from: number, hosts: string[]}[]} inSync
 * @property {number[][]} splitBrains
 */

/**
 * Returns how a role is drawn: lead, copy, behind, paused, down or idle, as in the HTML report.
 * @param {string} role
 */
export function toneOf(role) {
  if (LEADING.has(role)) return 'lead';
  if (COPYING.has(role)) return 'copy';
  if (BEHIND.has(role)) return 'behind';
  if (SILENT.has(role)) return 'paused';
  if (role === 'down') return 'down';
  return 'idle';
}

/** @type {(span: {from: number, to: number | null}, t: number) => boolean} */
export const covers = (span, t) => span.from <= t && (span.to === null || t < span.to);

/** @type {(values?: number[]) => number[]} Returns the running totals, starting with 0. */
function sums(values) {
  const out = [0];
  for (const v of values || []) out.push(out[out.length - 1] + v);
  return out;
}

/**
 * Returns the outages as incidents have them, because those also say whether all partitions and clients were hit.
 * A live run has no ledger yet and keeps its own list.
 * @param {any} result
 * @returns {any[]} objects in the shape of result.outages
 */
function outagesOf(result) {
  if (!result.ledger) return result.outages || [];
  return (result.incidents || [])
    .filter(i => i.kind === 'down')
    .flatMap(i => {
      const partial = i.partitions.length < i.partitions_of || (i.side === 'write' && (i.clients || []).length < i.clients_of);
      return (i.occurrences || [[i.from, i.to]]).map(([from, to]) => ({kind: i.side, scope: partial ? 'partial' : 'full', from, to}));
    });
}

export class Run {
  /**
   * @param {any} result a result with a picture
   * @param {boolean} live the run is still going, and its window is the part that is known
   * @param {any} [label] its name in a lesson, in both languages
   * @param {{zh: string}} [variant] translates its name in a built-in scenario
   */
  constructor(result, live = false, label, variant) {
    const picture = result.picture;
    const timeline = picture.moments || result.story || [];
    this.result = result;
    this.name = result.system;
    this.model = result.model;
    this.label = label;
    this.variant = variant;
    /** @type {import('./seeds.js').SeedFindings | undefined} what other seeds change about its conclusion */
    this.seeds = undefined;
    // A lesson describes its clusters itself, and needs the ISR only where a server fails.
    this.basic = !!label && picture.troubles.every(x => x.hosts.every(host => picture.clients.some(c => c.host === host)));
    this.system = label ? `${systemTitle(this.model, this.model)} ${result.config.set.version}` : timeline.find(m => m.kind === 'scene')?.text;
    this.live = live;
    /** @type {{writes: number, reads: number}} the figures of the report, in seconds */
    this.downtime = picture.downtime ?? {writes: 0, reads: 0};
    /** @type {Cell[]} its row in the table of results */
    this.row = picture.block?.row ?? [];
    this.since = this.start = live ? result.window[0] : 0;
    this.loadEnd = result.window[1];
    // Playback continues into the drain for as long as the timeline does, up to twice the length of the load.
    const last = Math.max(0, ...timeline.filter(m => !m.minor && m.t <= 2 * this.loadEnd).map(m => m.t));
    this.end = live || last < this.loadEnd - 0.2 ? this.loadEnd : Math.ceil(last + 1);
    this.rate = result.metrics.attempted / Math.max(1, (live ? result.ended : this.loadEnd) - result.window[0]);

    /** @type {Map<string, {name: string, kind: string, programs: string[], zone?: string}>} */
    this.hosts = new Map((picture.hosts || []).map(h => [h.name, h]));
    const named = (/** @type {string} */ kind) => [...this.hosts.values()].filter(h => h.kind === kind).map(h => h.name);
    this.servers = named('server').sort((a, b) => this.zoneOf(a).localeCompare(this.zoneOf(b)));
    this.coordinators = named('coordinator');
    this.roles = result.roles || [];
    /** @type {Client[]} */
    this.clients = picture.clients;
    this.troubles = picture.troubles;
    this.sessions = picture.sessions || [];
    /** @type {import('./sequence-cards.js').Sequence[]} */
    this.sequences = picture.sequences || [];
    this.links = picture.copies;
    this.moments = timeline.filter(m => m.t <= this.end);
    this.outages = outagesOf(result).filter(o => o.from < this.end && (live || result.ledger || o.scope === 'full'));
    this.incidents = result.incidents || [];
    this.harms = new Harms(result);
    /** @type {Stream[]} */
    this.streams = picture.streams.map(s => ({
      name: s.name,
      queue: !!s.queue,
      replicas: new Map(picture.replicas.filter(r => r.stream === s.name).map(r => [r.host, r])),
      reads: picture.reads.filter(r => r.stream === s.name),
      inSync: (!this.basic && s.in_sync) || [],
      splitBrains: s.split_brains || [],
    }));
    this.streamsOmitted = picture.streams_omitted || 0;
    // Results of earlier releases have neither leaderships nor assignments.
    this.knowsLeaders = live || picture.replicas.some(r => r.leads);
    this.knowsAssignments = this.clients.some(c => c.assignments);
    const s = (this.series = result.series);
    this.sums = {due: sums(s.due), acked: sums(s.acked), rejected: sums(s.rejected), unknown: sums(s.unknown), delivered: sums(s.delivered)};
    // As in the report: a fault that slows a disk or a CPU down holds a thread at any rate.
    this.limit = result.limit?.resource.kind === 'thread' && this.troubles.length ? undefined : result.limit;
    /** The largest offset of any replica. */
    this.longestLog = Math.max(1, ...picture.replicas.map(r => r.points.reduce((most, p) => Math.max(most, p[1]), 0)));
  }

  get title() {
    return local(this.label) || systemTitle(this.name, this.model, this.variant);
  }

  /** Says why the run proves nothing; empty if it is valid. */
  get invalidity() {
    const {verdict, invalid = [], invalid_zh = []} = this.result;
    return verdict === 'invalid' ? say('%s: %s', this.title, say('invalid run: %s', local({en: invalid[0], zh: invalid_zh[0]}))) : '';
  }

  /** @type {(key: string) => Cell | undefined} Returns a figure of the table of results. */
  findCell = key => this.row.find(c => c.key === key);

  /**
   * Returns the messages per second of the second before t.
   * @param {string} series acked or delivered
   * @param {number} t
   */
  rateAt(series, t) {
    const [from, to] = [this.stepAt(t - 1), this.stepAt(t)];
    const total = (/** @type {number} */ step) => this.sums[series][step] ?? this.sums[series].at(-1);
    return to > from ? (total(to) - total(from)) / ((to - from) * this.series.step) : 0;
  }

  /**
   * Returns the saturated resource, if t lies in the phase in which it was saturated.
   * @param {number} t
   */
  saturatedAt(t) {
    const phase = this.troubles.every(x => t < x.from) ? 'steady' : this.troubles.some(x => x.to === null || t < x.to) ? 'fault' : 'recovery';
    return this.limit && (this.limit.phase ?? phase) === phase ? this.limit.resource : undefined;
  }

  /** @type {(host: string) => string} */
  zoneOf = host => this.hosts.get(host)?.zone || '';

  /** @type {(t: number) => number} Limits a time to the part of the run whose spans were recorded. */
  recorded = t => (this.live ? t : Math.min(t, this.result.ended - 1e-6));

  /** @type {(host: string, t: number) => {role: string, also?: string, from?: number}} */
  roleAt = (host, t) => this.roles.findLast(r => r.host === host && covers(r, this.recorded(t))) || {role: ''};

  /**
   * Returns the hosts that act as leader of a partition, in the order in which they became leader.
   * @param {Stream} stream
   * @param {number} t
   * @returns {{host: string, from: number}[]}
   */
  leadersOf(stream, t) {
    const found = [];
    for (const [host, replica] of stream.replicas) {
      const tone = toneOf(this.roleAt(host, t).role);
      const term = replica.leads?.find(s => covers(s, t));
      const copies = () => this.links.some(c => c.stream === stream.name && c.to === host && c.spans.some(s => covers(s, t)));
      if (this.knowsLeaders ? term && tone !== 'down' : tone === 'lead' && !copies()) found.push({host, from: term?.from ?? 0});
    }
    return found.sort((a, b) => a.from - b.from);
  }

  /** @type {(host: string, stream: Stream, t: number) => boolean} */
  leads = (host, stream, t) => this.leadersOf(stream, t).some(l => l.host === host);

  /**
   * Returns the selector that names a server's role in any cluster, if the server leads or follows in one of some partitions.
   * @param {string} host
   * @param {number} t
   * @param {Stream[]} streams
   */
  selectorOf(host, t, streams = this.streams) {
    if (streams.some(s => this.leads(host, s, t))) return 'primary';
    return streams.some(s => this.sourceOf(host, s, t)) ? 'replica' : undefined;
  }

  /** @type {(selector: string, t: number) => boolean} Reports whether a selector of selectorOf finds a server. It means the first partition. */
  canSelect = (selector, t) => this.servers.some(host => this.selectorOf(host, t, this.streams.slice(0, 1)) === selector);

  /** @type {(stream: Stream, t: number) => string[] | undefined} Returns the ISR of a Kafka partition. */
  isrOf = (stream, t) => stream.inSync.findLast(s => s.from <= t)?.hosts;

  /** @type {(host: string, stream: Stream, t: number) => number} Returns the end of a replica's log. */
  endOf = (host, stream, t) => along(stream.replicas.get(host)?.points || [], t, 1) || 0;

  /** @type {(host: string, stream: Stream, t: number) => string | undefined} Returns the host that a replica copies from. */
  sourceOf = (host, stream, t) => this.links.find(c => c.stream === stream.name && c.to === host && c.spans.some(s => covers(s, t)))?.from;

  /** @type {(t: number) => boolean} Reports whether two leaders of a partition are both acknowledging messages. */
  splitBrain = t => this.streams.some(s => s.splitBrains.some(([from, to]) => from <= t && (t <= to || this.leadersOf(s, t).length > 1)));

  /**
   * Returns the position of the group that is furthest behind, or null if no group reads the partition.
   * @param {Stream} stream
   * @param {number} t
   */
  readUpTo(stream, t) {
    return stream.reads.length ? Math.min(...stream.reads.map(r => along(r.points, t, 1))) : null;
  }

  /** @type {(t: number) => number} */
  stepAt = t => Math.max(0, Math.floor((t - this.since) / this.series.step));

  /**
   * Returns the number of messages that wait for the group that is furthest behind, or 0 if that is a normal number or
   * no consumer has started.
   * @param {number} t
   */
  lagAt(t) {
    const behind = (/** @type {Stream} */ s) => Math.max(0, ...[...s.replicas.keys()].map(h => this.endOf(h, s, t) - (this.readUpTo(s, t) ?? Infinity)));
    if (!this.live && !this.clients.some(c => c.does !== 'writes' && c.spans.some(s => s.from <= t && s.state !== 'down'))) return 0;
    const step = this.stepAt(t);
    // The series counts lost messages as waiting.
    const waiting = () => (this.series.lag[step] || 0) - this.harms.count('lost', (step + 1) * this.series.step);
    const lag = this.live ? this.streams.reduce((sum, s) => sum + behind(s), 0) : waiting();
    return lag > Math.max(5, this.rate * 0.5) ? lag : 0;
  }

  /**
   * Returns the number of sends that wait for a response, or 0 if that is a normal number.
   * @param {number} t
   */
  waitingAt(t) {
    const i = Math.min(this.sums.due.length - 1, this.stepAt(t));
    const failed = this.live ? this.sums.rejected[i] + this.sums.unknown[i] : this.harms.count('failed', this.since + i * this.series.step);
    const n = this.sums.due[i] - this.sums.acked[i] - failed;
    return n > Math.max(5, this.rate * 0.6) && (this.service(t).now || this.service(t).part) ? n : 0;
  }

  /**
   * Returns what a client does, with one span for each broker that it uses.
   * @param {Client} client
   * @param {number} t
   * @returns {Span[]}
   */
  clientAt(client, t) {
    const now = client.spans.filter(s => covers(s, this.recorded(t)));
    return now.length ? now : [{from: t, to: null, state: 'down'}];
  }

  /**
   * Returns the pairs of servers between which any partition is replicated.
   * @param {number} t
   * @returns {Map<string, {from: string, to: string, both?: boolean}>} by the key of the pair
   */
  copiesAt(t) {
    const pairs = new Map();
    for (const c of this.links) {
      if (!c.spans.some(s => covers(s, t))) continue;
      const known = pairs.get(pairKey(c.from, c.to));
      if (known) known.both ||= known.from !== c.from;
      else pairs.set(pairKey(c.from, c.to), {from: c.from, to: c.to});
    }
    return pairs;
  }

  /** @type {(t: number) => boolean} Reports whether the messages that count as lost are still on a server, with every fault yet to come. */
  lossAhead = t => this.troubles.length > 0 && this.troubles.every(x => t < x.from) && this.harms.of('lost').every(c => c.host && t < (c.gone ?? Infinity));

  /** @type {(t: number) => any[]} */
  troublesAt = t => this.troubles.filter(x => covers(x, t));

  /**
   * Returns the network paths that are cut or impaired.
   * @param {number} t
   * @returns {{a: string, b: string, cut: boolean, oneWay: boolean}[]}
   */
  cutsAt(t) {
    return this.troublesAt(t)
      .filter(x => TROUBLED_LINKS.has(x.action))
      .flatMap(x => {
        const peers = x.peers || [...this.servers, ...this.coordinators].filter(h => !x.hosts.includes(h));
        return x.hosts.flatMap(a => peers.filter(b => b !== a).map(b => ({a, b, cut: SIDES.has(x.action), oneWay: !!x.one_way})));
      });
  }

  /**
   * Numbers the groups of servers that can reach each other.
   * @param {number} t
   * @returns {Map<string, number>} the group of each server
   */
  sidesAt(t) {
    const cut = new Set(this.cutsAt(t).filter(c => c.cut && !c.oneWay).map(c => pairKey(c.a, c.b)));
    const side = new Map();
    const join = (/** @type {string} */ host, /** @type {number} */ n) => {
      if (side.has(host)) return;
      side.set(host, n);
      for (const other of this.servers) if (!cut.has(pairKey(host, other))) join(other, n);
    };
    this.servers.forEach(join);
    return side;
  }

  /**
   * Says whether producers can write.
   * @param {number} t
   * @returns {{now: any, part: any, downtime: number, refused: boolean}} the current full and partial outage, the
   *   downtime so far (at the end, the figure of the report), and whether sends fail rather than wait
   */
  service(t) {
    let now = null;
    let part = null;
    let downtime = 0;
    for (const o of this.outages) {
      if (o.kind !== 'write' || t < o.from) continue;
      const to = o.to ?? this.end;
      if (o.scope === 'full' || !this.live) downtime += (t >= this.end ? to : Math.min(t, to)) - o.from;
      if (t >= to || to - o.from <= 0.25) continue;
      if (o.scope === 'full') now = o;
      else part = o;
    }
    if (t >= this.end && !this.live) downtime = this.downtime.writes;
    const from = Math.max(now?.from ?? t, t - 1.5);
    const total = (/** @type {string} */ series, /** @type {number} */ at) => this.sums[series][Math.min(this.sums[series].length - 1, this.stepAt(at))];
    const recent = (/** @type {string} */ series) => total(series, t) - total(series, from);
    return {now, part, downtime, refused: !!now && recent('rejected') + recent('unknown') > 0.3 * recent('due')};
  }

  /** @type {(side: string, t: number) => any} Returns the current incident of producers or consumers. */
  incidentAt = (side, t) =>
    this.incidents.find(i => i.side === side && (i.occurrences || [[i.from, i.to]]).some(([from, to]) => from <= t && t < to));

  /** @type {(t: number) => any} Returns the report's reason for what clients suffer at the moment. */
  reasonAt = t => ['write', 'read'].flatMap(side => this.incidentAt(side, t)?.reasons || []).find(r => covers(r, t));

  /** @type {(t: number) => any} Returns the last entry of the timeline. */
  momentAt = t => this.moments.findLast(m => m.kind !== 'scene' && m.t <= t + 1e-9);
}

/** @type {(a: string, b: string) => string} Names a pair of hosts, in either order. */
export const pairKey = (a, b) => (a < b ? `${a}|${b}` : `${b}|${a}`);
