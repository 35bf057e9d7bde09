// home.js: the lists that the navigation bar opens: the course, the library by subject, the interview questions with their practice, and the comparison.
import {say, msg, local, languageNow, systemTitle} from './words.js';
import {page, $, make, button, markSection} from './page.js';
import {loadComparison} from './comparison.js';
import {BROKERS, answerOf, loadQuestions} from './question.js';
import {refreshPractice} from './practice.js';
import {addressNow, notePlace} from './router.js';
import {drawFailure} from './failure.js';
import {leaveFree} from './free.js';
import {studied, refreshProgress} from './progress.js';
import {markTerms} from './terms.js';

/** @import {Card} from './question.js' */

/** @type {Record<string, string>} The entries of the navigation bar, by their fragments. */
export const SECTIONS = {
  '': msg('Free play'),
  '#course': msg('Course'),
  '#scenarios': msg('Scenarios'),
  '#questions': msg('Interview questions'),
  '#comparison': msg('Comparison'),
};

const MAX_QUERY = 1000; // characters
const SEARCH_DELAY = 150; // ms without typing after which the engine ranks the questions

const home = {
  built: '', // the path, language and revision of the list that the page has, also while a run hides it
  query: '',
  broker: '',
  searches: 0, // only the results of the last one are shown
};

/**
 * Leaves a run or free play for a list, or for practice.
 * @param {string} section as in SECTIONS
 */
export function enterHome(section) {
  leaveFree();
  document.body.classList.add('at-home');
  document.title = 'mqsim';
  markSection(section);
}

/**
 * Shows a list. It keeps its content, so that the way back from a run leads to the same place.
 * @param {string} path comparison, scenarios, questions/all or questions/ID; anything else shows the course
 * @param {Record<string, string>} search the parameters of its address
 */
