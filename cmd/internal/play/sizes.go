package play

import (
	"slices"
	"strconv"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/scenarios"
)

// Size is a number of a free cluster that the page changes with a minus and a plus button.
type Size struct {
	Name  string      `json:"name"`
	Label result.Text `json:"label"`
	Value int         `json:"value"`
	// Less and More are the settings that lead to the next value; absent at the end of the range.
	Less []Setting `json:"less,omitempty"`
	More []Setting `json:"more,omitempty"`
}

// The values that the buttons offer: as many as the diagram has room for, and rates that simulate within seconds.
var (
	partitionSteps = []int{1, 2, 3, 4, 5, 6, 8, 12}
	consumerSteps  = []int{1, 2, 3, 4, 5, 6, 8}
	replicaSteps   = []int{1, 2, 3, 4, 5}
	rateSteps      = []int{1, 2, 5, 10, 20, 50, 100, 200, 500, 1000, 2000, 5000}
)

// sizes returns the sizes of each system, if the request is for a free cluster.
func (e *Engine) sizes(r *Request, sc *scenarios.Scenario) map[string][]Size {
	if !slices.ContainsFunc(e.free, func(s scenarios.Entry) bool { return s.Name == r.Scenario }) {
		return nil
	}
	sizes := map[string][]Size{}
	for _, sys := range sc.Systems {
		sizes[sys.Name] = sizesOf(sys)
	}
	return sizes
}

// sizesOf returns the sizes of a system whose load is one stream with one group of producers and one of consumers.
func sizesOf(sys *scenarios.System) []Size {
	if len(sys.Streams) != 1 || len(sys.Streams[0].Producers) != 1 || len(sys.Streams[0].Consumers) != 1 {
		return nil
	}
	stream := &sys.Streams[0]
	partitions := i18n.T("Queues")
	if sys.Model == "kafka" {
		partitions = i18n.T("Partitions")
	}
	sizes := []Size{
		newSize("partitions", partitions, stream.Partitions, partitionSteps, only("streams[0].partitions")),
		newSize("consumers", i18n.T("Consumers"), stream.Consumers[0].Count, consumerSteps, only("streams[0].consumers[0].count")),
	}
	if replicas, set := replicasOf(sys); set != nil {
		sizes = append(sizes, newSize("replicas", i18n.T("Replicas"), replicas, replicaSteps, set))
	}
	if rate := stream.Producers[0].Rate; len(rate) == 1 && !rate[0].Max {
		sizes = append(sizes, newSize("rate", i18n.T("Messages/s"), int(rate[0].Milli/1000), rateSteps, only("streams[0].producers[0].rate")))
	}
	return sizes
}

// resize returns the settings that give a size the value n.
type resize func(n int) []Setting

func number(key string, n int) Setting { return Setting{Key: key, Value: strconv.Itoa(n)} }

func only(key string) resize {
	return func(n int) []Setting { return []Setting{number(key, n)} }
}

func newSize(name string, label result.Text, value int, steps []int, set resize) Size {
	size := Size{Name: name, Label: label, Value: value}
	at, found := slices.BinarySearch(steps, value)
	if at > 0 {
		size.Less = set(steps[at-1])
	}
	if found {
		at++
	}
	if at < len(steps) {
		size.More = set(steps[at])
	}
	return size
}

// replicasOf returns how many servers hold each message, and how to change that: nil where no setting does. More replicas
// bring the servers that they need.
func replicasOf(sys *scenarios.System) (int, resize) {
	settings := map[string]string{}
	sys.Set.Visit(func(s *models.Setting, text string, _ bool) { settings[s.Key()] = text })
	count := func(key string) int {
		n, _ := strconv.Atoi(settings[key]) // 0 if it is not set
		return n
	}
	on := func(servers string, set resize) resize {
		return func(n int) []Setting {
			if n > count(servers) {
				return append(set(n), number(servers, n))
			}
			return set(n)
		}
	}
	switch {
	case sys.Model == "rocketmq":
		return count("slaves") + 1, func(n int) []Setting { return []Setting{number("slaves", n-1)} }
	case sys.Model == "kafka":
		return count("topic.replication.factor"), on("brokers", func(n int) []Setting {
			if n < count("topic.min.insync.replicas") { // acks=all would be refused
				return []Setting{number("topic.replication.factor", n), number("topic.min.insync.replicas", n)}
			}
			return []Setting{number("topic.replication.factor", n)}
		})
	case settings["queue.x-queue-type"] == "quorum":
		return min(count("queue.x-quorum-initial-group-size"), count("nodes")), on("nodes", only("queue.x-quorum-initial-group-size"))
	}
	exactly := on("nodes", func(n int) []Setting {
		return []Setting{{Key: "policy.ha-mode", Value: "exactly"}, number("policy.ha-params", n)}
	})
	switch settings["policy.ha-mode"] {
	case "all":
		return count("nodes"), exactly
	case "exactly":
		return min(count("policy.ha-params"), count("nodes")), exactly
	}
	return 0, nil
}
