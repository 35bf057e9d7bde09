package conformance

import (
	"context"
	"flag"
	"fmt"
	"maps"
	"net"
	"os"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/serve"
)

var record = flag.String("record", "", "record the responses of the real broker at `ADDRESS`")

// probe is one case's access to a broker, real or served.
type probe struct {
	*testing.T
	name     string // of the case; it also names its topic or queue
	dial     func() (net.Conn, error)
	observed map[string]string
	reach    func(address string) (net.Conn, error) // dials an address that the broker has named
}

// note adds an observation to the transcript.
func (p *probe) note(what string, values ...any) {
	key := p.name + "/" + what
	require.NotContains(p, p.observed, key)
	p.observed[key] = strings.TrimSpace(fmt.Sprintln(values...))
}

// until waits for something that a broker does in the background.
func (p *probe) until(done func() bool) {
	for end := time.Now().Add(time.Minute); !done(); time.Sleep(50 * time.Millisecond) {
		require.True(p, time.Now().Before(end), "%s has waited for a minute", p.name)
	}
}

// check runs the cases against a served cluster and compares it with the transcript, or records the transcript. set
// are the settings that the real broker has too.
func check(t *testing.T, model, version string, cases map[string]func(*probe), set ...string) {
	path, observed := "testdata/"+model+"-"+version+".txt", map[string]string{}
	run := func(t *testing.T, first string, reach func(string) (net.Conn, error)) {
		for _, name := range slices.Sorted(maps.Keys(cases)) {
			cases[name](&probe{T: t, name: name, dial: func() (net.Conn, error) { return reach(first) }, observed: observed, reach: reach})
		}
	}
	if *record != "" {
		run(t, *record, func(address string) (net.Conn, error) { return net.Dial("tcp", address) })
		text := fmt.Sprintf("# Recorded from %s %s with one node. Do not edit.\n", model, version)
		for _, key := range slices.Sorted(maps.Keys(observed)) {
			text += strings.TrimSpace(key+" = "+observed[key]) + "\n"
		}
		require.NoError(t, os.WriteFile(path, []byte(text), 0o644))
		return
	}
	withServedBroker(t, model, version, set, run)
	recorded, reasons := read(t, path), read(t, "testdata/differences.txt")
	require.Equal(t, slices.Sorted(maps.Keys(recorded)), slices.Sorted(maps.Keys(observed)), "the cases have changed: record them again")
	same := 0
	for _, key := range slices.Sorted(maps.Keys(recorded)) {
		switch known := reasons[model+"/"+key] != ""; {
		case recorded[key] == observed[key]:
			assert.False(t, known, "%s no longer differs: remove it from differences.txt", key)
			same++
		case !known:
			t.Errorf("%s\n  real:   %s\n  served: %s", key, recorded[key], observed[key])
		}
	}
	manual, err := os.ReadFile("README.md")
	require.NoError(t, err)
	row := fmt.Sprintf(" %s | %d | %d | %d |", version, len(cases), len(recorded), same)
	assert.True(t, strings.Contains(string(manual), row), "the table in README.md needs the row%s", row)
}

// withServedBroker calls run in virtual time, with the bootstrap address of a served cluster of one broker and its dialer.
func withServedBroker(t *testing.T, model, version string, set []string, run func(*testing.T, string, func(string) (net.Conn, error))) {
	synctest.Test(t, func(t *testing.T) {
		s, err := serve.Start(serve.Options{Model: model, Brokers: 1, Virtual: true, Set: append(set, model+".version="+version)})
		require.NoError(t, err)
		defer s.Discard()
		run(t, s.Bootstrap(), func(address string) (net.Conn, error) { return s.DialContext(context.Background(), "tcp", address) })
	})
}

// read reads lines of the form "key = value".
func read(t *testing.T, path string) map[string]string {
	text, err := os.ReadFile(path)
	require.NoError(t, err)
	out := map[string]string{}
	for line := range strings.Lines(string(text)) {
		if key, value, ok := strings.Cut(line, " ="); ok && !strings.HasPrefix(line, "#") {
			out[key] = strings.TrimSpace(value)
		}
	}
	return out
}
