// lesson.js: a lesson of the course on the page: its request, its stops, and the summary at its end.
import {say, local} from './words.js';
import {page, make, button, meter} from './page.js';
import {settingOf} from './edits.js';
import {studied} from './progress.js';
import {SMALL_CLUSTERS} from './free-clusters.js';

/** @import {Run} from './run.js' */
/** @import {Beat} from './pace.js' */

const STOP_GAP = 0.002; // seconds between stops that explain the same instant
const STOP_SETTLE = 2; // seconds after its event by which the diagram and the rates show an effect

/** @type {(id?: string) => any} Returns a lesson of the catalogue. */
export const lessonNamed = id => page.catalogue?.lessons.find((/** @type {any} */ l) => l.id === id);

/** Returns the lesson or the experiment that is open, also if its run has been changed. */
export const lessonNow = () => page.answer?.lesson || lessonNamed(page.asked?.lesson);

/** @type {(lesson: any) => string} */
export const lessonTitle = lesson => say('Lesson %s: %s', lesson.number, local(lesson.title));

/**
 * Returns a button for each task of free play that ends with a card, else for each that leads to a lesson.
 * @param {string | undefined} lesson its ID
 * @param {string} [card] its ID
 */
export function offerTasks(lesson, card) {
  const own = SMALL_CLUSTERS.filter(c => c.card === card);
  const tasks = own.length ? own : SMALL_CLUSTERS.filter(c => c.lesson === lesson);
  return tasks.map(c => button(say('Free play: %s', say(c.title)), () => page.act.open(c.scenario), 'go task'));
}

/**
 * Returns the request that an address stands for: that of a lesson as it was written, or with the change that it suggests.
 * @param {string} address such as lesson-3 or lesson-3-try
 */
export function lessonRequest(address) {
  const lesson = lessonNamed(address.replace(/-try$/, ''));
  if (!lesson) return undefined;
  const edits = address === lesson.id ? [] : lesson.try.set.map((/** @type {any} */ set) => settingOf(lesson.try.system, set));
  return {v: 1, lesson: lesson.id, scenario: lesson.scenario, systems: lesson.systems.map((/** @type {any} */ s) => s.name), edits};
}

/** @type {(request: any) => string | undefined} The inverse of lessonRequest. */
export function lessonAddress(request) {
  const key = (/** @type {any} */ r) => JSON.stringify([r?.scenario, r?.systems, r?.edits]);
  return request.lesson && [request.lesson, request.lesson + '-try'].find(address => key(lessonRequest(address)) === key(request));
}

/** @type {(system: string, lesson?: any) => any} Returns the lesson's name for a system, in both languages. */
export const labelOf = (system, lesson = lessonNow()) => lesson?.systems.find((/** @type {any} */ s) => s.name === system)?.label;

/**
 * Returns the latest time at which the diagram still shows what a stop says: well before the next thing happens to its cluster.
 * @param {any} stop
 * @param {any[]} later the stops after it
 * @param {Run} run
 */
function settledAt(stop, later, run) {
  const faults = run.troubles.flatMap(x => [x.from, x.to]).filter(t => t > stop.t);
  const next = Math.min(run.end, ...faults, ...later.filter(s => s.system === stop.system && s.t >= stop.t).map(s => s.t));
  return stop.show || stop.view ? stop.t : stop.t + Math.max(0, Math.min(STOP_SETTLE, (next - stop.t) / 2));
}

/**
 * Turns the stops of a lesson into beats, each with a time of its own. A view has its own clock, so its stop may be earlier than its beat.
 * A lesson with an opening never shows its clusters, so no time passes between its stops.
 * @param {{stops: any[], opening?: any}} lesson
 * @param {Run[]} runs
 * @returns {Beat[]}
 */
export function lessonBeats({stops, opening}, runs) {
  const runOf = (/** @type {any} */ stop) => runs.find(r => r.name === stop.system);
  const settled = stops.map((stop, i) => (opening ? 0 : settledAt(stop, stops.slice(i + 1), runOf(stop))));
  let previous = 0;
  return stops.map((m, i) => {
    const t = (previous = Math.max(previous + STOP_GAP, Math.min(settled[i], ...settled.filter((_, k) => k > i && !stops[k].view))));
    return {t, stop: t, kind: 'stop', minor: false, items: [{run: runOf(m), m}]};
  });
}

