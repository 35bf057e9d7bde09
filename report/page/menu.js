// menu.js: what can be done to a machine, a client or a link, as a small menu beside it.
import {say, local, lasting} from './words.js';
import {$} from './page.js';
import {effectOf} from './actions.js';

const ICONS = {
  kill: '<path d="M4 4l8 8M12 4l-8 8"/>',
  power: '<path d="M8 2v6M4.5 4.2a5 5 0 1 0 7 0"/>',
  pause: '<path d="M5.5 3.5v9M10.5 3.5v9"/>',
  cut: '<path d="M1.5 8h4M10.5 8h4M7 5l2 6"/>',
  clock: '<circle cx="8" cy="8" r="5.5"/><path d="M8 5v3.2l2 1.4"/>',
  disk: '<ellipse cx="8" cy="4.5" rx="5" ry="2"/><path d="M3 4.5v7c0 1.1 2.2 2 5 2s5-.9 5-2v-7"/>',
  send: '<path d="M2 8h11M9 4l4 4-4 4"/>',
  promote: '<path d="M8 14V3M4 7l4-4 4 4"/>',
  back: '<path d="M13 8a5 5 0 1 1-1.5-3.600M13 2v3h-3"/>',
};
const ICON_OF = {
  kill: 'kill',
  stop: 'kill',
  'client-crash': 'kill',
  'power-loss': 'power',
  wipe: 'power',
  pause: 'pause',
  partition: 'cut',
  isolate: 'cut',
  heal: 'back',
  loss: 'cut',
  reset: 'cut',
  delay: 'clock',
  bandwidth: 'clock',
  cpu: 'clock',
  memory: 'clock',
  'clock-jump': 'clock',
  'clock-drift': 'clock',
};
const TIMES = [5, 10, 30, null];

function iconOf(action) {
  return `<svg viewBox="0 0 16 16" aria-hidden="true">${ICONS[ICON_OF[action] || (action.startsWith('disk') ? 'disk' : action)] || ICONS.kill}</svg>`;
}

class Menu {
  constructor(el) {
    this.el = el;
    this.length = 10;
    addEventListener(
      'pointerdown',
      e => {
        if (!el.hidden && !el.contains(e.target)) this.close();
      },
      true,
    );
    el.addEventListener('keydown', e => {
      const items = [...el.querySelectorAll('button,input')];
      const i = items.indexOf(document.activeElement);
      const step = {ArrowDown: 1, ArrowUp: -1}[e.key];
      e.stopPropagation(); // the page's shortcuts are not for a menu
      if (!step) return;
      e.preventDefault();
      items[(i + step + items.length) % items.length].focus();
    });
  }

  get isOpen() {
    return !this.el.hidden;
  }

  close() {
    if (this.el.hidden) return;
    this.el.hidden = true;
    if (this.anchor) {
      this.anchor.setAttribute('aria-expanded', 'false');
      if (this.el.contains(document.activeElement) || document.activeElement === document.body) this.anchor.focus({preventScroll: true});
    }
    this.anchor = null;
  }

  // open fills the menu and puts it beside its anchor, which may be a point.
  open(anchor, title, fill) {
    this.close();
    this.el.textContent = '';
    this.el.setAttribute('role', 'dialog');
    this.el.setAttribute('aria-label', title);
    const p = document.createElement('p');
    p.textContent = title;
    this.el.append(p);
    fill(this);
    this.el.hidden = false;
    const r = anchor.getBoundingClientRect
      ? anchor.getBoundingClientRect()
      : {left: anchor.x, right: anchor.x, top: anchor.y, bottom: anchor.y, width: 0};
    const w = this.el.offsetWidth;
    const h = this.el.offsetHeight;
    const wide = r.width > 200;
    let x = wide ? r.right - 30 : r.right + 10;
    if (x + w > innerWidth - 8) x = Math.max(8, (wide ? r.left + 60 : r.left - 10) - w);
    this.el.style.left = x + 'px';
    this.el.style.top = Math.max(8, Math.min(innerHeight - h - 8, r.top - 6)) + 'px';
    this.anchor = anchor.setAttribute ? anchor : null;
    if (this.anchor) this.anchor.setAttribute('aria-expanded', 'true');
    const first = this.el.querySelector('button:not(.chip), input');
    if (first) first.focus({preventScroll: true});
  }

  item(icon, title, why, act, data) {
    const b = document.createElement('button');
    b.type = 'button';
    b.innerHTML = (icon ? iconOf(icon) : '') + '<span></span>';
    b.lastChild.textContent = title;
    if (why) {
      const em = document.createElement('em');
      em.textContent = why;
      b.lastElementChild.append(em);
    }
    if (data) Object.assign(b.dataset, data);
    b.onclick = act;
    this.el.append(b);
  }

  chips(label, values, chosen, choose) {
    const box = document.createElement('div');
    box.className = 'chips';
    box.append(label);
    for (const [text, value] of values) {
      const b = document.createElement('button');
      b.type = 'button';
      b.className = 'chip';
      b.textContent = text;
      b.setAttribute('aria-pressed', String(value === chosen));
      b.onclick = () => {
        for (const o of box.querySelectorAll('button')) o.setAttribute('aria-pressed', String(o === b));
        choose(value);
      };
      box.append(b);
    }
    this.el.append(box);
  }

  tick(label, on, change) {
    const l = document.createElement('label');
    const i = document.createElement('input');
    i.type = 'checkbox';
    i.checked = on;
    i.onchange = () => change(i.checked);
    l.append(i, label);
    this.el.append(l);
  }

  // breakIt offers the faults of the catalogue. does(action, {for, everywhere, oneWay}) is called with the choice.
  breakIt(anchor, title, actions, options, does) {
    const choice = {for: this.length, everywhere: this.everywhere && options.everywhere, oneWay: null};
    this.open(anchor, title, () => {
      this.chips(
        say('Duration'),
        TIMES.map(s => [s === null ? say('permanent') : lasting(s).replace('.0', ''), s]),
        this.length,
        v => {
          choice.for = this.length = v;
        },
      );
      if (options.ways)
        this.chips('', [[say('both directions'), null], ...options.ways.map(([a, b]) => [say('only %s → %s', a, b), a])], null, v => {
          choice.oneWay = v;
        });
      if (options.back)
        this.item(
          'back',
          say('End the fault'),
          say('Ends the fault that you injected here'),
          () => {
            this.close();
            options.back();
          },
          {action: 'back'},
        );
      for (const a of actions)
        this.item(
          a.action,
          local(a.words),
          (options.ways && effectOf(a.action + ' link')) || effectOf(a.action),
          () => {
            this.close();
            does(a, choice);
          },
          {action: a.action},
        );
      if (options.links && options.links.length)
        this.chips(
          say('Only the link to'),
          options.links.map(([name, act]) => [name, act]),
          null,
          act => act(),
        );
      if (options.everywhere)
        this.tick(say('Apply to the same role in all clusters'), !!this.everywhere, v => {
          choice.everywhere = this.everywhere = v;
        });
    });
  }
}

export const menu = new Menu($('menu'));
