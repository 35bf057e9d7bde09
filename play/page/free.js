// free.js: free play, the front page. A small cluster plays message by message; a click injects a fault, and a switch replays it.
import {say, local} from './words.js';
import {page, $, tell, setText, buttonOf} from './page.js';
import {linkOf} from './edits.js';
import {menu} from './menu.js';
import {SMALL_CLUSTERS, smallClusterOf, chosenOption, withOption} from './free-clusters.js';
import {faultsOf, marksOf, stepsMarked, aimAgain} from './free-aim.js';
import {SmallRun, paragraph, hasEffect} from './free-run.js';
import {offersFor, faultNameOf} from './free-faults.js';
import {ClusterView} from './free-view.js';
import {comparisonOf, waitsLonger} from './free-compare.js';
import {panelOf} from './free-panel.js';

/** @import {Option} from './free-clusters.js' */
/** @import {Played} from './free-compare.js' */
/** @typedef {[text: string, act: () => void]} Choice */

const KEPT_RUNS = 32;
const SLOW_ANSWER = 200; // ms after which the page says that it is simulating

const freeState = {
  /** @type {Played | null} */
  now: null,
  /** @type {Played | null} the same faults before the last switch */
  before: null,
  /** @type {ClusterView | null} */
  view: null,
  /** @type {Map<string, SmallRun>} by request */
  runs: new Map(),
  /** settles when the suggestion has been run ahead */
  prepared: Promise.resolve(),
};

/** Returns the view of free play while the page shows it. */
export const freeView = () => (document.body.matches('.at-free') ? freeState.view : null);

export function leaveFree() {
  freeState.view?.el.remove(); // ends its playback
  freeState.view = null;
  document.body.classList.remove('at-free');
}

/**
 * @param {any} request
 * @param {AbortSignal} [signal]
 */
async function simulateSmall({scenario, edits}, signal) {
  const {runs} = freeState;
  const key = JSON.stringify([scenario, edits]);
  if (runs.has(key)) return runs.get(key);

  const answer = await page.engine.play({v: 1, scenario, edits}, signal).catch((/** @type {Error} */ e) => {
    throw new Error(say('The engine is not responding: %s', e.message));
  });
  const [problem] = answer.problems;
  if (problem) throw new Error(local({en: problem.text, zh: problem.text_zh}));
  if (!answer.results.results[0].picture?.sequences) throw new Error(say('With this change, no message is sent.'));

  if (runs.size >= KEPT_RUNS) runs.delete(runs.keys().next().value);
  return runs.set(key, new SmallRun(answer)).get(key);
}

/**
 * Runs a request and shows it. If that fails, the page says why and stays as it was.
 * @param {any} request
 * @param {(view: ClusterView, now: Played) => void} begin goes to the first step to show
 * @param {boolean} [switched] a setting has changed, so the faults have to find their steps again
 */
async function showSmall(request, begin, switched = false) {
  for (const earlier of [page.busy, page.advising, page.seeding]) earlier?.abort();
  const {signal} = (page.busy = new AbortController());
  const told = setTimeout(() => tell(say('Simulating …')), SLOW_ANSWER);
  const simulate = (/** @type {any} */ r) => (signal.throwIfAborted(), simulateSmall(r, signal));
  try {
    if (request.edits.length) await freeState.prepared; // it occupies the engine, and may be this very run
    if (switched) request = await aimAgain(request, simulate);
    const [run, link] = await Promise.all([simulate(request), linkOf(request)]);
    signal.throwIfAborted();

    if (request !== page.steps.now) page.steps.add(request);
    Object.assign(page, {asked: request, answer: run.answer, rooms: [], runs: [], notes: [], playing: false});
    Object.assign(freeState, {before: switched && faultsOf(request).length ? freeState.now : null, now: {request, run}});
    if (location.hash || request.edits.length) history.replaceState(null, '', '#' + link);
    tell('');
    begin(buildFree(), freeState.now);
    if (page.engine.slow) freeState.prepared = prepareSuggestion().catch(() => {}); // the click reports an error
  } catch (e) {
    if (signal.aborted) return;
    if (request === page.steps.now) page.steps.drop();
    page.notes = [e.message];
    tell(e.message);
  } finally {
    clearTimeout(told);
    if (page.busy?.signal === signal) page.busy = null;
  }
}

/**
 * Shows the request of a link, which plays from its start, or one of the history, which waits where it differs.
 * @param {any} request
 * @param {boolean} recalled by undo or redo
 */
