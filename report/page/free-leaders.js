// free-leaders.js: who leads each partition, queue or broker group of a small cluster that has settled, or why no host does.
// It reads the picture, so it cannot name a role that the picture lacks.
import {say, list} from './words.js';
import {paragraph, listLeaderships} from './free-steps.js';

/** @import {SmallRun} from './free-run.js' */
/** @import {SequenceHost} from './sequence-cards.js' */
/** @import {Leadership} from './free-steps.js' */
/**
 * @typedef {object} LeaderState
 * @property {string} text
 * @property {boolean} [healthy] exactly one host has the role, and can act in it
 * @property {boolean} [changed] that host has gained the role during the run
 * @property {boolean} [vacant] no host is the controller
 * @property {string} [remark] what a change of leader means for the clients
 */

/** @type {(hosts: SequenceHost[], prefix: string) => SequenceHost | undefined} */
const findCoordinator = (hosts, prefix) => hosts.find(h => h.kind === 'coordinator' && h.name.startsWith(prefix));

/**
 * Words the role of some hosts. With Raft and in Kafka, a rival is a deposed leader that can commit nothing.
 * @param {SmallRun} run
 * @param {Leadership[]} holders
 * @param {(host: string) => string} word
 * @returns {LeaderState}
 */
function describeElected(run, holders, word) {
  const changes = run.sequence.steps.flatMap(s => s.effects || []).filter(e => e.kind === 'role');
  const findChange = (/** @type {Leadership} */ l) => changes.findLastIndex(e => e.host === l.host && (e.row ?? '') === l.row);
  const [newest, ...rivals] = holders.toSorted((a, b) => findChange(b) - findChange(a));

  const stale = rivals.map(l => say('%s has not learnt of that, and keeps its role.', l.host));
  return {text: paragraph([word(newest.host), ...stale]), healthy: !rivals.length, changed: findChange(newest) >= 0};
}

/**
 * Describes the controller. A dedicated one is worth a sentence only while it is out.
 * @param {SmallRun} run
 * @param {SequenceHost[]} hosts
 * @returns {LeaderState | undefined}
 */
function describeController(run, hosts) {
  /** @type {(reason: string) => LeaderState} */
  const wordVacancy = reason => ({text: say('There is no controller: %s.', reason), vacant: true});

  const dedicated = findCoordinator(hosts, 'controller');
  if (dedicated) return dedicated.status ? wordVacancy(say('%s is unavailable', dedicated.name)) : undefined;
  if (!listLeaderships(run.sequence.hosts).some(l => l.of === 'cluster')) return undefined;

  const holders = listLeaderships(hosts).filter(l => l.of === 'cluster');
  if (holders.length) return describeElected(run, holders, host => say('%s is the controller.', host));

  const zooKeeper = findCoordinator(hosts, 'zk');
  if (!zooKeeper) return wordVacancy(say('there is no majority to elect one'));
  return wordVacancy(zooKeeper.status ? say('an election needs ZooKeeper, which is unavailable') : say('no broker is available'));
}

/**
 * Reports whether the metadata in the picture has the ISR of a Kafka partition, and none of some brokers is in it.
 * @param {SequenceHost[]} hosts
 * @param {string} partition
 * @param {string[]} brokers
 */
function areOutsideIsr(hosts, partition, brokers) {
  const path = partition.replace(/-(\d+)$/, '/partitions/$1/state'); // in ZooKeeper
  const facts = hosts.filter(h => !h.status).flatMap(h => h.rows || []).flatMap(r => r.facts || []);
  const states = facts.filter(f => f.name === partition || f.name.endsWith(path));
  const members = states.flatMap(f => f.value.split('ISR ')[1]?.split(', ') ?? []);
  return members.length > 0 && !members.some(id => brokers.includes('broker-' + id));
}

/**
 * Says why no replica leads; empty if the picture does not show why. The cluster has settled, so no election is merely under way.
 * @param {SmallRun} run
 * @param {SequenceHost[]} hosts
 * @param {Leadership} first the leadership at the start of the run
 */
function explainVacancy(run, hosts, {of, role}) {
  const isReplica = (/** @type {SequenceHost} */ h) => h.name.startsWith(of + '-') || h.rows?.some(r => r.name === of && r.role);
  const running = run.sequence.hosts.filter(isReplica).map(h => h.name).filter(name => hosts.some(h => h.name === name && !h.status));
  if (!running.length) return say('no replica is available');

  const {model} = run.result;
  if (model === 'rabbitmq') return role === 'leader' ? say('there is no majority to elect one') : say('no running node has a mirror to promote');
  if (model === 'rocketmq' && !findCoordinator(hosts, 'controller')) return say('a slave is not promoted automatically');

  if (describeController(run, hosts)?.vacant) return say('an election needs a controller');
  if (findCoordinator(hosts, 'zk')?.status) return say('an election needs ZooKeeper, which is unavailable');
  return areOutsideIsr(hosts, of, running) ? say('%s is running, but only members of the ISR can be elected', running[0]) : '';
}

