// source.js: the user's file behind the run that is shown, and whether that run is still the file's.
import {say, local} from './words.js';
import {page, make} from './page.js';

/** @import {Playable} from './clusters.js' */

/**
 * Returns what the catalogue now has for a scenario of a file. Its case may be gone.
 * @param {Playable | null} earlier
 * @returns {Playable | undefined}
 */
export function findPresent(earlier) {
  /** @type {Playable[]} */
  const ofFile = earlier?.file ? page.catalogue.scenarios.filter((/** @type {Playable} */ s) => s.file === earlier.file) : [];
  return ofFile.find(s => s.name === earlier.name) ?? ofFile[0];
}

/**
 * Notes the file that the page follows while it shows a request. A text from the YAML dialog gives way to the next version of the file.
 * @param {any} request
 * @param {Playable} scenario the catalogue's entry for it
 */
export function noteSource(request, scenario) {
  const followed = findPresent(page.source) ?? page.catalogue?.scenarios.find((/** @type {Playable} */ s) => s.file);
  page.source = (request.yaml ? followed : scenario.file && scenario) || null;
}

/** Reports whether the file has changed since the run that is shown, or has an error. */
export function isOutdated() {
  const present = findPresent(page.source);
  return !!present && !page.asked.yaml && (present.revision !== page.source.revision || !!present.problem);
}

/**
 * Says so if the run that is shown is not that of the file as it is now.
 * @returns {HTMLElement[]}
 */
export function drawSource() {
  const present = findPresent(page.source);
  if (!present || !(page.asked.yaml || isOutdated())) return [];

  const reasons = present.problem ? local(present.problem).split('\n').slice(0, 3) : page.refusal;
  const label = page.asked.yaml
    ? say('This is the run of an edited text, and not of %s. Save that file to return to it.', present.file)
    : say('This is the run of an earlier version of %s.', present.file);
  const look = reasons.length ? {className: 'failure', role: 'alert'} : {className: 'pending'};
  return [make('span', {id: 'file-problem', textContent: [...reasons, label].join('\n'), ...look})];
}
