package group

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/cockroachdb/datadriven"

	"github.com/mqsim/mqsim/models/kafka/wire"
	"github.com/mqsim/mqsim/sim"
)

// Transcripts of the consumer protocol: what members say, what the coordinator answers, and what the group looks like.
// A member is its letter; partitions of the only topic are their numbers.
func TestConsumerProtocol(t *testing.T) {
	datadriven.Walk(t, "testdata/consumer", func(t *testing.T, path string) {
		var h *club
		datadriven.RunTest(t, path, func(t *testing.T, d *datadriven.TestData) string {
			if d.Cmd == "group" {
				h = newClub(t, d)
			} else {
				h.command(t, d)
			}
			return h.take()
		})
	})
}

// club is a coordinator with a group and what its members last heard.
type club struct {
	f     *fake
	k     *Coordinator
	epoch map[string]int32
	ids   map[string]string // of members with the classic protocol, by letter
	names map[string]string // the other way round
	out   strings.Builder
}

// group partitions=4 [assignor=range] [fenced-stay-out] [refuses-classic] [empty-starts-afresh] [follows-assignor]
func newClub(t *testing.T, d *datadriven.TestData) *club {
	h := &club{epoch: map[string]int32{}, ids: map[string]string{}, names: map[string]string{}}
	h.f, h.k = newFake()
	h.k.cfg.Consumer = true
	h.f.partitions = map[string]int32{"t0": 4}
	for _, a := range d.CmdArgs {
		switch a.Key {
		case "partitions":
			h.f.partitions["t0"] = int32(number(t, a.Vals[0]))
		case "assignor":
			h.k.cfg.Assignors = []string{a.Vals[0]}
		case "assignment-interval-ms":
			h.k.cfg.AssignmentInterval = sim.Time(number(t, a.Vals[0])) * sim.Millisecond
		case "fenced-stay-out":
			h.k.cfg.FencedStayOut = true
		case "refuses-classic":
			h.k.cfg.RefusesClassic = true
		case "empty-starts-afresh":
			h.k.cfg.EmptyStartsAfresh = true
		case "follows-assignor":
			h.k.cfg.FollowsAssignor = true
		default:
			t.Fatalf("group has no %s", a.Key)
		}
	}
	return h
}

func number(t *testing.T, s string) (n int) {
	if _, err := fmt.Sscan(s, &n); err != nil {
		t.Fatal(err)
	}
	return n
}

func (h *club) take() string {
	s := h.out.String()
	h.out.Reset()
	return s
}

func (h *club) say(format string, args ...any) { fmt.Fprintf(&h.out, format+"\n", args...) }

func (h *club) command(t *testing.T, d *datadriven.TestData) {
	before := len(h.f.replies)
	who := ""
	if len(d.CmdArgs) > 0 {
		who = d.CmdArgs[0].Key
	}
	switch d.Cmd {
	case "join", "beat", "leave": // beat a [owns=(0,1)] [epoch=3] [instance=x] [assignor=range]
		h.k.ConsumerHeartbeat(nil, h.heartbeat(t, d, who))
	case "commit": // commit a [epoch=3] [offset=5]
		h.k.Commit(nil, h.offset(t, d, who))
	case "txn", "marker", "offset", "delete-offset", "delete":
		h.transaction(t, d, who)
	case "policy": // policy upgrade downgrade
		h.k.cfg.Upgrade, h.k.cfg.Downgrade = d.HasArg("upgrade"), d.HasArg("downgrade")
	case "classic-join", "classic-sync", "classic-beat", "classic-leave": // classic-join a [owns=(0,1)] [instance=x]
		h.classic(t, d, who)
	case "run":
		d, err := time.ParseDuration(who)
		if err != nil {
			t.Fatal(err)
		}
		h.f.run(h.k, sim.Time(d))
	case "partitions":
		h.f.partitions["t0"] = int32(number(t, who))
	case "log": // log refuses | takes | waits | replicates
		h.f.refuse, h.f.hold = wire.None, who == "waits"
		if who == "refuses" {
			h.f.refuse = wire.NotEnoughReplicas
		}
		if who == "replicates" {
			for _, done := range h.f.held {
				done(wire.None)
			}
			h.f.held = nil
		}
	case "failover": // another broker reads the log
		if h.f.log != nil {
			h.elect()
			break
		}
		f, k := newFake()
		f.now, f.partitions, k.cfg = h.f.now, h.f.partitions, h.k.cfg
		for _, r := range h.f.stored {
			k.replay(r[0], r[1], nil)
		}
		f.stored = h.f.stored
		if g := k.get("g"); g != nil {
			g.loaded()
		}
		h.f, h.k, before = f, k, 0
	case "show":
		h.show()
	default:
		t.Fatalf("no command %s", d.Cmd)
	}
	for _, r := range h.f.replies[before:] {
		h.heard(r)
	}
}

