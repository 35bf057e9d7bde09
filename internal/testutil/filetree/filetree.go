// Package filetree gives tests folders and git repositories with some files.
package filetree

import (
	"maps"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// Files are the texts of files by their paths. "-> TARGET" is a symbolic link, and "" removes a file.
type Files map[string]string

// Write creates, replaces or removes the files below a folder.
func (f Files) Write(t *testing.T, dir string) {
	t.Helper()
	for name, text := range f {
		name = filepath.Join(dir, name)
		require.NoError(t, os.RemoveAll(name))
		require.NoError(t, os.MkdirAll(filepath.Dir(name), 0o755))
		if target, isLink := strings.CutPrefix(text, "-> "); isLink {
			require.NoError(t, os.Symlink(target, name))
		} else if text != "" {
			require.NoError(t, os.WriteFile(name, []byte(text), 0o755))
		}
	}
}

// Replacing returns the files with each old text replaced by the new one that follows it.
func (f Files) Replacing(pairs ...string) Files {
	edited := maps.Clone(f)
	for name, text := range edited {
		edited[name] = strings.NewReplacer(pairs...).Replace(text)
	}
	return edited
}

// Adding returns the files together with some more.
func (f Files) Adding(more Files) Files {
	all := maps.Clone(f)
	maps.Copy(all, more)
	return all
}

// New creates files in a new folder and returns it. Unlike Write, it creates empty files too, and $TOP in a text is the folder.
func New(t *testing.T, files Files) string {
	t.Helper()
	top := t.TempDir()
	files.Replacing("$TOP", top).Write(t, top)
	for name, text := range files {
		if text == "" {
			require.NoError(t, os.WriteFile(filepath.Join(top, name), nil, 0o600))
		}
	}
	return top
}
