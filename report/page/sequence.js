// sequence.js: the view of single messages. It shows a result.Sequence step by step: cards for the hosts, and arrows for the requests.
import {say, msg, local, count} from './words.js';
import {make, calm, setText} from './page.js';
import {Pen, cross} from './pen.js';
import {Cards, identify} from './sequence-cards.js';
import {routeArrows, placeLabels, gapBetween, pathThrough, arrowHead} from './sequence-arrows.js';

/** @import {Sequence, SequenceStep} from './sequence-cards.js' */
/** @import {Arrow, Box} from './sequence-arrows.js' */
/** @typedef {Arrow & {index: number, look: string, messages: number[]}} StepArrow */

const FLIGHT_TIME = 650; // ms that a request takes on the screen
const READING_TIME = 900; // ms between steps while the view plays
const TRAIL_LENGTH = 4; // earlier requests about the same messages that stay drawn
const TRAIL_TIME = 1; // s of the run for which they do
const OFFSET_GAP = 4; // px between the offsets below two cells
const MOST_TOKENS = 4; // on one label
const ONE_COLUMN_BELOW = 760; // px
const CARD_SIZES = ['large', 'medium', 'small']; // the view takes the first one that leaves room for the arrows

/** @type {Record<string, string>} The labels of what an exchange does. */
const ROUTING_WORDS = {route: msg('route'), alternate: msg('no match'), unroutable: msg('unroutable'), 'dead-letter': msg('dead letter')};

/** @type {(step: SequenceStep) => import('./sequence-cards.js').SequenceEffect | undefined} */
const routingOf = step => step.effects?.find(e => e.kind in ROUTING_WORDS);

/** @type {(step: SequenceStep) => number[]} */
const messagesOf = step => [...(step.request?.messages || []), ...(step.effects || []).flatMap(e => e.messages || [])];

/** @type {(label: string, d: string, onclick: () => void) => HTMLButtonElement} */
const stepButton = (label, d, onclick) =>
  make('button', {ariaLabel: label, title: label, onclick, innerHTML: `<svg viewBox="0 0 16 16" aria-hidden="true"><path d="${d}"/></svg>`});

export class SequenceView {
  /**
   * @param {Sequence} sequence
   * @param {(top: number) => number} room returns the height that the view may take, given where it starts in the window
   * @param {{step: number, highlight: string[], markers: string[]}} [stop] what a lesson highlights at which step, and the markers that it needs
   */
  constructor(sequence, room, stop) {
    this.sequence = sequence;
    this.room = room;
    this.stop = stop;
    this.cards = new Cards(sequence, name => !stop || stop.markers.includes(name));
    this.size = 0; // an index of CARD_SIZES
    this.index = -1;
    /** @type {(step: SequenceStep) => number} ms for which a step stays while the view plays */
    this.readingTime = () => READING_TIME;
    this.turn = 0; // counts the user's moves; an animation ends when it is no longer its turn

    this.hosts = make('div', {className: 'hosts'});
    this.labels = make('div', {className: 'labels'});
    this.picture = make('div', {className: 'picture', innerHTML: '<svg aria-hidden="true"></svg>'}, this.hosts, this.labels);
    this.pen = new Pen(this.picture.querySelector('svg'), ['walls', 'arrows']);
    this.slider = make('input', {type: 'range', min: -1, max: sequence.steps.length - 1, ariaLabel: say('Step')});
    this.slider.oninput = () => this.go(Number(this.slider.value));
    this.clock = make('b', {className: 'step-clock'});
    this.place = make('span', {className: 'step-place'});
    this.sentence = identify(make('p', {className: 'step-text', ariaLive: 'polite'}), 'step');
    this.legend = make('p', {className: 'step-key'});
    this.player = stepButton(say('Play the requests'), 'M4 1.5 14 8 4 14.5z', () => this.togglePlay());
    const back = stepButton(say('Previous request'), 'M11 2 4 8l7 6z', () => this.step(-1));
    const next = stepButton(say('Next request'), 'M5 2l7 6-7 6z', () => this.step(1));
    [back.className, this.player.className, next.className] = ['step-back', 'step-play', 'step-next'];
    const controls = make('div', {className: 'step-controls'}, back, this.player, next, this.slider, this.place, this.clock);
    this.foot = make('footer', {}, controls, this.sentence, this.legend);
    this.el = make('div', {className: 'sequence', role: 'group', ariaLabel: say('Requests, step by step')}, this.picture, this.foot);
    this.el.addEventListener('keydown', e => this.onKey(e));
    let width = 0;
    new ResizeObserver(() => {
      const changed = width && this.el.isConnected && width !== this.el.clientWidth;
      width = this.el.clientWidth;
      if (!changed) return;
      this.size = 0;
      requestAnimationFrame(() => this.el.isConnected && this.draw(this.index)); // drawing changes the observed size
    }).observe(this.el);
  }

