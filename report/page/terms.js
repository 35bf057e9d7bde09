// terms.js: marks the terms of the glossary in a text, and shows the line of the one that is tapped.
import {say, local, languageNow} from './words.js';
import {page, make} from './page.js';
import {menu} from './menu.js';
import {indexTerms, findTerms} from './glossary.js';

/** @import {Glossary, Term} from './glossary.js' */

/** Text in these elements is not marked: a tap on it already does something, or it is no prose. */
const UNMARKED = 'a, button, summary, label, code, pre, svg, table, .sources, .term, .picture';

const LINE_GAP = 6; // px between a term and its line

/** @type {Glossary | null} */
let glossary = null;

/** @type {Promise<void> | null} */
let glossaryRequest = null;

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
  meaning.dataset.brokers = term.broker ?? '';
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

/** @type {(element: Element) => string[]} Returns the brokers that an element's text is about, as the nearest data-brokers says. */
const brokersAround = element => element.closest('[data-brokers]')?.getAttribute('data-brokers').split(' ') ?? [];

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
    for (const {term, written, index} of findTerms(glossary, text.data, brokersAround(text.parentElement), seen)) {
      marked.append(text.data.slice(end, index), drawTerm(term, written));
      end = index + written.length;
    }
    marked.append(text.data.slice(end));
    if (end) text.replaceWith(marked);
  }
}

/**
 * Returns a line with the terms of an element that cannot be marked itself; nothing if it has none.
 * @param {HTMLElement} element
 */
export function listTerms(element) {
  const found = glossary ? findTerms(glossary, element.innerText, brokersAround(element), new Set()) : [];
  const marks = found.map(({term, written}) => drawTerm(term, written));
  return marks.length ? make('p', {className: 'terms'}, say('Look up:'), ...marks) : '';
}

/**
 * Marks the first use of each term in an element, so that a tap, Enter or the space bar shows its line. The element's text stays
 * as it is. The attribute data-brokers, on it or around it, says which brokers it is about.
 * Call it again after that has changed. The first call marks once the glossary has arrived; a saved report has none.
 * @param {Element} element
 */
export function markTerms(element) {
  if (glossary) wrapTerms(element, []);
  else if (page.engine.canPlay) (glossaryRequest ??= loadGlossary()).then(() => glossary && wrapTerms(element, []));
}