// offset is the commit of a member, or of somebody whom the group does not know.
func (h *club) offset(t *testing.T, d *datadriven.TestData, who string) *wire.OffsetCommitRequest {
	req := &wire.OffsetCommitRequest{Group: "g", Member: who, Generation: -1, Parts: []wire.CommitPart{{TopicPartition: p0, Offset: 1, LeaderEpoch: -1}}}
	if n, ok := h.epoch[who]; ok {
		req.Generation = n
	}
	if id, ok := h.ids[who]; ok {
		req.Member = id
	}
	for _, a := range d.CmdArgs[1:] {
		switch a.Key {
		case "epoch":
			req.Generation = int32(number(t, a.Vals[0]))
		case "offset":
			req.Parts[0].Offset = int64(number(t, a.Vals[0]))
		}
	}
	return req
}

func (h *club) heartbeat(t *testing.T, d *datadriven.TestData, who string) *wire.ConsumerGroupHeartbeatRequest {
	req := &wire.ConsumerGroupHeartbeatRequest{ReqHeader: wire.ReqHeader{Client: who}, Group: "g", Member: who,
		Epoch: h.epoch[who], RebalanceTimeoutMs: -1}
	switch d.Cmd {
	case "join":
		req.Epoch, req.RebalanceTimeoutMs, req.Topics, req.Owned = wire.JoinEpoch, 60000, []string{"t0"}, []wire.TopicPartition{}
	case "leave":
		req.Epoch = wire.LeaveEpoch
	}
	for _, a := range d.CmdArgs[1:] {
		switch a.Key {
		case "owns":
			req.Owned = []wire.TopicPartition{}
			for _, v := range a.Vals {
				if v != "" {
					req.Owned = append(req.Owned, wire.TopicPartition{Topic: "t0", Partition: int32(number(t, v))})
				}
			}
		case "epoch":
			req.Epoch = int32(number(t, a.Vals[0]))
		case "instance":
			req.Instance = a.Vals[0]
		case "assignor":
			req.Assignor = a.Vals[0]
		default:
			t.Fatalf("%s has no %s", d.Cmd, a.Key)
		}
	}
	return req
}

// classic is what a member with the classic protocol says. One that has no name yet is given one.
func (h *club) classic(t *testing.T, d *datadriven.TestData, who string) {
	instance, owned := "", []wire.TopicPartition(nil)
	for _, a := range d.CmdArgs[1:] {
		switch {
		case a.Key == "instance":
			instance = a.Vals[0]
		case a.Vals[0] != "":
			for _, v := range a.Vals {
				owned = append(owned, wire.TopicPartition{Topic: "t0", Partition: int32(number(t, v))})
			}
		}
	}
	c, id := &sim.Conn{}, h.ids[who]
	switch d.Cmd {
	case "classic-join":
		sub := putString(putInt32(putInt16(nil, 1), 1), "t0")
		sub = append(putInt32(sub, -1), writeAssignment(owned)[2:]...)
		req := &wire.JoinGroupRequest{ReqHeader: wire.ReqHeader{Client: who}, Group: "g", Member: id, Instance: instance, SessionTimeoutMs: 45000,
			RebalanceTimeoutMs: 60000, Protocols: []wire.Protocol{{Name: "range", Metadata: sub}}}
		h.k.Join(c, req)
		if r := last[*wire.JoinGroupResponse](t, h.f); r.Err == wire.MemberIDRequired {
			h.f.replies = h.f.replies[:len(h.f.replies)-1]
			h.ids[who], h.names[r.Member], req.Member = r.Member, who, r.Member
			h.k.Join(c, req)
		}
	case "classic-sync": // by the group's leader for everybody: the first gets what owns says
		h.k.Sync(c, &wire.SyncGroupRequest{Group: "g", Member: id, Instance: instance, Generation: h.epoch[who],
			Assignments: []wire.Assignment{{Member: id, Data: writeAssignment(owned)}}})
	case "classic-beat":
		h.k.Heartbeat(c, &wire.HeartbeatRequest{Group: "g", Member: id, Instance: instance, Generation: h.epoch[who]})
	case "classic-leave":
		h.k.Leave(c, &wire.LeaveGroupRequest{Group: "g", Member: id})
	}
}

