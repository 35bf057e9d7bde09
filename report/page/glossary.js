// glossary.js: finds the terms of the glossary in a text. A word with several meanings is a term only where its sentence says which.

/**
 * @typedef {object} Term as the engine's study.Term
 * @property {{en: string, zh: string}} name
 * @property {{en: string, zh: string}} meaning
 * @property {string[]} forms
 * @property {string[]} [everyday]
 * @property {string[]} [ambiguous]
 * @property {string} [if]
 * @property {string} [unless]
 * @property {string} [broker]
 */
/** @typedef {{term: Term, fits: (subject: string) => boolean}} Sense */
/** @typedef {{pattern: RegExp, senses: Map<string, Sense[]>}} Glossary The keys are forms in lower case. */

const SENTENCE_END = /(?<=[.?!;]\s|[\u3002\uff1f\uff01\uff1b])/; // the escapes are the Chinese signs

/**
 * Prepares the search for terms. A Latin form counts only as a word of its own, and so not in broker-1 or producer.acks.
 * @param {Term[]} terms
 * @returns {Glossary}
 */
export function indexTerms(terms) {
  /** @type {Map<string, Sense[]>} */
  const senses = new Map();
  for (const term of terms) {
    const {forms, everyday = [], ambiguous = []} = term;
    const [needed, excluded] = [term.if, term.unless].map(cues => cues && new RegExp(cues, 'i'));
    const saysSo = (/** @type {string} */ subject) => (!needed || needed.test(subject)) && !excluded?.test(subject);
    for (const form of new Set([...forms, ...ambiguous])) {
      const fits = ambiguous.includes(form) ? saysSo : () => !everyday.includes(form);
      senses.set(form.toLowerCase(), [...(senses.get(form.toLowerCase()) ?? []), {term, fits}]);
    }
  }

  const forms = [...senses.keys()].sort((a, b) => b.length - a.length);
  const oneOf = (/** @type {string[]} */ some) => some.map(form => form.replace(/[.*+?^${}()|[\]\\]/g, '\\$&')).join('|');
  const isLatin = (/** @type {string} */ form) => /^[ -~]+$/.test(form);
  const latin = `(?<!\\w|\\w[./-])(${oneOf(forms.filter(isLatin))})(?:e?s)?(?!\\w|[./-]\\w)`;
  return {pattern: new RegExp(`(${oneOf(forms.filter(form => !isLatin(form)))})|${latin}`, 'gi'), senses};
}

/** @type {(text: string) => string[]} */
const brokersIn = text => text.toLowerCase().match(/kafka|rocketmq|rabbitmq/g) ?? [];

/**
 * Reports whether a term is one broker's, and the text is about others.
 * @param {string} text
 * @param {Term} term
 */
function namesOnlyOthers(text, {broker}) {
  const named = brokersIn(text);
  return !!broker && named.length > 0 && !named.includes(broker);
}

/**
 * Returns the one broker that a paragraph is about: that of its card or run, or else the only one that it names. Otherwise ''.
 * @param {string} text
 * @param {string[]} brokers
 */
function onlyBrokerOf(text, brokers) {
  const candidates = [brokers.filter(Boolean), brokersIn(text)];
  return candidates.find(names => new Set(names).size === 1)?.[0] ?? '';
}

/**
 * Returns the first use of each term in a paragraph, and adds the terms to those that have been seen.
 * @param {Glossary} glossary
 * @param {string} text
 * @param {string[]} brokers those that its card, lesson or run is about
 * @param {Set<string>} seen English names
 * @returns {{term: Term, written: string, index: number}[]}
 */
export function findTerms({pattern, senses}, text, brokers, seen) {
  const broker = onlyBrokerOf(text, brokers);
  const found = [];
  let start = 0;
  for (const sentence of text.split(SENTENCE_END)) {
    for (const {0: written, 1: chinese, 2: latin, index} of sentence.matchAll(pattern)) {
      const subject = `${sentence.slice(0, index)}<${written}>${sentence.slice(index + written.length)} ${broker}`;
      const [sense, rival] = senses.get((chinese ?? latin).toLowerCase()).filter(s => s.fits(subject) && !namesOnlyOthers(subject, s.term));
      if (!sense || rival || seen.has(sense.term.name.en)) continue;
      seen.add(sense.term.name.en);
      found.push({term: sense.term, written, index: start + index});
    }
    start += sentence.length;
  }
  return found;
}
