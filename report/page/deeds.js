// deeds.js: what somebody clicked, as changes of the request.
import {say, local} from './words.js';

export const exactly = t => Math.round(t * 1000) / 1000;

// faultEdit is a fault at t on a host, or on its link to a peer. choice: {for, everywhere, oneWay: the host whose packets are lost}.
export function faultEdit(run, host, peer, action, choice, t) {
  const f = {action: action.action, target: host, at: exactly(t), for: choice.for};
  for (const field of action.fields || []) if (field.default !== undefined) f[field.key] = field.default;
  if (peer) f.peer = peer;
  if (choice.oneWay) {
    f.one_way = true;
    if (choice.oneWay !== host) [f.target, f.peer] = [peer, host];
  }
  return choice.everywhere ? {fault: {...f, target: run.selectorOf(host, t)}} : {system: run.name, fault: f};
}

// broughtBack are the edits with an end, at t, of what somebody broke on a host; null if nothing of that kind lasts.
export function broughtBack(edits, run, host, t) {
  const mine = run.troublesAt(t).filter(x => x.from < t && [...x.hosts, ...(x.peers || [])].includes(host));
  const i = edits.findIndex(
    e => e.fault && (!e.system || e.system === run.name) && mine.some(x => x.action === e.fault.action && Math.abs(x.from - e.fault.at) < 0.01),
  );
  return i < 0 ? null : edits.map((e, k) => (k === i ? {...e, fault: {...e.fault, for: exactly(t - e.fault.at)}} : e));
}

/** @type {(key: string) => string} Returns a setting's key without its section, if the name repeats that, as broker.session.timeout.ms does. */
export const settingName = key => key.replace(/^(\w+)\.(?=\1\.)/, '');

// editWords says a change on a button; cluster is the name of the one that it is for.
export function editWords(edit, cluster, actions) {
  if (edit.set) {
    const setting = `${settingName(edit.set.key)} = ${edit.set.value}`;
    return cluster ? say('%s: %s', cluster, setting) : setting;
  }
  const who = cluster ? cluster + ' ' : '';
  const f = edit.fault;
  const known = actions.find(a => a.action === f.action);
  const span = f.at.toFixed(1) + (f.for ? '–' + (f.at + f.for).toFixed(1) : '');
  const target = {primary: say('every leader'), replica: say('one replica per cluster')}[f.target] ?? [f.target, f.peer].filter(Boolean).join(f.one_way ? ' → ' : ' – ');
  return `${who}${target}: ${known ? local(known.words) : f.action}, ${span} s`;
}