export function openFree(request, recalled) {
  if (!recalled || !freeView() || freeState.now.request.scenario !== request.scenario) return showSmall(request, view => view.playFrom(0));
  const undone = faultsOf(freeState.now.request)[faultsOf(request).length];
  return showSmall(request, (view, {run}) => view.go(Math.min(view.haltFrom(0), undone ? run.stepBefore(undone.fault.at) : run.last)));
}

/** Builds the page again, in another language. */
export function relabelFree() {
  const {index, playing} = freeState.view;
  const view = buildFree();
  if (playing) view.playFrom(index);
  else view.go(index);
}

function buildFree() {
  const {request, run} = freeState.now;
  const focused = $('free').contains(document.activeElement) && document.activeElement.id;
  menu.close();
  document.body.classList.remove('at-home', 'in-lesson');
  document.body.classList.add('at-free');
  document.title = say(smallClusterOf(request).title) + ' · mqsim';
  $('clusters').hidden = true;
  buttonOf('undo').disabled = !page.steps.canUndo;
  buttonOf('redo').disabled = !page.steps.canRedo;

  freeState.view = new ClusterView(run.sequence, nextCue()?.index ?? -1, {tell: narrate, pick: offerFaults});
  $('free-stage').replaceChildren(freeState.view.el);
  $('free-panel').replaceChildren(...panelOf(request, run.loadEnd, flip));
  $('free-hint').textContent = say('Click a server or client at any time to break it. The network is slowed to 50 ms a hop, so that you can aim.');
  if (focused) $(focused)?.focus({preventScroll: true});
  scrollTo(0, 0);
  return freeState.view;
}

/** Returns the next suggested fault, if the learner's faults so far were the suggested ones and the run has its step. */
function nextCue() {
  const {request, run} = freeState.now;
  const {cues} = smallClusterOf(request);
  const faults = faultsOf(request);
  const cue = cues[faults.length];
  if (!cue || faults.some((e, i) => faultNameOf(e) !== cues[i].fault)) return null;

  const index = stepsMarked(run.sequence, cue.after).find(i => faults.every(e => e.fault.at < run.sequence.steps[i].t));
  const offer = index >= 0 && offersFor(run, request.edits, cue.host, index).find(o => o.name === cue.fault);
  return offer ? {...cue, index, offer} : null;
}

/** Returns the suggested position of a switch that follows the present ones. */
function nextOption() {
  const {request} = freeState.now;
  const {switches, tries} = smallClusterOf(request);
  const chosen = switches.map(s => chosenOption(request, s));
  return faultsOf(request).length ? tries[tries.findLastIndex(o => chosen.includes(o)) + 1] : undefined;
}

/** Runs what the page is going to suggest while the learner watches. */
async function prepareSuggestion() {
  const {request} = freeState.now;
  const [cue, option] = [nextCue(), nextOption()];
  if (cue) await simulateSmall({...request, edits: cue.offer.edits});
  else if (option) await simulateSmall(await aimAgain(withOption(request, option), simulateSmall));
}

/** @param {{at: number, edits: any[]}} offer */
function inject({at, edits}) {
  menu.close();
  showSmall({...freeState.now.request, edits}, (view, {run}) => view.playFrom(run.stepBefore(at) + 1));
}

/**
 * Moves a switch, and replays from the first step of the message at which the last fault is aimed.
 * @param {Option} option
 */
function flip(option) {
  /** @type {(view: ClusterView, now: Played) => void} */
  const replay = (view, {request, run}) => {
    const last = faultsOf(request).at(-1);
    const message = last?.after?.message;
    const first = message ? run.sequence.steps.findIndex(s => marksOf(s).some(m => m.message === message)) : Infinity;
    view.playFrom(Math.max(0, Math.min(first, run.stepBefore(last?.fault.at ?? 0))));
  };
  showSmall(withOption(freeState.now.request, option), replay, true);
}

/**
 * @param {string} host
 * @param {HTMLElement} anchor
 */
function offerFaults(host, anchor) {
  const {view, now} = freeState;
  view.go(view.index);

  const offers = offersFor(now.run, now.request.edits, host, view.index);
  const title = offers.length ? say('Fault on %s at %s', host, view.clock.textContent) : say('Nothing more can happen to %s in this run.', host);
  menu.open(anchor, title, () => {
    for (const offer of offers) menu.item(offer.name, offer.title, offer.effect, () => inject(offer), {action: offer.name});
    if (!offers.length) menu.item('back', say('Start again'), '', startAgain);
  });
}

/** Removes the faults, and keeps the switches. */
function startAgain() {
  const {request} = freeState.now;
  openFree({...request, edits: request.edits.filter((/** @type {any} */ e) => !e.fault)}, false);
}

