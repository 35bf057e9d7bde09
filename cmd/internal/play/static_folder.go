//go:build !js

package play

import (
	"crypto/sha256"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/internal/base/i18n"
)

// checksumFile marks the folder of a static site. It lists the files that mqsim wrote there, in the format of sha256sum.
const checksumFile = "mqsim-site.sha256"

func checksumLine(name string, content []byte) string {
	return fmt.Sprintf("%x  %s", sha256.Sum256(content), name)
}

func isListed(checksumLines []string, name string) bool {
	return slices.ContainsFunc(checksumLines, func(line string) bool { return strings.HasSuffix(line, "  "+name) })
}

// checkFolder refuses a folder that is neither empty nor an earlier site. In a site, it refuses a file that mqsim did not write as it
// is now, among those that are listed and the further ones. Other files, such as a host's CNAME, do not matter.
func checkFolder(dir string, further []string) error {
	entries, err := os.ReadDir(dir)
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	if err != nil || len(entries) == 0 {
		return err
	}
	list, err := os.ReadFile(filepath.Join(dir, checksumFile))
	if err != nil {
		return i18n.Errorf("%s contains other files; choose an empty directory", dir)
	}

	lines := strings.Split(string(list), "\n")
	for _, entry := range entries {
		name := entry.Name()
		if !isListed(lines, name) && !slices.Contains(further, name) {
			continue
		}
		path := filepath.Join(dir, name)
		if content, err := os.ReadFile(path); err != nil || !slices.Contains(lines, checksumLine(name, content)) {
			return i18n.Errorf("%s is not as mqsim wrote it; remove it, or choose an empty directory", path)
		}
	}
	return nil
}

// writeFolder writes the files of a site and their checksums, in place of an earlier site.
func writeFolder(dir string, files map[string][]byte) error {
	names := slices.Sorted(maps.Keys(files))
	if err := checkFolder(dir, names); err != nil {
		return err
	}
	if err := os.MkdirAll(dir, 0o755); err != nil {
		return err
	}

	if err := removeOutdated(dir, names); err != nil {
		return err
	}

	var list []byte
	for _, name := range names {
		if err := os.WriteFile(filepath.Join(dir, name), files[name], 0o644); err != nil {
			return err
		}
		list = fmt.Appendln(list, checksumLine(name, files[name]))
	}
	return os.WriteFile(filepath.Join(dir, checksumFile), list, 0o644)
}

// removeOutdated removes the files of an earlier site that the new one lacks. A host would otherwise go on sending a compressed
// copy of the earlier engine. checkFolder must have found them unchanged.
func removeOutdated(dir string, current []string) error {
	list, err := os.ReadFile(filepath.Join(dir, checksumFile))
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	if err != nil {
		return err
	}

	lines := strings.Split(string(list), "\n")
	entries, err := os.ReadDir(dir)
	for _, entry := range entries {
		if isListed(lines, entry.Name()) && !slices.Contains(current, entry.Name()) {
			err = errors.Join(err, os.Remove(filepath.Join(dir, entry.Name())))
		}
	}
	return err
}
