// free-panel.js: what stands beside the picture of free play: the switches, the faults so far, and the other clusters.
import {say, systemTitle} from './words.js';
import {page, make, button} from './page.js';
import {SMALL_CLUSTERS, smallClusterOf, chosenOption} from './free-clusters.js';
import {faultsOf} from './free-aim.js';
import {faultTitle, faultNameOf} from './free-faults.js';

/** @import {Option} from './free-clusters.js' */

/** @type {(name: string, ...buttons: HTMLElement[]) => HTMLElement} */
const buttonGroup = (name, ...buttons) => make('div', {role: 'group', ariaLabel: name}, make('small', {textContent: name}), make('div', {}, ...buttons));

/** @type {(className: string, title: string, children: HTMLElement[]) => HTMLElement} */
const panelSection = (className, title, children) => make('section', {className, hidden: !children.length}, make('h2', {textContent: title}), ...children);

/**
 * Returns the sections of the panel. Each button has an ID, by which the focus returns to it.
 * @param {any} request
 * @param {number} loadEnd when the faults end that the learner has not ended
 * @param {(option: Option) => void} choose
 */
export function panelOf(request, loadEnd, choose) {
  const cluster = smallClusterOf(request);
  const switches = cluster.switches.map((control, i) => {
    const chosen = chosenOption(request, control);
    const options = control.options.map(o =>
      make('button', {id: `switch-${i}-${o.label}`, textContent: say(o.label), ariaPressed: String(o === chosen), onclick: () => o === chosen || choose(o)}),
    );
    return buttonGroup(say(control.name), ...options);
  });

  const faults = faultsOf(request).map(e => {
    const end = e.fault.for ? e.fault.at + e.fault.for : loadEnd;
    const span = [e.fault.at, ...(e.fault.permanent ? [] : [end])].map(t => t.toFixed(2)).join('–');
    return make('p', {}, make('small', {textContent: span + ' s '}), say('%s: %s', e.fault.target, faultTitle(faultNameOf(e))));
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
    panelSection('done', say('Your faults'), faults),
  ];
}
