package timeline

import (
	"slices"
	"strings"

	"github.com/mqsim/mqsim/faults"
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/base/sliceutil"
	"github.com/mqsim/mqsim/internal/explain/runview"
)

// FaultStart describes the start of a fault, with its measure and direction. It reads only the hosts of the run.
func FaultStart(run *runview.Run, f *faults.Window) i18n.Text {
	return i18n.Typeset((&builder{run: run}).faultStart(f, names(f.Hosts)))
}

// Origin describes some occurrences of one fault or operation as one event.
func Origin(run *runview.Run, occurrences []faults.Window) i18n.Text {
	f := occurrences[0]
	position := func(name string) int {
		return slices.IndexFunc(run.Hosts, func(h runview.Host) bool { return h.Name == name })
	}
	if len(f.Sides) == 0 {
		f.Hosts = nil
		for _, o := range occurrences {
			f.Hosts = sliceutil.AppendNew(f.Hosts, o.Hosts...)
		}
		slices.SortStableFunc(f.Hosts, func(a, b string) int { return position(a) - position(b) })
	}
	if f.Operation {
		return i18n.Typeset(Operation(run.Model, &f))
	}
	return FaultStart(run, &f)
}

func (b *builder) faultStart(f *faults.Window, who i18n.Text) i18n.Text {
	s, n := f.Spec, len(f.Hosts)
	if s == nil {
		s = &faults.Spec{}
	}
	if len(f.Sides) > 0 {
		return annotate(b.networkFault(f, s, who), portOf(s))
	}
	who = inZone(who, s)
	if process := processOf(f); process != "" {
		who, n = i18n.Textf("the %s process on %s", process, who), 1
	}
	switch f.Action {
	case "kill":
		return i18n.Pluralf(n, "%s is killed", "%s are killed", who)
	case "client-crash":
		return i18n.Pluralf(n, "%s crashes", "%s crash", who)
	case "stop":
		return i18n.Pluralf(n, "%s is shut down gracefully", "%s are shut down gracefully", who)
	case "pause":
		return i18n.Pluralf(n, "%s freezes", "%s freeze", who)
	case "power-loss":
		return i18n.Pluralf(n, "%s loses power", "%s lose power", who)
	case "wipe":
		return i18n.Pluralf(n, "%s goes down and loses its disk", "%s go down and lose their disks", who)
	case "memory":
		return i18n.Textf("an extra %s of the memory of %s is in use", percent(s.Fill), who)
	case "cpu":
		return i18n.Textf("CPU work on %s takes %s times as long", who, decimal(s.Factor, 1000))
	case "clock-jump":
		if s.By < 0 {
			return i18n.Textf("the clock of %s jumps back by %s", who, exact(-s.By))
		}
		return i18n.Textf("the clock of %s jumps forward by %s", who, exact(s.By))
	case "clock-drift":
		if s.PPM < 0 {
			return i18n.Textf("the clock of %s starts to run %s slow", who, percent(-s.PPM))
		}
		return i18n.Textf("the clock of %s starts to run %s fast", who, percent(s.PPM))
	}
	if text := diskFault(f.Action, s, who); !text.IsZero() {
		return annotate(text, diskScope(s)...)
	}
	return i18n.Textf("fault %s occurs on %s", f.Action, who)
}

// inZone adds the zone to the hosts of a fault that selects one.
func inZone(who i18n.Text, s *faults.Spec) i18n.Text {
	if zone := s.Selector.Zone(); zone != "" {
		return i18n.Textf("%s in zone %s", who, zone)
	}
	return who
}

