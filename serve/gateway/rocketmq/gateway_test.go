package rocketmq

import (
	"maps"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/cockroachdb/datadriven"
	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/models/rocketmq/store"
	"github.com/mqsim/mqsim/sim"
)

// TestSessions plays what clients say to a cluster of one group and what they are told:
//
//	connect NAME HOST                    opens a connection
//	ask NAME CODE [FIELD=VALUE ...]      sends a request, whose body follows, and prints its answer; with later it comes when it comes.
//	                                     Properties are written as NAME:VALUE;NAME:VALUE
//	run DURATION                         prints what else connections have got
//	order ACTION HOSTS                   an operator's command
//	log                                  what the gateway wrote
func TestSessions(t *testing.T) {
	datadriven.Walk(t, "testdata/sessions", func(t *testing.T, path string) {
		r := newRig(t, "4.9", 1)
		conns, names := map[string]uint32{}, []string{}
		heard := func() (out string) {
			for _, name := range names {
				for _, c := range r.take(conns[name]) {
					out += name + " " + r.describe(c)
				}
				if r.gone[conns[name]] {
					out += name + " is closed\n"
					delete(r.gone, conns[name])
				}
			}
			return out
		}
		opaque := int32(0)
		datadriven.RunTest(t, path, func(t *testing.T, d *datadriven.TestData) string {
			switch d.Cmd {
			case "connect":
				conns[d.CmdArgs[0].Key] = r.dial(d.CmdArgs[1].Key)
				names = append(names, d.CmdArgs[0].Key)
			case "ask":
				opaque++
				code, err := strconv.Atoi(d.CmdArgs[1].Key)
				require.NoError(t, err)
				q, later := request(code, opaque, []byte(d.Input)), false
				for _, a := range d.CmdArgs[2:] {
					later = later || a.Key == "later"
					if a.Key == "later" {
						continue
					}
					v := strings.Join(a.Vals, ",")
					if a.Key == "i" || a.Key == "properties" {
						v = strings.NewReplacer(":", "\x01", ";", "\x02").Replace(v)
					}
					q.set(a.Key, v)
				}
				if later {
					r.send(conns[d.CmdArgs[0].Key], q)
					r.run(10 * sim.Millisecond)
					return heard()
				}
				return r.describe(r.ask(conns[d.CmdArgs[0].Key], q))
			case "run":
				span, err := time.ParseDuration(d.CmdArgs[0].Key)
				require.NoError(t, err)
				r.run(sim.Time(span))
				return heard()
			case "order":
				r.order(d.CmdArgs[0].Key, d.CmdArgs[1].Key)
				r.run(sim.Millisecond)
				return heard()
			case "log":
				out := strings.Join(r.said, "\n")
				r.said = nil
				return out
			default:
				t.Fatalf("no command %s", d.Cmd)
			}
			return ""
		})
	})
}

// application is a producer that turns to the other group when its master is gone, and a consumer of both groups.
type application struct {
	*rig
	to      map[string]uint32 // connections of the producer by master
	waiting map[int32]string  // messages without an answer: which master was asked
	acked   int
	reads   map[uint32]string // connections of the consumer: one for each queue
	next    map[string]int64  // by master and queue
	got     map[string]int
}

var masters = []string{"broker-a-0", "broker-b-0"}

func (a *application) produce(i int32, at string) {
	if a.to[at] == 0 || a.gone[a.to[at]] {
		a.to[at] = a.dial(at)
	}
	a.waiting[i] = at
	key := "7F0000010001251A69D7" + hex8(uint32(i+1)) + "0001"
	a.send(a.to[at], request(sendMessageV2, i, []byte("m"+strconv.Itoa(int(i))), "a", "shop", "b", "orders", "c", "TBW102", "d", "2", "e", strconv.Itoa(int(i)%2),
		"g", strconv.Itoa(firstClient+int(i)*10), "i", "UNIQ_KEY\x01"+key+"\x02"))
}

