package rocketmq

import (
	"encoding/json"
	"fmt"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/models/rocketmq/store"
	"github.com/mqsim/mqsim/serve/internal/history"
	"github.com/mqsim/mqsim/sim"
)

// shop is an application with one topic, orders, of one queue. Its consumer is in the group billing.
type shop struct {
	*rig
	producer, consumer uint32
	opaque             int32
	sent               uint32
	next               int64
}

func newShop(t *testing.T, kind, expression string) *shop {
	s := &shop{rig: newRig(t, "5.3", 1)}
	s.producer, s.consumer = s.dial("broker-a-0"), s.dial("broker-a-0")
	s.queues(1)
	s.subscribe(kind, expression)
	s.pull()
	return s
}

func (s *shop) do(conn uint32, code int, body string, fields ...string) *command {
	s.opaque++
	return s.ask(conn, request(code, s.opaque, []byte(body), fields...))
}

func (s *shop) must(conn uint32, code int, body string, fields ...string) *command {
	r := s.do(conn, code, body, fields...)
	require.Zero(s.t, r.code, r.remark)
	return r
}

func (s *shop) queues(readable int) {
	s.must(s.producer, 17, "", "topic", "orders", "readQueueNums", strconv.Itoa(readable), "writeQueueNums", "1", "perm", "6")
}

func (s *shop) subscribe(kind, expression string) {
	quoted, err := json.Marshal(expression)
	require.NoError(s.t, err)
	s.must(s.consumer, heartBeat, fmt.Sprintf(`{"clientID":"127.0.0.1@2","consumerDataSet":[{"groupName":"billing","subscriptionDataSet":
		[{"topic":"orders","expressionType":%q,"subString":%s,"subVersion":%d},{"topic":"%%RETRY%%billing","subString":"*"}]}]}`, kind, quoted, s.opaque))
}

// put sends a message for each list of properties, which is written as NAME:VALUE;NAME:VALUE.
func (s *shop) put(lists ...string) (last *command) {
	for _, list := range lists {
		s.sent++
		list = strings.NewReplacer(":", "\x01", ";", "\x02").Replace("UNIQ_KEY:7F0000010001251A69D700000000" + hex8(s.sent)[4:] + ";" + list)
		last = s.must(s.producer, sendMessageV2, fmt.Sprint("m", s.sent), "a", "shop", "b", "orders", "e", "0", "g", strconv.FormatInt(s.g.wall(), 10), "i", list)
	}
	return last
}

func (s *shop) read(topic string, from int64) *command {
	return s.do(s.consumer, pullMessage, "", "consumerGroup", "billing", "topic", topic, "queueId", "0", "queueOffset", strconv.FormatInt(from, 10))
}

// pull continues where the last pull ended, and returns the bodies.
func (s *shop) pull() string {
	r := s.read("orders", s.next)
	s.next = r.number("nextBeginOffset", s.next)
	return s.bodies(r)
}

func (s *shop) bodies(r *command) string {
	var list []string
	for cur := store.NewCursor(&s.g.W.Arena, []sim.Ref{s.g.W.Arena.Put(r.body)}); cur.Left() > 0 && cur.Next(true) == store.Good; {
		list = append(list, string(cur.BodyBytes()))
	}
	return strings.Join(list, " ")
}

func (s *shop) pop() *command {
	return s.do(s.consumer, 200050, "", "consumerGroup", "billing", "topic", "orders", "queueId", "-1", "maxMsgNums", "32", "invisibleTime", "5000")
}

func (s *shop) deleteTopic() {
	s.must(s.producer, 215, "", "topic", "orders")
	s.must(s.dial("namesrv-1"), 216, "", "topic", "orders")
}

func logOffset(t testing.TB, sent *command) string {
	at, err := strconv.ParseInt(sent.text("msgId")[16:], 16, 64)
	require.NoError(t, err)
	return strconv.FormatInt(at, 10)
}

