package inputs

import (
	"io"
	"io/fs"
	"os"

	"github.com/mqsim/mqsim/cmd/internal/importer"
	"github.com/mqsim/mqsim/internal/base/i18n"
)

// This file reads the files that the command line names.

// maxConfig is more than any configuration has; definitions of thousands of queues are a few megabytes.
const maxConfig = 64 << 20

// ReadRegular reads a file that the command line names, if it is a plain file of a usual size.
func ReadRegular(name string) ([]byte, error) {
	info, err := os.Stat(name)
	switch {
	case err != nil:
		return nil, err
	case info.IsDir():
		return nil, i18n.Errorf("%s is a directory; specify the files in it", name)
	case !info.Mode().IsRegular():
		return nil, &fs.PathError{Op: "read", Path: name, Err: i18n.Errorf("not a regular file")}
	case info.Size() > maxConfig:
		return nil, i18n.Errorf("%s is %d MB, which is too large for a configuration file", name, info.Size()>>20)
	}
	return os.ReadFile(name)
}

// ReadFile reads a file that the command line names. Unlike one that a file names, it can be a pipe.
func ReadFile(name string) (importer.File, error) {
	f, in := importer.File{Name: name}, os.Stdin
	if info, err := os.Stat(name); name == "-" {
		f.Name = "standard input"
	} else if err != nil || info.Mode().IsRegular() || info.IsDir() {
		f.Data, err = ReadRegular(name)
		return f, err
	} else {
		if in, err = os.Open(name); err != nil {
			return f, err
		}
		defer func() { _ = in.Close() }()
	}
	var err error
	f.Data, err = readLimited(in, f.Name)
	return f, err
}

// readLimited reads a file of at most maxConfig bytes.
func readLimited(in io.Reader, name string) ([]byte, error) {
	data, err := io.ReadAll(io.LimitReader(in, maxConfig+1))
	if len(data) > maxConfig {
		return nil, i18n.Errorf("%s has more than %d MB, which is too large for a configuration file", name, maxConfig>>20)
	}
	return data, err
}
