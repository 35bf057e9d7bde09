//go:build !js

package verify

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/cmd/internal/verify/agent"
	"github.com/mqsim/mqsim/cmd/internal/verify/product"
	"github.com/mqsim/mqsim/cmd/internal/verify/realrun"
	"github.com/mqsim/mqsim/cmd/internal/verify/sandbox"
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/sim"
)

// splitBrain is a machine with RabbitMQ nodes that confirm every publish, and of which only one has the messages.
type splitBrain struct {
	keeper   string
	refusals map[string]int // by node, the reads that it fails
	offset   []any          // the key and value that it adds to each message of a read

	now      sim.Time
	operator int
	stored   []string
	events   []sandbox.Event
}

func (m *splitBrain) Do(r sandbox.Request) {
	say := func(verb string, pairs ...any) {
		m.events = append(m.events, sandbox.Event{Process: r.Process, Line: agent.New(verb, pairs...).String()})
	}
	switch in := agent.Parse(r.Input); {
	case r.Start != nil && r.Start.Host == product.Operator:
		m.operator = r.Process
	case r.Start != nil:
		say("ready")
	case in.Verb == "send":
		m.stored = append(m.stored, in.Get("id"))
		say("sent", "id", in.Get("id"), "partition", "q-0")
	case in.Verb == "read" && m.refusals[in.Get("node")] > 0:
		m.refusals[in.Get("node")]--
		say("answer", "call", in.Get("call"), "error", "refused")
	case in.Has("call"):
		for ; in.Verb == "read" && in.Get("node") == m.keeper && len(m.stored) > 0; m.stored = m.stored[1:] {
			say("kept", append([]any{"id", m.stored[0], "partition", "q-0"}, m.offset...)...)
		}
		say("answer", "call", in.Get("call"))
	}
}

func (m *splitBrain) Strain() realrun.Strain { return realrun.Strain{} }

func (m *splitBrain) Next(deadline sim.Time) (realrun.Event, error) {
	e := sandbox.Event{Process: m.operator, Line: agent.New("roles").String()}
	if len(m.events) > 0 {
		e, m.events = m.events[0], m.events[1:]
	} else {
		m.now = deadline
	}
	return realrun.Event{At: m.now, Event: e}, nil
}

func TestFinalRead(t *testing.T) {
	const always = 1000
	for name, c := range map[string]struct {
		machine splitBrain
		lost    int64
		doubts  int
	}{
		"no node has the messages":   {lost: 10},
		"the second node has them":   {machine: splitBrain{keeper: "n2"}},
		"all have the same offset":   {machine: splitBrain{keeper: "n1", offset: []any{"offset", 7}}},
		"the first node has paused":  {machine: splitBrain{keeper: "n2", refusals: map[string]int{"n1": always}}},
		"both refuse for some time":  {machine: splitBrain{keeper: "n1", refusals: map[string]int{"n1": 20, "n2": 20}}},
		"both refuse until the last": {machine: splitBrain{keeper: "n1", refusals: map[string]int{"n1": always, "n2": always}}, lost: 10, doubts: 1},
	} {
		t.Run(name, func(t *testing.T) {
			p, cluster := planCluster(t, rabbitEntry+", nodes: 2}}\nname: x\nduration: 2s\nstreams: [{name: q, producers: [{rate: 5}]}]")
			out, err := realrun.Run(p.scenario, cluster, &c.machine, func(i18n.Text) {})
			require.NoError(t, err)
			require.Equal(t, result.Int(c.lost), out.Metrics["lost"])
			require.Len(t, out.Doubts, c.doubts)
		})
	}
}
