// free-panel.js: what stands beside the picture of free play: the switches, the faults in force, and the other clusters.
import {say, systemTitle} from './words.js';
import {page, make, button} from './page.js';
import {SMALL_CLUSTERS, smallClusterOf, chosenOption} from './free-clusters.js';
import {actionTitle, faultsInForce} from './free-actions.js';

/** @import {Option} from './free-clusters.js' */
/** @import {SmallRun} from './free-run.js' */

/** @type {(name: string, ...buttons: HTMLElement[]) => HTMLElement} */
const buttonGroup = (name, ...buttons) => make('div', {role: 'group', ariaLabel: name}, make('small', {textContent: name}), make('div', {}, ...buttons));

/** @type {(className: string, title: string, children: HTMLElement[]) => HTMLElement} */
const panelSection = (className, title, children) => make('section', {className, hidden: !children.length}, make('h2', {textContent: title}), ...children);

/**
 * Returns the sections of the panel. Each button has an ID, by which the focus returns to it.
 * @param {SmallRun} run
 * @param {(option: Option) => void} choose
 * @param {(host: string) => void} repair
 */
export function panelOf({request, actions}, choose, repair) {
  const cluster = smallClusterOf(request);
  const switches = cluster.switches.map((control, i) => {
    const chosen = chosenOption(request, control);
    const options = control.options.map(o =>
      make('button', {id: `switch-${i}-${o.label}`, textContent: say(o.label), ariaPressed: String(o === chosen), onclick: () => o === chosen || choose(o)}),
    );
    return buttonGroup(say(control.name), ...options);
  });

  const faults = faultsInForce(actions);
  const broken = [...new Set(faults.map(f => f.host))].map(host => {
    const names = faults.filter(f => f.host === host).map(f => f.name);
    const text = make('span', {textContent: say('%s: %s', host, names.map(actionTitle).join(say(', ')))});
    const undo = make('button', {id: 'repair-' + host, textContent: actionTitle('heal'), ariaLabel: say('Repair %s', host), onclick: () => repair(host)});
    return make('p', {}, text, names.includes('wipe') ? '' : undo);
  });

  const clusters = [...new Set(SMALL_CLUSTERS.map(c => c.system))].map(system => {
    const links = SMALL_CLUSTERS.filter(c => c.system === system).map(c =>
      make('button', {id: c.scenario, textContent: say(c.title), ariaCurrent: String(c === cluster), onclick: () => page.act.open(c.scenario)}),
    );
    return buttonGroup(systemTitle(system, system), ...links);
  });
  /** @type {(text: string, id: string) => HTMLElement} */
  const bars = (text, id) => Object.assign(button(text, () => page.act.open(id)), {id});
  const alone = bars(systemTitle(cluster.system, cluster.system), 'free-' + cluster.system);
  const loaded = buttonGroup(say('Under load'), alone, bars(say('All three'), 'free-all'));

  return [
    panelSection('goals', say('Break it'), [...clusters, loaded]),
    panelSection('switches', say('Then change'), switches),
    panelSection('done', say('Your faults'), broken),
  ];
}
