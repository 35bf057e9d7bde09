// Package testutil holds what the tests of several packages share, such as their flags, a browser and a toy broker. Its parts
// may import every package outside cmd, and the program links none of them.
package testutil
