// view.js: arranges the headline, the clusters, the legend and the time axis in the room that there is.
import {say, local, languageNow} from './words.js';
import {page, $, buttonOf, calm, isGuided, shown, button, make, setText} from './page.js';
import {scenarioNow, systemsOf, pickSystems, namesOf} from './clusters.js';
import {beatsOf, Pace} from './pace.js';
import {widthOf} from './pen.js';
import {Room, statusOf} from './room.js';
import {Track} from './track.js';
import {headlineAt, eventHeadline, decidingBeat} from './sentences.js';
import {editWords} from './deeds.js';
import {lessonNow, lessonTitle, lessonBeats, lessonSummary, lessonWays, decidingFigure} from './lesson.js';
import {showExhibit} from './exhibits.js';
import {drawExpectations} from './expectations.js';
import {drawSource} from './source.js';
import {endingButtons} from './ending.js';
import {seedNotes, showBlocks} from './seeds.js';
import {markStudied} from './progress.js';
import {showLegend} from './legend.js';
import {notePlace} from './router.js';
import {placeInRun} from './clock.js';
import {markTerms} from './terms.js';

const track = new Track($('track'), t => page.act.drag(t));

/** On a narrow screen the page shows one cluster at a time. */
const narrow = () => innerWidth <= 700;

/** Returns the time at which a scenario opens: shortly before its first fault, or before a lesson's first stop. */
export function opening() {
  if (page.answer?.lesson) return Math.min(0.5, page.beats[0].t / 2);
  const first = page.beats.find(b => b.kind === 'fault');
  return first ? Math.min(first.t * 0.7, 12) : Math.min(0.5, page.end * 0.2);
}

/** Shows the headline and the buttons below it, and brings the cluster that it names into view. */
function speak() {
  const s = headlineAt(page.t);
  setText($('because'), s.why);
  const stopped = s.stage === 'event' && isGuided() && !page.playing;
  const key = [s.head, s.stage, stopped].join('\n');
  if (key === page.said) return;
  if (!page.said.startsWith(s.head + '\n') && s.on.length && !s.on.some(r => r.name === page.focus)) focusOn(s.on[0].name);
  page.said = key;
  for (const r of page.rooms) r.el.classList.toggle('on', s.on.includes(r.run) && page.rooms.length > 1);
  write($('headline'), s.head);
  $('say').dataset.stage = s.stage || '';
  $('say').classList.toggle('lead-in', s.stage === 'question' || (s.stage === 'end' && !page.answer.lesson)); // the small text comes first
  const focused = $('choices').contains(document.activeElement);
  $('choices').replaceChildren(...buttonsFor(s));
  if (focused) /** @type {HTMLElement} */ ($('choices').querySelector('.primary'))?.focus({preventScroll: true});
  const ended = s.stage === 'end';
  if (page.answer?.lesson) scrollTo(0, 0);
  showExhibit(s.stop, s.on[0], ended && lessonNow() ? lessonSummary() : []);
  for (const el of [$('say'), ...$('exhibit').querySelectorAll('.summary, .step-key')]) markTerms(el);
  const isExperiment = page.asked.lesson && page.asked.edits.length;
  if (ended && page.asked.scenario && !isExperiment && !scenarioNow().file) markStudied(page.asked.lesson || page.asked.scenario);
  buttonOf('onward').disabled = !stopped;
  setText($('onward'), continueText());
}

function continueText() {
  const events = page.beats.filter(b => !b.minor);
  return say('Continue (%s of %s)', events.filter(b => b.t <= page.t + 1e-9).length, events.length);
}

/** Returns the buttons below a stop of a lesson. A second click on Continue skips to the next stop. */
const stopButtons = () => [
  button(continueText(), () => (page.playing ? page.act.step(1) : page.act.proceed()), 'primary'),
  button(say('Back'), () => page.act.step(-1), 'quiet'),
];

/**
 * Returns what stands below a headline.
 * @param {import('./sentences.js').Headline} headline
 * @returns {HTMLElement[]}
 */
function buttonsFor({stage, summary}) {
  if (stage === 'question') {
    /** @type {(guess: number | null) => void} */
    const choose = guess => {
      page.guess = guess;
      page.act.play(true);
    };
    const choices = page.prediction.choices.map((/** @type {any} */ text, /** @type {number} */ i) => button(local(text), () => choose(i)));
    return [...choices, button(say('Skip and play'), () => choose(null), 'quiet')];
  }
  if (stage !== 'end') return page.answer?.lesson ? stopButtons() : [];
  if (lessonNow()) return lessonWays();
  const details = make('details', {open: !narrow()}, make('summary', {textContent: say('What this run shows')}), make('p', {textContent: summary}));
  const folded = summary && narrow(); // a phone has no room for the blocks beside the brokers
  if (folded) details.append(...showBlocks(narrow()));
  return [...(folded ? [] : showBlocks(narrow())), seedNotes(draw), ...(summary ? [details] : []), ...endingButtons()];
}

