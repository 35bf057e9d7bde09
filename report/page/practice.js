// practice.js: a round of interview practice. The engine chooses the items as it does for mqsim learn; this asks them.
import {say, local, systemTitle} from './words.js';
import {page, $, make, button, meter} from './page.js';
import {lastRound, practise} from './progress.js';
import {BROKERS, drawSpoken, drawDetails, drawFollowUp, drawSources, lessonFigure, lessonButton, linkQuestion} from './question.js';
import {verdictOn} from './sentences.js';
import {markTerms} from './terms.js';

/** @import {Card} from './question.js' */
/** @import {Round, State} from './storage.js' */
/** @typedef {{state: State, card?: Card, again?: boolean, revisit?: Card[], mastered: number, total: number}} Step */

const practice = {
  /** @type {HTMLElement} */ el: null,
  /** @type {string[]} */ brokers: [],
  /** @type {Round | null} */ round: null,
  /** @type {Step | null} */ step: null,
  revealed: false, // the answer is shown
  /** @type {number | null} */ guess: null, // the choice that was made on a claim
  requests: 0, // only the answer to the last one is shown
  day: '', // of the step
};

/** Returns the learner's date as 2006-01-02. */
function today() {
  const now = new Date();
  return [now.getFullYear(), now.getMonth() + 1, now.getDate()].map(n => String(n).padStart(2, '0')).join('-');
}

/** Returns the practice page. It continues today's round where the learner left it, and begins a new one on another day. */
export function showPractice() {
  practice.el = make('div', {className: 'practice'});
  $('back').hidden = false; // it shows in the runs and lessons that are opened from here
  if (practice.step && practice.day === today()) queueMicrotask(drawPractice); // it takes the focus, so it has to be on the page
  else continueRound(lastRound()?.brokers ?? []);
  return practice.el;
}

/** Catches up with the answers that were given elsewhere. An answer that the learner is reading stays, and so does a request under way. */
export function refreshPractice() {
  const waitsForLearner = practice.el?.querySelector('.turn') && !practice.el.querySelector('.turn button:disabled');
  if (!waitsForLearner || !practice.el.isConnected || practice.revealed) return;
  const place = (/** @type {Round} */ round) => JSON.stringify([round?.items ?? [], round?.done]);
  if (place(lastRound(practice.brokers)) !== place(practice.round)) continueRound(practice.brokers);
}

/**
 * Asks the engine for the next step, and shows it.
 * @param {string[]} brokers
 * @param {{item?: string, known?: boolean, next?: boolean}} [move] as in the engine's practice.Request
 */
async function continueRound(brokers, move) {
  const mine = ++practice.requests;
  const day = today();
  for (const el of practice.el.querySelectorAll('.turn button')) /** @type {HTMLButtonElement} */ (el).disabled = true;
  const slow = setTimeout(() => mine === practice.requests && practice.el.replaceChildren(make('p', {role: 'status', textContent: say('Loading')})), 300);
  try {
    /** @type {Step} */
    const step = await practise({brokers, today: day, ...move});
    if (mine !== practice.requests) return;

    Object.assign(practice, {brokers, day, step, round: step.state.rounds[0], revealed: false, guess: null});
    drawPractice();
    if (practice.el.offsetParent) scrollTo(0, 0);
  } catch (e) {
    if (mine !== practice.requests) return;
    const retry = button(say('Try again'), () => continueRound(brokers, move), 'go');
    practice.el.replaceChildren(make('p', {role: 'alert', textContent: say('The engine is not responding: %s', e.message)}), retry);
  } finally {
    clearTimeout(slow);
  }
}

/** Shows the present step, and gives the focus to what is new, so that a screen reader reads it and Tab leads to its buttons. */
function drawPractice() {
  const {card} = practice.step;
  const turn = make('section', {className: 'turn'}, ...(card ? drawItem(card) : drawRoundEnd()));
  turn.addEventListener('click', e => e.detail > 1 && e.stopPropagation(), true); // a double tap would press the button that has just appeared
  turn.dataset.brokers = card?.brokers.join(' ') ?? '';
  practice.el.replaceChildren(drawBrokers(), turn);
  markTerms(turn);
  /** @type {HTMLElement} */ (turn.querySelector('.spoken') || turn.querySelector('h2')).focus({preventScroll: true});
}

