package workload

import (
	"fmt"
	"slices"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/sim"
)

// Driver runs the applications of a load: it puts each client on a host of its own, drives the
// model's client libraries on schedule and writes the history.
type Driver struct {
	w          *sim.World
	h          *History
	origin     sim.Time // t = 0 in the world's clock; set by StartLoad
	lastAnswer sim.Time // absolute: the last answer or delivery
	lastDue    sim.Time // absolute: when the last delayed message is due; set by EndLoad
	connecting sim.Time // absolute: when StartClients was called
	ended      bool
	finished   bool

	c    models.Cluster
	cfg  *models.Config
	spec *Spec

	producers  []*producer
	backlogs   []*producer
	consumers  []*consumer
	settingsOf map[string]*models.Resolved // of the clients, by name
	offsets    map[sim.MsgID]int64         // see AckedOffset
	final      *FinalSends                 // nil until they begin

	// HeldDown, if set, reports whether a fault still keeps a client from running.
	HeldDown func(client *sim.Service) bool
	// OnFailedSend, if set, is called when a send is rejected, times out or gets a weak status. It must change nothing.
	OnFailedSend func(id sim.MsgID)
}

// NewDriver installs the clients of a load. Nothing runs before the Start methods are called.
func NewDriver(w *sim.World, c models.Cluster, cfg *models.Config, spec *Spec) *Driver {
	d := &Driver{w: w, c: c, cfg: cfg, spec: spec, settingsOf: map[string]*models.Resolved{}, offsets: map[sim.MsgID]int64{}}
	pacer, paced := c.(models.Pacer)
	groups := map[string]int{}
	var streams []StreamInfo
	var producers []ProducerInfo
	var consumers []ConsumerInfo
	var groupInfos []GroupInfo
	byName := map[string]int{}
	for i := range cfg.Streams {
		byName[cfg.Streams[i].Name] = i
	}
	for i := range cfg.Streams {
		s := &cfg.Streams[i]
		info := StreamInfo{Name: s.Name, MessageSize: s.MessageSize}
		partitions := c.Partitions(i)
		if s.Added > 0 { // RocketMQ has the queues of a stream, and the added ones, on each broker group
			info.Added = partitions / s.Partitions * s.Added
		}
		for p := range partitions + info.Added {
			info.Partitions = append(info.Partitions, c.PartitionName(i, int32(p)))
		}
		streams = append(streams, info)
		for g := range s.Producers {
			for k := range s.Producers[g].Count {
				p := d.addProducer(i, &s.Producers[g], k, byName)
				info := ProducerInfo{Name: p.spec.Name, Stream: i, Each: p.each(), Keyed: s.Producers[g].Keys > 0, Serial: p.most == 1, Unconfirmed: Unconfirmed(p.spec.OneWay, p.spec.Set)}
				info.Poisson = p.group.Arrivals == models.Poisson
				if s.Added > 0 {
					info.MovingKeys = p.group.Keys
				}
				if r, ok := c.(models.Router); ok {
					info.Reaches = r.Reaches(p.spec)
				}
				if paced {
					info.Delay = pacer.SendDelay(p.spec)
				}
				producers = append(producers, info)
			}
		}
		for g := range s.Consumers {
			cg := &s.Consumers[g]
			name, fresh := cg.Group, false
			if name == "new" {
				name, fresh = fmt.Sprintf("new-%d", len(groupInfos)), true
			}
			for range cg.Count {
				x := d.addConsumer(i, cg, name)
				info := GroupInfo{Name: name, Fresh: fresh}
				if b, ok := c.(models.Broadcaster); ok && b.Broadcasts(x.spec) {
					info = GroupInfo{Name: x.spec.Name, Fresh: true, Of: name}
				}
				if _, ok := groups[info.Name]; !ok {
					groups[info.Name] = len(groupInfos)
					groupInfos = append(groupInfos, info)
				}
				start := cg.Start
				if cg.Drain {
					start = spec.Duration
				}
				member := ConsumerInfo{Name: x.spec.Name, Stream: i, Group: groups[info.Name], Start: start, Process: cg.Process, Threads: x.threads}
				if cg.Orderly { // one for each queue
					member.Threads = min(x.threads, len(streams[i].Partitions))
				}
				if info.Of == "" {
					member.Retries = retries(x.spec)
				}
				if paced {
					member.Delay = pacer.DeliveryDelay(x.spec)
				}
				consumers = append(consumers, member)
			}
		}
	}
	for i := range cfg.Streams {
		if n := cfg.Streams[i].Backlog; n > 0 {
			p := d.addBacklog(i, n)
			producers = append(producers, ProducerInfo{Name: p.spec.Name, Stream: i})
		}
	}
	d.h = NewHistory(streams, producers, groupInfos, consumers, c.Statuses())
	var expected []int
	for _, p := range slices.Concat(d.producers, d.backlogs) {
		expected, d.settingsOf[p.spec.Name] = append(expected, p.expected()), p.spec.Set
		if c, ok := c.(models.Deferrer); ok {
			d.h.Producers[p.index].Deferral = c.Deferral(p.spec)
		}
	}
	for _, x := range d.consumers {
		d.settingsOf[x.spec.Name] = x.spec.Set
	}
	d.h.Reserve(expected)
	return d
}