/**
 * Writes a headline. It keeps names such as broker-1 and times on one line, and makes a long sentence smaller.
 * @param {HTMLElement} el
 * @param {string} text
 */
function write(el, text) {
  el.replaceChildren(...text.split(/(\w\S*-\w+|\d[\d.]* m?s\b)/).map((part, i) => (i % 2 && part.length <= 30 ? make('span', {textContent: part}) : part)));
  el.classList.toggle('long', widthOf(text, 1) > 42);
}

/** @param {string} name the cluster that a narrow screen shows */
function focusOn(name) {
  page.focus = name;
  page.rooms.forEach((r, i) => {
    r.el.classList.toggle('aside', r.run.name !== name);
    $('tabs').children[i].ariaPressed = String(r.run.name === name);
  });
}

/** @returns {[string, () => void][]} the changes that were made to the clusters, each with the action that undoes it; sizes show themselves */
function made() {
  if (page.live) return page.live.faults();
  if (page.answer?.lesson) return []; // the question of an experiment names its change
  return (page.steps.now?.edits || []).flatMap((/** @type {any} */ e, /** @type {number} */ i) => {
    const cluster = e.system && page.rooms.length > 1 ? page.runs.find(r => r.name === e.system)?.title || e.system : '';
    return e.size ? [] : [[editWords(e, cluster, page.catalogue.actions), () => page.act.takeBack(i)]];
  });
}

/** Returns what a reader must know about the run that is shown: that it is a preview, or not that of the user's file. */
function drawWarnings() {
  const warnings = drawSource();
  if (page.answer?.preview) warnings.push(make('span', {id: 'preview', textContent: say('Preview at reduced load: its figures are not those of the full run.')}));
  return warnings;
}

/** Shows the changes that were made, and their effects. */
export function changes() {
  const box = $('changes');
  const done = made();
  const notes = page.live ? [...page.notes, ...page.live.notes()] : page.notes;
  const key = JSON.stringify([languageNow(), done.map(([text]) => text), notes]);
  if (page.live && key === box.dataset.key) return; // a button must not be replaced during a click
  box.dataset.key = key;
  box.replaceChildren(
    ...drawWarnings(),
    ...done.map(([text, undo]) => Object.assign(button(text, undo, page.live ? 'back' : ''), {ariaLabel: page.live ? text : say('Remove: %s', text)})),
    ...notes.map(textContent => make('span', {className: 'diff', textContent})),
    ...drawExpectations(),
  );
  box.hidden = !box.childNodes.length && !page.answer?.sizes; // the first note must not move a size's button from under the pointer
  buttonOf('undo').disabled = !page.steps.canUndo;
  buttonOf('redo').disabled = !page.steps.canRedo;
}

/**
 * Returns the question of the lesson, or that of the scenario's card if the clusters that answer it are shown.
 * @param {string[]} names the clusters that are shown
 */
function predictionFor(names) {
  const lesson = page.answer?.lesson;
  if (lesson) return {text: lesson.question, choices: lesson.choices, right: lesson.right, system: lesson.changed && lesson.try.system};
  const {prediction} = scenarioNow();
  return !page.asked.edits?.length && prediction?.systems.every((/** @type {string} */ s) => names.includes(s)) ? prediction : null;
}

/**
 * Builds the page for the present runs.
 * @param {boolean} fresh a scenario has just been opened, so the page asks for a prediction
 */
export function arrange(fresh = false) {
  const chosen = page.asked.systems?.filter((/** @type {string} */ name) => namesOf(page.runs).includes(name));
  const names = chosen?.length ? chosen : namesOf(pickSystems(page.runs, page.asked));
  const runs = page.runs.filter(r => names.includes(r.name));
  const lesson = lessonNow();
  const resolved = page.answer?.lesson;
  runs.sort((a, b) => names.indexOf(a.name) - names.indexOf(b.name));
  document.body.classList.toggle('in-lesson', !!resolved);
  $('say').parentElement.dataset.brokers = runs.map(r => r.model).join(' ');
  const focused = document.activeElement;
  const system = $('rooms').contains(focused) && focused.closest('.room').getAttribute('data-system');
  page.beats = resolved ? lessonBeats(resolved, runs) : beatsOf(runs);
  page.rooms = runs.map(r => new Room(r, page.act.room, runs, decidingFigure(r.name), page.answer?.sizes?.[r.name]));
  $('rooms').replaceChildren(...page.rooms.map(r => r.el));
  const buttons = page.rooms.find(r => r.run.name === system)?.buttons;
  const again = buttons?.get(focused.getAttribute('data-host') || focused.getAttribute('data-size') || focused.className);
  again?.focus({preventScroll: true});
  const select = (/** @type {string} */ name) => {
    focusOn(name);
    draw();
  };
  $('tabs').replaceChildren(...runs.map(r => make('button', {onclick: () => select(r.name)}, r.title, make('small', {}))));
  $('tabs').hidden = runs.length < 2;

  page.prediction = predictionFor(names);
  page.asking = !!page.prediction && (fresh || page.asking);
  focusOn(names.includes(page.focus) && !fresh ? page.focus : page.prediction?.system || runs[0].name);
  page.said = '';
  page.end = Math.max(...(decidingBeat() ? [] : [1, ...runs.map(r => r.end)]), resolved ? page.beats.at(-1).t + 0.01 : 0);
  if (!page.live) page.pace = new Pace(page.beats, page.end);
  track.show(runs, page.beats, page.start, page.end);
  $('name').textContent = lesson ? lessonTitle(lesson) : local(scenarioNow().title) || scenarioNow().name;
  document.title = $('name').textContent + ' · mqsim';
  const all = systemsOf();
  $('clusters').hidden = all.length < 2 || !!lesson;
  $('clusters').textContent = say('%s of %s clusters', runs.length, all.length);
  changes();
  measure();
}

