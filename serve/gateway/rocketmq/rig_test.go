package rocketmq

import (
	"fmt"
	"hash/crc32"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/faults"
	model "github.com/mqsim/mqsim/models/rocketmq"
	"github.com/mqsim/mqsim/models/rocketmq/store"
	"github.com/mqsim/mqsim/runner"
	"github.com/mqsim/mqsim/scenarios"
	"github.com/mqsim/mqsim/serve/gateway"
	"github.com/mqsim/mqsim/sim"
)

// rig is a cluster with a gateway, and the clients' side of it without sockets.
type rig struct {
	t    testing.TB
	live *runner.Live
	g    *Gateway
	last uint32 // connection
	seen map[uint32][]*command
	gone map[uint32]bool
	hear func(conn uint32, r *command) // called with each answer, if set
	said []string
	all  uint32 // checksum of all answers
}

// cluster is what the tests serve. The first client comes at the wall clock 1,700,000,000,000.
const cluster = `name: serve
title: {en: "A cluster for outside clients", zh: "供外部客户端使用的集群"}
duration: 60s
workload: {topics: 1, partitionsPerTopic: 1, messageSize: 1KiB, producerRate: 1}
hardware: cloud-ssd
systems:
  rocketmq: {version: "%s", brokerGroups: %d, slaves: 1, nameservers: 1}
`

const firstClient = 1_700_000_000_000

func newRig(t testing.TB, version string, groups int) *rig {
	sc, problems := scenarios.LoadFor("serve.yaml", fmt.Appendf(nil, cluster, version, groups), []string{"rocketmq"})
	require.Empty(t, problems)
	live, err := runner.OpenLive(runner.LiveOptions{Scenario: sc, System: "rocketmq", Seed: 1, Bare: true, Again: func(*runner.Live) error { return nil }})
	require.NoError(t, err)
	r := &rig{t: t, live: live, seen: map[uint32][]*command{}, gone: map[uint32]bool{}}
	r.g = New(live.World(), live.Cluster().(*model.Cluster), gateway.Options{Settings: map[string]string{"broker.enablePropertyFilter": "true"},
		Log: func(line string) { r.said = append(r.said, line) }}, r)
	var at []gateway.Address
	for i := range r.g.Doors() {
		at = append(at, gateway.Address{Host: "127.0.0.1", Port: int32(9876 + i)})
	}
	r.g.Reach(at)
	r.g.Begin(firstClient)
	return r
}

func (r *rig) Answer(conn uint32, frame []byte, _ uint32) {
	r.all = crc32.Update(r.all, crc32.IEEETable, frame)
	c, err := decode(frame[4:])
	require.NoError(r.t, err)
	r.seen[conn] = append(r.seen[conn], c)
	if r.hear != nil {
		r.hear(conn, c)
	}
}

func (r *rig) Hangup(conn uint32) { r.gone[conn] = true }

// dial opens a connection to a server.
func (r *rig) dial(host string) uint32 {
	for i, d := range r.g.Doors() {
		if d.Host.Name == host {
			r.last++
			r.g.Open(r.last, i)
			return r.last
		}
	}
	r.t.Fatal("no server " + host)
	return 0
}

// request is a command of a client; fields are name, value, name, value.
func request(code int, opaque int32, body []byte, fields ...string) *command {
	q := &command{code: code, opaque: opaque, body: body, version: 409}
	for i := 0; i < len(fields); i += 2 {
		q.set(fields[i], fields[i+1])
	}
	return q
}

func (r *rig) send(conn uint32, q *command) { r.g.Frame(conn, q.encode()[4:]) }

// take is what a connection has got since the last time.
func (r *rig) take(conn uint32) []*command {
	out := r.seen[conn]
	r.seen[conn] = nil
	return out
}

// run lets time go on.
func (r *rig) run(d sim.Time) { r.live.Run(r.live.Now() + d) }

// ask sends a request and waits for its answer.
func (r *rig) ask(conn uint32, q *command) *command {
	r.send(conn, q)
	for range 100 {
		r.run(10 * sim.Millisecond)
		for _, a := range r.take(conn) {
			if a.flag&flagResponse != 0 && a.opaque == q.opaque {
				return a
			}
		}
	}
	r.t.Fatalf("no answer to a request with code %d", q.code)
	return nil
}

// order is an operator's command.
func (r *rig) order(action, hosts string) {
	sel, err := faults.ParseSelector(hosts)
	require.NoError(r.t, err)
	r.live.Faults().Order(&faults.Spec{Name: action, Action: action, Selector: sel, Clients: "majority", Direction: "both", Style: "drop", Port: "all", Offset: -1},
		func(err error) { require.NoError(r.t, err) })
}

// judge returns the metrics of the report, with its harms and the number of its incidents.
func (r *rig) judge() map[string]string {
	f, err := r.live.Judge(r.g, min(r.live.Now(), r.g.Left()))
	require.NoError(r.t, err)
	run := f.Results[0]
	out := map[string]string{"incidents": strconv.Itoa(len(run.Incidents))}
	for name, v := range run.Metrics {
		out[name] = fmt.Sprint(v)
	}
	for _, h := range run.Harms {
		out["harms"] += fmt.Sprintf("%d %s;", h.Count, h.Kind)
	}
	return out
}

// describe is a command for people.
func (r *rig) describe(c *command) string {
	var b strings.Builder
	kind := "answer"
	if c.flag&flagResponse == 0 {
		kind = "request"
	}
	fmt.Fprintf(&b, "%s %d", kind, c.code)
	fields := slices.Clone(c.fields)
	slices.SortFunc(fields, func(a, b field) int { return strings.Compare(a.name, b.name) })
	for _, f := range fields {
		fmt.Fprintf(&b, " %s=%s", f.name, f.value)
	}
	if c.remark != "" {
		fmt.Fprintf(&b, " (%s)", c.remark)
	}
	b.WriteString("\n")
	switch {
	case len(c.body) == 0:
	case c.body[0] == '{':
		fmt.Fprintf(&b, "  %s\n", c.body)
	default:
		cur := store.NewCursor(&r.g.W.Arena, []sim.Ref{r.g.W.Arena.Put(c.body)})
		for cur.Left() > 0 && cur.Next(true) == store.Good {
			x, host := &cur.Record, cur.Record.StoreHost()
			fmt.Fprintf(&b, "  %s-%d at %d, stored at %d.%d.%d.%d:%d: %s\n", x.Topic, x.QueueID(), x.QueueOffset(), host.IP[0], host.IP[1], host.IP[2], host.IP[3], host.Port, cur.BodyBytes())
		}
		if cur.Left() > 0 {
			b.WriteString("  and what is no record\n")
		}
	}
	return b.String()
}
