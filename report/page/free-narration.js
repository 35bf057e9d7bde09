// free-narration.js: the sentences above the picture of free play, and the buttons below them.
import {say, msg, local, lasting} from './words.js';
import {$, make, button, setText, buttonOf} from './page.js';
import {lessonNamed, lessonTitle} from './lesson.js';
import {drawReply, linkQuestion} from './question.js';
import {markTerms} from './terms.js';
import {SMALL_CLUSTERS, smallClusterOf, chosenOption, withOption} from './free-clusters.js';
import {offersFor, findLimit, faultsInForce, actionTitle, MOST_MESSAGES} from './free-actions.js';
import {findOption, hasFollowedCues, hasLeftTask} from './free-player.js';
import {paragraph, hasEffect} from './free-steps.js';
import {listEvents} from './free-sentences.js';
import {describeIdle} from './free-verdict.js';
import {comparisonOf} from './free-compare.js';

/** @import {Option} from './free-clusters.js' */
/** @import {Action} from './free-actions.js' */
/** @import {SmallRun} from './free-run.js' */
/**
 * @typedef {object} Scene is what the page shows, and what its buttons can do.
 * @property {SmallRun} now
 * @property {SmallRun | null} before the same actions before the last switch
 * @property {any} card the interview question, if the run is the last of its task
 * @property {import('./free-view.js').ClusterView} view
 * @property {ReturnType<typeof import('./free-player.js').findCue>} cue
 * @property {{act: (action: Action) => void, flip: (option: Option) => void, startAgain: () => void, goToCue: () => void,
 *   open: (scenario: string) => void, go: (hash: string) => void}} moves
 */
/** @typedef {[text: string, act: () => void]} Choice */
/**
 * @typedef {{stage: string, head: string, assurance?: string, detail: string, hint?: string, comparison?: HTMLElement,
 *   main?: Choice, others: Choice[]}} Narration
 */

const CHOICE_BUTTONS = ['free-first', 'free-second', 'free-third', 'free-fourth'];

/** @type {Record<string, string>} */
const LIMIT_WORDS = {
  messages: msg('The picture has room for %s messages. Start again to send more.'),
  actions: msg('This play has reached its limit of actions. Start again to try more.'),
};

/** @type {(limit: string) => string} */
export const describeLimit = limit => say(LIMIT_WORDS[limit] ?? '', MOST_MESSAGES);

/** @type {(request: any, other: any) => string} Names the switch in which a request differs from another. */
function switchWords(request, other) {
  const control = smallClusterOf(request).switches.find(s => chosenOption(request, s) !== chosenOption(other, s));
  return `${say(control.name)}=${say(chosenOption(request, control).label)}`;
}

/**
 * Says what a replay has in common with the run before it, or why a link repairs its faults.
 * @param {Scene} scene
 */
function replayWords({before, now}) {
  const old = now.actions.length && !now.request.actions;
  if (!before) return old ? say('This link is from an earlier release, which repairs every fault at %s', lasting(now.loadEnd)) : '';

  const setting = switchWords(now.request, before.request);
  const skipped = now.request.actions.find((/** @type {Action} */ a) => a.skipped);
  if (skipped) return say('Same actions, now with %s, which leaves out "%s" on %s', setting, actionTitle(skipped.name), skipped.host);
  if (now.actions.some(a => a.missed)) return say('With %s that step does not occur, so the action keeps its time', setting);
  return say('Same actions, same steps, now with %s', setting);
}

/**
 * Returns a choice for an action after the step shown, on the first of some hosts that offers it.
 * @param {Scene} scene
 * @param {string} name
 * @param {string[]} hosts
 * @param {string} text its argument is the host
 * @returns {Choice | undefined}
 */
function chooseAction({now, view, moves}, name, hosts, text) {
  const action = hosts.flatMap(host => offersFor(now, host, view.index)).find(o => o.name === name);
  return action && [say(text, action.host), () => moves.act(action)];
}

/** @type {(scene: Scene) => Choice | undefined} */
function chooseSend(scene) {
  const producers = scene.now.sequence.hosts.filter(h => h.kind === 'producer').map(h => h.name);
  return chooseAction(scene, 'send', producers, producers.length > 1 ? msg('Send from %s') : msg('Send a message'));
}

/**
 * Returns the next position of a switch, else the next task, else the course.
 * @param {Scene} scene
 * @returns {Choice}
 */
function suggestNext({now, moves}) {
  const {request} = now;
  const option = findOption(now);
  if (option) return [say('Replay with %s', switchWords(withOption(request, option), request)), () => moves.flip(option)];

  const next = SMALL_CLUSTERS[SMALL_CLUSTERS.indexOf(smallClusterOf(request)) + 1];
  return next ? [say('Next: %s', say(next.title)), () => moves.open(next.scenario)] : [say('Start with the first lesson'), () => moves.go('#lesson-1')];
}

/**
 * Returns what the task suggests when the cluster has settled; nothing once the learner plays on alone.
 * @param {Scene} scene
 * @returns {Choice | undefined}
 */
function suggestAtRest(scene) {
  const {now, before, cue, moves} = scene;
  if (cue?.index === now.last) return [say(cue.order, cue.host), () => moves.act(cue.action)];

  if (hasLeftTask(now)) return undefined; // each suggestion below would discard the learner's own play

  const {cues} = smallClusterOf(now.request);
  const missed = cues.some(({after}, i) => after && (now.actions[i]?.after?.kind !== after.kind || now.actions[i].after.message !== after.message));
  const harmless = !now.verdict.findings.length && !before;
  if (!now.actions.length || (hasFollowedCues(now) && missed && harmless)) return [say('Go to the critical moment'), moves.goToCue];
  return hasFollowedCues(now) ? suggestNext(scene) : undefined;
}

