package jepsen

import (
	"bytes"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/sim"
)

// TestHistoryInEDN holds the lines against those of jepsen.tests.kafka: keywords, and integers for keys.
func TestHistoryInEDN(t *testing.T) {
	keys := map[string]int{"t0-0": 0, "t0-1": 1, "send": 2}
	got := received{}
	got.add("t0-1", 7, sim.NewMsgID(0, 17))
	got.add("t0-1", 8, sim.NewMsgID(0, 18))
	got.add("t0-0", -1, sim.NewMsgID(0, 19))
	for want, l := range map[string]Line{
		`{:process 1, :type :invoke, :f :subscribe, :value [0 1], :time 5, :system "k", :seed 7, :client "consumer-0"}`:        {F: "subscribe", Type: "invoke", Value: []string{"t0-0", "t0-1"}, Client: "consumer-0"},
		`{:process 1, :type :invoke, :f :send, :value [[:send 2 17]], :time 5, :system "k", :seed 7}`:                          {F: "send", Type: "invoke", Value: [][]any{{"send", "send", uint64(17)}}},
		`{:process 1, :type :ok, :f :send, :value [[:send 1 [nil 17]]], :time 5, :system "k", :seed 7, :status "a\"b"}`:        {F: "send", Type: "ok", Value: [][]any{{"send", "t0-1", stored(-1, 17)}}, Status: `a"b`},
		`{:process 1, :type :ok, :f :poll, :value [[:poll {0 [[nil 19]], 1 [[7 17] [8 18]]}]], :time 5, :system "k", :seed 7}`: {F: "poll", Type: "ok", Value: [][]any{{"poll", got}}},
	} {
		l.Process, l.Time, l.System, l.Seed = 1, 5, "k", 7
		var b bytes.Buffer
		l.edn(&b, keys)
		require.Equal(t, want+"\n", b.String())
	}
}
