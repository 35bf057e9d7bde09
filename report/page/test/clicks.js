// clicks.js: tries the actions of free play on the real engine, without a browser. TestEveryClick starts it.
// Usage: node clicks.js ENGINE_URL SCENARIO STRIDE SEQUENCES FIRST_SEED. It tries one in STRIDE single actions, and prints each problem.
import assert from 'node:assert/strict';
import {setLanguage, local} from '../words.js';
import {linkOf, requestOf} from '../edits.js';
import {SMALL_CLUSTERS, withOption} from '../free-clusters.js';
import {offersFor, faultsInForce} from '../free-actions.js';
import {Player, addAction, findCue} from '../free-player.js';
import {listEvents} from '../free-sentences.js';
import {listLost} from '../free-verdict.js';
import {findMarks, chooseLook} from '../sequence-marks.js';

const [url, scenario, ...numbers] = process.argv.slice(2);
const [stride, sequences, firstSeed] = numbers.map(Number);
const cluster = SMALL_CLUSTERS.find(c => c.scenario === scenario);
const start = {v: 1, scenario, edits: []};

// Plays that once ended with a false or empty headline: the position of a switch, the actions, each at a rest, and what the ending says.
const KNOWN_PLAYS = {
  'small-kafka-acks': [['', 'kill broker-1, kill broker-2, send producer-0, kill broker-3, send producer-0, heal broker-1', /no leader: broker-1 .* ISR/]],
  'small-kafka-controller': [
    ['', 'kill zk-1, kill broker-1, send producer-0', /no controller: an election needs ZooKeeper/],
    ['', 'isolate broker-1, kill broker-2', /orders-0 has no leader\./], // broker-3 is elected, but the controller cannot tell it
    ['', 'kill broker-3, kill broker-2, heal broker-3', /no leader: broker-3 .* ISR/],
  ],
  'small-rocketmq-disk': [['', 'power-loss broker-a-1, wipe broker-a-0, send producer-0', /broker-a-0 is destroyed/]],
  'small-rocketmq-promote': [['', 'kill broker-a-0, promote broker-a-1, send producer-0, heal broker-a-0', /split brain.* Both have brokerId 0 and keep separate logs\./]],
  'small-rabbitmq-queue': [
    ['mirrored', 'kill n1, kill n2, kill n3, heal n1', /no master: .*n1 cannot finish booting/],
    ['', 'isolate n1', /orders-0 is unavailable on n2 and n3/],
  ],
};

const player = new Player({play: async request => (await fetch(url, {method: 'POST', body: JSON.stringify(request)})).json()});

const listOffers = (run, index) => run.sequence.hosts.flatMap(h => offersFor(run, h.name, index));
const listCells = (hosts, kind) => hosts.filter(h => h.kind === kind).flatMap(h => h.rows[0].cells ?? []);
const listTexts = run => run.sequence.steps.map((_, i) => run.describe(i).join(' '));
const wordEnding = run => [run.verdict.head, run.verdict.detail, ...listEvents(run).map(e => e.text)].join(' ');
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

// Returns the running hosts that lead each partition, replicated queue and broker group in the picture, and those that are its controller.
function findLeaders(run, index = run.last) {
  const listRoles = ({name, kind, role, rows = []}) => [
    ...(name.startsWith('controller') || /controller/.test(role) ? ['controller'] : []),
    ...(kind === 'server' && role === 'master' ? [name.replace(/-\d$/, '')] : []),
    ...rows.filter(r => ['leader', 'master'].includes(r.role)).map(r => r.name),
  ];
  const running = run.hostsAfter(index).filter(h => !h.status);
  return run.sequence.hosts.flatMap(listRoles).map(of => ({of, hosts: running.filter(h => listRoles(h).includes(of)).map(h => h.name)}));
}

