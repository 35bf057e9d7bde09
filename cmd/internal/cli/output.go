package cli

import (
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"syscall"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"github.com/mqsim/mqsim/cmd/internal/capacity"
	"github.com/mqsim/mqsim/gate"
	"github.com/mqsim/mqsim/internal/auditrecord"
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/base/outfile"
	"github.com/mqsim/mqsim/internal/base/sliceutil"
	"github.com/mqsim/mqsim/report"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/scenarios"
)

// standardOutput remembers what became of the output of any command, so that its exit code tells. A reader that has seen
// enough, as head has, is no error: the rest goes nowhere, and the command ends as it would have.
type standardOutput struct {
	io.Writer
	err  error
	gone bool
}

func (s *standardOutput) Write(data []byte) (int, error) {
	if s.gone {
		return len(data), nil
	}
	n, err := s.Writer.Write(data)
	if errors.Is(err, syscall.EPIPE) || errors.Is(err, noReader) {
		s.gone = true
		return len(data), nil
	}
	if path, ok := errors.AsType[*fs.PathError](err); ok {
		err = path.Err
	}
	if err != nil {
		err = i18n.Errorf("writing standard output: %w", err)
	}
	s.err = cmp.Or(s.err, err)
	return n, err
}

// noReader is what Windows says of a pipe that nobody reads any more (ERROR_NO_DATA).
const noReader = syscall.Errno(232)

// files begins the plan of what a command reads and writes. Inputs are paths; - is standard input.
func (a *app) files(force bool, inputs ...string) (*outfile.Plan, error) {
	p := &outfile.Plan{Force: force, Summary: a.env("GITHUB_STEP_SUMMARY")}
	if out, ok := a.out.(*standardOutput); ok {
		if f, ok := out.Writer.(*os.File); ok {
			p.WritesTo(f)
		}
	}
	for _, in := range inputs {
		if err := p.Reads(in); err != nil {
			return nil, usage("%w", err)
		}
	}
	return p, nil
}

// scenarioFiles are those arguments that are no names of the library.
func scenarioFiles(args []string) []string {
	return slices.DeleteFunc(slices.Clone(args), func(arg string) bool { return !isFile(arg) })
}

const outputHelp i18n.Msg = "write to `FILE` instead of standard output; without -f, its extension chooses the format"

// forceFlag is the same wherever a command writes files.
func (a *app) forceFlag(c *cobra.Command, force *bool) {
	c.Flags().BoolVar(force, "force", false, a.say("overwrite any existing file; otherwise mqsim replaces only its own unedited output "+
		"of the same format"))
}

// formatsByExtension has the extensions that stand for one format.
var formatsByExtension = map[string]string{
	".html": "html", ".htm": "html", ".md": "markdown", ".markdown": "markdown", ".json": "json", ".ndjson": "ndjson", ".jsonl": "ndjson",
	".csv": "csv", ".xml": "junit", ".sarif": "sarif",
}

// inferFormat gives -f the format for which the extension of -o stands, unless the user has chosen one.
func inferFormat(flags *pflag.FlagSet) error {
	format, output := flags.Lookup("format"), flags.Lookup("output")
	if format == nil || output == nil || format.Changed {
		return nil
	}

	name, isKnown := formatsByExtension[strings.ToLower(filepath.Ext(output.Value.String()))]
	if !isKnown {
		return nil
	}
	if err := format.Value.Set(name); err != nil {
		return usage("-o %s: this command cannot write %s; choose a format with -f: %w", output.Value.String(), name, err)
	}
	return nil
}

// sink is one output of a command: its format and where it goes.
type sink struct {
	format string
	file   *outfile.File // nil: standard output, or
	folder string        // a file for each run in this directory
	force  bool          // for the files there
}

// printed says that the output goes to standard output.
func (s sink) printed() bool { return s.file == nil && s.folder == "" }

// allIn reports whether each output has one of some formats.
func allIn(sinks []sink, formats ...string) bool {
	return !slices.ContainsFunc(sinks, func(s sink) bool { return !slices.Contains(formats, s.format) })
}

// inFolder plans an output of one file for each run, which is what some readers of a format want: the file ends with a slash, or is
// a directory.
func inFolder(files *outfile.Plan, flag, file, format string) (s sink, ok bool, err error) {
	info, missing := os.Stat(file)
	if format != "openmessaging" || (!strings.HasSuffix(file, "/") && (missing != nil || !info.IsDir())) {
		return s, false, nil
	}
	if err := files.Folder(flag, file); err != nil {
		return s, true, usage("%w", err)
	}
	return sink{format: format, folder: file, force: files.Force}, true, nil
}

