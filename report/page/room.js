// room.js: one cluster: its name and status, its counters, its coordinators, the diagram and a caption.
import {say, msg, local, count, lasting, sentenceOf, reasonText} from './words.js';
import {page, make, meter, setText} from './page.js';
import {toneOf, covers} from './run.js';
import {HARM_WORDS} from './harms.js';
import {Pen} from './pen.js';
import {Layout, seatOf} from './layout.js';
import {drawServers, roleWords} from './servers.js';
import {drawClients} from './clients.js';
import {Throughput} from './throughput.js';
import {sizeControls} from './sizes.js';

/** @import {Run} from './run.js' */
/**
 * @typedef {object} RoomActions what a click opens; each is missing where the page cannot do it
 * @property {(run: Run, host: string, anchor: HTMLElement) => void} [machine]
 * @property {(run: Run, pair: string[], click: MouseEvent) => void} [link]
 * @property {(run: Run) => void} [settings]
 * @property {(run: Run, settings: any[]) => void} [resize]
 * @property {(run: Run) => void} [closeUp]
 */

/** @type {Record<string, string>} The text of a session that is running out, by the program that keeps it. */
const SESSION_WORDS = {
  zookeeper: msg('session of %s expires in %s'),
  controller: msg('%s is fenced in %s'),
  namesrv: msg('%s leaves the routes in %s'),
};

/** @type {(run: Run, program: string) => string} */
const coordinatorTitle = (run, program) =>
  ({zookeeper: 'ZooKeeper', namesrv: 'NameServer'})[program] || (run.model === 'kafka' ? 'KRaft' : 'Controller');

/**
 * Returns the state of a cluster's service in a few words, and its class.
 * @param {Run} run
 * @param {number} t
 * @returns {[string, string]}
 */
export function statusOf(run, t) {
  const s = run.service(t);
  if (run.splitBrain(t)) return [say('split brain'), 'split'];
  if (run.harms.growing('lost', t) && !run.lossAhead(t)) return [say('losing messages'), 'lost'];
  if (s.now) return [s.refused ? say('writes failing') : say('writes stalled'), s.refused ? 'dead' : 'wait'];
  if (s.part) return [say('some writes stalled'), 'wait'];
  if (run.incidentAt('write', t)) return [say('writes degraded'), 'wait'];
  if (run.incidentAt('read', t)?.kind === 'down') return [say('reads stalled'), 'wait'];
  return !run.live && t > run.loadEnd ? [say('load ended'), 'over'] : [say('accepting writes'), ''];
}

/** @type {(run: Run) => boolean} Reports whether a finished, valid run has harmed no stored message. */
const keptEveryMessage = run => !run.live && run.result.verdict !== 'invalid' && run.result.metrics.lost === 0 &&
  ['skipped', 'discarded', 'corrupted'].every(kind => !run.harms.count(kind, Infinity));

/**
 * Returns the counters of a cluster: [kind, text].
 * @param {Run} run
 * @param {number} t Infinity for the figures of the report
 * @param {number} lag
 * @param {number} waiting
 */
export function countersOf(run, t, lag, waiting) {
  const out = Object.keys(HARM_WORDS).flatMap(kind => (run.harms.count(kind, t) ? [[kind, run.harms.describe(kind, run.harms.count(kind, t))]] : []));
  if (out[0]?.[0] === 'lost' && run.lossAhead(t)) out[0][1] = say('%s will be lost', count(run.harms.count('lost', t)));
  if (t >= run.loadEnd && keptEveryMessage(run)) {
    // The fact also holds beside other objections, of any seed, but is then not green.
    const isAllClear = run.result.picture?.all_clear && !run.seeds?.new_loss;
    out.unshift([isAllClear ? 'safe' : 'kept', run.seeds?.new_loss ? say('none lost with this seed') : say('no message lost')]);
  }
  const {downtime} = run.service(t);
  if (downtime > 0.05) out.push(['downtime', say('write downtime %s', t >= run.end && !run.live ? run.findCell('write_downtime').value : lasting(downtime))]);
  if (waiting) out.push(['waiting', say('%s sends waiting', count(waiting))]);
  if (lag) out.push(['lag', say('consumer lag %s', count(lag))]);
  return out;
}

