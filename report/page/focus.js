// focus.js: what the keyboard can rely on, on every screen: Escape closes a popup, and the focus is never lost.
import {theDialog} from './page.js';
import {menu} from './menu.js';

/** Where the focus goes when its element is gone. The first that is shown gets it. */
const FOCUS_REFUGES = ['.failure button', '.turn h2', 'main h1'];

/** @type {HTMLElement | null} */
let lastFocused = null;

/** @type {(el: Element | null) => boolean} */
const canHoldFocus = el => !!el?.checkVisibility({visibilityProperty: true}) && !el.matches(':disabled');

/** Moves the focus on if its element has been removed, hidden or disabled: to the element that replaces it, or else to the screen's heading. */
function rescueFocus() {
  const holder = document.activeElement === document.body ? lastFocused : document.activeElement; // a click on plain text is no loss
  const isInIdleFrame = window !== top && !document.hasFocus(); // as in a report, whose reader is elsewhere
  if (canHoldFocus(holder) || isInIdleFrame) return;

  const scope = theDialog().open ? theDialog() : document;
  const selectors = theDialog().open ? ['button'] : FOCUS_REFUGES;
  const successor = lastFocused?.id ? ['#' + CSS.escape(lastFocused.id)] : [];
  const refuge = /** @type {HTMLElement} */ ([...successor, ...selectors].flatMap(s => [...scope.querySelectorAll(s)]).find(canHoldFocus));
  if (refuge?.tabIndex < 0) refuge.tabIndex = -1; // only the attribute lets a heading take the focus
  refuge?.focus({preventScroll: true});
}

/**
 * Closes the popup on Escape, and when Tab leaves its end, where the page ends too. Tab then goes on from what has opened it.
 * @param {KeyboardEvent} e
 */
function closePopup(e) {
  if (!menu.isOpen) return;
  const last = [...menu.el.querySelectorAll('button, input, [tabindex="0"]')].at(-1);
  const leaves = e.key === 'Tab' && !e.shiftKey && e.target === last;
  if (e.key === 'Escape') e.preventDefault(); // a dialog below it stays open
  if (e.key === 'Escape' || leaves) menu.close();
}

export function watchFocus() {
  addEventListener('keydown', closePopup, true);
  addEventListener('focusin', e => {
    lastFocused = /** @type {HTMLElement} */ (e.target);
    if (!menu.el.contains(lastFocused)) menu.close();
  });
  new MutationObserver(rescueFocus).observe(document.body, {subtree: true, childList: true, attributeFilter: ['class', 'hidden', 'disabled', 'open']});
}
