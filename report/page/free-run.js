// free-run.js: the run of a small cluster as free play tells it: its steps, with the waits between them and a rest wherever it has settled.
import {say, msg, list, languageNow} from './words.js';
import {actionsOf, performed} from './free-actions.js';
import {messageLetter, hasEffect, cellOn, applySteps, cutAtRest, takeStepsFrom, withEvents, withWaits} from './free-steps.js';
import {describeStep, describeWait, passesRing} from './free-sentences.js';
import {judgeRest} from './free-verdict.js';

/** @import {Sequence, SequenceHost} from './sequence-cards.js' */
/** @import {Verdict} from './free-verdict.js' */

/** The kinds of events in a run's timeline that the picture does not show, and for which the cluster may wait. */
const UNSEEN_EVENTS = ['noticed', 'in-sync', 'failure'];

/** @type {(hosts: SequenceHost[]) => string | undefined} */
const isrAmong = hosts => hosts.flatMap(h => h.rows || []).flatMap(r => r.facts || []).find(f => f.name === 'ISR')?.value;

export class SmallRun {
  /**
   * @param {any} request of the page
   * @param {any} answer of the engine
   * @param {SmallRun} [earlier] the run without the last action. Its steps before that action stay as the learner has seen them.
   */
  constructor(request, answer, earlier) {
    this.request = request;
    this.answer = answer;
    this.result = answer.results.results[0];
    /** @type {number} */
    this.loadEnd = this.result.window[1];
    this.actions = performed(actionsOf(this));
    /** the time of the last action */
    this.since = this.actions.at(-1)?.at ?? 0;

    const [recorded] = this.result.picture.sequences;
    /** @type {any[]} */
    this.unseen = this.result.picture.moments.filter((/** @type {any} */ m) => UNSEEN_EVENTS.includes(m.kind) && m.t < this.loadEnd);
    const settled = cutAtRest(recorded.steps, Math.max(this.since, ...this.unseen.map(m => m.t)));
    const own = withEvents(settled, this.unseen.filter(m => m.kind === 'failure'));

    const shown = earlier?.sequence.steps.filter(s => s.t < this.since) ?? [];
    if (hasEffect(shown.at(-1), 'wait')) shown.pop(); // the action has cut it short
    const steps = earlier ? withWaits(shown, takeStepsFrom({...recorded, steps: own}, shown, this.since), this.since) : withWaits([], own, 0);

    /** @type {Sequence} Its last step is a rest. */
    this.sequence = {...recorded, from: 0, steps};
    this.last = steps.length - 1;
    this.restTime = steps[this.last].t;
    /** @type {SmallRun | undefined} */
    this.earlier = earlier;
    /** the outcomes of the messages with their causes, as the engine has recorded them */
    this.outcomes = [...steps[this.last].effects];
    /** @type {Record<string, Verdict>} by language */
    this.verdicts = {};

    // The marks of the messages follow the verdict, which knows that a repair may undo an outcome, and that no log has a message.
    const marks = this.verdict.findings.filter(f => ['stranded', 'erased'].includes(f.kind)).map(({kind, messages}) => ({kind, messages, text: ''}));
    steps[this.last].effects.splice(1, 0, ...marks);
  }

  /** Returns the verdict at the last step, in the present language. */
  get verdict() {
    return (this.verdicts[languageNow()] ??= judgeRest(this));
  }

  /** @type {(index: number) => SmallRun} Returns the run in which the learner first saw a step. */
  findOwner = index => (this.earlier?.sequence.steps[index] === this.sequence.steps[index] ? this.earlier.findOwner(index) : this);

  /** Returns the run that ends with the rest before the last one, if there is one. */
  previousRest() {
    const index = this.sequence.steps.findLastIndex((s, i) => i < this.last && hasEffect(s, 'rest'));
    return index < 0 ? undefined : this.findOwner(index);
  }

  /** @type {(index: number) => SequenceHost[]} */
  hostsAfter = index => applySteps(this.sequence.hosts, this.sequence.steps.slice(0, index + 1));

  /** @type {(message: number, index: number) => string[]} Returns the servers that have a message after a step. */
  holdersOf = (message, index) => this.hostsAfter(index).filter(h => h.kind === 'server' && cellOn(h, message)).map(h => h.name);

  /** @type {(t: number) => number} Returns the last step before a time. */
  stepBefore = t => this.sequence.steps.findLastIndex(s => s.t < t);

  /**
   * Returns a step's sentence, and its details.
   * @param {number} index
   * @returns {[string, string]}
   */
  describe(index) {
    const {steps} = this.sequence;
    if (index < 0) return [say('Before the first request.'), ''];
    if (this.findOwner(index) !== this) return this.findOwner(index).describe(index);
    if (hasEffect(steps[index], 'rest')) return [this.verdict.head, this.verdict.detail];
    return hasEffect(steps[index], 'wait') ? [describeWait(this, index), ''] : describeStep(this, index);
  }

  /**
   * Says which servers have a message after a step, and who has left the ISR.
   * @param {number} index
   * @param {number} message
   */
  describeReplicas(index, message) {
    const hosts = this.hostsAfter(index);
    const holders = this.holdersOf(message, index);
    const acked = hosts.some(h => cellOn(h, message)?.state === 'acked');
    const [before, isr] = [this.sequence.hosts, hosts].map(isrAmong);

    if (hosts.some(h => h.kind === 'consumer' && cellOn(h, message) && !cellOn(h, message).state))
      return say('Message %s has been processed.', messageLetter(message));
    if (isr && isr !== before) return say('The ISR has shrunk from [%s] to [%s].', before, isr);
    if (this.sequence.steps.slice(0, index).some(passesRing))
      return say('Message %s has gone around the ring of %s.', messageLetter(message), list(holders));
    if (holders.length !== 1) return holders.length ? say('Message %s is on %s.', messageLetter(message), list(holders)) : '';
    return say(acked ? msg('Message %s is acknowledged, but only %s has it.') : msg('Message %s is only on %s.'), messageLetter(message), holders[0]);
  }
}
