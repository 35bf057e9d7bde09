package compare

import (
	"bytes"
	"path/filepath"
	"slices"
	"strings"
)

// addFormerBases gives the revision the unchanged bases of Kustomize that it read only through overlays. Once the last overlay is
// deleted, its base counts as a deployment, and would otherwise be taken for what the overlay has become.
func (ch *Change) addFormerBases() {
	base, now := ch.base, ch.now
	known := slices.Clone(base.paths)
	for i, c := range now.clusters {
		isKustomization := strings.HasPrefix(filepath.Base(now.paths[i]), "kustomization.")
		if isKustomization && !slices.Contains(known, now.paths[i]) && !slices.ContainsFunc(c.Reading.Files, ch.hasChanged) {
			base.clusters, base.paths = append(base.clusters, new(*c)), append(base.paths, now.paths[i])
		}
	}
}

// hasChanged reports whether a file that was read in the work tree is new, or differs from the revision's.
func (ch *Change) hasChanged(name string) bool {
	was, err := ch.base.reading.Open(name)
	is, _ := ch.now.reading.Open(name) // it was read before
	return err != nil || !bytes.Equal(was, is)
}
