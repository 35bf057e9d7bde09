// asking.js: requests to the engine, and what their answers change on the page.
import {say, local} from './words.js';
import {page, tell, markSection} from './page.js';
import {scenarioOf, systemsFor} from './clusters.js';
import {Run} from './run.js';
import {Refusal, linkOf} from './edits.js';
import {load, arrive, addressNow} from './router.js';
import {leaveHome} from './home.js';
import {isMatrixCell} from './comparison.js';
import {labelOf, lessonAddress} from './lesson.js';
import {differences} from './difference.js';
import {attachSeeds} from './seeds.js';
import {noteSource, isOutdated} from './source.js';
import {opening, arrange, changes, measure} from './view.js';
import {smallClusterOf} from './free-clusters.js';
import {openFree, leaveFree} from './free.js';
import {seek, play, resumeAt} from './clock.js';

// showRun runs a request and shows the answer. A fault leaves the past as it was, so the clock stays (keep); a setting replays from the
// start, and why says so. go: play on. rewritten: its file has changed. Where the engine was slow, a preview with less load comes first.
export async function showRun(request, signal, {keep = false, why = '', go = false, fresh = false, rewritten = false} = {}) {
  if (smallClusterOf(request)) return openFree(request, signal, keep);
  // The next click builds on a change that is still under way, but not on another run that is still to be opened.
  const addStep = () => request !== page.steps.now && page.steps.add(request);
  const dropStep = () => request === page.steps.now && request !== page.asked && page.steps.drop();
  if (!fresh) addStep();
  const began = performance.now();
  const scenario = scenarioOf(request);
  const wanted = {...request, systems: systemsFor(request)};
  const same = !fresh && page.asked && ['lesson', 'scenario', 'yaml'].every(key => page.asked[key] === request[key]);
  const edited = same && (rewritten || JSON.stringify(request.edits) !== JSON.stringify(page.asked.edits));
  const before = edited && !page.answer.preview ? page.runs : [];
  let begun = false;
  const show = async answer => {
    // The address names the clusters, so that it shows them at any width. A file may have others by the next reload.
    const path = lessonAddress(request) || (await linkOf(answer.redacted ?? (scenario.file ? request : wanted)));
    signal.throwIfAborted();
    addStep();
    const waitsAtStop = begun && (page.t >= page.end || page.beats.some(b => b.stop === page.t)); // the full run has it at another time
    const earlier = waitsAtStop ? addressNow().params : {};
    const place = {...earlier, ...arrive(path)};
    if (!begun) {
      if (!same || edited) Object.assign(page, {asking: false, guess: null, revealed: false});
      leaveHome();
      leaveFree();
      markSection(request.lesson ? '#course' : isMatrixCell(request) ? '#comparison' : '#scenarios');
      page.notes = why ? [why] : [];
    }
    page.answer = answer;
    page.advice = page.seeds = page.verdict = null;
    page.asked = request;
    page.refusal = [];
    noteSource(request, scenario);
    const variantOf = system => scenario.systems.find(s => s.name === system)?.variant;
    page.runs = answer.results.results.filter(r => r.picture).map(r => new Run(r, false, labelOf(r.system), variantOf(r.system)));
    attachSeeds(answer.seeds);
    if (!answer.preview && !answer.lesson && before.length) page.notes = [...page.notes, ...differences(before, page.runs)];
    if (answer.preview && !request.preview) tell(say('Simulating …'));
    const at = page.t;
    const stays = begun || keep || (same && !why);
    if (!stays) page.t = 0;
    arrange(!begun && !same && (!!answer.lesson || !(request.edits || []).length));
    seek(stays ? at : opening());
    if (place.stop) resumeAt(place);
    if (go && !begun) play(true);
    begun = true;
  };
  try {
    // The stops and figures of a lesson are those of its full run, and so are the figures of a cell.
    const hasPreview = !request.lesson && !isMatrixCell(request) && request.preview === undefined && request !== page.asked;
    if (hasPreview && (page.slow ?? page.engine.slow)) {
      const preview = await page.engine.play({...wanted, preview: true}, signal);
      if (works(preview)) await show(preview);
      if (works(preview) && !preview.preview) return; // it had the whole answer
    }
    const answer = await page.engine.play(wanted, signal);
    signal.throwIfAborted();
    page.slow = performance.now() - began > 900;
    if (works(answer)) return await show(answer);
    refuse(request, answer);
  } catch (e) {
    if (!signal.aborted) dropStep();
    throw e;
  }

  dropStep();
  changes();
  measure();
  if (request !== page.asked) await completePreview(signal);
}

/**
 * Gets the full run of a preview that is still shown because a refused request has ended the wait for it.
 * @param {AbortSignal} signal
 */
export async function completePreview(signal) {
  const waits = page.answer?.preview && !page.asked.preview && !document.body.matches('.at-home, .at-free');
  if (waits) await showRun(page.asked, signal, {keep: true, why: page.notes.join(' ')});
}

function works(answer) {
  return !!answer?.results?.results.some(r => r.picture);
}

/**
 * Words what was wrong with a request. Its text is not on the screen, so positions would not help.
 * @param {any} answer
 * @returns {string[]}
 */
function wordRefusal(answer) {
  const invalid = answer?.results?.results.find((/** @type {any} */ r) => r.invalid); // a cluster that never became ready has no picture
  if (invalid) return [local({en: invalid.invalid[0], zh: invalid.invalid_zh?.[0]})];
  const problems = (answer?.problems ?? []).slice(0, 3).map((/** @type {any} */ p) => local(p.text));
  return problems.length ? problems : [say('The engine rejected this request.')];
}

/**
 * @param {any} request
 * @param {any} answer
 */
function refuse(request, answer) {
  const reasons = wordRefusal(answer);
  const source = scenarioOf(request);
  if (document.body.matches('.at-home, .at-free')) {
    if (source.file) page.awaited = {request, source};
    throw new Refusal(source.file ? say('%s: %s', source.file, reasons[0]) : reasons[0]);
  }

  const isOfFile = isOutdated() && source.file === page.source.file;
  page.notes = isOfFile ? [] : reasons;
  if (isOfFile) page.refusal = reasons;
  tell('');
}

/** @type {(request: any, options?: Parameters<typeof showRun>[2]) => Promise<void>} Shows a new request, or one that undo or redo has recalled. */
export const change = (request, options) => load(signal => showRun(request, signal, options));
