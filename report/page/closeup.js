// closeup.js: a dialog that follows some messages of any run request by request: from a time, from an ID, or from the worst harm.
import {say, msg, local} from './words.js';
import {page, make, button, calm} from './page.js';
import {panel} from './panels.js';
import {SequenceView} from './sequence.js';

/** @import {Run} from './run.js' */
/** @import {Sequence} from './sequence-cards.js' */
/** @typedef {{first?: string, from?: number}} Start where a result.Selection begins */

const FOLLOWED_COUNTS = [1, 3, 5, 10];
const CLOSEUP_MARGIN = 56; // px between the view and the bottom of the dialog

/**
 * Asks the engine for a sequence. A report has no engine, and gives one that was stored with its run.
 * @param {Run} run
 * @param {Start & {count: number}} follow
 * @param {AbortSignal} signal
 * @returns {Promise<Sequence>}
 */
async function sequenceOf(run, follow, signal) {
  if (!page.engine.canPlay) return run.sequences.find(s => s.name === follow.first) || run.sequences[0];
  const answer = await page.engine.play({...page.asked, systems: [run.name], only: run.name, preview: page.answer.preview, follow}, signal);
  if (!answer.sequence) throw new Error(local(answer.problems[0].text));
  return answer.sequence;
}

/** @type {(text: string) => Start} Reads a time in seconds, or else the ID of a message. */
const startOf = text => (/^\d+(\.\d{1,6})? ?s?$/.test(text) ? {from: parseFloat(text)} : {first: text});

/**
 * @param {Run} run
 * @param {number} t the time of the playback
 * @param {boolean} harmed whether to begin with the first message of the worst harm instead
 */
export function openCloseUp(run, t, harmed) {
  const {dialog, body} = panel(say('Close-up of %s', run.title));
  const now = Math.max(0, Math.min(t, run.loadEnd - 1)).toFixed(1) + ' s';
  const start = make('input', {type: 'text', value: now, required: true});
  const many = make('select', {}, ...FOLLOWED_COUNTS.map(n => make('option', {textContent: String(n), selected: n === (harmed ? 1 : 5)})));
  const stage = make('div', {role: 'status'});
  const ids = make('p', {className: 'followed'});
  let asking = new AbortController();

  /** @param {Start} from */
  const follow = async from => {
    asking.abort();
    const {signal} = (asking = new AbortController());
    stage.replaceChildren(say('Simulating …'));
    ids.replaceChildren();
    stage.role = 'status';
    try {
      const sequence = await sequenceOf(run, {...from, count: Number(many.value)}, signal);
      if (signal.aborted) return;
      const view = new SequenceView(sequence, top => dialog.getBoundingClientRect().bottom - top - body.scrollTop - CLOSEUP_MARGIN);
      stage.role = null;
      stage.replaceChildren(view.el);
      ids.append(...sequence.messages.map((m, i) => make('span', {}, view.cards.token(i + 1), m.id)));
      if (from.first) start.value = sequence.messages[0].id;
      view.go(-1);
      view.player.focus({preventScroll: true});
      if (!calm.matches) view.togglePlay();
    } catch (e) {
      if (!signal.aborted) stage.replaceChildren(e.message);
    }
  };

  const form = make('form', {className: 'controls'});
  /** @type {(text: string, control: HTMLElement) => HTMLElement} */
  const field = (text, control) => make('label', {}, say(text), control);
  const submit = make('button', {type: 'submit', className: 'go', textContent: say('Follow')});
  if (page.engine.canPlay) form.append(field(msg('Time or message ID'), start), field(msg('Messages'), many), submit);
  else form.append(button(say('Messages before any fault'), () => follow({}), 'go'));
  if (run.harms.followable(Infinity)) form.append(button(say('First message with the worst outcome'), () => follow({first: 'harmed'}), 'go first-harmed'));
  form.onsubmit = many.onchange = e => {
    e.preventDefault();
    follow(startOf(start.value.trim()));
  };
  dialog.addEventListener('close', () => (asking.abort(), stage.replaceChildren()), {once: true});
  body.append(make('div', {className: 'closeup'}, form, stage, ids));
  follow(harmed ? {first: 'harmed'} : startOf(now));
}
