// main.js: the page. It asks the engine, puts clusters side by side on one clock, and turns clicks into requests.
import {say, msg, setLanguage, languageNow, otherLanguage, systemTitle} from './words.js';
import {page, $, make, buttonOf, theDialog, shown, tell, markSection} from './page.js';
import {scenarioNow, systemsOf, namesOf} from './clusters.js';
import {withoutEdit, linkOf} from './edits.js';
import {SECTIONS, refreshHome} from './home.js';
import {loadProgress, preference, setPreference, showUnsaved} from './progress.js';
import {navigate, followAddress, showAgain} from './router.js';
import {drawFailure} from './failure.js';
import {watchFocus} from './focus.js';
import {onPracticeKey} from './practice.js';
import {openShare, openYaml, openHelp} from './panels.js';
import {arrange, measure, draw} from './view.js';
import {seek, play, stop, step, proceed} from './clock.js';
import {change} from './asking.js';
import {runYaml, followFiles} from './editing.js';
import {menu} from './menu.js';
import {freeView, relabelFree} from './free.js';
import {openMachine, openLink, openSystem, resize, zoomIn} from './doing.js';
import {overlapsOnPage} from './check.js';
import {HttpEngine} from './engine-http.js';
import {WasmEngine} from './engine-wasm.js';
import {FileEngine} from './engine-file.js';
import {LiveEngine} from './engine-live.js';
import {watch} from './live.js';

const SPEEDS = [1, 2, 4, 0.5];
const ENGINES = {http: HttpEngine, wasm: WasmEngine, file: FileEngine, live: LiveEngine};

/** Returns the request that shows the receiver of a link what is on the screen. */
function sharedRequest() {
  if (freeView()) return page.steps.now;
  // The receiver does not have the files that this server was started with. Only the engine knows whether a text has credentials.
  const request = scenarioNow().file ? {v: 1, yaml: page.answer.yaml, edits: []} : (page.answer.redacted ?? page.asked);
  return {...request, systems: namesOf(shown())};
}

async function share() {
  stop();
  openShare(location.origin + location.pathname + location.search + '#' + (await linkOf(sharedRequest())), page.engine instanceof HttpEngine);
}

/**
 * @param {string} name a scenario of the catalogue
 * @param {string[]} [systems] those to show; without them, the page chooses
 * @param {boolean} [go] it starts to play as soon as it is shown
 */
async function openScenario(name, systems, go) {
  await navigate('#' + (await linkOf({v: 1, scenario: name, systems, edits: []})), go);
}

function label() {
  document.documentElement.lang = languageNow() === 'zh' ? 'zh-CN' : 'en';
  $('speed').title = say('Playback speed');
  $('tabs').ariaLabel = say('Clusters');
  $('pages').replaceChildren(...Object.entries(SECTIONS).map(([value, name]) => make('button', {value, textContent: say(name), onclick: () => navigate(value)})));
  markSection(page.section);
  showUnsaved();
  $('tagline').textContent = say('See what Kafka, RocketMQ and RabbitMQ do when servers fail.');
  $('back').textContent = say('Back to practice');
  $('yaml').textContent = 'YAML';
  $('share').textContent = say('Share');
  $('guided').textContent = say('Stop at each event');
  $('guided').ariaPressed = String(page.guided);
  $('language').textContent = otherLanguage();
  for (const [id, key] of [
    ['undo', msg('Undo')],
    ['redo', msg('Redo')],
    ['theme', msg('Switch between light and dark')],
    ['help', msg('Help')],
    ['previous', msg('Previous event')],
    ['next', msg('Next event')],
    ['play', msg('Play')],
    ['track', msg('Playback position')],
    ['library', msg('Scenarios')],
    ['more', msg('More')],
  ]) {
    $(id).title = say(key);
    if (id !== 'library') $(id).setAttribute('aria-label', say(key));
  }
  for (const id of ['pages', 'undo', 'redo', 'yaml', 'share']) $(id).hidden = !page.engine.canPlay;
}