func diskFault(action string, s *faults.Spec, who i18n.Text) i18n.Text {
	switch action {
	case "disk-slow":
		var slower, later i18n.Text
		if s.Factor > 1000 {
			slower = i18n.Textf("takes %s times as long", decimal(s.Factor, 1000))
		}
		if s.Latency > 0 {
			later = i18n.Textf("takes %s longer", exact(s.Latency))
		}
		return i18n.Textf("disk I/O on %s %s", who, i18n.Chain(comma, slower, later))
	case "disk-stall":
		return i18n.Textf("disk I/O on %s stalls", who)
	case "disk-error":
		name := s.Error
		if name == "" {
			name = "EIO"
		}
		if s.PPM > 0 && s.PPM < 1_000_000 {
			return i18n.Textf("%s of the disk I/O on %s fails with %s", percent(s.PPM), who, name)
		}
		return i18n.Textf("disk I/O on %s fails with %s", who, name)
	case "disk-full":
		switch {
		case s.Fill >= 0 && s.Fill < 1_000_000:
			return i18n.Textf("the disk of %s fills to %s", who, percent(s.Fill))
		case s.Fill < 0 && s.Free > 0:
			return i18n.Textf("the disk of %s fills up until only %s is free", who, size(s.Free))
		}
		return i18n.Textf("the disk of %s fills up completely", who)
	case "disk-lie":
		return i18n.Textf("fsync on %s starts to report success without flushing", who)
	case "disk-corrupt":
		switch s.What {
		case "truncate":
			return i18n.Textf("files on %s are truncated", who)
		case "delete":
			return i18n.Textf("files on %s are deleted", who)
		case "zero":
			return i18n.Textf("data on the disk of %s is overwritten with zeros", who)
		}
		return i18n.Textf("bits flip on the disk of %s", who)
	}
	return i18n.Text{}
}

// diskScope says which disk, calls and files a disk fault is limited to.
func diskScope(s *faults.Spec) (notes []i18n.Text) {
	if s.Disk >= 0 {
		notes = append(notes, i18n.Textf("disk %d", s.Disk))
	}
	if n := len(s.Ops); n > 0 && n < 3 {
		notes = append(notes, i18n.Textf("%s calls only", i18n.Names(s.Ops)))
	}
	if s.Path != "" && s.Path != "*" {
		notes = append(notes, i18n.Textf("files %s", s.Path))
	}
	return notes
}

func portOf(s *faults.Spec) i18n.Text {
	switch s.Port {
	case "client":
		return i18n.T("client traffic only")
	case "replication":
		return i18n.T("replication traffic only")
	case "coordination":
		return i18n.T("coordination traffic only")
	case "metadata":
		return i18n.T("metadata traffic only")
	}
	return i18n.Text{}
}

func (b *builder) networkFault(f *faults.Window, s *faults.Spec, who i18n.Text) i18n.Text {
	first, second := f.Sides[0][0], f.Sides[0][1]
	if len(first) != 1 || len(f.Hosts) != 1 {
		who = b.side(first, f)
	}
	who = inZone(who, s)
	others, listed := b.otherSide(first, second, f)
	path := i18n.Textf("between %s and %s", who, others)
	if len(first) > 1 || listed {
		path = i18n.Textf("between %s on one side and %s on the other", who, others)
	}
	oneWay := s.Direction == "to" || s.Direction == "from"
	if oneWay {
		from, to := who, others
		if s.Direction == "to" {
			from, to = to, from
		}
		path = i18n.Textf("from %s to %s", from, to)
	}
	switch {
	case f.Action == "delay" && s.Jitter > 0:
		return i18n.Textf("packets %s are delayed by %s, with %s of jitter", path, exact(s.Latency), exact(s.Jitter))
	case f.Action == "delay":
		return i18n.Textf("packets %s are delayed by %s", path, exact(s.Latency))
	case f.Action == "loss":
		return i18n.Textf("%s of the packets %s are dropped", percent(s.PPM), path)
	case f.Action == "bandwidth":
		return i18n.Textf("bandwidth %s is limited to %s/s", path, size(s.Rate))
	case f.Action == "reset" && f.To == f.From:
		return i18n.Textf("connections %s are reset", path)
	case s.Shape == "ring":
		return i18n.Textf("network partition: %s form a ring, in which each node can reach only its two neighbours", names(f.Hosts))
	case len(f.Sides) > 1:
		return i18n.Textf("a network partition splits the hosts into %s", groupsOf(f.Sides))
	case f.Action == "reset" || s.Style == "reset":
		return i18n.Textf("connections %s are reset, and new ones are refused", path)
	case oneWay:
		return i18n.Textf("one-way network partition: packets %s are dropped", path)
	}
	text := i18n.Pluralf(len(first), "network partition: %s is cut off from %s",
		"network partition: %s are cut off from %s", who, others)
	if bridge := sliceutil.Without(b.run.HostsOf(runview.Broker), slices.Concat(first, second)); s.Shape == "bridge" && len(bridge) > 0 {
		return i18n.Textf("%s, but %s reaches both sides", text, names(bridge))
	}
	return text
}

