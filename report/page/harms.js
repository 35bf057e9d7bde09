// harms.js: the harms of a run's ledger over time. The totals are those of the report.
import {say, plural, count} from './words.js';
import {along} from './lines.js';

/** @typedef {{kind: string, stream?: string, host?: string, gone: number | null, points: number[][]}} Curve */

/** @type {Record<string, (n: number) => string>} The kinds that the page counts, worst first. */
export const HARM_WORDS = {
  lost: n => plural(n, '%s message lost', '%s messages lost', count(n)),
  skipped: n => plural(n, '%s message skipped', '%s messages skipped', count(n)),
  discarded: n => say('%s lost after delivery', count(n)),
  corrupted: n => plural(n, '%s corrupted message', '%s corrupted messages', count(n)),
  failed: n => plural(n, '%s failed send', '%s failed sends', count(n)),
  weak: n => plural(n, '%s weak ack', '%s weak acks', count(n)),
  duplicate: n => plural(n, '%s duplicate', '%s duplicates', count(n)),
  reordered: n => plural(n, '%s message out of order', '%s messages out of order', count(n)),
};

/** @type {(curve: Curve, t: number) => number} Returns how many messages of a curve were affected by t. */
export const countOf = (curve, t) => Math.ceil(along(curve.points, t, 1));

/** @type {(kind: string) => string} As in the report, a send has failed unless it was acknowledged. */
const countedAs = kind => (kind === 'unknown' ? 'failed' : kind);

export class Harms {
  /** @param {any} result */
  constructor(result) {
    /** @type {Curve[]} */
    this.curves = (result.picture.harms || []).map(c => ({...c, kind: countedAs(c.kind)}));
    /** @type {Record<string, number>} the figures of the report, by kind */
    this.counts = result.picture.counts ?? {};
    const {lost = 0, expired = 0} = this.counts;
    /** @type {Record<string, number>} where the curves end. Those of lost messages include the expired ones. */
    this.totals = {...this.counts, lost: lost + expired};
    const harmed = (result.harms || []).filter(h => h.examples && h.kind !== 'waiting').map(h => h.first);
    const outages = (result.incidents || []).filter(i => i.kind === 'down' && i.example).map(i => i.from);
    /** When the first message was harmed that a close-up can follow; if none was, when the first outage began. */
    this.firstFollowable = Math.min(...(harmed.length ? harmed : outages));
    const recorded = new Set(this.curves.map(c => c.kind));
    for (const h of result.harms || []) {
      const kind = countedAs(h.kind);
      const own = h.count - (h.shared || 0); // a message that several groups missed counts once
      // Of the other kinds only the first and the last time are known.
      if (!recorded.has(kind)) this.curves.push({kind, gone: null, points: [[h.first, 0], [h.last, own]]});
    }
    if (!result.ledger && lost) { // a result of an earlier release
      let sum = 0;
      this.curves.push({kind: 'lost', gone: null, points: [0, ...(result.series.lost || [])].map((n, i) => [i * result.series.step, (sum += n)])});
    }
  }

  /**
   * Names so many harms of a kind. Only the totals tell lost messages from expired ones.
   * @param {string} kind
   * @param {number} n
   */
  describe(kind, n) {
    const {lost, expired} = this.counts;
    if (kind !== 'lost' || !expired) return HARM_WORDS[kind](n);
    if (!lost) return say('%s expired or deleted', count(n));
    if (n < lost + expired) return say('%s lost or expired', count(n));
    return say('%s, %s', HARM_WORDS.lost(lost), say('%s expired or deleted', count(expired)));
  }

  /** @type {(t: number) => boolean} Reports whether a close-up can follow a message that was harmed before t. */
  followable = t => this.firstFollowable < t;

  /** @type {(kind: string) => Curve[]} */
  of = kind => (this.totals[kind] ? this.curves.filter(c => c.kind === kind) : []);

  /** @type {(kind: string, t: number) => number} Returns the count so far; with t = Infinity, that of the report. */
  count = (kind, t) => {
    const total = this.totals[kind] || 0;
    return t === Infinity ? total : Math.min(total, this.of(kind).reduce((sum, c) => sum + countOf(c, t), 0));
  };

  /** @type {(kind: string, t: number) => boolean} Reports whether the count has just grown. */
  growing = (kind, t) => this.count(kind, t) > this.count(kind, t - 0.3);

  /**
   * Returns the periods in which the count grew. Periods that are less than a gap apart are joined.
   * @param {string} kind
   * @param {number} gap in seconds
   * @returns {number[][]} [from, to]
   */
  periods(kind, gap) {
    const steps = this.of(kind).flatMap(({points}) => points.slice(1).flatMap((p, i) => (p[1] > points[i][1] ? [[points[i][0], p[0]]] : [])));
    const out = [];
    for (const [from, to] of steps.sort((a, b) => a[0] - b[0])) {
      const last = out.at(-1);
      if (last && from - last[1] < gap) last[1] = Math.max(last[1], to);
      else out.push([from, to]);
    }
    return out;
  }
}