export function showHome(path, {q, broker}) {
  const [, tab = page.engine.canPlay ? '' : '#scenarios', card = ''] = `#${path}`.match(/^(#comparison|#scenarios|#questions)(?:\/(\w+))?$/) || [];
  const key = [path, languageNow(), page.catalogue.revision].join();
  const query = q ?? (['', 'all'].includes(card) ? undefined : card);
  const sameSearch = (query ?? home.query) === home.query && (broker ?? home.broker) === home.broker;
  const kept = home.built === key && sameSearch && !$('home').querySelector('.practice');
  home.built = key;
  enterHome(tab || '#course');
  if (tab === '#comparison') {
    if (!kept) $('home').replaceChildren(loadComparison());
    /** @type {HTMLElement} */ ($('home').querySelector('[aria-current]'))?.focus(); // the cell that was played
    return;
  }

  if (!kept) {
    home.query = query ?? '';
    home.broker = BROKERS.includes(broker) ? broker : '';
    buildHome(tab);
  }
  noteSearch();
  if (tab === '#questions') Object.assign($('start'), {textContent: say('Practise'), onclick: () => page.act.go(tab)});
  else if (tab) $('start').hidden = true;
  else offerNextLesson();
  refreshHome();
}

/** Puts the search into the address, unless the path says it all. */
function noteSearch() {
  const isNamed = addressNow().path === 'questions/' + home.query;
  notePlace({q: isNamed ? '' : home.query, broker: home.broker});
}

/** Brings the list or the round that is shown up to date with what the learner has done elsewhere: in a run, another tab or a terminal. */
export async function refreshHome() {
  await refreshProgress();
  if (!document.body.classList.contains('at-home')) return;
  const seen = studied();
  for (const el of $('home').querySelectorAll('[data-name]')) el.classList.toggle('studied', seen.has(el.getAttribute('data-name')));
  if ($('home').querySelector('.course')) offerNextLesson();
  refreshPractice();
}

function offerNextLesson() {
  const seen = studied();
  const next = page.catalogue.lessons.find((/** @type {any} */ l) => !seen.has(l.id));
  $('start').hidden = !next;
  $('start').textContent = next?.number > 1 ? say('Continue with lesson %s', next.number) : say('Start with the first lesson');
  $('start').onclick = () => page.act.go('#' + next.id);
}

/** @type {(tab: string, beside: HTMLElement) => HTMLElement} */
export const drawHeading = (tab, beside) => make('div', {className: 'begin'}, make('h1', {textContent: say(SECTIONS[tab || '#course'])}), beside);

/** @param {string} tab */
function buildHome(tab) {
  const results = make('div', {className: 'results'});
  const search = make('input', {type: 'search', id: 'search', value: home.query, placeholder: say('Ask a question, or paste a shared link')});
  search.ariaLabel = search.placeholder;
  const fill = () => {
    const shared = search.value.match(/(?:^|#)(v\d+\.[\w-]{8,})/);
    if (shared) {
      search.value = '';
      page.act.go('#' + shared[1]);
    }
    filter.querySelectorAll('button').forEach((b, i) => (b.ariaPressed = String(home.broker === ['', ...BROKERS][i])));
    home.query = search.value.trim();
    noteSearch();
    return showResults(results, tab, home.query);
  };
  search.oninput = fill;
  search.onkeydown = e => {
    if (e.key !== 'Escape' || e.isComposing) return;
    search.value = ''; // not every browser does this itself
    fill();
  };
  const choose = (/** @type {string} */ broker) => {
    home.broker = broker;
    fill();
  };
  const filter = make('div', {className: 'filter', hidden: !tab}, ...['', ...BROKERS].map(b => button(b ? systemTitle(b, b) : say('All'), () => choose(b))));
  $('home').replaceChildren(
    drawHeading(tab, make('button', {id: 'start', className: 'go primary'})),
    make('div', {className: 'find'}, search, filter),
    results,
  );
  fill();
}

/**
 * Lists what a tab has for a query. On every tab, a query also gets the answer of mqsim explain.
 * @param {HTMLElement} results
 * @param {string} tab
 * @param {string} query
 */
async function showResults(results, tab, query) {
  const mine = ++home.searches;
  const words = query.toLowerCase().split(/\s+/);
  const fits = (/** @type {any[]} */ ...texts) => words.every(w => JSON.stringify(texts).toLowerCase().includes(w));
  const found = tab === '#questions' ? [] : tab ? scenarioList(fits) : lessonList(fits);
  if (page.engine.canPlay && (query || tab === '#questions')) {
    results.replaceChildren(...found, make('p', {textContent: say('Loading')}));
    if (query) await new Promise(done => setTimeout(done, SEARCH_DELAY));
    if (mine !== home.searches) return;
    const listing = query ? searchResults(query, fits, found.length > 0) : loadQuestions(home.broker).then(groupBySubject);
    const questions = await listing.catch(e => [drawFailure(e, () => showResults(results, tab, query))]);
    if (mine !== home.searches) return;
    if (questions.length && tab !== '#questions') found.push(make('h2', {textContent: say('Interview questions')}));
    found.push(...questions);
  }
  results.replaceChildren(...(found.length ? found : [make('p', {textContent: say('Nothing matches your search.')})]));
}

/** @param {(...texts: any[]) => boolean} fits */
function lessonList(fits) {
  const seen = studied();
  const entries = page.catalogue.lessons.filter((/** @type {any} */ l) => fits(l.title, l.intro, l.question)).map((/** @type {any} */ l) => {
    const el = make('a', {className: seen.has(l.id) ? 'pick studied' : 'pick', href: '#' + l.id}, make('b', {textContent: l.number}), local(l.title));
    el.dataset.name = l.id;
    return el;
  });
  return entries.length ? [make('div', {className: 'picks course'}, ...entries)] : [];
}

export function leaveHome() {
  document.body.classList.remove('at-home');
}

/** @param {(...texts: any[]) => boolean} fits */
function scenarioList(fits) {
  const {scenarios, free, subjects} = page.catalogue;
  const seen = studied();
  const wanted = (/** @type {any} */ s) => fits(s.name, s.title, s.question) && (!home.broker || s.systems.some((/** @type {any} */ x) => x.model === home.broker));
  /** @type {(title: string, list: any[]) => HTMLElement[]} */
  const section = (title, list) => {
    const entries = list.filter(wanted).map(s => {
      const brokers = [...new Set(s.systems.map((/** @type {any} */ x) => x.model))].map(b => systemTitle(b, b));
      const el = make('button', {className: seen.has(s.name) ? 'pick studied' : 'pick', onclick: () => page.act.open(s.name)}, local(s.title) || s.name, make('small', {textContent: brokers.join(' · ')}));
      el.dataset.name = s.name;
      return el;
    });
    return entries.length ? [make('h2', {textContent: title}), make('div', {className: 'picks'}, ...entries)] : [];
  };
  const named = (/** @type {string} */ name) => scenarios.find((/** @type {any} */ s) => s.name === name);
  const chapters = subjects.map((/** @type {any} */ s) => section(local(s.title), s.scenarios.map(named)));
  return [chapters[0] || [], section(say('Start with a healthy cluster'), free), ...chapters.slice(1)].flat();
}

/**
 * Returns the answer of mqsim explain, and after it the other questions that contain the query's words.
 * @param {string} query
 * @param {(...texts: any[]) => boolean} fits
 * @param {boolean} foundOthers the query has found lessons or scenarios, so it need not be a question
 */
async function searchResults(query, fits, foundOthers) {
  const all = await loadQuestions(home.broker);
  const named = all.find(q => q.id === query); // as in a link, which need not wait for the engine
  /** @type {{answers?: Card[], closest?: Card[], related?: Card[]}} */
  const {answers = [], closest = [], related = []} = named ? {answers: [named]} : await page.engine.explain(query.slice(0, MAX_QUERY), home.broker);

  const told = new Set([...answers, ...closest, ...related].map(q => q.id));
  const others = [...related, ...all.filter(q => !told.has(q.id) && fits(q.id, q.text))];
  const rows = others.map(q => questionRow(q, false));
  /** @type {(text: string) => HTMLElement} */
  const note = textContent => make('p', {className: 'note', role: 'status', textContent});

  if (!answers.length && !closest.length) return foundOthers ? rows : [note(say('mqsim has no answer to this question.')), ...rows];
  if (rows.length) rows.unshift(make('h2', {textContent: say('Related questions')}));
  if (answers.length) return [...answers.map(q => questionRow(q, true)), ...rows];
  return [note(say('mqsim is not sure which question you mean. These are the closest.')), ...closest.map(offerRow), ...rows];
}

/**
 * Returns the line of a term or of a setting, which has nothing to open.
 * @param {Card} q
 */
function definitionRow(q) {
  const el = make('p', {className: 'definition', textContent: local(q.text)});
  markTerms(el);
  return el;
}

/**
 * Returns a closed question with its direct reply, which helps to choose.
 * @param {Card} q
 */
function offerRow(q) {
  const el = questionRow(q, false);
  el.firstElementChild.append(make('span', {className: 'reply', textContent: local(q.asked?.[0].answer || q.summary)}));
  return el;
}

/**
 * Returns a button for each subject, and then the questions under their headings.
 * @param {Card[]} questions
 */
function groupBySubject(questions) {
  const seen = studied();
  const headings = [...new Set(questions.map(q => local(q.subject)))].map(textContent => make('h2', {textContent, tabIndex: -1}));
  const jumpTo = (/** @type {HTMLElement} */ heading) => {
    heading.scrollIntoView();
    heading.focus();
  };
  const contents = make('div', {className: 'ways subjects'}, ...headings.map(h => button(h.textContent, () => jumpTo(h), 'go')));
  return [contents, ...headings.flatMap(h => [h, ...questions.filter(q => local(q.subject) === h.textContent).map(q => questionRow(q, false, seen))])];
}

/**
 * @param {Card} q
 * @param {boolean} open whether its answer is shown at once
 * @param {Set<string>} seen
 * @returns {HTMLElement}
 */
function questionRow(q, open, seen = studied()) {
  if (!q.answer) return definitionRow(q);

  const label = q.claim ? local(q.claim.title) : q.id;
  const title = make('summary', {}, make('small', {textContent: label}), local(q.asked?.[0].question || q.text));
  const el = make('details', {className: seen.has(q.id) ? 'question studied' : 'question', open}, title);
  el.dataset.name = q.id;
  el.dataset.brokers = q.brokers?.join(' ') ?? '';
  el.ontoggle = () => {
    if (!el.isConnected || el.childElementCount > 1) return;
    el.append(...answerOf(q));
    markTerms(el);
  };
  return el;
}
