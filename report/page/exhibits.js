// exhibits.js: what a stop of a lesson shows in place of the clusters: single messages, the files of a partition, or the way of their bytes.
import {say, local, count, bytes} from './words.js';
import {page, $, calm, make, meter} from './page.js';
import {labelOf, decidingFigure} from './lesson.js';
import {SequenceView} from './sequence.js';

/** @import {Run} from './run.js' */

const MOST_BATCHES = 6; // that a scan lists in full
const MOST_PLAYED = 6; // steps that lead up to a stop
const STOP_PACE = 250; // ms between them
const FIGURE_HEIGHT = 480; // px that a view takes below the answer to a question

/** @type {(className: string, title: string, ...lines: string[]) => HTMLElement} */
const tile = (className, title, ...lines) =>
  make('div', {className: 'tile ' + className}, make('b', {textContent: title}), ...lines.map(textContent => make('small', {textContent})));

/** @type {(title: string, className: string, tiles: HTMLElement[], ...notes: (HTMLElement | string)[]) => HTMLElement} */
const shelf = (title, className, tiles, ...notes) =>
  make('div', {className: 'shelf'}, make('h2', {textContent: title}), make('div', {className: 'tiles ' + className}, ...tiles), ...notes);

/** @type {(text: string, className?: string) => HTMLElement} */
const arrow = (textContent, className = '') => make('span', {className: 'arrow ' + className, textContent});

/** @type {(first: number, last: number) => string} */
const offsetRange = (first, last) => (last < first ? say('empty') : 'offset ' + (first === last ? count(first) : `${count(first)}–${count(last)}`));

/** @type {(batch: any, className: string) => HTMLElement} */
const batchTile = (b, className) => tile(className, offsetRange(b.base, b.last), say('at byte %s', count(b.position)), say('%s bytes', count(b.bytes)));

/**
 * Returns the three steps that find an offset: the segment, the entry of its index, and the scan of its log.
 * @param {any} lookup
 * @param {boolean} [searching] whether to mark the segment that has the offset
 */
function lookupShelves({host, dir, segments, segment, entries, messages, index, entry, scan}, searching = true) {
  const short = (/** @type {string} */ name) => name.replace(/^0+(?=\d{6})/, '…').replace(/\.log$/, '');
  const stem = short(segments[segment].name);
  const files = segments.map((/** @type {any} */ s, /** @type {number} */ i) =>
    tile(searching && i === segment ? 'found' : '', short(s.name) + '.log', offsetRange(s.base, s.next - 1), bytes(s.bytes)),
  );
  if (segments[0].base > 0) files.unshift(tile('absent', say('deleted by retention'), offsetRange(0, segments[0].base - 1)));
  const window = index.map((/** @type {any} */ e, /** @type {number} */ i) =>
    tile(i === entry ? 'found' : '', offsetRange(e.offset, e.offset), say('at byte %s', count(e.position))),
  );
  const batches = scan.map((/** @type {any} */ b) => batchTile(b, b === scan.at(-1) ? 'found' : ''));
  if (scan.length > MOST_BATCHES) batches.splice(2, scan.length - 4, tile('absent', say('%s more batches', count(scan.length - 4))));
  return [
    shelf(say('The segments of %s on %s', dir, host), 'listing', files),
    shelf(say('Part of %s, which has %s entries for %s messages', stem + '.index', count(entries), count(messages)), 'listing', window),
    shelf(say('The batches of %s from that byte on', stem + '.log'), 'listing', batches),
  ];
}

/**
 * Returns the end of each system's log file: consecutive batches, with a mark for each message in them.
 * @param {{storage: any[]}} lesson
 */
function batchShelves(lesson) {
  return lesson.storage.map(s => {
    const tiles = s.tail.map((/** @type {any} */ b) => {
      const range = say('bytes %s–%s', count(b.position), count(b.position + b.bytes - 1));
      const el = tile(b === s.tail.at(-1) ? 'found' : '', offsetRange(b.base, b.last), range);
      el.append(make('span', {className: 'records'}, ...Array.from({length: b.last - b.base + 1}, () => make('i', {}))));
      return el;
    });
    const end = s.tail.at(-1).position + s.tail.at(-1).bytes;
    const file = [...tiles, tile('absent', say('next write'), say('at byte %s', count(end)))];
    const direction = make('p', {className: 'sequential', textContent: say('one file, written only at its end')});
    const total = say('%s messages in %s batches. Each square is a message.', count(s.messages), count(s.batches));
    return shelf(local(labelOf(s.system, lesson)), 'file', file, direction, make('p', {textContent: total}));
  });
}

/**
 * Returns the way of each system's writes to the disk.
 * @param {{storage: any[]}} lesson
 */
function cacheShelves(lesson) {
  const {storage} = lesson;
  const most = Math.max(...storage.map(s => s.messages));
  return storage.map(s => {
    const broker = tile('user', 'broker', say('%s messages', count(s.messages)));
    broker.append(meter(s.messages / most));
    const way = [
      broker,
      arrow(say('%s appends', count(s.batches))),
      tile('found', say('page cache'), say('%s written', bytes(s.bytes))),
      arrow(say('later, by the kernel')),
      tile('', say('disk')),
    ];
    return shelf(local(labelOf(s.system, lesson)), 'flow', way, make('p', {textContent: say('fsync calls in the whole cluster: %s', count(s.fsyncs))}));
  });
}

/**
 * Returns the copies between a file and the network, for each way to send it.
 * @param {any[]} paths
 */
