package cli

import (
	"bufio"
	"bytes"
	"errors"
	"io"
	"os"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/base/outfile"
	"github.com/mqsim/mqsim/internal/base/sliceutil"
	"github.com/mqsim/mqsim/internal/base/textfile"
	"github.com/mqsim/mqsim/report"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/scenarios"
)

// rendering are the flags of every command that renders a result.
type rendering struct {
	format           choice
	output           string
	outs             []string
	summary, verbose bool
	timeline, force  bool
}

func (r *rendering) register(a *app, c *cobra.Command) {
	r.registerOutputs(a, c, report.FormatNames())
	fs := c.Flags()
	fs.BoolVar(&r.summary, "summary", false, a.say("omit time series, roles and events from the JSON output"))
	fs.BoolVar(&r.timeline, "timeline", false, a.say("show each system's events, and what happened to messages and why"))
	fs.BoolVarP(&r.verbose, "verbose", "v", false, a.say("show the timeline, and also latency, guarantees, configuration and assumptions"))
}

// registerOutputs adds the flags that choose formats and files. The first format is the default.
func (r *rendering) registerOutputs(a *app, c *cobra.Command, formats []string) {
	r.format = choice{value: formats[0], words: formats}
	fs := c.Flags()
	fs.VarP(&r.format, "format", "f", a.say("output format: %s", strings.Join(r.format.words, ", ")))
	fs.StringVarP(&r.output, "output", "o", "", a.say(outputHelp))
	fs.StringArrayVar(&r.outs, "out", nil, a.say("write an additional report, as `FORMAT=FILE` (repeatable)"))
	a.forceFlag(c, &r.force)
	mustComplete(c, "format", r.format.words)
}

// sinks are what -f, -o and the repeatable --out ask for. Files are tried before anything runs.
func (r *rendering) sinks(files *outfile.Plan, schema string) ([]sink, error) {
	first, err := r.sink(files, "-o", r.output, r.format.value, schema)
	if err != nil {
		return nil, err
	}
	out := []sink{first}
	for _, e := range r.outs {
		name, file, ok := strings.Cut(e, "=")
		if !ok || file == "" {
			return nil, usage("--out %s: expected FORMAT=FILE", e)
		}
		if !slices.Contains(r.format.words, name) {
			return nil, usage("--out %s: %w", e, i18n.Errorf("unknown format %q: use one of %s", name, strings.Join(r.format.words, ", ")))
		}
		s, err := r.sink(files, "--out", file, name, schema)
		if err != nil {
			return nil, err
		}
		if s.printed() && slices.ContainsFunc(out, sink.printed) {
			return nil, usage("two outputs cannot both be written to standard output")
		}
		out = append(out, s)
	}
	return out, nil
}

func (r *rendering) sink(files *outfile.Plan, flag, file, format, schema string) (sink, error) {
	if s, ok, err := inFolder(files, flag, file, format); ok {
		return s, err
	}
	return sinkOf(files, flag, file, format, kindOf(format, schema))
}

func (r *rendering) look(a *app) report.Options {
	look := a.look(a.lang.value)
	look.Verbose, look.Timeline, look.Summary = r.verbose, r.timeline, r.summary
	return look
}

func (a *app) reportCommand() *cobra.Command {
	var r rendering
	c := &cobra.Command{
		Use:     "report RESULT.json",
		Short:   a.say("render a saved result in any format"),
		Long:    a.long("Renders a result that was saved by 'mqsim run -f json'. The output is identical to what run prints in that format. Use - to read the result from standard input."),
		Example: "  mqsim run my.yaml -f json -o result.json\n  mqsim report result.json -f markdown",
		Args:    cobra.ExactArgs(1),

		ValidArgsFunction: filesOf("json"),
		RunE: func(_ *cobra.Command, args []string) error {
			files, err := a.files(r.force, args...)
			if err != nil {
				return err
			}
			to, err := r.sinks(files, result.Schema)
			if err != nil {
				return err
			}
			f, err := readResult(args[0])
			if err != nil {
				return err
			}
			if err := checkBaselines(to, sliceutil.Map(f.Results, func(r *result.Result) string { return r.Scenario })); err != nil {
				return err
			}
			return a.write(f, to, r.look(a))
		},
	}
	r.register(a, c)
	return c
}

// maxResult is the size of the largest result file that is read.
const maxResult = 512 << 20

// readResult reads a result file; - is standard input.
func readResult(path string) (*result.File, error) { return readResultWith(path, scenarios.ReadResult) }

func readResultWith[T any](path string, decode func(name string, data []byte) (*T, error)) (*T, error) {
	in := os.Stdin
	if path != "-" {
		var err error
		if in, err = os.Open(path); err != nil {
			return nil, usage("%w", err)
		}
		defer func() { _ = in.Close() }()
	}
	if info, err := in.Stat(); err == nil && info.Size() > maxResult {
		return nil, usage("%s is %d MB, which is too large for a result file", path, info.Size()>>20)
	}
	data, err := readJSON(io.LimitReader(in, maxResult+1))
	if err != nil {
		return nil, explainInput(path, usage("%w", err))
	}
	if len(data) > maxResult {
		return nil, usage("%s has more than %d MB, which is too large for a result file", path, maxResult>>20)
	}
	f, err := decode(path, data)
	if err != nil {
		return nil, explainInput(path, usage("%w", err))
	}
	return f, nil
}

// readJSON reads a file to its end, unless its beginning shows that it is no JSON. That is enough for the decoder to say what is wrong.
func readJSON(file io.Reader) ([]byte, error) {
	in := bufio.NewReader(file)
	head, err := in.Peek(in.Size())
	if err != nil && !errors.Is(err, io.EOF) {
		return nil, err
	}
	if text := bytes.TrimSpace(textfile.Decode(head)); len(text) > 0 && text[0] != '{' && text[0] != '[' {
		return head, nil
	}
	return io.ReadAll(in)
}
