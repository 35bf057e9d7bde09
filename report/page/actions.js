// actions.js: the names and descriptions of faults.
import {say, msg} from './words.js';

/** @type {Record<string, string>} The effect of each fault, in one line. */
const EFFECTS = {
  kill: msg('Like kill -9: memory is lost, written files are kept'),
  stop: msg('The process shuts down cleanly (SIGTERM)'),
  pause: msg('Alive but unresponsive, like a long GC pause'),
  'power-loss': msg('Data that is not yet on disk is lost as well'),
  wipe: msg('It loses power and its disk, and never returns'),
  partition: msg('Keeps running, but cannot communicate'),
  'partition link': msg('All packets on this link are dropped'),
  cut: msg('Keeps running, but cannot communicate'),
  isolate: msg('Clients can still reach it'),
  heal: msg('Ends all faults on this host'),
  send: msg('The application hands one more message to its client library'),
  promote: msg('Restarts this slave with brokerId=0'),
  delay: msg('Every packet arrives late'),
  loss: msg('Some packets are dropped and retransmitted'),
  'disk-slow': msg('Every write and fsync takes longer'),
  'disk-stall': msg('Disk I/O blocks until the fault ends'),
  'client-crash': msg('The application crashes'),
};

/** @type {Record<string, string>} The faults that a live cluster offers. */
const ORDERS = {
  kill: msg('Kill the process'),
  stop: msg('Graceful shutdown'),
  pause: msg('Pause the process'),
  'power-loss': msg('Cut the power'),
  cut: msg('Disconnect the network'),
  isolate: msg('Isolate from the other servers'),
  heal: msg('End the fault'),
};

/** @type {Record<string, string>} The label next to a host's name while a fault is active. */
const AILMENTS = {
  'disk-slow': msg('slow disk'),
  'disk-stall': msg('disk stalled'),
  'disk-error': msg('disk errors'),
  'disk-full': msg('disk full'),
  'disk-lie': msg('fsync ignored'),
  'disk-corrupt': msg('corrupt files'),
  memory: msg('low memory'),
  cpu: msg('slow CPU'),
  delay: msg('network delay'),
  loss: msg('packet loss'),
  bandwidth: msg('low bandwidth'),
  'clock-jump': msg('clock jump'),
  'clock-drift': msg('clock drift'),
};

/** @type {(action: string) => string} */
export const effectOf = action => say(EFFECTS[action] ?? '');

/** @type {(order: string) => string} */
export const orderWords = order => say(ORDERS[order] ?? order);

/** @type {(action: string) => string} */
export const ailmentOf = action => say(AILMENTS[action] ?? '');
