// layout.js: where the servers and clients of a cluster are drawn. Nothing moves while a run plays.
import {widthOf} from './pen.js';

/** @import {Run, Stream, Client} from './run.js' */
/**
 * @typedef {{stream: Stream, y: number}} Row the middle of a replica's bar
 * @typedef {{host: string, y: number, height: number, rows: Row[], hidden: number}} Card
 * @typedef {{client: Client, x: number, y: number, width: number, height: number, named: boolean}} Pill y is its middle
 */

/** The most partitions that a server's card lists. */
const MAX_ROWS = 12;

/** @type {(client: Client) => string} Tells clients apart: one that writes and reads is drawn on both sides. */
export const seatOf = c => (c.does === 'writes' ? c.host : `${c.host} reads ${c.group}`);

export class Layout {
  /**
   * @param {Run} run
   * @param {number} width
   * @param {number} height the room that there is; the layout takes more if it has to
   * @param {number} u the page's scale
   * @param {number} slots the number of servers of the largest cluster beside this one
   */
  constructor(run, width, height, u, slots) {
    this.u = u;
    this.width = width;
    const wide = width > 560 * u;
    this.font = (wide ? 16 : width < 400 * u ? 13 : 14) * u;
    this.small = (wide ? 13 : width < 400 * u ? 10 : 11) * u;
    const producers = run.clients.filter(c => c.does === 'writes');
    const consumers = run.clients.filter(c => c.does !== 'writes');
    /** Whether a server's bars each need their own role. */
    this.perRow = run.streams.length > 1 && run.model !== 'rocketmq';

    const pill = (/** @type {Client[]} */ list) => Math.min(width * 0.2, Math.max(...list.map(c => widthOf(c.host, this.small))) + 9 * u);
    this.left = producers.length ? pill(producers) + (wide ? 56 : width < 400 * u ? 12 : 20) * u : 4 * u;
    this.right = width - (consumers.length ? pill(consumers) + (wide ? 70 : run.streams.length > 1 ? 30 : width < 400 * u ? 12 : 18) * u : 4 * u);
    this.linkX = this.left + 13 * u;
    this.textX = this.left + 22 * u;
    this.nameWidth = Math.min((this.right - this.left) * 0.3, Math.max(0, ...run.streams.map(s => widthOf(s.name, this.small))));
    this.roleX = this.textX + this.nameWidth + 5 * u;
    this.barX = this.roleX + (this.perRow ? widthOf('follower', this.small, 650) + 3 * u : 0);
    this.barWidth = this.right - 8 * u - this.barX;

    this.placeCards(run, height, slots);
    this.height = Math.max(this.height, Math.min(12, consumers.length) * 3.1 * this.small);
    this.producers = this.placePills(producers, 0, pill(producers), 1.9, 3.8);
    this.consumers = this.placePills(consumers, width - pill(consumers), pill(consumers), 2.9, 0);
    this.untangle(this.consumers, run);
  }

  /**
   * Moves consumers to the average height of what they read, so that their lines are short and rarely cross.
   * Consumers that never read anything come last.
   * @param {Pill[]} pills
   * @param {Run} run
   */
  untangle(pills, run) {
    const heightOf = (/** @type {Client} */ client) => {
      const assigned = client.assignments || [];
      // A RabbitMQ consumer reads through the node that it is connected to.
      const sources = run.knowsAssignments && run.model !== 'rabbitmq' ? assigned : client.spans;
      let [sum, total] = [0, 0];
      for (const source of sources) {
        const card = this.cardOf(source.at);
        if (!card) continue;
        const time = Math.max(0, Math.min(source.to ?? run.end, run.end) - source.from);
        sum += time * (card.rows.find(r => r.stream.name === source.stream)?.y ?? card.y + card.height / 2);
        total += time;
      }
      return total ? Math.round(sum / total) : this.height;
    };
    const places = pills.map(p => p.y);
    const sorted = pills.map(pill => ({pill, height: heightOf(pill.client)})).sort((a, b) => a.height - b.height);
    sorted.forEach(({pill}, i) => (pill.y = places[i]));
    if (pills.length < 2 || !pills[0].named || sorted[0].height === this.height) return;
    const step = Math.min(pills[0].height * 1.2, this.height / pills.length);
    let lowest = -step / 2;
    sorted.forEach(({pill, height}, i) => {
      lowest = pill.y = Math.min(Math.max(height, lowest + step), this.height - (pills.length - i - 0.5) * step);
    });
  }

