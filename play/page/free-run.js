// free-run.js: the run of a small cluster as free play tells it: its steps with the waits between them, and its outcome.
import {say, msg, local, lasting, list, sentenceOf, reasonText} from './words.js';

/** @import {Sequence, SequenceStep, SequenceHost} from './sequence-cards.js' */

const SHORTEST_WAIT = 1; // s between two steps from which the time gets a step of its own

/** @type {Record<string, string>} Why nothing happens although no client is blocked, by the kind of the step that ends the wait. */
const IDLE_WORDS = {
  produce: msg('The producer has nothing to send yet.'),
  send: msg('The producer has nothing to send yet.'),
  process: msg('The consumer is processing a message.'),
  commit: msg('The consumer commits its offset only at intervals.'),
  deliver: msg('The consumer has not resumed reading yet.'),
  failed: msg('The producer waits for a response.'),
  heal: msg('The cluster stays like this until the fault ends.'),
};

/** @type {(sentences: string[]) => string} */
export const paragraph = sentences => sentences.filter(Boolean).reduce((a, b) => (a ? say('%s %s', a, b) : b), '');

/** @type {(number: number) => string} */
export const messageLetter = number => String.fromCharCode(64 + number);

/** @type {(step: SequenceStep | undefined, kind: string) => boolean} */
export const hasEffect = (step, kind) => !!step?.effects?.some(e => e.kind === kind);

/** @type {(spans: any[], from?: number, to?: number) => any} Returns the span that covers most of a period, if any covers a part. */
function longestWithin(spans, from = 0, to = Infinity) {
  const share = (/** @type {any} */ s) => Math.min(to, s.to) - Math.max(from, s.from);
  return spans.filter(s => share(s) > SHORTEST_WAIT / 2).sort((a, b) => share(b) - share(a))[0];
}

/**
 * Leaves out the polls that change nothing, and adds a step for each wait.
 * @param {SequenceStep[]} recorded
 */
function withWaits(recorded) {
  /** @type {SequenceStep[]} */
  const steps = [];
  const changed = [];
  for (const step of recorded) {
    changed.push(...(step.hosts || []));
    if (step.request?.kind === 'fetch' && !step.request.messages && !step.effects) continue;

    const since = steps.at(-1)?.t;
    if (step.t - since > SHORTEST_WAIT) steps.push({t: since + SHORTEST_WAIT / 2, effects: [{kind: 'wait', text: null}]});
    steps.push({...step, hosts: changed.splice(0)});
  }
  return steps;
}

/** @type {(step: SequenceStep) => boolean} Only the outcomes concern messages without happening on a host. */
const tellsOutcomes = step => !!step.effects?.some(e => e.messages && !e.host);

/** @type {(host: SequenceHost, message: number) => import('./sequence-cards.js').SequenceCell | undefined} */
const cellOn = (host, message) => host.rows?.flatMap(r => r.cells || []).find(c => c.message === message);

/** @type {(hosts: SequenceHost[]) => string | undefined} */
const isrAmong = hosts => hosts.flatMap(h => h.rows || []).flatMap(r => r.facts || []).find(f => f.name === 'ISR')?.value;

/** @type {(effect: import('./sequence-cards.js').SequenceEffect) => boolean} Reports whether a consumer changes what it reads. */
const reassigns = effect => effect.kind === 'fact' && effect.row === 'processed';

export class SmallRun {
  /** @param {any} answer of the engine */
  constructor(answer) {
    this.answer = answer;
    this.result = answer.results.results[0];
    /** @type {number} */
    this.loadEnd = this.result.window[1];

    const [recorded] = this.result.picture.sequences;
    const steps = withWaits(recorded.steps);
    if (!steps.length || !tellsOutcomes(steps.at(-1))) steps.push({t: steps.at(-1)?.t ?? 0, effects: [{kind: 'end', text: null}]});
    /** @type {Sequence} Its last step is the outcome. */
    this.sequence = {...recorded, from: 0, steps};
    this.last = steps.length - 1;
  }

  /** @type {(index: number) => SequenceHost[]} */
  hostsAfter = index => {
    const {hosts, steps} = this.sequence;
    return [...new Map([...hosts, ...steps.slice(0, index + 1).flatMap(s => s.hosts || [])].map(h => [h.name, h])).values()];
  };

  /** @type {(message: number, index: number) => string[]} Returns the servers that have a message after a step. */
  holdersOf = (message, index) => this.hostsAfter(index).filter(h => h.kind === 'server' && cellOn(h, message)).map(h => h.name);

  /** Returns the messages that the cluster has lost, before or after they were consumed. */
  lost = () => this.sequence.steps[this.last].effects.flatMap(e => (['lost', 'erased'].includes(e.kind) ? e.messages : []));

