// sequence-arrows.js: finds a way between two cards for each arrow of a sequence, and a free place for its label.

/** @typedef {{left: number, top: number, right: number, bottom: number}} Box */
/** @typedef {[number, number]} Point */
/**
 * @typedef {object} Arrow
 * @property {Box} from
 * @property {Box} to
 * @property {HTMLElement} label
 * @property {boolean} [aside] it goes round the side of the cards, as between two rows of one card
 * @property {boolean} [stuck] it ends halfway
 * @property {boolean} [halfway] it has only come that far
 * @property {boolean} [faint] it does without a label if there is no room
 * @property {Point[]} [points] its way, as routeArrows found it
 */
/** @typedef {{arrow: Arrow, shape: 'across' | 'down' | 'around', sides: string[], ends: Point[], lane: number, lanes: number}} Way */

const WAY_POINTS = 32;
const STUCK_SHARE = 0.55; // of its way that a request gets which does not arrive
const LANE_GAP = 56; // px between the control points of arrows that join the same cards

/** @type {(box: Box) => Point} */
const centreOf = b => [(b.left + b.right) / 2, (b.top + b.bottom) / 2];

/** @type {(a: Box, b: Box) => number} */
const overlapArea = (a, b) =>
  Math.max(0, Math.min(a.right, b.right) - Math.max(a.left, b.left)) * Math.max(0, Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top));

/**
 * Returns the space between two cards of one column, or null if another card is in it or they are in different columns.
 * @param {Box} a
 * @param {Box} b
 * @param {Box[]} cards
 * @returns {Box | null}
 */
export function gapBetween(a, b, cards) {
  const gap = {left: Math.max(a.left, b.left), right: Math.min(a.right, b.right), top: Math.min(a.bottom, b.bottom), bottom: Math.max(a.top, b.top)};
  return gap.left < gap.right && gap.top < gap.bottom && !cards.some(c => overlapArea(c, gap) > 1) ? gap : null;
}

/**
 * Chooses the shape of an arrow, and the sides of the cards that it touches.
 * @param {Arrow} arrow
 * @param {Box[]} cards
 * @param {number} width of the picture
 * @param {Way[]} earlier
 * @returns {Way}
 */
function wayOf(arrow, cards, width, earlier) {
  const {from, to} = arrow;
  const way = {arrow, ends: [], lane: 0, lanes: 1};
  if (from.right < to.left || to.right < from.left) return {...way, shape: 'across', sides: from.left < to.left ? ['right', 'left'] : ['left', 'right']};
  if (!arrow.aside && gapBetween(from, to, cards)) return {...way, shape: 'down', sides: from.top < to.top ? ['bottom', 'top'] : ['top', 'bottom']};
  const span = {top: Math.min(from.top, to.top), bottom: Math.max(from.bottom, to.bottom)};
  /** @type {(side: 'left' | 'right') => number} How much is in the way on that side. */
  const crowd = side => {
    const beside = (/** @type {Box} */ b) =>
      cards.some(c => c.top < b.bottom && b.top < c.bottom && Math.abs(side === 'left' ? b.left - c.right : c.left - b.right) < 30);
    const room = side === 'left' ? Math.min(from.left, to.left) : width - Math.max(from.right, to.right);
    const passing = earlier.filter(w => [w.arrow.from, w.arrow.to].some((b, i) => w.sides[i] === side && b.top < span.bottom && span.top < b.bottom));
    return passing.length + (beside(from) || beside(to) || room < 16 ? 100 : 0) + (arrow.aside && room < 60 ? 50 : 0);
  };
  const side = crowd('left') < crowd('right') ? 'left' : 'right';
  return {...way, shape: 'around', sides: [side, side]};
}

/**
 * Spreads the ends of the arrows along the left and right sides of their cards, so that they cross as little as possible.
 * @param {Way[]} ways
 */
function spreadEnds(ways) {
  const ends = ways.flatMap(way => [way.arrow.from, way.arrow.to].map((box, i, both) => ({way, i, box, side: way.sides[i], other: both[1 - i]})));
  for (const end of ends.filter(e => e.way.shape !== 'down')) {
    const order = (/** @type {typeof end} */ e) => {
      const down = centreOf(e.other)[1] - centreOf(e.box)[1];
      return e.way.shape === 'around' ? 1e6 / (down || 1) : down; // a short bracket lies within a long one
    };
    const peers = ends.filter(e => e.box === end.box && e.side === end.side).sort((a, b) => order(a) - order(b));
    const step = Math.min(22, (end.box.bottom - end.box.top - 8) / peers.length);
    const y = centreOf(end.box)[1] + (peers.indexOf(end) - (peers.length - 1) / 2) * step;
    end.way.ends[end.i] = [end.side === 'left' ? end.box.left - 3 : end.box.right + 3, y];
  }
}

/**
 * Returns the four points of a way's Bézier curve.
 * @param {Way} way
 * @param {Box[]} cards
 * @param {number} width
 * @returns {Point[]}
 */
