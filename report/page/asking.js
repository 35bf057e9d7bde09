// asking.js: requests to the engine, and what their answers change on the page.
import {say, local} from './words.js';
import {page, tell, markSection} from './page.js';
import {systemsFor} from './clusters.js';
import {Run} from './run.js';
import {Refusal, linkOf} from './edits.js';
import {load, arrive} from './router.js';
import {leaveHome} from './home.js';
import {isMatrixCell} from './comparison.js';
import {labelOf, lessonAddress} from './lesson.js';
import {differences} from './difference.js';
import {attachSeeds} from './seeds.js';
import {opening, arrange, changes} from './view.js';
import {smallClusterOf} from './free-clusters.js';
import {openFree, leaveFree} from './free.js';
import {seek, play, resumeAt} from './clock.js';

// showRun runs a request and shows the answer. A fault leaves the past as it was, so the clock stays (keep); a setting replays from the
// start, and why says so. go: play on. Where the engine was slow, a preview with less load comes first.
export async function showRun(request, signal, {keep = false, why = '', go = false, fresh = false} = {}) {
  if (smallClusterOf(request)) return openFree(request, signal, keep);
  if (request !== page.steps.now) page.steps.add(request);
  const began = performance.now();
  const wanted = {...request, systems: systemsFor(request)};
  const same = !fresh && page.asked && ['lesson', 'scenario', 'yaml'].every(key => page.asked[key] === request[key]);
  const edited = same && JSON.stringify(request.edits) !== JSON.stringify(page.asked.edits);
  const before = edited && !page.answer.preview ? page.runs : [];
  let begun = false;
  const show = async answer => {
    const path = lessonAddress(request) || (await linkOf(answer.redacted ?? request));
    signal.throwIfAborted();
    const place = arrive(path);
    if (!begun) {
      if (!same || edited) Object.assign(page, {asking: false, guess: null, revealed: false});
      leaveHome();
      leaveFree();
      markSection(request.lesson ? '#course' : isMatrixCell(request) ? '#comparison' : '#scenarios');
      page.notes = why ? [why] : [];
    }
    page.answer = answer;
    page.advice = page.seeds = null;
    page.asked = request;
    page.runs = answer.results.results.filter(r => r.picture).map(r => new Run(r, false, labelOf(r.system)));
    attachSeeds(answer.seeds);
    if (!answer.preview && !answer.lesson && before.length) page.notes = [...page.notes, ...differences(before, page.runs)];
    tell(answer.preview ? say('Preview at reduced load; the full run is in progress') : '');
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
    if (!request.lesson && !isMatrixCell(request) && request.preview === undefined && (page.slow ?? page.engine.slow)) {
      const preview = await page.engine.play({...wanted, preview: true}, signal);
      if (works(preview)) await show(preview);
      if (works(preview) && !preview.preview) return; // it had the whole answer
    }
    const answer = await page.engine.play(wanted, signal);
    signal.throwIfAborted();
    page.slow = performance.now() - began > 900;
    if (works(answer)) await show(answer);
    else refuse(answer);
  } catch (e) {
    if (!signal.aborted && !begun) page.steps.drop();
    throw e;
  }
}

function works(answer) {
  return !!answer?.results?.results.some(r => r.picture);
}

// refuse says what was wrong with a request, and leaves the page as it was before.
function refuse(answer) {
  page.notes = ((answer && answer.problems) || []).slice(0, 3).map(p => (p.line ? `${p.line}:${p.column}: ` : '') + local(p.text));
  const invalid = answer?.results?.results.find(r => r.invalid); // a cluster that never became ready has no picture
  if (invalid) page.notes = [local({en: invalid.invalid[0], zh: invalid.invalid_zh?.[0]})];
  if (!page.notes.length) page.notes = [say('The engine rejected this request.')];
  if (document.body.matches('.at-home, .at-free')) throw new Refusal(page.notes[0]);
  page.steps.drop();
  tell('');
  changes();
}

/** @type {(request: any, options?: Parameters<typeof showRun>[2]) => Promise<void>} Shows a new request, or one that undo or redo has recalled. */
export const change = (request, options) => load(signal => showRun(request, signal, options));
