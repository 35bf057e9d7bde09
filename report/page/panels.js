// panels.js: the page's dialogs: the settings of a system, the scenario as YAML, sharing and help.
import {say, msg, local} from './words.js';
import {theDialog, make} from './page.js';
import {settingName} from './deeds.js';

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
  if (!d.open) d.showModal();
  body.tabIndex = -1;
  return {dialog: d, body};
}

export function openSettings(run, catalogue, change) {
  const all = catalogue.settings[run.model] || [];
  const versions = catalogue.versions[run.model] || [];
  const {dialog, body} = panel(say('Settings of %s', run.title));
  const set = {...run.result.config.defaults, ...run.result.config.set};
  const done = (key, value) => {
    dialog.close();
    change(key, value);
  };
  const row = (key, value, help, values) => {
    const control =
      values && values.length
        ? make(
            'select',
            {onchange: e => done(key, e.target.value)},
            ...[...new Set([value, ...values.map(String)])]
              .filter(v => v !== undefined && v !== '')
              .map(v => make('option', {value: v, textContent: v, selected: v === value})),
          )
        : make('input', {
            type: 'text',
            value: value ?? '',
            spellcheck: false,
            onchange: e => {
              if (e.target.value.trim() !== String(value ?? '')) done(key, e.target.value.trim());
            },
          });
    control.setAttribute('aria-label', settingName(key));
    control.dataset.key = key;
    return make(
      'div',
      {className: 'setting'},
      make('b', {textContent: key === 'version' ? say('Version') : settingName(key)}),
      control,
      ...(help ? [make('small', {textContent: help})] : []),
    );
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

// openYaml shows the scenario, and calls run with an edited one.
export function openYaml(text, copy, run) {
  const area = make('textarea', {value: text, id: 'yaml-text', spellcheck: false});
  const b = make('button', {
    type: 'button',
    className: 'go',
    textContent: say('Copy'),
    onclick: async () => {
      b.textContent = say((await copy(area.value)) ? msg('Copied') : msg('Select the text and copy it'));
    },
  });
  const again = make('button', {
    type: 'button',
    className: 'go',
    textContent: say('Run scenario'),
    disabled: true,
    onclick: () => {
      dialog.close();
      run(area.value);
    },
  });
  const {dialog, body} = panel('YAML', again, b);
  area.oninput = () => {
    again.disabled = area.value === text;
  };
  area.setAttribute('aria-label', 'YAML');
  body.append(make('p', {textContent: say('This is the scenario that was run. Save it as a file, and mqsim run gives the same result. You can also edit it here.')}));
  body.append(area);
  area.style.height = Math.min(520, Math.max(60, text.split('\n').length * 19 + 26)) + 'px';
}

/**
 * Shows a link to the present run, and says what its receiver needs.
 * @param {string} link
 * @param {boolean} local the link points to this machine
 * @param {(text: string) => Promise<boolean>} copy
 */
export function openShare(link, local, copy) {
  const text = local ? say('Run "mqsim play" and paste this into the search box under "Course": %s', link.slice(link.indexOf('#'))) : link;
  const onclick = async () => (b.textContent = say((await copy(text)) ? msg('Copied') : msg('Select the text and copy it')));
  const b = make('button', {className: 'go primary', textContent: say('Copy'), onclick});
  const note = local
    ? say('This page runs on your machine, so others cannot open its address. The receiver needs mqsim, or a site made with "mqsim play --static". Send them this text:')
    : say('This link opens the scenario with your changes for anyone who can reach this site.');
  panel(say('Share'), b).body.append(make('p', {textContent: note}), make('textarea', {id: 'share-text', value: text, readOnly: true, rows: 5, ariaLabel: say('Share')}));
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
