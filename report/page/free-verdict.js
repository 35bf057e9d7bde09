// free-verdict.js: what the page says when a small cluster has settled: what is newly lost or still waiting, why, and who leads now.
// The outcomes and their causes are those of the report. Only the words for a wait differ, because this run can go on.
import {say, msg, plural, local, list, sentenceOf, reasonText} from './words.js';
import {faultsInForce} from './free-actions.js';
import {describeLeaders} from './free-leaders.js';
import {nameDestroyed} from './free-sentences.js';
import {paragraph, messageLetter, nameMessages, cellOn, isProcessed, listIdleConsumers} from './free-steps.js';

/** @import {SmallRun} from './free-run.js' */
/** @typedef {{kind: string, messages: number[], text: string, cause?: string}} Finding */
/**
 * @typedef {object} Verdict
 * @property {'lost' | 'harmed' | 'marked' | 'untested' | 'safe'} stage marked: the picture shows all that is amiss, which is earlier harm or a
 *   fault in force; untested: nothing is harmed, but no message has met the last fault
 * @property {string} head
 * @property {string} [assurance] the sentence of the headline that says, despite failed sends, that no acknowledged message is lost
 * @property {string} detail
 * @property {string} [prompt] asks for a message that tests the last fault
 * @property {Finding[]} findings the worst first
 * @property {boolean} blocked a message waits, or the last one could not be sent
 */

const LOSSES = ['lost', 'unarrived', 'erased', 'skipped'];
const FAILED_SENDS = ['rejected', 'unknown', 'weak'];
const WAITS = ['stranded', 'unread', 'unanswered', 'unsent'];

/** @type {Record<string, string>} Why messages get through without a kind of coordinator, by the start of its name. */
const BYPASS_WORDS = {
  namesrv: msg('Messages do not pass through %s: clients keep the route that they have cached.'),
  controller: msg('Messages do not pass through %s: a controller is needed only to change leaders and in-sync replicas.'),
  zk: msg('Messages do not pass through %s: ZooKeeper is needed only to change controllers, leaders and in-sync replicas.'),
};

/** @type {(run: SmallRun) => number[]} */
const listMessages = run => run.sequence.messages.map((_, i) => i + 1);

/** @type {(run: SmallRun) => number[]} */
const listProcessed = run => listMessages(run).filter(m => isProcessed(run.hostsAfter(run.last), m));

/** @type {(findings: Finding[]) => number[]} Returns the messages that the headline, the marks and the table call lost. */
export const listLost = findings => [...new Set(findings.flatMap(f => (LOSSES.includes(f.kind) ? f.messages : [])))].sort((a, b) => a - b);

/** @type {(run: SmallRun, message: number) => boolean} */
const awaitsResponse = (run, message) => run.hostsAfter(run.last).some(h => h.kind === 'producer' && !h.status && cellOn(h, message)?.state === 'waiting');

/** @type {(run: SmallRun, message: number) => boolean} */
const wasStored = (run, message) => run.sequence.steps.some(s => s.effects?.some(e => e.kind === 'append' && e.messages.includes(message)));

/** @type {(run: SmallRun) => boolean} Reports whether the consumed messages that the cluster cannot serve are all on servers that are down. */
const awaitsRepair = ({result}) =>
  result.harms.every((/** @type {any} */ h) => h.kind !== 'discarded' || h.reasons?.every((/** @type {any} */ r) => r.rule === 'harm.keepers-down'));

/**
 * Finds the consumed messages that no log holds any more. The ledger counts them only once a leader serves the log without them.
 * @param {SmallRun} run
 * @param {Finding[]} counted
 * @returns {Finding[]} at most one
 */
function findVanished(run, counted) {
  const messages = listProcessed(run).filter(m => !run.holdersOf(m, run.last).length && !listLost(counted).includes(m));
  if (!messages.length || run.result.model === 'rabbitmq') return [];

  const removal = run.sequence.steps.flatMap(s => s.effects || []).findLast(e => e.kind === 'remove' && e.messages.includes(messages[0]));
  const text = say('Lost after delivery: the cluster no longer has %s, which no consumer can read again.', nameMessages(messages));
  return [{kind: 'erased', messages, text, cause: local(removal?.text)}];
}

/** @type {(run: SmallRun) => string} */
const listStatuses = ({result}) => list([...new Set(result.harms.filter((/** @type {any} */ h) => h.kind === 'weak').map((/** @type {any} */ h) => h.status))]);

/**
 * Returns why a side is still blocked, if the run has recorded that.
 * @param {SmallRun} run
 * @param {string} side
 */
