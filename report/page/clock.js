// clock.js: the one clock of all clusters: play, pause, jump.
import {say, msg} from './words.js';
import {page, $, calm, isGuided} from './page.js';
import {opening, draw} from './view.js';

/** The guided mode waits at each event, so it needs less time between them. */
const GUIDED_SPEED = 2.5;

const LESSON_LEAP = 0.2; // seconds

let last = 0;

export function seek(t) {
  page.flow = page.t = Math.max(page.start, Math.min(page.end, t));
  if (page.t > opening()) page.asking = false; // looking ahead skips the prediction
  draw();
}

export function tick(now) {
  if (!page.playing) return;
  if (now - last < page.pace.least) {
    requestAnimationFrame(tick);
    return;
  }
  const dt = Math.max(0, Math.min(0.05, (now - last) / 1000));
  last = now;
  const guided = isGuided();
  const next = page.pace.on(Math.max(page.t, page.flow), dt, page.speed * (guided ? GUIDED_SPEED : 1));
  // Between two stops of a lesson that explain one instant, there is nothing to watch.
  const reach = page.answer?.lesson ? Math.max(next.t, page.t + LESSON_LEAP) : next.t;
  const halt = guided ? [...stops(), page.end].find(t => t > page.t && t <= reach) : undefined;
  if (halt !== undefined) {
    page.t = halt;
    page.arriving = true;
    play(false);
    return;
  }
  page.rate = next.rate;
  page.phase += dt;
  page.flow = next.t;
  // Who wants no motion sees one still picture after the other.
  const t = calm.matches && next.t < page.end ? Math.max(page.t, page.pace.stillAt(next.t)) : next.t;
  const moved = t !== page.t;
  page.t = t;
  if (page.t >= page.end) play(false);
  else if (moved) draw();
  if (page.playing) requestAnimationFrame(tick);
}

export function play(on) {
  page.playing = on;
  if (on) {
    page.asking = false;
    if (page.live) page.live.resume();
    if (page.t >= page.end) page.t = opening();
    page.flow = page.t;
    last = performance.now();
    requestAnimationFrame(tick);
  }
  $('play').innerHTML =
    `<svg viewBox="0 0 16 16" aria-hidden="true"><path d="${on ? 'M3 2h3.6v12H3zM9.4 2H13v12H9.4z' : 'M4 1.5 14 8 4 14.5z'}"/></svg>`;
  $('play').setAttribute('aria-label', say(on ? msg('Pause') : msg('Play')));
  $('play').title = say(on ? msg('Pause') : msg('Play'));
  draw();
}

/** Continues after a stop. While an exhibit hides the clusters, it skips the time to the next one. */
export function proceed() {
  page.arriving = $('exhibit').classList.contains('alone');
  if (page.arriving) step(1);
  else play(true);
}

export function stop() {
  if (page.playing) play(false);
}

/** The times at which the guided mode and the arrow keys stop. */
const stops = () => page.beats.filter(b => !b.minor && b.stop < page.end).map(b => b.stop);

/** Returns the learner's place in the run, as the address has it. */
export function placeInRun() {
  if (page.asking) return {stop: null, guess: null};
  const passed = stops().filter(t => t <= page.t + 1e-6).length;
  const start = page.prediction ? 0 : null; // only a question makes the start a place of its own
  return {stop: page.t >= page.end ? 'end' : passed || start, guess: page.guess};
}

/** @param {Record<string, string>} place as placeInRun gave it */
export function resumeAt(place) {
  const guess = Number(place.guess);
  page.guess = page.prediction?.choices[guess] ? guess : null;
  page.asking = false;
  seek(place.stop === 'end' ? page.end : (stops()[Number(place.stop) - 1] ?? opening()));
}

/**
 * Goes to the next or the previous event.
 * @param {number} by 1 or -1
 */
export function step(by) {
  stop();
  seek(by > 0 ? (stops().find(t => t > page.t + 1e-6) ?? page.end) : (stops().findLast(t => t < page.t - 1e-6) ?? 0));
}
