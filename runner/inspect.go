package runner

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"strings"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/sim"
)

// Inspect prints a broker's file or folder. The model is found by what the path is; damaged counts the
// places where it does not hold what it should. Of a folder above brokers' folders, such as a run's data
// directory, only these are listed. in.FS and in.Path are set here. An unreadable path or
// one that no model knows is an *InputError.
func Inspect(path string, in models.Inspection) (damaged int, err error) {
	abs, err := filepath.Abs(path)
	if err != nil {
		return 0, &InputError{err}
	}
	if _, err := os.Stat(abs); err != nil {
		return 0, &InputError{err}
	}
	root := filepath.VolumeName(abs) + string(filepath.Separator)
	in.FS = os.DirFS(root)
	in.Path = filepath.ToSlash(strings.TrimPrefix(abs, root))
	if in.Path == "" {
		in.Path = "."
	}
	if i, what := inspector(in.FS, in.Path); i != nil {
		if _, err := fmt.Fprintf(in.Out, "%s: %s\n", path, what); err != nil {
			return 0, err
		}
		damaged, err = i.Inspect(&in)
		var bad *os.PathError
		if errors.As(err, &bad) {
			err = &InputError{err}
		}
		return damaged, err
	}
	found := 0
	err = fs.WalkDir(in.FS, in.Path, func(below string, entry fs.DirEntry, err error) error {
		if err != nil || !entry.IsDir() || below == in.Path {
			return err
		}
		i, what := inspector(in.FS, below)
		if i == nil {
			return nil
		}
		found++
		if _, err := fmt.Fprintf(in.Out, "%s: %s\n", filepath.Join(path, strings.TrimPrefix(below, in.Path)), what); err != nil {
			return err
		}
		return fs.SkipDir
	})
	if err != nil || found > 0 {
		return 0, err
	}
	return 0, &InputError{i18n.Errorf("%s: not a broker file that mqsim can read (a segment, index, checkpoint, commit log or queue index, or a directory of them)", path)}
}

// inspector is the model that knows a path, and what it says that it is; nil if none does.
func inspector(files fs.FS, path string) (models.Inspector, string) {
	for _, m := range allModels {
		if i, ok := m.(models.Inspector); ok {
			if what := i.Knows(files, path); what != "" {
				return i, what
			}
		}
	}
	return nil, ""
}

// readFiles copies the files of the simulated disks that match a pattern; see Options.KeepFiles.
func readFiles(w *sim.World, pattern string) (map[string][]byte, error) {
	if pattern == "" {
		return nil, nil
	}
	files := map[string][]byte{}
	for _, host := range w.Hosts {
		for _, disk := range host.Disks {
			for _, onDisk := range disk.Match("*") {
				name := fmt.Sprintf("%s/disk%d/%s", host.Name, disk.Index, onDisk)
				wanted, err := path.Match(pattern, name)
				if wanted {
					f := disk.FS().Open(onDisk)
					files[name] = make([]byte, f.Size())
					_, err = f.ReadAt(files[name], 0)
					f.Close()
				}
				if err != nil {
					return nil, fmt.Errorf("%s: %w", name, err)
				}
			}
		}
	}
	return files, nil
}
