// sequence-cards.js: the hosts of a sequence as cards, with their logs and queues as rows of cells.
import {say, msg, list, count} from './words.js';
import {make} from './page.js';
import {findMarks, chooseLook} from './sequence-marks.js';

/**
 * The types of result/sequence.go.
 * @typedef {{at: number, bytes?: number, message?: number, state?: string, repeats?: number}} SequenceCell
 * @typedef {{name: string, kind: string, role?: string, start: number, end: number, cells?: SequenceCell[],
 *   markers?: {name: string, at: number}[], facts?: {name: string, value: string}[]}} SequenceRow
 * @typedef {{name: string, kind: string, status?: string, role?: string, cut?: string[], rows?: SequenceRow[]}} SequenceHost
 * @typedef {{kind: string, from: string, to: string, sent: number, label: any, detail: string, text: any, messages?: number[],
 *   carries?: boolean, others?: number, failed?: boolean, stuck?: boolean, repeats?: number}} SequenceRequest
 * @typedef {{kind: string, host?: string, row?: string, source?: string, messages?: number[], text: any}} SequenceEffect
 * @typedef {{t: number, request?: SequenceRequest, effects?: SequenceEffect[], hosts?: SequenceHost[]}} SequenceStep
 * @typedef {{name?: string, from: number, messages: {id: string, producer: string, sent: number, key?: string, lost?: boolean}[],
 *   hosts: SequenceHost[], steps: SequenceStep[], truncated?: boolean}} Sequence
 */
/** @typedef {{from: number, to: number, gap: boolean, digits?: number}} LogColumn the positions [from, to) of a log */

const KEY_COLOURS = 6;

/** @type {Record<string, string>} The signs on transaction markers. */
const MARKER_SIGNS = {commit: '✓', abort: '✕'};

/** @type {Record<string, string>} */
const SEQUENCE_WORDS = {
  sent: msg('sent'),
  processed: msg('processed'),
  commits: msg('committed'),
  reads: msg('reads'),
  home: msg('home node'),
  mirror: msg('mirror'),
  'active controller': msg('active controller'),
  down: msg('down'),
  paused: msg('paused'),
  starting: msg('starting'),
  'high-watermark': msg('high watermark'),
  'last-stable': msg('last stable offset'),
  committed: msg('committed offset'),
};

/** @type {Record<string, string>} These apply only to the tables of coordinators and controllers, because a user's queue may have such a name. */
const TABLE_WORDS = {
  metadata: msg('metadata'),
  route: msg('route'),
  fenced: msg('fenced'),
  active: msg('active'),
};

/** @type {(term: string, words?: Record<string, string>) => string} */
const termWords = (term, words = SEQUENCE_WORDS) => (Object.hasOwn(words, term) ? say(words[term]) : term);

/** @type {(row: SequenceRow, term: string) => string} */
const rowWords = (row, term) => (row.kind === 'table' && row.facts?.[0]?.name !== 'home' ? termWords(term, TABLE_WORDS) : term);

/** @type {[state: string, meaning: string][]} The looks of a message, in the order of the legend. */
const TOKEN_STATES = [
  ['waiting', msg('waiting')],
  ['acked', msg('acknowledged')],
  ['weak', msg('acknowledged, but not with SEND_OK')],
  ['unread', msg('acknowledged, but no consumer gets it')],
  ['reordered', msg('out of order')],
  ['sent', msg('sent, no response expected')],
  ['uncommitted', msg('not yet committed on this replica')],
  ['unacked', msg('delivered, not yet acknowledged')],
  ['open', msg('in an open transaction')],
  ['aborted', msg('aborted')],
  ['commit', msg('commit marker')],
  ['abort', msg('abort marker')],
  ['failed', msg('failed')],
  ['unknown', msg('outcome unknown')],
  ['duplicate', msg('duplicate')],
  ['entry', msg('index entry that points to the message in the CommitLog')],
  ['removed', msg('removed')],
  ['lost', msg('lost')],
  ['other', msg('other messages')],
];

/** @type {(el: HTMLElement, ...id: (string | number)[]) => HTMLElement} Gives an element the ID by which a lesson highlights it. */
export const identify = (el, ...id) => {
  el.dataset.el = id.join('|');
  return el;
};

/** @type {(row: SequenceRow) => string} An exchange may have the name of a queue. */
const rowKey = row => (row.kind === 'exchange' ? 'exchange ' : '') + row.name;

/** @type {(host: SequenceHost, row: SequenceRow) => boolean} Beside a CommitLog, a queue's row is its ConsumeQueue. */
const indexes = (host, row) => row.kind === 'log' && !!host.rows?.some(r => r.kind === 'commit-log');

