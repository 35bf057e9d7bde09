package random

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
)

// moment returns a time of the load that leaves a few seconds to see what follows.
func (w *wide) moment() int64 { return 2000 + 100*int64(w.Below(uint64(w.p.Duration-7000)/100)) }

// schedule draws faults, operations, both or neither.
func (w *wide) schedule() {
	if w.p.Value("", "mode") == "controller" {
		n, _ := strconv.Atoi(w.p.Value("", "controllers"))
		for i := range n {
			w.coord = append(w.coord, fmt.Sprintf("controller-%d", i+1))
		}
	}
	// A single server or coordinator may fail too, although no majority is left then.
	w.limit["server"], w.limit["coordinator"] = max(1, w.limit["server"]), max(1, w.limit["coordinator"])
	kind := w.Below(10)
	if kind >= 4 || len(w.d.Faults) > 0 {
		w.faults(Actions(), 4)
		for i := range w.p.Faults {
			w.vary(&w.p.Faults[i], i)
		}
	}
	w.use("operations")
	if kind >= 2 && kind < 6 {
		for range 1 + w.Below(2) {
			w.procedure()
		}
		slices.SortStableFunc(w.p.Operations, func(a, b Operation) int { return cmp.Compare(a.At, b.At) })
	}
}

// vary adds to fault number i the keys that the plain generator does not draw.
func (w *wide) vary(f *Fault, i int) {
	keys := &f.Keys
	aim := func(key, value string) { (*keys)[0] = Pair{key, value} }
	switch f.Action {
	case "client-crash":
		aim("selector", w.client())
	case "kill", "stop", "pause":
		if w.chance(1, 6) {
			aim("selector", w.client())
		} else if w.p.Model == "rabbitmq" && f.Action != "pause" {
			w.sometimes(keys, 5, "process", map[string]string{"kill": "queue(t0-0)", "stop": "app"}[f.Action])
		}
	case "partition":
		if n := len(w.servers); n > 2 && w.chance(1, 4) {
			*keys = []Pair{{"shape", w.pick("halves", "one", "bridge", "ring")}}
			if w.chance(1, 3) {
				aim("groups", flowList([]string{flowList(w.servers[:1]), flowList(w.servers[1:])}))
			}
		} else if w.chance(1, 6) {
			*keys = []Pair{{"between", flowList([]string{w.pick(w.servers...), w.client()})}}
		}
	case "delay", "loss", "bandwidth", "reset":
		w.sometimes(keys, 4, "port", "client", "replication", "coordination")
	case "disk-slow":
		w.sometimes(keys, 3, "ops", "[sync]", "[write, read]")
	case "disk-error":
		w.sometimes(keys, 2, "percent", "10")
	case "disk-full":
		if w.chance(1, 3) {
			(*keys)[1] = Pair{"free", w.pick("100KB", "40MB")}
		}
		if w.p.Value("", "disks") != "" {
			*keys = append(*keys, Pair{"disk", w.pick("0", "1")})
		}
	case "disk-corrupt":
		w.sometimes(keys, 2, "offset", "0", "300", "3000")
		w.sometimes(keys, 3, "bytes", "100")
		return
	}
	down := slices.Contains([]string{"kill", "stop", "power-loss"}, f.Action)
	switch draw := w.Below(24); {
	case draw == 0 && f.down != "":
		*keys = append(*keys, Pair{"permanent", "true"})
	case draw == 1:
		*keys = append(*keys, Pair{"every", ms(f.Length + w.between(500, 8000))}, Pair{"times", "3"})
	case draw == 2:
		*keys = append(*keys, Pair{"when", w.event(i)})
	case draw <= 4 && down && valueOf(*keys, "process") == "": // a whole rack or site
		aim("selector", "brokers")
		*keys = append(*keys, Pair{"mode", w.pick("all", "all", "majority", "minority", "fixed")})
		if valueOf(*keys, "mode") == "fixed" {
			*keys = append(*keys, Pair{"value", "2"})
		}
		w.sometimes(keys, 3, "stagger", "500ms", "3s")
	case draw == 5 && down:
		*keys = append(*keys, Pair{"boot", "1s..20s"})
	}
}

// event returns a trigger for when:. faults is how many faults it may wait for.
func (w *wide) event(faults int) string {
	keys := []Pair{{"event", w.table.Events[w.Below(uint64(len(w.table.Events)))].Name}}
	switch w.Below(4) {
	case 0:
		keys = []Pair{{"event", "process-ready"}, {"host", w.pick(w.servers...)}}
	case 1:
		if w.p.Model != "rocketmq" {
			keys = append(keys, Pair{"partition", "t0-0"})
		}
	default:
		if faults > 0 {
			keys = []Pair{{"event", w.pick("fault-start", "fault-end")}, {"after", fmt.Sprintf("f%d", 1+w.Below(uint64(faults)))}}
		}
	}
	w.sometimes(&keys, 2, "delay", "100ms", "2s")
	w.sometimes(&keys, 4, "nth", "2")
	return "{" + pairs(keys) + "}"
}

