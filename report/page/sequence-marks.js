// sequence-marks.js: the mark that a message's outcome gives it in the picture.

/** @import {SequenceStep} from './sequence-cards.js' */

/** @type {Record<string, string>} The look that an outcome gives a message in place of its tick. A lost one has it on every host. */
const OUTCOME_STATES = {lost: 'lost', erased: 'lost', skipped: 'lost', stranded: 'unread', unread: 'unread', repeated: 'duplicate', reordered: 'reordered'};

/**
 * Returns the look of each harmed message after some steps: that of the last outcome that they tell. Being processed ends a wait.
 * @param {SequenceStep[]} steps
 * @returns {Map<number, string>}
 */
export function findMarks(steps) {
  const marks = new Map();
  for (const {kind, host, messages = []} of steps.flatMap(s => s.effects || [])) {
    if (kind === 'rest') marks.clear();
    for (const m of messages) {
      if (kind === 'process' && marks.get(m) !== 'duplicate') marks.delete(m);
      if (!host && OUTCOME_STATES[kind] && !marks.has(m)) marks.set(m, OUTCOME_STATES[kind]); // the worst comes first
    }
  }
  return marks;
}

/** @type {(state: string, mark?: string) => string} Returns the look of a cell, given the mark of its message. */
export const chooseLook = (state, mark) => ((mark === 'lost' && state !== 'failed') || (mark && ['acked', 'sent'].includes(state)) ? mark : state);