export class Room {
  /**
   * @param {Run} run
   * @param {RoomActions} act
   * @param {Run[]} runs all that are shown; their bars have one scale
   * @param {{label: string, text: string, share: number, from: number}} [figure] the figure that decides a lesson
   * @param {import('./sizes.js').Size[]} [sizes] those of a free cluster
   */
  constructor(run, act, runs, figure, sizes) {
    this.run = run;
    this.act = act;
    this.figure = figure;
    this.scale = Math.max(...runs.map(r => r.longestLog));
    // A lesson that sends a handful of messages has no rate to speak of.
    this.throughput = run.live || (run.label && run.rate < 2) ? null : new Throughput(run, runs);
    /** @type {Map<string, HTMLButtonElement>} by host, by a consumer's seat, by the step of a size, or by a tool's class */
    this.buttons = new Map();
    this.status = make('span', {className: 'st'});
    this.counters = make('p', {className: 'counters'});
    this.caption = make('p', {className: 'caption'});
    this.session = make('span', {className: 'session'});
    this.system = make('p', {className: 'system', textContent: local(run.system)});
    this.stage = make('div', {className: 'stage', innerHTML: '<svg class="scene" aria-hidden="true"></svg>'});
    this.pen = new Pen(this.stage.querySelector('svg'), ['wires', 'cards', 'bars', 'tails', 'links', 'marks', 'words']);
    const tools = make('span', {className: 'room-tools'});
    if (act.closeUp && !run.live && (page.engine.canPlay || run.sequences.length))
      tools.append(make('button', {className: 'zoom', textContent: say('Close-up'), onclick: () => act.closeUp(this.run)}));
    if (act.settings)
      tools.append(make('button', {className: 'gear', textContent: say('Settings'), title: say('Settings of %s', run.title), onclick: () => act.settings(this.run)}));
    for (const tool of tools.querySelectorAll('button')) this.buttons.set(tool.className, tool);
    const caveats = (run.result.caveats || []).map((/** @type {any} */ text) => make('p', {className: 'system caveat', textContent: local(text)}));
    this.top = make('div', {className: 'about'}, make('header', {}, make('h2', {textContent: run.title}), this.status), this.system, ...caveats, this.counters);
    if (this.throughput) this.counters.before(this.throughput.el);
    if (figure) {
      const bar = runs.length > 1 ? meter(figure.share) : '';
      const pending = make('small', {textContent: say('total shown later')});
      this.system.after(make('p', {className: 'deciding'}, figure.label, make('b', {textContent: figure.text}), pending, bar));
    }
    if (sizes) this.top.append(sizeControls(run.title, sizes, settings => act.resize(this.run, settings), this.buttons));
    this.band = this.coordinators();
    this.el = make('article', {className: 'room', ariaLabel: run.title}, this.top, this.band, this.stage, make('footer', {}, this.caption, tools));
    this.el.dataset.system = run.name;
    for (const [figure, selector] of [['cluster', '.stage'], ['deciding', '.deciding'], ['throughput', '.throughput'], ['counters', '.counters']])
      this.el.querySelector(selector)?.setAttribute('data-el', 'figure|' + figure);
    for (const host of run.servers) this.stage.append(this.button(host, host, 'hit'));
    for (const c of run.clients) this.stage.append(this.button(c.host, seatOf(c), 'hit'));
    this.stage.addEventListener('click', e => {
      const pair = /** @type {SVGElement} */ (e.target).dataset?.link;
      if (pair) act.link(this.run, pair.split('|'), e);
    });
  }

  /**
   * Returns a button that opens the faults of a host.
   * @param {string} host
   * @param {string} key
   * @param {string} className
   */
  button(host, key, className) {
    const b = make('button', {className, disabled: !this.act.machine, ariaHasPopup: 'menu', onclick: () => this.act.machine(this.run, host, b)});
    b.dataset.host = host;
    b.dataset.el = 'host|' + host;
    this.buttons.set(key, b);
    return b;
  }

  /** Returns the band of ZooKeeper servers, controllers and NameServers. */
  coordinators() {
    const {run} = this;
    const band = make('div', {className: 'coordinators'});
    const programOf = (/** @type {string} */ host) => run.hosts.get(host).programs[0];
    for (const program of new Set(run.coordinators.map(programOf))) {
      const hosts = run.coordinators.filter(h => programOf(h) === program);
      const title = make('b', {textContent: coordinatorTitle(run, program), hidden: run.basic});
      band.append(make('div', {}, title, ...hosts.map(h => this.button(h, h, 'coordinator'))));
    }
    this.session.hidden = !run.sessions.some(s => s.to - s.from > 0.5);
    band.append(this.session);
    return band;
  }

  /**
   * Reserves the height of the longest counters and caption, so that the diagram does not move while the run plays.
   */
  reserve() {
    const {run} = this;
    this.counters.style.minHeight = this.caption.style.minHeight = '';
    const times = Array.from({length: 50}, (_, i) => run.start + ((run.end - run.start) * i) / 50);
    this.showCounters(countersOf(run, Infinity, Math.max(...times.map(t => run.lagAt(t))), Math.max(...times.map(t => run.waitingAt(t)))));
    this.counters.style.minHeight = this.counters.offsetHeight + 'px';
    const texts = [...run.moments.filter(m => m.kind !== 'scene').map(m => sentenceOf(local(m.text), m.host)), ...run.incidents.flatMap(i => (i.reasons || []).map(reasonText))];
    this.caption.textContent = texts.reduce((a, b) => (b.length > a.length ? b : a), '');
    this.caption.style.minHeight = this.caption.offsetHeight + 'px';
    this.coordinatorsAt(0);
    this.throughput?.draw(run.end, true);
  }