function wire() {
  $('play').onclick = () => play(!page.playing);
  $('next').onclick = () => step(1);
  $('previous').onclick = () => step(-1);
  $('speed').onclick = () => {
    page.speed = SPEEDS[(SPEEDS.indexOf(page.speed) + 1) % SPEEDS.length];
    draw();
  };
  $('brand').onclick = () => !$('library').hidden && navigate('');
  $('library').onclick = () => !$('library').hidden && navigate(page.section || '#scenarios');
  $('back').onclick = () => navigate('#questions');
  $('onward').onclick = proceed;
  $('guided').onclick = () => {
    page.guided = !page.guided;
    setPreference('guided', String(page.guided));
    label();
    draw();
  };
  $('undo').onclick = () => page.steps.canUndo && change(page.steps.undo(), {keep: true});
  $('redo').onclick = () => page.steps.canRedo && change(page.steps.redo(), {keep: true});
  $('yaml').onclick = () => {
    stop();
    openYaml(page.answer.yaml, runYaml);
  };
  $('share').onclick = share;
  $('help').onclick = () => {
    stop();
    openHelp({plays: page.engine.canPlay, follows: !page.live && !freeView(), seeks: !freeView()});
  };
  $('language').onclick = () => {
    setLanguage(languageNow() === 'zh' ? 'en' : 'zh');
    setPreference('language', languageNow());
    label();
    if (document.body.classList.contains('at-home')) showAgain();
    else if (freeView()) relabelFree();
    else arrange();
  };
  $('theme').onclick = () => {
    const dark = getComputedStyle(document.documentElement).colorScheme === 'dark';
    document.documentElement.dataset.theme = dark ? 'light' : 'dark';
    setPreference('theme', dark ? 'light' : 'dark');
  };
  // What a phone has no room for.
  $('more').onclick = () =>
    menu.open($('more'), say('More'), () => {
      for (const id of ['undo', 'redo', 'clusters', 'yaml', 'share', 'language', 'theme', 'help'])
        if (!$(id).hidden && !buttonOf(id).disabled)
          menu.item('', $(id).textContent.trim().length > 1 ? $(id).textContent : $(id).title, '', () => {
            menu.close();
            $(id).click();
          });
      if (page.engine.canPlay && !$('pages').offsetWidth)
        for (const [hash, name] of Object.entries(SECTIONS))
          menu.item('', say(name), '', () => {
            menu.close();
            navigate(hash);
          });
    });
  $('clusters').onclick = () =>
    menu.open($('clusters').offsetWidth ? $('clusters') : $('more'), say('Clusters'), () => {
      for (const r of systemsOf())
        menu.tick(
          systemTitle(r.name, r.model, r.variant),
          shown().some(s => s.name === r.name),
          on => {
            const names = systemsOf()
              .map(s => s.name)
              .filter(n => (n === r.name ? on : shown().some(s => s.name === n)));
            if (names.length && page.live) page.live.choose(names);
            else if (names.length) change({...page.steps.now, systems: names}, {keep: true});
          },
        );
    });
  document.fonts.ready.then(measure);
  addEventListener('resize', measure);
  addEventListener('focus', refreshHome);
  addEventListener('keydown', e => {
    const {tagName} = /** @type {Element} */ (e.target);
    if (theDialog().open || menu.isOpen || e.altKey || /^(INPUT|SELECT|TEXTAREA)$/.test(tagName)) return;
    if (document.body.classList.contains('at-home')) return onPracticeKey(e);
    const ctrl = e.ctrlKey || e.metaKey;
    const onButton = tagName === 'BUTTON' || tagName === 'SUMMARY';
    const view = freeView();
    if (view && !ctrl && !/^[l/?]$/i.test(e.key)) return view.onKey(e);
    const act = ctrl
      ? {z: () => (e.shiftKey ? $('redo') : $('undo')).click(), y: () => $('redo').click()}[e.key.toLowerCase()]
      : {
          ' ': onButton ? null : () => play(!page.playing),
          ArrowRight: () => (e.shiftKey ? (stop(), seek(page.t + 0.1)) : step(1)),
          ArrowLeft: () => (e.shiftKey ? (stop(), seek(page.t - 0.1)) : step(-1)),
          Home: () => {
            stop();
            seek(0);
          },
          End: () => {
            stop();
            seek(page.end);
          },
          l: () => $('library').click(),
          '/': () => $('library').click(),
          f: () => page.rooms.find(r => r.run.name === page.focus)?.el.querySelector('.zoom')?.click(),
          ',': () => page.asking || page.sequence?.step(-1),
          '.': () => page.asking || page.sequence?.step(1),
          '?': () => $('help').click(),
        }[e.key.length === 1 ? e.key.toLowerCase() : e.key];
    if (act) {
      e.preventDefault();
      act();
    }
  });
  addEventListener('hashchange', () => page.engine.canPlay && followAddress());
  watchFocus();
}

async function begin() {
  page.engine = new ENGINES[document.documentElement.dataset.engine || 'http']();
  document.body.classList.toggle('at-home', !page.engine.live); // until the first screen arrives, there is only the navigation bar
  await loadProgress();
  const query = new URLSearchParams(location.search);
  const theme = query.get('theme') || preference('theme');
  setLanguage(
    document.documentElement.dataset.lang || query.get('lang') || preference('language') || (navigator.language.startsWith('zh') ? 'zh' : 'en'),
  );
  if (theme) document.documentElement.dataset.theme = theme;
  page.act = {
    play,
    step,
    proceed,
    drag: t => {
      stop();
      seek(t);
    },
    open: openScenario,
    go: navigate,
    fix: request => change(request, {why: say('A setting changed, so the run restarted from the beginning.'), go: true}),
    takeBack: i => {
      const set = !!page.steps.now.edits[i].set;
      change(withoutEdit(page.steps.now, i), {why: set ? say('A setting changed, so the run restarted from the beginning.') : '', keep: !set});
    },
    room: page.engine.canPlay ? {machine: openMachine, link: openLink, settings: openSystem, resize, closeUp: zoomIn} : {closeUp: zoomIn},
  };
  page.guided = preference('guided') !== 'false';
  label();
  wire();
  tell(say('Loading'));
  if (page.engine.live) {
    $('library').hidden = $('speed').hidden = $('guided').hidden = $('onward').hidden = true;
    await watch(page.engine);
    return;
  }
  await followAddress();
  followFiles();
}

async function idle() {
  while (page.busy) await new Promise(r => setTimeout(r, 20));
}

addEventListener('error', e => page.errors.push(String(e.message)));
addEventListener('unhandledrejection', e => page.errors.push(String(e.reason)));
const ready = begin().catch(e => {
  page.errors.push(String(e));
  $('failure').replaceChildren(drawFailure(e, () => location.reload()));
});
window.mqsimPlay = {
  ready,
  idle,
  go: navigate,
  open: async (scenario, more) => {
    await change({v: 1, scenario, edits: [], preview: false, ...more}, {fresh: true});
    await idle();
  },
  seek: t => {
    stop();
    seek(t);
  },
  beats: () => page.beats.map(b => b.stop),
  end: () => page.end,
  overlaps: overlapsOnPage,
  view: freeView,
  request: () => page.steps.now,
  lesson: () => page.answer.lesson,
  yaml: () => page.answer.yaml,
  results: () => page.answer.results,
  text: () => $('headline').textContent + '\n' + $('because').textContent,
  errors: () => page.errors,
};