  /** @param {KeyboardEvent} e */
  onKey(e) {
    const last = this.sequence.steps.length - 1;
    const act = {ArrowRight: () => this.step(1), ArrowLeft: () => this.step(-1), Home: () => this.go(-1), End: () => this.go(last)}[e.key];
    if (!act || e.altKey || e.ctrlKey || e.metaKey) return;
    e.preventDefault();
    e.stopPropagation();
    act();
  }

  /**
   * Shows a step at once, and ends any animation.
   * @param {number} index -1 for the state before the first step
   */
  go(index) {
    this.turn++;
    this.player.ariaPressed = 'false';
    this.picture.classList.remove('moving');
    this.draw(Math.max(-1, Math.min(this.sequence.steps.length - 1, index)));
  }

  /** @param {number} by 1 or -1 */
  step(by) {
    if (by > 0 && this.index < this.sequence.steps.length - 1) this.play(this.index + 1, this.index + 1);
    else this.go(this.index + by);
  }

  togglePlay() {
    const last = this.sequence.steps.length - 1;
    if (this.player.ariaPressed === 'true') this.go(this.index);
    else this.play(this.index < last ? this.index + 1 : 0, last);
  }

  /**
   * Shows some steps in turn. Who wants no motion sees one still picture after the other.
   * @param {number} first
   * @param {number} last
   * @param {number} [pause] ms between two steps
   */
  async play(first, last, pause) {
    const turn = ++this.turn;
    const current = () => turn === this.turn && this.el.isConnected;
    this.player.ariaPressed = String(last > first);
    this.picture.classList.add('moving');
    for (let i = first; i <= last && current(); i++) {
      const arrow = !calm.matches && this.draw(i, true).find(a => a.index === i);
      if (arrow) await this.fly(arrow);
      if (!current()) return;
      this.draw(i);
      const stay = pause ?? this.readingTime(this.sequence.steps[i]);
      if (i < last) await new Promise(done => setTimeout(done, calm.matches ? stay + FLIGHT_TIME : stay));
    }
    if (current()) this.player.ariaPressed = 'false';
  }

  /**
   * Moves a request along its arrow.
   * @param {StepArrow} arrow
   */
  fly({points, messages, look}) {
    const tokens = messages.slice(0, MOST_TOKENS).map(n => this.cards.token(n));
    const el = make('span', {className: 'flyer ' + look}, ...(tokens.length ? tokens : [make('i', {})]));
    this.labels.append(el);
    const frames = points.map(([x, y]) => ({transform: `translate(${x}px, ${y}px) translate(-50%, -50%)`}));
    return el.animate(frames, {duration: FLIGHT_TIME, easing: 'ease-in-out', fill: 'both'}).finished;
  }

  /**
   * @param {number} index
   * @param {boolean} underWay the step's request has not arrived yet
   * @returns {StepArrow[]}
   */
  draw(index, underWay = false) {
    this.index = index;
    const step = this.sequence.steps[index];
    const named = index === this.stop?.step && !underWay ? this.stop.highlight : [];
    const cards = this.cards.draw(underWay ? index - 1 : index);
    this.tell(step);
    this.arrangeCards(cards);
    const arrows = this.drawArrows(cards, named);
    for (const el of this.el.querySelectorAll('[data-el]')) el.toggleAttribute('data-named', named.includes(el.getAttribute('data-el')));
    this.picture.classList.toggle('under-way', underWay);
    this.reveal(cards.get(step?.request?.to || step?.effects?.findLast(e => e.host)?.host));
    return arrows;
  }

