package rates

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/internal/base/sliceutil"
	"github.com/mqsim/mqsim/internal/checker/impact"
)

// row is a published figure with its simulated rate.
type row struct {
	figure
	id, model string
	fresh     bool
	simulated int64
	limit     impact.LimitKind
	other     *row // of its ordering, if it has one
}

func rowsOf(t *testing.T, sources []source, simulated map[string]outcome) (rows []row) {
	for _, s := range sources {
		own, model := make([]row, len(s.Figures)), s.load(t, s.Figures[0]).Systems[0].Model
		for i, f := range s.Figures {
			require.Contains(t, simulated, s.id(f))
			own[i] = row{figure: f, id: s.id(f), model: model, fresh: s.Fresh, simulated: simulated[s.id(f)].Value, limit: simulated[s.id(f)].Limit}
			if f.Against != "" {
				other := slices.IndexFunc(s.Figures, func(o figure) bool { return o.Name == f.Against })
				require.NotEqual(t, -1, other, f.Against)
				own[i].other = &own[other]
			}
		}
		rows = append(rows, own...)
	}
	return rows
}

func ratio(a, b int64) float64 { return float64(a) / float64(b) }

func (r row) published() int64 { return cmp.Or(r.Rate, r.Micros) }

// error is the simulated figure over the published one.
func (r row) error() float64 { return ratio(r.simulated, r.published()) }

func (r row) withinTwo() bool     { return r.error() >= 0.5 && r.error() <= 2 }
func (r row) withinQuarter() bool { return math.Abs(r.error()-1) <= 0.25 }

// order compares two rates. A difference of less than 10 % counts as none.
func order(a, b int64) int {
	switch r := ratio(a, b); {
	case r <= 0.9:
		return -1
	case r >= 1.1:
		return 1
	}
	return 0
}

func (r row) ordered() bool {
	return order(r.Rate, r.other.Rate) == order(r.simulated, r.other.simulated)
}

func scored(r row) bool         { return r.Weak == "" && r.Latency == "" }
func fresh(r row) bool          { return r.fresh }
func earlier(r row) bool        { return !r.fresh }
func bandwidthBound(r row) bool { return r.Bandwidth }
func paired(r row) bool         { return r.other != nil && r.other.Weak == "" }

// percents bound a real rate, relative to the simulated one.
type percents struct{ low, high int }

func (p percents) String() string {
	return fmt.Sprintf("%.2f to %.2f", float64(p.low)/100, float64(p.high)/100)
}

func sortedErrors(rows []row) (errors []float64) {
	for _, r := range rows {
		errors = append(errors, r.error())
	}
	slices.Sort(errors)
	return errors
}

// findRange leaves out a tenth of some errors at each end, and rounds outwards to 5 %.
func findRange(errors []float64) percents {
	sorted, tenth := slices.Sorted(slices.Values(errors)), len(errors)/10
	return percents{5 * int(math.Floor(20/sorted[len(sorted)-1-tenth])), 5 * int(math.Ceil(20/sorted[tenth]))}
}

func findMedian(sorted []float64) float64 {
	return math.Sqrt(sorted[(len(sorted)-1)/2] * sorted[len(sorted)/2])
}

func share(kind, good func(row) bool) func([]row) string {
	return func(rows []row) string {
		rows = sliceutil.Filter(rows, kind)
		hits := len(sliceutil.Filter(rows, good))
		return fmt.Sprintf("%d of %d (%d %%)", hits, len(rows), 100*hits/len(rows))
	}
}

func median(model string) func([]row) string {
	return func(rows []row) string {
		errors := sortedErrors(sliceutil.Filter(rows, func(r row) bool { return r.model == model }))
		return fmt.Sprintf("%.2f of %d", findMedian(errors), len(errors))
	}
}

func scores(head string, columns ...[]row) string {
	line := func(title string, cell func([]row) string) string {
		for _, rows := range columns {
			title += " | " + cell(sliceutil.Filter(rows, scored))
		}
		return "| " + title + " |\n"
	}
	return "| published rates | " + head + " |\n|---|" + strings.Repeat("---:|", len(columns)) + "\n" +
		line("the simulated rate is within a factor of two", share(scored, row.withinTwo)) +
		line("a rate that a link or a disk limits is within 25 %", share(bandwidthBound, row.withinQuarter)) +
		line("Kafka: median of simulated / published", median("kafka")) +
		line("RocketMQ: the same", median("rocketmq")) +
		line("RabbitMQ: the same", median("rabbitmq")) +
		line("two rates are in the right order (within 10 % counts as equal)", share(paired, row.ordered))
}

func boldUnless(good bool, value float64) string {
	if good {
		return fmt.Sprintf("%.2f", value)
	}
	return fmt.Sprintf("**%.2f**", value)
}

func grouped(n int64) string {
	if n < 1000 {
		return fmt.Sprint(n)
	}
	return fmt.Sprintf("%s,%03d", grouped(n/1000), n%1000)
}

func (r row) line() string {
	var notes []string
	if r.Latency != "" {
		notes = append(notes, "`"+r.Latency+"` in µs")
	}
	if r.Bandwidth {
		notes = append(notes, "bandwidth")
	}
	if r.Scale > 0 {
		notes = append(notes, fmt.Sprintf("run at 1/%d", r.Scale))
	}
	if r.Weak != "" {
		notes = append(notes, "weak: "+r.Weak)
	}
	ordering := ""
	if o := r.other; o != nil {
		ordering = fmt.Sprintf("`%s`: %.2f, %s", o.Name, ratio(r.Rate, o.Rate), boldUnless(r.ordered(), ratio(r.simulated, o.simulated)))
	}
	return fmt.Sprintf("| `%s` | %s | %s | %s | %s | %s |\n",
		r.id, grouped(r.published()), grouped(r.simulated), boldUnless(r.withinTwo(), r.error()), ordering, strings.Join(notes, "; "))
}

func group(title string, fresh bool, sources []source, rows []row) string {
	var b strings.Builder
	fmt.Fprintf(&b, "\n## %s\n\n", title)
	b.WriteString("| figure | published | simulated | ratio | relative to: published, simulated | notes |\n|---|---:|---:|---:|---|---|\n")
	for _, r := range rows {
		if r.fresh == fresh {
			b.WriteString(r.line())
		}
	}
	b.WriteString("\n")
	for _, s := range sources {
		if s.Fresh == fresh {
			fmt.Fprintf(&b, "- `%s`: [%s](%s). Setup: %s. Assumed: %s.\n", s.Name, s.Credit, s.URL, s.Setup, s.Assumed)
		}
	}
	return b.String()
}
