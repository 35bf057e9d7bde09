package tables

import (
	"fmt"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/models/rabbitmq/wire"
)

// These tests follow rabbit_mirror_queue_misc (remove_from_queue, store_updated_slaves, update_recoverable), rabbit_mirror_queue_slave:init_it,
// rabbit_amqqueue (on_node_down, forget_node_for_queue) and rabbit_db_queue:delete_transient of RabbitMQ 3.13.

// on is the process of a queue on a node.
func on(node uint16) wire.Pid { return wire.NewPid(node, 1, 1) }

func pids(nodes ...uint16) (out []wire.Pid) {
	for _, node := range nodes {
		out = append(out, on(node))
	}
	return out
}

// living are the processes that may be alive. A new member of a ring goes to the right of the first.
type living []wire.Pid

func (l living) Alive(pid wire.Pid) bool { return slices.Contains(l, pid) }
func (living) Pick(int) int              { return 0 }

// mirrored has the queue "q" with its master on node 0 and mirrors on nodes 1 and 2, of which the second is synchronised.
func mirrored(p Policy, edit func(*Record)) *Tables {
	p.Name, p.Pattern = "ha", ".*"
	t := &Tables{compiled: map[string]*pattern{}}
	t.Reset()
	t.Running = []uint16{0, 1, 2, 3}
	t.Apply(&Change{Op: SetPolicy, Pol: p}, nil, &Commit{})
	r := &Record{Name: "q", Durable: true, Routed: true, Master: on(0), Mirrors: pids(1, 2), Sync: pids(2), Ring: pids(0, 1, 2)}
	if edit != nil {
		edit(r)
	}
	t.Put(r)
	return t
}

func (t *Tables) run(x Change, alive ...wire.Pid) bool {
	x.Name = "q"
	return t.Apply(&x, living(alive), &Commit{})
}

// layout gives the nodes of the master, the mirrors, the synchronised mirrors and the ring, and the ring's view.
func (t *Tables) layout() string {
	r := t.Get("q")
	if r == nil {
		return "gone"
	}
	nodes := func(list []wire.Pid) (text string) {
		for _, pid := range list {
			text += fmt.Sprint(pid.Node())
		}
		return text
	}
	return fmt.Sprintf("%d/%s/%s/%s v%d", r.Master.Node(), nodes(r.Mirrors), nodes(r.Sync), nodes(r.Ring), r.View)
}

