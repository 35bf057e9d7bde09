// difference.js: what a change of a scenario did to its results. The engine has measured each figure, as it does for a report.
import {say, msg, count, fixed, lasting} from './words.js';

/** @import {Run} from './run.js' */

const MOST_DIFFERENCES = 4;

/** @type {(key: string) => (run: Run) => string | undefined} */
const tableFigure = key => run => run.findCell(key)?.value;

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
  [msg('lost messages'), tableFigure('lost')],
  [msg('expired or deleted messages'), tableFigure('expired')],
  [msg('skipped messages'), tableFigure('skipped')],
  [msg('corrupted messages'), tableFigure('corrupted')],
  [msg('messages delivered although rejected'), tableFigure('phantom')],
  [msg('write downtime'), tableFigure('write_downtime')],
  [msg('read downtime'), tableFigure('read_downtime')],
  [msg('messages lost after delivery'), tableFigure('discarded')],
  [msg('failed sends'), tableFigure('failed_sends')],
  [msg('unread messages'), tableFigure('waiting')],
  [msg('duplicates'), tableFigure('duplicates')],
  [msg('messages out of order'), tableFigure('reordered')],
  [msg('weak acks'), tableFigure('weak_acks')],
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