function curveOf({arrow, shape, sides, ends, lane, lanes}, cards, width) {
  if (shape === 'down') {
    const gap = gapBetween(arrow.from, arrow.to, cards);
    const x = gap.left + (gap.right - gap.left) * (lanes < 3 ? (lanes === 1 ? 0.3 : 0.46 + 0.08 * lane) : (lane + 0.15) / lanes);
    const [y1, y2] = sides[0] === 'bottom' ? [gap.top + 3, gap.bottom - 3] : [gap.bottom - 3, gap.top + 3];
    return [0, 1, 2, 3].map(i => [x, y1 + ((y2 - y1) * i) / 3]);
  }
  const [[x1, y1], [x2, y2]] = ends;
  if (shape === 'across') {
    // Arrows between the same cards bow apart, at right angles to their direction.
    const bow = ((lane - (lanes - 1) / 2) * LANE_GAP * Math.sign(x2 - x1)) / Math.hypot(x2 - x1, y2 - y1);
    return [0, 1, 2, 3].map(i => {
      const aside = i % 3 ? bow : 0;
      return [x1 + ((x2 - x1) * i) / 3 - (y2 - y1) * aside, y1 + ((y2 - y1) * i) / 3 + (x2 - x1) * aside];
    });
  }
  const left = sides[0] === 'left';
  const edge = left ? Math.min(x1, x2) : Math.max(x1, x2);
  const room = (left ? edge : width - edge) - 2;
  const depth = Math.min(room * (1 - 0.25 * (lanes - 1 - lane)), 22 + Math.abs(y2 - y1) * 0.16 + lane * 22) * (4 / 3);
  const x = edge + (left ? -depth : depth);
  return [[x1, y1], [x, y1], [x, y2 + (y1 === y2 ? 30 : 0)], [x2, y2]];
}

/**
 * Gives each arrow its points.
 * @param {Arrow[]} arrows
 * @param {Box[]} cards
 * @param {number} width of the picture
 */
export function routeArrows(arrows, cards, width) {
  /** @type {Way[]} */
  const ways = [];
  const sideways = (/** @type {Arrow} */ a) => Number(a.from.right < a.to.left || a.to.right < a.from.left);
  for (const arrow of [...arrows].sort((a, b) => sideways(b) - sideways(a))) ways.push(wayOf(arrow, cards, width, ways));
  spreadEnds(ways);
  for (const way of ways) {
    const {from, to} = way.arrow;
    const between = ways.filter(w => [from, to].includes(w.arrow.from) && [from, to].includes(w.arrow.to));
    const parallel = between.filter(w => way.shape !== 'around' || w.sides[0] === way.sides[0]);
    const curve = curveOf({...way, lane: parallel.indexOf(way), lanes: parallel.length}, cards, width);
    way.arrow.points = Array.from({length: WAY_POINTS + 1}, (_, i) => {
      const t = (i / WAY_POINTS) * (way.arrow.stuck || way.arrow.halfway ? STUCK_SHARE : 1);
      const weights = [(1 - t) ** 3, 3 * t * (1 - t) ** 2, 3 * t * t * (1 - t), t ** 3];
      return /** @type {Point} */ ([0, 1].map(axis => curve.reduce((sum, p, k) => sum + p[axis] * weights[k], 0)));
    });
  }
}

/**
 * Returns the best place for a label along its arrow, and how much it covers there of what must stay readable.
 * @param {Arrow} arrow
 * @param {Arrow[]} arrows
 * @param {Box[]} taken
 * @param {Box} picture
 */
function bestPlace(arrow, arrows, taken, picture) {
  const {offsetWidth: w, offsetHeight: h} = arrow.label;
  /** @type {(box: Box, points: Point[]) => number} */
  const covered = (b, points) => points.filter(([x, y]) => b.left - 4 < x && x < b.right + 4 && b.top - 4 < y && y < b.bottom + 4).length;
  const others = arrows.filter(a => a !== arrow).flatMap(a => a.points);
  const tips = [...arrow.points.slice(0, 2), ...arrow.points.slice(-4)];
  let best = {cost: Infinity, hides: Infinity, box: picture};
  arrow.points.forEach(([x, y], i) => {
    [[-w / 2, -h / 2], [7, -h / 2], [-w - 7, -h / 2], [-w / 2, -h - 5], [-w / 2, 5]].forEach(([dx, dy], k) => {
      const left = Math.max(0, Math.min(picture.right - w, x + dx));
      const top = Math.max(0, Math.min(picture.bottom - h, y + dy));
      const box = {left, top, right: left + w, bottom: top + h};
      const hides = taken.reduce((sum, b) => sum + overlapArea(b, box), 0);
      const cost = hides * 10 + covered(box, tips) * 40 + covered(box, others) * 8 + Math.abs(i - WAY_POINTS / 2) * 3 + (k ? 10 : 0);
      if (cost < best.cost) best = {cost, hides, box};
    });
  });
  return best;
}

/**
 * Places the labels, the last arrow's first. A label that finds no room loses its detail, and then its words.
 * @param {Arrow[]} arrows
 * @param {Box[]} obstacles
 * @param {Box} picture
 */
export function placeLabels(arrows, obstacles, picture) {
  const taken = [...obstacles];
  for (const arrow of [...arrows].reverse()) {
    let place = bestPlace(arrow, arrows, taken, picture);
    for (const smaller of ['brief', 'bare']) {
      if (place.hides < 1) break;
      arrow.label.classList.add(smaller);
      place = bestPlace(arrow, arrows, taken, picture);
    }
    arrow.label.hidden = arrow.faint && arrow.label.classList.contains('bare');
    if (arrow.label.hidden) continue;
    Object.assign(arrow.label.style, {left: place.box.left + 'px', top: place.box.top + 'px'});
    taken.push({left: place.box.left - 2, top: place.box.top - 1, right: place.box.right + 2, bottom: place.box.bottom + 1});
  }
}

/** @type {(points: Point[]) => string} */
export const pathThrough = points => 'M' + points.map(p => p.map(v => v.toFixed(1)).join(' ')).join('L');

/** @type {(points: Point[]) => string} Returns the path of an arrow's head. */
export const arrowHead = points => {
  const [[x0, y0], [x, y]] = [points.at(-3), points.at(-1)];
  const angle = Math.atan2(y - y0, x - x0);
  return pathThrough([[x, y], ...[0.45, -0.45].map(turn => /** @type {Point} */ ([x - 11 * Math.cos(angle + turn), y - 11 * Math.sin(angle + turn)]))]) + 'Z';
};
