// words.js: translation, and the formatting of numbers and lists. Messages are written in English where they are used;
// their Chinese is in internal/base/i18n/zh/report-page-js.po. Sentences about a run come with its result.
import {CHINESE} from './translations.js';

let language = 'en';

export function setLanguage(l) {
  language = l === 'zh' ? 'zh' : 'en';
}

/** The name of the other language, in that language. */
export function otherLanguage() {
  return language === 'zh' ? 'English' : '中文';
}

export function languageNow() {
  return language;
}

/**
 * Marks a message for the catalogue without translating it. Pass the result to say later.
 * @param {string} message
 */
export function msg(message) {
  return message;
}

/**
 * Replaces %s with the next argument, and %[2]s with the second one, as Go's fmt does.
 * @param {string} format
 * @param {(string | number)[]} args
 */
function formatted(format, args) {
  let next = 0;
  return format.replace(/%(?:\[(\d)\])?s/g, (_, index) => {
    if (index) next = Number(index) - 1;
    return String(args[next++] ?? '');
  });
}

/** @type {(message: string) => string | undefined} */
const translation = message => (language === 'zh' && Object.hasOwn(CHINESE, message) ? CHINESE[message] : undefined);

/**
 * Translates and formats a message.
 * @param {string} message a string literal, or a result of msg
 * @param {...(string | number)} args
 */
export function say(message, ...args) {
  return formatted(translation(message) ?? message, args);
}

/**
 * Like say, with the form that suits the count n, which is not itself an argument.
 * @param {number} n
 * @param {string} one
 * @param {string} many
 * @param {...(string | number)} args
 */
export function plural(n, one, many, ...args) {
  return formatted(translation(one) ?? (n === 1 ? one : many), args);
}

/** @type {(parts: string[]) => string} Joins clauses with commas. */
export const clauses = parts => parts.reduce((a, b) => say('%s, %s', a, b));

// local picks the language of a text that came with a result.
export function local(text) {
  if (!text) return '';
  if (typeof text === 'string') return text;
  return text[language] || text.en || text.zh || '';
}

/**
 * Turns a clause of a result into a sentence. It does not capitalise names, such as those of hosts and settings.
 * @param {string} clause
 * @param {string} [name] a name that the clause may start with
 */
export function sentenceOf(clause, name) {
  const plain = language === 'en' && /^[a-z]+[ :,]/.test(clause) && !(name && clause.startsWith(name)) && !/^(autoheal|mqsim) /.test(clause);
  const text = plain ? clause[0].toUpperCase() + clause.slice(1) : clause;
  return /[.?。？]$/.test(text) ? text : say('%s.', text);
}

/** @type {(reason: any) => string} Words a reason of an incident, with the setting that decides it. */
export const reasonText = r => sentenceOf(local(r.text) + (r.setting ? ` (${r.setting.replace(/^\w+\./, '')}=${r.value})` : ''));

export function count(n) {
  return String(Math.round(n)).replace(/\B(?=(\d{3})+$)/g, ',');
}

/** @type {(n: number) => string} Writes a size: 512 B, 4.1 KiB, 1.0 MiB. */
export const bytes = n => (n < 1024 ? n + ' B' : n < 1000 * 1024 ? (n / 1024).toFixed(1) + ' KiB' : (n / 2 ** 20).toFixed(1) + ' MiB');

/** @type {(n: number, digits: number) => string} Rounds a half up as reports do, also one that a binary fraction stores as slightly less. */
export const fixed = (n, digits) => (n + 1e-9).toFixed(digits);

// lasting writes a span of time as reports do: 212 ms, 6.5 s, 33 s.
export function lasting(s) {
  if (s < 0.9995) return Math.round(s * 1000) + ' ms';
  return fixed(s, s < 99.95 ? 1 : 0) + ' s';
}

// list joins names: a, b and c.
export function list(names) {
  if (names.length < 2) return names[0] || '';
  return say('%s and %s', names.slice(0, -1).join(say(', ')), names[names.length - 1]);
}

const BRANDS = {kafka: 'Kafka', rocketmq: 'RocketMQ', rabbitmq: 'RabbitMQ'};

// systemTitle turns kafka-acks1 into Kafka acks1; names without a broker's stay as they are. variant translates all but the broker.
export function systemTitle(name, model, variant) {
  const brand = name.startsWith(model) && BRANDS[model];
  if (variant && language === 'zh') return brand ? `${brand} ${variant.zh}` : variant.zh;
  return brand ? brand + name.slice(model.length).replace(/-/g, ' ') : name;
}