// procedure draws something that an operator does, with the step that undoes it where there is one.
func (w *wide) procedure() {
	at, server := w.moment(), w.pick(w.servers...)
	// do adds one step, given as keys and values in turn. The next step follows some seconds later.
	do := func(verb string, words ...string) {
		o := Operation{Do: verb, At: at}
		for i := 0; i < len(words); i += 2 {
			o.Keys = append(o.Keys, Pair{words[i], words[i+1]})
		}
		w.p.Operations = append(w.p.Operations, o)
		at = min(at+w.between(1000, 15_000), (at+w.p.Duration)/2)
	}
	if w.chance(3, 5) {
		map[string]func(step, string){
			"kafka": w.kafkaProcedure, "rocketmq": w.rocketmqProcedure, "rabbitmq": w.rabbitmqProcedure,
		}[w.p.Model](do, server)
		return
	}
	switch w.Below(10) {
	case 0:
		do("stop", "selector", server)
		do("start", "selector", server)
	case 1:
		do("restart", "order", flowList(w.servers), "wait", w.pick("ready", "synced", "in-sync", "none"), "pause", w.pick("0s", "3s"))
	case 2:
		do("restart", "selector", server, "settings", "{"+hostSetting[w.p.Model]+"}")
	case 3:
		client := w.client()
		do("pause-client", "selector", client)
		do("resume-client", "selector", client)
	case 4:
		do("restart-client", "selector", w.client())
	case 5:
		do("restart-client", "selector", w.client(), "when", w.event(len(w.p.Faults)))
	case 6:
		do("set-rate", "rate", w.pick("0", "1", "60"))
	case 7:
		do("wipe-and-rejoin", "selector", server)
	case 8:
		do("wait", "until", "consumer-assigned")
	default:
		at = -1
		do("wait", "for", w.pick("2s", "20s"))
	}
}

// step adds one operation to a procedure.
type step = func(verb string, keysAndValues ...string)

func (w *wide) kafkaProcedure(do step, _ string) {
	switch w.Below(6) {
	case 0:
		do("preferred-election", "partition", "t0-0")
	case 1:
		do("unclean-election", "partition", "t0-0")
	case 2:
		do("set-config", "name", "t0", "definition", w.pick("{min.insync.replicas: 1}", "{unclean.leader.election.enable: true}"))
	default:
		do("reassign", "partition", "t0-0", "to", w.replicas())
	}
}

func (w *wide) rocketmqProcedure(do step, server string) {
	switch draw := w.Below(6); {
	case draw < 3 && w.p.Value("", "mode") == "classic" && w.p.Value("", "slaves") != "0":
		promote := []string{"selector", "broker-a-1", "role", w.pick("ASYNC_MASTER", "SYNC_MASTER"), "took", w.pick("1s", "5s")}
		do("promote-slave", promote...)
		if at := w.p.Operations[len(w.p.Operations)-1].At; w.chance(5, 6) { // otherwise the group has two masters
			w.p.Faults = append(w.p.Faults, Fault{
				Action: w.pick("kill", "power-loss", "wipe"), At: max(100, at-w.between(100, 5000)),
				Keys: []Pair{{"selector", "broker-a-0"}, {"permanent", "true"}},
			})
		}
	case draw < 5:
		do("wipe-write-perm", "group", "a")
		do("add-write-perm", "group", "a")
	default:
		do("set-config", "selector", server, "definition", w.pick("{slaveReadEnable: true}", "{flushDiskType: SYNC_FLUSH}"))
	}
}

func (w *wide) rabbitmqProcedure(do step, node string) {
	const queue = "t0-0"
	switch w.Below(10) {
	case 0:
		definition := "{max-length: 100}"
		if w.p.Value("policy", "ha-mode") != "" {
			definition = w.pick("{ha-mode: all}", "{ha-mode: exactly, ha-params: 2, ha-sync-mode: automatic}")
		}
		do("set-policy", "name", "p", "pattern", `"^t0"`, "definition", definition)
		do("clear-policy", "name", "p")
	case 1:
		do("sync-queue", "queue", queue)
		do("cancel-sync", "queue", queue)
	case 2:
		do("delete-queue", "queue", queue)
		do("declare-queue", "queue", queue)
	case 3:
		do("stop", "selector", node)
		do("forget-node", "node", node)
		do("wipe-and-rejoin", "selector", node)
	case 4:
		do("stop", "selector", node)
		do("force-boot", "node", node)
		do("start", "selector", node)
	case 5:
		do("reset-node", "node", node)
	case 6:
		do("shrink", "queue", queue, "node", node)
		do("grow", "queue", queue, "node", node)
	case 7:
		do("rebalance")
	case 8:
		do("drain-node", "node", node)
		do("revive-node", "node", node)
	default:
		do("close-connections", "node", node)
	}
}
