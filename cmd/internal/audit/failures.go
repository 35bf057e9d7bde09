package audit

import (
	"slices"
	"strconv"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/base/sliceutil"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/sim"
)

// The IDs of the failures that are treated specially.
const (
	healthyID     = "start"
	rollingID     = "rolling"
	briefFreezeID = "freezes-briefly"
)

// failure is one thing that can happen to a cluster, or nothing at all.
type failure struct {
	id       string
	text     result.Text
	faults   []fault
	restarts []string // the hosts of a rolling restart
	seconds  int      // when the failure is repaired, or the load of a run without faults ends
	planned  bool     // no host fails unexpectedly, so clients should hardly notice
	inherent bool     // no setting prevents it, so the effects are reported but are no finding
	lossOnly bool     // a safe cluster makes some clients wait, so outages are no finding
	lagging  bool     // see laggingFollowers
	idle     bool     // the load pauses from the burst until the repair
	stays    bool     // producers reconnect to their own node
	zone     bool     // a whole zone or rack fails
	timing   timing
}

// fault is an entry of a scenario's faults.
type fault struct {
	action    string
	targets   []string
	peers     []string // if set, the fault affects only the links between the targets and these hosts
	options   string   // further keys, each after a comma
	delay     int      // seconds after failsAt
	lasts     int      // seconds; 0 for until the repair
	permanent bool
}

func crash(targets ...string) fault  { return fault{action: "kill", targets: targets} }
func freeze(targets ...string) fault { return fault{action: "pause", targets: targets} }

func powerLoss(targets ...string) fault {
	return fault{action: "power-loss", targets: targets, options: ", crash: all"}
}

func partition(targets ...string) fault {
	return fault{action: "partition", targets: targets, options: ", clients: majority"}
}

// newFailure returns a failure that lasts longer than the product's default timeouts.
func (p *plan) newFailure(id string, text result.Text, faults ...fault) failure {
	seconds := failsAt + 155
	if p.Model == kafka {
		seconds = failsAt + 70
	}
	return failure{id: id, text: text, faults: faults, seconds: seconds}
}

// failures returns the healthy run and then the failures of the cluster, the most common first.
func (p *plan) failures() []failure {
	list := []failure{{id: healthyID, text: i18n.T("no failure at all"), seconds: joinsAt + 15, planned: true}}
	var lagging []failure
	for i, host := range p.victims {
		who, suffix := p.nameVictim(host), ""
		if len(p.victims) == 1 {
			who = p.leaderNoun().Text()
		} else if i > 0 {
			suffix = "-" + host
		}
		list, lagging = append(list, p.serverFailures(host, who, suffix)...), append(lagging, p.laggingFollowers(host, who, suffix)...)
	}
	list = slices.Concat(list, p.coordinatorFailures(), p.zoneFailures())
	list = append(list, p.coordinatorMachineFailures(list)...)
	if brokers := p.brokers(); len(brokers) > 1 {
		brokers = brokers[:min(len(brokers), 6)] // further restarts repeat these
		list = append(list, failure{id: rollingID, text: i18n.T("rolling restart"),
			restarts: brokers, seconds: failsAt + 15*len(brokers), planned: true})
	}
	return slices.Concat(list, lagging, p.crashGroup())
}

// crashGroup returns the crash of all members of a DLedger group, after which consumers depend on what a member has recovered
// from its disk. The group is idle for over a minute first, so that its checkpoints cover the log as after a long uptime.
func (p *plan) crashGroup() []failure {
	if !p.usesDLedger() {
		return nil
	}

	all := crash(append(p.slavesOf(p.victims[0]), p.victims[0])...)
	all.delay = 85
	return []failure{{id: "group-dies", text: i18n.T("all brokers of a group crash"), faults: []fault{all},
		seconds: failsAt + all.delay + 2, lossOnly: true, idle: true}}
}