/** Shows the present state of live clusters whose hosts and partitions have not changed. */
export function renew() {
  for (const r of page.rooms) r.renew(page.runs.find(x => x.name === r.run.name));
  page.beats = beatsOf(shown());
  track.show(shown(), page.beats, page.start, page.end);
  changes();
}

/** Lays the page out for the size of the window. */
export function measure() {
  if (!page.rooms.length || $('say').clientWidth < 200) return;
  const u = narrow() ? 1 : Math.max(0.9, Math.min(innerWidth / 1366, innerHeight / 768, 1.7));
  document.body.style.setProperty('--u', String(u));
  $('rooms').style.setProperty('--rooms', String(page.rooms.length));
  $('rooms').classList.add('measuring'); // shows the clusters that a narrow screen hides
  $('exhibit').classList.remove('alone');
  track.measure(u, narrow());
  const headline = reserveHeadline();
  for (const r of page.rooms) {
    r.top.style.minHeight = r.band.style.minHeight = '';
    r.reserve();
  }
  for (const parts of narrow() ? [] : [page.rooms.map(r => r.top), page.rooms.map(r => r.band)]) {
    const height = Math.max(...parts.map(el => el.offsetHeight));
    for (const el of parts) el.style.minHeight = height + 'px';
  }
  const others = ['bar', 'changes', 'tabs', 'dock', ...(narrow() ? [] : ['key'])].reduce((sum, id) => sum + $(id).offsetHeight, headline + 22 * u);
  const free = page.rooms.map(r => innerHeight - others - r.top.offsetHeight - r.band.offsetHeight - r.el.querySelector('footer').offsetHeight);
  const slots = Math.max(...page.rooms.map(r => r.run.servers.length));
  page.rooms.forEach((r, i) => r.measure(u, narrow() ? free[i] : Math.min(...free), narrow() ? r.run.servers.length : slots));
  $('rooms').classList.remove('measuring');
  draw();
}

/**
 * Reserves the height that most headlines need, so that the clusters rarely move.
 * @returns {number} that height
 */
function reserveHeadline() {
  const el = $('say');
  el.style.minHeight = '';
  el.dataset.stage = 'event';
  $('choices').replaceChildren(...(page.answer?.lesson ? stopButtons() : []));
  const heights = [{head: 'mqsim', why: ''}, ...page.beats.filter(b => !b.minor).map(eventHeadline)].map(({head, why}) => {
    write($('headline'), head);
    $('because').textContent = why;
    return el.offsetHeight;
  });
  const height = heights.sort((a, b) => a - b)[Math.floor((heights.length - 1) * (page.answer?.lesson ? 1 : 0.85))];
  el.style.minHeight = height + 'px';
  page.said = '';
  return height;
}

/** Draws everything at the present time. */
export function draw() {
  if (!page.rooms.length || !track.u) return;
  speak();
  if (!document.body.matches('.at-home')) notePlace(placeInRun());
  page.arriving = false;
  const over = !page.live && page.t >= page.end;
  page.revealed ||= over;
  $('rooms').classList.toggle('asking', page.asking);
  page.rooms.forEach((r, i) => {
    const {t} = page;
    r.draw(t, calm.matches || !page.playing ? null : page.phase, over && !page.answer?.lesson?.changed); // an experiment ends before its run does
    const tab = /** @type {HTMLElement} */ ($('tabs').children[i].lastChild);
    const lost = r.run.name !== page.focus && r.counters.querySelector('.c-lost');
    const [text, cls] = over && r.figure ? [r.figure.text, ''] : lost ? [lost.textContent, 'lost'] : statusOf(r.run, t);
    setText(tab, text);
    tab.className = 'st ' + cls;
  });
  track.draw(page.t, page.start, page.end, page.asking || (page.guess !== null && !page.revealed), page.focus);
  showLegend(shown());
  const slow = page.playing && page.rate < 0.6;
  setText($('clock'), page.t.toFixed(slow ? 2 : 1) + ' s');
  setText($('speed'), slow ? say('slow motion') : (page.speed === 0.5 ? '½' : page.speed) + '×');
  Object.assign($('track'), {ariaValueNow: page.t.toFixed(1), ariaValueMax: String(page.end), ariaValueText: say('%s seconds', page.t.toFixed(1))});
}
