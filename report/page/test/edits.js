// edits.js: checks how a change of a setting joins the earlier ones, without a browser. TestAnEditReplacesOnlyItsOwnSetting starts it.
import assert from 'node:assert/strict';
import {settingOf, withEdit} from '../edits.js';

const acks = (system, value) => settingOf(system, {key: 'producer.acks', value});
const apply = (...edits) => edits.reduce(withEdit, {v: 1}).edits;

assert.deepEqual(apply(acks('a', '1'), acks('a', '0')), [acks('a', '0')], 'the same setting of the same cluster');

const fault = {fault: {action: 'kill', target: 'broker-1', at: 5}};
for (const [earlier, what] of [
  [acks('b', '1'), 'the same setting of another cluster'],
  [settingOf('a', {key: 'producer.linger.ms', value: '5'}), 'another setting'],
  [{system: 'a', set: {key: 'producer.acks', value: '1'}}, 'a setting of an earlier release, which also changes other clusters'],
  [fault, 'a fault'],
]) {
  assert.deepEqual(apply(earlier, acks('a', '0')), [earlier, acks('a', '0')], what);
}
assert.deepEqual(apply(fault, fault), [fault, fault], 'a repeated fault');
