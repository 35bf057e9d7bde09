// practice.js: a round of interview practice. The engine chooses the items as it does for mqsim learn; this asks them.
import {say, local, systemTitle} from './words.js';
import {page, $, make, button, meter, ignoreSecondClick} from './page.js';
import {load, arrive, addressNow, notePlace} from './router.js';
import {enterHome, drawHeading} from './home.js';
import {lastRound, practise} from './progress.js';
import {BROKERS, drawSpoken, drawDetails, drawFollowUp, drawSources, lessonFigure, lessonButton, linkQuestion} from './question.js';
import {verdictOn} from './sentences.js';
import {markTerms} from './terms.js';

/** @import {Card} from './question.js' */
/** @import {State} from './storage.js' */
/** @typedef {{state: State, card?: Card, again?: boolean, lastClaim?: Card, revisit?: Card[], mastered: number, total: number}} Step */

/** The path of its address. */
export const PRACTICE = 'questions';

const ALL_BROKERS = 'all'; // as a round in the address

/** @type {Step} the engine's last response. The address says whether an answer is shown. */
let practiceStep;

const roundNow = () => practiceStep.state.rounds[0];

/** Returns the learner's date as 2006-01-02. */
function today() {
  const now = new Date();
  return [now.getFullYear(), now.getMonth() + 1, now.getDate()].map(n => String(n).padStart(2, '0')).join('-');
}

/**
 * Asks the engine for the next step of a round.
 * @param {object} request as the engine's practice.Request
 * @param {AbortSignal} signal
 */
async function fetchStep(request, signal) {
  const step = await practise({today: today(), ...request});
  signal.throwIfAborted();
  practiceStep = step;
  arrive(PRACTICE);
  notePlace({round: (roundNow().brokers ?? []).join('.') || ALL_BROKERS});
}

/**
 * Shows the round that an address names, or else the one that was opened last.
 * @param {Record<string, string>} params
 * @param {AbortSignal} signal
 */
export async function showPractice({round}, signal) {
  const brokers = round ? BROKERS.filter(b => round.split('.').includes(b)) : (lastRound()?.brokers ?? []);
  await fetchStep({brokers: brokers.length < BROKERS.length ? brokers : [], resume: !!round}, signal);
  enterHome('#' + PRACTICE);
  drawPractice();
}

/** Catches up with the answers that were given elsewhere. An answer that the learner is reading stays, and so does a request under way. */
export function refreshPractice() {
  const waitsForLearner = $('home').querySelector('.turn:not(:has(.spoken))') && !page.busy;
  if (!waitsForLearner) return;
  const stored = lastRound(roundNow().brokers ?? []);
  if (String([stored?.items, stored?.done]) !== String([roundNow().items, roundNow().done])) continueRound({});
}

/**
 * Makes a move in the round, and shows what follows.
 * @param {{brokers?: string[], item?: string, at?: number, known?: boolean, next?: boolean, resume?: boolean}} move as in practice.Request
 * @param {{answer?: number, chose?: number}} [verdict] the choice on a claim, which is shown once it has been recorded
 */
function continueRound(move, {answer, chose} = {}) {
  const request = {brokers: roundNow().brokers ?? [], resume: true, ...move};
  const work = async (/** @type {AbortSignal} */ signal) => {
    const moves = [...$('home').querySelectorAll('button')].filter(el => el.matches('.moves *'));
    for (const el of moves) el.disabled = true;
    try {
      await fetchStep(request, signal);
    } finally {
      for (const el of moves) el.disabled = false;
    }
    notePlace({answer, chose});
    drawPractice();
    scrollTo(0, 0);
  };
  load(work, {waiting: say('Loading')});
}

/**
 * Returns the item that the step and the address name together. There is no card at the end of the round.
 * @returns {{card?: Card, position: number, again?: boolean, answered: boolean, chose?: number}}
 */
function itemNow() {
  const {card, again, lastClaim} = practiceStep;
  const {done} = roundNow();
  const answer = Number(addressNow().params.answer);
  const chose = Number(addressNow().params.chose);
  if (answer === done && lastClaim?.claim.choices[chose]) return {card: lastClaim, position: done, answered: true, chose};
  return {card, position: done + 1, again, answered: answer === done + 1 && !card?.claim};
}

