// Package recorded tests an evaluator against the recorded output of the real tool: it gives the same, or it warns.
//
// To add a probe, add an entry with "in" to the file, and run the test with -record and the tool on the PATH.
package recorded

import (
	"bytes"
	"flag"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/stretchr/testify/require"
	"gopkg.in/yaml.v3"

	"github.com/mqsim/mqsim/cmd/internal/importer/source"
	"github.com/mqsim/mqsim/internal/testutil/testflag"
)

var record = flag.Bool("record", false, "run the real tools, and rewrite the files of probes")

// Tool is the program that an evaluator imitates.
type Tool struct {
	// Version is the command line that prints its version.
	Version string
	// Command is the shell code that runs it in a folder with the files of a probe.
	Command string
	// Files returns those files by their paths.
	Files func(in string) map[string]string
	// Normalize, if it is not nil, removes from its output what is not compared.
	Normalize func(out string) string
}

type recording struct {
	Tool   string   `yaml:"tool"`
	Probes []*probe `yaml:"probes"`
}

type probe struct {
	In     string `yaml:"in"`
	Out    string `yaml:"out,omitempty"`
	Fails  bool   `yaml:"fails,omitempty"`  // the tool ends with an error
	Warned bool   `yaml:"warned,omitempty"` // the evaluator warns instead; so it cannot pass by warning of everything
}

// Compare checks the probes of a file. With -update it rewrites only which of them get a warning.
func Compare(t *testing.T, file string, tool Tool, evaluate func(in string) (out string, warned bool)) {
	data, err := os.ReadFile(file)
	require.NoError(t, err)
	var r recording
	require.NoError(t, yaml.Unmarshal(data, &r))
	require.NotEmpty(t, r.Probes)
	if *record {
		tool.record(t, &r)
	}
	rewrite := *record || testflag.Update()
	for _, p := range r.Probes {
		switch out, warned := evaluate(p.In); {
		case !warned && p.Fails:
			t.Errorf("%s\n gives %q without a warning, but the tool fails", p.In, out)
		case !warned && out != p.Out:
			t.Errorf("%s\n gives %q without a warning\n want  %q", p.In, out, p.Out)
		case rewrite:
			p.Warned = warned
		case warned != p.Warned:
			t.Errorf("%s\n warned is %t; if that is meant, run the test with -update", p.In, warned)
		}
	}
	if rewrite {
		var text bytes.Buffer
		encoder := yaml.NewEncoder(&text)
		encoder.SetIndent(2) // with more, the library writes a text that begins with a blank wrongly
		require.NoError(t, encoder.Encode(r))
		require.NoError(t, os.WriteFile(file, text.Bytes(), 0o644))
	}
}

func (tool Tool) record(t *testing.T, r *recording) {
	version, err := run(t, tool.Version, nil)
	require.NoError(t, err, tool.Version)
	r.Tool, _, _ = strings.Cut(version, "\n")
	for _, p := range r.Probes {
		p.Out, err = run(t, tool.Command, tool.Files(p.In))
		p.Fails = err != nil
		if p.Fails {
			p.Out = ""
		} else if tool.Normalize != nil {
			p.Out = tool.Normalize(p.Out)
		}
	}
}

func run(t *testing.T, code string, files map[string]string) (string, error) {
	command := exec.CommandContext(t.Context(), "sh", "-c", code)
	command.Dir, command.Env = t.TempDir(), append(os.Environ(), "LC_ALL=C.UTF-8")
	require.NoError(t, os.CopyFS(command.Dir, fileSystem(files)))
	out, err := command.Output()
	return string(out), err
}

func fileSystem(files map[string]string) fstest.MapFS {
	out := fstest.MapFS{}
	for name, text := range files {
		out[name] = &fstest.MapFile{Data: []byte(text)}
	}
	return out
}

// Files gives an evaluator the files of a probe.
func Files(files map[string]string, log *source.Log) *source.Files {
	folder := fileSystem(files)
	return source.NewFiles(source.Access{
		Open: func(name string) ([]byte, error) { return folder.ReadFile(filepath.ToSlash(name)) },
		List: func(name string) (names []string, _ error) {
			entries, err := folder.ReadDir(filepath.ToSlash(name))
			for _, entry := range entries {
				names = append(names, entry.Name())
				if entry.IsDir() {
					names[len(names)-1] += "/"
				}
			}
			return names, err
		},
	}, log)
}
