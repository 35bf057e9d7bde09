// expectations.js: the result of the expectations in a scenario that the user has written.
import {say, local, count} from './words.js';
import {page, shown, make} from './page.js';
import {scenarioNow, systemsOf} from './clusters.js';

/** @import {Run} from './run.js' */

/** @type {(run: Run) => {run: Run, e: any}[]} Leaves out the check that mqsim adds to every scenario, unless it has failed. */
const expectationsOf = run => (run.result.expectations ?? []).filter((/** @type {any} */ e) => e.line || !e.pass).map((/** @type {any} */ e) => ({run, e}));

/** @param {{run: Run, e: any}} expectation */
function drawExpectation({run, e}) {
  const check = [e.check, e.during && `during ${e.during}`, e.after && `after ${e.after}`].filter(Boolean).join(' '); // as in the YAML
  const text = say('%s: %s', run.title, say('%s, was %s', check, local({en: e.actual, zh: e.actual_zh})));
  const reason = !e.pass && e.because ? make('small', {textContent: local(e.because)}) : '';
  return make('li', {className: e.pass ? 'met' : 'failed'}, e.pass ? '✓ ' : '✗ ', text, reason);
}

/**
 * Returns the tally with the list below it, which is open if something has failed. A preview has other figures, so it has no result.
 * @returns {HTMLElement[]}
 */
export function drawExpectations() {
  const isOwn = scenarioNow().file || page.asked.yaml;
  const all = isOwn && !page.answer.preview ? shown().flatMap(expectationsOf) : [];
  if (!all.length) return [];

  const invalid = shown().filter(run => run.invalidity);
  const failed = all.filter(({run, e}) => !run.invalidity && !e.pass);
  const met = all.filter(({run, e}) => !run.invalidity && e.pass);
  const parts = [failed.length ? say('Expectations: %s met, %s failed.', count(met.length), count(failed.length)) : say('Expectations: %s met.', count(met.length))];
  if (shown().length < systemsOf().length) parts.push(say('Only the clusters shown were checked.'));

  const isBad = failed.length + invalid.length > 0;
  const summary = make('summary', {className: isBad ? 'failed' : 'met', textContent: parts.reduce((a, b) => say('%s %s', a, b))});
  const unproven = invalid.map(run => make('li', {className: 'failed'}, '✗ ', run.invalidity));
  const items = make('ul', {tabIndex: 0}, ...unproven, ...[...failed, ...met].map(drawExpectation));
  return [make('details', {id: 'expectations', open: isBad}, summary, items)];
}
