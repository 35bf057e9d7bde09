package cpucost

import (
	"cmp"
	"fmt"
	"go/format"
	"os"
	"regexp"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/cmd/internal/verify/cpuspeed"
	"github.com/mqsim/mqsim/internal/testutil/fidelity"
	"github.com/mqsim/mqsim/internal/testutil/repo"
	"github.com/mqsim/mqsim/internal/testutil/testflag"
	"github.com/mqsim/mqsim/sim"
)

const page = "README.md"

type broker struct {
	model, title string
	regressions  []regression
	remainders   []remainder
}

var brokers = []broker{
	{"kafka", "Kafka 4.1.0", kafkaRegressions(), nil},
	{"rocketmq", "RocketMQ 4.9.7", rocketRegressions(), rocketRemainders()},
	{"rabbitmq", "RabbitMQ 4.2.5", rabbitRegressions(), rabbitRemainders()},
}

// deriveCosts returns the nanoseconds of each constant of a model.
func deriveCosts(t *testing.T, b broker) map[string]float64 {
	costs := map[string]float64{}
	for _, r := range b.regressions {
		f := r.fit(load[Window](t, cmp.Or(r.data, b.model)))
		require.Greater(t, len(f.errors), len(r.terms), "%s: too few loads", r.title)
		for i, term := range r.terms {
			costs[term.constant] = f.costs[i]
		}
	}
	delete(costs, "")
	if b.model == "rabbitmq" { // only its write tells a lone persistent message from a transient one
		costs["CostQueueWrite"] = 1000 * float64(measuredPing(t, b.model, Shape{Queue: "classic"})-measuredPing(t, b.model, Shape{Queue: "transient"}))
	}

	for _, r := range b.remainders {
		boots := r.derive(t, costs)
		require.Positive(t, boots[0], r.title)
		for _, cost := range boots {
			costs[r.term.constant] += cost / float64(len(boots))
		}
	}
	return costs
}

func load[T any](t *testing.T, name string) []T {
	values, err := Read[T]("data/" + name + ".jsonl")
	require.NoError(t, err)
	require.NotEmpty(t, values)
	return values
}

// declaration matches a cost of a model: its name, and the nanoseconds on the machine of the data.
var declaration = regexp.MustCompile(`(?m)^\t(Cost\w+) += ([\d_]+)`)

// TestModelsChargeWhatWasMeasured compares all costs in a model's wire/costs.go with the data. With -update it rewrites them.
func TestModelsChargeWhatWasMeasured(t *testing.T) {
	for _, b := range brokers {
		t.Run(b.model, func(t *testing.T) {
			derived := map[string]string{}
			for constant, cost := range deriveCosts(t, b) {
				derived[constant] = grouped(rounded(cost), "_")
			}
			require.Equal(t, derived, declared(t, repo.Path("models/"+b.model+"/wire/costs.go"), derived), "run this test with -update")
		})
	}
}

func declared(t *testing.T, file string, derived map[string]string) map[string]string {
	text, err := os.ReadFile(file)
	require.NoError(t, err)
	costs := map[string]string{}
	updated := declaration.ReplaceAllStringFunc(string(text), func(line string) string {
		m := declaration.FindStringSubmatch(line)
		costs[m[1]] = m[2]
		if testflag.Update() {
			costs[m[1]] = cmp.Or(derived[m[1]], m[2])
		}
		return strings.TrimSuffix(line, m[2]) + costs[m[1]]
	})
	if updated != string(text) {
		formatted, err := format.Source([]byte(updated))
		require.NoError(t, err)
		require.NoError(t, os.WriteFile(file, formatted, 0o644))
	}
	return costs
}

func grouped(n int64, separator string) string {
	if n < 1000 {
		return strconv.FormatInt(n, 10)
	}
	return fmt.Sprintf("%s%s%03d", grouped(n/1000, separator), separator, n%1000)
}

func TestMachineConstants(t *testing.T) {
	require.Equal(t, load[Machine](t, "machine")[0].Crowded, cpuspeed.Calibration)
	require.EqualValues(t, rounded(float64(load[Machine](t, "machine")[0].Wake))/sim.Speedup, sim.WakeUp)
}

func TestPage(t *testing.T) {
	for name, want := range map[string]string{"costs": costTable(t), "saturated": saturatedTable(t), "rounds": roundTable(t), "fsyncs": fsyncTable(t)} {
		if testflag.Update() {
			fidelity.Write(t, page, name, want)
		}
		text, err := os.ReadFile(page)
		require.NoError(t, err)
		require.Contains(t, string(text), want, "run this test with -update")
	}
}

func costTable(t *testing.T) string {
	var tables []string
	for _, b := range brokers {
		table := fmt.Sprintf("| %s | µs per | loads | residual: median, largest |\n|---|---|--:|--:|\n", b.title)
		for _, r := range b.regressions {
			f := r.fit(load[Window](t, cmp.Or(r.data, b.model)))
			var costs []string
			for i, term := range r.terms {
				if term.constant != "" {
					costs = append(costs, fmt.Sprintf("%s %g", term.per, float64(rounded(f.costs[i]))/1000))
				}
			}
			n := len(f.errors)
			table += fmt.Sprintf("| %s | %s | %d | %.0f %%, %.0f %% |\n", r.title, strings.Join(costs, "; "), n, 100*f.errors[n/2], 100*f.errors[n-1])
		}
		tables = append(tables, table)
	}
	return strings.Join(tables, "\n")
}

func fsyncTable(t *testing.T) string {
	writers, rule, rates, medians := "| writers |", "|---|", "| syncs per second |", "| median, µs |"
	for _, f := range load[Machine](t, "machine")[0].Fsyncs {
		writers, rule = writers+fmt.Sprintf(" %d |", f.Writers), rule+"--:|"
		rates, medians = rates+" "+grouped(f.PerSecond, ",")+" |", medians+" "+grouped(f.Median/1000, ",")+" |"
	}
	return strings.Join([]string{writers, rule, rates, medians, ""}, "\n")
}
