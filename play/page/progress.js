// progress.js: what this browser remembers of a learner: what they have finished, and their answers in practice.
import {remember, remembered} from './page.js';

/** @typedef {{known?: Record<string, boolean>, missed?: Record<string, string>}} Progress as the engine's study.Progress */
/** @typedef {{items: string[] | null, done: number}} Round as the engine's study.Round */
/** @typedef {{brokers: string[], day?: string, progress?: Progress, round?: Round}} Practice day is that of the round's last step */

/** @type {Practice} It stands in for the storage where there is none. */
let lastPractice = {brokers: []};

/** @type {(record: any, type: string) => Record<string, any>} Returns the entries whose values have a type. */
const entriesOfType = (record, type) => Object.fromEntries(Object.entries(record ?? {}).filter(([, value]) => typeof value === type));

/** @returns {Practice} without its damaged parts, which the engine would reject at every attempt */
export function storedPractice() {
  try {
    const {brokers, day, progress, round} = JSON.parse(remembered('practice'));
    return {
      brokers: brokers.map(String),
      day,
      progress: {known: entriesOfType(progress?.known, 'boolean'), missed: entriesOfType(progress?.missed, 'string')},
      round: Array.isArray(round?.items) && Number.isSafeInteger(round.done) ? {items: round.items.map(String), done: round.done} : undefined,
    };
  } catch {
    return lastPractice;
  }
}

/** @param {Practice} state */
export function storePractice(state) {
  lastPractice = state;
  remember('practice', JSON.stringify(state));
}

/** @type {() => string[]} The lessons and scenarios that were seen to their end, and the questions that earlier releases marked. */
const finished = () => (remembered('studied') || '').split(' ');

/** Returns the names that get a tick. For a question that was practised, the last answer decides. */
export function studied() {
  const known = storedPractice().progress?.known || {};
  return new Set([...finished(), ...Object.keys(known)].filter(name => known[name] !== false));
}

/** @param {string} name a lesson or a scenario */
export function markStudied(name) {
  remember('studied', [...new Set(finished()).add(name)].join(' '));
  for (const el of document.querySelectorAll('#home [data-name]')) if (el.getAttribute('data-name') === name) el.classList.add('studied');
}