/**
 * @param {Scene} scene
 * @returns {Narration}
 */
function narrateRest(scene) {
  const {now, before, cue, moves} = scene;
  const {stage, head, assurance, detail, prompt, blocked} = now.verdict;
  const comparison = before && comparisonOf([before, now], [switchWords(before.request, now.request), switchWords(now.request, before.request)]);
  const limit = findLimit(now, 'send', now.restTime);

  const send = chooseSend(scene);
  const repair = chooseAction(scene, 'heal', faultsInForce(now.actions).map(f => f.host).reverse(), msg('Repair %s'));
  /** @type {Choice} */
  const again = [say('Start again'), moves.startAgain];
  const main = (limit && again) || suggestAtRest(scene) || (blocked && repair) || send || repair || again;
  const others = [send, repair, now.actions.length && again].filter(c => c && c[0] !== main[0]);

  const question = cue?.index === now.last ? say(cue.question, cue.host) : '';
  if (question && !now.actions.length) return {stage: 'cue', head: question, detail: paragraph([head, detail]), main, others};
  return {stage, head, assurance, detail: paragraph([detail, describeLimit(limit) || question || prompt]), comparison, main, others, hint: ''};
}

/**
 * @param {Scene} scene
 * @param {boolean} cued playback waits for the suggested fault
 * @returns {Narration}
 */
function narrateStep(scene, cued) {
  const {view, now, cue, moves} = scene;
  if (cued) {
    const head = paragraph([now.describeReplicas(view.index, cue.after.message), say(cue.question, cue.host)]);
    /** @type {Choice} */
    const main = [say(cue.order, cue.host), () => moves.act(cue.action)];
    return {stage: 'cue', head, detail: describeIdle(now.hostsAfter(view.index)), main, others: [[say('Keep playing'), () => view.playFrom(view.index + 1)]]};
  }

  const step = now.sequence.steps[view.index];
  const [head, detail] = now.describe(view.index);
  const stage = hasEffect(step, 'rest') ? now.findOwner(view.index).verdict.stage : ['wait', 'fault'].find(kind => hasEffect(step, kind)) || 'step';
  /** @type {Choice} */
  const skip = [say('Skip ahead'), () => view.go(view.haltFrom(view.index))];
  return {stage, head, detail, others: [skip, chooseSend(scene)].filter(Boolean)};
}

/**
 * Returns the end of a task: the interview question that it answers, the answer, and the way to its lesson. The first task also offers
 * the first lesson, which explains the words that the others take for granted.
 * @param {Scene} scene
 */
function drawAnswer({now, card, moves}) {
  const cluster = smallClusterOf(now.request);
  const lesson = lessonNamed(cluster.lesson);
  const basics = cluster === SMALL_CLUSTERS[0] ? [button(say('New to these words? Start with lesson 1'), () => moves.go('#lesson-1'), 'go')] : [];
  const question = make('h2', {}, make('small', {textContent: say('In an interview')}), linkQuestion(card));
  return [question, drawReply(card), button(lessonTitle(lesson), () => moves.go('#' + lesson.id), 'go'), ...basics];
}

/**
 * Writes the headline. Its assurance keeps a colour of its own, whatever the stage.
 * @param {string} head
 * @param {string} [assurance]
 */
function writeHead(head, assurance) {
  const el = $('free-head');
  if (!assurance) return setText(el, head);

  const [before, after] = head.split(assurance);
  if (el.textContent !== head) el.replaceChildren(before, make('span', {className: 'assurance', textContent: assurance}), after);
}

/**
 * Writes the sentences above the picture, and sets the buttons. They are never replaced, so the keyboard keeps its place.
 * @param {Scene} scene
 * @param {boolean} arrived the step's request is no longer in flight
 */
export function narrate(scene, arrived) {
  const {view, now, cue} = scene;
  const cued = arrived && view.index === cue?.index;
  const usual = paragraph([
    say('Click a server or client at any time to break it. The network is slowed to 50 ms a hop, so that you can aim.'),
    say('Click an underlined word to look it up; the words on a host are in its menu.'),
  ]);
  const {stage, head, assurance, detail, hint = usual, comparison, main, others} = view.index === now.last ? narrateRest(scene) : narrateStep(scene, cued);

  $('free').dataset.stage = stage;
  $('free-head').ariaLive = view.playing && stage === 'step' ? 'off' : 'polite'; // a screen reader cannot keep up with the requests
  const lead = replayWords(scene) || local(now.result.picture.moments.find((/** @type {any} */ m) => m.kind === 'scene')?.text);
  writeHead(head, assurance);
  for (const [part, text] of Object.entries({lead, detail, hint})) setText($('free-' + part), text || '');
  const events = view.index === now.last ? listEvents(now) : [];
  $('free-events').replaceChildren(...events.map(({delay, text}) => make('li', {}, make('time', {textContent: `+${delay.toFixed(1)} s`}), text)));
  $('free-comparison').replaceChildren(comparison || '');
  $('free-answer').replaceChildren(...(scene.card && view.index === now.last ? drawAnswer(scene) : []));
  $('free-lead').classList.toggle('replay', !!scene.before);
  markTerms($('free-head').parentElement);
  markTerms($('free-answer'));

  const choices = main ? [main, ...others] : others;
  CHOICE_BUTTONS.map(buttonOf).forEach((el, i) => {
    if (!choices[i] && el === document.activeElement) $('free-first').focus({preventScroll: true});
    Object.assign(el, {hidden: !choices[i], onclick: choices[i]?.[1], className: main && !i ? 'primary' : ''});
    setText(el, choices[i]?.[0] ?? '');
  });
  for (const el of view.targets) el.classList.toggle('cued', cued && el.dataset.host === cue.host);
}
