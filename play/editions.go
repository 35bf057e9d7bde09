package play

import (
	"embed"
	"fmt"

	"github.com/mqsim/mqsim/scenarios"
)

// A link names a library scenario and holds none of its text, yet it must run what it ran. So the folder editions/N keeps each
// scenario whose runs changed after edition N of the library. Edition 1 lasted up to 0.4.0. The first such change after a release
// begins a new folder, and raises today's number in page/edits.js.
//
//go:embed editions
var editionFiles embed.FS

// restoreEdition gives a library scenario the text that it had in an edition. Edition 0 stands for today's.
func restoreEdition(s scenarios.Entry, edition int) scenarios.Entry {
	ended, _ := editionFiles.ReadDir("editions") // embedded files are always readable

	for n := edition; n > 0 && n <= len(ended); n++ {
		data, err := editionFiles.ReadFile(fmt.Sprintf("editions/%d/%s.yaml", n, s.Name))
		if err == nil {
			s.Data = data
			break
		}
	}
	return s
}
