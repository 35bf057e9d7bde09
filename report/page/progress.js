// progress.js: what the page remembers of a learner. The local server keeps it in the file of mqsim learn; any other page uses the browser's storage.
import {say, local} from './words.js';
import {page, $, setText} from './page.js';
import {HttpEngine} from './engine-http.js';
import {readStorage, storeChange, storePractice, isStorageEmpty, clearStorage} from './storage.js';

/** @import {Round, State} from './storage.js' */
/** @typedef {{finished?: string[], preferences?: Record<string, string>, browser?: State}} Change as the engine's practice.Change */

const served = {
  /** @type {State} the state in the server's last response */ state: {},
  /** @type {Change[]} the changes that have not reached the server */ unsent: [],
  /** @type {Promise<unknown>} settles after the last request */ queue: Promise.resolve(),
  /** @type {() => string} says why progress is not saved, in the present language */ problem: () => '',
  takingOver: false, // the server has accepted the browser's storage, and may not have saved it yet
};

const isServed = () => page.engine instanceof HttpEngine;

/** @type {() => State} */
const learnerState = () => (isServed() ? served.state : readStorage());

/** Shows why progress is not saved, for as long as that is so. */
export function showUnsaved() {
  setText($('unsaved'), served.problem());
  $('unsaved').hidden = !served.problem();
}

/**
 * Sends a change. It gives up one that the server finds malformed or too large, which would hold up all later requests.
 * @param {Change} change
 */
async function sendChange(change) {
  try {
    await page.engine.remember(change);
    if (change.browser) served.takingOver = true;
  } catch (e) {
    if (![400, 413].includes(e.cause)) throw e;
  }
}

/**
 * Sends the unsent changes and then a request, after the earlier ones, so that the last response has the latest state.
 * @param {() => Promise<any>} request
 */
function exchange(request) {
  const send = async () => {
    try {
      for (; served.unsent.length; served.unsent.shift()) await sendChange(served.unsent[0]);
      const response = await request();
      served.state = response.state;
      served.problem = () => (response.unsaved ? local(response.unsaved) : '');
      if (served.takingOver && !response.unsaved) {
        clearStorage(); // it would come back after the learner has deleted the file to start again
        served.takingOver = false;
      }
      return response;
    } catch (e) {
      served.problem = () => say('Progress is not saved, because this page has lost its connection to mqsim play. Open the address that it printed last.');
      throw e;
    } finally {
      showUnsaved();
    }
  };
  const response = served.queue.then(send);
  served.queue = response.catch(() => {});
  return response;
}

/** Fetches what other tabs and the terminal have added. */
export async function refreshProgress() {
  if (isServed()) await exchange(page.engine.state).catch(() => {}); // showUnsaved reports it
}

/** Reads the state when the page opens. The local server first takes over what the browser has stored. */
export function loadProgress() {
  if (isServed() && !isStorageEmpty()) served.unsent.push({browser: readStorage()});
  return refreshProgress();
}

/** @param {Change} change */
function remember(change) {
  if (isServed()) served.unsent.push(change);
  else storeChange(change);
  refreshProgress();
}

/** @type {(key: string) => string | undefined} */
export const preference = key => learnerState().preferences?.[key];

/** @type {(key: string, value: string) => void} */
export const setPreference = (key, value) => remember({preferences: {[key]: value}});

/** @type {(name: string) => void} Notes that a lesson or a scenario was played to its end. */
export const markStudied = name => remember({finished: [name]});

/**
 * Returns the names that get a tick. For a question that was practised, the last answer decides. A lesson that was finished in the terminal
 * has an answer too, and gets its tick even if that was wrong. Beside a claim, a tick would say that it is true.
 */
export function studied() {
  const {known, finished = []} = learnerState();
  const isTicked = (/** @type {string} */ name) => name.startsWith('lesson-') || (known?.[name] !== false && !name.startsWith('claim '));
  return new Set([...finished, ...Object.keys(known ?? {})].filter(isTicked));
}

/** @type {(brokers?: string[]) => Round | undefined} Returns the round that was opened last, or the one for some brokers. */
export const lastRound = brokers => learnerState().rounds?.find(r => !brokers || String(r.brokers ?? []) === String(brokers));

/**
 * Records an answer, if the request has one, and returns the next step.
 * @param {object} request as the engine's practice.Request
 * @returns {Promise<any>}
 */
export async function practise(request) {
  if (isServed()) return exchange(() => page.engine.practise(request));

  const state = readStorage();
  const step = await page.engine.practise({...request, state});
  if (!step.state) throw new Error(say('The engine rejected this request.'));
  const changedMeanwhile = JSON.stringify(readStorage()) !== JSON.stringify(state); // by another tab, whose answer the step lacks
  if (changedMeanwhile) return practise(request);
  storePractice(step.state);
  return step;
}
