// track.js: the time axis with the events of the timeline, and for each cluster a lane with its service and its harms.
import {say, local, lasting, count} from './words.js';
import {Pen, widthOf} from './pen.js';

/** @import {Run} from './run.js' */
/** @import {Beat} from './pace.js' */
/** @typedef {{kind: string, from: number, to: number, labels: string[]}} Band labels are wordings of decreasing length */

const TICK_STEPS = [1, 2, 5, 10, 15, 20, 30, 60, 120, 300, 600, 1200, 3600];

/** The top and the bottom of each kind of band, as shares of a lane's height. They are drawn in this order. */
const BAND_PLACES = {failed: [0, 1], lag: [0.72, 1], duplicate: [0, 1], lost: [0, 1], split: [-0.08, 0.2]};

/**
 * Returns the share of due messages that were acknowledged, step by step. Responses that arrive in bursts are no
 * outage, so a step counts like the half second before or after it: the better one if the step is good, else the worse.
 * @param {any} series
 * @param {number} length in seconds
 */
function servedShares(series, length) {
  const per = Math.max(1, Math.round(length / series.step / 600));
  const wide = Math.max(per, 5);
  /** @type {(from: number, to: number) => number} */
  const share = (from, to) => {
    let due = 0;
    let acked = 0;
    for (let k = Math.max(0, from); k < to; k++) {
      due += series.due[k] || 0;
      acked += series.acked[k] || 0;
    }
    return due > acked + 1 ? acked / due : Math.sign(acked); // one message may be in flight
  };
  const shares = [];
  for (let i = 0; i * series.step < length; i += per) {
    const around = [share(i + per - wide, i + per), share(i, i + wide)];
    const v = share(i, i + per) > 0.93 ? Math.max(...around) : Math.min(...around);
    shares.push(v > 0.9 ? 1 : Math.round(v * 20) / 20);
  }
  return {step: series.step * per, shares};
}

/**
 * Returns the bands of a lane, the most important first.
 * @param {Run} run
 * @returns {Band[]}
 */
function bandsOf(run) {
  const gap = run.end / 100;
  /** @type {(kind: string) => Band[]} */
  const harm = kind =>
    run.harms.periods(kind, gap).map(([from, to], _, all) => {
      const n = all.length === 1 ? run.harms.totals[kind] : run.harms.count(kind, to) - run.harms.count(kind, from - 1e-6);
      return {kind, from, to, labels: [run.harms.describe(kind, n), ...(kind === 'lost' ? ['✕ ' + count(n)] : [])]};
    });
  const downtime = run.outages.filter(o => o.kind === 'write' && (o.scope === 'full' || !run.live)).map(o => {
    const to = o.to ?? run.result.ended;
    const isOnly = !run.live && Math.abs(to - o.from - run.downtime.writes) < 0.05; // a single outage is the whole downtime
    const length = isOnly ? run.findCell('write_downtime').value : lasting(to - o.from);
    return {kind: 'downtime', from: o.from, to, labels: [isOnly ? say('write downtime %s', length) : say('outage %s', length), length]};
  });
  const splits = run.streams.flatMap(s => s.splitBrains).map(([from, to]) => ({kind: 'split', from, to, labels: [say('split brain')]}));
  const lags = [];
  for (let t = run.start; t < run.end && !run.live; t += gap / 2) {
    if (!run.lagAt(t)) continue;
    if (lags.at(-1)?.to > t - gap) lags.at(-1).to = t + gap / 2;
    else lags.push({kind: 'lag', from: t, to: t + gap / 2, labels: [say('consumer lag')]});
  }
  return [...harm('lost'), ...downtime.sort((a, b) => b.to - b.from - (a.to - a.from)), ...splits, ...harm('failed'), ...harm('duplicate'), ...lags].filter(b => b.from < run.end);
}

