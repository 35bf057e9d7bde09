// objections.js: prints what the page says at the end of a run, without a browser. TestEveryOutputTellsEveryObjection starts it.
// It reads {result, seeds} from standard input, and prints {room, free}. Each has the word GREEN if the page shows a tick.
import {readFileSync} from 'node:fs';

globalThis.matchMedia = () => ({matches: false, addEventListener() {}});
const {local} = await import('../words.js');
const {Run} = await import('../run.js');
const {countersOf} = await import('../room.js');
const {wordBlock} = await import('../seeds.js');
const {SmallRun} = await import('../free-run.js');

const {result, seeds} = JSON.parse(readFileSync(0, 'utf8'));

const run = new Run(result);
run.seeds = seeds?.[0];
const counters = countersOf(run, Infinity, 0, 0).map(([kind, text]) => (kind === 'safe' ? 'GREEN' : text));
const room = [...counters, ...wordBlock(result), ...(run.seeds?.lines ?? []).map(line => local(line))];

const {verdict} = new SmallRun({scenario: result.scenario, edits: []}, {results: {results: [result]}});
const free = [['safe', 'untested'].includes(verdict.stage) ? 'GREEN' : verdict.stage, verdict.head, verdict.detail];

console.log(JSON.stringify({room: room.join('\n'), free: free.join('\n')}));
