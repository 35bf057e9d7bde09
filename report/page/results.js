// results.js: the table of results at the end of a run. The engine has chosen its columns and worded its cells, as it does for a report.
import {say, local} from './words.js';
import {make} from './page.js';

/** @import {Run, Cell} from './run.js' */

/**
 * Returns the two lines of titles.
 * @param {Cell[]} columns
 */
function drawResultTitles(columns) {
  const upper = [make('th', {scope: 'col', rowSpan: 2, textContent: say('system')})];
  const lower = [];
  for (const column of columns) {
    const group = local(column.group);
    const members = columns.filter(c => local(c.group) === group);
    const title = make('th', {scope: 'col', rowSpan: group ? 1 : 2, textContent: local(column.title)});
    if (group && column === members[0]) upper.push(make('th', {className: 'group', colSpan: members.length, textContent: group}));
    (group ? lower : upper).push(title);
  }
  return make('thead', {}, make('tr', {}, ...upper), make('tr', {}, ...lower));
}

/**
 * @param {Run[]} runs
 * @param {Cell[]} columns
 */
function drawResultTable(runs, columns) {
  const drawCell = (/** @type {Cell} */ {value, grave}) => make('td', {className: grave ? 'grave' : '', textContent: value});
  const rows = runs.map(run => make('tr', {}, make('th', {scope: 'row', textContent: run.title}), ...columns.map(c => drawCell(run.findCell(c.key)))));
  return make('table', {}, drawResultTitles(columns), make('tbody', {}, ...rows));
}

/**
 * Returns the table of some runs. Like a report, it has no figures for an invalid one.
 * @param {Run[]} all
 * @param {boolean} isNarrow
 * @returns {HTMLElement[]}
 */
export function showResults(all, isNarrow) {
  const runs = all.filter(run => !run.invalidity && run.row.length);
  if (!runs.length) return [];

  const columns = runs[0].row.filter(c => runs.some(run => run.findCell(c.key).shown));
  const below = columns.filter(c => isNarrow && c.key.startsWith('kept_throughput.')); // as in a narrow terminal
  const parts = [columns.filter(c => !below.includes(c)), below].filter(part => part.length);
  const tables = parts.map(part => drawResultTable(runs, part));
  return [make('div', {id: 'results', tabIndex: 0}, ...tables)]; // the keyboard can scroll it
}