// name is the letter of a member.
func (h *club) name(id string) string {
	if who, ok := h.names[id]; ok {
		return who
	}
	return id
}

func (h *club) heard(r wire.Response) {
	switch r := r.(type) {
	case *wire.SyncGroupResponse:
		if r.Err != wire.None {
			h.say("%s", r.Err)
			return
		}
		h.say("may read %s", numbers(readAssignment(r.Data)))
	case *wire.HeartbeatResponse:
		h.say("%s", r.Err)
	case *wire.LeaveGroupResponse:
		h.say("%s", r.Err)
	case *wire.ConsumerGroupHeartbeatResponse:
		switch {
		case r.Err != wire.None:
			h.say("%s", r.Err)
			return
		case r.Epoch < 0:
			delete(h.epoch, r.Member)
			h.say("%s: good-bye", r.Member)
			return
		}
		h.epoch[r.Member] = r.Epoch
		text := ""
		if r.Assigned != nil {
			text = ", may read " + numbers(r.Assigned)
		}
		h.say("%s: epoch %d%s", r.Member, r.Epoch, text)
	case *wire.OffsetCommitResponse:
		h.say("%s", r.Parts[0].Err)
	case *wire.OffsetDeleteResponse:
		h.say("%s", cmp.Or(r.Err, r.Parts[0].Err))
	case *wire.DeleteGroupResponse:
		h.say("%s", r.Err)
	case *wire.JoinGroupResponse:
		if r.Err != wire.None {
			h.say("%s", r.Err)
			return
		}
		h.epoch[h.name(r.Member)] = r.Generation
		h.say("%s: generation %d", h.name(r.Member), r.Generation)
	}
}

func numbers(list []wire.TopicPartition) string {
	out := []int32{}
	for _, tp := range list {
		out = append(out, tp.Partition)
	}
	return fmt.Sprint(out)
}

func (h *club) show() {
	g := h.k.get("g")
	if g == nil || g.consumer == nil {
		h.say("no group with the consumer protocol")
		if g != nil {
			h.say("classic group of %d, generation %d, state %d", len(g.members), g.generation, g.state)
		}
		return
	}
	c := g.consumer
	h.say("group epoch %d, target of epoch %d, settled %v", c.epoch, c.target, c.settled())
	for i := range c.members {
		m := &c.members[i]
		text := ""
		if len(m.revoking) > 0 {
			text = ", has to give up " + numbers(m.revoking)
		}
		if m.classic != nil {
			text += ", classic"
		}
		h.say("  %s epoch %d reads %s of %s%s", h.name(m.id), m.epoch, numbers(m.assigned), numbers(m.target), text)
	}
}

// A partition never has two owners in one epoch, whatever the members do and however often the coordinator changes;
// when everybody behaves, each partition has one in the end.
func TestPropertyOneOwner(t *testing.T) {
	for seed := range uint64(100) {
		h := newClub(t, &datadriven.TestData{})
		w := &walk{t: t, h: h, rnd: sim.NewRand(seed, "walk"), owner: map[string]string{}}
		h.f.partitions["t0"] = int32(w.rnd.Below(9) + 1)
		for range 200 {
			w.step()
		}
		w.finish()
		if t.Failed() {
			t.Fatalf("seed %d", seed)
		}
	}
}

// actor is a member as its client is: it knows what it was told, gives up what it has to, and then says so.
type actor struct {
	name  string
	epoch int32
	owns  []wire.TopicPartition
	tell  bool // it owns something else than the coordinator knows
	lost  bool // the last answer did not arrive, so that everything is said again
}

type walk struct {
	t      *testing.T
	h      *club
	rnd    *sim.Rand
	actors []*actor
	next   int
	owner  map[string]string // of a partition in an epoch
}

