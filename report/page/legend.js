// legend.js: explains the colours and patterns that the diagrams show at the moment.
import {say, msg, plural, languageNow} from './words.js';
import {page, $, make} from './page.js';

/** @import {Run} from './run.js' */

/** @type {[swatch: string, meaning: string, selector: string][]} */
const LEGEND = [
  ['lead', msg('messages on the leader'), '.held.t-lead:not(.deleted)'],
  ['copy', msg('on a replica'), '.held.t-copy:not(.deleted)'],
  ['read', msg('consumed and deleted'), '.held.consumed'],
  ['segments', msg('segment files'), '.segments'],
  ['read', msg('deleted segments'), '.held.deleted:not(.consumed)'],
  ['disk', msg('on disk'), '.ground'],
  ['open', msg('not yet committed'), '.open'],
  ['miss', msg('not yet received'), '.miss'],
  ['fork', msg('diverging logs'), '.fork'],
  ['removed', msg('truncated'), '.removed'],
  ['lost', msg('acknowledged but lost'), '.h-lost'],
  ['failed', msg('failed sends'), '.h-failed'],
  ['duplicate', msg('duplicates'), '.h-duplicate'],
  ['lag', msg('consumer lag'), '.h-lag'],
];

/** @param {Run[]} runs */
export function showLegend(runs) {
  const drawn = page.asking ? [] : LEGEND.filter(([, , selector]) => $('rooms').querySelector(selector) || $('track').querySelector(selector));
  const omitted = Math.max(...runs.map(r => r.streamsOmitted));
  const key = [languageNow(), omitted, ...drawn].join();
  if (key === $('key').dataset.key) return;
  $('key').dataset.key = key;
  const items = drawn.map(([swatch, meaning]) => make('span', {}, make('i', {className: 'k-' + swatch}), say(meaning)));
  $('key').replaceChildren(...items, omitted ? plural(omitted, '%s more partition is not shown', '%s more partitions are not shown', omitted) : '');
}
