// free-steps.js: turns the recorded steps of a small cluster into those that free play shows, and reads them.
import {say, plural} from './words.js';

/** @import {Sequence, SequenceStep, SequenceHost} from './sequence-cards.js' */
/** @typedef {{host: string, role: string, of: string, row: string}} Leadership Its row is empty for a role of the whole host. */

const SHORTEST_WAIT = 1; // s between two steps from which the time gets a step of its own
const REST_DELAY = 0.5; // s from the last change until the cluster counts as settled

/** @type {(sentences: string[]) => string} */
export const paragraph = sentences => sentences.filter(Boolean).reduce((a, b) => (a ? say('%s %s', a, b) : b), '');

/** @type {(number: number) => string} */
export const messageLetter = number => String.fromCharCode(64 + number);

/** @type {(numbers: number[]) => string} */
export const nameMessages = numbers => plural(numbers.length, 'message %[1]s', 'messages %[1]s', numbers.map(messageLetter).join(', '));

/** @type {(step: SequenceStep | undefined, kind: string) => boolean} */
export const hasEffect = (step, kind) => !!step?.effects?.some(e => e.kind === kind);

/** @type {(spans: any[], from?: number, to?: number) => any} Returns the span that covers most of a period, if any covers a part. */
export function longestWithin(spans, from = 0, to = Infinity) {
  const share = (/** @type {any} */ s) => Math.min(to, s.to) - Math.max(from, s.from);
  return spans.filter(s => share(s) > SHORTEST_WAIT / 2).sort((a, b) => share(b) - share(a))[0];
}

/** @type {(hosts: SequenceHost[], steps: SequenceStep[]) => SequenceHost[]} */
export const applySteps = (hosts, steps) => [...new Map([...hosts, ...steps.flatMap(s => s.hosts || [])].map(h => [h.name, h])).values()];

/**
 * Returns the steps up to the time at which the cluster has settled, and a last one with its state and the outcomes. Requests
 * that only repeat until the run ends, such as votes without a majority, do not keep it from settling.
 * @param {SequenceStep[]} recorded
 * @param {number} since the time before which it cannot have settled
 */
export function cutAtRest(recorded, since) {
  const end = recorded.findIndex(s => hasEffect(s, 'rest'));
  const steps = recorded.slice(0, end);
  const endless = hasEffect(steps.at(-1), 'folded') && steps.at(-1).t > recorded[end].t;
  const kept = endless ? steps.slice(0, -1) : steps;

  const t = Math.max(since, recorded[end].t, kept.at(-1)?.t ?? 0) + REST_DELAY;
  const effects = [{kind: 'rest', text: null}, ...(recorded[end + 1]?.effects ?? [])];
  return [...kept, {t, effects, hosts: applySteps([], recorded.slice(kept.length))}];
}

/**
 * Returns the steps from an action on. They begin with every host's state, and include the requests that the action stopped on their way.
 * @param {Sequence} recorded
 * @param {SequenceStep[]} shown the steps before the action
 * @param {number} at
 */
export function takeStepsFrom({hosts, steps}, shown, at) {
  const before = steps.filter(s => s.t < at);
  const [first, ...rest] = steps.filter(s => s.t >= at);
  const stopped = before.filter(s => s.request?.stuck && !shown.some(o => o.request?.stuck && o.request.sent === s.request.sent));

  const late = stopped.map(({request}) => ({t: first.t, request}));
  const opener = {...first, hosts: applySteps(hosts, [...before, first])};
  return rest.length ? [opener, ...late, ...rest] : [opener];
}

/**
 * Adds a step for each of some events of a run's timeline.
 * @param {SequenceStep[]} steps
 * @param {{t: number, host?: string, text: any}[]} events
 * @returns {SequenceStep[]}
 */
export function withEvents(steps, events) {
  const added = events.map(({t, host, text}) => ({t, effects: [{kind: 'event', host, text}]}));
  return [...added, ...steps].sort((a, b) => a.t - b.t);
}

/**
 * Leaves out the polls that change nothing, and adds a step for each wait.
 * @param {SequenceStep[]} shown the steps that come first
 * @param {SequenceStep[]} recorded
 * @param {number} at the time of the action between them
 */
export function withWaits(shown, recorded, at) {
  const steps = [...shown];
  const changed = [];
  for (const step of recorded) {
    changed.push(...(step.hosts || []));
    if (step.request?.kind === 'fetch' && !step.request.messages && !step.effects) continue;

    const since = steps.length ? Math.max(at, steps.at(-1).t) : Infinity;
    if (step.t - since > SHORTEST_WAIT) steps.push({t: since + SHORTEST_WAIT / 2, effects: [{kind: 'wait', text: null}]});
    steps.push({...step, hosts: changed.splice(0)});
  }
  return steps;
}

/** @type {(host: SequenceHost, message: number) => import('./sequence-cards.js').SequenceCell | undefined} */
export const cellOn = (host, message) => host.rows?.flatMap(r => r.cells || []).find(c => c.message === message);

/** @type {(hosts: SequenceHost[], message: number) => boolean} */
export const isProcessed = (hosts, message) => hosts.some(h => h.kind === 'consumer' && cellOn(h, message) && cellOn(h, message).state !== 'waiting');

/** @type {(effect: import('./sequence-cards.js').SequenceEffect) => boolean} Reports whether a consumer changes what it reads. */
export const reassigns = effect => effect.kind === 'fact' && effect.row === 'processed';

/**
 * Returns who leads what among the running hosts: a partition, a queue, a broker group or the cluster.
 * @param {SequenceHost[]} hosts
 * @returns {Leadership[]}
 */
export function listLeaderships(hosts) {
  const running = hosts.filter(h => !h.status);
  const roles = running.flatMap(({name: host, role = '', rows = []}) => [
    {host, role, of: role === 'master' ? host.replace(/-\d+$/, '') : 'cluster', row: ''},
    ...rows.map(r => ({host, role: r.role ?? '', of: r.name, row: r.name})),
  ]);
  return roles.filter(r => /leader|master|controller/.test(r.role));
}

/** @type {(hosts: SequenceHost[]) => string[]} Returns the running consumers to which nothing is assigned. */
export const listIdleConsumers = hosts => hosts.filter(h => h.kind === 'consumer' && !h.status && h.rows[0].facts?.[0].value === '').map(h => h.name);