export class Track {
  /**
   * @param {HTMLElement} el
   * @param {(t: number) => void} seek
   */
  constructor(el, seek) {
    this.el = el;
    this.pen = new Pen(el.querySelector('svg'), ['lanes', ...Object.keys(BAND_PLACES), 'veil', 'axis', 'now', 'labels', 'words', 'top']);
    const drag = (/** @type {PointerEvent} */ e) => {
      const share = (e.clientX - el.getBoundingClientRect().left - this.x0) / (this.x1 - this.x0);
      seek(this.start + (this.end - this.start) * Math.max(0, Math.min(1, share)));
    };
    el.onpointerdown = e => {
      el.setPointerCapture(e.pointerId);
      drag(e);
    };
    el.onpointermove = e => e.buttons && drag(e);
  }

  /**
   * @param {Run[]} runs
   * @param {Beat[]} beats
   * @param {number} start
   * @param {number} end
   */
  show(runs, beats, start, end) {
    this.beats = beats;
    this.start = start;
    this.end = end;
    this.lanes = runs.map(run => ({run, bands: bandsOf(run).filter(b => b.from < end), ...servedShares(run.series, end - start)}));
  }

  /**
   * @param {number} u the page's scale
   * @param {boolean} compact there is room only for the lane of the cluster in view, without its name
   */
  measure(u, compact) {
    this.u = u;
    this.compact = compact;
    this.width = this.el.clientWidth;
    this.size = (compact ? 10.5 : 12) * u;
    this.head = (compact ? 16 : 20) * u;
    this.pitch = (compact ? 17 : 23) * u;
    this.laneHeight = (compact ? 15 : 19) * u;
    this.x0 = compact ? 4 : Math.max(...this.lanes.map(l => widthOf(l.run.title, this.size))) + 10 * u;
    this.x1 = this.width - 12 * u;
    this.el.style.height = this.head + this.pitch * (compact ? 1 : this.lanes.length) + 16 * u + 'px';
  }

  /** @type {(t: number) => number} */
  x = t => this.x0 + (this.x1 - this.x0) * Math.max(0, Math.min(1, (t - this.start) / (this.end - this.start)));

  /**
   * @param {number} t
   * @param {number} start
   * @param {number} end
   * @param {boolean} hidden what happens after t must not be given away
   * @param {string} focus the cluster in view
   */
  draw(t, start, end, hidden, focus) {
    const {pen, u, head, size} = this;
    const lanes = this.lanes.filter(l => !this.compact || l.run.name === focus);
    [this.start, this.end] = [start, end];
    const known = hidden ? t : Infinity;
    const axis = head * 0.4;
    const bottom = head + this.pitch * lanes.length;
    pen.begin();
    pen.put('axis', 'line', 'path', {class: 'axis', d: `M${this.x0} ${axis}H${this.x1}`});
    lanes.forEach((lane, i) => this.drawLane(lane, i, t, known));
    pen.put('veil', 'veil', 'rect', {class: 'veil', x: this.x(t), y: head - 2 * u, width: this.width - this.x(t), height: bottom - head + 2 * u});
    for (const {run} of lanes)
      for (const f of run.troubles)
        if (f.from < end) pen.put('axis', `fault${f.from}|${f.to}`, 'path', {class: 'broken', d: `M${this.x(f.from)} ${axis}H${this.x(f.to ?? (run.live ? t : end))}`});
    let last = -Infinity;
    this.beats.forEach((b, i) => {
      const fault = b.kind === 'fault';
      if (!fault && (b.t > known || this.x(b.t) - last < 8 * u)) return;
      last = this.x(b.t);
      const dot = pen.put('axis', 'beat' + i, 'circle', {class: `beat${fault ? ' fault' : ''}${b.t <= t ? ' past' : ''}`, cx: last, cy: axis, r: (fault ? 5 : b.minor ? 2.6 : 3.6) * u});
      const title = dot.firstChild || dot.appendChild(document.createElementNS(dot.namespaceURI, 'title'));
      const text = `${b.t.toFixed(1)} s: ` + b.items.map(x => `${x.run.title}: ${local(x.m.text)}`).join('\n');
      if (title.textContent !== text) title.textContent = text;
    });
    const step = TICK_STEPS.find(s => (end - start) / s <= (this.compact ? 6 : 9)) || 3600;
    for (let s = Math.ceil(start / step) * step; s <= end; s += step) {
      const text = s + step > end ? s + ' s' : String(s);
      pen.text('tick' + s, text, Math.min(this.x(s), this.width - widthOf(text, size) / 2), bottom + size * 0.6, size, 'tick middle');
    }
    pen.put('now', 'now', 'path', {class: 'now', d: `M${this.x(t)} ${axis}V${bottom}`});
    pen.put('top', 'knob', 'circle', {class: 'knob', cx: this.x(t), cy: axis, r: 7 * u});
    pen.end();
  }

