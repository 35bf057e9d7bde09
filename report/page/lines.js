// lines.js: the lines of a picture, which are lists of points [t, value, ...].

/**
 * Reads a column of a line at a time. The line is straight between its points.
 * @param {number[][]} points
 * @param {number} t
 * @param {number} column
 * @returns {number | null} null where the value is unknown
 */
export function along(points, t, column) {
  if (!points.length) return 0;
  let lo = 0;
  let hi = points.length - 1;
  if (t < points[0][0]) return points[0][column];
  if (t >= points[hi][0]) return points[hi][column];
  while (hi - lo > 1) {
    const mid = (lo + hi) >> 1;
    if (points[mid][0] <= t) lo = mid;
    else hi = mid;
  }
  const [a, b] = [points[lo], points[hi]];
  if (a[column] === null || b[column] === null) return a[column];
  return a[column] + ((b[column] - a[column]) * (t - a[0])) / (b[0] - a[0]);
}