/** Returns a switch for each broker. Each choice has a round of its own. */
function drawBrokers() {
  const {brokers} = practice;
  /** @type {(text: string, on: boolean, then: string[]) => HTMLElement} */
  const choice = (text, on, then) => Object.assign(button(text, () => continueRound(then.length < BROKERS.length ? then : [])), {ariaPressed: String(on)});
  const toggled = (/** @type {string} */ broker) => BROKERS.filter(b => brokers.includes(b) !== (b === broker));
  const each = BROKERS.map(b => choice(systemTitle(b, b), brokers.includes(b), toggled(b)));
  return make('div', {className: 'filter', role: 'group', ariaLabel: say('Brokers to practise')}, choice(say('All'), !brokers.length, []), ...each);
}

/**
 * Returns a question or a claim, and its answer once the learner has asked for it.
 * @param {Card} card
 */
function drawItem(card) {
  const {round} = practice;
  const {again} = practice.step;
  const position = say('%s of %s', round.done + 1, round.items.length);
  const notes = [position, again && say('you missed this one before'), card.claim && local(card.claim.title)].filter(Boolean);
  const asked = [
    make('p', {className: 'position'}, notes.join(' · '), meter(round.done / round.items.length)),
    make('h2', {tabIndex: -1, textContent: local(card.text)}),
  ];
  if (practice.revealed) return [...asked, ...drawAnswer(card)];

  /** @type {(guess: number | null) => void} */
  const reveal = guess => {
    Object.assign(practice, {revealed: true, guess});
    drawPractice();
  };
  if (card.claim) return [...asked, make('div', {className: 'ways moves'}, ...card.claim.choices.map((c, i) => button(local(c), () => reveal(i), 'go')))];
  const hint = make('p', {className: 'hint', textContent: say('Answer aloud, as you would in an interview.')});
  return [...asked, hint, make('div', {className: 'ways moves'}, button(say('Show the answer'), () => reveal(null), 'go primary'))];
}

/**
 * Returns the answer, its evidence and its follow-up, and the buttons that go on. For a claim, the choice has shown whether it was known.
 * @param {Card} card
 */
function drawAnswer(card) {
  const spoken = make('div', {className: 'spoken', tabIndex: -1}, ...drawSpoken(card));
  if (card.claim) spoken.prepend(make('p', {className: 'verdict', textContent: verdictOn(card.claim, practice.guess)}));

  /** @type {(text: string, known: boolean, className: string) => HTMLElement} */
  const answer = (text, known, className) => button(text, () => continueRound(practice.brokers, {item: card.id, known}), className);
  const moves = card.claim
    ? [answer(say('Next question'), practice.guess === card.claim.right, 'go primary')]
    : [answer(say('I knew it'), true, 'go knew'), answer(say('I did not know it'), false, 'go missed')];
  return [spoken, ...drawEvidence(card), ...(card.followUps || []).map(askFollowUp), make('div', {className: 'ways moves'}, ...moves)];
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
  const {revisit = [], mastered, total} = practice.step;
  const asked = new Set(practice.round.items).size;
  const head = asked ? say('You knew %s of %s at the first attempt.', asked - revisit.length, asked) : say('Nothing is left to practise today.');
  const rows = revisit.map(card => {
    const title = card.claim ? make('span', {textContent: local(card.text)}) : linkQuestion(card);
    const lesson = card.lesson ? [lessonButton(card.lesson)] : [];
    const reply = card.claim ? drawSpoken(card) : [make('p', {textContent: local(card.summary)})];
    return make('li', {}, title, ...reply, ...lesson);
  });
  const list = [make('h3', {textContent: say('Revisit these; they return until you know them on a later day')}), make('ul', {className: 'revisit'}, ...rows)];
  const next = button(say('Next round'), () => continueRound(practice.brokers, {next: true}), 'go primary');
  return [
    make('h2', {tabIndex: -1, textContent: head}),
    make('p', {className: 'hint', textContent: say('Mastered so far: %s of %s questions and claims.', mastered, total)}),
    ...(rows.length ? list : []),
    make('div', {className: 'ways moves'}, ...(asked ? [next] : [])),
  ];
}