  /**
   * Lays the diagram out.
   * @param {number} u the page's scale
   * @param {number} height the height that the diagram may take
   * @param {number} slots the number of servers of the largest cluster beside it
   */
  measure(u, height, slots) {
    const layout = (this.layout = new Layout(this.run, this.stage.clientWidth, height, u, slots));
    this.stage.style.height = layout.height + 'px';
    /** @type {(key: string, x: number, y: number, width: number, height: number) => unknown} */
    const place = (key, x, y, w, h) => Object.assign(this.buttons.get(key).style, {left: x + 'px', top: y + 'px', width: w + 'px', height: h + 'px'});
    for (const c of layout.cards) place(c.host, layout.left, c.y, layout.right - layout.left, c.height);
    for (const p of [...layout.producers, ...layout.consumers]) place(seatOf(p.client), p.x, p.y - p.height / 2, p.width, p.height);
  }

  /**
   * Shows a later state of the same hosts and partitions.
   * @param {Run} run
   */
  renew(run) {
    this.run = run;
    setText(this.system, local(run.system));
    for (const row of this.layout?.cards.flatMap(c => c.rows) || []) row.stream = run.streams.find(s => s.name === row.stream.name);
    for (const pill of this.layout ? [...this.layout.producers, ...this.layout.consumers] : [])
      pill.client = run.clients.find(c => seatOf(c) === seatOf(pill.client));
  }

  /**
   * Shows the cluster at a time.
   * @param {number} t
   * @param {number | null} phase the clock of the moving dots; null if nothing moves
   * @param {boolean} over the playback has ended, so the counters are those of the report
   */
  draw(t, phase, over) {
    const {run, pen, layout} = this;
    const [status, cls] = statusOf(run, t);
    setText(this.status, status);
    this.status.className = 'st ' + cls;
    this.showCounters(countersOf(run, over ? Infinity : t, run.lagAt(t), run.waitingAt(t)));
    this.el.classList.toggle('undecided', !over && t < this.figure?.from);
    this.throughput?.draw(t, over);
    if (!layout || !this.stage.clientWidth) return;
    const frame = {run, pen, layout, t, phase, clickable: !!this.act.link, scale: this.scale, asking: page.asking};
    pen.begin();
    drawServers(frame);
    drawClients(frame);
    pen.end();
    this.coordinatorsAt(t);
    for (const host of run.servers) this.label(host, host, run.roleAt(host, t).role);
    for (const c of run.clients) this.label(seatOf(c), c.host, run.clientAt(c, t)[0].state);
    const reason = run.reasonAt(t);
    const moment = run.momentAt(t);
    setText(this.caption, reason ? reasonText(reason) : moment ? sentenceOf(local(moment.text), moment.host) : '');
    this.caption.classList.toggle('wait', !!reason);
  }

  /** @type {(key: string, host: string, state: string) => void} */
  label = (key, host, state) => {
    const b = this.buttons.get(key);
    const text = say('%s, %s. Inject a fault', host, state);
    if (b.ariaLabel !== text) b.ariaLabel = b.title = text;
  };

  /** @param {string[][]} counters */
  showCounters(counters) {
    const key = JSON.stringify(counters);
    if (key === this.shown) return;
    this.shown = key;
    this.counters.replaceChildren(...counters.map(([kind, text]) => make('span', {className: 'c-' + kind}, make('i', {className: 'k-' + kind}), text)));
  }

  /** @param {number} t */
  coordinatorsAt(t) {
    const {run} = this;
    for (const host of run.coordinators) {
      const {role, also} = run.roleAt(host, t);
      const tone = role === 'controller' && run.model === 'kafka' || also ? 'lead' : toneOf(role);
      const b = this.buttons.get(host);
      const cut = run.cutsAt(t).filter(c => c.cut && (c.a === host || c.b === host)).length >= run.coordinators.length - 1 && run.troublesAt(t).some(x => x.hosts.includes(host));
      const leads = tone !== 'lead' ? '' : run.hosts.get(host).programs[0] === 'zookeeper' ? ' leader' : ' active';
      setText(b, host + leads + (run.zoneOf(host) ? ` · ${run.zoneOf(host)}` : ''));
      b.className = `coordinator t-${tone}${cut ? ' cut' : ''}`;
      this.label(host, b.textContent, roleWords(role));
    }
    const s = run.sessions.find(s => covers(s, t));
    setText(this.session, s ? say(SESSION_WORDS[s.keeper], s.host, (s.to - t).toFixed(1) + ' s') : '');
    this.session.style.setProperty('--left', s ? (100 * (s.to - t)) / (s.to - s.from) + '%' : '0%');
  }
}
