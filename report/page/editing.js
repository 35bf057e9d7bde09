// editing.js: changes that are typed: a setting, the YAML, or a file of the user in their own editor.
import {say} from './words.js';
import {page, theDialog, tell} from './page.js';
import {systemsFor, systemsOf, carryOver} from './clusters.js';
import {load, showAgain} from './router.js';
import {showRun, completePreview} from './asking.js';
import {findPresent} from './source.js';
import {changes, measure} from './view.js';

/** @import {Problem} from './panels.js' */

const FILE_POLL = 700; // ms between two looks at the user's files

/**
 * Asks whether a request can run. If the engine does not respond, the run will say so.
 * @param {any} request
 * @param {AbortSignal} signal
 * @returns {Promise<{problems: Problem[], scenario?: import('./clusters.js').Playable}>}
 */
const checkRequest = (request, signal) =>
  page.engine.play({...request, systems: systemsFor(request), check: true, preview: true}, signal).catch(() => ({problems: []}));

/**
 * Closes the open dialog and runs what was typed into it. If the engine refuses that, the dialog stays as it is.
 * @param {(signal: AbortSignal) => Promise<any>} prepare returns the request
 * @param {(problems: Problem[]) => void} refused
 * @param {Parameters<typeof showRun>[2]} [options]
 */
export function submitEdit(prepare, refused, options) {
  return load(async signal => {
    const request = await prepare(signal);
    const {problems} = await checkRequest(request, signal);
    signal.throwIfAborted();
    if (problems.length && theDialog().open) {
      refused(problems);
      await completePreview(signal);
      signal.throwIfAborted();
      tell('');
      return;
    }
    theDialog().close();
    await showRun(request, signal, options);
  });
}

/**
 * Runs an edited YAML on the clusters that were chosen.
 * @param {string} yaml
 * @param {(problems: Problem[]) => void} refused
 */
export function runYaml(yaml, refused) {
  const prepare = async (/** @type {AbortSignal} */ signal) => {
    const request = {v: 1, yaml, edits: []};
    const {scenario} = await checkRequest(request, signal);
    return scenario?.systems.length ? {...request, systems: carryOver(scenario.systems, systemsOf())} : request;
  };
  return submitEdit(prepare, refused);
}

/** Reports whether the user is in the middle of something that a new run would end. */
const isOccupied = () => !!page.busy || theDialog().open;

/** Shows the present version of the user's files, if one has changed. */
async function refreshFiles() {
  const revision = await page.engine.answer('revision');
  if (revision === page.catalogue.revision) return;
  const catalogue = await page.engine.catalogue();
  if (isOccupied()) return;

  const before = findPresent(page.source);
  page.catalogue = catalogue;
  if (document.body.matches('.at-home, .at-free')) return refreshLists();

  const after = findPresent(page.source);
  if (!after || after.revision === before.revision) return;
  Object.assign(page, {notes: [], refusal: []});
  changes(); // the run is outdated from now on, whether or not another follows
  measure();
  if (after.problem) return;

  const systems = carryOver(after.systems, page.source.systems);
  const edits = page.asked.edits.filter((/** @type {any} */ e) => !e.system || after.systems.some((/** @type {any} */ s) => s.name === e.system));
  const request = page.asked.yaml ? {v: 1, edits: []} : {...page.asked, edits};
  await load(signal => showRewritten({...request, scenario: after.name, systems}, after.file, signal));
}

/** Opens the file that could not be opened if it has changed, or else renews the list of scenarios. */
async function refreshLists() {
  const {request, source} = page.awaited ?? {};
  const after = findPresent(source);
  if (!after) {
    if (page.section === '#scenarios') await showAgain();
  } else if (after.revision !== source.revision) {
    await load(signal => showRewritten({...request, scenario: after.name}, after.file, signal));
  }
}

/**
 * Runs a file that has changed. If what was added by clicking no longer fits, the file runs as it is, so that no older version stays.
 * @param {any} request
 * @param {string} file
 * @param {AbortSignal} signal
 */
async function showRewritten(request, file, signal) {
  const fits = !request.edits.length || !(await checkRequest(request, signal)).problems.length;
  signal.throwIfAborted();
  const why = fits ? say('%s has changed.', file) : say('%s has changed. Your changes on this page no longer fit it, so they were removed.', file);
  await showRun(fits ? request : {...request, edits: []}, signal, {keep: true, rewritten: true, why});
}

/** Follows the edits of the files that mqsim play was started with, for as long as the page is open. */
export async function followFiles() {
  while (!page.catalogue || page.catalogue.revision) {
    await new Promise(done => setTimeout(done, FILE_POLL));
    if (page.catalogue?.revision && !document.hidden && !isOccupied()) await refreshFiles().catch(() => {}); // the user's next request tells a failure
  }
}