  /**
   * Scrolls a dialog that is too small for the view, so that the controls do not cover a card.
   * @param {HTMLElement} [card]
   */
  reveal(card) {
    if (!card?.closest('dialog')) return;
    card.style.scrollMarginBlock = `12px ${this.foot.offsetHeight + 12}px`;
    card.scrollIntoView({block: 'nearest'});
  }

  /** @param {SequenceStep} [step] */
  tell(step) {
    const {steps, from, truncated} = this.sequence;
    const sentences = step ? [step.request, ...(step.effects || [])].filter(Boolean).map(x => local(x.text)) : [say('Before the first request.')];
    if (truncated && step === steps.at(-1)) sentences.push(say('Later steps were not recorded.'));
    setText(this.sentence, sentences.reduce((a, b) => say('%s %s', a, b)));
    setText(this.clock, (step ? step.t : from).toFixed(3) + ' s');
    setText(this.place, `${this.index + 1}/${steps.length}`);
    this.slider.value = String(this.index);
    this.slider.ariaValueText = say('step %s of %s', this.index + 1, steps.length);
  }

  /**
   * Puts producers on the left, servers in the middle and consumers on the right; on a narrow screen, one below the other.
   * Coordinators are in the middle only if clients talk to them, or no server is shown.
   * @param {Map<string, HTMLElement>} cards
   */
  arrangeCards(cards) {
    const {hosts, steps} = this.sequence;
    const kindOf = (/** @type {string} */ name) => hosts.find(h => h.name === name).kind;
    const asked = steps.some(({request: r}) => r && kindOf(r.from) === 'coordinator' && /producer|consumer/.test(kindOf(r.to)));
    const central = asked || !hosts.some(h => h.kind === 'server');
    const single = this.el.clientWidth < ONE_COLUMN_BELOW;
    const kinds = [['producer', 'database'], ...(central ? [['coordinator', 'server'], ['consumer']] : [['server'], ['coordinator', 'consumer']])];
    const columns = kinds.map(list => list.flatMap(kind => hosts.filter(h => h.kind === kind)).map(h => cards.get(h.name)));
    this.el.classList.toggle('single', single);
    this.el.classList.toggle('with-routing', steps.some(routingOf));
    this.el.classList.toggle('with-tables', !central && hosts.some(h => h.kind === 'coordinator'));
    this.hosts.replaceChildren(...(single ? columns.flat() : columns.map(list => make('div', {className: 'column'}, ...list))));
    this.legend.replaceChildren(...this.cards.legend(this.hosts));
    // The gaps take what the cards leave of the room.
    this.hosts.style.setProperty('--gap', '0px');
    const [least, enough] = this.measureGaps(single);
    let gap;
    for (; ; this.size++) {
      this.el.dataset.size = CARD_SIZES[this.size];
      const lines = single ? new Set(columns.flat().map(el => el.offsetTop)).size : Math.max(...columns.map(c => c.length));
      gap = (this.room(this.el.getBoundingClientRect().top) - this.foot.offsetHeight - this.hosts.offsetHeight) / Math.max(1, lines - 1);
      if (gap >= enough || this.size === CARD_SIZES.length - 1) break;
    }
    this.hosts.style.setProperty('--gap', Math.max(least, Math.min(84, Math.floor(gap / 4) * 4)) + 'px');
    this.fitLabels();
  }

  /**
   * Returns the least gap between two cards that an arrow needs, and one that is enough, in px.
   * @param {boolean} single the cards are in one column
   */
  measureGaps(single) {
    return single ? [28, 34] : [38, 50];
  }