  /**
   * @param {Track['lanes'][0]} lane
   * @param {number} index
   * @param {number} t
   * @param {number} known the time up to which the lane is shown
   */
  drawLane({run, bands, step, shares}, index, t, known) {
    const {pen, u, size, laneHeight: height} = this;
    const y = this.head + (index + 1) * this.pitch - height - (this.compact ? 1 : 4) * u;
    if (!this.compact) pen.text('name' + index, run.title, 0, y + height / 2, size, 'lane');
    pen.put('lanes', 'back' + index, 'rect', {class: 'track', x: this.x0, y, width: this.x1 - this.x0, height});
    let d = '';
    for (let a = 0, b = 0; a < shares.length; a = b) {
      while (b < shares.length && shares[b] === shares[a]) b++;
      const [left, right] = [a, b].map(i => this.x(Math.min(known, run.since + i * step)).toFixed(1));
      if (shares[a]) d += `M${left} ${y + height}v${-height * shares[a]}H${right}v${height * shares[a]}z`;
    }
    pen.put('lanes', 'served' + index, 'path', {class: 'strip', d});
    const taken = [];
    bands.forEach((band, i) => {
      if (band.from > known) return;
      const left = this.x(band.from);
      const width = Math.max(this.x(Math.min(known, band.to)) - left, 4 * u);
      const [top, bottom] = BAND_PLACES[band.kind] || [];
      const key = `${index}.${i}`;
      if (bottom) pen.put(band.kind, band.kind + key, 'rect', {class: 'h-' + band.kind, x: left, y: y + top * height, width, height: (bottom - top) * height, 'data-system': run.name});
      // A label has the total of its band, so it appears when the cluster's counter has reached that total.
      const label = (run.live || Math.min(band.to, this.end) <= t) && this.placeLabel(band, left, width, taken);
      if (band.kind === 'lost') taken.push([left, left + width]); // it hides the bands below it
      if (!label) return;
      const {text, x, w, inside} = label;
      taken.push([x, x + w]);
      const cls = band.kind + (inside ? ' inside' : '');
      pen.put('labels', 'plate' + key, 'rect', {class: 'plate ' + cls, x: x + u, y: y + height / 2 - size * 0.6, width: w - 2 * u, height: size * 1.2, rx: 3 * u});
      pen.text('label' + key, text, x + w / 2, y + height / 2, size, 'band middle ' + cls);
    });
  }

  /**
   * Returns the longest wording that fits into a band, if possible in its middle. Losses and duplicates may else be labelled beside it.
   * @param {Band} band
   * @param {number} left
   * @param {number} width
   * @param {number[][]} taken the stretches of the lane that a label must not cover
   */
  placeLabel(band, left, width, taken) {
    const wordings = band.labels.map(text => ({text, w: widthOf(text, this.size, band.kind === 'lost' ? 650 : 400) + 8 * this.u}));
    const inside = wordings.filter(l => l.w <= width).flatMap(l => [0.5, 0, 1].map(at => ({...l, x: left + (width - l.w) * at, inside: true})));
    const beside = /lost|duplicate/.test(band.kind) ? wordings.flatMap(l => [left + width, left - l.w].map(x => ({...l, x, inside: false}))) : [];
    return [...inside, ...beside].find(({x, w}) => x >= this.x0 && x + w <= this.x1 && taken.every(([a, b]) => x + w <= a || x >= b));
  }
}
