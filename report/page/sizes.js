// sizes.js: the minus and plus buttons of a free cluster, for its partitions, consumers, replicas and rate.
import {say, local, count} from './words.js';
import {make} from './page.js';

/** @typedef {{name: string, label: any, value: number, less?: any[], more?: any[]}} Size */

/**
 * Returns a pair of buttons for each size. One at the end of its range stays focusable, so that the keyboard does not lose its place.
 * @param {string} cluster
 * @param {Size[]} sizes
 * @param {(settings: any[]) => void} apply
 * @param {Map<string, HTMLButtonElement>} buttons gets each button under its data-size
 */
export function sizeControls(cluster, sizes, apply, buttons) {
  const controls = sizes.map(size => {
    const [label, value] = [local(size.label), count(size.value)];
    /** @type {(way: 'less' | 'more', ariaLabel: string) => HTMLElement} */
    const step = (way, ariaLabel) => {
      const b = make('button', {className: way, ariaLabel, title: ariaLabel, ariaDisabled: String(!size[way]), onclick: () => size[way] && apply(size[way])});
      b.dataset.size = `${size.name} ${way}`;
      buttons.set(b.dataset.size, b);
      return b;
    };
    const less = step('less', say('%s: %s. Decrease', label, value));
    const more = step('more', say('%s: %s. Increase', label, value));
    return make('div', {}, make('small', {textContent: label}), make('span', {}, less, make('b', {textContent: value}), more));
  });
  return make('div', {className: 'sizes', role: 'group', ariaLabel: say('Size of %s', cluster)}, ...controls);
}
