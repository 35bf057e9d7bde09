package mqsim

import (
	"os"
	"os/exec"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/internal/base/sourcedigest"
)

func TestSourceListIsCurrent(t *testing.T) {
	out, err := exec.Command("go", "run", "./cmd/dev/generate/enginesource", "-check").CombinedOutput()
	require.NoError(t, err, string(out))
}

func TestOnlyWhatDecidesResultsIsEmbedded(t *testing.T) {
	for name, want := range map[string]bool{
		"go.mod": true, "sim/trace.go": true, "sim/kernel_test.go": false, "scenarios/questions.txt": false, "serve/server.go": false,
		"internal/base/i18n/zh/runner.po": false, "internal/study/cards.go": false,
	} {
		_, err := source.Open(name)
		require.Equal(t, want, err == nil, name)
	}
	_, err := gateways.Open("serve/gateway/kafka/gateway.go")
	require.NoError(t, err)
}

// A build for a browser has no source in it, and is told the same engine.
func TestEngineInAFolder(t *testing.T) {
	got, err := sourcedigest.EngineIn(os.DirFS("."))
	require.NoError(t, err)
	require.Equal(t, Engine(), got)
	_, err = sourcedigest.EngineIn(os.DirFS("docs"))
	require.Error(t, err)
}

func BenchmarkEngine(b *testing.B) {
	for b.Loop() {
		if _, err := sourcedigest.Of(source); err != nil {
			b.Fatal(err)
		}
	}
}
