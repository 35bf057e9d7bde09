// clicks.js: tries the actions of free play on the real engine, without a browser. TestEveryClick starts it.
// Usage: node clicks.js ENGINE_URL SCENARIO STRIDE SEQUENCES FIRST_SEED. It tries one in STRIDE single actions, and prints each problem.
import assert from 'node:assert/strict';
import {setLanguage, local} from '../words.js';
import {linkOf, requestOf} from '../edits.js';
import {SMALL_CLUSTERS, withOption} from '../free-clusters.js';
import {offersFor} from '../free-actions.js';
import {Player, addAction, findCue} from '../free-player.js';
import {findMarks, chooseLook} from '../sequence-marks.js';

const [url, scenario, ...numbers] = process.argv.slice(2);
const [stride, sequences, firstSeed] = numbers.map(Number);
const cluster = SMALL_CLUSTERS.find(c => c.scenario === scenario);
const start = {v: 1, scenario, edits: []};

const player = new Player({play: async request => (await fetch(url, {method: 'POST', body: JSON.stringify(request)})).json()});

const listOffers = (run, index) => run.sequence.hosts.flatMap(h => offersFor(run, h.name, index));
const listCells = (hosts, kind) => hosts.filter(h => h.kind === kind).flatMap(h => h.rows[0].cells ?? []);
const listTexts = run => run.sequence.steps.map((_, i) => run.describe(i).join(' '));
const isLoss = harm => ['lost', 'discarded', 'skipped'].includes(harm.kind);
const countLosses = ({result}) => (result.harms ?? []).filter(isLoss).reduce((sum, h) => sum + h.count, 0);

// A sentence that gives a host a role must agree with the picture below it.
function checkRoles(run) {
  listTexts(run).forEach((text, i) => {
    for (const [sentence, name, role] of text.matchAll(/([\w-]+) (?:is now the|is elected|becomes the|is promoted to) (leader|master|active controller|controller)/g)) {
      const host = run.hostsAfter(i).find(h => h.name === name);
      assert(host && !host.status && [host.role, ...(host.rows ?? []).map(r => r.role)].includes(role), `step ${i} says "${sentence}", unlike its picture`);
    }
  });
}

// The marks are compared with the consumers' cards and with the ledger, from neither of which they are derived.
function checkMarks(run) {
  const hosts = run.hostsAfter(run.last);
  const marks = findMarks(run.sequence.steps);
  const looks = listCells(hosts, 'producer').map(c => ({message: c.message, look: chooseLook(c.state, marks.get(c.message))}));
  const processed = listCells(hosts, 'consumer').filter(c => c.state !== 'waiting');
  const stranded = run.verdict.findings.flatMap(f => (f.kind === 'stranded' ? f.messages : []));
  const timesOf = message => processed.filter(c => c.message === message).length;

  for (const {message, look} of looks) {
    if (look === 'acked' || look === 'sent') assert.equal(timesOf(message), 1, `times that the ticked message ${message} was processed`);
    if (look === 'unread' && !stranded.includes(message)) assert.equal(timesOf(message), 0, `times that the unread message ${message} was processed`);
    if (look === 'duplicate') assert(timesOf(message) > 1, `message ${message} is marked as a duplicate`);
  }
  assert.equal([...marks.values()].filter(m => m === 'lost').length + stranded.length, countLosses(run), 'messages marked as lost or stranded');
  for (const message of stranded) assert(hosts.some(h => h.status && h.rows?.some(r => r.cells?.some(c => c.message === message))), `${message} is on no disk`);
  assert.equal(looks.filter(l => l.look === 'weak').length > 0, run.result.ledger.writes.weak > 0, 'a weak acknowledgement is marked');

  const fine = looks.every(l => l.look === 'acked' || l.look === 'sent') && !run.result.harms?.length;
  assert.equal(['safe', 'untested'].includes(run.verdict.stage), fine && !!run.result.picture.all_clear, `the stage is ${run.verdict.stage}`);
  assert.equal(run.verdict.findings.length === 0, fine, 'the verdict names a harm');
}

// The page keeps the earlier steps, so it is the engine's own recordings that have to agree.
function checkPast(run) {
  const arrivals = ({result}) => result.picture.sequences[0].steps.filter(s => s.t < run.since && s.request?.carries && !s.request.stuck);
  const [was, now] = [run.earlier, run].map(r => new Set(arrivals(r).map(s => `${s.t} ${local(s.request.text)}`)));
  assert.deepEqual(now, was, 'the requests before the action');

  const [before, after] = [run.earlier, run].map(r => listTexts(r).slice(0, run.stepBefore(run.since) + 1));
  assert.deepEqual(after, before, 'the sentences before the action');

  const lost = run.since > run.earlier.restTime ? run.earlier.verdict.findings.filter(f => f.kind === 'lost').flatMap(f => f.messages) : [];
  assert(!listCells(run.hostsAfter(run.last), 'consumer').some(c => lost.includes(c.message)), 'a message that was called lost has arrived');
}

