// free-verdict.js: what the page says when a small cluster has settled: what is lost, what is waiting, and why.
// The outcomes and their causes are those of the report. Only the words for a wait differ, because this run can go on.
import {say, msg, plural, local, lasting, list, sentenceOf, reasonText} from './words.js';
import {faultsInForce} from './free-actions.js';
import {paragraph, messageLetter, cellOn, longestWithin, listLeaderships, listIdleConsumers} from './free-steps.js';

/** @import {SmallRun} from './free-run.js' */
/** @typedef {{kind: string, messages: number[], text: string, cause?: string}} Finding */
/**
 * @typedef {object} Verdict
 * @property {'lost' | 'harmed' | 'untested' | 'safe'} stage untested: nothing is harmed, but no message has met the last fault
 * @property {string} head
 * @property {string} detail
 * @property {Finding[]} findings the worst first
 * @property {boolean} blocked a message waits, or the last one could not be sent
 */

const LOSSES = ['lost', 'unarrived', 'erased', 'skipped'];
const FAILED_SENDS = ['rejected', 'unknown', 'weak'];
const WAITS = ['stranded', 'unread', 'unanswered', 'unsent'];

/** @type {Record<string, string>} How a later verdict recalls an outcome. Its cause is left out, because that may no longer hold. */
const RECALL_WORDS = {
  lost: msg('The cluster has lost %s.'),
  erased: msg('The cluster has lost %s.'),
  rejected: msg('Earlier, the send of %s failed.'),
  unknown: msg('Earlier, %s got no acknowledgement.'),
  weak: msg('Earlier, %s got no SEND_OK.'),
  repeated: msg('Earlier, the consumers processed %s more than once.'),
};

/** @type {Record<string, string>} The state in which an action leaves its host. */
const ACTION_WORDS = {
  kill: msg('%s stays down.'),
  'power-loss': msg('%s stays down.'),
  'client-crash': msg('%s stays down.'),
  wipe: msg('%s is gone, with its disk.'),
  pause: msg('%s stays paused.'),
  cut: msg('%s stays cut off.'),
  isolate: msg('%s stays cut off.'),
  heal: msg('The faults of %s have ended.'),
};

/** @type {Record<string, string>} Why messages get through without a kind of coordinator, by the start of its name. */
const BYPASS_WORDS = {
  namesrv: msg('Messages do not pass through %s: clients keep the route that they have cached.'),
  controller: msg('Messages do not pass through %s: a controller is needed only to change leaders and in-sync replicas.'),
  zk: msg('Messages do not pass through %s: ZooKeeper is needed only to change controllers, leaders and in-sync replicas.'),
};

/** @type {(numbers: number[]) => string} */
const nameMessages = numbers => plural(numbers.length, 'message %[1]s', 'messages %[1]s', numbers.map(messageLetter).join(', '));

/** @type {(run: SmallRun) => number[]} */
const listMessages = run => run.sequence.messages.map((_, i) => i + 1);

/** @type {(run: SmallRun, message: number) => boolean} */
const isProcessed = (run, message) => run.hostsAfter(run.last).some(h => h.kind === 'consumer' && cellOn(h, message) && cellOn(h, message).state !== 'waiting');

/** @type {(run: SmallRun, message: number) => boolean} */
const awaitsResponse = (run, message) => run.hostsAfter(run.last).some(h => h.kind === 'producer' && !h.status && cellOn(h, message)?.state === 'waiting');

/** @type {(run: SmallRun, message: number) => boolean} */
const wasStored = (run, message) => run.sequence.steps.some(s => s.effects?.some(e => e.kind === 'append' && e.messages.includes(message)));

/** @type {(run: SmallRun) => boolean} Reports whether the consumed messages that the cluster cannot serve are all on servers that are down. */
const awaitsRepair = ({result}) =>
  result.harms.every((/** @type {any} */ h) => h.kind !== 'discarded' || h.reasons?.every((/** @type {any} */ r) => r.rule === 'harm.keepers-down'));

/**
 * Returns the consumed messages that no log holds any more. The ledger counts them only once a leader serves the log without them.
 * @param {SmallRun} run
 */