func (a *application) consume(queue string) {
	host, id, _ := strings.Cut(queue, "/")
	conn := a.dial(host)
	a.reads[conn] = queue
	a.send(conn, request(heartBeat, 0, []byte(`{"clientID":"127.0.0.1@2","consumerDataSet":[{"groupName":"billing","subscriptionDataSet":[{"topic":"orders","subString":"*"}]}]}`)))
	a.pull(conn, id)
}

func (a *application) pull(conn uint32, id string) {
	from := strconv.FormatInt(a.next[a.reads[conn]], 10)
	a.send(conn, request(pullMessage, 1, nil, "consumerGroup", "billing", "topic", "orders", "queueId", id, "queueOffset", from, "sysFlag", "3", "commitOffset", from, "suspendTimeoutMillis", "1000"))
}

func (a *application) heard(conn uint32, r *command) {
	if queue, ok := a.reads[conn]; ok {
		if r.opaque != 1 || r.flag&flagResponse == 0 {
			return
		}
		cur := store.NewCursor(&a.g.W.Arena, []sim.Ref{a.g.W.Arena.Put(r.body)})
		for cur.Left() > 0 && cur.Next(true) == store.Good {
			a.got[string(cur.BodyBytes())]++
			a.next[queue] = cur.Record.QueueOffset() + 1
		}
		_, id, _ := strings.Cut(queue, "/")
		a.pull(conn, id)
		return
	}
	require.Zero(a.t, r.code, r.remark)
	delete(a.waiting, r.opaque)
	a.acked++
}

// TestAMasterDies: an application survives it, its retries count as what they are, and the same again is the same.
func TestAMasterDies(t *testing.T) {
	play := func() (hash string, answers uint32) {
		a := &application{rig: newRig(t, "4.9", 2), to: map[string]uint32{}, waiting: map[int32]string{}, reads: map[uint32]string{}, next: map[string]int64{}, got: map[string]int{}}
		a.hear = a.heard
		const messages = 600
		for i := range int32(messages) {
			switch i {
			case 100:
				for _, host := range masters {
					a.consume(host + "/0")
					a.consume(host + "/1")
				}
			case 200:
				a.order("kill", "broker-a-0")
			}
			a.produce(i, masters[int(i/2)%2])
			a.run(10 * sim.Millisecond)
			for n, at := range a.waiting { //mqsim:unordered there is one at a time
				if a.gone[a.to[at]] {
					a.produce(n, masters[1])
				}
			}
		}
		a.live.Faults().Lift(nil, func(int) {})
		a.run(5 * sim.Second)
		for _, conn := range slices.Sorted(maps.Keys(a.reads)) {
			if a.gone[conn] {
				a.consume(a.reads[conn])
			}
		}
		a.run(2 * sim.Second)
		hash, answers = a.live.TraceHash(), a.all
		m := a.judge()
		require.Equal(t, messages, a.acked)
		require.Len(t, a.got, messages)
		require.Equal(t, "600", m["acked"])
		require.Equal(t, "600", m["delivered"])
		require.Equal(t, "0", m["lost"])
		require.Equal(t, "0", m["duplicates"], "a second try is the same message")
		return hash, answers
	}
	hash, answers := play()
	again, same := play()
	require.Equal(t, hash, again)
	require.Equal(t, answers, same)
}

// TestNonsense: what no client says costs its connection or gets an error, and the cluster goes on.
func TestNonsense(t *testing.T) {
	for _, version := range []string{"4.9", "5.3"} {
		t.Run(version, func(t *testing.T) { nonsense(t, newRig(t, version, 1)) })
	}
}