function checkRun(run) {
  assert.equal(run.result.verdict, 'pass', `the run: ${run.result.invalid ?? ''}`);
  assert(!run.sequence.truncated, 'the recording is complete');
  assert(run.restTime < run.loadEnd, 'the cluster settles before the run ends');
  for (const {kind, cause} of run.verdict.findings) assert(cause, `the outcome "${kind}" has a cause`);
  checkRoles(run);
  checkMarks(run);
  if (run.earlier) checkPast(run);
  assert.doesNotMatch(listTexts(run).join('\n'), /undefined|NaN|false\b(?<!=false)|%s|\[object/);
}

async function press(run, options) {
  for (const option of options) run = await player.run(await player.flip(run, option));
  return run;
}

// A position of a switch gives the same play, whichever other position came before it.
async function checkOrder(run) {
  for (const control of cluster.switches)
    for (const option of control.options)
      for (const other of cluster.switches.flatMap(s => s.options)) {
        const [one, two] = [await press(run, [other, option]), await press(run, control.options.includes(other) ? [option] : [option, other])];
        assert.deepEqual(one.request, two.request, `${option.label} after ${other.label}`);
      }
}

// The receiver of a link sees the same play, also after switches.
async function checkLink(run, random) {
  const direct = await press(run, cluster.switches.map(s => random.pick(s.options)));
  checkRun(direct);

  const received = await new Player(player.engine).run(await requestOf(await linkOf(direct.request)));
  assert.deepEqual(listTexts(received), listTexts(direct), 'the sentences of a shared link');

  setLanguage('zh');
  const chinese = listTexts(await player.run(direct.request)).join('\n');
  setLanguage('en');
  assert.doesNotMatch(chinese, /\b(the|has|is|messages?) /, 'the Chinese sentences');
}

function makeRandom(seed) {
  let state = BigInt(seed);
  const below = n => {
    state = BigInt.asUintN(64, state * 6364136223846793005n + 1442695040888963407n);
    return Number(state >> 33n) % n;
  };
  return {below, pick: list => list[below(list.length)]};
}

async function attempt(request, check) {
  try {
    const run = await player.run(request);
    await check(run);
    return run;
  } catch (e) {
    const actions = (request.actions ?? []).map(a => `${a.name} ${a.host} at ${a.at}`);
    console.log(`${[...request.edits.map(e => `${e.set.key}=${e.set.value}`), ...actions].join(', ')}: ${e.message}\n  #${await linkOf(request)}`);
    process.exitCode = 1;
    return undefined;
  }
}

async function tryTask() {
  let run = await attempt(start, checkRun);
  while (run && findCue(run)) run = await attempt(addAction(run, findCue(run).action), checkRun);
  if (run) await attempt(run.request, checkOrder);
}

async function trySingleActions() {
  let count = 0;
  for (const request of [start, ...cluster.switches.flatMap(s => s.options.slice(1)).map(o => withOption(start, o))]) {
    const run = await player.run(request);
    assert(findCue(run), 'the task has its first suggestion under each switch');
    for (const action of listOffers(run, findCue(run).index)) if (count++ % stride === 0) await attempt(addAction(run, action), checkRun);
  }
}

// Half of the actions wait until the cluster has settled. Sends and repairs are drawn as often as all faults together.
async function trySequence(seed) {
  const random = makeRandom(seed);
  let run = await player.run(cluster.switches.reduce((request, s) => withOption(request, random.pick(s.options)), start));

  for (let left = 2 + random.below(5); run && left > 0; left--) {
    const first = run.stepBefore(run.since) + 1;
    const offers = listOffers(run, random.below(2) ? run.last : first + random.below(run.last - first + 1));
    const kind = offers.filter(o => ['send', 'heal', 'promote'].includes(o.name));
    run = await attempt(addAction(run, random.pick(random.below(2) && kind.length ? kind : offers)), checkRun);
  }
  if (!run) return;

  await attempt(run.request, last => checkLink(last, random));
  await attempt(run.request, checkOrder);
}

await tryTask();
await trySingleActions();
for (let seed = firstSeed; seed < firstSeed + sequences; seed++) await trySequence(seed * SMALL_CLUSTERS.length + SMALL_CLUSTERS.indexOf(cluster));