  /** Returns the longest incident in which sends waited, and then succeeded. */
  stall = () => longestWithin((this.result.incidents || []).filter((/** @type {any} */ i) => i.side === 'write' && !i.failed));

  /** @type {() => number} */
  longestWait = () => this.stall()?.longest_wait ?? 0;

  /** @type {(t: number) => number} Returns the last step before a time. */
  stepBefore = t => this.sequence.steps.findLastIndex((s, i) => s.t < t && i < this.last);

  /**
   * Returns a step's sentence, and its details.
   * @param {number} index
   * @returns {[string, string]}
   */
  describe(index) {
    const {steps} = this.sequence;
    if (index < 0) return [say('Before the first request.'), ''];
    if (hasEffect(steps[index], 'wait')) return [paragraph([say('%s pass.', lasting(steps[index + 1].t - steps[index - 1].t)), this.explainWait(index)]), ''];

    const {request, effects = []} = steps[index];
    const [first, ...rest] = [request, ...effects].filter(Boolean).map(x => local(x.text));
    const orphan = this.hostsAfter(index).some(h => h.name === request?.from && h.status === 'down');
    return [first, paragraph([orphan && say('This was already on its way when %s went down.', request.from), ...rest])];
  }

  /** @param {number} index of a wait */
  explainWait(index) {
    const [{t: from}, , next] = this.sequence.steps.slice(index - 1);
    const {incidents = [], picture} = this.result;
    const reason = longestWithin(incidents.flatMap((/** @type {any} */ i) => i.reasons || []), from, next.t);
    if (reason) return reasonText(reason);

    const session = longestWithin(picture.sessions || [], from, next.t);
    if (session) return say('The cluster has not noticed yet that %s is gone, because its session has not expired.', session.host);

    const starting = this.hostsAfter(index).find(h => h.status === 'starting');
    if (starting) return say('%s is starting.', starting.name);
    if (next.effects?.some(reassigns)) return say('The consumer has not learnt of the change yet.');
    return say(IDLE_WORDS[(next.request || next.effects[0]).kind] ?? '');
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

    if (isr && isr !== before) return say('The ISR has shrunk from [%s] to [%s].', before, isr);
    if (holders.length !== 1) return holders.length ? say('Message %s is on %s.', messageLetter(message), list(holders)) : '';
    return say(acked ? msg('Message %s is acknowledged, but only %s has it.') : msg('Message %s is only on %s.'), messageLetter(message), holders[0]);
  }

  /**
   * Says what became of the messages: the worst harm with its cause, or else who took over.
   * @param {boolean} slower the wait of the sends is what a switch has changed
   * @returns {{stage: 'lost' | 'harmed' | 'safe', head: string, detail: string}}
   */
  outcome(slower) {
    const {invalid, invalid_zh: chinese, picture} = this.result;
    if (invalid) return {stage: 'harmed', head: sentenceOf(local({en: invalid[0], zh: chinese?.[0]})), detail: ''};

    const {steps, messages} = this.sequence;
    const {effects} = steps[this.last];
    const [worst, ...milder] = effects.filter(e => e.messages);
    const reading = steps.flatMap(s => s.effects || []).findLast(reassigns);
    if (worst) {
      const detail = paragraph([effects.find(e => e.kind === 'cause'), ...milder, reading].map(e => local(e?.text)));
      return {stage: this.lost().length ? 'lost' : 'harmed', head: local(worst.text), detail};
    }

    const reason = slower && longestWithin(this.stall().reasons || []);
    if (reason) {
      const head = say('Nothing is lost, but a send waited %s.', lasting(this.longestWait()));
      return {stage: 'harmed', head, detail: say('During that wait: %s', reasonText(reason))};
    }

    const {unsent} = this.result.ledger.writes;
    const election = picture.moments.findLast((/** @type {any} */ m) => m.kind === 'takes-over');
    const head = say('Nothing is lost: the consumer has processed %s.', list(messages.map((_, i) => messageLetter(i + 1))));
    const outage = longestWithin((this.result.incidents || []).filter((/** @type {any} */ i) => i.kind === 'down'));
    const detail = paragraph([
      election && sentenceOf(local(election.text), election.host),
      outage && say(outage.side === 'write' ? msg('Writes were down for %s.') : msg('Reads were down for %s.'), lasting(outage.to - outage.from)),
      unsent && say('Messages that were due, but never sent: %s.', unsent),
    ]);
    return {stage: picture.all_clear && !unsent ? 'safe' : 'harmed', head, detail};
  }

  /** Says that the last picture is from after a fault, because a cause speaks of the time during it. */
  describeRecovery() {
    const healed = this.sequence.steps.findLast(s => hasEffect(s, 'heal'));
    return healed ? say('The picture shows the cluster after the fault ended at %s.', lasting(healed.t)) : '';
  }
}
