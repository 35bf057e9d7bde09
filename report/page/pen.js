// pen.js: SVG that is drawn anew for each moment but keeps its elements, so that they can be clicked, focused and animated.

const SVG = 'http://www.w3.org/2000/svg';

export class Pen {
  // Layers are painted in this order, whatever comes first.
  constructor(svg, layers) {
    this.kept = new Map();
    this.turn = 0;
    this.layers = {};
    for (const name of layers) this.layers[name] = svg.appendChild(document.createElementNS(SVG, 'g'));
  }

  begin() {
    this.turn++;
  }

  put(layer, key, tag, attributes, text) {
    let k = this.kept.get(key);
    if (!k || k.tag !== tag) {
      if (k) k.el.remove();
      k = {tag, el: this.layers[layer].appendChild(document.createElementNS(SVG, tag)), had: {}, text: undefined};
      this.kept.set(key, k);
    }
    k.turn = this.turn;
    for (const name in attributes) {
      let v = attributes[name];
      if (typeof v === 'number') v = Math.round(v * 100) / 100;
      if (k.had[name] === v) continue;
      k.had[name] = v;
      if (v === null || v === undefined) k.el.removeAttribute(name);
      else k.el.setAttribute(name, v);
    }
    for (const name in k.had)
      if (!(name in attributes) && k.had[name] !== null) {
        k.el.removeAttribute(name);
        k.had[name] = null;
      }
    if (text !== undefined && k.text !== text) k.el.textContent = k.text = text;
    return k.el;
  }

  /**
   * Puts a text whose vertical middle is at y.
   * @param {string} key
   * @param {string} text
   * @param {number} x
   * @param {number} y
   * @param {number} size
   * @param {string} cls
   * @param {Record<string, string>} [more] further attributes
   */
  text(key, text, x, y, size, cls, more) {
    this.put('words', 'text' + key, 'text', {class: cls, x, y: y + size * 0.35, 'font-size': size, ...more}, text);
  }

  end() {
    for (const [key, k] of this.kept)
      if (k.turn !== this.turn) {
        k.el.remove();
        this.kept.delete(key);
      }
  }
}

let ruler = null;
let ruled = 0;
let family = '';
const widths = new Map();

// widthOf measures a text as it will stand on the page.
export function widthOf(text, size, weight = 400) {
  let known = widths.get(weight);
  if (!known) widths.set(weight, (known = new Map()));
  let w = known.get(text);
  if (w === undefined) {
    if (!ruler) {
      ruler = document.createElement('canvas').getContext('2d');
      family = getComputedStyle(document.body).fontFamily;
    }
    if (ruled !== weight) ruler.font = `${(ruled = weight)} 100px ${family}`;
    w = ruler.measureText(text).width / 100;
    if (known.size > 5000) known.clear();
    known.set(text, w);
  }
  return w * size;
}

// shortened cuts a text to a width.
export function shortened(text, width, size, weight) {
  if (widthOf(text, size, weight) <= width) return text;
  let n = text.length;
  while (n > 0 && widthOf(text.slice(0, n).trimEnd() + '…', size, weight) > width) n--;
  return n > 0 ? text.slice(0, n).trimEnd() + '…' : '';
}

// firstThatFits takes the longest wording that there is room for; the last one is cut if need be.
export function firstThatFits(wordings, width, size, weight) {
  for (const w of wordings) if (widthOf(w, size, weight) <= width) return w;
  return shortened(wordings[wordings.length - 1], width, size, weight);
}

/** @type {(x: number, y: number, size: number) => string} Returns the path of a cross. */
export const cross = (x, y, d) => `M${x - d} ${y - d}l${2 * d} ${2 * d}m0 ${-2 * d}l${-2 * d} ${2 * d}`;
