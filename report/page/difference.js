// difference.js: what a change of a scenario did to its results. The engine has measured each figure, as it does for a report.
import {say, msg, count, fixed, lasting} from './words.js';

/** @import {Run} from './run.js' */

const MOST_DIFFERENCES = 4;

/** @type {(kind: string) => (run: Run) => string} */
const harmFigure = kind => run => count(run.harms.counts[kind] ?? 0);

/** @param {Run} run */
function deliveryRate({result}) {
  const rate = result.metrics.delivered_rate ?? 0;
  return rate < 10 ? String(Number(rate.toPrecision(2))) : count(rate);
}

/** @param {Run} run */
function medianLatency({result}) {
  if (typeof result.metrics.p50 !== 'number') return undefined; // no message was acknowledged
  const ms = 1000 * result.metrics.p50;
  return ms < 10 ? fixed(ms, ms < 1 ? 2 : 1) + ' ms' : lasting(ms / 1000);
}

/** @type {[name: string, figure: (run: Run) => string | undefined][]} The most important first. */
const FIGURES = [
  [msg('lost messages'), harmFigure('lost')],
  [msg('expired or deleted messages'), harmFigure('expired')],
  [msg('skipped messages'), harmFigure('skipped')],
  [msg('corrupted messages'), harmFigure('corrupted')],
  [msg('messages delivered although rejected'), harmFigure('phantom')],
  [msg('write downtime'), run => run.wordDowntime('write')],
  [msg('read downtime'), run => run.wordDowntime('read')],
  [msg('messages lost after delivery'), harmFigure('discarded')],
  [msg('failed sends'), harmFigure('failed')],
  [msg('unread messages'), harmFigure('waiting')],
  [msg('duplicates'), harmFigure('duplicate')],
  [msg('messages out of order'), harmFigure('reordered')],
  [msg('weak acks'), harmFigure('weak')],
  [msg('deliveries per second'), deliveryRate],
  [msg('median latency'), medianLatency],
];

/**
 * Returns the most important figures that changed. If none did, it says whether the runs are identical.
 * Like a report, it has no figures for an invalid run.
 * @param {Run[]} before
 * @param {Run[]} after
 * @returns {string[]}
 */
export function differences(before, after) {
  const invalid = after.map(run => run.invalidity).filter(Boolean);
  const pairs = after.map(run => [before.find(r => r.name === run.name), run]).filter(pair => pair.every(run => run && !run.invalidity));
  const changed = FIGURES.flatMap(([name, figure]) =>
    pairs
      .filter(([old, run]) => figure(old) && figure(run) && figure(old) !== figure(run))
      .map(([old, run]) => say('%s: %s', run.title, `${say(name)} ${figure(old)} → ${figure(run)}`)),
  );

  const told = [...invalid, ...changed].slice(0, MOST_DIFFERENCES);
  if (told.length || pairs.length < after.length) return told;
  return pairs.every(([old, run]) => old.result.trace_hash === run.result.trace_hash)
    ? [say('Nothing changed: the run is identical.')]
    : [say('The run differs, but losses, failures, duplicates, order, downtime and median latency are the same.')];
}