// The headline names each new leader, or says that there is none, but does not begin with that. Only a cluster with all its leaders is green.
function checkLeaders(run) {
  const {head, stage} = run.verdict;
  const firsts = findLeaders(run, -1);
  assert.doesNotMatch(head, /^(\S+ (is the|has no|is served|is unavailable|and \S+ each act)|There is no controller)/, 'the headline begins with its point');
  if (!run.actions.length) assert.doesNotMatch(head, /is the|is served/, 'no leader has changed');

  for (const [i, {of, hosts}] of findLeaders(run).entries()) {
    const vacancy = new RegExp(of === 'controller' ? 'There is no controller: \\w' : `${of} has no (leader|master)(\\.|: \\w)`);
    assert.equal(vacancy.test(head), !hosts.length, `${of} is led by [${hosts}], and the headline is "${head}"`);
    const unchanged = String(hosts) === String(firsts[i].hosts);
    for (const host of hosts) assert(unchanged || host.startsWith('controller') || head.includes(host), `"${head}" does not name ${host}`);
    if (hosts.length !== 1) assert(['lost', 'harmed'].includes(stage), `${of} is led by [${hosts}], and the stage is ${stage}`);
  }

  const [, outsider] = head.match(/broker-(\d) is running, but only members of the ISR/) ?? [];
  const tables = run.hostsAfter(run.last).filter(h => !h.status && /controller|zk/.test(h.role ?? h.name)).flatMap(h => h.rows ?? []);
  const isr = tables.flatMap(r => r.facts ?? []).find(f => f.value.includes('ISR'))?.value.split('ISR')[1];
  assert(!outsider || (isr && !isr.includes(outsider)), `the picture does not show that broker-${outsider} is outside the ISR`);
  assert.doesNotMatch(head, /members of the SyncStateSet/, 'the picture does not show the SyncStateSet');
}

// The engine runs on for minutes after the rest, and the ending must not tell what happens then.
function checkFuture(run) {
  const ending = wordEnding(run).toLowerCase();
  const {exits = [], picture} = run.result;
  const listMoments = happened => picture.moments.filter(m => m.t <= run.restTime === happened).map(m => m.text.en.toLowerCase());

  for (const text of listMoments(false)) assert(listMoments(true).includes(text) || !ending.includes(text), `the ending foretells "${text}"`);
  for (const {host, at} of exits) assert.equal(ending.includes(`${host} exited`), at <= run.restTime, `the ending tells the exit of ${host} at ${at}`);
  for (const {t, text} of listEvents(run)) assert(t <= run.restTime, `"${text}" comes after the rest`);
}

// The elections and rebalances that the picture has shown since the last action stay readable.
function checkEvents(run) {
  const events = listEvents(run).map(e => e.text);
  const changes = run.actions.at(-1)?.name === 'send' ? [] : run.sequence.steps.filter(s => s.t >= run.since).flatMap(s => s.effects ?? []);
  for (const {kind, host, row, text} of run.earlier ? changes : []) {
    const elected = kind === 'role' && /leader|master|controller/.test(text.en) && !run.actions.some(a => a.name === 'heal' && a.host === host);
    const assigned = kind === 'fact' && row === 'processed' && !text.en.includes('nothing');
    if (elected || assigned) assert(events.some(e => e.includes(host)), `no event tells "${text.en}"`);
  }
}

// The marks have every loss. The headline has each finding with a new loss, and none that the previous rest has told.
function checkLosses(run) {
  const lost = listLost(run.verdict.findings);
  const marked = [...findMarks(run.sequence.steps)].flatMap(([message, look]) => (look === 'lost' ? [message] : []));
  assert.deepEqual(marked.sort((a, b) => a - b), lost, 'the messages that are marked as lost');

  const earlier = run.previousRest()?.verdict.findings ?? [];
  for (const {kind, text, messages} of run.verdict.findings.filter(f => listLost([f]).length)) {
    const told = messages.every(m => earlier.some(f => f.kind === kind && f.messages.includes(m)));
    assert.equal(run.verdict.head.includes(text), !told, `the headline ${told ? 'repeats' : 'lacks'} "${text}"`);
  }
}

