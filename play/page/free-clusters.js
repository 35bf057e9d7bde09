// free-clusters.js: what free play offers for each scenario of play/small: its switches, and the faults and changes that it suggests.
// Nothing here says what happens; the page takes that from the run.
import {msg} from './words.js';
import {settingOf} from './edits.js';

/** @import {Mark} from './free-aim.js' */
/** @typedef {{name: string, options: Option[]}} Switch The first option is what the scenario has. */
/** @typedef {{label: string, set?: {key: string, value: string}}} Option */
/** @typedef {{after: Mark, host: string, fault: string, question: string, order: string}} Cue A step at which playback waits, and suggests a fault. */
/** @typedef {{scenario: string, system: string, title: string, switches: Switch[], cues: Cue[], tries: Option[]}} SmallCluster */

/** @type {(key: string, ...values: string[]) => Switch} */
const switchOf = (key, ...values) => ({
  name: key.replace(/^\w+\./, ''),
  options: values.map((value, i) => ({label: value, set: i ? {key, value} : undefined})),
});

const ACKS = switchOf('producer.acks', '1', 'all', '0');
const REPLICAS = switchOf('topic.replication.factor', '3', '2');
const UNCLEAN = switchOf('topic.unclean.leader.election.enable', 'false', 'true');
const MIN_ISR = switchOf('topic.min.insync.replicas', '1', '2');
const BROKER_GROUPS = {...switchOf('brokerGroups', '1', '2'), name: msg('broker groups')};
const BROKER_ROLE = switchOf('broker.brokerRole', 'ASYNC_MASTER', 'SYNC_MASTER');
const QUEUE_TYPE = {
  name: msg('queue type'),
  options: [
    {label: msg('plain')},
    {label: msg('mirrored'), set: {key: 'policy.ha-mode', value: 'all'}},
    {label: msg('quorum'), set: {key: 'queue.x-queue-type', value: 'quorum'}},
  ],
};

const KILL_CUE = {fault: 'kill', question: msg('What if %s crashes now?'), order: msg('Kill %s')};
const CUT_CUE = {fault: 'isolate', question: msg('What if the follower %s is cut off now?'), order: msg('Cut off %s')};
const WIPE_CUE = {fault: 'wipe', question: msg('What if %s loses its disk now?'), order: msg('Destroy %s and its disk')};

/** @type {(message: number) => Mark} */
const ackOf = message => ({kind: 'ack', message, host: 'producer-0'});

/** @type {SmallCluster[]} The first one is the front page. */
export const SMALL_CLUSTERS = [
  {
    scenario: 'small-kafka-acks',
    system: 'kafka',
    title: msg('Lose an acknowledged message'),
    switches: [ACKS],
    cues: [{...KILL_CUE, host: 'broker-1', after: ackOf(2)}],
    tries: [ACKS.options[1]],
  },
  {
    scenario: 'small-kafka-isr',
    system: 'kafka',
    title: msg('Shrink the ISR, kill the leader'),
    switches: [REPLICAS, UNCLEAN, MIN_ISR],
    cues: [
      {...CUT_CUE, host: 'broker-2', after: ackOf(1)},
      {...KILL_CUE, host: 'broker-1', after: ackOf(2)},
    ],
    tries: [REPLICAS.options[1], UNCLEAN.options[1]],
  },
  {
    scenario: 'small-rocketmq-master',
    system: 'rocketmq',
    title: msg('Kill the master'),
    switches: [BROKER_GROUPS, BROKER_ROLE],
    cues: [{...KILL_CUE, host: 'broker-a-0', after: {kind: 'replicated', message: 3, host: 'broker-a-0'}}],
    tries: [BROKER_GROUPS.options[1]],
  },
  {
    scenario: 'small-rocketmq-disk',
    system: 'rocketmq',
    title: msg('Lose the disk of the master'),
    switches: [BROKER_ROLE],
    cues: [{...WIPE_CUE, host: 'broker-a-0', after: {kind: 'produce', message: 2, host: 'broker-a-0'}}],
    tries: [BROKER_ROLE.options[1]],
  },
  {
    scenario: 'small-rabbitmq-queue',
    system: 'rabbitmq',
    title: msg('Kill the node of a queue'),
    switches: [QUEUE_TYPE],
    cues: [{...KILL_CUE, host: 'n1', after: ackOf(1)}],
    tries: QUEUE_TYPE.options.slice(1),
  },
];

/** @type {(request: any) => SmallCluster | undefined} */
export const smallClusterOf = request => SMALL_CLUSTERS.find(c => c.scenario === request?.scenario && !request.yaml);

/** @type {(edit: any, option: Option) => boolean} */
const selects = (edit, {set}) => !!set && edit.set?.key === set.key && edit.set.value === set.value;

/** @type {(request: any, control: Switch) => Option} */
export const chosenOption = (request, {options}) => options.find(o => request.edits.some((/** @type {any} */ e) => selects(e, o))) || options[0];

/**
 * Returns a request with a switch in another position.
 * @param {any} request
 * @param {Option} option
 */
export function withOption(request, option) {
  const {system, switches} = smallClusterOf(request);
  const {options} = switches.find(s => s.options.includes(option));
  const others = request.edits.filter((/** @type {any} */ e) => !options.some(o => selects(e, o)));
  return {...request, edits: option.set ? [...others, settingOf(system, option.set)] : others};
}
