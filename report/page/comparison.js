// comparison.js: the matrix of the library's comparison. It is read from comparison.json, so it needs no engine until a cell is played.
import {say, languageNow, sentenceOf} from './words.js';
import {page, make, button} from './page.js';
import {drawFailure} from './failure.js';
import {linkOf} from './edits.js';
import {findQuestion, drawReply, linkQuestion} from './question.js';

/** @typedef {{name: string, scenario: string, label: string, title: string, show: string}} MatrixColumn */
/** @typedef {{system: string, label: string, cells: {range: string, causes?: string[]}[]}} MatrixRow */
/** @typedef {{text: string, note?: string, tone?: string, seed: number}} MatrixEntry */
/** @typedef {{show: string, heading: string, hint?: string, columns: number[], entries: MatrixEntry[][], notes?: string[]}} MatrixTable */
/** @typedef {{title: string, answer: string, setting: string[], columns: MatrixColumn[], rows: MatrixRow[], tables: MatrixTable[],
 * findings: string[], lesson: string}} Matrix */

/** @type {Record<string, number[]>} by how many rows and columns a key moves */
const MATRIX_MOVES = {ArrowUp: [-1, 0], ArrowDown: [1, 0], ArrowLeft: [0, -1], ArrowRight: [0, 1]};

/** The interview question on which broker to choose. */
const CHOICE_CARD = 'M10';

/** The first edition of the library with today's comparison. Links of earlier ones play other cells. */
const MATRIX_EDITION = 3;

/** @type {(request: any) => boolean} Reports whether a request plays a cell. The page of a report has no matrix. */
export const isMatrixCell = request =>
  page.engine.canPlay && request?.scenario?.startsWith('comparison.') && request.systems?.length === 1 && (request.edition || MATRIX_EDITION) >= MATRIX_EDITION;

/**
 * Plays the worst seed of a cell. The seed is a change like any other, so the link and the YAML keep it.
 * @param {MatrixColumn} column
 * @param {string} system
 * @param {number} seed
 */
async function playCell(column, system, seed) {
  const link = await linkOf({v: 1, scenario: column.scenario, systems: [system], edits: [{set: {key: 'seed', value: String(seed)}}]});
  await page.act.go('#' + link, true);
}

/**
 * Returns the fault of a cell, its range, and its causes, which begin with its real runs.
 * @param {MatrixColumn} column
 * @param {MatrixRow['cells'][0]} cell
 */
const explainCell = (column, cell) => [column.title, cell.range, ...(cell.causes || [])].map(text => make('p', {textContent: sentenceOf(text)}));

/** @type {(command: string) => HTMLElement} */
const offerCommand = command => make('p', {className: 'related'}, say('In a terminal'), make('code', {textContent: command}));

/**
 * Returns what a price has instead of a playback. That of a top rate would be slow to compute, and would show the burst that the
 * page cache absorbs, where the cell has the rate that lasts.
 * @param {MatrixColumn} column
 * @param {string} system
 */
const offerReport = (column, system) => [
  make('p', {textContent: say('Nothing fails in this run, so there is nothing to watch. Its report has the details.')}),
  offerCommand(`mqsim run comparison --case ${column.name} --systems ${system}`),
];

/**
 * Returns the button of a cell. A mouse or the keyboard explains it on arrival, and a click plays it. A finger cannot hover,
 * so a tap only explains it, with a button that plays.
 * @param {MatrixEntry} entry
 * @param {MatrixColumn} column
 * @param {string} system
 * @param {HTMLElement[]} details
 * @param {HTMLElement} panel
 */
function drawCell(entry, column, system, details, panel) {
  const el = make('button', {}, entry.text);
  if (entry.note) el.append(make('small', {textContent: entry.note}));
  el.dataset.tone = entry.tone || '';
  el.dataset.cell = `${column.name}/${system}`;

  let tapped = false;
  const plays = column.show === 'downtime' || column.show === 'loss';
  const play = () => playCell(column, system, entry.seed);
  const select = () => {
    el.closest('.matrix').querySelector('[aria-current]')?.removeAttribute('aria-current');
    el.ariaCurrent = 'true';
    const heading = make('h2', {textContent: say('%s, %s', system, column.label)});
    panel.replaceChildren(heading, ...details);
    if (!plays) panel.append(...offerReport(column, system));
    else if (tapped) heading.after(button(say('Watch the run'), play, 'go primary'));
    else heading.after(make('small', {textContent: say('Click the cell to watch its run.')})); // a mouse would cross other cells on its way to a button
  };

  el.onpointerdown = e => (tapped = e.pointerType === 'touch');
  el.onpointerenter = e => e.pointerType !== 'touch' && select(); // a finger also enters cells when it scrolls
  el.onfocus = select;
  el.onclick = e => {
    select();
    if (tapped && e.detail) el.scrollIntoView({block: 'nearest'}); // the panel may cover it; a key's click has no detail
    else if (plays) play();
  };
  return el;
}

