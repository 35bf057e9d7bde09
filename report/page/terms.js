// terms.js: marks the terms of the glossary in a text, and shows the line of the one that is tapped.
import {say, local, languageNow} from './words.js';
import {page, make} from './page.js';
import {menu} from './menu.js';

/** @typedef {{name: {en: string, zh: string}, meaning: {en: string, zh: string}, forms: string[], everyday?: boolean}} Term */
/** @typedef {{pattern: RegExp, byForm: Map<string, Term>}} Glossary The keys are in lower case. */

/** Text in these elements is not marked: a tap on it already does something, or it is no prose. */
const UNMARKED = 'a, button, summary, label, code, pre, svg, table, .sources, .term, .picture';

const LINE_GAP = 6; // px between a term and its line

/** @type {Glossary | null} */
let glossary = null;

/** @type {Promise<void> | null} */
let glossaryRequest = null;

/**
 * Prepares the search for terms. A Latin form counts only as a word of its own, and so not in broker-1 or producer.acks.
 * @param {Term[]} terms
 * @returns {Glossary}
 */
function indexTerms(terms) {
  const byForm = new Map(terms.flatMap(term => (term.everyday ? [] : term.forms.map(form => [form.toLowerCase(), term]))));
  const forms = [...byForm.keys()].sort((a, b) => b.length - a.length);

  const oneOf = (/** @type {string[]} */ some) => some.map(form => form.replace(/[.*+?^${}()|[\]\\]/g, '\\$&')).join('|');
  const isLatin = (/** @type {string} */ form) => /^[ -~]+$/.test(form);
  const latin = `(?<!\\w|\\w[./-])(${oneOf(forms.filter(isLatin))})(?:e?s)?(?!\\w|[./-]\\w)`;
  return {pattern: new RegExp(`(${oneOf(forms.filter(form => !isLatin(form)))})|${latin}`, 'gi'), byForm};
}

/** Fetches the glossary, which the first picture does not wait for. After a failure the texts stay plain, and the next one tries again. */
async function loadGlossary() {
  try {
    const response = await fetch('glossary.json');
    glossary = indexTerms(await response.json());
  } catch {
    glossaryRequest = null;
  }
}

/**
 * Shows the line of a term below the text that was tapped. Its own terms lead on to their lines, in the same place.
 * @param {Term} term
 * @param {HTMLElement} tapped
 */
function showLine(term, tapped) {
  const nested = menu.el.contains(tapped);
  const anchor = (nested && menu.anchor) || tapped;
  const {left, top, bottom} = (anchor.isConnected ? anchor : tapped).getBoundingClientRect();

  const meaning = make('p', {className: 'meaning', tabIndex: -1, textContent: local(term.meaning)});
  wrapTerms(meaning, [term]);
  const names = new Set(languageNow() === 'zh' ? [term.name.zh, term.name.en] : [term.name.en]);
  menu.open(anchor, [...names].join(' · '), () => {
    menu.el.append(meaning);
    menu.item('', say('Close'), '', () => menu.close());
  });

  const {offsetWidth: width, offsetHeight: height, style} = menu.el;
  style.left = Math.max(LINE_GAP, Math.min(left, innerWidth - width - LINE_GAP)) + 'px';
  style.top = Math.max(LINE_GAP, bottom + LINE_GAP + height > innerHeight ? top - LINE_GAP - height : bottom + LINE_GAP) + 'px';
  meaning.focus({preventScroll: true}); // so that a screen reader reads it
}

/**
 * Returns the mark of a term. It is no button element, because that could not break across lines, and no span, because
 * the texts around it have styles for those.
 * @param {Term} term
 * @param {string} textContent
 */
function drawTerm(term, textContent) {
  const el = Object.assign(document.createElement('term-mark'), {className: 'term', role: 'button', tabIndex: 0, ariaHasPopup: 'dialog', textContent});
  el.dataset.term = term.name.en;
  el.onclick = () => showLine(term, el);
  el.onkeydown = e => {
    if (e.key !== 'Enter' && e.key !== ' ') return;
    e.preventDefault();
    e.stopPropagation(); // the space bar also starts playback
    el.click();
  };
  return el;
}

/**
 * Returns the first use of each term in a text, and adds the terms to those that have been seen.
 * @param {string} text
 * @param {Set<string>} seen English names
 * @returns {{term: Term, written: string, index: number}[]}
 */
function findTerms(text, seen) {
  return [...text.matchAll(glossary.pattern)].flatMap(({0: written, 1: chinese, 2: latin, index}) => {
    const term = glossary.byForm.get((chinese ?? latin).toLowerCase());
    if (seen.has(term.name.en)) return [];
    seen.add(term.name.en);
    return [{term, written, index}];
  });
}

/**
 * @param {Element} element
 * @param {Term[]} known the terms that stay plain
 */
function wrapTerms(element, known) {
  const seen = new Set([...known.map(term => term.name.en), ...[...element.querySelectorAll('.term')].map(el => el.getAttribute('data-term'))]);
  const walker = document.createTreeWalker(element, NodeFilter.SHOW_TEXT);
  const texts = [];
  while (walker.nextNode()) texts.push(/** @type {Text} */ (walker.currentNode));

  for (const text of texts.filter(t => !t.parentElement.closest(UNMARKED))) {
    const marked = document.createElement('term-text'); // the text stays one item of a flex or grid layout
    let end = 0;
    for (const {term, written, index} of findTerms(text.data, seen)) {
      marked.append(text.data.slice(end, index), drawTerm(term, written));
      end = index + written.length;
    }
    marked.append(text.data.slice(end));
    if (end) text.replaceWith(marked);
  }
}

/**
 * Returns a line with the terms of a text that cannot be marked itself; nothing if it has none.
 * @param {string} text
 */
export function listTerms(text) {
  const marks = glossary ? findTerms(text, new Set()).map(({term, written}) => drawTerm(term, written)) : [];
  return marks.length ? make('p', {className: 'terms'}, say('Look up:'), ...marks) : '';
}

/**
 * Marks the first use of each term in an element, so that a tap, Enter or the space bar shows its line. The element's text stays
 * as it is. Call it again after that has changed. The first call marks once the glossary has arrived; a saved report has none.
 * @param {Element} element
 */
export function markTerms(element) {
  if (glossary) wrapTerms(element, []);
  else if (page.engine.canPlay) (glossaryRequest ??= loadGlossary()).then(() => glossary && wrapTerms(element, []));
}