/** @type {(request: any, other: any) => string} Names the switch in which a request differs from another. */
function switchWords(request, other) {
  const control = smallClusterOf(request).switches.find(s => chosenOption(request, s) !== chosenOption(other, s));
  return `${say(control.name)}=${say(chosenOption(request, control).label)}`;
}

/** Says what a replay has in common with the run before it. */
function replayWords() {
  const {before, now} = freeState;
  if (!before) return '';
  const setting = switchWords(now.request, before.request);
  if (faultsOf(now.request).some(e => e.missed)) return say('With %s that step does not occur, so the fault keeps its time', setting);
  return say('Same fault, same step, now with %s', setting);
}

/** @typedef {{stage: string, head: string, detail: string, comparison?: HTMLElement, main?: Choice, other: Choice}} Narration */

/** Reports whether the learner has hit the host of the last suggestion at its step. */
function struckAtCue() {
  const {request} = freeState.now;
  const {host, after} = smallClusterOf(request).cues.at(-1);
  return faultsOf(request).some(e => e.fault.target === host && e.after?.kind === after.kind && e.after.message === after.message);
}

const goToCue = () => showSmall({...freeState.now.request, edits: []}, view => view.go(view.cue));

/** @returns {Choice} the next position of a switch, else the next cluster, else the course */
function suggestNext() {
  const {request} = freeState.now;
  const option = nextOption();
  if (option) return [say('Replay with %s', switchWords(withOption(request, option), request)), () => flip(option)];

  const next = SMALL_CLUSTERS[SMALL_CLUSTERS.indexOf(smallClusterOf(request)) + 1];
  return next ? [say('Next: %s', say(next.title)), () => page.act.open(next.scenario)] : [say('Start with the first lesson'), () => page.act.go('#lesson-1')];
}

/** @returns {Narration} */
function narrateOutcome() {
  const {before, now} = freeState;
  const outcome = now.run.outcome(!!before && waitsLonger(now, before));
  const comparison = before && comparisonOf([before, now], [switchWords(before.request, now.request), switchWords(now.request, before.request)]);

  /** @type {Choice} */
  const main = outcome.stage === 'safe' && !before && !struckAtCue() ? [say('Go to the critical moment'), goToCue] : suggestNext();
  return {...outcome, detail: paragraph([outcome.detail, now.run.describeRecovery()]), comparison, main, other: [say('Start again'), startAgain]};
}

/**
 * @param {ReturnType<nextCue>} cue if playback waits at it
 * @returns {Narration}
 */
function narrateStep(cue) {
  const {view, now} = freeState;
  const [head, detail] = now.run.describe(view.index);
  if (cue) {
    const question = paragraph([now.run.describeReplicas(view.index, cue.after.message), say(cue.question, cue.host)]);
    /** @type {Choice} */
    const other = [say('Keep playing'), () => view.playFrom(view.index + 1)];
    return {stage: 'cue', head: question, detail: '', main: [say(cue.order, cue.host), () => inject(cue.offer)], other};
  }

  const stage = ['wait', 'fault'].find(kind => hasEffect(now.run.sequence.steps[view.index], kind)) || 'step';
  return {stage, head, detail, other: [say('Skip ahead'), () => view.go(view.haltFrom(view.index))]};
}

/**
 * Writes the sentence above the picture, and sets its two buttons. They are never replaced, so the keyboard keeps its place.
 * @param {boolean} arrived the step's request is no longer in flight
 */
function narrate(arrived) {
  const {view, now} = freeState;
  const cue = arrived && view.index === view.cue ? nextCue() : null;
  const {stage, head, detail, comparison, main, other} = view.index === now.run.last ? narrateOutcome() : narrateStep(cue);

  $('free').dataset.stage = stage;
  $('free-head').ariaLive = view.playing && stage === 'step' ? 'off' : 'polite'; // a screen reader cannot keep up with the requests
  const lead = replayWords() || local(now.run.result.picture.moments.find((/** @type {any} */ m) => m.kind === 'scene')?.text);
  for (const [part, text] of Object.entries({lead, head, detail})) setText($('free-' + part), text || '');
  $('free-comparison').replaceChildren(comparison || '');
  $('free-hint').hidden = view.index === now.run.last;
  $('free-lead').classList.toggle('replay', !!replayWords());

  const choices = main ? [main, other] : [other];
  ['free-first', 'free-second'].map(buttonOf).forEach((el, i) => {
    if (!choices[i] && el === document.activeElement) $('free-first').focus({preventScroll: true});
    Object.assign(el, {hidden: !choices[i], onclick: choices[i]?.[1], className: choices[i] === main ? 'primary' : ''});
    setText(el, choices[i]?.[0] ?? '');
  });
  for (const el of view.targets) el.classList.toggle('cued', el.dataset.host === cue?.host);
}
