package sweep

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"

	"github.com/mqsim/mqsim/cmd/internal/exit"
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/base/outfile"
)

// Save writes the scenario of a finding into a directory. The user may have edited an earlier file of the same name, so that
// stays, and the new one gets a number.
func (f Finding) Save(dir, scenario string) (path string, err error) {
	base := filepath.Join(dir, f.fileName())
	for n := 1; ; n++ {
		path = base + ".yaml"
		if n > 1 {
			path = fmt.Sprintf("%s-%d.yaml", base, n)
		}
		old, err := os.ReadFile(path)
		if errors.Is(err, fs.ErrNotExist) {
			return path, writeScenario(path, scenario)
		}
		if err != nil || string(old) == scenario {
			return path, err
		}
	}
}

func (f Finding) fileName() string {
	class := strings.Map(func(r rune) rune {
		if (r >= 'a' && r <= 'z') || (r >= '0' && r <= '9') {
			return r
		}
		return '-'
	}, strings.ToLower(f.Class))
	return fmt.Sprintf("%s-%d-%.60s", f.Model, f.Seeds[0], strings.Trim(class, "-"))
}

func writeScenario(path, scenario string) error {
	file, err := new(outfile.Plan).File("--shrink", path, outfile.Editable)
	if err != nil {
		return &exit.Error{Code: exit.Usage, Err: err}
	}
	if err := file.Put([]byte(scenario)); err != nil {
		return i18n.Errorf("writing %s: %w", file, err)
	}
	return nil
}