// The assurance is compared with the ledger and the producers' cards. A cluster is not expected to recover before its repair.
function checkPoint(run) {
  const {assurance, detail} = run.verdict;
  if (assurance) assert.equal(countLosses(run) + run.result.metrics.lost, 0, `messages are lost, despite "${assurance}"`);
  const acked = listCells(run.hostsAfter(run.last), 'producer').some(c => ['acked', 'weak', 'sent'].includes(c.state));
  if (assurance) assert.equal(assurance.includes('none was acknowledged'), !acked, assurance);
  if (faultsInForce(run.actions).length) assert.doesNotMatch(detail, /did not fully recover/);
}

// The page rewords some requests, and must keep their fate.
function checkStuck(run) {
  run.sequence.steps.forEach(({request}, i) => {
    if (request?.stuck) assert.match(run.describe(i)[0], /This does not get through\.$/);
  });
}

// The same run is worded again when the language changes.
function checkWords(run) {
  const english = [...listTexts(run), wordEnding(run)].join('\n');
  setLanguage('zh');
  const chinese = [...listTexts(run), wordEnding(run)].join('\n');
  setLanguage('en');

  assert.doesNotMatch(english + chinese, /undefined|NaN|false\b(?<!=false)|%s|\[object/);
  assert.doesNotMatch(chinese, /\b(the|has|is|messages?) /, 'the Chinese sentences');
  if (run.result.model !== 'rabbitmq') assert.doesNotMatch(english, /delivers message/, 'only RabbitMQ pushes');
  for (const {host} of run.actions.filter(a => a.name === 'wipe')) assert(!wordEnding(run).includes(`${host} has no power`), `${host} is destroyed`);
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

  // The ledger counts a consumed message that no log holds only once a leader serves the log without it.
  const counted = run.outcomes.flatMap(e => (['lost', 'erased', 'skipped'].includes(e.kind) ? e.messages : []));
  const uncounted = looks.filter(({message: m}) => run.result.model !== 'rabbitmq' && timesOf(m) && !run.holdersOf(m, run.last).length && !counted.includes(m));
  const marked = [...marks.values()].filter(m => m === 'lost').length + stranded.length;
  assert.equal(marked, countLosses(run) + uncounted.length, 'messages marked as lost or stranded');
  for (const message of stranded) assert(hosts.some(h => h.status && h.rows?.some(r => r.cells?.some(c => c.message === message))), `${message} is on no disk`);
  assert.equal(looks.filter(l => l.look === 'weak').length > 0, run.result.ledger.writes.weak > 0, 'a weak acknowledgement is marked');

  const fine = looks.every(l => l.look === 'acked' || l.look === 'sent') && !run.result.harms?.length;
  const led = findLeaders(run).every(l => l.hosts.length === 1) && !/its only replica is on|cannot reach a majority/.test(run.verdict.head);
  assert.equal(['safe', 'untested'].includes(run.verdict.stage), fine && led && !!run.result.picture.all_clear, `the stage is ${run.verdict.stage}`);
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
  for (const check of [checkRoles, checkLeaders, checkFuture, checkEvents, checkLosses, checkPoint, checkStuck, checkMarks, checkWords]) check(run);
  if (run.earlier) checkPast(run);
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
  if (!run) return;

  await attempt(run.request, checkOrder);
  const more = listOffers(run, run.last).filter(a => ['kill', 'heal'].includes(a.name));
  for (const action of more.filter((_, i) => i % stride === 0)) await attempt(addAction(run, action), checkRun);
}

async function tryKnownPlays() {
  for (const [label, actions, ending] of KNOWN_PLAYS[scenario] ?? []) {
    let run = await player.run(label ? withOption(start, cluster.switches.flatMap(s => s.options).find(o => o.label === label)) : start);
    for (const [name, host] of actions.split(', ').map(a => a.split(' ')))
      run &&= await attempt(addAction(run, offersFor(run, host, run.last).find(o => o.name === name)), checkRun);
    if (run) await attempt(run.request, last => assert.match(wordEnding(last), ending));
  }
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
await tryKnownPlays();
await trySingleActions();
for (let seed = firstSeed; seed < firstSeed + sequences; seed++) await trySequence(seed * SMALL_CLUSTERS.length + SMALL_CLUSTERS.indexOf(cluster));