/** Shows the round, and gives the focus to what is new, so that a screen reader reads it and Tab leads to its buttons. */
function drawPractice() {
  const {card, position, again, answered, chose} = itemNow();
  if (!answered) notePlace({answer: null, chose: null}); // the round may have gone on elsewhere
  const turn = make('section', {className: 'turn'}, ...(card ? drawItem(card, position, again) : drawRoundEnd()));
  if (card) turn.append(...(answered ? revealItem(card, chose) : askItem(card)));
  turn.addEventListener('click', ignoreSecondClick, true);
  turn.dataset.brokers = card?.brokers.join(' ') ?? '';
  const list = Object.assign(button(say('All questions and search'), () => page.act.go('#questions/all'), 'go'), {id: 'all-questions'});
  $('home').replaceChildren(drawHeading('#' + PRACTICE, list), make('div', {className: 'practice'}, drawBrokers(), turn));
  markTerms(turn);
  /** @type {HTMLElement} */ (turn.querySelector('.spoken') || turn.querySelector('h2')).focus({preventScroll: true});
}

/** Returns a switch for each broker. Each choice has a round of its own. */
function drawBrokers() {
  const {brokers = []} = roundNow();
  /** @type {(text: string, on: boolean, then: string[]) => HTMLElement} */
  const choice = (text, on, then) => {
    const choose = () => String(then) !== String(brokers) && continueRound({brokers: then.length < BROKERS.length ? then : [], resume: false});
    return Object.assign(button(text, choose), {ariaPressed: String(on)});
  };
  const toggled = (/** @type {string} */ broker) => BROKERS.filter(b => brokers.includes(b) !== (b === broker));
  const each = BROKERS.map(b => choice(systemTitle(b, b), brokers.includes(b), toggled(b)));
  return make('div', {className: 'filter', role: 'group', ariaLabel: say('Brokers to practise')}, choice(say('All'), !brokers.length, []), ...each);
}

/**
 * Returns the buttons that go on, each with its key: the space bar if there is one, and else their numbers.
 * @param {HTMLElement[]} buttons
 */
function drawMoves(...buttons) {
  buttons.forEach((el, i) => {
    el.ariaKeyShortcuts = buttons.length > 1 ? String(i + 1) : 'Space';
    el.dataset.key = buttons.length > 1 ? String(i + 1) : say('Space');
  });
  return make('div', {className: 'ways moves'}, ...buttons);
}

/**
 * Presses the button of a key. A button or a link that has the focus keeps the space bar and Enter.
 * @param {KeyboardEvent} e
 */
export function onPracticeKey(e) {
  const confirms = [' ', 'Enter'].includes(e.key) && !(/** @type {Element} */ (e.target).matches('button, a, summary'));
  const move = [...$('home').querySelectorAll('button')].find(el => el.ariaKeyShortcuts === (confirms ? 'Space' : e.key));
  if (!move || e.ctrlKey || e.metaKey) return;
  e.preventDefault();
  if (!e.repeat) move.click();
}

/**
 * Returns a question or a claim, below its place in the round.
 * @param {Card} card
 * @param {number} position from 1
 * @param {boolean} [again] it has been missed before
 */
function drawItem(card, position, again) {
  const total = roundNow().items.length;
  const notes = [say('%s of %s', position, total), again && say('you missed this one before'), card.claim && local(card.claim.title)].filter(Boolean);
  return [make('p', {className: 'position'}, notes.join(' · '), meter((position - 1) / total)), make('h2', {tabIndex: -1, textContent: local(card.text)})];
}

/**
 * Returns what stands below an item until its answer is shown. The choice on a claim shows whether it was known, so it counts at once.
 * @param {Card} card
 */
function askItem({id, claim}) {
  const at = roundNow().done + 1;
  const choose = (/** @type {number} */ chose) => continueRound({item: id, at, known: chose === claim.right}, {answer: at, chose});
  if (claim) return [drawMoves(...claim.choices.map((text, i) => button(local(text), () => choose(i), 'go')))];

  const hint = make('p', {className: 'hint', textContent: say('Answer aloud, as you would in an interview.')});
  const reveal = () => {
    notePlace({answer: at});
    drawPractice();
  };
  return [hint, drawMoves(button(say('Show the answer'), reveal, 'go primary'))];
}

