package rates

import (
	"bytes"
	"cmp"
	"fmt"
	"maps"
	"os"
	"testing"

	"github.com/stretchr/testify/require"
	"gopkg.in/yaml.v3"

	"github.com/mqsim/mqsim/internal/checker/impact"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/runner"
	"github.com/mqsim/mqsim/scenarios"
)

// source is one publication.
type source struct {
	Name, Credit, URL, Setup, Assumed, Scenario string

	Fresh   bool // it was first simulated when the models and their costs were final
	Figures []figure
}

// figure is one published rate or latency.
type figure struct {
	Name      string
	Rate      int64
	Latency   string // the metric, if the figure is a latency
	Micros    int64  // its value
	Set       []string
	Queues    int    // the scenario's stream exists this many times
	Scale     int64  // the run has bandwidths and in-flight limits divided by this, and its rate is multiplied by it
	Bandwidth bool   // a link or a disk limited the real cluster
	Weak      string // why the figure is not scored
	Against   string // the figure of the same source with which it forms an ordering
	Thread    string // the thread that the run must name as its limit
	Quick     bool   // ordinary test runs repeat it
}

func (s source) id(f figure) string { return s.Name + "/" + f.Name }

func read[T any](t *testing.T, file string) (value T) {
	data, err := os.ReadFile(file)
	require.NoError(t, err)
	decoder := yaml.NewDecoder(bytes.NewReader(data))
	decoder.KnownFields(true)
	require.NoError(t, decoder.Decode(&value))
	return value
}

// load builds the scenario of a figure.
func (s source) load(t *testing.T, f figure) *scenarios.Scenario {
	doc := map[string]any{"name": "published", "drain": map[string]any{"quiet": "2s"}}
	require.NoError(t, yaml.Unmarshal([]byte(s.Scenario), &doc))
	stream := doc["streams"].([]any)[0].(map[string]any)
	for i := 1; i < f.Queues; i++ {
		next := maps.Clone(stream)
		next["name"] = fmt.Sprint(stream["name"], i)
		doc["streams"] = append(doc["streams"].([]any), next)
	}
	text, err := yaml.Marshal(doc)
	require.NoError(t, err)
	sc, problems := scenarios.Load(s.Name, text)
	require.Empty(t, problems)
	require.NoError(t, sc.SetAll(f.Set))
	if f.Scale > 0 {
		require.True(t, f.Bandwidth, "only a rate that is proportional to the bandwidths can be scaled")
		inFlight := stream["producers"].([]any)[0].(map[string]any)["maxInFlight"].(int)
		require.NoError(t, sc.SetAll([]string{
			fmt.Sprintf("network.bandwidth=%dB", sc.Hardware.NIC/f.Scale),
			fmt.Sprintf("disk.bandwidth=%dB", sc.Hardware.Bandwidth/f.Scale),
			fmt.Sprintf("streams[0].producers[0].maxInFlight=%d", int64(inFlight)/f.Scale),
		}))
	}
	return sc
}

// outcome is a simulated figure, with the kind of its limit.
type outcome struct {
	Value int64
	Limit impact.LimitKind
}

// simulate returns the latency, or else the rate that the disks sustain and, if the scenario has consumers, that these receive.
func (s source) simulate(t *testing.T, f figure) outcome {
	file, err := runner.Run(t.Context(), runner.Options{Scenarios: []*scenarios.Scenario{s.load(t, f)}, Plain: true})
	require.NoError(t, err)
	r := file.Results[0]
	if f.Latency != "" {
		return outcome{r.Metrics[f.Latency].Nanoseconds() / 1000, classify(r)}
	}
	sustained, delivered := r.Metrics["sustainable_throughput"], r.Metrics["delivered_rate"]
	if delivered > 0 {
		sustained = min(sustained, delivered)
	}
	rate := int64(sustained/result.Int(1)) * cmp.Or(f.Scale, 1)
	require.Positive(t, rate)
	busiest, _ := r.Resources.Limit()
	if f.Thread != "" {
		require.Equal(t, f.Thread, busiest.Name)
		require.True(t, busiest.Saturated())
	}
	t.Logf("%s: %d/s, %.2f of the published rate; acknowledged %v/s; %s at %v %%",
		s.id(f), rate, float64(rate)/float64(f.Rate), r.Metrics["throughput"], busiest.Label().En, busiest.Load())
	return outcome{rate, classify(r)}
}
