// free-player.js: runs the requests of free play, and knows what to suggest next. It does not touch the page.
import {say, local} from './words.js';
import {Refusal} from './edits.js';
import {smallClusterOf, chosenOption, withOption} from './free-clusters.js';
import {findStep, aimAgain} from './free-aim.js';
import {actionsOf, withActions, performed, translateActions, offersFor} from './free-actions.js';
import {SmallRun} from './free-run.js';

/** @import {Option, Cue} from './free-clusters.js' */
/** @import {Action} from './free-actions.js' */

/** Enough for every beginning of the longest play, before and after a switch. */
const KEPT_ANSWERS = 80;

export class Player {
  /** @param {{play: (request: any, signal?: AbortSignal) => Promise<any>}} engine */
  constructor(engine) {
    this.engine = engine;
    /** @type {Map<string, any>} by the engine's request */
    this.answers = new Map();
  }

  /**
   * Returns the engine's answer for a request, and throws if it has no run.
   * @param {any} request
   * @param {AbortSignal} [signal]
   */
  async simulate(request, signal) {
    signal?.throwIfAborted();
    const translated = translateActions(request);
    const key = JSON.stringify(translated);
    const answer = this.answers.get(key) ?? await this.engine.play(translated, signal);

    const [problem] = answer.problems;
    if (problem) throw new Refusal(local(problem.text));
    if (!answer.results.results[0].picture?.sequences) throw new Refusal(say('With this change, no message is sent.'));

    this.answers.delete(key); // a map keeps its order of insertion
    if (this.answers.size >= KEPT_ANSWERS) this.answers.delete(this.answers.keys().next().value);
    this.answers.set(key, answer);
    return answer;
  }

  /**
   * Returns the run of a request. It continues the run without the last action, so it keeps the verdicts that the learner has seen.
   * @param {any} request
   * @param {AbortSignal} [signal]
   * @returns {Promise<SmallRun>}
   */
  async run(request, signal) {
    const actions = performed(request.actions ?? []);
    const earlier = actions.length ? await this.run(withActions(request, actions.slice(0, -1)), signal) : undefined;
    return new SmallRun(request, await this.simulate(request, signal), earlier);
  }

  /**
   * Returns the request of a run with a switch in another position, and with each action at its step there.
   * @param {SmallRun} run
   * @param {Option} option
   * @param {AbortSignal} [signal]
   */
  async flip(run, option, signal) {
    let request = withOption(withActions(run.request, []), option);
    for (const action of actionsOf(run)) {
      const soFar = await this.run(request, signal);
      const {at, index, missed} = aimAgain(soFar, action);
      const offer = offersFor(soFar, action.host, index).find(o => o.name === action.name);
      request = withActions(request, [...request.actions, {...action, peer: offer?.peer, at, missed, skipped: !offer}]);
    }
    return request;
  }
}

/** @type {(run: SmallRun, action: Action) => any} Returns the request that adds an action. It drops later ones, whose steps it removes. */
export const addAction = (run, action) => withActions(run.request, [...actionsOf(run, action.at), action]);

/**
 * Returns the cues of a task that the learner has yet to follow; null if the learner has done something else.
 * @param {SmallRun} run
 */
function listOpenCues(run) {
  const cues = [...smallClusterOf(run.request).cues];
  for (const {name, host} of run.actions) {
    while (cues[0]?.optional && cues[0].name !== name) cues.shift();
    if (cues.length && (cues[0].name !== name || cues[0].host !== host)) return null;
    cues.shift();
  }
  return cues;
}

/**
 * Returns the next suggested action, if the run has its step.
 * @param {SmallRun} run
 * @returns {Cue & {index: number, action: Action} | undefined}
 */
export function findCue(run) {
  for (const cue of listOpenCues(run) ?? []) {
    const index = cue.after ? findStep(run, cue.after) : run.last;
    const action = index >= 0 && offersFor(run, cue.host, index).find(o => o.name === cue.name);
    if (action) return {...cue, index, action};
    if (!cue.optional) break;
  }
  return undefined;
}

/** @type {(run: SmallRun) => boolean} Reports whether the learner has done what the task is about. Only then do its switches matter. */
export const hasFollowedCues = run => listOpenCues(run)?.length === 0;

/**
 * Returns the suggested position of a switch that follows the present ones.
 * @param {SmallRun} run
 */
export function findOption(run) {
  const {switches, tries} = smallClusterOf(run.request);
  const chosen = switches.map(s => chosenOption(run.request, s));
  return hasFollowedCues(run) ? tries[tries.findLastIndex(o => chosen.includes(o)) + 1] : undefined;
}

/** @type {(run: SmallRun) => boolean} Reports whether the learner has done more than the task's actions. */
export const hasLeftTask = run => run.actions.length > smallClusterOf(run.request).cues.length;

/** @type {(run: SmallRun) => boolean} Reports whether a task has nothing more to suggest. */
export const endsTask = run => hasFollowedCues(run) && !hasLeftTask(run) && !findOption(run);