func (w *walk) step() {
	h := w.h
	n := w.rnd.Below(100)
	switch {
	case len(w.actors) == 0 || n < 6 && len(w.actors) < 6:
		w.next++
		w.actors = append(w.actors, &actor{name: fmt.Sprintf("m%d", w.next)})
	case n < 9: // it dies
		i := int(w.rnd.Below(uint64(len(w.actors))))
		w.actors = slices.Delete(w.actors, i, i+1)
	case n < 12: // it leaves
		i := int(w.rnd.Below(uint64(len(w.actors))))
		h.k.ConsumerHeartbeat(nil, &wire.ConsumerGroupHeartbeatRequest{Group: "g", Member: w.actors[i].name, Epoch: wire.LeaveEpoch})
		w.actors = slices.Delete(w.actors, i, i+1)
	case n < 15:
		h.command(w.t, &datadriven.TestData{Cmd: "failover"})
	case n < 17:
		h.f.refuse = wire.NotEnoughReplicas - h.f.refuse
	case n < 30:
		h.f.run(h.k, w.rnd.Range(0, 20*sim.Second))
	default:
		w.beat(w.actors[w.rnd.Below(uint64(len(w.actors)))], w.rnd.Below(10) == 0)
	}
	w.check()
}

func (w *walk) beat(a *actor, lose bool) {
	req := &wire.ConsumerGroupHeartbeatRequest{Group: "g", Member: a.name, Epoch: a.epoch, RebalanceTimeoutMs: -1}
	if a.epoch == 0 || a.lost {
		req.RebalanceTimeoutMs, req.Topics = 30000, []string{"t0"}
	}
	if a.epoch == 0 || a.lost || a.tell {
		req.Owned = append([]wire.TopicPartition{}, a.owns...)
	}
	w.h.k.ConsumerHeartbeat(nil, req)
	r := last[*wire.ConsumerGroupHeartbeatResponse](w.t, w.h.f)
	if lose || r.Err == wire.CoordinatorNotAvailable {
		a.lost = true
		return
	}
	a.lost, a.tell = false, false
	switch {
	case r.Err != wire.None:
		a.epoch, a.owns = 0, nil
	case r.Assigned != nil:
		a.tell = !slices.Equal(a.owns, r.Assigned)
		a.owns, a.epoch = r.Assigned, r.Epoch
	default:
		a.epoch = r.Epoch
	}
}

// check looks at the group as the coordinator sees it, and at what its members believe: nobody who is still a member
// reads what the coordinator has given to somebody else.
func (w *walk) check() {
	g := w.h.k.get("g")
	if g == nil || g.consumer == nil {
		return
	}
	held := map[wire.TopicPartition]string{}
	for i := range g.consumer.members {
		m := &g.consumer.members[i]
		for _, tp := range append(slices.Clone(m.assigned), m.revoking...) {
			at := fmt.Sprintf("%d/%d", tp.Partition, m.epoch)
			if o := w.owner[at]; o != "" && o != m.id {
				w.t.Errorf("partition %d belongs to %s and %s in epoch %d", tp.Partition, o, m.id, m.epoch)
			}
			if o := held[tp]; o != "" {
				w.t.Errorf("partition %d belongs to %s and %s", tp.Partition, o, m.id)
			}
			w.owner[at], held[tp] = m.id, m.id
		}
	}
	for _, a := range w.actors {
		for _, tp := range a.owns {
			if g.consumer.member(a.name) != nil && held[tp] != a.name {
				w.t.Errorf("%s reads partition %d, which belongs to %q", a.name, tp.Partition, held[tp])
			}
		}
	}
}

func (w *walk) finish() {
	w.h.f.refuse = wire.None
	if len(w.actors) == 0 {
		w.actors = append(w.actors, &actor{name: "late"})
	}
	for range 40 {
		for _, a := range w.actors {
			w.beat(a, false)
			w.check()
		}
		w.h.f.run(w.h.k, 5*sim.Second)
	}
	if c := w.h.k.get("g").consumer; !c.settled() || len(c.members) != len(w.actors) {
		w.t.Errorf("not settled: %+v", c)
	}
	owners := 0
	for _, a := range w.actors {
		owners += len(a.owns)
	}
	if want := int(w.h.f.partitions["t0"]); owners != want {
		w.t.Errorf("%d of %d partitions have an owner", owners, want)
	}
}
