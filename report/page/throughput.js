// throughput.js: how many messages a cluster handles at the moment, and the resource that limits it.
import {say, msg, count} from './words.js';
import {make, meter, setText} from './page.js';

/** @import {Run} from './run.js' */

/** @type {Record<string, string>} */
const RESOURCE_WORDS = {'network-in': msg('inbound link'), 'network-out': msg('outbound link'), disk: msg('disk'), cpu: 'CPU'};

/** @type {(resource: any) => string} */
const resourceName = r => (r.kind === 'thread' ? say('%s thread', r.name) : say(RESOURCE_WORDS[r.kind]));

/** @type {(resource: any) => string} Describes a saturated resource, on the card of its server. */
export const saturationNote = r => say('%s saturated', resourceName(r));

/** @type {(limit: any) => string} */
const limitText = ({resource: r, page_cache_only}) =>
  page_cache_only
    ? say('bottleneck: disk of %s, once the page cache is full', r.host)
    : say('bottleneck: %s of %s, %s busy', resourceName(r), r.host, Math.round(r.utilization) + '%');

export class Throughput {
  /**
   * @param {Run} run
   * @param {Run[]} runs those beside it, whose bars have the same scale
   */
  constructor(run, runs) {
    this.run = run;
    const peak = (/** @type {Run} */ r) =>
      Array.from({length: Math.ceil(r.end)}, (_, t) => Math.max(r.rateAt('acked', t + 1), r.rateAt('delivered', t + 1)));
    this.most = Math.max(1, ...runs.flatMap(peak));
    this.rates = [
      {series: 'acked', metric: 'throughput', now: msg('acknowledged %s/s')},
      {series: 'delivered', metric: 'delivered_rate', now: msg('consumed %s/s')},
    ].map(rate => ({...rate, text: make('span', {}), bar: meter(0)}));
    this.limit = make('p', {className: 'limit', hidden: !run.limit, textContent: run.limit ? limitText(run.limit) : ''});
    this.el = make('div', {className: 'throughput'}, ...this.rates.map(r => make('p', {className: r.series}, r.text, r.bar)), this.limit);
  }

  /**
   * @param {number} t
   * @param {boolean} over the playback has ended, so the rates are the averages of the report
   */
  draw(t, over) {
    for (const {series, metric, now, text, bar} of this.rates) {
      const rate = over ? this.run.result.metrics[metric] || 0 : this.run.rateAt(series, t);
      setText(text, over ? say('%s (mean)', say(now, count(rate))) : say(now, count(rate)));
      bar.style.setProperty('--share', String(Math.min(1, rate / this.most)));
    }
    this.el.classList.toggle('early', t < 1); // there is no last second yet
    this.limit.classList.toggle('idle', !this.run.saturatedAt(t));
  }
}
