package serve

import (
	"slices"

	"github.com/mqsim/mqsim/serve/gateway"
	"github.com/mqsim/mqsim/sim"
)

// State is a snapshot of a served cluster. Its times are seconds since the first client connected.
type State struct {
	Now float64 `json:"now"`
	// Healthy says that no fault or operation is active, every partition has a leader, and all replicas are in sync.
	Healthy bool    `json:"healthy"`
	Why     string  `json:"why,omitempty"` // why it is not healthy
	Hosts   []Host  `json:"hosts"`
	Faults  []Fault `json:"faults"` // the active ones
	// Pending are the commands that still wait for their time or their event, except optional ones.
	Pending []string `json:"pending,omitempty"`
	// Clients are the names by which faults can select the clients that have connected so far.
	Clients []string `json:"clients,omitempty"`
	// FirstMessage is when the first message was acknowledged, LastMessage when the last one was acknowledged or
	// delivered. Both are 0 before then.
	FirstMessage float64 `json:"first_message,omitempty"`
	LastMessage  float64 `json:"last_message,omitempty"`
}

// Host is a server.
type Host struct {
	Name    string `json:"name"`
	Address string `json:"address,omitempty"` // where clients reach it
	State   string `json:"state"`             // running, down, off or paused
	// Booting says that it is running, but does not serve yet.
	Booting bool `json:"booting,omitempty"`
}

// Fault is an active fault.
type Fault struct {
	Name   string   `json:"name"`
	Hosts  []string `json:"hosts"`
	Action string   `json:"action"` // as in a scenario
	Since  float64  `json:"since"`
}

// has reports whether a server or a client has this name.
func (s *State) has(name string) bool {
	return slices.Contains(s.Clients, name) || slices.ContainsFunc(s.Hosts, func(h Host) bool { return h.Name == name })
}

func (s *stage) state() State {
	first, last := s.net.Traffic()
	out := State{Now: seconds(s.live.Now()), Faults: []Fault{}, Pending: s.pending(), Clients: s.net.Clients(),
		FirstMessage: seconds(first), LastMessage: seconds(last)}
	for _, h := range s.live.Cluster().Servers() {
		x := Host{Name: h.Name, State: stateOf(h), Booting: isBooting(h)}
		if i := slices.IndexFunc(s.gate.Doors(), func(d gateway.Door) bool { return d.Host == h }); i >= 0 {
			x.Address = s.head.address(i)
		}
		if x.State != "running" {
			out.Why = h.Name + " is " + x.State
		}
		out.Hosts = append(out.Hosts, x)
	}
	for _, w := range s.live.Faults().Holding() {
		name := withoutOptional.Replace(w.Name)
		out.Faults = append(out.Faults, Fault{Name: name, Action: w.Action, Hosts: w.Hosts, Since: seconds(w.From - s.live.Faults().Since())})
		out.Why = name + " is active"
	}
	for _, p := range s.plans {
		if p.running > 0 {
			out.Why = p.name + " is in progress"
		}
	}
	if out.Why == "" {
		settled, why := s.live.Cluster().Settled()
		out.Healthy, out.Why = settled, why.En
	}
	return out
}

func stateOf(h *sim.Host) string {
	if !h.Up {
		return "off"
	}
	for _, p := range h.Services() {
		switch {
		case p.Paused():
			return "paused"
		case !p.Running():
			return "down"
		}
	}
	return "running"
}

func isBooting(h *sim.Host) bool {
	return stateOf(h) == "running" && slices.ContainsFunc(h.Services(), func(p *sim.Service) bool { return !p.Ready })
}

func seconds(t sim.Time) float64 { return float64(t) / float64(sim.Second) }
