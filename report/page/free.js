// free.js: free play, the front page. A small cluster plays until it has settled, and waits for a message, a fault, a repair or a switch.
import {say} from './words.js';
import {page, $, tell, buttonOf, markSection, ignoreSecondClick} from './page.js';
import {linkOf} from './edits.js';
import {load, arrive} from './router.js';
import {menu} from './menu.js';
import {effectOf} from './actions.js';
import {findQuestion} from './question.js';
import {markTerms, listTerms} from './terms.js';
import {SMALL_CLUSTERS, smallClusterOf} from './free-clusters.js';
import {marksOf} from './free-aim.js';
import {offersFor, findLimit, actionTitle, isFault, withActions} from './free-actions.js';
import {Player, addAction, findCue, findOption, endsTask} from './free-player.js';
import {ClusterView} from './free-view.js';
import {panelOf} from './free-panel.js';
import {narrate, describeLimit} from './free-narration.js';

/** @import {Option} from './free-clusters.js' */
/** @import {Action} from './free-actions.js' */
/** @import {SmallRun} from './free-run.js' */

const freeState = {
  /** @type {SmallRun | null} */
  now: null,
  /** @type {SmallRun | null} the same actions before the last switch */
  before: null,
  /** @type {any} the interview question, if `now` is the last run of its task */
  card: undefined,
  /** @type {ClusterView | null} */
  view: null,
  /** @type {Player | null} */
  player: null,
};

/** Returns the view of free play while the page shows it. */
export const freeView = () => (document.body.matches('.at-free') ? freeState.view : null);

export function leaveFree() {
  freeState.view?.el.remove(); // ends its playback
  freeState.view = null;
  document.body.classList.remove('at-free');
}

/** @typedef {(view: ClusterView, run: SmallRun) => void} Begin goes to the first step to show */

/**
 * Runs a request and shows it.
 * @param {any} request
 * @param {AbortSignal} signal
 * @param {Begin} begin
 * @param {Option} [option] a switch to move first, after which the actions have to find their steps again
 */
async function runSmall(request, signal, begin, option) {
  const player = (freeState.player ??= new Player(page.engine));
  const changed = !!(option || request.edits.length || request.actions?.length);
  if (option) request = await player.flip(freeState.now, option, signal);
  const [run, link] = await Promise.all([player.run(request, signal), linkOf(request)]);
  const card = endsTask(run) ? await findQuestion(smallClusterOf(request).card) : undefined;
  signal.throwIfAborted();

  const isFrontPage = !changed && smallClusterOf(request) === SMALL_CLUSTERS[0] && !page.catalogue.start;
  arrive(isFrontPage ? '' : link);
  if (request !== page.steps.now) page.steps.add(request);
  Object.assign(page, {asked: request, answer: run.answer, rooms: [], runs: [], notes: [], playing: false});
  Object.assign(freeState, {before: option && request.actions.length ? freeState.now : null, now: run, card});
  begin(buildFree(), run);
  if (page.engine.slow) prepareSuggestion().catch(() => {}); // the click reports an error
}

/** @type {(request: any, begin: Begin, option?: Option) => Promise<void>} */
const showSmall = (request, begin, option) => load(signal => runSmall(request, signal, begin, option));

/**
 * Shows the request of a link, which plays from its start, or one of the history, which waits where it differs.
 * @param {any} request
 * @param {AbortSignal} signal
 * @param {boolean} recalled by undo or redo
 */
export function openFree(request, signal, recalled) {
  if (!recalled || !freeView() || freeState.now.request.scenario !== request.scenario) return runSmall(request, signal, view => view.playFrom(0));

  const {actions} = freeState.now;
  return runSmall(request, signal, (view, run) => {
    const undone = actions[run.actions.length];
    view.go(undone ? run.stepBefore(undone.at) : view.haltFrom(0));
  });
}

/** Builds the page again, in another language. */
export function relabelFree() {
  const {index, playing} = freeState.view;
  const view = buildFree();
  if (playing) view.playFrom(index);
  else view.go(index);
}

