package mqsim

import (
	"os"
	"os/exec"
	"testing"
	"testing/fstest"

	"github.com/stretchr/testify/require"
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
	got, err := EngineIn(os.DirFS("."))
	require.NoError(t, err)
	require.Equal(t, Engine(), got)
	_, err = EngineIn(os.DirFS("docs"))
	require.Error(t, err)
}

func TestEngine(t *testing.T) {
	digest := func(edit func(fstest.MapFS)) string {
		files := fstest.MapFS{"sim/a.go": {Data: []byte("package sim\n\n// A is one.\nconst A = 1 // one\n")}}
		edit(files)
		d, err := digestOf(files)
		require.NoError(t, err)
		return d
	}
	put := func(name, text string) func(fstest.MapFS) {
		return func(files fstest.MapFS) { files[name] = &fstest.MapFile{Data: []byte(text)} }
	}
	same := digest(func(fstest.MapFS) {})
	require.Len(t, same, 12)
	for why, edit := range map[string]func(fstest.MapFS){
		"line ends of Windows": put("sim/a.go", "package sim\r\n\r\n// A is one.\r\nconst A = 1 // one\r\n"),
		"a comment":            put("sim/a.go", "package sim\n\n// A is the first number.\n//\n// It is odd.\nconst A = 1 // one\n"),
		"a trailing comment":   put("sim/a.go", "package sim\n\n// A is one.\nconst A = 1 // the first\n"),
		"a test":               put("sim/a_test.go", "package sim\n"),
	} {
		require.Equal(t, same, digest(edit), why)
	}
	for why, edit := range map[string]func(fstest.MapFS){
		"code":         put("sim/a.go", "package sim\n\n// A is one.\nconst A = 2 // one\n"),
		"a new file":   put("sim/b.go", "package sim\n"),
		"a build tag":  put("sim/a.go", "//go:build linux\n\npackage sim\n\n// A is one.\nconst A = 1 // one\n"),
		"another name": func(files fstest.MapFS) { files["sim/c.go"] = files["sim/a.go"]; delete(files, "sim/a.go") },
	} {
		require.NotEqual(t, same, digest(edit), why)
	}
}

func BenchmarkEngine(b *testing.B) {
	for b.Loop() {
		if _, err := digestOf(source); err != nil {
			b.Fatal(err)
		}
	}
}