func TestChangesOfAMirroredQueue(t *testing.T) {
	const refused = ""
	for name, c := range map[string]struct { //mqsim:unordered each on its own
		change Change
		edit   func(*Record)
		want   string
	}{
		"a mirror joins":             {Change{Op: Join, Pid: on(3)}, nil, "0/123/2/0312 v1"},
		"an empty ring":              {Change{Op: Join, Pid: on(3)}, func(r *Record) { r.Ring = nil }, "0/123/2/3 v1"},
		"a second one on a node":     {Change{Op: Join, Pid: wire.NewPid(1, 1, 2)}, nil, refused},
		"one of a stopped queue":     {Change{Op: Join, Pid: on(3)}, func(r *Record) { r.Stopped = true }, refused},
		"one of a waiting queue":     {Change{Op: Join, Pid: on(3)}, func(r *Record) { r.Refused = true }, refused},
		"a mirror has caught up":     {Change{Op: Sync, Pid: on(1), Flag: true}, nil, "0/12/21/012 v0"},
		"a mirror has fallen behind": {Change{Op: Sync, Pid: on(2)}, nil, "0/12//012 v0"},
		"it had caught up before":    {Change{Op: Sync, Pid: on(2), Flag: true}, nil, refused},
		"a stranger has caught up":   {Change{Op: Sync, Pid: on(3), Flag: true}, nil, refused},
		"a mirror leaves":            {Change{Op: Remove, Pid: on(2)}, nil, "0/1//01 v1"},
		"a stranger leaves":          {Change{Op: Remove, Pid: on(3)}, nil, refused},
		"a mirror dies":              {Change{Op: Death, Dead: pids(1)}, nil, "0/2/2/02 v1"},
		"a stranger dies":            {Change{Op: Death, Dead: pids(3)}, nil, refused},
		"the oldest is promoted":     {Change{Op: Death, Dead: pids(0)}, nil, "1/2/2/12 v1"},
		"the oldest that lives":      {Change{Op: Death, Dead: pids(0, 1)}, nil, "2///2 v1"},
		"all die":                    {Change{Op: Death, Dead: pids(0, 1, 2)}, nil, "0/// v1"},
		"no second candidate":        {Change{Op: Death, Dead: pids(0)}, func(r *Record) { r.Refused = true }, "0/12/2/12 v1"},
		"a transfer":                 {Change{Op: Transfer, Pid: on(2)}, nil, "2///2 v1"},
		"one to a lagging mirror":    {Change{Op: Transfer, Pid: on(1)}, nil, refused}, // mqsim's own: RabbitMQ does not check
		"the home recovers":          {Change{Op: Recover, Pid: on(0)}, nil, "0///0 v1"},
		"another node recovers":      {Change{Op: Recover, Pid: on(1)}, nil, refused},
		"a new leader":               {Change{Op: Leader, Pid: on(3)}, nil, "3/12/2/012 v0"},
		"the same leader":            {Change{Op: Leader, Pid: on(0)}, nil, refused},
		"a second declaration":       {Change{Op: Declare, Rec: &Record{Name: "q"}}, nil, refused},
		"a transient queue stops":    {Change{Op: Stopped}, func(r *Record) { r.Durable = false }, "gone"},
		"a mirror's node is gone":    {Change{Op: Forget, Node: 1}, nil, "0/2/2/02 v1"},
		"a quorum queue's node":      {Change{Op: Forget, Node: 1}, func(r *Record) { r.Args.Type = "quorum" }, "0/12/2/012 v0"},
		"the only home is gone":      {Change{Op: Forget}, func(r *Record) { r.Mirrors, r.Sync = nil, nil }, "gone"},
		"a stopped mirror is left":   {Change{Op: Forget}, func(r *Record) { r.Mirrors, r.Sync, r.Recoverable = nil, nil, []uint16{7} }, "7/// v1"},
	} {
		tables := mirrored(Policy{HAMode: HAAll}, c.edit)
		before := tables.layout()
		require.Equal(t, c.want != refused, tables.run(c.change), name)
		if c.want == refused {
			c.want = before
		}
		require.Equal(t, c.want, tables.layout(), name)
	}
	require.False(t, (&Tables{}).run(Change{Op: Delete}))
}

func TestPromotionOfAnUnsynchronisedMirrorIsLossyOrRefused(t *testing.T) {
	for dead, lossy := range map[int]bool{1: true, 2: false} { //mqsim:unordered each on its own
		tables := mirrored(Policy{HAMode: HAAll}, nil)
		tables.run(Change{Op: Death, Dead: pids(0, 1)[:dead]})
		require.Equal(t, lossy, tables.Get("q").Lossy)
	}
	tables := mirrored(Policy{HAMode: HAAll, OnFailure: WhenSynced}, func(r *Record) { r.Sync = nil })
	tables.run(Change{Op: Death, Dead: pids(0)})
	require.Equal(t, "0/2//12 v1", tables.layout())
	require.True(t, tables.Get("q").Refused)
}

func TestOnlyANodeThatStopsWithItsMirrorStaysRecoverable(t *testing.T) {
	for _, c := range []struct {
		change Change
		want   []uint16
	}{
		{Change{Op: Remove, Pid: on(1), Flag: true}, []uint16{1, 2, 7}},            // node 1 stops; 3 runs without a mirror, and 7 is down
		{Change{Op: Remove, Pid: on(1)}, []uint16{2, 7}},                           // the mirror leaves a node that keeps running
		{Change{Op: Death, Dead: pids(1), Pid: on(1), Flag: true}, []uint16{2, 7}}, // it dies on a node that keeps running
	} {
		tables := mirrored(Policy{HAMode: HAAll}, func(r *Record) { r.Recoverable = []uint16{1, 2, 3, 7} })
		tables.run(c.change)
		require.ElementsMatch(t, c.want, tables.Get("q").Recoverable)
	}
}

