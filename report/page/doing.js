// doing.js: what one can do to a machine, a client, a link, a cluster or a message.
import {say, lasting} from './words.js';
import {page, shown} from './page.js';
import {menu} from './menu.js';
import {withEdit, settingOf} from './edits.js';
import {faultEdit, broughtBack, exactly} from './deeds.js';
import {openSettings} from './panels.js';
import {openCloseUp} from './closeup.js';
import {stop, seek} from './clock.js';
import {change} from './asking.js';
import {submitEdit} from './editing.js';
import {opening} from './view.js';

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

/**
 * Opens the menu of faults or, once the load has ended, says that it is too late for one.
 * @param {import('./run.js').Run} run
 * @param {HTMLElement | {x: number, y: number}} anchor
 * @param {string} target
 * @param {any[]} actions
 * @param {any} options as for menu.breakIt
 * @param {(action: any, choice: any) => void} inject
 */
function offerFaults(run, anchor, target, actions, options, inject) {
  if (exactly(page.t) < run.loadEnd) {
    menu.breakIt(anchor, say('Fault on %s at %s', target, page.t.toFixed(1) + ' s'), actions, options, inject);
    return;
  }
  const rewind = () => {
    menu.close();
    seek(opening());
  };
  menu.open(anchor, say('The load has ended after %s. A fault must begin before that.', lasting(run.loadEnd)), () => {
    menu.item('back', say('Go back to the beginning'), '', rewind, {action: 'rewind'});
  });
}

/**
 * Returns the kinds of faults that can hit a host now. A process that is down can be neither killed nor paused.
 * @param {import('./run.js').Run} run
 * @param {string} host
 */
function faultKindsOf(run, host) {
  const client = run.clients.find(c => c.host === host);
  if (client) return run.clientAt(client, page.t).every(span => span.state === 'down') ? [] : ['client'];
  const kinds = run.servers.includes(host) ? ['machine', 'disk'] : ['machine'];
  return run.roleAt(host, page.t).role === 'down' ? kinds : [...kinds, 'process'];
}

export function openMachine(run, host, anchor) {
  stop();
  const peers = run.coordinators.includes(host) ? [] : run.servers.filter(h => h !== host);
  const links = peers.slice(0, 5).map(p => [p, () => openLink(run, [host, p], anchor)]);
  const selector = run.selectorOf(host, page.t);
  const everywhere = !!selector && page.rooms.length > 1 && shown().every(r => r.canSelect(selector, page.t));
  const actions = actionsOn(...faultKindsOf(run, host));
  offerFaults(run, anchor, host, actions, {everywhere, back: backFor(run, host), links}, (a, choice) => breakIt(run, host, null, a, choice));
}

export function openLink(run, [a, b], anchor) {
  stop();
  const at = anchor.clientX === undefined ? anchor : {x: anchor.clientX, y: anchor.clientY};
  offerFaults(
    run,
    at,
    `${a} – ${b}`,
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
  openSettings(run, page.catalogue, (key, value, refused) => {
    const request = withEdit(page.steps.now, settingOf(run.name, {key, value}));
    submitEdit(async () => request, refused, {why: say('A setting changed, so the run restarted from the beginning.'), go: true});
  });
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
