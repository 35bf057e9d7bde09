// panels.js: the page's dialogs: the settings of a system, the scenario as YAML, sharing and help.
import {say, msg, local} from './words.js';
import {page, theDialog, make, button} from './page.js';
import {settingName} from './deeds.js';

/** @typedef {{line: number, column: number, text: any}} Problem a reason why the engine refuses a request */

const MOST_PROBLEMS = 3;

/** The YAML that was edited and has not run, with the text that it began as. It outlasts its dialog. */
let yamlDraft = {of: '', text: ''};

/**
 * Shows the problems of a field's text in an element beside it; none clears them.
 * @param {HTMLElement} field
 * @param {HTMLElement} beside
 * @param {Problem[]} problems
 */
function showProblems(field, beside, problems) {
  const word = (/** @type {Problem} */ p) => (p.line ? say('Line %s, column %s: %s', p.line, p.column, local(p.text)) : local(p.text));
  beside.replaceChildren(...problems.slice(0, MOST_PROBLEMS).map(p => make('p', {className: 'failure', textContent: word(p)})));
  field.ariaInvalid = String(problems.length > 0);
  beside.scrollIntoView({block: 'nearest'});
}

/**
 * Selects a text from the position of a problem to the end of its line.
 * @param {HTMLTextAreaElement} area
 * @param {Problem} problem
 */
function selectProblem(area, {line, column}) {
  const lines = area.value.split('\n');
  const start = lines.slice(0, line - 1).reduce((n, text) => n + text.length + 1, 0);
  const from = start + column - 1;
  area.blur(); // only a new focus scrolls to the caret
  area.setSelectionRange(from, from);
  area.focus();
  area.setSelectionRange(from, start + (lines[line - 1]?.length ?? 0));
}

// panel opens a dialog with a title and returns its body.
export function panel(title, ...beside) {
  const d = theDialog();
  const body = make('div', {className: 'body'});
  const close = make('button', {type: 'button', className: 'go', textContent: say('Close'), onclick: () => d.close()});
  d.replaceChildren(make('div', {className: 'top'}, make('h2', {textContent: title}), ...beside, close), body);
  d.setAttribute('aria-label', title);
  d.onclick = e => {
    if (e.target === d) d.close();
  };
  if (!d.open) {
    // The browser returns the focus too, but loses it if a field's last change event comes in between.
    const opener = /** @type {HTMLElement} */ (document.activeElement);
    d.addEventListener('close', () => d.open || opener.focus({preventScroll: true}), {once: true});
    d.showModal();
  }
  body.tabIndex = -1;
  return {dialog: d, body};
}

/**
 * @param {import('./run.js').Run} run
 * @param {any} catalogue
 * @param {(key: string, value: string, refused: (problems: Problem[]) => void) => void} change closes the dialog, unless it calls refused
 */
export function openSettings(run, catalogue, change) {
  const all = catalogue.settings[run.model] || [];
  const versions = catalogue.versions[run.model] || [];
  const {dialog, body} = panel(say('Settings of %s', run.title));
  const set = {...run.result.config.defaults, ...run.result.config.set};
  const row = (key, given, help, values) => {
    const value = String(given ?? '');
    const choices = values?.length && [...new Set([value, ...values.map(String)])];
    const control = choices
      ? make('select', {}, ...choices.map(v => make('option', {value: v, textContent: v || say('not set'), selected: v === value})))
      : make('input', {type: 'text', value, spellcheck: false});
    const problems = make('div', {className: 'problems', role: 'alert'});
    control.onchange = () => {
      showProblems(control, problems, []);
      const typed = control.value.trim();
      if (dialog.open && typed !== value) change(key, typed, found => showProblems(control, problems, found)); // closing also ends the input
    };
    control.onkeydown = e => {
      const cancels = e.key === 'Escape' && !e.isComposing && control.value !== value;
      if (!cancels) return;
      e.preventDefault(); // the next Escape closes the dialog
      control.value = value;
      showProblems(control, problems, []);
    };
    control.setAttribute('aria-label', settingName(key));
    control.dataset.key = key;
    const name = make('b', {textContent: key === 'version' ? say('Version') : settingName(key)});
    return make('div', {className: 'setting'}, name, control, problems, help ? make('small', {textContent: help}) : '');
  };
  // Kafka has either KRaft controllers or ZooKeeper servers.
  const unused = run.model !== 'kafka' ? null : set.coordination === 'kraft' ? /zookeeper/ : /^controllers$|controller\.quorum|broker\.(session|heartbeat)/;
  const applies = (/** @type {string} */ key) => !unused?.test(key);
  const rows = make('div', {});
  // The version in use stands for its series: 3.9.1 replaces 3.9.
  const releases = versions.map((/** @type {string} */ v) => (set.version.startsWith(v + '.') ? set.version : v));
  const find = make('input', {type: 'search', placeholder: say('Search settings')});
  const show = () => {
    const word = find.value.toLowerCase();
    const known = all.filter(s => s.key !== 'version' && applies(s.key) && (s.key + local(s.help)).toLowerCase().includes(word));
    const first = known.filter(s => s.key in run.result.config.set);
    const rest = known.filter(s => !(s.key in run.result.config.set));
    rows.replaceChildren(
      ...(versions.length && !word ? [row('version', set.version, '', releases)] : []),
      ...[...first, ...rest].slice(0, 80).map(s => row(s.key, set[s.key] ?? s.default, local(s.help), s.values)),
    );
  };
  find.oninput = show;
  body.append(find, rows);
  show();
  find.focus();
}