func TestQueueWithoutItsHomeIsDeletedUnroutedOrKept(t *testing.T) {
	plain := func(edit func(*Record)) func(*Record) {
		return func(r *Record) {
			r.Mirrors = nil
			edit(r)
		}
	}
	durable, transient := plain(func(*Record) {}), plain(func(r *Record) { r.Durable = false })
	for name, c := range map[string]struct { //mqsim:unordered each on its own
		edit       func(*Record)
		policy     string
		dropAndAck bool
		change     Change
		alive      []wire.Pid
		want       string
	}{
		"transient":           {transient, HANone, false, Change{Op: NodeDown}, nil, "gone"},
		"of another node":     {transient, HANone, false, Change{Op: NodeDown, Node: 1}, nil, "routed"},
		"back already":        {transient, HANone, false, Change{Op: NodeDown}, pids(0), "routed"},
		"with a policy":       {transient, HAAll, false, Change{Op: NodeDown}, nil, "routed"},
		"with mirrors":        {func(r *Record) { r.Durable = false }, HANone, false, Change{Op: NodeDown}, nil, "routed"},
		"a quorum queue":      {plain(func(r *Record) { r.Args.Type = "quorum" }), HANone, true, Change{Op: NodeDown}, nil, "routed"},
		"durable":             {durable, HANone, false, Change{Op: NodeDown}, nil, "routed"},
		"durable before 3.11": {durable, HANone, true, Change{Op: NodeDown}, nil, "unrouted"},
		"stopped":             {durable, HANone, false, Change{Op: Stopped}, nil, "routed"},
		"stopped before 3.11": {durable, HANone, true, Change{Op: Stopped}, nil, "unrouted"},
		"stopped, mirrored":   {durable, HAAll, true, Change{Op: Stopped}, nil, "routed"},
	} {
		tables := mirrored(Policy{HAMode: c.policy}, c.edit)
		tables.rules.DropAndAck = c.dropAndAck
		tables.run(c.change, c.alive...)
		got := "gone"
		if r := tables.Get("q"); r != nil {
			got = map[bool]string{true: "routed", false: "unrouted"}[r.Routed]
		}
		require.Equal(t, c.want, got, name)
	}
}

func TestQueuesOfALostNodeGoTenAtATime(t *testing.T) {
	tables := &Tables{rules: Rules{DropAndAck: true}}
	tables.Reset()
	for i := range 11 {
		tables.Put(&Record{Name: fmt.Sprint(i), Durable: true, Routed: true, Master: on(0)})
	}
	for _, want := range []int{10, 1, 0} {
		var c Commit
		require.Equal(t, want == 10, tables.Apply(&Change{Op: NodeDown}, living{}, &c))
		require.Len(t, c.Records, want)
	}
	var c Commit
	tables.Apply(&Change{Op: Forget, Node: 5}, living{}, &c)
	require.Empty(t, c.Records)
}

func TestPolicyIsReplacedOrClearedByName(t *testing.T) {
	tables := mirrored(Policy{HAMode: HAAll}, nil)
	tables.run(Change{Op: SetPolicy, Pol: Policy{Name: "other", Pattern: "x"}})
	tables.run(Change{Op: ClearPolicy, Pol: Policy{Name: "ha"}})
	require.Equal(t, []Policy{{Name: "other", Pattern: "x"}}, tables.Policies)
}

func TestDeclaredQueueBeginsWithTheFirstView(t *testing.T) {
	tables := &Tables{}
	tables.Reset()
	require.True(t, tables.run(Change{Op: Declare, Rec: &Record{Name: "q", Master: on(1), Ring: pids(1)}}))
	require.Equal(t, "1///1 v0", tables.layout())
}
