package chaos

import (
	"slices"
	"time"

	"github.com/mqsim/mqsim/faults"
	"github.com/mqsim/mqsim/internal/text/i18n"
	"github.com/mqsim/mqsim/serve"
	"github.com/mqsim/mqsim/serve/gate"
)

// This file aims faults at the moments at which a worker has a message in process:
//
//	during=delivery  it has just received the message
//	before=commit    it has finished, but the broker will not learn of that: the message comes again
//	during=commit    the broker stores the commit, and the worker does nothing after it: the message does not come again

// results are the requests by which a worker says that it has finished with a message, or passes one on.
var results = []gate.Request{gate.Commit, gate.Ack, gate.EndTransaction, gate.Produce}

// atWorker returns a fault of a worker that waits for a request. key is during or before.
func atWorker(do, worker, key string, r gate.Request) serve.Command {
	return serve.Command{Do: do, Hosts: []string{worker}, With: map[string]string{key: string(r)}}
}

// workerTargets returns a list of single faults for each of these moments of each worker.
func (c *Campaign) workerTargets() (lists [][]single) {
	for _, name := range c.g.Workers {
		one := func(do, key string, r gate.Request, d time.Duration) single {
			return single{i18n.Textf("worker %s", name), []serve.Command{atWorker(do, name, key, r)}, d}
		}
		var sent, unsent, received []single
		for _, r := range results {
			if slices.Contains(c.usage.Clients[name], r) {
				sent = append(sent, one("kill", "during", r, c.short))
				unsent = append(unsent, one("kill", "before", r, c.short), one("pause", "before", r, c.long))
			}
		}
		if r := gate.Delivery; slices.Contains(c.usage.Clients[name], r) {
			received = []single{one("kill", "during", r, c.short), one("stop", "during", r, c.short), one("pause", "during", r, c.long)}
		}
		lists = append(lists, sent, unsent, received)
	}
	return lists
}

// firstCrashes returns the workers' part of First.
func (g *Generator) firstCrashes() (s Schedule) {
	early, late := g.From.Truncate(time.Millisecond), (g.To * 2 / 3).Truncate(time.Millisecond)
	for _, name := range g.Workers {
		if r, ok := consumerRequests[g.model]; ok {
			s = append(s, Fault{early, shortFault, atWorker("kill", name, "during", r)}, Fault{late, shortFault, atWorker("kill", name, "before", r)})
		} else {
			s = append(s, Fault{early, shortFault, atWorker("kill", name, "during", gate.Delivery)})
		}
	}
	return s
}

// crashed returns the hosts that faults have killed.
func crashed(windows []*faults.Window) (hosts []string) {
	for _, w := range windows {
		if w.TookHold && slices.Contains([]string{"kill", "client-crash", "power-loss"}, w.Action) {
			hosts = append(hosts, w.Hosts...)
		}
	}
	return hosts
}

// CrashedAny reports whether a fault has killed one of some hosts.
func (o Observation) CrashedAny(hosts ...string) bool {
	return slices.ContainsFunc(hosts, func(h string) bool { return slices.Contains(o.crashed, h) })
}

// Uncrashed says which crashes of the application some runs have not tested.
func Uncrashed(workers []string, runs []Observation) (lines []i18n.Text) {
	if len(workers) == 0 {
		return []i18n.Text{i18n.T("the command itself was never crashed, so bugs such as committing before processing cannot show; " +
			"run your consumer with --worker")}
	}
	for _, name := range workers {
		switch {
		case !slices.ContainsFunc(runs, func(o Observation) bool { return len(o.Usage.Clients[name]) > 0 }):
			lines = append(lines, i18n.Textf("the worker %s neither sent nor received a message at the addresses in its environment", name))
		case !slices.ContainsFunc(runs, func(o Observation) bool { return o.CrashedAny(name) }):
			lines = append(lines, i18n.Textf("the worker %s was never crashed", name))
		}
	}
	return lines
}