// leaderNoun names the kind of server that leads: "a broker", or "the only broker".
func (p *plan) leaderNoun() i18n.Msg {
	names := [2]i18n.Msg{"a master", "the only master"}
	switch {
	case p.Model == kafka:
		names = [2]i18n.Msg{"a broker", "the only broker"}
	case p.Model == rabbitmq:
		names = [2]i18n.Msg{"a node", "the only node"}
	case p.usesDLedger():
		return "a DLedger leader"
	}
	if len(p.leaders()) == 1 {
		return names[1]
	}
	return names[0]
}

// serverFailures returns the failures of a server and of all that shares its machine.
func (p *plan) serverFailures(host string, who result.Text, suffix string) []failure {
	machine, server := p.machine(host), who
	switch {
	case len(machine) == 1 || (len(machine) == 2 && roleOf(machine[1]) == "controller"): // a combined node
	case len(machine) == len(p.hosts):
		who = i18n.T("the machine with all servers")
	case len(machine) == 2 && !storesMessages(machine[1]):
		who = i18n.Textf("the machine of %s", who)
	default:
		who = i18n.Textf("the machine of %s", abridged(raw(machine)))
	}
	list := []failure{
		p.newFailure("dies"+suffix, i18n.Textf("%s crashes", who), crash(machine...)),
		p.newFailure("freezes"+suffix, i18n.Textf("%s freezes", who), freeze(machine...)),
	}
	if len(machine) < len(p.hosts) {
		list = append(list, p.newFailure("cut-off"+suffix, i18n.Textf("%s is partitioned", who), partition(machine...)))
	}
	if len(machine) < len(p.hosts) && slices.ContainsFunc(p.kinds, func(k kind) bool { return find(k.policy, "ha-mode") != nil }) {
		list = append(list,
			p.splitBrain("split"+suffix, i18n.Textf("%s is partitioned and keeps its clients", who), "partition", machine),
			p.splitBrain("resumes"+suffix, i18n.Textf("%s freezes and keeps its clients", who), "pause", machine))
	}
	wipe := fault{action: "wipe", targets: machine, permanent: p.keepsEmptyMasterDown()}
	free := map[string]string{kafka: ", free: 0B", rocketmq: ", fill: 92%", rabbitmq: ", free: 40MB"}[p.Model]
	full := p.newFailure("disk-full"+suffix, i18n.Textf("%s runs out of disk space", server),
		fault{action: "disk-full", targets: []string{host}, options: free})
	full.inherent = p.Model != kafka
	return append(list,
		p.newFailure("loses-power"+suffix, i18n.Textf("%s loses power", who), powerLoss(machine...)),
		p.newFailure("disk-lost"+suffix, i18n.Textf("%s loses its disk", who), wipe), full)
}

// keepsEmptyMasterDown reports whether a server that has lost its disk is assumed not to return. A RocketMQ master with
// a fixed role would return empty and hide the messages of its slaves, so operators promote a slave instead.
func (p *plan) keepsEmptyMasterDown() bool {
	return p.Model == rocketmq && !p.promotes() && p.count("slaves") > 0
}

// splitBrain returns a partition or a freeze with clients on both sides. Mirrored queues need no majority, so each side can
// have a master. The cluster can stay split under any partition strategy, and the operator then has to restart one side.
func (p *plan) splitBrain(id string, text result.Text, action string, machine []string) failure {
	const lasts, restartsAfter = 130, 20

	f := p.newFailure(id, text, fault{action: action, targets: machine, lasts: lasts},
		fault{action: "kill", targets: machine, delay: lasts + restartsAfter, lasts: 1})
	f.lossOnly, f.stays = true, action == "pause"
	return f
}

// briefFreeze returns a freeze of a leader that just outlasts a failure detector. With a shorter detector it causes a failover,
// and the broker that resumes may still act as the leader.
func (p *plan) briefFreeze(length sim.Time) *failure {
	seconds := int((length + sim.Second - 1) / sim.Second)
	return &failure{id: briefFreezeID, text: i18n.Textf("%s freezes for %d s", p.leaderNoun(), seconds),
		faults: []fault{freeze(p.victims[0])}, seconds: failsAt + seconds, lossOnly: true}
}

