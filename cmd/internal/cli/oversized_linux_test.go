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

	"github.com/mqsim/mqsim/internal/testutil/filetree"
	"github.com/mqsim/mqsim/internal/testutil/testflag"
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
		"spring":             {"main.properties": "s=" + long + "\nspring.kafka.producer.acks=" + many("${s}", 45_000)},
		"spring names":       {"main.yaml": "spring:\n  ? " + long + "\n  : {" + numberedLines(60_000, "a%d: %d,") + "}"},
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
	testflag.Long(t)
	places := map[string]string{"helm indent": "templates/kafka.yaml:2:4: ", "dotenv": ".env:24:1: ", "terraform indent": "main.tf:4:5: "}
	for name, files := range oversizedInputs() {
		t.Run(name, func(t *testing.T) {
			ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
			defer cancel()
			cmd := exec.CommandContext(ctx, "sh", "-c", "ulimit -v 3000000 && exec mqsim import --lang en main.*")
			cmd.Dir = filetree.New(t, files)
			out, err := cmd.CombinedOutput()
			start := string(out[:min(len(out), 500)])
			require.EqualError(t, err, "exit status 2", start)
			require.Regexp(t, `(?m)^\S+:\d+:\d+: .*(too large for a configuration|aliases expand)`, start)
			require.Contains(t, start, places[name])
		})
	}
}

// Each file is below the limit of 64 MB, and would take many gigabytes to parse.
func TestDenseFilesAreRefused(t *testing.T) {
	testflag.Long(t)
	type files = map[string]string
	many := strings.Repeat
	list := "[" + many("0,", 10_000_000) + "0]"
	for place, files := range map[string]files{
		"main.json:1:2000008":     {"main.json": `{"queues":` + list + "}"},
		"main.yaml:1:2000003":     {"main.yaml": "a: " + list},
		"main.properties:50001:1": {"main.properties": many("broker.id=1\n", 900_000)},
		"main.sh:1:1000001":       {"main.sh": many("a ", 1_000_000)},
		"main.tf:1:500003":        {"main.tf": "a = " + many("1+", 1_000_000)},
		"main.yaml:2:1000012":     {"main.yaml": "services: {k: {image: apache/kafka,\n  command: " + many("a ", 1_000_000) + "}}"},
		"d.json:1:1999996": {"d.json": `{"queues":` + list + "}", "r.conf": "load_definitions = /d.json",
			"main.yaml": "services: {mq: {image: rabbitmq, volumes: [./d.json:/d.json, ./r.conf:/etc/rabbitmq/rabbitmq.conf]}}"},
	} {
		t.Run(place, func(t *testing.T) {
			cmd := exec.CommandContext(t.Context(), "sh", "-c", "ulimit -v 4000000 && ulimit -t 20 && exec mqsim import --lang en main.*")
			cmd.Dir = filetree.New(t, files)
			out, err := cmd.CombinedOutput()
			start := string(out[:min(len(out), 1000)])
			require.EqualError(t, err, "exit status 2", start)
			require.Regexp(t, place+`: the files? ha\w+ more than [\d,]+ (values|words)`, start)
		})
	}
}