export const listVanished = run =>
  listMessages(run).filter(m => run.result.model !== 'rabbitmq' && isProcessed(run, m) && !run.holdersOf(m, run.last).length);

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
  const effects = run.sequence.steps[run.last].effects;
  const findings = effects.flatMap(({kind, messages, text}, i) => {
    if (!messages) return [];

    const cause = local(effects.slice(i).find(e => e.kind === 'cause')?.text);
    if (kind === 'unread') return [{kind, messages, text: say('Waiting: no consumer gets %s.', nameMessages(messages)), cause: explainBlock(run, 'read')}];
    if (kind === 'lost' && faultsInForce(run.actions).length && !messages.some(m => wasStored(run, m))) // a repair may yet let it through
      return [{kind: 'unarrived', messages, text: say('Sent, but no broker has received %s, and the producer does not know.', nameMessages(messages)), cause}];
    if (kind === 'erased' && awaitsRepair(run))
      return [{kind: 'stranded', messages, text: say('Consumed, but only a server that is down still has %s.', nameMessages(messages)), cause}];
    if (kind === 'weak') return [{kind, messages, text: say('Not SEND_OK: the broker answers %s for %s.', listStatuses(run), nameMessages(messages)), cause}];
    if (kind !== 'unknown' || !messages.every(m => awaitsResponse(run, m))) return [{kind, messages, text: local(text), cause}];
    return [{kind: 'unanswered', messages, text: say('Waiting: the producer has no response for %s.', nameMessages(messages)), cause}];
  });

  const {unsent} = run.result.ledger.writes;
  const text = plural(unsent, 'The producer has not been able to send %s message.', 'The producer has not been able to send %s messages.', unsent);
  return unsent ? [...findings, {kind: 'unsent', messages: [-unsent], text, cause: explainBlock(run, 'write')}] : findings;
}

/**
 * Says who leads now, as far as that is news. It reads the picture, so it cannot name a role that the picture lacks.
 * @param {SmallRun} run
 * @param {number} since
 */
function describeLeaders(run, since) {
  const hosts = run.hostsAfter(run.last);
  const [before, now] = [run.hostsAfter(run.stepBefore(since + 0.001)), hosts].map(listLeaderships);
  const changes = run.sequence.steps.flatMap(s => s.effects || []).filter(e => e.kind === 'role');
  const routes = hosts.flatMap(h => h.rows || []).flatMap(r => r.facts || []).map(f => f.value.split(',')[0]);

  const gained = now.filter(l => !before.some(o => o.host === l.host && o.of === l.of));
  return paragraph(gained.flatMap(({host, of, row}) => {
    const rival = now.find(o => o.host !== host && o.of === of);
    const change = changes.findLast(e => e.host === host && (e.row ?? '') === row);
    if (!change) return []; // it has only come back with its role

    return [
      local(change.text),
      rival && say('%s has not learnt of that, and keeps its role.', rival.host),
      !rival && routes.includes('0=' + host) && say('Its brokerId is 0.'),
    ];
  }));
}

/**
 * Tells the longest outage that has ended since a time, with its main cause.
 * @param {SmallRun} run
 * @param {number} since
 */
