// expectations.js: the verdict of a scenario that the user has written. The engine decides it as mqsim run does, on all clusters and seeds.
import {say, local, count} from './words.js';
import {page, $, make} from './page.js';
import {scenarioNow} from './clusters.js';
import {isOutdated} from './source.js';
import {measure} from './view.js';

/** @typedef {{verdict: string, checks: any[], invalid?: any[]}} Judgement as in verdict.go */

/** Reports whether the run that is shown gets a verdict. A preview has other figures, and an outdated run is not the file's. */
const isJudged = () => !!page.answer && !!(scenarioNow().file || page.asked?.yaml) && !page.answer.preview && !isOutdated();

/** Asks for the verdict of the run that is shown, unless it has one. The next request of the page ends the wait, and calls this again. */
export async function askForVerdict() {
  if (page.verdict || document.body.matches('.at-home, .at-free') || !isJudged()) return;
  const {signal} = (page.judging = new AbortController());
  const request = {...page.asked, systems: page.answer.results.results.map((/** @type {any} */ r) => r.system), preview: false, judge: true};
  const answer = await page.engine.play(request, signal).catch((/** @type {Error} */ e) => ({problems: [{text: {en: e.message}}]}));
  if (signal.aborted) return;

  page.verdict = answer;
  const height = $('changes').offsetHeight;
  $('expectations')?.replaceWith(...drawExpectations());
  if ($('changes').offsetHeight !== height) measure();
}

/** @param {any} c an entry of Judgement.checks */
function drawCheck(c) {
  const check = [c.check, c.during && `during ${c.during}`, c.after && `after ${c.after}`].filter(Boolean).join(' '); // as in the YAML
  const actual = local({en: c.actual, zh: c.actual_zh});
  const hasOtherSeeds = !c.pass && c.seeds > 1;
  const outcome = hasOtherSeeds
    ? say('%s, was %s with seed %s, fails with %s of %s seeds', check, actual, c.seed, c.failures, c.seeds)
    : say('%s, was %s', check, actual);
  const title = page.runs.find(run => run.name === c.system)?.title ?? c.system;
  const reason = !c.pass && c.because ? make('small', {textContent: local(c.because)}) : '';
  return make('li', {className: c.pass ? 'met' : 'failed'}, c.pass ? '✓ ' : '✗ ', say('%s: %s', title, outcome), reason);
}

/**
 * Returns the tally with the list below it, which is open if something has failed.
 * @param {Judgement} judgement
 */
function drawJudgement({verdict, checks, invalid = []}) {
  const failed = checks.filter(c => !c.pass);
  const met = checks.filter(c => c.pass);
  const isBad = verdict !== 'pass';
  if (!isBad && !checks.length) return make('span', {id: 'expectations', className: 'met', textContent: say('No seed has an unexpected problem.')});

  const tally = failed.length ? say('Expectations: %s met, %s failed.', count(met.length), count(failed.length)) : say('Expectations: %s met.', count(met.length));
  const summary = make('summary', {className: isBad ? 'failed' : 'met', textContent: invalid.length ? say('A run is INVALID, so nothing is proven.') : tally});
  const unproven = invalid.map(text => make('li', {className: 'failed'}, '✗ ', local(text)));
  return make('details', {id: 'expectations', open: isBad}, summary, make('ul', {tabIndex: 0}, ...unproven, ...[...failed, ...met].map(drawCheck)));
}

/** @returns {HTMLElement[]} the verdict, or why there is none yet */
export function drawExpectations() {
  if (!isJudged()) return [];
  if (page.verdict?.judgement) return [drawJudgement(page.verdict.judgement)];

  const problem = page.verdict?.problems[0];
  const textContent = problem ? say('The expectations could not be checked: %s', local(problem.text)) : say('Checking all seeds …');
  return [make('span', {id: 'expectations', className: problem ? 'failure' : 'pending', textContent})];
}
