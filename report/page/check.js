// check.js: finds texts that lie on each other or leave the page. Tests run it over every scenario.

// clipped cuts a rectangle to what its surroundings let one see; null: nothing.
function clipped(r, el) {
  let {left, right, top, bottom} = r;
  if (el instanceof SVGElement) return r;
  for (let e = el; e && e !== document.body; e = e.parentElement) {
    if (getComputedStyle(e).overflow === 'visible') continue;
    const c = e.getBoundingClientRect();
    left = Math.max(left, c.left);
    right = Math.min(right, c.right);
    top = Math.max(top, c.top);
    bottom = Math.min(bottom, c.bottom);
  }
  return right - left > 1 && bottom - top > 1 ? {left, right, top, bottom} : null;
}

// boxesOf lists every piece of text with the rectangles that its lines take.
function boxesOf(root) {
  const out = [];
  const walk = document.createTreeWalker(root, NodeFilter.SHOW_TEXT);
  const range = document.createRange();
  while (walk.nextNode()) {
    const node = walk.currentNode;
    const text = node.nodeValue.trim();
    const el = node.parentElement;
    if (
      !text ||
      !el ||
      ['SCRIPT', 'STYLE', 'title', 'TITLE', 'OPTION'].includes(el.tagName) ||
      !el.checkVisibility({opacityProperty: true, visibilityProperty: true})
    )
      continue;
    range.selectNodeContents(node);
    for (const rect of range.getClientRects()) {
      const r = clipped(rect, el);
      const thin = rect.height * 0.14;
      if (r) out.push({text, node, el, left: r.left, right: r.right, top: r.top + thin, bottom: r.bottom - thin});
    }
  }
  return out;
}

// overlapsOnPage looks at the whole page, also at what is scrolled away; the dock may lie on the rest.
export function overlapsOnPage() {
  const faults = [];
  const dock = document.querySelector('.dock');
  const wide = document.documentElement.clientWidth;
  const above = [document.getElementById('dialog'), document.getElementById('menu')].find(e => e.hasAttribute('open') || (e.id === 'menu' && !e.hidden));
  const boxes = boxesOf(above || document.body).map(b => ({...b, dock: dock.contains(b.el)}));
  boxes.sort((a, b) => a.top - b.top);
  for (let i = 0; i < boxes.length; i++) {
    const a = boxes[i];
    if (a.left < -1 || a.right > wide + 1) faults.push(`leaves the page: ${a.text}`);
    for (let j = i + 1; j < boxes.length && boxes[j].top < a.bottom; j++) {
      const b = boxes[j];
      if (
        a.node !== b.node &&
        a.dock === b.dock &&
        Math.min(a.right, b.right) - Math.max(a.left, b.left) > 1.5 &&
        Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top) > 1.5
      )
        faults.push(`overlap: ${a.text} / ${b.text}`);
    }
  }
  return [...new Set(faults)];
}
