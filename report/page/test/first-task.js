// first-task.js: prints each request that the first task sends to the engine, for the static site to store. TestFirstTaskIsStored starts it.
// Usage: node first-task.js ENGINE_URL
import {SMALL_CLUSTERS} from '../free-clusters.js';
import {Player, addAction, findCue} from '../free-player.js';

const [{scenario, switches}] = SMALL_CLUSTERS;
const options = switches.flatMap(s => s.options);

// A player asks for each run once.
const player = new Player({
  async play(request) {
    const body = JSON.stringify(request);
    if (request.edits.length) console.log(body); // the first picture has a file of its own
    return (await fetch(process.argv[2], {method: 'POST', body})).json();
  },
});

// The learner may move the switch before the suggested action, after it, or both.
const healthy = await player.run({v: 1, scenario, edits: []});
for (const before of options) {
  const switched = await player.run(await player.flip(healthy, before));
  const broken = await player.run(addAction(switched, findCue(switched).action));
  for (const after of options) await player.run(await player.flip(broken, after));
}