// History is the record that the driver writes. Its times are absolute until StartLoad.
func (d *Driver) History() *History { return d.h }

func (d *Driver) now() sim.Time { return d.w.Now() - d.origin }

// SettingsOf are those of a client; nil if there is none of that name.
func (d *Driver) SettingsOf(client string) *models.Resolved { return d.settingsOf[client] }

// clientCores is the number of cores of a client's host.
const clientCores = 8

// clientGrace is how long a stopped client may take to shut down, as a pod may in Kubernetes.
const clientGrace = 30 * sim.Second

func (d *Driver) install(name, zone string, idleTimeout sim.Time, mk func() sim.Program, onBoot func(*sim.Proc)) *sim.Service {
	host := d.w.AddHost(name, sim.HostSpec{Cores: clientCores, CPU: d.cfg.Host.CPU, NIC: d.cfg.ClientNIC, CPUSpeed: d.cfg.Host.CPUSpeed})
	host.Zone, host.IdleTimeout = zone, idleTimeout
	svc := host.Install(models.ClientService, sim.Range{}, mk)
	svc.OnBoot, svc.Grace = onBoot, clientGrace
	return svc
}

// settings are those of one client: the system's with what its stream and its group write over them.
func (d *Driver) settings(stream int, section models.Section, over models.Settings) *models.Resolved {
	if d.cfg.Set == nil {
		return nil // a model without a table: only tests have one
	}
	return d.cfg.Set.ForStream(&d.cfg.Streams[stream]).With(section, over)
}

// StartBacklogs sends the backlogs; BacklogStatus says when every message of them is acked.
func (d *Driver) StartBacklogs() {
	for _, p := range d.backlogs {
		p.svc.Start()
	}
}

// BacklogStatus says whether every backlog is sent and acked; if not, why.
func (d *Driver) BacklogStatus() (bool, i18n.Text) {
	for _, p := range d.backlogs {
		if int64(p.acked) < p.limit {
			return false, i18n.Textf("%s: %d of %d backlog messages are acknowledged", p.spec.Name, p.acked, p.limit)
		}
	}
	for _, p := range d.backlogs {
		p.svc.Kill()
	}
	return true, i18n.Text{}
}

// StartClients connects producers and the consumers that run from the start.
func (d *Driver) StartClients() {
	d.connecting = d.w.Now()
	for _, x := range d.consumers {
		if !x.group.Drain && x.group.Start <= 0 {
			x.svc.Start()
		}
	}
	for _, p := range d.producers {
		p.svc.Start()
	}
}

// ClientStatus says whether producers have metadata and consumers their assignment; if not, who lacks it.
func (d *Driver) ClientStatus() (bool, i18n.Text) {
	for _, p := range d.producers {
		if p.client == nil || !p.client.Ready() {
			return false, i18n.Textf("%s is not connected", p.spec.Name)
		}
	}
	for _, x := range d.consumers {
		if !x.group.Drain && x.group.Start <= 0 && (x.client == nil || !x.client.Ready()) && !d.isHeldUpByBacklog(x) {
			return false, i18n.Textf("%s has no partitions assigned", x.spec.Name)
		}
	}
	return true, i18n.Text{}
}

// firstRebalance is more than any broker's group needs to assign its partitions, if no member is busy.
const firstRebalance = sim.Minute

// isHeldUpByBacklog reports whether the first rebalance of a consumer's group is overdue while a member processes messages.
// A Kafka consumer gives up partitions only in its next poll, which can be later than the setup may last.
func (d *Driver) isHeldUpByBacklog(x *consumer) bool {
	return d.w.Now()-d.connecting >= firstRebalance && slices.ContainsFunc(d.consumers, func(member *consumer) bool {
		return d.h.Consumers[member.index].Group == d.h.Consumers[x.index].Group && member.head < len(member.queue)
	})
}

// StartClock makes this moment t = 0 and leaves the world as it is.
func (d *Driver) StartClock() {
	d.origin = d.w.Now()
	d.h.shift(-d.origin)
	d.lastAnswer = d.origin
}

