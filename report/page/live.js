// live.js: the page as a window on clusters that run at this moment. It asks for them again and again, and its clock stays at now.
import {say, msg, list} from './words.js';
import {effectOf, orderWords} from './actions.js';
import {page, shown, tell} from './page.js';
import {barHint} from './sentences.js';
import {Run} from './run.js';
import {menu} from './menu.js';
import {arrange, renew, changes} from './view.js';
import {play, seek} from './clock.js';

const EVERY = 250; // ms between two looks
const LENGTH = 60; // seconds that the page shows
const AHEAD = 1; // of them that are still to come, so that now is not at the edge

// Now is the pace of a page that follows running clusters.
class Now {
  constructor() {
    this.least = 33; // ms between two pictures
    this.known = 0; // time of the last look
    this.seen = 0; // when it came
    this.runs = false;
  }

  learn(now) {
    this.runs = now > this.known;
    this.known = now;
    this.seen = performance.now();
  }

  // on gives the time now: between two looks it goes on by itself.
  on() {
    const t = this.known + (this.runs ? Math.min(2 * EVERY, performance.now() - this.seen) / 1000 : 0);
    slide(t);
    return {t: Math.max(t, page.t), rate: 1};
  }

  stillAt() {
    return this.known;
  }
}

// slide puts the window where now is near its end.
function slide(t) {
  page.end = Math.max(LENGTH, t + AHEAD);
  page.start = page.end - LENGTH;
  for (const r of page.runs) [r.start, r.end] = [page.start, page.end];
}

const shapeOf = runs => JSON.stringify(runs.map(r => [r.name, r.servers, r.coordinators, r.clients.map(c => [c.host, c.does, c.group]), r.streams.map(s => [s.name, ...s.replicas.keys()])]));

function show(view) {
  const runs = view.results.results.map(r => new Run(r, true));
  const same = page.rooms.length && shapeOf(runs) === shapeOf(page.runs);
  page.answer = view;
  page.runs = runs;
  slide(Math.max(view.now, page.t));
  if (same) renew();
  else arrange();
}

async function look() {
  try {
    const view = await page.engine.view();
    page.pace.learn(view.now);
    page.latest = view;
    if (page.playing || !page.answer) show(view);
    tell(page.playing ? '' : say('Paused; press Play to return to the live view'));
  } catch (e) {
    tell(say('The clusters are not responding: %s', e.message));
  }
  setTimeout(look, EVERY);
}

// order breaks or heals something, and shows it at once.
async function order(system, word, hosts) {
  menu.close();
  try {
    await page.engine.order(system, word, hosts);
    if (!page.playing) play(true);
  } catch (e) {
    page.notes = [e.message];
    changes();
    setTimeout(() => {
      page.notes = [];
      changes();
    }, 6000);
  }
}

function sceneOf(system) {
  return page.answer.clusters.find(c => c.system === system);
}

function openOrders(run, host, anchor) {
  const held = sceneOf(run.name).faults.some(f => f.hosts.includes(host));
  const client = run.clients.some(c => c.host === host);
  menu.open(anchor, host, () => {
    for (const word of page.orders) {
      if (word === 'heal' ? !held : client && !ON_CLIENTS.includes(word)) continue;
      menu.item(word, orderWords(word), effectOf(word), () => order(run.name, word, [host]), {action: word});
    }
  });
}

// What can be done to a client without touching its program.
const ON_CLIENTS = ['cut', 'pause'];

// view.js asks these for what a page without a running cluster takes from its scenario.
const live = {
  idle() {
    const clients = shown().some(r => r.clients.length);
    return {head: say(clients ? msg('Click a server to inject a fault') : msg('Waiting for the first client')), why: barHint(), on: []};
  },

  // why says what cannot be written, where somebody does write.
  why() {
    const dead = shown().flatMap(r => r.outages.filter(o => o.scope !== 'full' && o.to === null).map(o => o.scope));
    return dead.length ? say('No server is accepting writes for %s.', list(dead.slice(0, 4)) + (dead.length > 4 ? ' …' : '')) : '';
  },

  // faults are the machines that one holds; a click brings them back.
  faults() {
    const held = new Map();
    for (const c of page.answer.clusters) for (const f of c.faults) held.set(c.system + ' ' + f.hosts.join(', '), [c.system, f.hosts]);
    return [...held].map(([, [system, hosts]]) => {
      const of = page.rooms.length > 1 ? page.runs.find(r => r.name === system).title + ' ' : '';
      return [say('Recover %s', of + hosts.join(', ')), () => order(system, 'heal', hosts)];
    });
  },

  // notes are where clients find the clusters.
  notes() {
    return shown().map(r => (page.rooms.length > 1 ? r.title + ' ' : '') + sceneOf(r.name).bootstrap);
  },

  choose(names) {
    page.asked = {...page.asked, systems: names};
    arrange();
  },

  resume() {
    if (page.latest) show(page.latest);
  },
};

export async function watch(engine) {
  page.live = live;
  page.pace = new Now();
  page.catalogue = {lessons: [], scenarios: [], free: [], actions: []};
  page.asked = page.steps.add({v: 1, edits: []});
  page.orders = await engine.orders();
  page.act.room = {machine: openOrders};
  await look();
  seek(page.pace.known);
  play(true);
}
