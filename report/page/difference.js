// difference.js: what a change of a scenario did to its results.
import {say, msg, count, lasting} from './words.js';

/** @import {Run} from './run.js' */

/** @type {(kind: string) => (run: Run) => number} */
const harmTotal = kind => run => run.harms.totals[kind] || 0;

/** @type {(name: string) => (run: Run) => number} */
const metricOf = name => run => run.result.metrics[name] || 0;

/** @type {(seconds: number) => string} */
const latency = s => (s < 0.01 ? (s * 1000).toFixed(2) + ' ms' : lasting(s));

/** @type {[name: string, value: (run: Run) => number, format: (n: number) => string][]} The most important first. */
const FIGURES = [
  [msg('lost messages'), harmTotal('lost'), count],
  [msg('skipped messages'), harmTotal('skipped'), count],
  [msg('corrupted messages'), harmTotal('corrupted'), count],
  [msg('write downtime'), run => run.downtime.writes, lasting],
  [msg('read downtime'), run => run.downtime.reads, lasting],
  [msg('failed sends'), harmTotal('failed'), count],
  [msg('duplicates'), harmTotal('duplicate'), count],
  [msg('messages out of order'), harmTotal('reordered'), count],
  [msg('weak acks'), harmTotal('weak'), count],
  [msg('deliveries per second'), metricOf('delivered_rate'), count],
  [msg('median latency'), metricOf('p50'), latency],
];

/**
 * Returns the four most important figures that changed. If none did, it says whether the runs are identical.
 * @param {Run[]} before
 * @param {Run[]} after
 * @returns {string[]}
 */
export function differences(before, after) {
  const pairs = after.map(run => [before.find(r => r.name === run.name), run]).filter(([old]) => old);
  const changed = FIGURES.flatMap(([name, value, format]) =>
    pairs
      .filter(([old, run]) => format(value(old)) !== format(value(run)))
      .map(([old, run]) => say('%s: %s', run.title, `${say(name)} ${format(value(old))} → ${format(value(run))}`)),
  );
  if (changed.length || !pairs.length) return changed.slice(0, 4);
  return pairs.every(([old, run]) => old.result.trace_hash === run.result.trace_hash)
    ? [say('Nothing changed: the run is identical.')]
    : [say('The run differs, but losses, failures, duplicates, order, downtime and median latency are the same.')];
}
