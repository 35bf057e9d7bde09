// clusters.js: which clusters of a scenario stand side by side.
import {page, shown} from './page.js';

/** @typedef {{name: string, model: string, variant?: {zh: string}}} Column a cluster of a scenario */
/**
 * @typedef {object} Playable a scenario, as in catalogue.go
 * @property {string} name
 * @property {Column[]} systems
 * @property {any} [title]
 * @property {string[]} [featured]
 * @property {any} [prediction]
 * @property {string} [file]
 * @property {any} [problem]
 * @property {number} [revision]
 */

/**
 * Returns the catalogue's entry for a request, or one without clusters.
 * @param {any} request
 * @returns {Playable}
 */
export function scenarioOf(request) {
  const listed = page.catalogue ? [...page.catalogue.scenarios, ...page.catalogue.free] : [];
  return listed.find(s => s.name === request?.scenario) ?? {name: request?.scenario ?? '', systems: []};
}

/** @returns {Playable} the scenario that is shown */
export const scenarioNow = () => (page.live ? {name: 'mqsim serve', systems: []} : (page.answer?.scenario ?? scenarioOf(page.asked)));

/** @type {(systems: {name: string}[]) => string[]} */
export const namesOf = systems => systems.map(s => s.name);

/**
 * Names the clusters to run: those that were chosen, or else those that there is room for.
 * @param {any} request
 * @returns {string[] | undefined} undefined stands for all
 */
export function systemsFor(request) {
  const {systems, file} = scenarioOf(request);
  const chosen = request.systems?.filter((/** @type {string} */ name) => !file || namesOf(systems).includes(name)); // an edit may have removed one
  if (chosen?.length) return chosen;
  return systems.length ? namesOf(pickSystems(systems, request)) : undefined;
}

/** @returns {Column[]} the clusters of this scenario, run or not */
export function systemsOf() {
  const {systems} = scenarioNow();
  return systems.length ? systems : page.runs;
}

/**
 * Picks the clusters that there is room for: the featured ones, or else one of each broker first. It adds those that were changed.
 * @template {{name: string, model: string}} T
 * @param {T[]} systems
 * @param {any} [request]
 */
export function pickSystems(systems, request) {
  const most = innerWidth >= 1800 && systems.length === 4 ? 4 : innerWidth > 700 && innerWidth < 1000 ? 2 : 3;
  const featured = (scenarioOf(request).featured ?? []).filter(name => namesOf(systems).includes(name));
  const firstOfBroker = systems.filter(s => s === systems.find(other => other.model === s.model));
  const ranked = featured.length ? featured : [...new Set(namesOf([...firstOfBroker, ...systems]))];
  const changed = (request?.edits ?? []).map((/** @type {any} */ e) => e.system);
  const picked = [...ranked.slice(0, most), ...changed];
  return systems.filter(s => picked.includes(s.name));
}

/**
 * Names the clusters to show after an edit of the scenario's text: those that were shown and still exist, and those that it has added.
 * @param {Column[]} systems of the edited scenario
 * @param {Column[]} earlier those before the edit
 */
export function carryOver(systems, earlier) {
  const added = pickSystems(systems.filter(s => !namesOf(earlier).includes(s.name)));
  const wanted = namesOf([...shown(), ...added]);
  const kept = systems.filter(s => wanted.includes(s.name));
  return namesOf(kept.length ? kept : pickSystems(systems));
}
