// comparison.js: the matrix of the library's comparison. It is read from comparison.json, so it needs no engine until a cell is played.
import {say, msg, local, list, languageNow, sentenceOf} from './words.js';
import {page, make, button} from './page.js';
import {linkOf} from './edits.js';

/** @typedef {{name: string, scenario: string, title: string, show: string}} MatrixColumn */
/** @typedef {{figures: string[], marks?: string, severity?: string, range: string, causes?: string[], seed: number}} MatrixCell */
/** @typedef {{system: string, machines: number, cells: (MatrixCell | null)[]}} MatrixRow */
/** @typedef {{title: string, setting: string[], columns: MatrixColumn[], rows: MatrixRow[], legend: string[], lesson: string}} Matrix */
/** @typedef {{broker: string, differs?: any[]}} RealRun */

/** @type {Record<string, string>} */
const MATRIX_UNITS = {downtime: msg('seconds down'), loss: msg('messages lost'), rate: msg('messages/s')};

/** @type {Record<string, number[]>} by how many rows and columns a key moves */
const MATRIX_MOVES = {ArrowUp: [-1, 0], ArrowDown: [1, 0], ArrowLeft: [0, -1], ArrowRight: [0, 1]};

/** @type {(real: RealRun) => string} */
const signRealRun = real => (real.differs ? '≠' : '✓');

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
 * Returns the range of a cell, its real run and its causes.
 * @param {MatrixCell} cell
 * @param {RealRun} [real]
 */
function explainCell(cell, real) {
  const texts = [sentenceOf(cell.range)];
  if (real?.differs) texts.push(say('≠ A real cluster (%s) differs in %s.', real.broker, list(real.differs.map(local))));
  else if (real) texts.push(say('✓ A real cluster (%s) agrees.', real.broker));
  return [...texts, ...(cell.causes || []).map(text => sentenceOf(text))].map(textContent => make('p', {textContent}));
}

/** @type {(command: string) => HTMLElement} */
const offerCommand = command => make('p', {className: 'related'}, say('In a terminal'), make('code', {textContent: command}));

/**
 * Returns what a rate has instead of a playback. That would be slow to compute, and would show the burst that the page cache
 * absorbs, where the cell has the rate that lasts.
 * @param {MatrixColumn} column
 * @param {string} system
 */
const offerRateReport = (column, system) => [
  make('p', {textContent: say('This run lasts less than a second, so there is nothing to watch. Its report explains the rate.')}),
  offerCommand(`mqsim run comparison --case ${column.name} --systems ${system}`),
];

/**
 * Returns the button of a cell. A mouse or the keyboard explains it on arrival, and a click plays it. A finger cannot hover,
 * so a tap only explains it, with a button that plays.
 * @param {MatrixCell} cell
 * @param {MatrixColumn} column
 * @param {string} system
 * @param {RealRun | undefined} real
 * @param {HTMLElement} panel
 */
function drawCell(cell, column, system, real, panel) {
  const figures = cell.figures.map((figure, i) => make('span', {}, !i && cell.marks ? make('b', {textContent: cell.marks + ' '}) : '', figure));
  const el = make('button', {className: cell.severity || ''}, ...figures, real ? make('i', {textContent: signRealRun(real)}) : '');
  el.dataset.cell = `${column.name}/${system}`;

  let tapped = false;
  const plays = column.show !== 'rate';
  const play = () => playCell(column, system, cell.seed);
  const select = () => {
    el.closest('table').querySelector('[aria-current]')?.removeAttribute('aria-current');
    el.ariaCurrent = 'true';
    const heading = make('h2', {textContent: say('%s, %s', system, column.name)});
    panel.replaceChildren(heading, ...explainCell(cell, real));
    if (!plays) panel.append(...offerRateReport(column, system));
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
 * Moves the focus with the arrow keys, past the cases that do not apply.
 * @param {KeyboardEvent} e
 */
function moveInMatrix(e) {
  const from = /** @type {Element} */ (e.target).closest('td');
  if (!MATRIX_MOVES[e.key] || !from || e.altKey || e.metaKey) return; // these go back in the browser's history
  e.preventDefault();

  const [down, right] = MATRIX_MOVES[e.key];
  const {rows} = from.closest('table');
  const reach = (/** @type {number} */ n) => rows[from.closest('tr').rowIndex + n * down]?.cells[from.cellIndex + n * right];
  let n = 1;
  while (reach(n) && !reach(n).querySelector('button')) n++;
  reach(n)?.querySelector('button').focus();
}

/**
 * Returns the unit of each run of columns, and below it their cases.
 * @param {MatrixColumn[]} columns
 */
function drawMatrixHead(columns) {
  /** @type {HTMLTableCellElement[]} */
  const units = [];
  columns.forEach((c, k) => {
    if (c.show === columns[k - 1]?.show) units.at(-1).colSpan++;
    else units.push(make('th', {}, make('span', {textContent: say(MATRIX_UNITS[c.show])})));
  });
  const cases = columns.map(c => make('th', {scope: 'col'}, c.name, make('small', {textContent: c.title.replace(/(\d) /g, '$1\u00a0')})));
  const corner = () => [make('td', {}), make('td', {})];
  return make('thead', {}, make('tr', {className: 'units'}, ...corner(), ...units), make('tr', {}, ...corner(), ...cases));
}

/**
 * @param {Matrix} matrix
 * @param {Record<string, RealRun>} checked by scenario and system
 */
function drawComparison({title, setting, columns, rows, legend, lesson}, checked) {
  const hint = say('Select a cell to see its range and causes, and to watch its run.');
  const panel = make('div', {className: 'cell-detail', ariaLive: 'polite', tabIndex: 0}, hint);
  const lines = rows.map(({system, machines, cells}) =>
    make(
      'tr',
      {},
      make('th', {scope: 'row'}, system, make('small', {textContent: say('%s machines', machines)})),
      make('td', {}, make('small', {textContent: say('writes')}), make('small', {textContent: say('reads')})),
      ...cells.map((cell, k) => make('td', {}, cell ? drawCell(cell, columns[k], system, checked[`${columns[k].scenario}/${system}`], panel) : '')),
    ),
  );
  const table = make('table', {onkeydown: moveInMatrix}, drawMatrixHead(columns), make('tbody', {}, ...lines));

  const signs = Object.values(checked).map(signRealRun);
  const real = [say('✓ agrees with a real cluster'), say('≠ a real cluster differs')].filter(text => signs.includes(text[0]));
  return [
    make('h1', {textContent: title}),
    make('p', {className: 'notation', textContent: setting.join(' ')}),
    make('div', {className: 'matrix'}, make('div', {}, table), panel),
    make('p', {className: 'notation'}, ...[...legend, ...real].map(textContent => make('span', {textContent}))),
    make('p', {textContent: lesson}),
    offerCommand('mqsim run comparison'),
  ];
}

/** Returns the element that gets the matrix once its file has arrived. */
export function loadComparison() {
  const el = make('section', {id: 'comparison'}, say('Loading'));
  fetch('comparison.json')
    .then(r => r.json())
    .then(stored => el.replaceChildren(...drawComparison(stored[languageNow()], stored.checked)))
    .catch(e => el.replaceChildren(say('The engine is not responding: %s', e.message)));
  return el;
}