function explainBlock({result}, side) {
  const open = (result.incidents || []).findLast((/** @type {any} */ i) => i.side === side && i.open);
  const unread = side === 'read' && result.harms?.find((/** @type {any} */ h) => h.kind === 'waiting');
  const reason = unread?.reasons?.[0] ?? open?.reasons?.at(-1);
  return reason ? reasonText(reason) : '';
}

/**
 * Returns what has become of the messages that did not just arrive.
 * @param {SmallRun} run
 * @returns {Finding[]}
 */
function listFindings(run) {
  /** @type {Finding[]} */
  const findings = run.outcomes.flatMap(({kind, messages, text}, i) => {
    if (!messages) return [];

    const cause = local(run.outcomes.slice(i).find(e => e.kind === 'cause')?.text);
    if (kind === 'unread') return [{kind, messages, text: say('Waiting: no consumer gets %s.', nameMessages(messages)), cause: explainBlock(run, 'read')}];
    if (kind === 'lost' && faultsInForce(run.actions).length && !messages.some(m => wasStored(run, m))) // a repair may yet let it through
      return [{kind: 'unarrived', messages, text: say('Sent, but no broker has received %s, and the producer does not know.', nameMessages(messages)), cause}];
    if (kind === 'erased' && awaitsRepair(run))
      return [{kind: 'stranded', messages, text: say('Consumed, but only a server that is down still has %s.', nameMessages(messages)), cause}];
    if (kind === 'weak') return [{kind, messages, text: say('Not SEND_OK: the broker answers %s for %s.', listStatuses(run), nameMessages(messages)), cause}];
    if (kind !== 'unknown' || !messages.every(m => awaitsResponse(run, m))) return [{kind, messages, text: local(text), cause}];
    return [{kind: 'unanswered', messages, text: say('Waiting: the producer has no response for %s.', nameMessages(messages)), cause}];
  });

  findings.splice(findings.findLastIndex(f => LOSSES.includes(f.kind)) + 1, 0, ...findVanished(run, findings));

  const {unsent} = run.result.ledger.writes;
  const text = plural(unsent, 'The producer has not been able to send %s message.', 'The producer has not been able to send %s messages.', unsent);
  return unsent ? [...findings, {kind: 'unsent', messages: [-unsent], text, cause: explainBlock(run, 'write')}] : findings;
}

/**
 * Says why the last message has arrived although a coordinator is out.
 * @param {SmallRun} run
 */
function describeBypass(run) {
  const out = run.hostsAfter(run.last).find(h => h.kind === 'coordinator' && h.status);
  return out ? say(BYPASS_WORDS[out.name.split('-')[0]], out.name) : '';
}

/**
 * Says which consumer has no partition, although the others read theirs.
 * @param {import('./sequence-cards.js').SequenceHost[]} hosts
 */
export function describeIdle(hosts) {
  const [idle] = listIdleConsumers(hosts);
  const partitions = new Set(hosts.flatMap(h => h.rows || []).filter(r => r.kind === 'log').map(r => r.name));
  const surplus = hosts.filter(h => h.kind === 'consumer' && !h.status && !h.cut).length > partitions.size && partitions.size > 1;
  return idle && surplus ? say('%s stays idle: a partition has only one consumer in a group.', idle) : '';
}

/** @type {(run: SmallRun) => boolean} Reports whether a message has been sent since the last fault that is still in force. */
const isTested = run => faultsInForce(run.actions).every(fault => run.sequence.messages.some(m => m.sent > fault.at));

/**
 * Says how the messages have fared, at a rest without new harm.
 * @param {SmallRun} run
 * @param {Finding[]} findings
 */
function describeProgress(run, findings) {
  if (!findings.length)
    return isTested(run) ? say('Nothing is lost: the consumer has processed %s.', list(listMessages(run).map(messageLetter))) : say('Nothing is lost so far.');

  const earlier = listProcessed(run.previousRest());
  const arrived = listProcessed(run).filter(m => !earlier.includes(m));
  if (arrived.length) return say('The consumer has now processed %s.', nameMessages(arrived));
  return findings.some(f => WAITS.includes(f.kind)) ? '' : say('No further message is affected.');
}

/**
 * Says that no acknowledged message is lost, if sends that failed or wait are the only harm.
 * @param {SmallRun} run
 * @param {Finding[]} findings
 */
function describeSafety(run, findings) {
  if (!findings.every(f => [...FAILED_SENDS, 'unanswered', 'unsent'].includes(f.kind))) return '';
  return run.result.metrics.acked ? say('No acknowledged message is lost.') : say('No acknowledged message is lost: none was acknowledged.');
}

/**
 * Says why a stored message has no response, if its server went down first. The cause says only why the retries failed.
 * @param {SmallRun} run
 * @param {Finding} finding
 */