/**
 * Returns the columns that all replicas of a log share: one for each followed message, and one for each gap around them.
 * @param {SequenceRow[]} rows every state of every replica
 * @returns {LogColumn[]}
 */
function logColumns(rows) {
  const sizes = new Map(rows.flatMap(r => r.cells || []).map(c => [c.at, c.bytes || 1]));
  const columns = [];
  let next = 0;
  for (const [at, size] of [...sizes].sort((a, b) => a[0] - b[0])) {
    if (at > next) columns.push({from: next, to: at, gap: at > next + 1});
    columns.push({from: at, to: (next = at + size), gap: false});
  }
  columns.push({from: next, to: Infinity, gap: true});
  return columns.map(c => ({...c, digits: c.gap ? count(Math.max(...rows.map(r => heldIn(r, c)))).length : 0}));
}

/** @type {(row: SequenceRow) => number} RocketMQ stores a message before its queue has an entry for it. */
const endOf = row => Math.max(row.end, ...(row.cells || []).map(c => c.at + 1));

/** @type {(row: SequenceRow, column: LogColumn) => number} */
const heldIn = (row, {from, to}) => Math.max(0, Math.min(to, endOf(row)) - Math.max(from, row.start));

/** Draws the hosts of one sequence. A card keeps its rows and columns from step to step. */
export class Cards {
  /**
   * @param {Sequence} sequence
   * @param {(marker: string) => boolean} wanted whether to draw the markers of a name
   */
  constructor(sequence, wanted) {
    this.sequence = sequence;
    this.wanted = wanted;
    const {hosts, steps, messages} = sequence;
    const states = [...hosts, ...steps.flatMap(s => s.hosts || [])];
    /** @type {Map<string, Map<string, SequenceRow[]>>} every state of each row, by host and rowKey */
    this.history = new Map(hosts.map(h => [h.name, new Map()]));
    for (const h of states) {
      const known = this.history.get(h.name);
      for (const row of h.rows || []) known.set(rowKey(row), [...(known.get(rowKey(row)) || []), row]);
    }
    const logs = states.flatMap(h => h.rows || []).filter(r => r.kind === 'log' || r.kind === 'commit-log');
    this.columns = new Map([...new Set(logs.map(r => r.name))].map(name => [name, logColumns(logs.filter(r => r.name === name))]));
    this.colours = [...new Set(messages.map(m => m.key || m.producer))].sort();
    /** @type {SequenceStep[]} the steps up to the one that is drawn */
    this.past = [];
    this.marks = findMarks([]);
  }

  /**
   * Returns a message as its letter, in the colour of its key.
   * @param {number} number 0 for a transaction marker
   * @param {string} [state]
   */
  token(number, state = '') {
    const m = this.sequence.messages[number - 1];
    const look = chooseLook(state, this.marks.get(number));
    const colour = m ? this.colours.indexOf(m.key || m.producer) % KEY_COLOURS : 'none';
    const className = `token hue-${colour} is-${look}${state === 'removed' ? ' gone' : ''}`;
    const el = make('b', {className, textContent: m ? String.fromCharCode(64 + number) : MARKER_SIGNS[state] || ''});
    const meaning = TOKEN_STATES.find(([name]) => el.classList.contains('is-' + name));
    el.title = [m?.id, m?.key, meaning && say(meaning[1])].filter(Boolean).join(' · ');
    return el;
  }

  /**
   * Returns the cards after a step.
   * @param {number} index -1 for the state before the first step
   * @returns {Map<string, HTMLElement>} by host
   */
  draw(index) {
    this.past = this.sequence.steps.slice(0, index + 1);
    this.marks = findMarks(this.past);
    const hosts = new Map([...this.sequence.hosts, ...this.past.flatMap(s => s.hosts || [])].map(h => [h.name, h]));
    return new Map([...hosts].map(([name, h]) => [name, this.card(h)]));
  }

