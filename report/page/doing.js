// doing.js: what one can do to a machine, a client, a link, a cluster or a message.
import {say} from './words.js';
import {page} from './page.js';
import {menu} from './menu.js';
import {withEdit, settingOf} from './edits.js';
import {faultEdit, broughtBack} from './deeds.js';
import {openSettings} from './panels.js';
import {openCloseUp} from './closeup.js';
import {stop} from './clock.js';
import {change} from './asking.js';

function actionsOn(...kinds) {
  return page.catalogue.actions.filter(a => [a.on].flat().some(k => kinds.includes(k)));
}

function breakIt(run, host, peer, action, choice) {
  change(withEdit(page.steps.now, faultEdit(run, host, peer, action, choice, page.t)), {keep: true, go: true});
}

// backFor is what brings a host back; null if nobody broke it.
function backFor(run, host) {
  const edits = broughtBack(page.steps.now.edits || [], run, host, page.t);
  return edits && (() => change({...page.steps.now, edits}, {keep: true, go: true}));
}

export function openMachine(run, host, anchor) {
  stop();
  const client = run.clients.some(c => c.host === host);
  const server = run.servers.includes(host);
  const links = [];
  const kinds = client ? ['client'] : server ? ['machine', 'process', 'disk'] : ['machine', 'process'];
  const peers = client ? run.servers : run.servers.filter(h => h !== host);
  if (server || client) for (const p of peers.slice(0, 5)) links.push([p, () => openLink(run, [host, p], anchor)]);
  menu.breakIt(
    anchor,
    say('Fault on %s at %s', host, page.t.toFixed(1) + ' s'),
    actionsOn(...kinds),
    {everywhere: server && page.rooms.length > 1, back: backFor(run, host), links},
    (a, choice) => breakIt(run, host, null, a, choice),
  );
}

export function openLink(run, [a, b], anchor) {
  stop();
  const at = anchor.clientX === undefined ? anchor : {x: anchor.clientX, y: anchor.clientY};
  menu.breakIt(
    at,
    say('Fault on %s at %s', `${a} – ${b}`, page.t.toFixed(1) + ' s'),
    actionsOn('link'),
    {
      ways: [
        [a, b],
        [b, a],
      ],
      back: backFor(run, a),
    },
    (action, choice) => breakIt(run, a, b, action, choice),
  );
}

export function openSystem(run) {
  stop();
  openSettings(run, page.catalogue, (key, value) =>
    change(withEdit(page.steps.now, settingOf(run.name, {key, value})), {why: say('A setting changed, so the run restarted from the beginning.'), go: true}),
  );
}

/**
 * Changes a size of a free cluster. The clock stays, so that the diagram shows the same moment with the new size.
 * @param {import('./run.js').Run} run
 * @param {{key: string, value: string}[]} settings
 */
export function resize(run, settings) {
  change(settings.map(set => ({...settingOf(run.name, set), size: true})).reduce(withEdit, page.steps.now), {keep: true});
}

/**
 * Opens the close-up at the present time; on the worst harm, if a message has been harmed by then.
 * @param {import('./run.js').Run} run
 */
export function zoomIn(run) {
  stop();
  openCloseUp(run, page.t, run.harms.followable(page.t >= page.end ? Infinity : page.t));
}