// sinkOf plans an output. kind is what it is called within files: see kindOf.
func sinkOf(files *outfile.Plan, flag, file, format string, kind outfile.Kind) (sink, error) {
	if file == "" || file == "-" || file == "/dev/stdout" {
		return sink{format: format}, nil
	}
	f, err := files.File(flag, file, kind)
	if err != nil {
		return sink{}, usage("%w", err)
	}
	return sink{format: format, file: f}, nil
}

// output plans the only output of a command.
func (a *app) output(force bool, flag, file, format string, kind outfile.Kind) (sink, error) {
	files, err := a.files(force)
	if err != nil {
		return sink{}, err
	}
	return sinkOf(files, flag, file, format, kind)
}

// schemas are those of the commands whose reports compare --against writes, in formats such as run-junit.
var schemas = map[string]string{"run": result.Schema, "audit": auditrecord.Schema, "capacity": capacity.Schema, "verdict": gate.Schema}

// kindOf is the kind of a file in one of a command's formats: JSON is told apart by its schema.
func kindOf(format, schema string) outfile.Kind {
	if of, own, found := strings.Cut(format, "-"); found && schemas[of] != "" {
		format, schema = own, schemas[of]
	}
	switch format {
	case "result":
		return result.Schema
	case "json":
		return outfile.Kind(schema)
	case "junit-strict":
		return "junit"
	}
	return outfile.Kind(format)
}

// checkBaselines refuses an output that would replace the baseline of other scenarios.
func checkBaselines(to []sink, names []string) error {
	for _, s := range to {
		if s.file == nil {
			continue
		}
		if err := s.file.CheckScenarios(names); err != nil {
			return usage("%w", err)
		}
	}
	return nil
}

func namesOf(list []*scenarios.Scenario) []string {
	return sliceutil.Map(list, func(s *scenarios.Scenario) string { return s.Name })
}

// look is how a report looks there: colour and the terminal's width are for standard output only.
func (s sink) look(o report.Options) report.Options {
	if s.file != nil {
		o.Color, o.Width = false, 0
	}
	return o
}

// aside are the places of reports that are incomplete: a complete one that is there already stays.
func (a *app) aside(to []sink) []sink {
	to = slices.Clone(to)
	for i, s := range to {
		if s.file == nil {
			continue
		}
		to[i].file = s.file.Aside()
		if to[i].file != s.file {
			a.note("%s is unchanged; the incomplete report was written to %s", s.file.Name(), to[i].file.Name())
		}
	}
	return to
}

// put writes one output.
func (a *app) put(s sink, data []byte) error {
	if s.file == nil {
		_, err := a.out.Write(data)
		return err
	}
	if err := s.file.Put(data); err != nil {
		return i18n.Errorf("writing %s: %w", s.file, err)
	}
	return nil
}

// putAll renders a report into each sink.
func (a *app) putAll(sinks []sink, render func(w io.Writer, format string, look report.Options) error) error {
	for _, to := range sinks {
		var b bytes.Buffer
		if err := render(&b, to.format, to.look(a.look(a.wordsOf(to)))); err != nil {
			return err
		}
		if err := a.put(to, b.Bytes()); err != nil {
			return err
		}
	}
	return nil
}

// write renders the file into each sink.
func (a *app) write(f *result.File, to []sink, o report.Options) error {
	for _, s := range to {
		format, err := report.Lookup(s.format)
		if err != nil {
			return err
		}
		if s.folder != "" {
			if err := a.writeEach(f, s, o); err != nil {
				return err
			}
			continue
		}
		var b bytes.Buffer
		o.Lang = a.wordsOf(s)
		if err := format.Render(&b, f, s.look(o)); err != nil {
			return err
		}
		if err := a.put(s, b.Bytes()); err != nil {
			return err
		}
	}
	return nil
}

// writeEach renders each run into a file of its own. If one of the files may not be replaced, it writes none.
func (a *app) writeEach(f *result.File, s sink, o report.Options) error {
	if err := os.MkdirAll(s.folder, 0o755); err != nil {
		return err
	}
	var sinks []sink
	for _, r := range f.Results {
		name := strings.NewReplacer("/", "-", `\`, "-").Replace(fmt.Sprintf("%s-%s-%d.json", r.Scenario, r.System, r.Seed))
		to, err := a.output(s.force, "-f "+s.format, filepath.Join(s.folder, name), s.format, outfile.Kind(s.format))
		if err != nil {
			return err
		}
		sinks = append(sinks, to)
	}
	for i := range sinks {
		one := *f
		one.Results = f.Results[i : i+1]
		if err := a.write(&one, sinks[i:i+1], o); err != nil {
			return err
		}
	}
	return nil
}
