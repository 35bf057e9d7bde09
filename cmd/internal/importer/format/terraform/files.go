package terraform

import "github.com/mqsim/mqsim/cmd/internal/importer/source"

// ListFiles returns the names of the module's files.
func (m *Module) ListFiles() (names []string) {
	for _, b := range m.blocks {
		names = append(names, b.TypeRange.Filename)
	}
	for _, it := range m.assigned {
		names = append(names, it.At.File)
	}
	return source.Distinct(names)
}
