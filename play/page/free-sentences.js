// free-sentences.js: what free play says about a step, and about the wait between two steps.
import {say, msg, local, lasting, sentenceOf, reasonText} from './words.js';
import {paragraph, cellOn, hasEffect, longestWithin} from './free-steps.js';

/** @import {SequenceStep} from './sequence-cards.js' */
/** @import {SmallRun} from './free-run.js' */

/** A request that has taken longer than this many seconds was held up; a hop takes 50 ms. */
const HELD_UP = 1;

/** Clients commit every 5 s. A longer wait than two intervals has another reason. */
const COMMIT_WAIT = 10;

/** @type {Record<string, string>} Why nothing happens although no client is blocked, by the kind of the step that ends the wait. */
const IDLE_WORDS = {
  produce: msg('The producer has nothing to send yet.'),
  send: msg('The producer has nothing to send yet.'),
  process: msg('The consumer is processing a message.'),
  deliver: msg('The consumer has not resumed reading yet.'),
  failed: msg('The producer waits for a response.'),
  heal: msg('The cluster stays like this until the fault ends.'),
  up: msg('The server is starting.'),
  vote: msg('The members wait for their election timeout.'),
  group: msg('A consumer learns of a rebalance with its next heartbeat.'),
  event: msg('The cluster has not reacted yet.'),
};

/** @type {(step: SequenceStep) => boolean} Reports whether a step is a request between the replicas of a mirrored queue. */
export const passesRing = step => step.request?.detail === 'GM ring';

/** @type {(step: SequenceStep) => boolean} */
const arrivesLate = ({t, request}) => !!request && !request.stuck && t - request.sent > HELD_UP;

/** @type {(effect: import('./sequence-cards.js').SequenceEffect) => boolean} Reports whether a consumer changes what it reads. */
const reassigns = effect => effect.kind === 'fact' && effect.row === 'processed';

/**
 * Says why a request arrives although its sender is down, or long after its time.
 * @param {SmallRun} run
 * @param {number} index of its step
 */
function explainArrival(run, index) {
  const step = run.sequence.steps[index];
  const {from, sent} = step.request;
  const isDown = (/** @type {number} */ i) => run.hostsAfter(i).some(h => h.name === from && h.status === 'down');

  if (arrivesLate(step)) return say('This is an old request: it was sent %s earlier, and held up.', lasting(step.t - sent));
  if (!isDown(index)) return '';
  return isDown(run.stepBefore(sent)) ? say('%s is starting, and serves no clients yet.', from) : say('This was already on its way when %s went down.', from);
}

/**
 * Returns the sentence of a step, and its details.
 * @param {SmallRun} run
 * @param {number} index
 * @returns {[string, string]}
 */
export function describeStep(run, index) {
  const {steps} = run.sequence;
  const {request, effects = []} = steps[index];
  if (hasEffect(steps[index], 'event')) return [sentenceOf(local(effects[0].text), effects[0].host), ''];

  const earlier = run.hostsAfter(run.stepBefore(steps[index].t - HELD_UP));
  const isOld = (/** @type {number} */ m) => earlier.some(h => h.kind === 'consumer' && cellOn(h, m) && !cellOn(h, m).state);
  const replays = run.result.model === 'rabbitmq' && effects.some(e => e.kind === 'append' && e.messages.every(isOld));
  const weak = request?.kind === 'ack' && run.hostsAfter(index).some(h => request.messages?.some(m => cellOn(h, m)?.state === 'weak'));

  const [first, ...rest] = [request, ...effects].filter(Boolean).map(x => local(x.text));
  const remarks = [
    weak && say('The status is not SEND_OK.'),
    replays && say('The node is catching up, so it also goes through messages that were consumed long ago.'),
    steps.findIndex(passesRing) === index && say('The replicas of a mirrored queue form a ring, and pass each message once around it.'),
  ];
  return [first, paragraph([request && explainArrival(run, index), ...rest, ...remarks])];
}

/**
 * Says what the cluster or a client is doing during a wait in which no message waits; empty if the run does not show that.
 * @param {SmallRun} run
 * @param {number} index of the wait
 */
function explainIdleness(run, index) {
  const {steps} = run.sequence;
  const [{t: from}, , next] = steps.slice(index - 1);
  const {kind} = next.request || next.effects[0];
  if (arrivesLate(next)) return say('An old request is still held up.');

  const hasLed = (/** @type {string} */ host) => steps.slice(0, index).some(s => s.hosts?.some(h => h.name === host && h.role === 'master'));
  const promotion = run.actions.findLast(a => a.name === 'promote' && a.at < next.t && !hasLed(a.host));
  if (promotion) return say('The operator stops %s, sets its brokerId to 0, and starts it again.', promotion.host);

  const starting = run.hostsAfter(index).find(h => h.status === 'starting');
  if (starting) return say('%s is starting.', starting.name);
  if (kind === 'vote' || kind === 'event') return say(IDLE_WORDS[kind]);

  const session = longestWithin(run.result.picture.sessions || [], from, next.t);
  if (session) return say('The cluster has not noticed yet that %s is gone, because its session has not expired.', session.host);

  const event = run.unseen.find(m => m.t > from + HELD_UP && m.t <= next.t);
  if (event) return say('Then %s.', local(event.text));

  if (next.effects?.some(reassigns)) return say('The consumer has not learnt of the change yet.');
  if (kind === 'commit' && next.t - from < COMMIT_WAIT) return say('The consumer commits its offset only at intervals.');
  return say(IDLE_WORDS[kind] ?? '');
}

/**
 * Says how long a wait is, and why. The reason of an outage that never ends does not explain why something else happens next.
 * @param {SmallRun} run
 * @param {number} index
 */
export function describeWait(run, index) {
  const [{t: from}, , {t: to}] = run.sequence.steps.slice(index - 1);
  const reasons = (run.result.incidents || []).flatMap((/** @type {any} */ i) => i.reasons || []);
  const [ending, any] = [reasons.filter((/** @type {any} */ r) => r.to < run.restTime), reasons].map(list => longestWithin(list, from, to));

  const why = ending ? reasonText(ending) : explainIdleness(run, index) || (any && reasonText(any));
  return paragraph([say('%s pass.', lasting(to - from)), why]);
}