/**
 * Says that a broker group without a master is still read, if its last delivery came from a slave that can go on serving that consumer.
 * @param {SmallRun} run
 * @param {SequenceHost[]} hosts
 * @param {string} group
 */
function describeSlaveReads(run, hosts, group) {
  const deliveries = run.sequence.steps.map(s => s.request).filter(r => r?.kind === 'deliver' && r.messages);
  const last = deliveries.findLast(r => r.from.startsWith(group + '-'));
  if (!last || last.stuck) return '';

  const [server, consumer] = [last.from, last.to].map(name => hosts.find(h => h.name === name));
  const connected = !server.status && !consumer.status && !consumer.cut?.includes(server.name);
  const behind = run.outcomes.some(e => e.kind === 'unread');
  return server.role === 'slave' && connected && !behind ? say('Reads continue from the slave %s.', server.name) : '';
}

/**
 * Describes the leader of a partition, a replicated queue or a broker group.
 * @param {SmallRun} run
 * @param {SequenceHost[]} hosts
 * @param {Leadership} first the leadership at the start of the run
 * @returns {LeaderState}
 */
function describeLeader(run, hosts, first) {
  const {of, role} = first;
  const {model} = run.result;
  const holders = listLeaderships(hosts).filter(l => l.of === of);
  if (!holders.length) {
    const reason = explainVacancy(run, hosts, first);
    const vacancy = reason ? say('%s has no %s: %s.', of, role, reason) : say('%s has no %s.', of, role);
    return {text: paragraph([vacancy, describeSlaveReads(run, hosts, of)])};
  }

  if (role === 'master' && holders.length > 1) {
    const remark = model === 'rocketmq' && say('Both have brokerId 0 and keep separate logs.');
    return {text: say('%s each act as the master of %s (split brain).', list(holders.map(l => l.host)), of), remark};
  }

  const state = describeElected(run, holders, host => say('%s is the %s of %s.', host, role, of));
  const leader = hosts.find(h => h.name === holders[0].host);
  if (model === 'rocketmq' && leader.name !== first.host)
    return {...state, remark: say('%s now has brokerId 0, which clients learn only when they next poll the route.', leader.name)};

  const nodes = hosts.filter(h => h.kind === 'server');
  const reached = nodes.filter(h => !h.status && !leader.cut?.includes(h.name));
  const alone = model === 'rabbitmq' && role === 'leader' && state.healthy && reached.length <= nodes.length / 2;
  return alone ? {text: paragraph([state.text, say('It cannot reach a majority.')])} : state;
}

/**
 * Describes a plain RabbitMQ queue, which has a home node instead of a leader.
 * @param {SmallRun} run
 * @param {SequenceHost[]} hosts
 * @returns {LeaderState | undefined}
 */
function describeHomeNode(run, hosts) {
  const queue = run.sequence.hosts.flatMap(h => h.rows || []).find(r => r.facts?.[0]?.name === 'home');
  if (!queue) return undefined;

  const home = hosts.find(h => h.name === queue.facts[0].value);
  if (home.status) return {text: say('%s is unavailable: its only replica is on %s.', queue.name, home.name)};

  const cutOff = hosts.filter(h => h.kind === 'server' && !h.status && home.cut?.includes(h.name)).map(h => h.name);
  if (cutOff.length) return {text: say('%s is unavailable on %s: its only replica is on %s.', queue.name, list(cutOff), home.name)};
  return {text: say('%s is served by %s, which has its only replica.', queue.name, home.name), healthy: true};
}

/**
 * Returns the state of each role at the end of a run, the controller's first.
 * @param {SmallRun} run
 * @returns {LeaderState[]}
 */
export function describeLeaders(run) {
  const hosts = run.hostsAfter(run.last);
  const firsts = listLeaderships(run.sequence.hosts).filter(l => l.of !== 'cluster').sort((a, b) => a.of.localeCompare(b.of));
  return [describeController(run, hosts), describeHomeNode(run, hosts), ...firsts.map(first => describeLeader(run, hosts, first))].filter(Boolean);
}
