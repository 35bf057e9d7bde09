// question.js: one interview question: its answer, the deciding picture of its lesson, its follow-ups and its quiz.
// Practice shows these parts one by one. The end of a task and the comparison show a question in brief.
import {say, local} from './words.js';
import {page, make, button} from './page.js';
import {HttpEngine} from './engine-http.js';
import {drawFailure} from './failure.js';
import {lessonNamed, lessonTitle, lessonRequest, offerTasks} from './lesson.js';
import {showDecidingPicture} from './exhibits.js';
import {verdictOn} from './sentences.js';

/** @typedef {{en: string, zh?: string}} Bilingual */
/** @typedef {{question: Bilingual, answer: Bilingual}} FollowUp */
/**
 * @typedef {object} Card as the engine's practice.Card
 * @property {string} id
 * @property {Bilingual} text
 * @property {string[] | null} brokers
 * @property {Bilingual} [subject]
 * @property {Bilingual[] | null} answer a term or a setting has none, because its text says it all
 * @property {number} spoken
 * @property {Bilingual} summary
 * @property {FollowUp[]} [followUps]
 * @property {FollowUp[]} [asked]
 * @property {{title: Bilingual, choices: Bilingual[], right: number}} [claim]
 * @property {string} [scenario]
 * @property {boolean} [drawn]
 * @property {string[]} [systems]
 * @property {string[]} [sources]
 * @property {string} [lesson]
 * @property {number} picture the index of a stop of the lesson
 * @property {any} [prediction]
 */

export const BROKERS = ['kafka', 'rocketmq', 'rabbitmq'];

/** @type {Map<string, Promise<any>>} the engine's answers by lesson, which several questions share */
const lessonRuns = new Map();

/** @type {Map<string, Promise<Card[]>>} by broker */
const questionLists = new Map();

/** Returns the questions about a broker, or all. They are too large for the first picture, so they are fetched on first use, and again after a failure. */
export function loadQuestions(broker = '') {
  const forget = (/** @type {Error} */ e) => {
    questionLists.delete(broker);
    throw e;
  };
  if (!questionLists.has(broker)) questionLists.set(broker, page.engine.cards(broker).catch(forget));
  return questionLists.get(broker);
}

/** @type {(id: string) => Promise<any>} Returns a question; undefined if it cannot be loaded, because the page that quotes it works without. */
export const findQuestion = id => loadQuestions().then(all => all?.find(q => q.id === id), () => undefined);

/**
 * Returns the first paragraph of an answer, with the direct reply in bold.
 * @param {any} q
 */
export function drawReply(q) {
  const reply = local(q.summary);
  return make('p', {}, make('strong', {textContent: reply}), local(q.answer[0]).slice(reply.length));
}

/**
 * Returns as much of an answer as one says in an interview.
 * @param {Card} q
 */
export function drawSpoken(q) {
  if (q.claim) return [make('p', {textContent: local(q.summary)})];
  return [drawReply(q), ...q.answer.slice(1, q.spoken).map(text => make('p', {textContent: local(text)}))];
}

/**
 * Returns the rest of an answer.
 * @param {Card} q
 */
export function drawDetails(q) {
  const items = q.answer.slice(q.spoken).map(text => make('li', {textContent: local(text)}));
  return items.length ? [make('ul', {}, ...items)] : [];
}

/** @type {(followUp: FollowUp) => HTMLElement[]} Returns its question and its answer. */
export const drawFollowUp = ({question, answer}) => [make('p', {className: 'asks', textContent: local(question)}), make('p', {textContent: local(answer)})];

/** @type {(id: string, className?: string) => HTMLElement} */
export const lessonButton = (id, className = 'go') => button(lessonTitle(lessonNamed(id)), () => page.act.go('#' + id), className);

/** @type {(q: any) => HTMLElement} */
export const linkQuestion = q => make('a', {href: '#questions/' + q.id, textContent: local(q.text)});

/** @param {string} id */
function runLesson(id) {
  // The server ends a client's request when its next one arrives, so each picture is a client of its own.
  const engine = page.engine instanceof HttpEngine ? new HttpEngine() : page.engine;
  if (!lessonRuns.has(id)) lessonRuns.set(id, engine.play(lessonRequest(id), new AbortController().signal));
  return lessonRuns.get(id);
}

/**
 * Returns a figure that gets a lesson's deciding picture once the lesson has run. The lesson's interview answer follows it.
 * @param {Card} q
 */
export function lessonFigure(q) {
  const figure = make('figure', {}, say('Simulating …'));
  const fill = async () => {
    try {
      const answer = await runLesson(q.lesson);
      showDecidingPicture(figure, q.picture, answer);
      figure.after(make('details', {}, make('summary', {textContent: say('In an interview')}), make('p', {textContent: local(answer.lesson.interview)})));
    } catch (e) {
      lessonRuns.delete(q.lesson);
      figure.replaceChildren(drawFailure(e, () => figure.replaceWith(lessonFigure(q))));
    }
  };
  fill();
  return figure;
}

/**
 * Returns a quiz. A choice is replaced by the verdict on it.
 * @param {any} prediction
 */
function quizOf(prediction) {
  /** @type {(guess: number) => void} */
  const choose = guess => {
    const verdict = make('p', {className: 'verdict', tabIndex: -1, textContent: verdictOn(prediction, guess)});
    choices.replaceWith(verdict);
    verdict.focus();
  };
  const buttons = prediction.choices.map((/** @type {any} */ choice, /** @type {number} */ i) => button(local(choice), () => choose(i)));
  const choices = make('div', {className: 'choices'}, ...buttons);

  const offer = make('summary', {textContent: say('Test yourself')});
  return make('details', {className: 'quiz'}, offer, make('p', {textContent: local(prediction.text)}), choices);
}

/**
 * Returns the links to the documentation, and the command for a run that the page cannot draw.
 * @param {Card} q
 * @returns {HTMLElement[]}
 */
export function drawSources(q) {
  const links = (q.sources || []).map(href => make('a', {href, textContent: href, target: '_blank', rel: 'noreferrer'}));
  if (!q.scenario || q.drawn) return links;
  return [...links, make('p', {className: 'related'}, say('In a terminal'), make('code', {textContent: 'mqsim run ' + q.scenario}))];
}

/**
 * Returns the ways to the lesson, the run and the task that support an answer.
 * @param {Card} q
 */
function evidenceFor(q) {
  const ways = make('div', {className: 'ways'});
  if (q.lesson) ways.append(lessonButton(q.lesson, 'go primary'));
  if (q.drawn) ways.append(button(say('Watch the run'), () => page.act.open(q.scenario, q.systems), q.lesson ? 'go' : 'go primary'));
  ways.append(...offerTasks(q.lesson, q.id));
  return ways;
}

/**
 * Returns what an opened question shows. The follow-ups that a search asked for come first, and the first one's question is the title.
 * @param {Card} q
 * @returns {HTMLElement[]}
 */
export function answerOf(q) {
  const followUps = (q.followUps || []).flatMap(drawFollowUp);
  return [
    ...(q.asked || []).flatMap(drawFollowUp).slice(1),
    q.asked && make('p', {className: 'asks', textContent: local(q.text)}),
    ...drawSpoken(q),
    ...drawDetails(q),
    q.lesson && !q.claim && lessonFigure(q),
    followUps.length && make('details', {className: 'follow-ups'}, make('summary', {textContent: say('Follow-up questions')}), ...followUps),
    q.prediction && quizOf(q.prediction),
    evidenceFor(q),
    ...drawSources(q),
  ].filter(Boolean);
}
