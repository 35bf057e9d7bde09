package runner

import (
	"fmt"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/faults"
	"github.com/mqsim/mqsim/internal/testutil/testflag"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/scenarios"
)

// This file checks that every fault on every kind of host either harms the clients or is refused.

// durableSystems flush every write, so that they notice a fault of a disk.
var durableSystems = map[string]string{
	"kafka":    `{version: "4.1", controllers: 1, broker: {offsets.topic.num.partitions: 1}, topic: {min.insync.replicas: 2, flush.messages: 1}}`,
	"rocketmq": `{version: "5.5", mode: controller, slaves: 2, broker: {flushDiskType: SYNC_FLUSH}}`,
	"rabbitmq": `{version: "4.1", queue: {x-queue-type: quorum}}`,
}

// severe has the keys that make a fault strong enough for a light load.
var severe = map[string]string{
	"partition": "clients: majority", "delay": "latency: 4s", "loss": "percent: 95", "bandwidth": "rate: 1kB", "disk-slow": "latency: 20s",
	"disk-full": "free: 0B", "disk-corrupt": "what: delete", "memory": "used: 100%", "cpu": "factor: 100000", "clock-jump": "by: 100h",
	"clock-drift": "ppm: 500000",
}

// situation is one in which a fault does harm, with the metrics of which one then grows.
type situation struct {
	stream, alongside string
	metrics           []string
}

func situationOf(action, target string) situation {
	const live = "consumers: [{process: 1ms}]"
	writes := []string{"write_downtime", "write_availability"}
	switch {
	case target == "coordinator": // it is needed only for a failover
		return situation{live, "{at: 4s, duration: 20s, action: kill, selector: primary}", writes}
	case target == "consumers":
		return situation{live, "", []string{"read_downtime", "read_availability", "peak_lag"}}
	case target == "brokers" && (action == "disk-lie" || action == "disk-corrupt"): // it shows when the files are read again
		return situation{"consumers: [{start: drain}]", "{at: 10s, duration: 1s, action: power-loss, crash: all, selector: brokers, mode: all}", []string{"lost"}}
	}
	return situation{live, "", writes}
}

// withoutEffect reports whether a fault needs a workload that depends on it, or has no effect on a kind of host.
func withoutEffect(model, target, action string) bool {
	switch {
	case strings.HasPrefix(action, "clock-"):
		return true
	case action == "memory":
		return model != "rabbitmq"
	case target != "coordinator":
		return false
	}
	return slices.Contains([]string{"bandwidth", "disk-lie", "disk-corrupt"}, action) || (model == "rocketmq" && strings.HasPrefix(action, "disk-"))
}

// figuresUnder runs a scenario with some faults. It returns nil if the scenario is refused.
func figuresUnder(t *testing.T, model, stream string, list ...string) result.Metrics {
	text := fmt.Sprintf("name: effect\nduration: 25s\nboot: {os: 1s}\nstreams: [{name: t, producers: [{rate: 20}], %s}]\nsystems: {%s: %s}\nfaults: [%s]",
		stream, model, durableSystems[model], strings.Join(slices.DeleteFunc(list, func(f string) bool { return f == "" }), ", "))
	sc, problems := scenarios.Load("effect.yaml", []byte(text))
	if len(problems) > 0 {
		require.Regexp(t, `applies to|matches no host`, problems.String())
		return nil
	}
	return run(t, Options{Scenarios: []*scenarios.Scenario{sc}, Plain: true}).Results[0].Metrics
}

func faultOn(target, action string) string {
	keys := []string{"at: 3s", "action: " + action, "selector: " + target, "mode: all"}
	if action == "partition" && target == "brokers" { // all of them would have no other side
		keys[2] = "selector: primary"
	}
	if action != "disk-corrupt" {
		keys = append(keys, "duration: 18s")
	}
	return "{" + strings.Join(append(keys, severe[action]), ", ") + "}"
}

// tableIn returns the table of a page of the manual that begins with some text.
func tableIn(t *testing.T, page, head string) string {
	manual, err := os.ReadFile("../docs/reference/" + page)
	require.NoError(t, err)
	_, table, found := strings.Cut(string(manual), head)
	require.True(t, found, head)
	table, _, _ = strings.Cut(table, "\n\n")
	return table
}

func actionsOfTheManual(t *testing.T) (actions []string) {
	for _, m := range regexp.MustCompile("(?m)^\\| `([a-z-]+)` ").FindAllStringSubmatch(tableIn(t, "faults.md", "| action | extra keys"), -1) {
		actions = append(actions, m[1])
	}
	require.Contains(t, actions, "client-crash")
	return actions
}

func TestEveryFaultTakesEffectOrIsRefused(t *testing.T) {
	testflag.Long(t)
	for model := range durableSystems {
		for _, target := range []string{"brokers", "coordinator", "producers", "consumers"} {
			t.Run(model+"/"+target, func(t *testing.T) {
				t.Parallel()
				before := map[string]result.Metrics{}
				for _, action := range actionsOfTheManual(t) {
					x := situationOf(action, target)
					after := figuresUnder(t, model, x.stream, faultOn(target, action), x.alongside)
					if after == nil || withoutEffect(model, target, action) {
						continue
					}
					if before[x.alongside] == nil {
						before[x.alongside] = figuresUnder(t, model, x.stream, x.alongside)
					}
					grows := func(metric string) bool { return after[metric] > before[x.alongside][metric]+result.Int(1) }
					assert.True(t, slices.ContainsFunc(x.metrics, grows), "%s moves none of %v", action, x.metrics)
				}
			})
		}
	}
}

// A report says of these faults whether they have changed anything.
func TestTheFaultsThatMayHaveNoEffectAreLatent(t *testing.T) {
	for _, action := range actionsOfTheManual(t) {
		require.Equal(t, withoutEffect("rocketmq", "coordinator", action), faults.KindOf(action).Latent, action)
	}
}
