// downtime.js: prints what the page says about a change between two runs, and its counters at the end of the second, without a browser.
// It reads the two results from standard input. TestEveryCommandGivesTheSameDowntime starts it.
import {readFileSync} from 'node:fs';

globalThis.matchMedia = () => ({matches: false, addEventListener() {}});
const {Run} = await import('../run.js');
const {countersOf} = await import('../room.js');
const {differences} = await import('../difference.js');

const [before, after] = JSON.parse(readFileSync(0, 'utf8')).map(result => new Run(result));
console.log([...differences([before], [after]), ...countersOf(after, Infinity, 0, 0).map(([, text]) => text)].join('\n'));
