package sweep

import (
	"bytes"
	"encoding/json"
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/result"
)

// FuzzStore: whatever a file of lines holds, it is refused and stays as it is, or a sweep goes on with it: what it held is
// still there, and so is what was added.
func FuzzStore(f *testing.F) {
	row := func(v any) []byte {
		b, err := json.Marshal(v)
		require.NoError(f, err)
		return append(b, '\n')
	}
	head := row(headerOf("primary-crash --seeds 1..20"))
	unit := row([]Line{{Scenario: "primary-crash", System: "kafka", Seed: 3, Verdict: result.Pass, Metrics: result.Metrics{"lost": 0}}})
	f.Add(bytes.Join([][]byte{head, unit}, nil))
	f.Add(bytes.Join([][]byte{head, unit, unit[:20]}, nil))
	f.Add(bytes.Join([][]byte{head, unit[:30], []byte("\n"), unit, head}, nil))
	f.Add([]byte("\xef\xbb\xbf[\n 1,\n 2\n]\n"))
	f.Add([]byte("notes of mine"))
	f.Fuzz(func(t *testing.T, text []byte) {
		path := filepath.Join(t.TempDir(), "sweep.jsonl")
		require.NoError(t, os.WriteFile(path, text, 0o600))
		s, err := openStore(path, "primary-crash --seeds 1..20", false)
		if err != nil {
			left, err := os.ReadFile(path)
			require.NoError(t, err)
			require.Equal(t, text, left, "refused and changed")
			return
		}
		held := s.Lines
		l := Line{Scenario: "primary-crash", System: "fuzz", Seed: 1 << 40, Verdict: result.Pass, Metrics: result.Metrics{}}
		require.NoError(t, s.add([]Line{l}))
		require.NoError(t, s.Close())
		again, err := Read(path)
		require.NoError(t, err)
		require.Zero(t, len(again.torn))
		require.True(t, again.has(l.Scenario, l.Seed))
		for _, l := range held {
			require.True(t, again.has(l.Scenario, l.Seed), "%s %d", l.Scenario, l.Seed)
		}
	})
}