// side names one side of a network fault; a single host with its role.
func (b *builder) side(hosts []string, f *faults.Window) i18n.Text {
	if len(hosts) == 1 && b.terms != nil {
		return b.withRole(hosts[0], f.From)
	}
	return names(hosts)
}

// otherSide names the second side of a network fault, in a few words if it is everyone else. listed
// reports whether the text enumerates several hosts.
func (b *builder) otherSide(first, second []string, f *faults.Window) (text i18n.Text, listed bool) {
	servers := slices.Concat(b.run.HostsOf(runview.Broker), b.run.HostsOf(runview.Coordinator))
	clients := sliceutil.Without(second, servers)
	switch {
	case len(second) <= 2 || len(sliceutil.Without(servers, slices.Concat(first, second))) > 0:
		return b.side(second, f), len(second) > 1
	case len(clients) > 0:
		return i18n.T("all other servers and clients"), false
	case len(sliceutil.Without(first, servers)) == len(first):
		return i18n.T("all servers"), false
	}
	return i18n.T("all other servers"), false
}

// groupsOf lists the groups of which each is cut from every other: [n1] [n2, n3] [n4].
func groupsOf(pairs [][2][]string) string {
	var groups []string
	for _, pair := range pairs {
		for _, side := range pair {
			groups = sliceutil.AppendNew(groups, "["+strings.Join(side, ", ")+"]")
		}
	}
	return strings.Join(groups, " ")
}

// FaultEnd describes the end of a fault, assuming that no other one holds on its hosts. It is empty for a fault that
// cannot end.
func FaultEnd(f *faults.Window) i18n.Text { return endOfFault(f, names(f.Hosts)) }

func endOfFault(f *faults.Window, who i18n.Text) i18n.Text {
	n := len(f.Hosts)
	if process := processOf(f); process != "" {
		who, n = i18n.Textf("the %s process on %s", process, who), 1
	}
	switch f.Action {
	case "kill", "stop", "client-crash":
		return i18n.Pluralf(n, "%s is restarted", "%s are restarted", who)
	case "pause":
		return i18n.Pluralf(n, "%s unfreezes", "%s unfreeze", who)
	case "power-loss":
		return i18n.Textf("power returns to %s", who)
	case "wipe":
		return i18n.Pluralf(n, "%s is powered on with an empty disk", "%s are powered on with empty disks", who)
	case "partition":
		return i18n.T("the network partition heals")
	case "delay":
		return i18n.T("the added network delay is removed")
	case "loss":
		return i18n.T("the packet loss ends")
	case "bandwidth":
		return i18n.T("the bandwidth limit is lifted")
	case "reset":
		return i18n.T("new connections are accepted again")
	case "disk-slow":
		return i18n.Textf("disk I/O on %s returns to normal speed", who)
	case "disk-stall":
		return i18n.Textf("the disk stall on %s ends", who)
	case "disk-error":
		return i18n.Textf("the disk errors on %s end", who)
	case "disk-full":
		return i18n.Textf("disk space on %s is freed", who)
	case "disk-lie":
		return i18n.Textf("fsync on %s flushes data to disk again", who)
	case "memory":
		return i18n.Textf("the memory use of %s returns to normal", who)
	case "cpu":
		return i18n.Textf("the CPU of %s returns to normal speed", who)
	case "clock-jump":
		return i18n.Textf("the clock jump on %s is reversed", who)
	case "clock-drift":
		return i18n.Textf("the clock of %s stops drifting", who)
	}
	return i18n.Text{}
}
