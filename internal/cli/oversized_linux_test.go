//go:build !race

package cli

import (
	"context"
	"fmt"
	"os/exec"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

// numberedLines repeats a format with the numbers i and i-1, for i from 1 to n.
func numberedLines(n int, format string) string {
	var b strings.Builder
	for i := range n {
		fmt.Fprintf(&b, format, i+1, i)
	}
	return b.String()
}

// oversizedInputs are small projects whose values would need gigabytes. The file to import is called main.*.
func oversizedInputs() map[string]map[string]string {
	type files = map[string]string
	many, long := strings.Repeat, strings.Repeat("a", 60_000)
	const compose = "services:\n  k:\n    image: apache/kafka:3.8.0\n"
	helm := func(text string) files {
		return files{"main.yaml": "a: 1", "Chart.yaml": "name: bus", "templates/kafka.yaml": `{{ $s := "` + long + "\" }}\n" + text}
	}
	dotenv := func(text string) files { return files{"main.yaml": compose, ".env": text} }
	terraform := func(text string) files {
		return files{"main.tf": "locals {\ns = \"" + long + "\"\nl = range(1000)\nx = " + text + "\n}"}
	}
	shell := func(text string) files {
		return files{"main.sh": "s=" + long + "\n" + text + "\nkafka-server-start.sh x"}
	}
	jinja := func(text string) files {
		return files{"main.yml": "- hosts: kafka\n  tasks: [{template: {src: t.j2, dest: /etc/kafka/server.properties}}]",
			"t.j2": "{% set s = '" + long + "' %}\n" + text}
	}
	return map[string]files{
		"helm indent":        helm(`{{ indent 2000000000 "a\nb" }}`),
		"helm repeat":        helm(`{{ "a"` + many(" | repeat 200", 5) + " }}"),
		"helm replace":       helm(`{{ replace "a" $s $s }}`),
		"helm regexp":        helm(`{{ regexReplaceAll "." $s $s }}`),
		"helm join":          helm(`{{ splitList "" $s | join $s }}`),
		"helm printf":        helm(`{{ splitList "" $s | printf "%999999s" }}`),
		"helm quote":         helm(`{{ "a"` + many(" | quote", 40) + " }}"),
		"helm list":          helm(`{{ list` + many(" $s", 40_000) + " }}"),
		"helm many values":   helm(many(`{{ $a := repeat 60 $s }}`, 1000)),
		"dotenv":             dotenv("A0=aa\n" + numberedLines(40, "A%d=${A%[2]d}${A%[2]d}\n")),
		"dotenv one line":    dotenv(`A0="aa" ` + numberedLines(40, `A%d="${A%[2]d}${A%[2]d}" `)),
		"dotenv many values": dotenv("S=" + long + "\nL=" + many("$S", 100) + numberedLines(1000, "\nA%d=%d$L")),
		"compose":            {"main.yaml": compose + "    hostname: " + many("$S", 60_000), ".env": "S=" + long},
		"dockerfile":         {"main.Dockerfile": "FROM apache/kafka:3.8.0\nARG S=" + long + "\nENV A=" + many("$S", 60_000)},
		"yaml aliases":       {"main.yaml": "x-s: &s " + long + "\n" + compose + "    command: [" + many("*s,", 60_000) + "]"},
		"spring":             {"main.properties": "s=" + long + "\nspring.kafka.producer.acks=" + many("${s}", 60_000)},
		"kubernetes": {"main.yaml": "{apiVersion: v1, kind: Pod, metadata: {name: k}, spec: {containers: [{image: apache/kafka, env: [" +
			numberedLines(40, "{name: A%d, value: $(A%[2]d)$(A%[2]d)},\n") + "]}]}}"},
		"openshift":          {"main.yaml": "kind: Template\nparameters: [{name: S, value: " + long + "}]\nobjects:\n- a: " + many("${S}", 60_000)},
		"terraform indent":   terraform(`indent(4000000000, "a\nb")`),
		"terraform format":   terraform(`format("%4000000000s", "a")`),
		"terraform replace":  terraform(`replace(local.s, "a", local.s)`),
		"terraform join":     terraform(`join(local.s, split("", local.s))`),
		"terraform loops":    terraform(`[for a in local.l : [for b in local.l : [for c in local.l : c]]]`),
		"terraform template": terraform(`"` + many("${local.s}", 200) + "\"\ny = \"" + many("${local.x}", 400) + `"`),
		"shell references":   shell("a=" + many("$s", 60_000)),
		"shell replace":      shell("a=${s//?/$s}"),
		"shell array":        shell(`a=("$s")` + many(`; a=("${a[@]}" "${a[@]}")`, 13) + `; b="` + many("${a[*]}", 100) + `"`),
		"shell envsubst":     shell("export s; echo '" + many("$s", 60_000) + "' | envsubst"),
		"sed":                shell("echo $s | sed 's/.*/" + many("&", 60_000) + "/'"),
		"jinja join":         jinja(`{% set b %}{% for i in range(200) %}{{ s }}{% endfor %}{% endset %}{{ range(200) | join(b) }}`),
		"jinja many values":  jinja(numberedLines(4000, "{%% set a%d = s | replace('a', 'aaaaaaaaaaaa%d') %%}")),
	}
}

// The limit of 3 GB is one of address space, of which the race detector needs far more.
func TestOversizedValuesAreRefused(t *testing.T) {
	places := map[string]string{"helm indent": "templates/kafka.yaml:2:4: ", "dotenv": ".env:24:1: ", "terraform indent": "main.tf:4:5: "}
	for name, files := range oversizedInputs() {
		t.Run(name, func(t *testing.T) {
			ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
			defer cancel()
			cmd := exec.CommandContext(ctx, "sh", "-c", "ulimit -v 3000000 && exec mqsim import --lang en main.*")
			cmd.Dir = writeTree(t, files)
			out, err := cmd.CombinedOutput()
			start := string(out[:min(len(out), 500)])
			require.EqualError(t, err, "exit status 2", start)
			require.Regexp(t, `(?m)^\S+:\d+:\d+: .*(too large for a configuration|aliases expand)`, start)
			require.Contains(t, start, places[name])
		})
	}
}
