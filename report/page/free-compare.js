// free-compare.js: what a switch has changed, as a table of the facts in which two runs differ.
import {say, lasting} from './words.js';
import {make} from './page.js';
import {isFault} from './free-actions.js';
import {listLost} from './free-verdict.js';
import {messageLetter, hasEffect, reassigns, listIdleConsumers, listLeaderships} from './free-steps.js';

/** @import {SmallRun} from './free-run.js' */

/** Backoffs and the phases of timers move a failover by up to about this many seconds, whatever the switch does. */
const WAIT_NOISE = 2;

/**
 * Returns the time from a fault until another host leads in place of the one that it hit; 0 if none does.
 * @param {SmallRun} run
 * @param {{host: string, at: number}} fault
 * @param {boolean} ofCluster times the controller instead of the leader of a partition, a queue or a broker group
 */
function timeFailover(run, {host, at}, ofCluster) {
  const led = listLeaderships(run.hostsAfter(run.stepBefore(at))).filter(l => l.host === host && (l.of === 'cluster') === ofCluster);
  const succeeds = (/** @type {number} */ i) => listLeaderships(run.hostsAfter(i)).some(l => l.host !== host && led.some(o => o.of === l.of));
  const step = run.sequence.steps.find((s, i) => s.t > at && hasEffect(s, 'role') && succeeds(i));
  return step ? step.t - at : 0;
}

/**
 * Words the time of a failover together with the clients' wait, if that is longer. A RocketMQ client keeps its
 * route until its own next poll, also if no message shows that. The picture has only the consumer's.
 * @param {SmallRun} run
 * @param {number} at the time of the fault
 * @param {number} failover
 */
function describeFailover(run, at, failover) {
  const rerouted = run.result.model === 'rocketmq' && run.sequence.steps.find(s => s.t > at && s.effects?.some(reassigns));
  if (rerouted && rerouted.t > at + failover) return say('%s (consumer switches in %s)', lasting(failover), lasting(rerouted.t - at));

  const overlaps = (/** @type {any} */ i) => ['down', 'degraded'].includes(i.kind) && i.to > at && i.from < at + failover;
  const waits = (run.result.incidents || []).filter(overlaps).map((/** @type {any} */ i) => Math.min(i.to, run.restTime) - Math.max(i.from, at));
  const wait = Math.max(0, ...waits);
  return wait > failover && lasting(wait) !== lasting(failover) ? say('%s (clients wait %s)', lasting(failover), lasting(wait)) : lasting(failover);
}

/**
 * @param {SmallRun} run
 * @param {SmallRun} other
 * @returns {[title: string, values: string[]][]}
 */
function factsOf(run, other) {
  const [fault, otherFault] = [run, other].map(r => r.actions.findLast(isFault) ?? {host: '', at: 0, after: undefined});
  const {steps, messages} = run.sequence;
  const message = fault.after?.message;

  /** @type {(kind: string, ...states: string[]) => string[]} */
  const cellsOf = (kind, ...states) =>
    run.hostsAfter(run.last)
      .flatMap(h => (h.kind === kind && h.rows[0].cells) || [])
      .filter(c => states.includes(c.state || ''))
      .map(c => messageLetter(c.message))
      .sort();
  const [election, failover] = [true, false].map(ofCluster => {
    const [own, others] = [timeFailover(run, fault, ofCluster), timeFailover(other, otherFault, ofCluster)];
    const differs = !own !== !others || Math.abs(own - others) > WAIT_NOISE;
    return differs ? own : 0;
  });
  const appends = steps.flatMap(s => s.effects || []).filter(e => e.kind === 'append');
  const writers = messages.flatMap((m, i) => (m.sent > fault.at && appends.find(e => e.messages.includes(i + 1))?.host) || []);

  return [
    [say('Had %s at the fault', messageLetter(message)), message ? run.holdersOf(message, run.stepBefore(fault.at)) : []],
    [say('Idle before the fault'), listIdleConsumers(run.hostsAfter(run.stepBefore(fault.at)))],
    [say('New controller after'), election ? [lasting(election)] : []],
    [say('New leader after'), failover ? [describeFailover(run, fault.at, failover)] : []],
    [run.result.model === 'rocketmq' ? 'SEND_OK' : say('Acknowledged'), cellsOf('producer', 'acked')],
    [say('Stores later messages'), [...new Set(writers)]],
    [say('Processed'), cellsOf('consumer', '', 'duplicate')],
    [say('Lost'), listLost(run.verdict.findings).map(messageLetter)],
  ];
}

/** @type {(setting: string) => string} Keeps the first word of a name that is too long for a row. The line above the headline has all of it. */
const shortenSetting = setting => setting.replace(/\.[\w.]{20,}=/, '=');

/**
 * @param {SmallRun[]} pair the runs before and after a switch
 * @param {string[]} settings the position of the switch in each
 */
export function comparisonOf(pair, settings) {
  const [before, now] = pair.map((run, i) => factsOf(run, pair[1 - i]));
  const differs = (/** @type {unknown} */ _, /** @type {number} */ i) => String(before[i][1]) !== String(now[i][1]);
  if (!now.some(differs)) return make('p', {textContent: say('The same messages are acknowledged, processed and lost as with %s.', settings[0])});

  const titles = now.filter(differs).map(([textContent]) => make('th', {scope: 'col', textContent}));
  const rows = [before, now].map((facts, i) => {
    const cells = facts.filter(differs).map(([, values]) => make('td', {textContent: values.join(', ') || say('none')}));
    return make('tr', {}, make('th', {scope: 'row', textContent: shortenSetting(settings[i])}), ...cells);
  });
  return make('table', {}, make('tr', {}, make('td', {}), ...titles), ...rows);
}
