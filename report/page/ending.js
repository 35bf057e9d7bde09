// ending.js: what the page offers when a run has ended: a verified fix, and the next scenario.
import {say, local} from './words.js';
import {page, shown, make, button} from './page.js';
import {withEdit, settingOf} from './edits.js';
import {isMatrixCell} from './comparison.js';
import {settingName} from './deeds.js';

/** @import {Run} from './run.js' */

/** @type {(run: Run) => number[]} Ranks what clients suffered: loss, then downtime, then anything else. */
const severityOf = run => [run.harms.totals.lost || 0, run.service(Infinity).downtime, run.incidents.length + (run.result.harms?.length || 0)];

/**
 * Asks the engine for a mitigation of the worst run. The engine verifies it by running it.
 * @param {Run} run
 * @returns {Promise<any>} the best entry of the result's advice, if there is one
 */
async function adviceFor(run) {
  page.advising = new AbortController();
  const answer = await page.engine.play({...page.asked, systems: [run.name], advice: true}, page.advising.signal);
  return answer.results?.results[0].advice?.[0];
}

/**
 * Returns the button that applies a mitigation, followed by its trade-off and the conditions that make it safe.
 * @param {Run} run
 * @param {any} advice
 */
function fixOf(run, advice) {
  const own = (/** @type {string} */ s) => s.startsWith(run.name + '.'); // other changes are those of the whole scenario
  const settings = advice.set.map((/** @type {string} */ s) => (own(s) ? s.slice(run.name.length + 1) : s));
  const edits = settings.map((/** @type {string} */ s, /** @type {number} */ i) => {
    const set = {key: s.slice(0, s.indexOf('=')), value: s.slice(s.indexOf('=') + 1)};
    return own(advice.set[i]) ? settingOf(run.name, set) : {set};
  });
  const text = advice.plan
    ? say('Migrate %s: %s', run.title, local(advice.action))
    : say('Fix %s: %s', run.title, settings.map(settingName).join(', '));
  const apply = button(text, () => page.act.fix(edits.reduce(withEdit, page.steps.now)), 'primary');
  apply.id = 'fix';
  /** @type {HTMLElement[]} */
  const parts = [apply];
  if (advice.trade_off) parts.push(make('small', {textContent: say('Cost: %s', local(advice.trade_off))}));
  if (advice.note) parts.push(make('small', {id: 'fix-note', textContent: local(advice.note)}));
  if (advice.plan) parts.push(describePlan(advice.plan.links || []));
  return parts;
}

/**
 * Returns what stands below a plan: that its steps are untested, and the vendor's pages.
 * @param {string[]} links
 */
function describePlan(links) {
  const caveat = make('small', {id: 'plan-note', textContent: say('This runs a new cluster. The migration itself was not tested.')});
  for (const href of links) caveat.append(' ', make('a', {href, target: '_blank', rel: 'noopener', textContent: say('Docs')}));
  return caveat;
}

/** @returns {HTMLElement[]} */
export function endingButtons() {
  const out = [];
  const worst = shown().reduce((a, b) => (severityOf(b).map((n, i) => n - severityOf(a)[i]).find(d => d) > 0 ? b : a));
  if (page.engine.canPlay && !page.answer.preview && severityOf(worst).some(n => n)) {
    const slot = make('span', {className: 'fix'}, make('small', {textContent: say('Looking for a fix for %s …', worst.title)}));
    page.advice ??= adviceFor(worst);
    page.advice.then(
      advice => slot.replaceChildren(...(advice ? fixOf(worst, advice) : [make('small', {textContent: say('mqsim has no fix to offer for %s.', worst.title)})])),
      () => slot.remove(),
    );
    out.push(slot);
  }
  if (isMatrixCell(page.asked)) return [...out, button(say('Back to the comparison'), () => page.act.go('#comparison'))];
  const order = (page.catalogue.subjects || []).flatMap((/** @type {any} */ s) => s.scenarios);
  const at = order.indexOf(page.steps.now.scenario);
  const next = at >= 0 && page.catalogue.scenarios.find((/** @type {any} */ s) => s.name === order[at + 1]);
  if (next) out.push(Object.assign(button(say('Next scenario: %s', local(next.title)), () => page.act.open(next.name)), {id: 'next-scenario'}));
  return out;
}
