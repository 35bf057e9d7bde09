// free-faults.js: the faults that a host of a small cluster offers at a step.
import {msg} from './words.js';
import {effectOf, orderWords} from './actions.js';
import {momentAfter, editsUpTo, endedAt} from './free-aim.js';

/** @import {SmallRun} from './free-run.js' */
/** @import {FaultEdit} from './free-aim.js' */

/** @type {Record<string, string[]>} by the kind of host */
const HOST_FAULTS = {
  server: ['kill', 'isolate', 'pause', 'power-loss', 'wipe'],
  coordinator: ['kill', 'pause'],
  producer: ['client-crash', 'cut'],
  consumer: ['client-crash', 'pause', 'cut'],
};

/** @type {Record<string, string>} The names that a live cluster's faults lack. Here isolation spares the coordinators. */
const MORE_ORDERS = {isolate: msg('Cut off from the other brokers'), wipe: msg('Destroy the machine'), 'client-crash': msg('Crash the client')};

/** @type {(name: string) => string} */
export const faultTitle = name => orderWords(MORE_ORDERS[name] ?? name);

/** @type {(edit: FaultEdit) => string} Returns the name under which the menu has a fault. */
export const faultNameOf = ({fault}) => (fault.action !== 'partition' ? fault.action : /^(producer|consumer)/.test(fault.target) ? 'cut' : 'isolate');

/**
 * Returns what can be done to a host just after a step, each with the edits that do it. Nothing can once the load has ended.
 * @param {SmallRun} run
 * @param {any[]} edits those of the run
 * @param {string} target
 * @param {number} index
 * @returns {{name: string, title: string, effect: string, at: number, edits: any[]}[]}
 */
export function offersFor(run, edits, target, index) {
  if (index >= run.last) return [];
  const {at, mark} = momentAfter(run.sequence, index);
  if (at >= run.loadEnd) return [];

  const hosts = run.hostsAfter(index);
  const {kind, status} = hosts.find(h => h.name === target);
  const cut = {action: 'partition', peer: hosts.filter(h => h.kind === 'server' && h.name !== target).map(h => h.name).join('+')};
  /** @type {Record<string, object>} */
  const keys = {isolate: cut, cut, wipe: {permanent: true}};

  const past = editsUpTo(edits, at);
  const holding = past.filter(e => e.fault?.target === target && !e.fault.for);
  const names = status === 'down' ? [] : HOST_FAULTS[kind].filter(name => !holding.some(e => faultNameOf(e) === name));
  const offers = names.map(name => ({name, edits: [...past, {system: run.result.system, fault: {action: name, target, at, ...keys[name]}, after: mark}]}));
  if (holding.length && !holding.some(e => e.fault.permanent))
    offers.unshift({name: 'heal', edits: past.map(e => (holding.includes(e) ? endedAt(e, at, mark) : e))});

  return offers.map(offer => ({...offer, at, title: faultTitle(offer.name), effect: effectOf(offer.name)}));
}