/**
 * Moves the focus with the arrow keys, also from one table to the next.
 * @param {KeyboardEvent} e
 */
function moveInMatrix(e) {
  const from = /** @type {Element} */ (e.target).closest('td');
  if (!MATRIX_MOVES[e.key] || !from || e.altKey || e.metaKey) return; // these go back in the browser's history
  e.preventDefault();

  const [down, right] = MATRIX_MOVES[e.key];
  const listRow = (/** @type {number} */ i) => [...from.closest('.matrix').querySelectorAll(`tbody tr:nth-child(${i}) td`)];
  const {rowIndex} = from.closest('tr');
  listRow(rowIndex + down)[listRow(rowIndex).indexOf(from) + right]?.querySelector('button')?.focus();
}

/**
 * Returns the table of one kind of figure.
 * @param {Matrix} matrix
 * @param {MatrixTable} table
 * @param {HTMLElement} panel
 */
function drawMatrixTable({columns, rows}, table, panel) {
  const head = make('tr', {}, make('td', {}), ...table.columns.map(k => make('th', {scope: 'col', textContent: columns[k].label})));

  const lines = rows.map(({system, label, cells}, i) => {
    const entries = table.columns.map((k, j) => {
      const details = explainCell(columns[k], cells[k]);
      return make('td', {}, drawCell(table.entries[i][j], columns[k], system, details, panel));
    });
    return make('tr', {}, make('th', {scope: 'row'}, label, make('small', {textContent: system})), ...entries);
  });

  const caption = make('caption', {}, table.heading, make('small', {textContent: table.hint || ''}));
  const el = make('table', {}, caption, make('thead', {}, head), make('tbody', {}, ...lines));
  el.dataset.show = table.show;
  return el;
}

/** Returns the panel beside the matrix. Until a cell is selected, it says how to choose a broker. */
function drawOpeningPanel() {
  const hint = make('p', {className: 'notation', textContent: say('Select a cell to see its range and causes, and to watch its run.')});
  findQuestion(CHOICE_CARD).then(q => q && hint.before(linkQuestion(q), drawReply(q))); // this does nothing once a cell has replaced the hint
  return make('div', {className: 'cell-detail', ariaLive: 'polite', tabIndex: 0}, hint);
}

/**
 * Returns the notes of a table, and the definitions of its cases.
 * @param {Matrix} matrix
 * @param {MatrixTable} table
 */
function drawDefinitions({columns}, table) {
  const define = (/** @type {MatrixColumn} */ {label, name, title}) =>
    make('span', {}, make('code', {textContent: `--case ${name}`}), ' ', make('b', {textContent: label}), ' ', title);
  const notes = (table.notes || []).map(textContent => make('span', {textContent}));
  return make('p', {}, ...notes, ...table.columns.map(k => define(columns[k])));
}

/** @param {Matrix} matrix */
function drawComparison(matrix) {
  const panel = drawOpeningPanel();
  const tables = matrix.tables.map(table => drawMatrixTable(matrix, table, panel));
  return [
    make('h1', {textContent: matrix.title}),
    make('p', {textContent: matrix.answer}),
    make('div', {className: 'matrix'}, make('div', {onkeydown: moveInMatrix}, ...tables), panel),
    make('div', {className: 'definitions'}, ...matrix.tables.map(table => drawDefinitions(matrix, table))),
    make('p', {}, ...matrix.findings.map(textContent => make('span', {className: 'finding', textContent}))),
    make('p', {className: 'notation', textContent: [...matrix.setting, matrix.lesson].join(' ')}),
    offerCommand('mqsim run comparison comparison.traffic'),
  ];
}

/** Returns the element that gets the matrix once its file has arrived. */
export function loadComparison() {
  const el = make('section', {id: 'comparison'}, say('Loading'));
  fetch('comparison.json')
    .then(r => r.json())
    .then(stored => el.replaceChildren(...drawComparison(stored[languageNow()])))
    .catch(e => el.replaceChildren(drawFailure(e, () => el.replaceWith(loadComparison()))));
  return el;
}
