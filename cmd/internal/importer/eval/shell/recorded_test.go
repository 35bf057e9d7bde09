package shell

import (
	"cmp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/cmd/internal/importer/eval/recorded"
	"github.com/mqsim/mqsim/cmd/internal/importer/source"
)

const properties = "num.partitions=2\nmin.insync.replicas=3\n# log.dirs=/a,/b\n"

// folder is a System that has only files.
type folder map[string]*source.Document

func (f folder) Find(name string) *source.Document {
	if f[name] == nil {
		return nil
	}
	return f[name].Clone()
}

func (f folder) ReadFile(name string) *source.Document {
	return cmp.Or(f.Find(name), &source.Document{Base: name})
}

func (f folder) WriteFile(name string, d *source.Document, appends bool) {
	if !appends || f[name] == nil {
		f[name] = &source.Document{}
	}
	f[name].Add(d)
}

func (folder) MatchingFiles(pattern string) []string     { return []string{pattern} }
func (folder) Listed(string) bool                        { return true }
func (folder) Shared(string) bool                        { return false }
func (folder) Variable(string) (string, bool)            { return "", false }
func (folder) OnPath(string) bool                        { return false }
func (folder) Program(*Call) bool                        { return false }
func (folder) FindScript(*Call) *source.Document         { return nil }
func (folder) CheckScript(*Call, *source.Document, Word) {}

// output returns what a script prints in a folder with the file f.
func output(script string) (string, []Problem) {
	files := folder{"f": source.DocumentOf(properties, source.Place{})}
	sh := New(func(*Shell) System { return files }, NewTrace(), &source.Budget{})
	sh.Script(source.DocumentOf(script, source.Place{File: "probe.sh", Line: 1, Col: 1}))
	return source.Revealed(sh.out.Content()), sh.Trace.Problems
}

// An unknown output counts as a warning, because the readers warn of each setting that has one.
func TestAgainstRealTools(t *testing.T) {
	for name, after := range map[string]string{"bash": "", "sed": " && cat f"} {
		tool := recorded.Tool{Version: name + " --version", Command: "bash probe.sh", Files: func(in string) map[string]string {
			return map[string]string{"probe.sh": in + after, "f": properties}
		}}
		recorded.Compare(t, "testdata/"+name+".yaml", tool, func(in string) (string, bool) {
			out, problems := output(in + after)
			return out, len(problems) > 0 || strings.Contains(out, source.UnknownValue)
		})
	}
}

func TestUnsupportedEditMakesItsSettingUnknown(t *testing.T) {
	out, problems := output(`sed -Ei 's/(min\.insync\.replicas)=\d/\1=2/' f; cat f`)
	require.Contains(t, out, "num.partitions=2\nmin.insync.replicas=${unknown}\n")
	require.Len(t, problems, 1)
}

func TestLimitsGiveUnknownValues(t *testing.T) {
	for _, script := range []string{
		`for i in $(seq 201); do n=$i; done >&2; echo $n`,
		`n=0; while [ $n -lt 300 ]; do n=$((n+1)); done >&2; echo $n`,
		`seq 20000`,
		`a=x; for i in {1..17}; do a=$a$a; done; echo $a`,
		`echo $(seq 9000; seq 9000)`,
		`{ seq 9000; seq 9000; seq 9000; } > a; cat a`,
	} {
		out, problems := output(script)
		require.True(t, strings.HasSuffix(out, source.UnknownValue+"\n"), script)
		require.True(t, slices.ContainsFunc(problems, Problem.OverLimit), script)
	}
}

func TestLoopsThatNeedNoWarning(t *testing.T) {
	for _, script := range []string{
		`for i in $(seq 200); do n=$i; done`,
		`for i in $(seq 300); do kafka-topics --create --topic t$i; done`,
		`for i in $(seq 600); do nc -z zk 2181 && break; sleep 1; done`,
		`while true; do sleep 1; done`,
	} {
		_, problems := output(script)
		require.Empty(t, problems, script)
	}
}

func TestAssignmentAfterAnUnknownTest(t *testing.T) {
	out, _ := output(`n=1; a=$(probe); [ "$a" = b ] && n=2; echo $n`)
	require.Equal(t, "${unknown}\n", out)
}
