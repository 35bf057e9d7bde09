// page.js: what the page knows at the moment, and small helpers that all of its parts use.
import {Steps} from './edits.js';

export const $ = id => document.getElementById(id);
export const buttonOf = (/** @type {string} */ id) => /** @type {HTMLButtonElement} */ ($(id));
export const theDialog = () => /** @type {HTMLDialogElement} */ ($('dialog'));
export const calm = matchMedia('(prefers-reduced-motion: reduce)');

export const page = {
  engine: null,
  catalogue: null,
  steps: new Steps(),
  answer: null,
  asked: null,
  runs: [],
  rooms: [],
  beats: [],
  t: 0,
  start: 0,
  end: 1,
  playing: false,
  speed: 1,
  flow: 0,
  phase: 0,
  rate: 1,
  guided: true, // playback stops at each event
  prediction: null, // {text, choices, right}, of the lesson or of the scenario's card
  asking: false, // the prediction has not been made yet
  guess: null, // the index of the chosen answer
  revealed: false, // the run has been played to its end
  advice: null, // the promise of a mitigation
  advising: null, // aborts the search for it
  seeds: null, // settles when the runs have the findings of other seeds
  seeding: null, // aborts their runs
  verdict: null, // the engine's answer on all clusters and seeds of a user's scenario
  judging: null, // aborts the wait for it
  source: null, // the catalogue's entry of the user's file, as it was when the run was shown
  refusal: [], // why the present version of that file cannot run
  awaited: null, // {request, source}, of a file that could not be opened, until it is saved again or the user goes elsewhere
  section: '', // the fragment of the navigation bar's entry to which the present page belongs
  focus: '', // the cluster that a narrow screen shows
  said: '',
  sequence: null, // the SequenceView of the lesson's present stop
  arriving: false, // the learner has just continued to this stop, so its new steps are played
  notes: [],
  busy: null,
  errors: [],
  live: null, // of clusters that run at this moment: what there is instead of a scenario
  // What can be done, for parts that only show: filled in by main.js.
  act: {},
};

export function shown() {
  return page.rooms.map(r => r.run);
}

/** Reports whether playback waits at each stop. A lesson always does. */
export const isGuided = () => !page.live && (page.guided || !!page.answer?.lesson);

/** @param {string} section as in page.section */
export function markSection(section) {
  page.section = section;
  for (const el of $('pages').querySelectorAll('button')) el.ariaCurrent = String(el.value === section);
}

export function tell(text) {
  $('state').textContent = text;
}

/**
 * Creates an element. A button never submits a form.
 * @template {keyof HTMLElementTagNameMap} T
 * @param {T} tag
 * @param {object} properties
 * @param {...(Node | string)} children
 * @returns {HTMLElementTagNameMap[T]}
 */
export function make(tag, properties, ...children) {
  const el = Object.assign(document.createElement(tag), tag === 'button' ? {type: 'button'} : {}, properties);
  el.append(...children);
  return el;
}

/** @type {(text: string, onclick: (e: MouseEvent) => void, className?: string) => HTMLButtonElement} */
export const button = (textContent, onclick, className = '') => make('button', {textContent, onclick, className});

/**
 * Listens to the clicks within an element, in the capture phase. The second one of a double click would press the button that the first
 * has put in its place. Only the buttons that step through requests are meant to be clicked quickly.
 * @param {MouseEvent} e
 */
export function ignoreSecondClick(e) {
  const steps = /** @type {Element} */ (e.target).closest('.step-controls');
  if (e.detail > 1 && !steps) e.stopPropagation();
}

/**
 * Returns a bar that illustrates the number beside it.
 * @param {number} share from 0 to 1
 */
export function meter(share) {
  const el = make('i', {className: 'meter'});
  el.style.setProperty('--share', String(share));
  return el;
}

/** @type {(el: HTMLElement, text: string) => void} Changes a text only if it differs, which keeps a selection. */
export const setText = (el, text) => {
  if (el.textContent !== text) el.textContent = text;
};