  /** @param {SequenceHost} host */
  card(host) {
    const rows = [...this.history.get(host.name)].flatMap(([key, states]) => {
      const now = host.rows?.find(r => rowKey(r) === key);
      const holding = states.find(r => r.kind !== 'table');
      return now ? [now] : holding ? [{name: holding.name, kind: holding.kind, start: 0, end: 0}] : [];
    });
    const leads = /master|controller/.test(host.role || '') || rows.some(r => /leader|master/.test(r.role || '') && r.kind !== 'exchange');
    const head = make('header', {}, make('h3', {textContent: host.name}));
    const earlier = [...this.sequence.hosts, ...this.past.flatMap(s => s.hosts || [])].findLast(h => h.name === host.name && !h.status);
    const former = host.status === 'down' && [earlier?.role, ...(earlier?.rows || []).map(r => r.role)].find(role => /leader|master|controller/.test(role));
    const status = former ? say('%s (was %s)', termWords(host.status), termWords(former)) : termWords(host.status);
    if (host.status) head.append(make('span', {className: 'chip status', textContent: status}));
    if (host.role) head.append(make('span', {className: 'chip role' + (host.role === 'slave' ? '' : ' leading'), textContent: termWords(host.role)}));
    const el = make('section', {className: `host ${host.kind} ${host.status || ''}${leads ? ' leads' : ''}`}, head);
    el.append(...rows.map(row => this.row(host, row, rows.length === 1 ? head : null)));
    if (host.cut?.length) el.append(make('p', {className: 'severed', textContent: say('cannot reach %s', list(host.cut))}));
    el.dataset.cut = (host.cut || []).join(' ');
    return identify(el, 'host', host.name);
  }

  /**
   * @param {SequenceHost} host
   * @param {SequenceRow} row
   * @param {HTMLElement | null} head the card's header, if it has room for the row's title
   */
  row(host, row, head) {
    const own = ['sent', 'processed', 'commits'].includes(row.kind);
    const title = head || make('p', {className: 'row-title'});
    const plain = own ? termWords(row.name) : (indexes(host, row) ? 'ConsumeQueue ' : '') + rowWords(row, row.name);
    const name = row.kind === 'exchange' ? say('exchange %s (%s)', row.name, row.role) : plain;
    title.append(make('span', {className: 'row-name', textContent: name}));
    if (row.role && row.kind !== 'exchange')
      title.append(make('span', {className: 'chip role' + (/leader|master/.test(row.role) ? ' leading' : ''), textContent: termWords(row.role)}));
    if (row.facts?.[0]?.name === 'home') title.append(make('span', {className: 'chip', textContent: say('metadata only')}));
    const el = identify(make('div', {className: 'log-row ' + row.kind}, ...(head ? [] : [title])), 'row', host.name, row.name);
    const facts = this.facts(host, row);
    if (row.kind === 'table' || row.kind === 'exchange') el.append(make('div', {className: 'facts'}, ...facts));
    else {
      (own ? el : title).append(...facts);
      el.prepend(...(head ? [] : [title]), this.columns.has(row.name) && !own ? this.logCells(host, row) : this.listCells(host, row));
    }
    return el;
  }

  /**
   * Returns the facts of a row. A table keeps a line for an entry that does not exist at the moment.
   * @param {SequenceHost} host
   * @param {SequenceRow} row
   */
  facts(host, row) {
    const states = this.history.get(host.name).get(rowKey(row));
    const names = new Set(states.flatMap(r => r.facts || []).map(f => f.name));
    const facts = row.kind === 'table' ? [...names].map(name => row.facts?.find(f => f.name === name) || {name, value: null}) : row.facts || [];
    return facts.map(({name, value}) => {
      const text = row.kind === 'exchange' ? '→ ' + value : value === null ? say('does not exist') : rowWords(row, value) || say('nothing');
      const label = make('span', {textContent: row.kind === 'exchange' ? name || say('any key') : termWords(name)});
      const el = make('span', {className: 'fact' + (value === null || value === 'fenced' ? ' absent' : '')}, label, ' ', make('b', {textContent: text}));
      return identify(el, 'fact', host.name, row.name, name);
    });
  }

  /** @type {(host: SequenceHost, row: SequenceRow, cell: SequenceCell) => HTMLElement} */
  cell = (host, row, cell) => {
    const el = this.token(cell.message || 0, cell.state || (indexes(host, row) ? 'entry' : ''));
    if (indexes(host, row)) el.prepend('↑');
    if (cell.repeats) el.dataset.times = '×' + (cell.repeats + (cell.state === 'duplicate' ? 2 : 1));
    if (this.past.at(-1)?.effects?.some(e => e.host === host.name && e.row === row.name && e.messages?.includes(cell.message))) el.classList.add('fresh');
    return identify(el, 'cell', host.name, row.name, cell.message || 0);
  };

  /**
   * Returns the messages that the present step has removed from a row, and lost ones that an earlier step did.
   * @param {SequenceHost} host
   * @param {SequenceRow} row
   * @returns {number[]}
   */
  removed(host, row) {
    const numbers = this.past.flatMap(step =>
      (step.effects || [])
        .filter(e => e.kind === 'remove' && e.host === host.name && e.row === row.name)
        .flatMap(e => e.messages.filter(n => step === this.past.at(-1) || this.sequence.messages[n - 1].lost || this.marks.get(n) === 'lost')),
    );
    return [...new Set(numbers)].filter(n => !row.cells?.some(c => c.message === n));
  }

