package scenarios

import (
	"bytes"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/cockroachdb/datadriven"
	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/internal/testutil/testflag"
)

const minimal = `name: x
duration: 60s
workload: {producerRate: 100}
systems: {kafka: {version: "3.9", coordination: zookeeper}}
`

// TestBroken feeds the loader broken scenarios and compares the whole message. Regenerate with
// -update, then read the difference.
func TestBroken(t *testing.T) {
	testflag.UpdateDataDriven()
	datadriven.Walk(t, filepath.Join("testdata", "broken"), func(t *testing.T, path string) {
		datadriven.RunTest(t, path, func(t *testing.T, d *datadriven.TestData) string {
			if d.Cmd != "load" {
				return "unknown command " + d.Cmd
			}
			s, problems := Load("s.yaml", []byte(d.Input+"\n"))
			out := problems.String()
			if s != nil && len(problems) > 0 || s == nil && len(problems) == 0 {
				return "a scenario and problems, or neither"
			}
			if s != nil {
				out = "valid\n" + s.Warnings.String()
			}
			return strings.TrimRight(out, "\n") + "\n"
		})
	})
}

func TestLibrary(t *testing.T) {
	for _, e := range Library() {
		t.Run(e.Name, func(t *testing.T) {
			s, problems := e.Load()
			require.Empty(t, problems.String())
			require.Empty(t, s.Warnings.String())
			require.Equal(t, e.Name, s.Name)
			schema := "./scenario.schema.json"
			if i, ok := e.Incident(); ok {
				schema = "../scenario.schema.json"
				require.NotEmpty(t, i.Source)
				require.Contains(t, []string{"allowed", "known"}, i.Class)
			}
			require.True(t, bytes.HasPrefix(e.Data, []byte("# yaml-language-server: $schema="+schema+"\n")))
			require.NotEmpty(t, s.Teaches)
			for _, text := range []string{s.TitleText.En, s.TitleText.Zh, s.LessonText.En, s.LessonText.Zh} {
				require.NotEmpty(t, text)
			}
			cases, problems := s.Cases(nil)
			require.Empty(t, problems.String())
			for _, c := range append(cases, s) {
				require.Empty(t, c.Warnings.String())
				require.True(t, c == s || (c.TitleText != s.TitleText && c.TitleText.Zh != ""), "%s needs a title in both languages", c.Name)
				for _, sys := range c.Systems {
					require.NotEmpty(t, sys.Expect, sys.Name)
					for _, x := range sys.Expect {
						require.True(t, x.All || (x.Because.En != "" && x.Because.Zh != ""), "%s: %s says not why, in both languages", sys.Name, x.Check)
					}
				}
			}
			require.Greater(t, len(s.Faults)+len(s.Operations)+len(s.Systems), 1, "nothing happens, and nothing is compared")
		})
	}
}

func TestTooLarge(t *testing.T) {
	_, problems := Load("s.yaml", bytes.Repeat([]byte("a: b\n"), 2_000_000))
	require.Equal(t, "s.yaml:1:1: the file has 10000000 bytes; the limit for a scenario is 1 MiB", problems.Error())
}

func TestNoise(t *testing.T) {
	for _, c := range []string{"\x00", "\xff\xfe", "[", "{", "&a [*a", strings.Repeat("[", 1<<20), strings.Repeat("a: ", 1<<18),
		strings.Repeat("- ", 1<<19), strings.Repeat("{a: ", 20000), strings.Repeat("? ", 1<<18), "%YAML 9.9\n---\n", "!!binary x",
		"a: !!int b\n", "name: !custom x\n", "<<: 3\n", "<<: [*a]\n"} {
		s, problems := Load("s.yaml", []byte(c))
		require.Nil(t, s)
		require.NotEmpty(t, problems)
	}
}

func TestDigest(t *testing.T) {
	load := func(text string) *Scenario {
		s, problems := Load("s.yaml", []byte(text))
		require.Empty(t, problems.String())
		return s
	}
	a := load(minimal)
	require.Len(t, a.Digest("kafka"), 64)
	require.Empty(t, a.Digest("rabbitmq"))
	same := load(strings.Replace(minimal, "60s", "1m", 1) + "seed: 7\ntitle: a\nlesson: b\nx-note: c\nexpect: {kafka: [lost == 0]}\n# comment\n")
	require.Equal(t, a.Digest("kafka"), same.Digest("kafka"))
	for _, change := range []string{"hardware: nvme\n", "slo: 2s\n", "faults: [{at: 1s, action: kill, selector: primary}]\n",
		"setup: [{do: wait, for: 1s}]\n"} {
		require.NotEqual(t, a.Digest("kafka"), load(minimal+change).Digest("kafka"), change)
	}
	other := load(minimal + "faults: [{at: 1s, action: kill, selector: primary, systems: [kafka]}]\n")
	both := load(strings.Replace(minimal, "}}\n", "}, b: {like: kafka}}\n", 1) + "faults: [{at: 1s, action: kill, selector: primary, systems: [kafka]}]\n")
	require.Equal(t, other.Digest("kafka"), both.Digest("kafka"), "another system does not matter")
}

