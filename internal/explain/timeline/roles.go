package timeline

import (
	"github.com/mqsim/mqsim/internal/explain/runview"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/sim"
)

// Roles turns role changes into spans between the start of the load and the end of the run. Clients that had ended
// before the load, such as those that send a backlog, have none.
func Roles(run *runview.Run) []result.Role {
	spans := []result.Role{}
	terms := controllerTerms(run)
	for _, h := range run.Hosts {
		role, since := "", sim.Time(0)
		end := func(until sim.Time) {
			if role != "" && until > since {
				spans = append(spans, splitRole(run.Model, h.Name, role, since, until, terms)...)
			}
		}
		for _, c := range run.Roles {
			if c.Host == h.Name && (c.At > 0 || h.Kind != runview.Client) {
				end(c.At)
				role, since = c.Role, max(c.At, 0)
			}
		}
		end(run.Ended)
	}
	return spans
}

// splitRole returns the span of a role, in pieces if the host was the active controller for a part of it.
func splitRole(model, host, role string, since, until sim.Time, terms []term) (spans []result.Role) {
	add := func(from, to sim.Time, also string) {
		if to > from {
			spans = append(spans, result.Role{Host: host, From: result.Seconds(from), To: result.Seconds(to), Role: role, Also: also})
		}
	}
	kraft := role == "controller" && model == "kafka" // the role says it already
	for _, t := range terms {
		if t.host != host || kraft || t.to <= since || t.from >= until {
			continue
		}
		add(since, t.from, "")
		add(max(since, t.from), min(until, t.to), "active controller")
		since = min(until, t.to)
	}
	add(since, until, "")
	return spans
}

// term is a period in which a host was the active controller.
type term struct {
	host     string
	from, to sim.Time
}

// controllerTerms returns the terms of all controllers, in order.
func controllerTerms(run *runview.Run) (all []term) {
	current := term{host: run.Start.Controller}
	end := func(at sim.Time) {
		if current.host != "" && at > current.from {
			all = append(all, term{current.host, current.from, at})
		}
		current.host = ""
	}
	for _, e := range run.Events {
		switch {
		case e.At < 0:
		case e.Kind == "controller-elected":
			end(e.At)
			current = term{host: e.Host, from: e.At}
		case e.Host == current.host && (e.Kind == "controller-resigned" || e.Kind == "process-died" || e.Kind == "host-down"):
			end(e.At)
		}
	}
	end(run.Ended)
	return all
}