function explainSilence(run, {kind, messages}) {
  if (kind !== 'unknown') return '';

  const {steps} = run.sequence;
  const stored = steps.flatMap(s => s.effects || []).filter(e => e.kind === 'append');
  const writers = new Set(messages.map(m => stored.find(e => e.messages.includes(m))?.host));
  const down = writers.size === 1 && run.hostsAfter(run.last).find(h => writers.has(h.name) && h.status === 'down');
  const responded = steps.some(({request: r}) => r && writers.has(r.from) && r.to.startsWith('producer') && r.messages?.some(m => messages.includes(m)));
  return down && !responded ? say('%s went down before it could acknowledge %s.', down.name, nameMessages(messages)) : '';
}

/** @param {SmallRun} run */
function askForMessage(run) {
  const possible = run.hostsAfter(run.last).some(h => h.kind === 'producer' && !h.status);
  return possible ? say('Send a message to see whether the cluster still works.') : say('No producer is running; repair one to send again.');
}

/**
 * Words the objections of a run that the rest of its verdict does not tell. The run goes on after the rest, so an exit may be yet to come.
 * A cluster is not expected to recover while a fault is in force.
 * @param {SmallRun} run
 * @param {Finding[]} findings
 * @param {boolean} led every role has its one leader
 * @returns {string[]}
 */
function describeObjections(run, findings, led) {
  const {objections, exits = [], model} = run.result;
  const healed = model === 'rabbitmq' && run.actions.some(a => a.name === 'isolate');

  return objections.flatMap((/** @type {any} */ {kind, name, text}) => {
    const sentence = sentenceOf(local(text));
    if (kind === 'exited') return exits.some((/** @type {any} */ e) => e.host === name && e.at <= run.restTime) ? [sentence] : [];
    if (kind !== 'stuck') return findings.length ? [] : [sentence];
    if (faultsInForce(run.actions).length) return [];
    if (healed) return [sentence, say('The network is back, but the nodes keep separate metadata until those of one side restart.')];
    return led ? [sentence] : [];
  });
}

/**
 * Judges a run at its last step. The headline begins with its point: what is new or still waiting, or that nothing is lost. Then come the
 * leaders that have changed or are missing. The marks keep earlier harm.
 * @param {SmallRun} run
 * @returns {Verdict}
 */
export function judgeRest(run) {
  const {invalid, invalid_zh: chinese, picture} = run.result;
  if (invalid) return {stage: 'harmed', head: sentenceOf(local({en: invalid[0], zh: chinese?.[0]})), detail: '', findings: [], blocked: false};

  const leaders = describeLeaders(run);
  const led = leaders.every(l => l.healthy);
  const findings = listFindings(run);
  const objections = describeObjections(run, findings, led);

  const known = run.previousRest()?.verdict.findings ?? [];
  const news = findings.filter(f => f.messages.some(m => !known.some(o => o.kind === f.kind && o.messages.includes(m))));
  const told = [...news, ...findings.filter(f => WAITS.includes(f.kind) && !news.includes(f))];
  const losses = news.filter(f => LOSSES.includes(f.kind));
  const headed = losses.length ? losses : told.slice(0, 1);

  // A switch is moved to see whether it saves the messages, so after one that answer comes first.
  const assurance = headed.length ? describeSafety(run, findings) : '';
  const harms = headed.map(f => f.text);
  const point = run.request.edits.length ? [assurance, ...harms] : [...harms, assurance];
  const head = paragraph([...point, !news.length && describeProgress(run, findings), ...leaders.filter(l => l.changed || !l.healthy).map(l => l.text)]);
  const detail = paragraph([
    headed[0] && explainSilence(run, headed[0]),
    headed[0]?.cause && nameDestroyed(run, headed[0].cause),
    run.actions.at(-1)?.name === 'heal' && FAILED_SENDS.includes(headed[0]?.kind) && say('That was before the repair.'),
    ...told.filter(f => !headed.includes(f)).map(f => f.text),
    ...leaders.map(l => l.remark),
    ...objections,
    !findings.length && isTested(run) && describeBypass(run),
    describeIdle(run.hostsAfter(run.last)),
  ]);

  const troubled = !led || told.length > 0 || objections.length > 0;
  const calm = findings.length || !picture.all_clear ? 'marked' : isTested(run) ? 'safe' : 'untested';
  const failedLast = (/** @type {Finding} */ f) => FAILED_SENDS.includes(f.kind) && f.messages.includes(run.sequence.messages.length);
  return {
    stage: losses.length ? 'lost' : troubled ? 'harmed' : calm,
    head,
    assurance,
    detail,
    prompt: news.length || isTested(run) ? '' : askForMessage(run),
    findings,
    blocked: findings.some(f => WAITS.includes(f.kind) || failedLast(f)),
  };
}