function buildFree() {
  const run = freeState.now;
  const focused = $('free').contains(document.activeElement) && document.activeElement.id;
  menu.close();
  document.body.classList.remove('at-home', 'in-lesson');
  document.body.classList.add('at-free');
  markSection('');
  document.title = say(smallClusterOf(run.request).title) + ' · mqsim';
  $('free').dataset.brokers = smallClusterOf(run.request).system;
  $('free').addEventListener('click', ignoreSecondClick, true);
  $('clusters').hidden = true;
  buttonOf('undo').disabled = !page.steps.canUndo;
  buttonOf('redo').disabled = !page.steps.canRedo;

  const moves = {act, flip, startAgain, goToCue, open: page.act.open, go: page.act.go};
  const cue = findCue(run);
  freeState.view = new ClusterView(run.sequence, cue?.index ?? -1, {tell: arrived => narrate({...freeState, cue, moves}, arrived), pick: offerActions});
  $('free-stage').replaceChildren(freeState.view.el);
  $('free-panel').replaceChildren(...panelOf(run, flip, repair));
  markTerms($('free-panel').querySelector('.switches'));
  if (focused) ($(focused) ?? $('free-first')).focus({preventScroll: true}); // a repair removes its button
  scrollTo(0, 0);
  return freeState.view;
}

/** Runs what the page is going to suggest while the learner watches. Then it fetches the question with which the task ends. */
async function prepareSuggestion() {
  const {now, player} = freeState;
  const [cue, option] = [findCue(now), findOption(now)];
  if (cue) await player.run(addAction(now, cue.action));
  else if (option) await player.run(await player.flip(now, option));
  await findQuestion(smallClusterOf(now.request).card);
}

/** @param {Action} action */
function act(action) {
  menu.close();
  showSmall(addAction(freeState.now, action), (view, run) => view.playFrom(run.stepBefore(action.at) + 1));
}

/**
 * Repairs a host after the step shown, or when the cluster has settled if the host is not broken yet at that step.
 * @param {string} host
 */
function repair(host) {
  const {now, view} = freeState;
  const action = [view.index, now.last].flatMap(index => offersFor(now, host, index)).find(o => o.name === 'heal');
  if (action) act(action);
  else tell(describeLimit('actions'));
}

/**
 * Moves a switch, and replays from the first step of the message at which the last fault is aimed.
 * @param {Option} option
 */
function flip(option) {
  /** @type {(view: ClusterView, run: SmallRun) => void} */
  const replay = (view, run) => {
    const last = run.actions.findLast(isFault);
    const message = last?.after?.message;
    const first = message ? run.sequence.steps.findIndex(s => marksOf(s).some(m => m.message === message)) : Infinity;
    view.playFrom(Math.max(0, Math.min(first, run.stepBefore(last?.at ?? 0) + (message ? 0 : 1))));
  };
  showSmall(freeState.now.request, replay, option);
}

/**
 * @param {string} host
 * @param {HTMLElement} anchor
 */
function offerActions(host, anchor) {
  const {view, now} = freeState;
  view.go(view.index);

  const offers = offersFor(now, host, view.index);
  const limit = findLimit(now, '', now.sequence.steps[view.index]?.t ?? 0);
  const none = limit ? describeLimit(limit) : say('%s is down, and no repair brings it back.', host);
  menu.open(anchor, offers.length ? `${host} · ${view.clock.textContent}` : none, () => {
    for (const offer of offers) menu.item(offer.name, actionTitle(offer.name), effectOf(offer.name), () => act(offer), {action: offer.name});
    if (!offers.length) menu.item('back', say('Start again'), '', startAgain);
    menu.el.append(listTerms(view.findCard(host))); // a tap on a term of the card leads here
  });
}

/** Removes the actions, and keeps the switches. */
function startAgain() {
  showSmall(withActions(freeState.now.request, []), view => view.playFrom(0));
}

/** Removes the actions and resets the switches, and goes to the first suggestion. */
function goToCue() {
  showSmall({...freeState.now.request, edits: [], actions: []}, view => view.go(view.cue));
}
