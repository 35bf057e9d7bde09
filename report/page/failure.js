// failure.js: what the page says when a request has failed.
import {say} from './words.js';
import {page, make, button} from './page.js';
import {HttpEngine} from './engine-http.js';

/** The status with which the local server answers a page that it served before it was restarted. */
const STALE_TOKEN = 403;

/** @param {Error} error */
function describeFailure(error) {
  const unreachable = error instanceof TypeError || error.cause === STALE_TOKEN; // fetch throws a TypeError, in the browser's own words
  if (!unreachable) return say('The engine is not responding: %s', error.message);
  return page.engine instanceof HttpEngine
    ? say('This page cannot reach mqsim play. Check that it is still running. If you have restarted it, open the address that it printed last.')
    : say('A part of this site could not be downloaded. Check your internet connection.');
}

/**
 * Returns the reason for a failure, with advice and the button that tries again.
 * @param {Error} error
 * @param {() => void} retry
 */
export function drawFailure(error, retry) {
  const reason = make('span', {role: 'alert', title: error.message, textContent: describeFailure(error)});
  return make('p', {className: 'failure'}, reason, button(say('Try again'), retry, 'go'));
}
