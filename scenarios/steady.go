package scenarios

import (
	"slices"
	"strconv"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/result"
)

// LoadSteady is LoadFor without the file's faults, operations, expectations and cases. A workload, if not nil, replaces its load.
func LoadSteady(file string, data []byte, systems []string, workload *OpenMessaging) (*Scenario, Problems) {
	s := &Scenario{File: result.Plain(file), wanted: systems}
	root, problems := s.parse(file, data)
	if root == nil {
		return nil, sorted(problems)
	}
	if key := root.find("subscriptionsPerTopic"); key != nil {
		text := i18n.T("this is an OpenMessaging workload; pass it with --workload, beside a scenario with the systems")
		return nil, Problems{place(s.sources, key.at, "", "", text)}
	}
	s.root = root.without("faults", "operations", "expect", "cases")
	if workload != nil && root.kind == mapping {
		return s.checkWith(workload, problems)
	}
	return s.check(problems, nil)
}

// without returns a copy of a mapping that lacks some keys.
func (n *node) without(keys ...string) *node {
	out := *n
	out.pairs = slices.DeleteFunc(slices.Clone(n.pairs), func(p pair) bool { return slices.Contains(keys, p.key) })
	return &out
}

// keep returns a copy of a mapping that has only some keys.
func (n *node) keep(keys []string) *node {
	out := *n
	out.pairs = slices.DeleteFunc(slices.Clone(n.pairs), func(p pair) bool { return !slices.Contains(keys, p.key) })
	return &out
}

// put returns a copy of a mapping in which a key has a value.
func (n *node) put(key string, value *node) *node {
	out, _ := n.with([]string{key}, value, value.at) // a mapping takes any key
	return out
}

// word returns a scalar at the position of n.
func (n *node) word(text string) *node { return &node{text: text, plain: true, at: n.at} }

// Resized returns a scenario of one system, whose topology key, such as brokers, has another value. Servers are spread
// over the system's zones in turn, and replicas are placed anew.
func (s *Scenario) Resized(sys *System, key string, size int) (*Scenario, Problems) {
	entry := unassigned(sys.node).without("like")
	entry = entry.put("model", entry.word(sys.Model)).put(key, entry.word(strconv.Itoa(size)))
	if len(sys.Zones) > 0 {
		zones := &node{kind: list, at: entry.at}
		for _, name := range sys.ZoneNames() {
			zones.items = append(zones.items, entry.word(name))
		}
		entry = entry.put("zones", zones)
	}
	if hosts := entry.get("hosts"); hosts != nil {
		kept := &node{kind: mapping, at: hosts.at}
		for _, host := range hosts.pairs {
			if rest := host.value.without("broker.rack"); len(rest.pairs) > 0 {
				kept = kept.put(host.key, rest)
			}
		}
		entry = entry.put("hosts", kept)
	}
	next := s.unread()
	next.root = unplaced(s.root).put("systems", s.root.get("systems").put(sys.Name, unplaced(entry)))
	next.wanted, next.narrow = []string{sys.Name}, true
	return next.check(nil, nil)
}

// unplaced removes the placement from the streams of a mapping.
func unplaced(owner *node) *node {
	old := owner.get("streams")
	if old == nil {
		return owner
	}
	streams := &node{kind: list, at: old.at}
	for _, stream := range old.items {
		streams.items = append(streams.items, unassigned(stream))
	}
	return owner.put("streams", streams)
}

// unassigned removes the placement from a stream or a system, and keeps the replication factor that it implies.
func unassigned(n *node) *node {
	if a := n.get("assignment"); a != nil && len(a.items) > 0 {
		n, _ = n.with([]string{"topic", "replication.factor"}, a.word(strconv.Itoa(len(a.items[0].items))), a.at) // topic is a mapping
	}
	return n.without("assignment", "home")
}

// PeakLoad is the load of a system when all producers send at their highest rates.
type PeakLoad struct {
	Rate        float64 // messages per second; 0 if a producer has the rate max
	MessageSize float64 // the mean
	Producers   int
	Consumers   int
}

// PeakLoad returns the system's peak load.
func (sys *System) PeakLoad() (load PeakLoad) {
	unlimited := false
	for _, s := range sys.Streams {
		for _, g := range s.Producers {
			load.Rate += peakRate(&g)
			load.Producers += g.Count
			unlimited = unlimited || slices.ContainsFunc(g.Rate, func(step models.RateStep) bool { return step.Max })
		}
		for _, g := range s.Consumers {
			load.Consumers += g.Count
		}
	}
	if unlimited {
		load.Rate = 0
	}
	for _, s := range sys.Streams {
		for _, g := range s.Producers {
			load.MessageSize += float64(load.Share(&g) * float64(s.MessageSize))
		}
	}
	return load
}

// Share is the fraction of the messages that a group sends. In a load without a rate, all producers send equally many.
func (l PeakLoad) Share(g *models.ProducerGroup) float64 {
	if l.Rate == 0 {
		return float64(g.Count) / float64(max(1, l.Producers))
	}
	return peakRate(g) / l.Rate
}

func peakRate(g *models.ProducerGroup) (rate float64) {
	for _, step := range g.Rate {
		rate = max(rate, float64(step.Micros())/1e6)
	}
	return rate
}
