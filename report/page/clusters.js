// clusters.js: which clusters of a scenario stand side by side.
import {page} from './page.js';

export function scenarioNow() {
  if (page.live) return {name: 'mqsim serve', title: null};
  const name = page.steps.now && page.steps.now.scenario;
  const c = page.catalogue;
  if (!name && page.answer) return page.answer.results.scenarios[0];
  return (c && [...c.scenarios, ...c.free].find(s => s.name === name)) || {name: name || '', title: null};
}

// systemsFor names the clusters that there is room for, so that nothing is run that nobody sees. undefined: all.
export function systemsFor(request) {
  if (request.systems) return request.systems;
  const known = scenarioNow().systems;
  return known && known[0] && known[0].model ? pickSystems(known).map(s => s.name) : undefined;
}

// systemsOf lists the clusters of this scenario, run or not.
export function systemsOf() {
  const known = page.steps.now.yaml ? null : scenarioNow().systems;
  return known && known[0] && known[0].model ? known : page.runs.map(r => ({name: r.name, model: r.model}));
}

/**
 * Picks the systems that there is room for: the featured ones, or else one of each broker first.
 * @template {{name: string, model: string}} T
 * @param {T[]} systems
 * @param {string[]} [names] the featured ones
 */
export function pickSystems(systems, names = scenarioNow().featured || []) {
  const most = innerWidth >= 1800 && systems.length === 4 ? 4 : innerWidth > 700 && innerWidth < 1000 ? 2 : 3;
  const featured = names.slice(0, most);
  if (featured.length && systems.some(s => featured.includes(s.name))) return systems.filter(s => featured.includes(s.name));
  const seen = new Set();
  const first = systems.filter(s => !seen.has(s.model) && seen.add(s.model));
  const picked = [...first, ...systems.filter(s => !first.includes(s))].slice(0, most);
  return systems.filter(s => picked.includes(s));
}
