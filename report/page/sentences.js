// sentences.js: the headline: the prediction, the current event of the timeline, or the outcome.
import {say, msg, plural, local, list, sentenceOf} from './words.js';
import {page, shown} from './page.js';
import {scenarioNow} from './clusters.js';
import {lessonNow} from './lesson.js';

/** @import {Run} from './run.js' */
/** @import {Beat} from './pace.js' */
/**
 * @typedef {object} Headline
 * @property {string} head
 * @property {string} why
 * @property {Run[]} on the clusters that it names
 * @property {'question' | 'event' | 'end'} [stage]
 * @property {string} [summary] what a scenario teaches
 * @property {any} [stop] the stop of a lesson
 */

/** @type {(moment: any) => string} */
const causeOf = m => (m.because ? sentenceOf(say('Cause: %s', local(m.because))) : '');

/**
 * Says whether a prediction was right.
 * @param {{choices: any[], right: number}} prediction
 * @param {number | null} guess null if the question was skipped
 */
export function verdictOn({choices, right}, guess) {
  const answer = local(choices[right]);
  if (guess === null) return say('The answer is "%s".', answer);
  return guess === right ? say('Correct, the answer is "%s".', answer) : say('You chose "%s"; the answer is "%s".', local(choices[guess]), answer);
}

/**
 * Says once what happens in several clusters at one instant. An event of one cluster among several gets its name.
 * @param {Beat} beat
 * @returns {Headline}
 */
export function eventHeadline(beat) {
  const on = shown().filter(run => beat.items.some(i => i.run === run));
  const texts = beat.items.map(({m}) => local(m.text));
  const [{m: first}] = beat.items;
  if (beat.kind === 'stop') return {head: texts[0], why: '', on, stage: 'event', stop: first};
  let head = beat.items.map(({run}, i) => sentenceOf(say('%s: %s', run.title, texts[i]))).reduce((a, b) => say('%s %s', a, b));
  if (texts.every(text => text === texts[0]))
    head = on.length === page.rooms.length ? sentenceOf(texts[0], first.host) : sentenceOf(say('%s: %s', list(on.map(r => r.title)), texts[0]));
  else {
    // The same fault on hosts with different names: "broker-1 (leader of t0-0) is killed", "n1 (host of t0-0) is killed".
    const rest = beat.items.map(({m}, i) => (m.host && texts[i].startsWith(m.host) ? texts[i].slice(m.host.length).replace(/^ \(.*?\)|^（.*?）/, '').trimStart() : null));
    const leaders = beat.items.filter(({run, m}) => run.streams.some(s => run.leads(m.host, s, m.t - 0.001))).length;
    if (on.length === page.rooms.length && rest[0] && rest.every(r => r === rest[0]))
      head = sentenceOf(say(leaders === on.length ? msg('In each cluster, the leader %s') : msg('In each cluster, one server %s'), rest[0]));
  }
  return {head, why: causeOf(first), on, stage: 'event'};
}

/**
 * Says which clusters do not accept writes.
 * @param {number} t
 */
function stalledClusters(t) {
  const stalled = shown().filter(r => r.service(t).now).map(r => r.title);
  return stalled.length && page.rooms.length > 1 ? plural(stalled.length, '%s is not accepting writes.', '%s are not accepting writes.', list(stalled)) : '';
}

/**
 * Returns the stop on whose picture a lesson ends, so that the answer stands above what shows it.
 * @returns {Beat | undefined} nothing if the page ends on the clusters
 */
export function decidingBeat() {
  const lesson = page.answer?.lesson;
  if (!lesson?.changed && !lesson?.opening) return undefined;
  return page.beats.find(b => b.items[0].m.decides) || page.beats.at(-1);
}

/** @returns {Headline} */
function outcomeHeadline() {
  const {prediction, answer} = page;
  const last = decidingBeat()?.items[0];
  const scenario = answer.results.scenarios?.find((/** @type {any} */ s) => s.name === shown()[0].result.scenario);
  return {
    head: prediction ? verdictOn(prediction, page.guess) : say('The run has ended.'),
    why: local(answer.lesson?.verdict || prediction?.text),
    summary: page.asked.edits?.length ? '' : local(scenario?.lesson),
    on: last ? [last.run] : [],
    stop: last?.m,
    stage: 'end',
  };
}

/**
 * @param {number} t
 * @returns {Headline}
 */
export function headlineAt(t) {
  const lesson = lessonNow();
  if (page.asking) {
    const stop = lesson?.opening;
    return {head: local(page.prediction.text), why: local(lesson?.intro), on: shown().filter(r => r.name === stop?.system), stage: 'question', stop};
  }
  if (!page.live && t >= page.end) return outcomeHeadline();
  const beat = page.beats.findLast(b => !b.minor && b.t <= t + 1e-9) || (lesson?.opening && page.beats[0]);
  if (beat) {
    const headline = eventHeadline(beat);
    return headline.stop ? headline : {...headline, why: headline.why || page.live?.why() || stalledClusters(t)};
  }
  if (page.live) return page.live.idle();
  return {head: local((lesson || scenarioNow()).title) || scenarioNow().name, why: barHint(), on: []};
}

/** Explains the diagram to a first-time visitor. */
export const barHint = () =>
  page.act.room.machine
    ? say('Each bar is one replica of a partition or queue. Click a server to inject a fault.')
    : say('Each bar is one replica of a partition or queue.');