// TestSettingsOrder: the order of settings and equal spellings of a value leave the digest alone.
func TestSettingsOrder(t *testing.T) {
	var digests []string
	for _, entry := range []string{
		`{version: "3.9", coordination: zookeeper, producer: {acks: all, linger.ms: 5}}`,
		`{coordination: zookeeper, version: "3.9", producer: {linger.ms: "5", acks: -1}}`,
	} {
		s, problems := Load("s.yaml", []byte("name: x\nduration: 60s\nworkload: {producerRate: 1}\nsystems: {kafka: "+entry+"}\n"))
		require.Empty(t, problems.String())
		digests = append(digests, s.Digest("kafka"))
	}
	require.Equal(t, digests[0], digests[1])
}

func FuzzLoad(f *testing.F) {
	f.Add([]byte(minimal))
	for _, e := range Library() {
		f.Add(e.Data)
	}
	names, _ := filepath.Glob(filepath.Join("testdata", "broken", "*"))
	for _, name := range names {
		data, err := os.ReadFile(name)
		require.NoError(f, err)
		for _, part := range strings.Split(string(data), "\nload\n") {
			input, _, _ := strings.Cut(part, "\n----")
			f.Add([]byte(input))
		}
	}
	f.Fuzz(func(t *testing.T, data []byte) {
		s, problems := Load("s.yaml", data)
		if (s == nil) != (len(problems) > 0) {
			t.Fatal("a scenario and problems, or neither")
		}
		_ = problems.String()
		if s == nil {
			return
		}
		for _, sys := range s.Systems {
			if s.Digest(sys.Name) == "" {
				t.Fatal("no digest")
			}
		}
		_ = fmt.Sprint(s.Warnings.String(), s.Set("*.producer.acks", "1"))
	})
}

func TestTextOfAnotherEncoding(t *testing.T) {
	_, problems := Load("s.yaml", []byte("name: x\ntitle: \"\xd6\xf7\xbd\xda\xb5\xe3\"\n")) // GBK
	require.Equal(t, "s.yaml:2:9: invalid UTF-8; save the file as UTF-8", problems.Error())
}

// A Windows shell writes UTF-16: mqsim new > my.yaml.
func TestProblemsOfAWindowsShell(t *testing.T) {
	data := []byte{0xff, 0xfe}
	for _, c := range "name: s\r\nduratio: 1s\r\n" {
		data = append(data, byte(c), 0)
	}
	_, problems := Load("s.yaml", data)
	require.Contains(t, problems.String(), "s.yaml:2:1: duratio: unknown key")
	require.Contains(t, problems.String(), "| duratio: 1s")
	require.Equal(t, "name: s\r\nduratio: 1s\r\n", string(WithoutCredentials(data)), "a recording stores this as a JSON string")
}

func TestQueuesOfAFanoutInOneGroupAreWarnedOf(t *testing.T) {
	const text = `{name: fanout, duration: 5s, systems: {rabbitmq: {exchanges: ["x:fanout"]}}, streams: [
  {name: a, producers: [{rate: 5, exchange: x}], queue: {bindings: [x]}, consumers: [{}]},
  {name: b, queue: {bindings: [x]}, consumers: [{%s}]}]}`
	s, problems := Load("f.yaml", fmt.Appendf(nil, text, ""))
	require.Empty(t, problems)
	require.Contains(t, s.Warnings.String(), "f.yaml:3:48")
	require.Contains(t, s.Warnings.String(), "their own group")
	require.Equal(t, "g", s.Systems[0].Streams[1].Consumers[0].Group)

	s, problems = Load("f.yaml", fmt.Appendf(nil, text, "group: b"))
	require.Empty(t, problems)
	require.Empty(t, s.Warnings)
}

func TestProductionCrashHasTheNewestVersions(t *testing.T) {
	i := slices.IndexFunc(Library(), func(e Entry) bool { return e.Name == "production-crash" })
	s, problems := Library()[i].Load()
	require.Empty(t, problems)
	for _, sys := range s.Systems {
		lines := sys.Table.Versions
		require.Equal(t, lines[len(lines)-1].Last, sys.Set.Version(), sys.Name)
	}
}
