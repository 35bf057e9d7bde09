// pace.js: the events of all runs on one clock, and how fast the clock goes. It slows at events, so that a sentence can be read.
import {local} from './words.js';

const TOGETHER = 0.02; // seconds: what happens to several systems at one instant is one event
const QUIET = 4; // virtual seconds a second while nothing happens
const LONGEST = 7; // seconds of watching between two events
const SETTLE = 0.15; // seconds after an event at which its effect is visible

/**
 * @typedef {object} Beat an event of the timeline, in one or several clusters
 * @property {number} t
 * @property {number} stop the time at which playback stops for it
 * @property {string} kind
 * @property {boolean} minor
 * @property {{run: import('./run.js').Run, m: any}[]} items
 */

/**
 * Lists the events of all runs in order. The same event in several clusters is one beat, and every other one gets a
 * time of its own.
 * @param {import('./run.js').Run[]} runs
 * @returns {Beat[]}
 */
export function beatsOf(runs) {
  const all = runs.flatMap(run => run.moments.filter(m => m.kind !== 'scene').map(m => ({run, m}))).sort((a, b) => a.m.t - b.m.t);
  /** @type {Beat[]} */
  const beats = [];
  for (const item of all) {
    const {run, m} = item;
    const alike = (/** @type {Beat} */ b) => b.kind === m.kind && (m.kind === 'fault' || local(b.items[0].m.text) === local(m.text));
    const same = beats.findLast(b => m.t - b.t <= TOGETHER && alike(b) && !b.items.some(i => i.run === run));
    if (same) {
      same.items.push(item);
      same.minor &&= !!m.minor;
    } else beats.push({t: Math.max(m.t, (beats.at(-1)?.t ?? -1) + 0.002), stop: m.t, kind: m.kind, minor: !!m.minor, items: [item]});
  }
  let next = Infinity;
  for (const b of beats.toReversed()) {
    b.stop = Math.max(b.t, Math.min(b.t + SETTLE, next - 0.001));
    if (!b.minor) next = b.t;
  }
  return beats;
}

function readingTime(beat) {
  const text = local(beat.items[0].m.text) + local(beat.items[0].m.because);
  const signs = /[\u4e00-\u9fff]/.test(text) ? text.length * 2.2 : text.length;
  return Math.min(5, 1.5 + signs * 0.03);
}

export class Pace {
  constructor(beats, end) {
    this.least = 0; // ms between two pictures
    this.stops = [{t: 0, read: 0.5}];
    for (const b of beats) {
      const last = this.stops[this.stops.length - 1];
      const read = b.minor ? 0.5 : readingTime(b);
      if (b.t - last.t < 0.001) last.read = Math.max(last.read, read);
      else if (b.t < end) this.stops.push({t: b.t, read});
    }
    this.stops.push({t: end, read: 0});
    this.end = end;
  }

  // on gives the time after dt seconds of watching, and how fast it went.
  on(t, dt, speed) {
    let left = dt * speed;
    const from = t;
    for (let i = 0; i + 1 < this.stops.length && left > 0; i++) {
      const a = this.stops[i];
      const b = this.stops[i + 1];
      if (t >= b.t - 1e-9) continue;
      const length = b.t - a.t;
      const takes = Math.max(a.read, Math.min(LONGEST, length / QUIET));
      const bend = takes > 1 ? 1.8 : 1;
      const done = Math.max(0, (t - a.t) / length) ** (1 / bend);
      const then = done + left / takes;
      if (then < 1) return {t: a.t + length * then ** bend, rate: (a.t + length * then ** bend - from) / dt};
      left -= (1 - done) * takes;
      t = b.t;
    }
    return {t: Math.min(this.end, t), rate: dt ? (t - from) / dt : 0};
  }

  // stillAt is the last event by then.
  stillAt(t) {
    return this.stops.filter(s => s.t <= t + 1e-9).pop().t;
  }
}
