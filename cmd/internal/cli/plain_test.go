package cli

import (
	"os"
	"path/filepath"
	"runtime"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/internal/testutil/testflag"
	"github.com/mqsim/mqsim/report"
)

// What a scenario says reaches nobody as anything but text, whatever prints it.
func TestTextOfAScenarioStaysText(t *testing.T) {
	testflag.Long(t)
	t.Chdir(t.TempDir())
	const scenario = `name: x
title: "\e[31mred\e[0m\n# heading"
lesson: "one\n\n::error::two \e]0;title\a\u009b5m"
duration: 1s
warmup: 0s
workload: {producerRate: 10}
systems:
  kafka: {version: "2.4", producer: {client.id: "\e[5m|\n# x"}}
faults: [{at: 500ms, action: kill, selector: "producer-0"}]
expect:
  kafka:
    - check: "acked\n == 99"
      because: |
        # a heading

        | a | table |

        ::error::and a command ` + "`" + `<img src=x>` + "`" + `
x-note: "\e[2J"
`
	require.NoError(t, os.WriteFile("x.yaml", []byte(scenario), 0o600))
	require.NoError(t, os.WriteFile("bad.yaml", []byte(scenario+`"\e[1mkey": "\e[2J"`+"\nduration: \"\\e[3m\"\n"), 0o600))
	commands := []string{"validate x.yaml", "validate bad.yaml", "run bad.yaml", "show x.yaml", "sweep x.yaml --seeds 1..2", "sweep x.yaml --seeds 1 -f markdown", "sweep x.yaml --seeds 1 -f html",
		"run x.yaml --seed 2 -f json -o new.json", "run x.yaml -v", "run x.yaml --lang zh", "trace x.yaml --message p0-1", "run x.yaml --what-if workload.producerRate=20"}
	for _, f := range report.Formats() {
		commands = append(commands, "run x.yaml -f "+f.Name)
	}
	for _, command := range commands {
		var out, problems strings.Builder
		env := map[string]string{"GITHUB_ACTIONS": "true", "NO_COLOR": "1"}
		run(realEngine{}, strings.Fields(command), streams{out: &out, err: &problems, env: func(name string) string { return env[name] }, outWidth: 60})
		require.NotEmpty(t, out.String()+problems.String()+read("new.json"), command)
		text := out.String()
		if strings.HasPrefix(command, "show") {
			text, _, _ = strings.Cut(text, "\nname: x\n") // then the file follows as it is
		}
		require.NotRegexp(t, "[\x00-\x08\x0b-\x1f\x7f\u0080-\u009f]", text+problems.String(), command)
		require.NotRegexp(t, `(?m)^\s*::`, text, command)
		require.NotRegexp(t, `(?m)^\s*::error::`, problems.String(), command)
		require.NotRegexp(t, `(?m)^[ #>*-]*a heading`, text, command)
	}
}

func TestTheNameOfAFileStaysText(t *testing.T) {
	if runtime.GOOS == "windows" {
		t.Skip("its file names have no control characters")
	}
	t.Chdir(t.TempDir())
	const name = "x\x1b[31m\n::error::@user #1 ~~x~~ &amp;"
	files{
		name + ".yaml":       "{name: x, duration: 1s, workload: {producerRate: 10}, systems: {kafka: {version: '4.1'}}, expect: {all: [lost == 1]}}",
		name + ".properties": "broker.id=1\nlog.dirs=/d\nzookeeper.connect=a:2181\n",
	}.Write(t, ".")

	for _, command := range []string{
		"validate NAME.yaml", "new NAME-new.yaml", "import NAME.properties --nodes 3 --version 3.6 -o NAME-imported.yaml",
		"run NAME.yaml --other-seeds 0 --advice off --data-dir NAME", "inspect NAME",
	} {
		args := strings.Fields(command)
		for i := range args {
			args[i] = strings.ReplaceAll(args[i], "NAME", name)
		}
		_, printed := runOnGitHub(args...)
		assert.Contains(t, printed, "~~x~~", command)
		assert.NotRegexp(t, "\x1b|(?m)^\\s*::error::", printed, command)
	}
}

func read(file string) string {
	text, _ := os.ReadFile(filepath.Clean(file))
	return string(text)
}
