//go:build !js

package verify

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/result"
)

var brokerNames = []string{"Kafka", "RocketMQ", "RabbitMQ"}

// markdown returns the section of docs/fidelity.md.
func markdown(cases []*realCase) string {
	var scores, tables strings.Builder
	scores.WriteString("| | runs | affected figures | agreed blind | agree today |\n|---|--:|--:|--:|--:|\n")
	for _, name := range brokerNames {
		own := slices.DeleteFunc(slices.Clone(cases), func(c *realCase) bool { return !strings.EqualFold(c.stored.Model, name) })
		scores.WriteString(scoreRow(name, own))
		fmt.Fprintf(&tables, "\n| %s | case | real (blind prediction) | repeat with `mqsim verify` |\n|---|---|---|---|\n", name)
		for _, c := range own {
			tables.WriteString(c.row())
		}
	}
	tables.WriteString("\nThese figures still differ:\n\n")
	for _, c := range cases {
		for _, metric := range slices.Sorted(maps.Keys(c.Differs)) {
			fmt.Fprintf(&tables, "- `%s`, %s: %s\n", c.report.Scenario, figureOf(metric).label, c.Differs[metric])
		}
	}
	return scores.String() + scoreRow("all", cases) + tables.String()
}

// affected returns the blind figures that are not zero in the real run or in the median prediction.
func (c *realCase) affected() []Figure {
	return slices.DeleteFunc(slices.Clone(c.stored.Blind.Figures), func(f Figure) bool {
		return c.stored.Real.Metrics[f.Metric] == 0 && median(f.Predicted) == 0
	})
}

func scoreRow(name string, cases []*realCase) string {
	var all, blind, differing int64
	for _, c := range cases {
		for _, f := range c.affected() {
			if all++; f.Agrees {
				blind++
			}
		}
		differing += int64(len(c.Differs))
	}
	share := func(n int64) string { return fmt.Sprintf("%d (%d %%)", n, 100*n/all) }
	return fmt.Sprintf("| %s | %d | %d | %s | %s |\n", name, len(cases), all, share(blind), share(all-differing))
}

func (c *realCase) row() string {
	var cells []string
	for _, x := range c.affected() {
		f := figureOf(x.Metric)
		value := func(values ...result.Number) string { return (&page{}).value(f, values...) }
		cell := fmt.Sprintf("%s %s (%s)", f.label, value(c.stored.Real.Metrics[x.Metric]), strings.TrimSuffix(value(x.Predicted...), " s"))
		if !x.Agrees {
			cell = "**" + cell + "**"
		}
		if again := value(c.latest.Real.Metrics[x.Metric]); c.Again != "" {
			cell += ", second run " + again
		}
		cells = append(cells, cell)
	}
	if cells == nil {
		cells = []string{"no effect, as predicted"}
	}
	return fmt.Sprintf("| %s | %s | %s | `%s` |\n", c.stored.Version, c.Case, strings.Join(cells, "; "), c.arguments())
}