/**
 * Returns a figure's value for one system, with its share of the largest value.
 * @param {any} figure
 * @param {string} system
 * @returns {{label: string, text: string, share: number} | undefined}
 */
function figureFor(figure, system) {
  const own = figure?.values.find((/** @type {any} */ v) => v.system === system);
  if (!own) return undefined;
  const most = Math.max(...figure.values.map((/** @type {any} */ v) => v.value));
  return {label: local(figure.label), text: local(own.text), share: most > 0 ? own.value / most : 0};
}

/**
 * Returns a system's deciding figure, with the time from which it is shown. A total waits for the last stop, a rate for the system's first.
 * @param {string} system
 */
export function decidingFigure(system) {
  const figure = figureFor(page.answer.figure, system);
  if (!figure) return undefined;
  const isRate = /throughput|_rate/.test(page.answer.figure.metric);
  const stop = (isRate && page.beats.find(b => b.items[0].run.name === system)) || page.beats.at(-1);
  return {...figure, from: page.answer.lesson ? stop.t : Infinity};
}

/**
 * Returns a figure with a bar for each system.
 * @param {any} figure
 */
function figureChart(figure) {
  const rows = figure.values.map((/** @type {any} */ {system}) => {
    const {text, share} = figureFor(figure, system);
    const value = make('b', {textContent: text});
    return figure.values.length > 1 ? make('p', {}, local(labelOf(system)), value, meter(share)) : value;
  });
  return make('div', {className: 'chart'}, make('h2', {textContent: local(figure.label)}), ...rows);
}

/**
 * Returns the change that a lesson suggests, with the button that runs it.
 * @param {any} lesson
 */
function experimentOf(lesson) {
  const run = button(say('Run the experiment'), () => page.act.go(`#${lesson.id}-try`), 'go');
  run.id = 'try';
  return make('div', {}, make('h2', {textContent: say('Try it')}), make('p', {textContent: local(lesson.try.text)}), run);
}

function onwardButton() {
  const next = page.catalogue.lessons[lessonNow().number];
  const onward = next
    ? button(say('Next lesson: %s', local(next.title)), () => page.act.go('#' + next.id), 'go primary')
    : button(say('Go on to the interview questions'), () => page.act.go('#questions'), 'go primary');
  return Object.assign(onward, {id: 'next-lesson'});
}

/** Returns the ways on from a lesson whose run has been changed; none if it has not. */
export function lessonWays() {
  const {lesson, edits} = page.asked;
  const goBack = () => page.act.go(studied().has(lesson) ? `#${lesson}?stop=end` : `#${lesson}`); // its end offers the experiment
  return edits.length ? [onwardButton(), button(say('Back to the lesson'), goBack)] : [];
}

/**
 * Returns the end of an unchanged lesson: its figures, its interview answer, the change to try and the way on.
 * @returns {HTMLElement[]}
 */
export function lessonSummary() {
  const {lesson} = page.answer;
  if (!lesson || lesson.changed) return [];
  const {figures, interview, command} = lesson;
  const answer = make('div', {className: 'interview'}, make('h2', {textContent: say('In an interview')}), make('p', {textContent: local(interview)}));
  const cards = lesson.cards.map((/** @type {string} */ id, /** @type {number} */ i) =>
    make('li', {}, make('a', {href: '#questions/' + id, textContent: local(page.answer.questions[i])})),
  );
  answer.append(make('details', {className: 'cards'}, make('summary', {textContent: say('Interview questions')}), make('ul', {}, ...cards)));
  answer.append(make('div', {className: 'ways'}, ...offerTasks(lesson.id)));
  const experiment = experimentOf(lesson);
  if (command) answer.append(make('p', {className: 'related'}, say('In a terminal'), make('code', {textContent: command})));
  const sources = make('p', {className: 'sources', textContent: say('Sources: %s', lesson.sources.join('; '))});
  experiment.append(make('div', {className: 'ways'}, onwardButton()), sources);
  return [make('div', {className: 'summary'}, make('div', {}, ...figures.map(figureChart)), answer, experiment)];
}
