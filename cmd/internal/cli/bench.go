package cli

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/mqsim/mqsim/cmd/internal/bench"
	"github.com/mqsim/mqsim/models"
)

func (a *app) benchCommand() *cobra.Command {
	var o bench.Options
	var file string
	var force bool
	format := choice{value: "table", words: bench.Formats()}
	size, reserve := byteSize(0), byteSize(0)
	c := &cobra.Command{
		Use:   "bench [EXPERIMENT ...]",
		Short: a.say("benchmark storage techniques and the engines on this machine's disk"),
		Long: a.long("Benchmarks the storage techniques that brokers are built on, using real files, and briefly explains each result. "+
			"Experiments: %s.\n\nThe files are created in a temporary directory under --dir, which is removed at the end, also after Ctrl-C. "+
			"The benchmark does not start if it would leave less than --reserve free. "+
			"Unlike the results of run, these figures depend on the machine and its current load.", strings.Join(bench.IDs(), ", ")) + "\n\n" +
			a.long("To find the throughput of a cluster, use 'mqsim capacity'."),
		Example: `  mqsim bench -q
  mqsim bench sync send --dir /data
  for i in 1 2 3 4 5 6; do mqsim bench -q -f bench; done > new.txt
  benchstat old.txt new.txt`,
		RunE: func(c *cobra.Command, args []string) error {
			o.Only, o.Size, o.Reserve = args, int64(size), int64(reserve)
			to, err := a.output(force, "-o", file, format.value, kindOf(format.value, bench.Schema))
			if err != nil {
				return err
			}
			return a.bench(c.Context(), o, to)
		},
		ValidArgs: bench.IDs(),
		Args:      cobra.OnlyValidArgs,
	}
	f := c.Flags()
	f.BoolVarP(&o.Quick, "quick", "q", false, a.say("use smaller files and fewer data points, and finish within 20 s"))
	f.VarP(&format, "format", "f", a.say("output format: %s", strings.Join(format.words, ", ")))
	f.StringVarP(&file, "output", "o", "", a.say(outputHelp))
	f.StringVar(&o.Dir, "dir", "", a.say("create the files in `DIR`, to measure its disk (default: the system's temporary directory)"))
	f.Var(&size, "size", a.say("maximum bytes written or read per measurement (default: 256MiB, or 16MiB with -q)"))
	f.Var(&reserve, "reserve", a.say("disk space to leave free (default: 5%% of the disk, at least 1GiB)"))
	f.DurationVar(&o.Time, "time", 0, a.say("maximum `DURATION` of each measurement (default: 1s, or 100ms with -q)"))
	a.forceFlag(c, &force)
	mustComplete(c, "format", format.words)
	return c
}

func (a *app) bench(ctx context.Context, o bench.Options, to sink) error {
	if o.Time < 0 {
		return usage("--time: %v is negative", o.Time)
	}
	a.orderly.Store(true)
	start := time.Now()
	r, err := bench.Run(ctx, o, func(id string) {
		if a.errTerminal {
			fmt.Fprintf(a.streams.err, "%5.1fs  %s\n", time.Since(start).Seconds(), id)
		}
	})
	if errors.Is(err, bench.ErrSpace) || errors.Is(err, bench.ErrInput) {
		return usage("%w", err)
	}
	if err != nil {
		return err
	}
	var b bytes.Buffer
	if err := bench.Render(&b, r, to.format, a.wordsOf(to)); err != nil {
		return err
	}
	return a.put(to, b.Bytes())
}

// byteSize is a flag that takes a size as the scenario language writes it.
type byteSize int64

func (b *byteSize) String() string {
	if *b == 0 {
		return ""
	}
	return fmt.Sprintf("%dB", int64(*b))
}

func (b *byteSize) Type() string { return "SIZE" }

func (b *byteSize) Set(s string) error {
	n, err := models.ParseSize(s)
	*b = byteSize(n)
	return err
}
