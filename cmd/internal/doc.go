// Package internal holds the commands, each under its name. A command may import the commands that stand below it in the tree
// of docs/internals/architecture.md, and every package outside cmd. Only cli knows flags.
package internal