// StartLoad makes this moment t = 0, lets the world and the servers' restarts vary with the seed, and begins the schedules.
func (d *Driver) StartLoad() {
	d.StartClock()
	d.w.Vary()
	d.cfg.VaryRestarts(d.w)
	for _, p := range d.producers {
		p.begin()
	}
	for _, x := range d.consumers {
		if !x.group.Drain && x.group.Start > 0 {
			x.svc.Host.After(x.group.Start, x.svc.Start)
		}
	}
}

// EndLoad stops new sends; what fell due and never began is not attempted. Consumers with
// start: drain begin, and so do dead ones unless a permanent fault holds them down.
func (d *Driver) EndLoad() {
	d.ended = true
	for i := range d.h.Producers {
		d.lastDue = max(d.lastDue, d.w.Now()+d.h.Producers[i].Deferral)
	}
	d.lastAnswer = d.w.Now()
	for _, p := range d.producers {
		p.end()
	}
	for _, x := range d.consumers {
		if !x.svc.Running() && x.svc.Host.Up && (d.HeldDown == nil || !d.HeldDown(x.svc)) {
			x.svc.Start()
		}
	}
}

// Drained says whether nothing is left to wait for: no send is open and every acked message was
// received by those it is owed to.
func (d *Driver) Drained() bool { return d.h.Open() == 0 && d.h.Unreceived() == 0 }

// Processing reports whether a running consumer has messages in hand. After Drained these can only be duplicates.
func (d *Driver) Processing() bool {
	return slices.ContainsFunc(d.consumers, func(x *consumer) bool {
		return x.head < len(x.queue) && x.svc.Running() && !x.svc.Paused()
	})
}

// LastAnswer is when an application last heard something or, if that is later, when the last delayed message is due,
// in the world's clock.
func (d *Driver) LastAnswer() sim.Time { return max(d.lastAnswer, d.lastDue) }

// Finish closes the record and marks consumers that did not live until the end, or had not come to an end.
func (d *Driver) Finish() {
	for _, p := range d.producers {
		if p.proc != nil && !p.svc.Running() {
			d.h.reborn(p.index) // no process waits for its open sends any more
		}
	}
	for i, x := range d.consumers {
		info := &d.h.Consumers[i]
		info.Gone, info.Orderly, info.CutOff = !x.svc.Running(), x.group.Orderly, x.svc.Host.UsesDropped()
		if info.Gone {
			x.abandon(x.queue[x.head:])
			continue
		}
		for _, m := range x.queue[x.head:] {
			if id, ok := d.w.Arena.BodyID(m.Body); ok && d.final.find(id) == nil {
				info.InHand = append(info.InHand, id)
			}
		}
	}
	d.h.Close(d.now())
	d.finished = true
}

// Audit reads once, after the end, what the system would serve to a fresh reader.
func (d *Driver) Audit() {
	d.c.Serve(func(stream int, partition int32, offset int64, body sim.Ref) {
		id, ok := d.w.Arena.BodyID(body)
		d.h.AuditRead(stream, partition, offset, id, ok)
	})
}

// SetRate changes the schedule of the producers on the given hosts, without hosts of all (operation set-rate). The rate
// is that of all of them together.
func (d *Driver) SetRate(hosts []*sim.Host, rate []models.RateStep) error {
	var hit []*producer
	for _, p := range d.producers {
		if len(hosts) == 0 || slices.Contains(hosts, p.svc.Host) {
			hit = append(hit, p)
		}
	}
	if len(hit) == 0 {
		return i18n.Errorf("no producer is among the selected hosts")
	}
	for i, p := range hit {
		p.share, p.rank = int64(len(hit)), i
		p.setRate(rate)
	}
	return nil
}

// shift moves every time of the record.
func (h *History) shift(by sim.Time) {
	for p := range h.sends {
		for i := range h.sends[p] {
			s := &h.sends[p][i]
			s.Due += by
			if s.Done != Never {
				s.Done += by
			}
		}
	}
	for p := range h.details {
		for i := range h.details[p] {
			h.details[p][i].Begun += by
		}
	}
	for i := range h.Deliveries {
		h.Deliveries[i].At += by
	}
	for i := range h.Failures {
		h.Failures[i].At += by
	}
}

// Replace puts in the record of clients that the driver does not run.
func (d *Driver) Replace(h *History) { d.h = h }

// Unsent is the number of messages that have fallen due and that no library has taken.
func (d *Driver) Unsent() int {
	n := len(d.h.Missed)
	for _, p := range d.producers {
		n += len(p.due) - p.head
	}
	return n
}
