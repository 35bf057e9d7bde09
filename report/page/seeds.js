// seeds.js: the conclusion of each run, and what other seeds change about it. The engine decides and words both, as it does for a report.
import {say, local, sentenceOf} from './words.js';
import {page, shown, make} from './page.js';
import {showResults} from './results.js';

/** @typedef {{scenario: string, system: string, new_loss?: boolean, lines: any[]}} SeedFindings */

/**
 * Gives each run its findings.
 * @param {SeedFindings[] | null | undefined} findings
 */
export function attachSeeds(findings) {
  for (const run of page.runs) run.seeds = findings?.find(f => f.system === run.name && f.scenario === run.result.scenario);
}

/** Asks for the other seeds of the runs that are shown, unless their findings came with them or the engine is too slow for that. */
async function askForSeeds() {
  if (page.answer.seeds || page.answer.preview || !page.engine.seeds) return;
  const {signal} = (page.seeding = new AbortController());
  const findings = await page.engine.seeds({...page.asked, systems: shown().map(r => r.name)}, signal);
  signal.throwIfAborted();
  attachSeeds(findings);
}

/**
 * Words the block that a report has for a run, followed by the objections that count no messages. The first text is its heading.
 * @param {any} result
 * @returns {string[]}
 */
export function wordBlock({picture, objections = []}) {
  const others = objections.filter((/** @type {any} */ o) => !o.count).map((/** @type {any} */ o) => local(o.text));
  if (!picture?.block?.heading) return others.length ? [say('the run has problems'), ...others] : [];

  /** @type {{figure: any, what: any, cause: any}[]} */
  const lines = picture.block.lines || [];
  const join = (/** @type {string[]} */ parts) => parts.filter(Boolean).reduce((a, b) => say('%s: %s', a, b));
  const told = lines.map(l => join([local(l.figure), sentenceOf(join([local(l.what), local(l.cause)]))]));
  return [local(picture.block.heading), local(picture.block.setup), ...told, ...others].filter(Boolean);
}

/**
 * Returns the table of results, and beside it the block of each run, folded to its heading.
 * @param {boolean} isNarrow
 */
export function showBlocks(isNarrow) {
  const blocks = shown().flatMap(run => {
    const [heading, ...lines] = wordBlock(run.result);
    if (!heading) return [];

    const items = lines.map(line => make('li', {textContent: line}));
    return [make('details', {className: 'block'}, make('summary', {textContent: say('%s: %s', run.title, heading)}), make('ul', {}, ...items))];
  });
  const parts = [...showResults(shown(), isNarrow), ...(blocks.length ? [make('div', {className: 'explained'}, ...blocks)] : [])];
  return parts.length ? [make('div', {className: 'blocks'}, ...parts)] : [];
}

/**
 * Returns the element that tells the findings at the end of a run. It stays empty if the seeds change nothing.
 * @param {() => void} redraw is called when there are findings, which also qualify the clusters' counters
 */
export function seedNotes(redraw) {
  const list = make('ul', {id: 'seeds'});
  page.seeds ??= askForSeeds();
  page.seeds.then(
    () => {
      for (const run of shown().filter(r => r.seeds)) {
        const text = run.seeds.lines.map(line => sentenceOf(local(line))).reduce((a, b) => say('%s %s', a, b));
        list.append(make('li', {className: run.seeds.new_loss ? 'loss' : '', textContent: say('%s: %s', run.title, text)}));
      }
      if (list.childElementCount) redraw();
    },
    () => {}, // a newer request has replaced the runs, or reports the error itself
  );
  return list;
}
