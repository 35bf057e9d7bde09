package random

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/internal/testutil/testflag"
)

// Every drawn schedule is a scenario that loads, the same seed draws the same, and never more servers are down
// than the bound allows.
func TestDrawnSchedulesLoad(t *testing.T) {
	count := testflag.Size(30, 150)
	for _, d := range []Drawing{{Model: "kafka"}, {Model: "rocketmq"}, {Model: "rabbitmq"}, {Model: "kafka", Sets: []string{"kafka.version=2.4"}},
		{Model: "kafka", Sets: []string{"kafka.version=4.1"}}, {Model: "rocketmq", Sets: []string{"rocketmq.version=4.3"}},
		{Model: "rabbitmq", Sets: []string{"rabbitmq.version=3.3"}},
		{Model: "kafka", Faults: Actions(), Unbounded: true}, {Model: "rocketmq", Faults: Actions()}, {Model: "rabbitmq", Faults: Actions()}} {
		seen := map[string]bool{}
		for seed := range uint64(count) {
			p, err := Draw(d, seed)
			require.NoError(t, err)
			again, err := Draw(d, seed)
			require.NoError(t, err)
			require.Equal(t, p, again)
			_, err = p.Scenario()
			require.NoError(t, err, p.YAML())
			require.NotEmpty(t, p.Faults, p.YAML())
			seen[p.YAML()] = true
			for i := range p.Faults {
				f, down := &p.Faults[i], 0
				require.LessOrEqual(t, f.End(), p.Duration)
				for k := range p.Faults {
					if g := &p.Faults[k]; g.down == "server" && f.down == "server" && g.At <= f.At && f.At < g.End() {
						down++
					}
				}
				if !d.Unbounded {
					require.LessOrEqual(t, down, 2, p.YAML())
				}
			}
		}
		require.Len(t, seen, count, "every seed is another schedule")
	}
}

func TestWhatCannotBeDrawn(t *testing.T) {
	for _, c := range []struct {
		d    Drawing
		want string
	}{{Drawing{Model: "pulsar"}, "no model"}, {Drawing{Model: "kafka", Faults: []string{"flood"}}, "no random fault"},
		{Drawing{Model: "kafka", Sets: []string{"rabbitmq.nodes=3"}}, "with --random"}, {Drawing{Model: "kafka", Sets: []string{"kafka.brokers"}}, "PATH=VALUE"}} {
		_, err := Draw(c.d, 1)
		require.ErrorContains(t, err, c.want)
	}
}