  /** Keeps the labels of markers within their cards, and leaves out an offset that would touch the one before it. */
  fitLabels() {
    for (const row of this.hosts.querySelectorAll('.slots')) {
      let free = -Infinity;
      for (const offset of row.querySelectorAll('small:not(:empty)')) {
        const {left, right} = offset.getBoundingClientRect();
        if (left < free) offset.textContent = '';
        else free = right + OFFSET_GAP;
      }
    }
    for (const label of this.hosts.querySelectorAll('.marker span')) {
      const [text, card] = [label, label.closest('.host')].map(el => el.getBoundingClientRect());
      label.classList.toggle('before', text.right > card.right - 4 && text.left > (card.left + card.right) / 2);
    }
  }

  /**
   * Returns the steps whose arrows are drawn: those that the lesson names, or else the latest ones about the same messages.
   * @param {number[]} named
   */
  shownSteps(named) {
    const {steps} = this.sequence;
    const drawn = steps.slice(0, this.index + 1).flatMap((s, i) => (s.request || routingOf(s) ? [i] : []));
    const routed = drawn.filter(i => !steps[i].request && steps[i].t === steps[this.index].t); // what an exchange does at this instant
    if (named.length || !drawn.length || (routed.length && this.index === this.stop?.step)) return [...named, ...routed];
    const own = messagesOf(steps[this.index]);
    const related = (/** @type {number} */ i) =>
      (own.length ? messagesOf(steps[i]).some(n => own.includes(n)) : i >= this.index - 1 && !messagesOf(steps[i]).length);
    const trail = this.index === this.stop?.step || this.el.classList.contains('single') ? 0 : TRAIL_LENGTH;
    return drawn.filter(i => i === this.index || (trail && related(i) && steps[this.index].t - steps[i].t <= TRAIL_TIME)).slice(-1 - trail);
  }

  /**
   * @param {Map<string, HTMLElement>} cards
   * @param {string[]} highlight
   */
  drawArrows(cards, highlight) {
    const origin = this.picture.getBoundingClientRect();
    /** @type {(el: Element) => Box} */
    const boxOf = el => {
      const {left, top, right, bottom} = el.getBoundingClientRect();
      return {left: left - origin.left, top: top - origin.top, right: right - origin.left, bottom: bottom - origin.top};
    };
    const boxes = new Map([...cards].map(([name, el]) => [name, boxOf(el)]));
    /** @type {(kind: RegExp) => number[]} */
    const stepsNamed = kind => highlight.flatMap(id => (kind.test(id) ? [Number(id.split('|')[1])] : [])).sort((a, b) => a - b);
    const named = [...new Set(stepsNamed(/^(request|uncounted)\|/))];
    const counted = stepsNamed(/^request\|/);
    const arrows = this.shownSteps(named).map(index => {
      const step = this.sequence.steps[index];
      const faint = index !== this.index && !named.includes(index) && (!!step.request || step.t < this.sequence.steps[this.index].t);
      if (!step.request) return {...this.routingArrow(step, cards, boxOf), index, faint};
      const r = step.request;
      const halfway = index > this.index && !named.includes(index);
      const label = this.requestLabel(r, counted.length > 1 ? counted.indexOf(index) + 1 : 0, halfway);
      identify(label, named.includes(index) && !counted.includes(index) ? 'uncounted' : 'request', index);
      const look = r.stuck || r.failed ? 'bad' : r.carries || r.others ? 'data' : r.messages ? 'answer' : 'control';
      const ends = {from: boxes.get(r.from), to: boxes.get(r.to), stuck: r.stuck, halfway};
      return {...ends, messages: r.carries ? r.messages : [], label, look, index, faint: faint && !halfway};
    });
    for (const a of arrows) a.label.className = `request ${a.look}${a.faint ? ' faint' : ''}`;
    this.labels.replaceChildren(...arrows.map(a => a.label));
    routeArrows(arrows, [...boxes.values()], origin.width);
    placeLabels(arrows, [...boxes.values()], {left: 0, top: 0, right: origin.width, bottom: origin.height});
    this.paint(arrows, cards, boxes);
    return arrows;
  }

