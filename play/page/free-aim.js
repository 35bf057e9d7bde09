// free-aim.js: ties a fault to a step of a message, and finds that step again in a run with other settings.
// The engine knows only times, so the YAML of a run repeats it. An edit carries its marks beside the fault.

/** @import {Sequence, SequenceStep} from './sequence-cards.js' */
/**
 * @typedef {object} Mark names a step by what happens in it
 * @property {string} kind of its request or effect
 * @property {number} [message]
 * @property {string} [host] where the request arrives, or the effect happens
 * @property {number} [skip] how many such steps precede it
 * @property {number} [delay] s from the step to the fault
 */
/** @typedef {{system: string, fault: any, after?: Mark, until?: Mark, missed?: boolean}} FaultEdit missed: this run lacks a marked step */

/** A step includes the effects of the next 2 ms, and the time of a fault is rounded to 1 ms. */
const SETTLE_DELAY = 0.003;

/** @type {(t: number) => number} */
const toMillis = t => Math.round(t * 1000) / 1000;

/** @type {(request: any) => FaultEdit[]} */
export const faultsOf = request => request.edits.filter((/** @type {any} */ e) => e.fault);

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
 * Returns the indexes of the steps that a mark names. If its host has none, another host of that kind stands in.
 * @param {Sequence} sequence
 * @param {Mark} mark
 */
export function stepsMarked({steps, hosts}, {kind, message, host}) {
  const kindOf = (/** @type {string} */ name) => hosts.find(h => h.name === name)?.kind;
  /** @type {(fits: (host: string) => boolean) => number[]} */
  const find = fits => steps.flatMap((s, i) => (marksOf(s).some(m => m.kind === kind && m.message === message && fits(m.host)) ? [i] : []));
  const exact = find(name => name === host);
  return exact.length ? exact : find(name => kindOf(name) === kindOf(host));
}

/**
 * Returns the moment just after a step, as a time and as a mark. A wait counts from the step before it.
 * @param {Sequence} sequence
 * @param {number} index -1 for the state before the first step, which has no mark
 * @returns {{at: number, mark?: Mark}}
 */
export function momentAfter(sequence, index) {
  const {steps, from} = sequence;
  if (index < 0) return {at: toMillis(from + SETTLE_DELAY)};

  const base = marksOf(steps[index])[0].kind === 'wait' ? index - 1 : index;
  const [mark] = marksOf(steps[base]);
  const delay = toMillis(steps[index].t - steps[base].t + SETTLE_DELAY);
  return {at: toMillis(steps[base].t + delay), mark: {...mark, skip: stepsMarked(sequence, mark).indexOf(base), delay}};
}

/** @type {(edit: FaultEdit, at: number, until?: Mark) => FaultEdit} */
export const endedAt = (edit, at, until) => ({...edit, until, fault: {...edit.fault, for: Math.max(SETTLE_DELAY, toMillis(at - edit.fault.at))}});

/** @type {(edit: FaultEdit) => FaultEdit} */
const unended = edit => ({...edit, until: undefined, fault: {...edit.fault, for: undefined}});

/** @type {(edits: any[], t: number) => any[]} Drops what was done after a time: a change of the past removes the steps that it was aimed at. */
export const editsUpTo = (edits, t) => edits.filter(e => !(e.fault?.at > t)).map(e => (e.fault?.for && e.fault.at + e.fault.for > t ? unended(e) : e));

/**
 * Moves the start and the end of each fault to its step. Each is looked up in a run that has only the earlier ones, because those
 * decide when the step comes. Where that run lacks the step, as one with acks=0 lacks acknowledgements, the time stays.
 * @param {any} request
 * @param {(request: any) => Promise<{sequence: Sequence, loadEnd: number}>} simulate
 */
export async function aimAgain(request, simulate) {
  const settings = request.edits.filter((/** @type {any} */ e) => !e.fault);
  const edges = faultsOf(request).flatMap(edit => [
    {edit, at: edit.fault.at, mark: edit.after},
    ...(edit.fault.for ? [{edit, at: edit.fault.at + edit.fault.for, mark: edit.until}] : []),
  ]);

  /** @type {Map<FaultEdit, FaultEdit>} */
  const aimed = new Map();
  const soFar = () => ({...request, edits: [...settings, ...aimed.values()]});
  for (const {edit, at, mark} of edges.sort((a, b) => a.at - b.at)) {
    const {sequence, loadEnd} = await simulate(soFar());
    const step = mark && sequence.steps[stepsMarked(sequence, mark)[mark.skip]];
    const found = !!step && step.t + mark.delay < loadEnd;
    const time = found ? toMillis(step.t + mark.delay) : at;

    const begun = aimed.get(edit);
    const moved = begun ? endedAt(begun, time, mark) : unended({...edit, fault: {...edit.fault, at: time}});
    aimed.set(edit, {...moved, missed: begun?.missed || (!!mark && !found)});
  }
  return soFar();
}
