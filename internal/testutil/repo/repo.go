// Package repo finds the files of the repository for tests, wherever their package stands.
package repo

import (
	"os"
	"path/filepath"
)

// start is the folder of the test's package. It is read before a test can change the working directory.
var start, _ = os.Getwd()

// Path returns the absolute path of a file, given with slashes from the root of the repository.
func Path(name string) string {
	for dir := start; dir != filepath.Dir(dir); dir = filepath.Dir(dir) {
		if _, err := os.Stat(filepath.Join(dir, "engine_source.go")); err == nil {
			return filepath.Join(dir, filepath.FromSlash(name))
		}
	}
	panic("the test runs outside the repository, in " + start)
}