  /**
   * @param {StepArrow[]} arrows
   * @param {Map<string, HTMLElement>} cards
   * @param {Map<string, Box>} boxes
   */
  paint(arrows, cards, boxes) {
    const {pen} = this;
    pen.begin();
    for (const [name, card] of cards)
      for (const peer of card.dataset.cut.split(' ').filter(Boolean)) {
        const gap = gapBetween(boxes.get(name), boxes.get(peer), [...boxes.values()]);
        if (gap) pen.put('walls', [name, peer].sort().join(), 'path', {class: 'wall', d: `M${gap.left - 16} ${(gap.top + gap.bottom) / 2}H${gap.right + 16}`});
      }
    for (const {index, look, faint, stuck, points} of arrows) {
      const cls = `${look}${faint ? ' faint' : ''}`;
      pen.put('arrows', 'shaft' + index, 'path', {class: 'shaft ' + cls, d: pathThrough(stuck ? points : points.slice(0, -1)), 'data-step': index});
      pen.put('arrows', 'tip' + index, 'path', {class: (stuck ? 'stopped ' : 'tip ') + cls, d: stuck ? cross(...points.at(-1), 6) : arrowHead(points)});
    }
    pen.end();
  }

  /**
   * @param {import('./sequence-cards.js').SequenceRequest} r
   * @param {number} number its place among the requests that a lesson counts; 0 if none
   * @param {boolean} halfway it has been sent, and arrives in a later step
   */
  requestLabel(r, number, halfway) {
    const numbers = r.messages || [];
    const more = Math.max(0, numbers.length - MOST_TOKENS) + (r.others || 0);
    const tokens = numbers.slice(0, MOST_TOKENS).map(n => this.cards.token(n, r.carries ? '' : 'mentioned'));
    const [title, ...detail] = r.kind === 'zookeeper' ? r.detail.split(' ') : [local(r.label), r.detail]; // the operation says more than the kind
    const words = make('span', {className: 'words', textContent: title + (r.repeats ? ' ×' + count(r.repeats + 1) : '')});
    const hop = number ? make('i', {className: 'hop', textContent: String(number)}) : '';
    const line = make('span', {}, hop, words, ...tokens, more ? make('em', {textContent: '+' + count(more)}) : '');
    const notes = halfway ? [say('in flight')] : [r.stuck && r.carries ? '' : detail.join(' '), r.stuck ? say('held up or dropped') : ''];
    return make('span', {}, line, ...notes.map(textContent => make('small', {textContent})));
  }

  /**
   * Returns the arrow between an exchange and a queue of one node.
   * @param {SequenceStep} step
   * @param {Map<string, HTMLElement>} cards
   * @param {(el: Element) => Box} boxOf
   */
  routingArrow(step, cards, boxOf) {
    const {kind, host, source, row, messages} = routingOf(step);
    const card = cards.get(host);
    /** @type {(name: string, exchange: boolean) => Box} The row, or else the card's header, as wide as the card. */
    const boxNamed = (name, exchange) => {
      const rows = card.querySelectorAll(exchange ? '.exchange' : '.log-row:not(.exchange)');
      const el = [...rows].find(r => r.getAttribute('data-el') === `row|${host}|${name}`);
      const {top, bottom} = boxOf(el || card.firstElementChild);
      return {...boxOf(card), top, bottom};
    };
    const from = boxNamed(source, kind !== 'dead-letter');
    const stuck = kind === 'unroutable';
    const fromProducer = !this.sequence.steps.some(s => s.t <= step.t && routingOf(s)?.kind === 'dead-letter' && routingOf(s).messages[0] === messages[0]);
    const label = make('span', {}, make('span', {}, make('span', {className: 'words', textContent: say(ROUTING_WORDS[kind])}), this.cards.token(messages[0])));
    if (fromProducer) label.append(make('small', {textContent: this.sequence.messages[messages[0] - 1].key || ''}));
    const to = stuck ? {...from, top: from.top + 70, bottom: from.bottom + 70} : boxNamed(row, kind !== 'route');
    return {from, to, aside: true, stuck, label, messages, look: kind === 'route' ? 'data' : 'bad'};
  }
}
