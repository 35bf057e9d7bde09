// Package generate holds the programs that write files of the repository: the list of embedded source, the catalogue of
// translations, the names of settings and citations, and the animations. They may import the commands and all below them.
package generate