/**
 * Returns the answer, its evidence and its follow-up, and the buttons that go on.
 * @param {Card} card
 * @param {number} [chose] the choice that was made on a claim
 */
function revealItem(card, chose) {
  const spoken = make('div', {className: 'spoken', tabIndex: -1}, ...drawSpoken(card));
  if (card.claim) spoken.prepend(make('p', {className: 'verdict', textContent: verdictOn(card.claim, chose)}));

  /** @type {(text: string, known: boolean, className: string) => HTMLElement} */
  const grade = (text, known, className) => button(text, () => continueRound({item: card.id, at: roundNow().done + 1, known}), className);
  const moves = card.claim
    ? [button(say('Next question'), () => continueRound({}), 'go primary')]
    : [grade(say('I knew it'), true, 'go knew'), grade(say('I did not know it'), false, 'go missed')];
  return [spoken, ...drawEvidence(card), ...(card.followUps || []).map(askFollowUp), drawMoves(...moves)];
}

/**
 * Returns the ways to the run and to the rest of the answer. A run whose diagram does not draw the subject is shown in place, by the
 * deciding picture of its lesson.
 * @param {Card} card
 */
function drawEvidence(card) {
  const ways = make('div', {className: 'ways'});
  const opened = make('div', {});
  /** @type {(text: string, draw: () => HTMLElement[], className: string) => HTMLElement} Returns a button that opens or closes a part. */
  const opener = (text, draw, className) => {
    const toggle = () => {
      const opens = el.ariaExpanded === 'false';
      for (const other of ways.querySelectorAll('[aria-expanded]')) other.ariaExpanded = String(opens && other === el);
      opened.replaceChildren(...(opens ? draw() : []));
      markTerms(opened);
    };
    const el = Object.assign(button(text, toggle, className), {ariaExpanded: 'false'});
    return el;
  };

  if (card.drawn) ways.append(button(say('Show the run'), () => page.act.open(card.scenario, card.systems, true), 'go run'));
  else if (card.lesson && !card.claim) ways.append(opener(say('Show the run'), () => [lessonFigure(card)], 'go run'));
  else if (card.lesson) ways.append(lessonButton(card.lesson));

  const rest = () => [...drawDetails(card), ...drawSources(card)];
  const onlyFigures = card.scenario && !card.drawn && !card.lesson; // no picture shows its run
  if (rest().length) ways.append(opener(onlyFigures ? say('Details and simulated figures') : say('Details'), rest, 'go'));
  return [ways, opened];
}

/**
 * Returns a follow-up question with the button that shows its answer.
 * @param {import('./question.js').FollowUp} followUp
 */
function askFollowUp(followUp) {
  const [question, answer] = drawFollowUp(followUp);
  const reveal = () => {
    show.replaceWith(Object.assign(answer, {tabIndex: -1}));
    markTerms(answer);
    answer.focus();
  };
  const show = button(say('Show its answer'), reveal, 'go');
  return make('div', {className: 'follow-up'}, make('small', {textContent: say('The interviewer follows up')}), question, show);
}

/** Returns the score of a round, and what to revisit. */
function drawRoundEnd() {
  const {revisit = [], mastered, total} = practiceStep;
  const asked = new Set(roundNow().items).size;
  const head = asked ? say('You knew %s of %s at the first attempt.', asked - revisit.length, asked) : say('Nothing is left to practise today.');
  const rows = revisit.map(card => {
    const title = card.claim ? make('span', {textContent: local(card.text)}) : linkQuestion(card);
    const lesson = card.lesson ? [lessonButton(card.lesson)] : [];
    const reply = card.claim ? drawSpoken(card) : [make('p', {textContent: local(card.summary)})];
    return make('li', {}, title, ...reply, ...lesson);
  });
  const list = [make('h3', {textContent: say('Revisit these; they return until you know them on a later day')}), make('ul', {className: 'revisit'}, ...rows)];
  const next = button(say('Next round'), () => continueRound({next: true}), 'go primary');
  return [
    make('h2', {tabIndex: -1, textContent: head}),
    make('p', {className: 'hint', textContent: say('Mastered so far: %s of %s questions and claims.', mastered, total)}),
    ...(rows.length ? list : []),
    drawMoves(...(asked ? [next] : [])),
  ];
}