// coordinatorFailures returns the failures of the servers that lead no partition.
func (p *plan) coordinatorFailures() (list []failure) {
	add := func(id string, text i18n.Msg, f fault) { list = append(list, p.newFailure(id, text.Text(), f)) }
	// A server fails with its machine, unless that is the machine of a broker that fails anyway.
	withMachine := func(id, host string, name result.Text, freezes bool) {
		machine := p.machine(host)
		if sliceutil.Overlap(p.victims, machine) {
			return
		}
		if len(machine) > 1 {
			name = i18n.Textf("the machine of %s", name)
		}
		list = append(list, p.newFailure(id+"-dies", i18n.Textf("%s crashes", name), crash(machine...)))
		if freezes {
			list = append(list, p.newFailure(id+"-freezes", i18n.Textf("%s freezes", name), freeze(machine...)))
		}
	}
	alone := func(host string) bool { return len(p.machine(host)) == 1 }
	switch {
	case p.topology("coordination") == "zookeeper":
		if p.count("brokers") > 1 {
			add("controller-dies", "the active controller crashes", crash("controller"))
			add("controller-freezes", "the active controller freezes", freeze("controller"))
		}
		// The server with the highest id wins the first election.
		if leader := "zk-" + p.topology("zookeepers"); alone(leader) || p.count("zookeepers") > 2 {
			withMachine("zookeeper", leader, i18n.T("a ZooKeeper server"), true)
		}
		return append(list, p.quorumFailure("zk-1", p.count("zookeepers"), "the only ZooKeeper server", "one of two ZooKeeper servers")...)
	case p.Model == kafka:
		n := p.count("controllers")
		if (n > 0 && alone("controller-1")) || n > 2 || (n == 0 && p.count("brokers") > 1) {
			// The machines are alike, so the broker beside the first controller stands for the one beside the active one.
			targets := append([]string{"controller"}, slices.DeleteFunc(p.machine("controller-1"), func(h string) bool { return !storesMessages(h) })...)
			add("controller-dies", "the active controller crashes", crash(targets...))
			add("controller-freezes", "the active controller freezes", freeze(targets...))
		}
		return append(list, p.quorumFailure("controller-1", n, "the only controller", "one of two controllers")...)
	case p.Model == rocketmq:
		withMachine("namesrv", "namesrv-1", i18n.T("a NameServer"), false)
		seen := map[string]bool{}
		for _, master := range p.victims {
			for _, slave := range p.slavesOf(master) {
				key := master + p.ownSettings(slave)
				switch {
				case seen[key]:
				case len(seen) == 0:
					withMachine("slave", slave, i18n.T("a slave"), true)
				default:
					withMachine("slave-"+slave, slave, i18n.Raw(slave), true)
				}
				seen[key] = true
			}
		}
		if p.topology("mode") == "controller" {
			add("controller-dies", "the active controller crashes", crash("controller"))
			list = append(list, p.quorumFailure("controller-1", p.count("controllers"), "the only controller", "one of two controllers")...)
		}
	}
	return list
}

// coordinatorMachineFailures returns the crash of each machine with several coordinators that no other failure takes down.
func (p *plan) coordinatorMachineFailures(others []failure) (list []failure) {
	for _, host := range p.hosts {
		machine := p.machine(host)
		covers := func(f failure) bool {
			return len(f.faults) > 0 && !f.zone && sliceutil.ContainsAll(f.faults[0].targets, machine)
		}
		if len(slices.DeleteFunc(slices.Clone(machine), storesMessages)) < 2 || slices.ContainsFunc(slices.Concat(others, list), covers) ||
			slices.ContainsFunc(machine, storesMessages) {
			continue
		}
		// Brokers work on without a quorum until one of them fails.
		second := crash(p.victims[0])
		second.delay = 5
		who := i18n.Textf("the machine of %s", abridged(raw(machine)))
		if len(p.brokers()) == 1 || roleOf(host) == "namesrv" {
			list = append(list, p.newFailure("machine-"+host+"-dies", i18n.Textf("%s crashes", who), crash(machine...)))
		} else {
			list = append(list, p.newFailure("machine-"+host+"-then-broker", i18n.Textf("%s crashes, and then a broker crashes", who), crash(machine...), second))
		}
	}
	return list
}