/**
 * Returns a button that copies a text.
 * @param {() => string} read
 * @param {string} className
 */
function copyButton(read, className) {
  const copy = () =>
    Promise.resolve(navigator.clipboard) // a page that is not secure has none
      .then(clipboard => clipboard.writeText(read()))
      .then(() => say('Copied'), () => say('Select the text and copy it'));
  const el = button(say('Copy'), async () => (el.textContent = await copy()), className);
  return el;
}

/**
 * Shows the scenario, which can be edited.
 * @param {string} text
 * @param {(text: string, refused: (problems: Problem[]) => void) => Promise<void>} run closes the dialog, unless it calls refused
 */
export function openYaml(text, run) {
  const area = make('textarea', {value: yamlDraft.of === text ? yamlDraft.text : text, id: 'yaml-text', spellcheck: false, ariaLabel: 'YAML'});
  const problems = make('div', {className: 'problems', role: 'alert'});
  const refused = (/** @type {Problem[]} */ found) => {
    if (found[0].line) selectProblem(area, found[0]);
    showProblems(area, problems, found);
  };
  const noteEdit = () => {
    yamlDraft = {of: text, text: area.value};
    again.disabled = discard.hidden = area.value === text;
  };
  const restore = () => {
    area.value = text;
    noteEdit();
    showProblems(area, problems, []);
    area.focus();
  };
  const submit = async () => {
    await run(area.value, refused);
    if (page.asked.yaml === yamlDraft.text) yamlDraft = {of: '', text: ''};
  };
  const again = Object.assign(button(say('Run scenario'), submit, 'go'), {id: 'run-yaml'});
  const discard = Object.assign(button(say('Discard my edits'), restore, 'go'), {id: 'discard-yaml'});
  area.oninput = noteEdit;
  noteEdit();

  const note = make('p', {textContent: say('This is the scenario that was run. Save it as a file, and mqsim run gives the same result. You can also edit it here.')});
  if (area.value !== text) note.textContent = say('The text has edits that you have not run yet.');
  const {body} = panel('YAML', again, copyButton(() => area.value, 'go'));
  body.classList.add('editor');
  body.append(note, problems, area, discard);
  area.style.height = Math.min(520, Math.max(60, text.split('\n').length * 19 + 26)) + 'px';
}

/**
 * Shows a link to the present run, and says what its receiver needs.
 * @param {string} link
 * @param {boolean} local the link points to this machine
 */
export function openShare(link, local) {
  const text = local ? say('Run "mqsim play" and paste this into the search box under "Course": %s', link.slice(link.indexOf('#'))) : link;
  const note = local
    ? say('This page runs on your machine, so others cannot open its address. The receiver needs mqsim, or a site made with "mqsim play --static". Send them this text:')
    : say('This link opens the scenario with your changes for anyone who can reach this site.');
  const {body} = panel(say('Share'), copyButton(() => text, 'go primary'));
  body.append(make('p', {textContent: note}), make('textarea', {id: 'share-text', value: text, readOnly: true, rows: 5, ariaLabel: say('Share')}));
}

// openHelp lists the keys. plays: scenarios can be changed; follows: there are messages to follow; seeks: there is a time axis.
export function openHelp({plays, follows, seeks}) {
  const {body} = panel(say('Help'));
  const keys = make('div', {className: 'keys'});
  const row = (key, what) =>
    keys.append(make('span', {}, ...key.split(' ').map(k => make('kbd', {textContent: k}))), make('span', {textContent: say(what)}));
  row(say('Space'), msg('play or pause'));
  row('← →', msg('go to the previous or next event'));
  if (seeks) row('⇧← ⇧→', msg('step back or forward by 0.1 s'));
  row('Home End', msg('go to the start or the end'));
  row('Tab', msg('move between servers; Enter opens the fault menu'));
  if (plays) row('Ctrl+Z Ctrl+Y', msg('undo or redo'));
  if (plays) row('L', msg('open the list of scenarios'));
  if (follows) row('F', msg('follow some messages in a close-up'));
  if (follows) row(', .', msg('go to the previous or next request in a lesson'));
  row('Esc', msg('close a menu or dialog'));
  body.append(make('p', {textContent: say('This is a recording of a simulation, not a scripted animation. mqsim reimplements each broker\'s storage and replication engine and runs it in virtual time under the faults that you see.')}), keys);
}