function copyShelves(paths) {
  const shelves = paths.map(p => {
    const copies = p.copies.flatMap((/** @type {any} */ c, /** @type {number} */ i) => [
      arrow(say('copy %s: %s', i + 1, c.by), c.by === 'CPU' ? 'costly' : ''),
      c.user ? tile('user', local(c.to), say('user space')) : tile('', local(c.to)),
    ]);
    return shelf(local(p.label), 'flow', [tile('', local(p.start)), ...copies]);
  });
  return [make('div', {className: 'paths'}, ...shelves)];
}

/** @type {Record<string, (lesson: any) => HTMLElement[]>} */
const EXHIBITS = {
  log: lesson => lookupShelves(lesson.lookup, false).slice(0, 1),
  segments: lesson => lookupShelves(lesson.lookup).slice(0, 1),
  index: lesson => lookupShelves(lesson.lookup).slice(0, 2),
  scan: lesson => lookupShelves(lesson.lookup),
  batches: batchShelves,
  cache: cacheShelves,
  copies: lesson => copyShelves(lesson.paths),
};

/**
 * Returns the markers that matter in a view: those that the lesson names, and the high watermark if there are followers.
 * @param {any} lesson
 * @param {string} view
 * @param {import('./sequence-cards.js').Sequence} sequence
 * @returns {string[]}
 */
function markersFor(lesson, view, sequence) {
  /** @type {string[]} */
  const named = lesson.stops.flatMap((/** @type {any} */ s) => (s.view === view ? s.highlight : []));
  const replicated = sequence.hosts.some(h => h.rows?.some(r => r.role === 'follower'));
  return [...named.filter(id => id.startsWith('marker|')).map(id => id.split('|')[3]), 'last-stable', replicated ? 'high-watermark' : ''];
}

/**
 * Returns the name of the cluster that is drawn, with its place among those that the lesson visits.
 * @param {Run} run
 */
function clusterTitle(run) {
  const visited = [...new Set(page.answer.lesson.stops.map((/** @type {any} */ s) => s.system))];
  const place = say('Cluster %s of %s: %s', visited.indexOf(run.name) + 1, visited.length, run.title);
  return make('h2', {textContent: visited.length > 1 ? place : run.title});
}

/**
 * Shows the picture of a lesson that decides one of its questions, with its sentence.
 * @param {HTMLElement} figure
 * @param {number} index that of the stop
 * @param {any} answer what the engine says about the lesson
 */
export function showDecidingPicture(figure, index, {lesson, results}) {
  const stop = lesson.stops[index];
  const caption = make('figcaption', {textContent: local(stop.text)});
  if (stop.show) {
    figure.replaceChildren(caption, ...EXHIBITS[stop.show](lesson));
    return;
  }

  const {picture} = results.results.find((/** @type {any} */ r) => r.system === stop.system);
  const sequence = picture.sequences.find((/** @type {any} */ s) => s.name === stop.view);
  const view = new SequenceView(sequence, () => FIGURE_HEIGHT, {...stop, markers: markersFor(lesson, stop.view, sequence)});
  caption.prepend(make('h2', {textContent: local(labelOf(stop.system, lesson))}));
  figure.replaceChildren(caption, view.el);

  // Arrows are placed by measuring, and the reader may have left the page while the lesson ran.
  new ResizeObserver((_, observer) => {
    if (!figure.clientWidth) return;
    observer.disconnect();
    requestAnimationFrame(() => view.go(stop.step));
  }).observe(figure);
}

/**
 * Shows the view of a stop below the name of its cluster, and plays the steps that lead up to it.
 * @param {any} stop
 * @param {Run} run
 */
function showSequence(stop, run) {
  const sequence = run.sequences.find(s => s.name === stop.view);
  const room = (/** @type {number} */ top) => innerHeight - top - $('dock').offsetHeight - 8;
  const view = new SequenceView(sequence, room, {...stop, markers: markersFor(page.answer.lesson, stop.view, sequence)});
  const figure = decidingFigure(run.name);
  const decided = figure && page.t >= figure.from ? [make('span', {}, figure.label + ' ', make('b', {textContent: figure.text}))] : [];
  $('exhibit').append(make('div', {className: 'about-view'}, clusterTitle(run), ...decided), view.el);
  view.go(stop.step);
  if (page.arriving && !calm.matches) view.play(Math.max(stop.since, stop.step - MOST_PLAYED + 1), stop.step, STOP_PACE);
  return view;
}

/**
 * Shows what a stop has in place of the clusters, or highlights what it names in its cluster.
 * @param {any} [stop] missing outside the stops of a lesson
 * @param {Run} [run]
 * @param {HTMLElement[]} [summary] what stands above it at the end of a lesson
 */
export function showExhibit(stop, run, summary = []) {
  const box = $('exhibit');
  box.replaceChildren(...summary, ...(stop?.show ? EXHIBITS[stop.show](page.answer.lesson) : []));
  box.classList.toggle('alone', !!(stop?.show || stop?.view));
  if (stop?.show) box.lastElementChild.setAttribute('data-el', 'exhibit|' + stop.show);
  page.sequence = stop?.view ? showSequence(stop, run) : null;
  for (const root of page.sequence ? [] : [box, ...page.rooms.map(r => r.el)]) {
    const own = root === box || root.dataset.system === stop?.system;
    for (const el of root.querySelectorAll('[data-el]')) el.toggleAttribute('data-named', own && !!stop?.highlight.includes(el.getAttribute('data-el')));
  }
}
