// free-view.js: the view of single messages with hosts that can be clicked.
import {say} from './words.js';
import {make} from './page.js';
import {SequenceView} from './sequence.js';
import {markTerms} from './terms.js';
import {hasEffect} from './free-steps.js';

/** @import {Sequence, SequenceStep} from './sequence-cards.js' */

const BOTTOM_MARGIN = 12; // px below the view
const BARE_GAP = 16; // px between two cards without an arrow
const SAME_STEP = 0.002; // s within which a request counts as sent by the step before
const MOST_IN_FLIGHT = 3; // arrows

// How long a step stays, in ms. A request has been read during its flight.
const STAY = {request: 450, event: 1300, slow: 2400, rest: 4000};
const SLOW_STEPS = ['wait', 'fault', 'role', 'failed'];

/** @param {SequenceStep} step */
function stayOf(step) {
  if (hasEffect(step, 'rest')) return STAY.rest;
  return SLOW_STEPS.some(kind => hasEffect(step, kind)) ? STAY.slow : step.request ? STAY.request : STAY.event;
}

export class ClusterView extends SequenceView {
  /**
   * @param {Sequence} sequence
   * @param {number} cue the step at which playback waits; -1 if none
   * @param {{tell: (arrived: boolean) => void, pick: (host: string, anchor: HTMLElement) => void}} on
   */
  constructor(sequence, cue, on) {
    super(sequence, top => innerHeight - top - scrollY - BOTTOM_MARGIN);
    this.cue = cue;
    this.on = on;
    this.readingTime = stayOf;

    // Each step replaces the cards. These buttons stay, so that neither a click nor the focus is lost while the view plays.
    this.targets = sequence.hosts.map(({name}) => {
      const el = make('button', {className: 'target', ariaLabel: say('Actions on %s', name), ariaHasPopup: 'dialog', onclick: () => on.pick(name, el)});
      el.innerHTML = '<svg viewBox="0 0 16 16" aria-hidden="true"><path d="M9.5 1 3 9h4l-.5 6L13 7H9z"/></svg>';
      el.dataset.host = name;
      el.id = 'target-' + name;
      return el;
    });
    this.picture.append(...this.targets);
    this.sentence.remove(); // the headline has it
  }

  get playing() {
    return this.player.ariaPressed === 'true';
  }

  /** @type {(index: number) => number} Returns the step at which playback from a step ends. */
  haltFrom = index => (index <= this.cue ? this.cue : this.sequence.steps.length - 1);

  /** @type {(host: string) => HTMLElement} */
  findCard = host => this.hosts.querySelector(`[data-el="host|${CSS.escape(host)}"]`);

  /** @param {number} index */
  playFrom(index) {
    this.play(index, this.haltFrom(index));
  }

  /** @param {KeyboardEvent} e */
  onKey(e) {
    if (e.key !== ' ' || e.target instanceof HTMLButtonElement) return super.onKey(e);
    e.preventDefault();
    e.stopPropagation();
    this.togglePlay();
  }

  /**
   * Adds the requests that are in flight while playback waits, because a fault does not stop them.
   * @param {number[]} named
   */
  shownSteps(named) {
    const {steps} = this.sequence;
    const step = steps[this.index];
    if (hasEffect(step, 'rest')) return []; // the outcome needs no arrows

    const waiting = step && (!this.playing || this.index === this.cue);
    const inFlight = steps.flatMap(({request: r}, i) => (waiting && i > this.index && r?.messages && !r.stuck && r.sent <= step.t + SAME_STEP ? [i] : []));
    return [...super.shownSteps(named).slice(inFlight.length ? -2 : 0), ...inFlight.slice(0, MOST_IN_FLIGHT)];
  }

  /**
   * The last step has no arrows, and its text needs their room.
   * @param {boolean} single
   */
  measureGaps(single) {
    return this.index === this.sequence.steps.length - 1 ? [BARE_GAP, BARE_GAP] : super.measureGaps(single);
  }

  togglePlay() {
    if (this.playing) this.go(this.index);
    else this.playFrom((this.index + 1) % this.sequence.steps.length);
  }

  /**
   * @param {number} index
   * @param {boolean} underWay
   */
  draw(index, underWay = false) {
    this.index = index;
    this.on.tell(!underWay); // first, because the cards take the room that the text leaves
    const arrows = super.draw(index, underWay);
    markTerms(this.legend);

    const origin = this.picture.getBoundingClientRect();
    const boxes = this.targets.map(el => this.findCard(el.dataset.host).getBoundingClientRect());
    boxes.forEach(({left, top, width, height}, i) =>
      Object.assign(this.targets[i].style, {left: left - origin.left + 'px', top: top - origin.top + 'px', width: width + 'px', height: height + 'px'}),
    );
    return arrows;
  }
}