// TestIntendedBehaviourIsNoHarm also runs each session after a harmless fault, because only then waiting counts.
func TestIntendedBehaviourIsNoHarm(t *testing.T) {
	for name, session := range map[string]func(s *shop){
		"filters": func(s *shop) {
			s.subscribe("TAG", "A")
			s.put("TAGS:A", "TAGS:B", "", "TAGS:A")
			require.Equal(s.t, "m1 m4", s.pull())
			s.subscribe("SQL92", "n > 1 or TAGS = 'B'")
			s.put("n:1", "n:2", "n:0")
			require.Equal(s.t, "m6", s.pull())
		},
		"delays": func(s *shop) {
			s.put("TIMER_DELAY_SEC:3", "DELAY:1", "", "TIMER_DELAY_SEC:3600", "DELAY:18")
			s.run(5 * sim.Second)
			require.Equal(s.t, "m3 m2 m1", s.pull())
		},
		"retries and dead letters": func(s *shop) {
			at := logOffset(s.t, s.put(""))
			s.pull()
			for _, level := range []string{"1", "-1"} {
				s.must(s.consumer, 36, "", "group", "billing", "offset", at, "delayLevel", level)
			}
			s.run(3 * sim.Second)
			require.Equal(s.t, "m1", s.bodies(s.read("%RETRY%billing", 0)))
		},
		"rollback": func(s *shop) {
			half := s.put("TRAN_MSG:true;PGROUP:shop")
			s.must(s.producer, 37, "", "producerGroup", "shop", "commitLogOffset", logOffset(s.t, half), "tranStateTableOffset", "0",
				"commitOrRollback", "12", "msgId", half.text("transactionId"))
			s.put("")
			require.Equal(s.t, "m2", s.pull())
		},
		"deleted topic": func(s *shop) {
			s.put("", "")
			s.pull()
			s.put("")
			s.deleteTopic()
			s.queues(1)
			s.put("")
			require.Equal(s.t, "m4", s.bodies(s.read("orders", 0)))
			s.put("", "DELAY:1")
			s.deleteTopic()
		},
		"deleted route": func(s *shop) {
			s.put("")
			s.must(s.dial("namesrv-1"), 216, "", "topic", "orders")
		},
		"fewer queues": func(s *shop) {
			s.put("")
			s.queues(0)
		},
		"a consumer leaves": func(s *shop) {
			s.put("")
			s.pull()
			s.must(s.consumer, unregisterClient, "", "clientID", "127.0.0.1@2", "consumerGroup", "billing")
			s.put("", "")
		},
		"resets": func(s *shop) {
			reset := func(to string) {
				s.must(s.producer, 222, "", "topic", "orders", "group", "billing", "timestamp", to)
				require.Empty(s.t, s.pull())
			}
			s.put("", "")
			s.pull()
			reset("1")
			require.Equal(s.t, "m1 m2", s.pull())
			s.put("")
			reset("-1")
			s.put("")
			require.Equal(s.t, "m4", s.pull())
		},
		"a popped message returns": func(s *shop) {
			s.put("")
			require.Equal(s.t, "m1", s.bodies(s.pop()))
			s.run(12 * sim.Second)
			require.Equal(s.t, "m1", s.bodies(s.pop()))
		},
	} {
		for _, fault := range []bool{false, true} {
			t.Run(fmt.Sprint(name, "/", fault), func(t *testing.T) {
				s := newShop(t, "TAG", "*")
				if fault {
					s.order("kill", "broker-a-1")
				}
				session(s)
				s.run(5 * sim.Second)
				m := s.judge()
				require.Equal(t, []string{"", "0", "0", "0"}, []string{m["harms"], m["incidents"], m["lost"], m["duplicates"]}, m)
			})
		}
	}
}

func TestAnOpenTransactionIsNoFailedSend(t *testing.T) {
	s := newShop(t, "TAG", "*")
	s.put("TRAN_MSG:true;PGROUP:shop", "")
	require.Equal(t, map[string]int64{history.Undecided: 1}, history.Evaluated(s.g.History()).Released)
	require.Empty(t, s.judge()["harms"])
}

func TestDeletingATopicHidesNoLoss(t *testing.T) {
	s := newShop(t, "TAG", "*")
	s.order("kill", "broker-a-1")
	s.put("", "", "")
	s.order("power-loss", "broker-a-0")
	s.run(sim.Second)
	s.live.Faults().Lift(nil, func(int) {})
	s.run(90 * sim.Second)
	s.producer = s.dial("broker-a-0")
	s.queues(1)
	s.put("")
	s.deleteTopic()
	report := history.Evaluated(s.g.History())
	for seq, lost := range []bool{true, true, true, false} {
		require.Equal(t, lost, report.Lost(sim.NewMsgID(0, uint32(seq))), seq)
	}
}

func TestTimerMessagesSurviveACrash(t *testing.T) {
	s := newShop(t, "TAG", "*")
	s.put("TIMER_DELAY_SEC:20")
	s.order("kill", "broker-a-0")
	s.run(sim.Second)
	s.live.Faults().Lift(nil, func(int) {})
	s.run(30 * sim.Second)
	s.consumer = s.dial("broker-a-0")
	s.subscribe("TAG", "*")
	require.Equal(t, "m1", s.pull())
	require.Equal(t, "0", s.judge()["lost"])
}

func TestGreetingsOfOtherProtocols(t *testing.T) {
	for head, want := range map[string]string{"PRI ": "gRPC", "\x16\x03\x01\x02": "--tls"} {
		_, _, err := Framing.Rest([]byte(head))
		require.ErrorContains(t, err, want)
	}
}
