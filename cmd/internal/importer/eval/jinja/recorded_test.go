package jinja

import (
	"cmp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/cmd/internal/importer/eval/recorded"
	"github.com/mqsim/mqsim/cmd/internal/importer/source"
)

const variables = `
l: [3, 1, 2]
n: 3
digit: "2"
strict: off
quoted: "no"
capital: NO
letter: n
nothing:
octal: 010
hex: 0x10
grouped: 1_000
ratio: 1.50
exponent: 1e3
minutes: 1:30
opts: {b: 2, a: 1}
numbered: {1: a}
rows: [{name: a, n: 10, rack: r}, {name: b, n: 2}]
sum: "{{ n + 1 }}"
text: "{{ n }}0"
`

var ansible = recorded.Tool{
	Version: "ansible --version",
	Command: `ansible localhost -c local -e @vars.yaml -m debug -a "msg={{ lookup('template', 'probe.j2') }}"`,
	Files: func(in string) map[string]string {
		return map[string]string{"probe.j2": "<" + in + ">", "vars.yaml": variables}
	},
	Normalize: func(out string) string {
		_, result, _ := strings.Cut(out, "=>")
		return source.NewLog().ReadJSON(result, source.Place{}).Str("msg")
	},
}

// project is an Environment that has only variables.
type project struct {
	vars *source.Tree
	log  *source.Log
}

func (p project) Variable(state State, name string) *source.Tree {
	return cmp.Or(state.Locals.Peek(name), New(p, state, &source.Budget{}, p.log).Resolved(p.vars.Peek(name)))
}

func (project) HostVariable(State, string, string) *source.Tree { return nil }
func (project) Group(string) *source.Tree                       { return nil }
func (project) MayEqual(_, _ string) bool                       { return false }
func (project) File(string) (source.File, bool)                 { return source.File{}, false }
func (project) Check(State, string, source.Place)               {}
func (project) Exhausted(int) bool                              { return false }

func rendered(template string) (string, *source.Log) {
	log, at := source.NewLog(), source.Place{File: "probe.j2", Line: 1, Col: 1}
	p := project{log.ReadYAML(variables, at)[0], log}
	return source.Revealed(New(p, State{}, &source.Budget{}, log).Render(template, at).Content()), log
}

func TestAgainstAnsible(t *testing.T) {
	recorded.Compare(t, "testdata/ansible.yaml", ansible, func(in string) (string, bool) {
		out, log := rendered("<" + in + ">")
		return out, len(log.Warnings) > 0
	})
}

func TestUnsupportedCodeIsUnknownAndNamedOnce(t *testing.T) {
	out, log := rendered("{% for i in [1, 2] %}\n{{ l | sort(by=i) | first | default(1, true) }};{% endfor %}")
	require.Equal(t, "${unknown};${unknown};", out)
	require.Len(t, log.Warnings, 1)
	require.Regexp(t, "probe.j2:2:1: sort: .*pass the file that Ansible renders", log.Warnings.Error())
}

func TestLimitsGiveUnknownValues(t *testing.T) {
	for _, template := range []string{
		"{{ range(9000) | join('xxxxxxxx') }}",
		"{% for i in range(7000) %}a\nb\nc\n{% endfor %}",
		"{% for i in range(700) %}" + strings.Repeat("x", 100) + "{% endfor %}",
	} {
		out, log := rendered(template)
		require.True(t, strings.HasSuffix(strings.TrimSpace(out), source.UnknownValue), template)
		require.Len(t, log.Omissions, 1, template)
		require.True(t, log.Omissions[0].OverLimit, template)
	}
}