func nonsense(t *testing.T, r *rig) {
	for _, frame := range [][]byte{nil, {1, 2, 3}, []byte("GET / HTTP/1.1\r\n\r\n"), []byte("\x00\x00\x00\x02{}{"), []byte("\x02\x00\x00\x00")} {
		conn := r.dial("broker-a-0")
		r.g.Frame(conn, append([]byte{}, frame...))
		r.run(10 * sim.Millisecond)
		if len(frame) < 4 || frame[0] != 0 { // {} is request 0
			require.True(t, r.gone[conn], "%q", frame)
		}
	}
	conn := r.dial("broker-a-0")
	require.Zero(t, r.ask(conn, request(sendMessageV2, 1, []byte("x"), "a", "g", "b", "t", "c", "TBW102", "d", "4", "e", "0")).code)
	const most, least = "9223372036854775807", "-9223372036854775808"
	opaque := int32(10)
	for _, h := range handlers {
		code := h.code
		if code == 215 { // the other requests need the topic
			continue
		}
		for _, n := range []string{most, least, "-1", "2147483647", "", "x"} {
			for _, body := range []string{"", "{}", "null", "x", `{"mqSet":[{"queueId":-1}],"consumerDataSet":[{}]}`, "\xff\xff\xff\xff\xff\xff\xff\xff\xff\xff\xff\xff\xff\xff\xff\xff\xff\xff\xff\xff\xff\xff\xff\xff"} {
				opaque++
				q := request(code, opaque, []byte(body), "consumerGroup", "g", "group", "g", "topic", "t", "b", "t", "c", "TBW102", "defaultTopic", "TBW102", "i", "DELAY\x01"+n+"\x02WAIT", "properties", "\x01\x02\x02\x01TIMER\x02TIMER_DELAY_SEC\x01"+n)
				for _, name := range []string{"queueId", "queueOffset", "maxMsgNums", "sysFlag", "commitOffset", "offset", "timestamp", "suspendTimeoutMillis", "delayLevel", "commitLogOffset",
					"tranStateTableOffset", "commitOrRollback", "maxNum", "d", "e", "f", "g", "h", "j", "l", "bornTimestamp", "flag", "reconsumeTimes", "perm", "defaultTopicQueueNums",
					"invisibleTime", "pollTime", "bornTime", "msgId"} {
					q.set(name, n)
				}
				q.set("extraInfo", n+" "+n+" "+n+" "+n)
				r.send(conn, q)
			}
		}
		r.run(100 * sim.Millisecond)
	}
	r.run(40 * sim.Second)
	require.False(t, r.gone[conn])
	require.Zero(t, r.ask(conn, request(getMaxOffset, 1, nil, "topic", "t", "queueId", "0")).code)
	r.judge()
}

// TestDelayed: a message that waits for its time when the session ends is neither lost nor late.
func TestDelayed(t *testing.T) {
	r := newRig(t, "4.9", 1)
	conn := r.dial("broker-a-0")
	for i, level := range []string{"5", "1"} {
		q := request(sendMessageV2, int32(i), []byte("later"), "a", "shop", "b", "orders", "c", "TBW102", "d", "1", "e", "0", "g", strconv.Itoa(firstClient),
			"i", "DELAY\x01"+level+"\x02UNIQ_KEY\x017F0000010001251A69D7000000010"+level+"00\x02")
		require.Zero(t, r.ask(conn, q).code)
	}
	r.send(conn, request(heartBeat, 5, []byte(`{"clientID":"127.0.0.1@2","consumerDataSet":[{"groupName":"billing","subscriptionDataSet":[{"topic":"orders","subString":"*"}]}]}`)))
	r.run(3 * sim.Second)
	got := r.ask(conn, request(pullMessage, 6, nil, "consumerGroup", "billing", "topic", "orders", "queueId", "0", "queueOffset", "0"))
	require.Contains(t, string(got.body), "later")
	require.Contains(t, string(got.body), "DELAY\x011\x02", "for getDelayTimeLevel")
	m := r.judge()
	require.Equal(t, []string{"2", "1", "0", "0"}, []string{m["acked"], m["delivered"], m["lost"], m["read_outage"]})
}
