// free-compare.js: what a switch has changed, as a table of the facts in which two runs differ.
import {say, lasting} from './words.js';
import {make} from './page.js';
import {faultsOf} from './free-aim.js';
import {messageLetter} from './free-run.js';

/** @typedef {{request: any, run: import('./free-run.js').SmallRun}} Played */

/** Backoffs and the phases of timers move a wait by up to about this many seconds, whatever the switch does. */
const WAIT_NOISE = 2;

/** @type {(a: Played, b: Played) => boolean} */
export const waitsLonger = (a, b) => a.run.longestWait() > b.run.longestWait() + WAIT_NOISE;

/**
 * @param {Played} played
 * @param {Played} other
 * @returns {[title: string, values: string[]][]}
 */
function factsOf(played, other) {
  const {request, run} = played;
  const {fault, after} = faultsOf(request).at(-1);
  const {steps, messages} = run.sequence;
  const message = after?.message;

  /** @type {(kind: string, ...states: string[]) => string[]} */
  const cellsOf = (kind, ...states) =>
    run.hostsAfter(run.last)
      .flatMap(h => (h.kind === kind && h.rows[0].cells) || [])
      .filter(c => states.includes(c.state || ''))
      .map(c => messageLetter(c.message));
  const answeredOK = steps.flatMap(({request: r}) => (r?.detail.startsWith('SEND_OK') && !r.stuck ? r.messages.map(messageLetter) : []));
  const appends = steps.flatMap(s => s.effects || []).filter(e => e.kind === 'append');
  const writers = messages.flatMap((m, i) => (m.sent > fault.at && appends.find(e => e.messages.includes(i + 1))?.host) || []);
  const waited = (waitsLonger(played, other) || waitsLonger(other, played)) && run.longestWait();

  return [
    [say('Had %s at the fault', messageLetter(message)), message ? run.holdersOf(message, run.stepBefore(fault.at)) : []],
    run.result.model === 'rocketmq' ? ['SEND_OK', answeredOK] : [say('Acknowledged'), cellsOf('producer', 'acked')],
    [say('Takes later sends'), [...new Set(writers)]],
    [say('Longest wait'), waited ? [lasting(waited)] : []],
    [say('Processed'), cellsOf('consumer', '', 'duplicate')],
    [say('Lost'), run.lost().map(messageLetter)],
  ];
}

/**
 * @param {Played[]} pair the runs before and after a switch
 * @param {string[]} settings the position of the switch in each
 */
export function comparisonOf(pair, settings) {
  const [before, now] = pair.map((played, i) => factsOf(played, pair[1 - i]));
  const differs = (/** @type {unknown} */ _, /** @type {number} */ i) => String(before[i][1]) !== String(now[i][1]);
  if (!now.some(differs)) return make('p', {textContent: say('The same messages are acknowledged, processed and lost as with %s.', settings[0])});

  const titles = now.filter(differs).map(([textContent]) => make('th', {scope: 'col', textContent}));
  const rows = [before, now].map((facts, i) => {
    const cells = facts.filter(differs).map(([, values]) => make('td', {textContent: values.join(', ') || say('none')}));
    return make('tr', {}, make('th', {scope: 'row', textContent: settings[i]}), ...cells);
  });
  return make('table', {}, make('tr', {}, make('td', {}), ...titles), ...rows);
}