  /**
   * @param {Run} run
   * @param {number} height
   * @param {number} slots
   */
  placeCards(run, height, slots) {
    const {u} = this;
    const held = run.servers.map(h => run.streams.filter(s => s.replicas.has(h)));
    // In a large cluster, a server without replicas gets no room for one.
    const counts = held.map(list => Math.max(slots > 4 ? 0 : 1, Math.min(MAX_ROWS, list.length)));
    const head = this.font * 1.6;
    const noted = run.live || run.limit || run.troubles.length || run.harms.totals.lost || held.some(list => list.length > MAX_ROWS);
    const foot = noted ? this.small * 1.7 : 4 * u;
    const zoneHead = this.small * 1.7;
    this.gap = 10 * u;
    const zones = new Set(run.servers.map(run.zoneOf).filter(Boolean));
    const rows = counts.reduce((a, b) => a + b, 0) + (slots - counts.length);
    const spare = height - slots * (head + foot + this.gap) - zones.size * (zoneHead + 4 * u);
    const pitch = Math.max(this.small * 1.35, Math.min(spare / Math.max(1, rows), (run.streams.length > 2 ? 26 : 44) * u));
    this.barHeight = Math.min(pitch * 0.68, 22 * u);
    /** @type {Card[]} */
    this.cards = [];
    /** @type {{name: string, y: number, height: number}[]} */
    this.zones = [];
    let y = 2;
    run.servers.forEach((host, i) => {
      const zone = run.zoneOf(host);
      if (zone && zone !== this.zones.at(-1)?.name) {
        this.zones.push({name: zone, y, height: 0});
        y += zoneHead;
      }
      const card = {
        host,
        y,
        height: head + counts[i] * pitch + (counts[i] ? foot : 4 * u),
        rows: held[i].slice(0, MAX_ROWS).map((stream, k) => ({stream, y: y + head + (k + 0.5) * pitch})),
        hidden: Math.max(0, held[i].length - MAX_ROWS),
      };
      this.cards.push(card);
      y += card.height + this.gap;
      if (zone) this.zones.at(-1).height = y - this.gap + 4 * u - this.zones.at(-1).y;
    });
    this.height = y - this.gap + 5 * u;
  }

  /**
   * Spreads clients beside the servers. They lose their names if there is no room for them.
   * @param {Client[]} clients
   * @param {number} x
   * @param {number} width
   * @param {number} lines the height of a named client, in lines of text
   * @param {number} reserved the lines of text that stay free below them
   * @returns {Pill[]}
   */
  placePills(clients, x, width, lines, reserved) {
    const room = this.height - (reserved + 1.4) * this.small;
    const named = (lines + 0.15) * this.small * clients.length <= room + 1.4 * this.small && (reserved === 0 || clients.length <= 6);
    const step = Math.min(named ? (lines + 2.2) * this.small : 14 * this.u, (named && !reserved ? this.height : room) / clients.length);
    const middle = reserved || !named ? Math.min(this.height / 2, 1.4 * this.small + room - (step * clients.length) / 2) : this.height / 2;
    const size = Math.max(2, step * 0.7);
    return clients.map((client, i) => ({
      client,
      named,
      x: named ? x : x + (width - size) / 2,
      y: middle + (i - (clients.length - 1) / 2) * step,
      width: named ? width : size,
      height: named ? lines * this.small : size,
    }));
  }

  /** @type {(host: string) => Card | undefined} */
  cardOf = host => this.cards.find(c => c.host === host);
}
