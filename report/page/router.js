// router.js: shows what the address says, and keeps the address at what is shown. Every request that changes the screen goes through load.
//
// An address is #PATH?PARAMETERS. The path names a list, a lesson or a run, and the parameters the learner's place in it:
//
//   stop, guess           the events of a run that have passed, or "end"; the choice that was predicted
//   q, broker             the search in a list
//   round, answer, chose  the brokers of a round of practice; the position of the item whose answer is shown; the choice on a claim
import {say} from './words.js';
import {page, $, tell, theDialog} from './page.js';
import {Refusal, requestOf} from './edits.js';
import {drawFailure} from './failure.js';
import {menu} from './menu.js';
import {stop} from './clock.js';
import {showRun} from './asking.js';
import {askForVerdict} from './expectations.js';
import {showHome} from './home.js';
import {lessonRequest} from './lesson.js';
import {PRACTICE, showPractice} from './practice.js';
import {SMALL_CLUSTERS} from './free-clusters.js';

/** @typedef {{path: string, params: Record<string, string>}} Address */
/** @typedef {Address & {push?: boolean}} Destination push: it becomes a new entry of the browser's history */

const SLOW_REQUEST = 200; // ms after which the page says that it waits

/** The parameters of a round. They stay in the address of the runs and lessons that are opened from it, which can thus lead back. */
const ROUND_PARAMS = ['round', 'answer', 'chose'];

const router = {
  /** @type {Address | null} of what is on the screen */ shown: null,
  /** @type {Destination | undefined} of the request under way, until it arrives */ destination: undefined,
  timer: 0,
};

/** @type {(hash: string) => Address} */
function parseAddress(hash) {
  const [path, query] = hash.replace(/^#/, '').split('?');
  return {path, params: Object.fromEntries(new URLSearchParams(query))};
}

/** @type {(address: Address) => string} */
function formatAddress({path, params}) {
  const query = String(new URLSearchParams(params));
  const text = query ? `${path}?${query}` : path;
  return text && '#' + text;
}

/** @type {(path: string) => boolean} */
const isRunPath = path => /^(v\d+\.|lesson-|$)/.test(path);

/** Returns the address of what is on the screen. That of the browser is ahead of it while a request is under way, and after it has failed. */
export const addressNow = () => router.shown ?? parseAddress(location.hash);

const roundParams = () => Object.fromEntries(Object.entries(addressNow().params).filter(([key]) => ROUND_PARAMS.includes(key)));

/**
 * @param {Address} address
 * @param {boolean} [push]
 */
function writeAddress({path, params}, push) {
  router.shown = {path, params};
  $('back').hidden = !params.round;
  const hash = formatAddress(router.shown);
  if (!page.engine.canPlay || hash === location.hash) return;
  try {
    history[push ? 'pushState' : 'replaceState'](null, '', location.pathname + location.search + hash);
  } catch {
    // Safari refuses many changes in a short time, as when the playback position is dragged. The next one catches up.
  }
}

/**
 * Notes the learner's place on the present screen.
 * @param {Record<string, string | number | null | undefined>} changes an empty value removes its parameter
 */
export function notePlace(changes) {
  if (!router.shown) return;
  const entries = Object.entries({...router.shown.params, ...changes}).map(([key, value]) => [key, String(value ?? '')]);
  const address = {path: router.shown.path, params: Object.fromEntries(entries.filter(([, value]) => value))};
  if (formatAddress(address) !== formatAddress(router.shown)) writeAddress(address);
}

/**
 * The work of a request calls this just before it changes the screen. Until then, the learner and the history stay where they were.
 * @param {string} path of what it shows
 * @returns {Address['params']} the place to show
 */
export function arrive(path) {
  const {params, push} = router.destination ?? {params: roundParams()};
  router.destination = undefined;
  clearTimeout(router.timer);
  tell('');
  writeAddress({path, params}, push);
  if (push) scrollTo(0, 0);
  return params;
}

/**
 * Does the work of a request, and ends that of the one before. The work must check its signal between waiting and changing the screen.
 * If it throws, the screen stays as it is, and says why. Unless that is a Refusal, it offers to try again.
 * @param {(signal: AbortSignal) => Promise<void>} work
 * @param {{waiting?: string, destination?: Destination}} [options] waiting: what the page says if it takes long
 */
export async function load(work, options = {}) {
  for (const earlier of [page.busy, page.advising, page.seeding, page.judging]) earlier?.abort();
  page.awaited = null;
  const {signal} = (page.busy = new AbortController());
  router.destination = options.destination;
  clearTimeout(router.timer);
  router.timer = setTimeout(() => tell(options.waiting ?? say('Simulating …')), SLOW_REQUEST);
  $('failure').replaceChildren();
  try {
    await work(signal);
  } catch (e) {
    if (signal.aborted) return;
    const refused = e instanceof Refusal;
    tell(refused ? say(e.message) : '');
    if (!refused) $('failure').replaceChildren(drawFailure(e, () => load(work, options)));
    else if (!router.shown && page.catalogue) showHome(page.awaited ? 'scenarios' : 'course', {}); // there is nothing to stay on
  } finally {
    if (!signal.aborted) {
      clearTimeout(router.timer);
      page.busy = null;
      askForVerdict();
    }
  }
}

/**
 * Returns the request of a path, unless it names a list.
 * @param {string} path
 */
async function requestAt(path) {
  if (path) return lessonRequest(path) || requestOf(path);

  const {start, scenarios} = page.catalogue;
  const first = page.engine.canPlay ? start : scenarios[0].name;
  const front = page.engine.canPlay && SMALL_CLUSTERS[0].scenario;
  const scenario = (!router.shown && first) || front;
  return scenario && {v: 1, scenario, edits: []};
}

/**
 * @param {Destination} destination
 * @param {boolean} [go] a run starts to play as soon as it is shown
 */
function showAddress(destination, go) {
  const {path, params} = destination;
  stop();
  menu.close();
  theDialog().close(); // it belongs to the screen that Back leaves
  const work = async (/** @type {AbortSignal} */ signal) => {
    page.catalogue ??= await page.engine.catalogue();
    $('library').hidden = !page.engine.canPlay && page.catalogue.scenarios.length < 2;
    const request = await requestAt(path);
    signal.throwIfAborted();
    if (request) await showRun(request, signal, {fresh: true, go});
    else if (path === PRACTICE && page.engine.canPlay) await showPractice(params, signal);
    else showHome(path, arrive(path));
  };
  return load(work, {destination, waiting: isRunPath(path) ? undefined : say('Loading')});
}

/** Shows the browser's address: when the page opens, and after Back, Forward or a link. */
export const followAddress = () => showAddress(parseAddress(location.hash));

/** Shows the present address anew, as after a change of language. */
export const showAgain = () => showAddress(addressNow());

/**
 * Goes to an address, so that the browser's back button returns.
 * @param {string} hash
 * @param {boolean} [go] as for showAddress
 */
export function navigate(hash, go) {
  const {path, params} = parseAddress(hash);
  const returnsToRound = path === PRACTICE && addressNow().path !== PRACTICE;
  const keepsRound = returnsToRound || (path && isRunPath(path));
  return showAddress({path, params: {...(keepsRound && roundParams()), ...params}, push: true}, go);
}