  /**
   * Returns the cells of a queue or a client, in order.
   * @param {SequenceHost} host
   * @param {SequenceRow} row
   */
  listCells(host, row) {
    const others = (/** @type {number} */ n) => (n > 0 ? [make('b', {className: 'token is-other', textContent: '+' + count(n)})] : []);
    const cells = row.cells || [];
    const tokens = cells.flatMap((c, i) => [...others(c.at - (i ? cells[i - 1].at + 1 : 0)), this.cell(host, row, c)]);
    tokens.push(...others(row.end - (cells.length ? cells.at(-1).at + 1 : 0)), ...this.removed(host, row).map(n => this.token(n, 'removed')));
    return make('div', {className: 'slots'}, ...(tokens.length ? tokens : [make('b', {className: 'token vacant'})]));
  }

  /**
   * Returns the cells of a log, with their offsets and the markers below them. A removed message stays in its place while that is free.
   * @param {SequenceHost} host
   * @param {SequenceRow} row
   */
  logCells(host, row) {
    const columns = this.columns.get(row.name);
    const states = this.history.get(host.name).get(rowKey(row));
    const removed = new Set(this.removed(host, row));
    const slots = columns.map(column => {
      const cell = !column.gap && row.cells?.find(c => c.at === column.from);
      const held = heldIn(row, column);
      const text = !held || !column.gap ? '' : row.kind === 'log' ? '+' + count(held) : '…';
      const former = !held && states.flatMap(r => r.cells || []).find(c => c.at === column.from && removed.delete(c.message));
      const other = make('b', {className: held ? 'token is-other' : 'token vacant', textContent: text});
      const token = cell ? this.cell(host, row, cell) : former ? this.token(former.message, 'removed') : other;
      const labelled = !column.gap && (cell || row.kind === 'log');
      const slot = make('span', {className: 'slot' + (column.gap ? ' gap' : '')}, token, make('small', {textContent: labelled ? String(column.from) : ''}));
      slot.style.setProperty('--digits', String(row.kind === 'log' ? column.digits : 1));
      return slot;
    });
    const lines = [...new Set(states.flatMap(r => r.markers || []).map(m => m.name))].filter(this.wanted);
    for (const {name, at} of (row.markers || []).filter(m => lines.includes(m.name))) {
      const i = columns.findIndex(c => at < c.to);
      const {from, to} = columns[i];
      const marker = make('i', {className: 'marker ' + name}, make('span', {textContent: `${termWords(name)} ${count(at)}`}));
      marker.style.left = at <= from ? '0' : at >= Math.min(to, endOf(row)) ? '100%' : '50%';
      marker.style.setProperty('--line', String(lines.indexOf(name)));
      slots[i].append(identify(marker, 'marker', host.name, row.name, name));
    }
    const overwritten = [...removed].map(n => make('span', {className: 'slot'}, this.token(n, 'removed')));
    const el = make('div', {className: 'slots'}, ...slots, ...overwritten);
    el.style.setProperty('--lines', String(lines.length));
    return el;
  }

  /**
   * Returns a legend of the colours, and of the looks that occur in a picture.
   * @param {HTMLElement} picture
   */
  legend(picture) {
    /** @type {(className: string, text: string, sign?: string) => HTMLElement} */
    const entry = (className, text, sign = '') => make('span', {}, make('b', {className: 'token ' + className, textContent: sign}), text);
    const one = this.colours.length === 1 && !this.sequence.messages[0].key;
    const meaning = (/** @type {string} */ name) => (this.sequence.messages.some(m => m.key === name) ? 'key ' + name : say('from %s', name));
    const colours = this.colours.map((name, i) => entry('hue-' + (i % KEY_COLOURS), one ? say('followed message') : meaning(name)));
    const states = TOKEN_STATES.filter(([state]) => picture.querySelector('.host .is-' + state));
    const offsets = picture.querySelector('.log .slot:not(.gap)') ? [make('span', {textContent: say('below a cell: its offset')})] : [];
    const looks = states.map(([state, words]) => entry(`hue-${state in MARKER_SIGNS ? 'none' : 0} is-${state}`, say(words), MARKER_SIGNS[state]));
    const repeats = this.past.some(s => s.request?.repeats) ? [make('span', {textContent: say('×n on an arrow: n such requests')})] : [];
    return [...colours, ...looks, ...offsets, ...repeats];
  }
}
