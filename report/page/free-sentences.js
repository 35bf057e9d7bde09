// free-sentences.js: what free play says about a step, about the wait between two steps, and about the events that led to a rest.
import {say, msg, local, lasting, sentenceOf, reasonText} from './words.js';
import {paragraph, nameMessages, cellOn, hasEffect, isProcessed, reassigns, longestWithin} from './free-steps.js';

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

/** @type {Record<string, string>} A delivery by the brokers that never push. The picture leaves out the requests that they respond to. */
const PULL_WORDS = {
  kafka: msg('%s responds to a fetch from %s with %s.'),
  rocketmq: msg('%s responds to a pull from %s with %s.'),
};

/** The kinds of events in a run's timeline that say how the cluster has reacted to a fault or a repair. */
const REACTIONS = ['noticed', 'failure', 'operation', 'takes-over', 'in-sync', 'reads'];

/** @type {(step: SequenceStep) => boolean} Reports whether a step is a request between the replicas of a mirrored queue. */
export const passesRing = step => step.request?.detail === 'GM ring';

/** @type {(step: SequenceStep) => boolean} */
const arrivesLate = ({t, request}) => !!request && !request.stuck && t - request.sent > HELD_UP;

/**
 * Rewords a cause of the run. The engine sees a destroyed machine as one without power, which would suggest that it can return.
 * @param {SmallRun} run
 * @param {string} text
 */
export function nameDestroyed(run, text) {
  const hosts = run.actions.filter(a => a.name === 'wipe').map(a => a.host);
  return hosts.reduce((worded, host) => worded.replaceAll(say('%s has no power', host), say('%s is destroyed', host)), text);
}

/**
 * Returns the sentence of a request.
 * @param {SmallRun} run
 * @param {import('./sequence-cards.js').SequenceRequest} request
 */
function describeRequest(run, {kind, from, to, messages, text, stuck}) {
  const response = kind === 'deliver' && messages && PULL_WORDS[run.result.model];
  return response ? paragraph([say(response, from, to, nameMessages(messages)), stuck && say('This does not get through.')]) : local(text);
}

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

  const [first, ...rest] = [request && describeRequest(run, request), ...effects.map(e => local(e.text))].filter(Boolean);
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
  return paragraph([say('%s pass.', lasting(to - from)), why && nameDestroyed(run, why)]);
}

/**
 * Tells the longest outage that has ended since a time, with its main cause.
 * @param {SmallRun} run
 * @param {number} since
 * @returns {{t: number, text: string}[]} at most one
 */
function tellOutage(run, since) {
  const ended = (run.result.incidents || []).filter((/** @type {any} */ i) => i.kind === 'down' && !i.open && !i.failed && i.to <= run.restTime);
  const outage = longestWithin(ended, since);
  if (!outage) return [];

  const reason = longestWithin(outage.reasons || []);
  const length = say(outage.side === 'write' ? msg('Writes were down for %s.') : msg('Reads were down for %s.'), lasting(outage.to - outage.from));
  return [{t: outage.to, text: paragraph([length, reason && nameDestroyed(run, reasonText(reason))])}];
}

/**
 * Returns the elections, rebalances, truncations and the longest outage since the last action on the cluster. A send only
 * tests the cluster, so it does not clear them.
 * @param {SmallRun} run
 * @returns {{t: number, delay: number, text: string}[]} delay is the time since that action
 */
export function listEvents(run) {
  const since = run.actions.findLast(a => a.name !== 'send')?.at ?? Infinity;
  const isShown = (/** @type {{t: number}} */ {t}) => t >= since && t <= run.restTime;
  /** @type {{t: number, kind: string, host?: string, text: any}[]} */
  const reactions = run.result.picture.moments.filter((/** @type {any} */ m) => REACTIONS.includes(m.kind) && isShown(m));

  // A queue also removes what has been consumed, and the timeline tells a reassignment only if it has affected a message.
  const hosts = run.hostsAfter(run.last);
  const effects = run.sequence.steps.filter(isShown).flatMap(({t, effects = []}) => effects.map(e => ({...e, t})));
  const removals = effects.filter(e => e.kind === 'remove' && !(run.result.model === 'rabbitmq' && e.messages.every(m => isProcessed(hosts, m))));
  const moves = reactions.some(m => m.kind === 'reads') ? [] : effects.filter(reassigns);

  const events = [...reactions, ...removals, ...moves].map(({t, host, text}) => ({t, text: sentenceOf(local(text), host)}));
  return [...events, ...tellOutage(run, since)].map(e => ({...e, delay: e.t - since})).sort((a, b) => a.t - b.t);
}
