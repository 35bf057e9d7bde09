// storage.js: a learner's state in the browser's storage. A page without the local server keeps it there, and the local server takes it over.

/** @typedef {{brokers?: string[], day: string, items: string[] | null, done: number}} Round as the engine's practice.Round */
/**
 * @typedef {object} State as the engine's practice.State
 * @property {Record<string, boolean>} [known]
 * @property {Record<string, string>} [missed]
 * @property {string[]} [finished]
 * @property {Round[]} [rounds]
 * @property {Record<string, string>} [preferences]
 */

const STORAGE_PREFIX = 'mqsim-play-';
const PREFERENCE_KEYS = ['language', 'theme', 'guided'];
const STORAGE_KEYS = [...PREFERENCE_KEYS, 'studied', 'practice'];

/** @type {Map<string, string>} What the browser has refused to store. Private windows and sandboxed frames have no storage. */
const refusedItems = new Map();

/** @type {(key: string) => string | null} */
function getItem(key) {
  try {
    return refusedItems.get(key) ?? localStorage.getItem(STORAGE_PREFIX + key);
  } catch {
    return null;
  }
}

/** @type {(key: string, value: string) => void} */
function setItem(key, value) {
  try {
    localStorage.setItem(STORAGE_PREFIX + key, value);
    refusedItems.delete(key);
  } catch {
    refusedItems.set(key, value);
  }
}

/** @type {(record: any, type: string) => Record<string, any>} Returns the entries whose values have a type. */
const entriesOfType = (record, type) => Object.fromEntries(Object.entries(record ?? {}).filter(([, value]) => typeof value === type));

/** @type {(list: any) => string[]} */
const stringsOf = list => (Array.isArray(list) ? list.map(String) : []);

/** @type {(round: any) => Round} The engine replaces a round without items. */
const readRound = round => ({
  brokers: stringsOf(round?.brokers),
  day: String(round?.day ?? ''),
  items: Number.isSafeInteger(round?.done) ? stringsOf(round.items) : [],
  done: Number.isSafeInteger(round?.done) ? round.done : 0,
});

/** @returns {State} the answers and the rounds, without their damaged parts, which the engine would reject at every attempt */
function readPractice() {
  try {
    const {progress, rounds, brokers, day, round} = JSON.parse(getItem('practice'));
    return {
      known: entriesOfType(progress?.known, 'boolean'),
      missed: entriesOfType(progress?.missed, 'string'),
      rounds: (Array.isArray(rounds) ? rounds : [{brokers, day, ...round}]).map(readRound), // up to 0.7.0, there was one round
    };
  } catch {
    return {known: {}};
  }
}

/** @returns {State} */
export function readStorage() {
  return {
    ...readPractice(),
    finished: (getItem('studied') ?? '').split(' ').filter(Boolean),
    preferences: entriesOfType(Object.fromEntries(PREFERENCE_KEYS.map(key => [key, getItem(key)])), 'string'),
  };
}

/** @type {(state: State) => void} Stores the answers and the rounds. */
export const storePractice = ({known, missed, rounds}) => setItem('practice', JSON.stringify({progress: {known, missed}, rounds}));

/** @param {import('./progress.js').Change} change */
export function storeChange({finished, preferences = {}}) {
  if (finished) setItem('studied', [...new Set([...readStorage().finished, ...finished])].join(' '));
  for (const [key, value] of Object.entries(preferences)) setItem(key, value);
}

export const isStorageEmpty = () => STORAGE_KEYS.every(key => getItem(key) === null);

export function clearStorage() {
  for (const key of STORAGE_KEYS) localStorage.removeItem(STORAGE_PREFIX + key);
}