function describeOutage(run, since) {
  const outage = longestWithin((run.result.incidents || []).filter((/** @type {any} */ i) => i.kind === 'down' && !i.open && !i.failed), since);
  if (!outage) return '';

  const reason = longestWithin(outage.reasons || []);
  const length = say(outage.side === 'write' ? msg('Writes were down for %s.') : msg('Reads were down for %s.'), lasting(outage.to - outage.from));
  return paragraph([length, reason && say('During that time: %s', reasonText(reason))]);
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
 * Says what has changed since the previous rest, apart from harm: messages that have arrived, else new leaders, else the last action's host.
 * @param {SmallRun} run
 * @param {string} leaders
 */
function describeNews(run, leaders) {
  const previous = run.previousRest();
  const arrived = previous ? listMessages(run).filter(m => isProcessed(run, m) && !isProcessed(previous, m)) : [];
  if (arrived.length) return say('The consumer has now processed %s.', nameMessages(arrived));

  const {name, host} = run.actions.at(-1) ?? {};
  return leaders || (name in ACTION_WORDS ? say(ACTION_WORDS[name], host) : '');
}

/** @param {SmallRun} run */
function askForMessage(run) {
  const possible = run.hostsAfter(run.last).some(h => h.kind === 'producer' && !h.status);
  return possible ? say('Send a message to see whether the cluster still works.') : say('No producer is running; repair one to send again.');
}

/**
 * Words a verdict with harmed messages. It leads with what has changed since the previous rest.
 * @param {SmallRun} run
 * @param {Finding[]} findings
 * @param {string} leaders
 * @returns {[head: string, detail: string]}
 */
function wordHarms(run, findings, leaders) {
  const previous = run.previousRest();
  const isNews = (/** @type {Finding} */ f) => f.messages.some(m => !previous?.verdict.findings.some(o => o.kind === f.kind && o.messages.includes(m)));
  const word = (/** @type {Finding} */ f) => (isNews(f) || !RECALL_WORDS[f.kind] ? f.text : say(RECALL_WORDS[f.kind], nameMessages(f.messages)));

  const main = findings.find(isNews) ?? findings.find(f => WAITS.includes(f.kind)) ?? findings[0];
  const others = findings.filter(f => f !== main).map(word);
  const over = run.actions.at(-1)?.name === 'heal' && FAILED_SENDS.includes(main.kind) && say('That was before the repair.');
  if (isNews(main)) return [main.text, paragraph([main.cause, over, ...others, leaders])];

  const news = describeNews(run, leaders);
  const detail = [WAITS.includes(main.kind) && main.cause, ...others, news !== leaders && leaders, !isTested(run) && askForMessage(run)];
  return [paragraph([news, word(main)]), paragraph(detail)];
}

/**
 * Words a verdict without harmed messages.
 * @param {SmallRun} run
 * @param {string} leaders
 * @returns {[head: string, detail: string]}
 */
function wordCalm(run, leaders) {
  const {stuck, objections} = run.result;
  const healed = run.result.model === 'rabbitmq' && run.actions.some(a => a.name === 'isolate') && !faultsInForce(run.actions).length;
  const vanished = listVanished(run);
  const wrong = paragraph([
    ...objections.map((/** @type {any} */ o) => sentenceOf(local(o.text))),
    stuck && healed && say('The network is back, but the nodes keep separate metadata until those of one side restart.'),
    vanished.length && say('No server has %s any more, so no consumer can read that again.', nameMessages(vanished)),
  ]);
  const news = describeNews(run, leaders);
  const soFar = vanished.length ? say('The consumer has missed nothing so far.') : say('Nothing is lost so far.');
  if (!isTested(run)) return [paragraph([news, soFar]), paragraph([news !== leaders && leaders, wrong, askForMessage(run)])];
  if (vanished.length) return [soFar, paragraph([leaders, wrong])];

  const head = say('Nothing is lost: the consumer has processed %s.', list(listMessages(run).map(messageLetter)));
  return [head, paragraph([leaders, wrong, describeOutage(run, run.previousRest()?.restTime ?? 0), describeBypass(run), describeIdle(run.hostsAfter(run.last))])];
}

/**
 * Judges a run at its last step.
 * @param {SmallRun} run
 * @returns {Verdict}
 */
export function judgeRest(run) {
  const {invalid, invalid_zh: chinese, picture} = run.result;
  if (invalid) return {stage: 'harmed', head: sentenceOf(local({en: invalid[0], zh: chinese?.[0]})), detail: '', findings: [], blocked: false};

  const findings = listFindings(run);
  const leaders = describeLeaders(run, run.previousRest()?.restTime ?? 0);
  if (findings.length) {
    const [head, detail] = wordHarms(run, findings, leaders);
    const failedLast = (/** @type {Finding} */ f) => FAILED_SENDS.includes(f.kind) && f.messages.includes(run.sequence.messages.length);
    const blocked = findings.some(f => WAITS.includes(f.kind) || failedLast(f));
    return {stage: findings.some(f => LOSSES.includes(f.kind)) ? 'lost' : 'harmed', head, detail, findings, blocked};
  }

  const [head, detail] = wordCalm(run, leaders);
  return {stage: !picture.all_clear ? 'harmed' : isTested(run) ? 'safe' : 'untested', head, detail, findings, blocked: false};
}