// quorumFailure returns, for a quorum that tolerates no failure, the crash of a member together with that of a broker.
func (p *plan) quorumFailure(host string, members int, only, oneOfTwo i18n.Msg) []failure {
	if members < 1 || members > 2 || len(p.brokers()) == 1 {
		return nil
	}
	who := []i18n.Msg{only, oneOfTwo}[members-1]
	machine := p.machine(host)
	if len(machine) == len(p.hosts) { // see serverFailures
		return nil
	}
	if slices.ContainsFunc(machine, storesMessages) {
		return []failure{p.newFailure("coordinator-dies", i18n.Textf("the host of %s and of a broker crashes", who), crash(machine...))}
	}
	second := crash(p.victims[0])
	second.delay = 5
	return []failure{p.newFailure("coordinator-then-broker", i18n.Textf("%s crashes, and then a broker crashes", who), crash(machine...), second)}
}

// zoneFailures returns the failures of whole zones and racks.
func (p *plan) zoneFailures() (list []failure) {
	zones := p.zones()
	for _, i := range p.distinctZones() {
		g := zones[i]
		id := "rack-" + strconv.Itoa(i+1)
		f := p.newFailure(id, i18n.Textf("%s loses power", zoneName(g)), powerLoss(g.Hosts...))
		f.zone = true
		f.inherent = p.allBrokersIn(g.Hosts)
		list = append(list, f)
		if !f.inherent {
			f.id, f.text, f.faults = id+"-cut-off", i18n.Textf("%s is partitioned", zoneName(g)), []fault{partition(g.Hosts...)}
			list = append(list, f)
		}
	}
	return list
}

// like returns the plan's version of a failure of another plan, whose hosts may have other names.
func (p *plan) like(f *failure) *failure {
	list := p.failures()
	if i := slices.IndexFunc(list, func(o failure) bool { return o.id == f.id }); i >= 0 {
		return &list[i]
	}
	// A fix has removed the failure. What is left of it are the hosts that still exist and still fail together.
	rest := *f
	rest.faults = nil
	for _, x := range f.faults {
		x.targets = slices.DeleteFunc(slices.Clone(x.targets), func(host string) bool { return host != "controller" && !slices.Contains(p.hosts, host) })
		if p.separated && f.takesSeveral() {
			x.targets = x.targets[:min(1, len(x.targets))]
		}
		if len(x.targets) > 0 {
			rest.faults = append(rest.faults, x)
		}
	}
	return &rest
}

// takesSeveral reports whether a machine with several servers fails. A broker and a controller count as one, a combined node.
func (f *failure) takesSeveral() bool {
	if f.zone || f.idle || len(f.faults) == 0 {
		return false
	}
	targets := f.faults[0].targets
	others := len(slices.DeleteFunc(slices.Clone(targets), func(host string) bool { return roleOf(host) == "controller" }))
	return others > 1 || len(targets)-others > 1
}

// condition completes a sentence about the failure's effect: "if a broker crashes".
func (f *failure) condition() result.Text {
	switch f.id {
	case healthyID:
		return i18n.T("even without a failure")
	case rollingID:
		return i18n.T("in a rolling restart")
	}
	return i18n.Textf("if %s", f.text)
}

func (f *failure) losesDisk() bool { return len(f.faults) > 0 && f.faults[0].action == "wipe" }

// longOutage is the downtime, in seconds, beyond which an unplanned failure is a finding.
var longOutage = result.Int(60)

// intolerable reports whether an effect of the failure is a problem: any loss or objection, or an outage that lasts until the
// host is back or for more than a minute; for more than ten seconds if nothing fails unexpectedly.
func (f *failure) intolerable(s symptom, x impact) bool {
	limit := longOutage
	switch {
	case f.inherent || (f.lossOnly && s.isOutage()):
		return false
	case !s.isOutage():
		limit = 0
	case f.planned:
		limit = result.Int(10)
	}
	return x.size.Cmp(limit) > 0
}
