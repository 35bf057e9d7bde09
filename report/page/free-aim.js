// free-aim.js: ties an action to a step of a message, and finds that step again in a run with other switches.
// The engine knows only times, so the YAML of a run repeats it.

/** @import {SequenceStep} from './sequence-cards.js' */
/** @import {SmallRun} from './free-run.js' */
/**
 * @typedef {object} Mark names a step by what happens in it
 * @property {string} kind of its request or effect
 * @property {number} [message]
 * @property {string} [host] where the request arrives, or the effect happens
 * @property {number} [skip] how many such steps lie between the previous action and it
 * @property {number} [delay] s from the step to the action
 */
/**
 * @typedef {object} Aim is the moment of an action. A switch changes only `at`, so the order of switches cannot matter.
 * @property {number} at
 * @property {Mark} [after] the step that it follows
 * @property {number} gap s since the previous action, for a run that lacks that step
 */

/** A step includes the effects of the next 2 ms, and the time of an action is rounded to 1 ms. */
const SETTLE_DELAY = 0.003;

/** @type {(t: number) => number} */
const toMillis = t => Math.round(t * 1000) / 1000;

/**
 * Returns all that happens in a step. A rejection takes the place of an acknowledgement.
 * @param {SequenceStep} step
 * @returns {Mark[]}
 */
export function marksOf({request: r, effects = []}) {
  const arrivals = r ? [{kind: r.stuck ? 'stuck' : r.kind === 'reject' ? 'ack' : r.kind, host: r.to, messages: r.messages}] : [];
  return [...arrivals, ...effects].flatMap(({kind, host, messages = [0]}) => messages.map(message => ({kind, message, host})));
}

/**
 * Returns the indexes of the steps from a time on that a mark names. If its host has none, another host of that kind stands in.
 * @param {SmallRun} run
 * @param {Mark} mark
 * @param {number} since
 */
function stepsMarked({sequence: {steps, hosts}}, {kind, message = 0, host}, since) {
  const kindOf = (/** @type {string} */ name) => hosts.find(h => h.name === name)?.kind;
  /** @type {(fits: (host: string) => boolean) => number[]} */
  const find = fits => steps.flatMap((s, i) => (s.t >= since && marksOf(s).some(m => m.kind === kind && m.message === message && fits(m.host)) ? [i] : []));
  const exact = find(name => name === host);
  return exact.length ? exact : find(name => kindOf(name) === kindOf(host));
}

/**
 * Returns the index of the step after a run's last action that a mark names. A producer with acks=0 gets no acknowledgement, and
 * is done when the leader appends the message.
 * @param {SmallRun} run
 * @param {Mark} mark
 * @returns {number | undefined}
 */
export function findStep(run, mark) {
  const found = stepsMarked(run, mark, run.since);
  const stored = run.sequence.steps.findIndex(s => marksOf(s).some(m => m.kind === 'append' && m.message === mark.message));
  const unanswered = mark.kind === 'ack' && !found.length && run.sequence.steps[stored]?.t >= run.since;
  return unanswered ? stored : found[mark.skip ?? 0];
}

/**
 * Returns the moment just after a step. A wait counts from the step before it.
 * @param {SmallRun} run
 * @param {number} index -1 for the state before the first step, which has no mark
 * @returns {Aim}
 */
export function aimAfter(run, index) {
  const {steps} = run.sequence;
  const at = toMillis((steps[index]?.t ?? 0) + SETTLE_DELAY);
  const since = run.actions.findLast(a => a.at < at)?.at ?? 0;
  const gap = toMillis(at - since);

  const base = steps[index] && marksOf(steps[index])[0].kind === 'wait' ? index - 1 : index;
  if (base < 0) return {at, gap};

  const [mark] = marksOf(steps[base]);
  return {at, gap, after: {...mark, skip: stepsMarked(run, mark, since).indexOf(base), delay: toMillis(at - steps[base].t)}};
}

/**
 * Finds the moment of an action in a run that has only the earlier ones, because those decide when its step comes.
 * @param {SmallRun} run
 * @param {Aim} aim
 * @returns {{at: number, index: number, missed: boolean}} index is the last step before it
 */
export function aimAgain(run, {after, gap}) {
  const step = after && run.sequence.steps[findStep(run, after)];
  const at = toMillis(step ? step.t + after.delay : run.since + gap);
  return {at, index: run.stepBefore(at), missed: !!after && !step};
}
