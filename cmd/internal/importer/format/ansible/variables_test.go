package ansible

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/cmd/internal/importer/eval/jinja"
	"github.com/mqsim/mqsim/cmd/internal/importer/host"
	"github.com/mqsim/mqsim/cmd/internal/importer/image"
	"github.com/mqsim/mqsim/cmd/internal/importer/source"
	"github.com/mqsim/mqsim/cmd/internal/importer/work"
)

func testScope() scope {
	env := work.NewEnv(work.Options{}, source.Access{})
	r := &Reader{Env: env, hosts: host.New(env, nil, image.New(env, nil, nil, nil), nil)}
	p := &ansibleProject{r: r,
		inventory: r.inventoryOf([]*source.Tree{ReadINI("[kafka]\na n=1 ansible_host=10.0.0.7\nb n=2", source.Place{File: "hosts", Line: 1, Col: 1})})}
	r.loadVariables(p.inventory, nil)
	s := p.scope()
	s.host, s.vars = p.hosts[0], r.Log.ReadYAML(`{port: 9092, url: "{{ inventory_hostname }}:{{ port }}", loop: "{{ loop }}", twice: "{{ [again, again] }}",
		again: "{{ twice }}", opts: {x: 1, y: yes}}`, source.Place{File: "vars", Line: 1, Col: 1})[0]
	return s
}

func TestJinja(t *testing.T) {
	for template, want := range map[string]string{
		`{{ url }} {{ port + 1 }} {{ '%s-%d' % (url, 7 // 2) }} {{ url[:1] ~ url[-1] }}`:                      "a:9092 9093 a:9092-3 a2",
		`{{ groups.kafka | map('extract', hostvars, 'n') | join('+') }}`:                                      "1+2",
		`{{ ansible_default_ipv4.address.split('.') | last | int * 2 }}`:                                      "14",
		`{% for k, v in opts.items() if k != 'z' %}{{ k }}={{ v }} {% endfor %}`:                              "x=1 y=True ",
		`{% set l = [] %}{% for h in groups.kafka %}{% set _ = l.append(h) %}{% endfor %}{{ l | length }}`:    "2",
		`{% set ns = namespace(n=0) %}{% for i in range(4) %}{% set ns.n = ns.n + i %}{% endfor %}{{ ns.n }}`: "6",
		"{% if missing is defined %}\na\n{% elif '3.10' is version('3.9', '>=') %}\nb\n{% endif %}\nc":        "b\nc",
		"a {#- note -#} b {%- raw %}{{ c }}{% endraw %}":                                                      "ab{{ c }}",
		`{{ missing | default(2) }} {{ missing }} {{ lookup('env', 'X') }} {{ port | hash }} {{ loop }}`:      "2 ${unknown} ${unknown} ${unknown} ${unknown}",
		"{% if ansible_memtotal_mb > 9 %}\nmin.insync.replicas=2\n{% endif %}":                                "min.insync.replicas=${unknown}\n",
	} {
		require.Equal(t, want, source.Revealed(testScope().jinja().Render(template, source.Place{File: "t", Line: 1, Col: 1}).Content()), template)
	}
}

func TestRenderedLinesKeepTheirPlaces(t *testing.T) {
	d := testScope().jinja().Render("{# one\ntwo #}\n{% for h in groups.kafka %}\nx={{ h }}\n{% endfor %}\ny=1\n", source.Place{File: "t", Line: 1, Col: 1})
	require.Equal(t, []source.Line{{Text: "x=a", At: source.Place{File: "t", Line: 4, Col: 1}},
		{Text: "x=b", At: source.Place{File: "t", Line: 4, Col: 1}}, {Text: "y=1", At: source.Place{File: "t", Line: 6, Col: 1}}}, d.Lines)
}

func TestEndlessJinjaEnds(t *testing.T) {
	for _, template := range []string{`{{ twice }}`, `{{ ) + 1 }}`, "{{ " + strings.Repeat("(", 9000) + " }}", "{{ " + strings.Repeat("not ", 9000) + "1 }}",
		strings.Repeat(`{% for i in range(99) %}`, 9) + "x", `{% set ns = namespace() %}{% set ns.self = ns %}{{ ns }}`,
		`{{ url[5:-9] }}{{ [][0] }}{% endif %}{{}}{%-%}`,
		"{{ 'a'" + strings.Repeat("|to_json", 40) + " }}",
		`{% set a = 'x' %}{% set a.b = a %}{% set a.c = a %}{% set n = namespace() %}{% set n.v = [a] %}`,
		"{% set a = {} %}" + strings.Repeat(`{% set a = {'x': a, 'y': a} %}`, 40) + "{{ a|combine(a, recursive=true) }}"} {
		s := testScope()
		s.steps = maxJinjaSteps - 20_000
		require.NotPanics(t, func() { s.jinja().Render(template, source.Place{File: "t", Line: 1, Col: 1}) }, template)
	}
}

func TestRenderedTextIsLimited(t *testing.T) {
	template := `{% for i in range(100) %}{% for j in range(20) %}` + strings.Repeat("x", 30_000) + "\n{% endfor %}{% endfor %}"
	require.Less(t, len(testScope().jinja().Render(template, source.Place{File: "t", Line: 1, Col: 1}).Text()), 2*source.MaxDocumentGrowth)
}

// A pass of a loop costs steps even if its body is empty, so nested loops cannot outlast the budget.
func TestLoopPassesCountAsSteps(t *testing.T) {
	s := testScope()
	s.jinja().Render(`{% for i in range(50) %}{% endfor %}`, source.Place{File: "t", Line: 1, Col: 1})
	require.Greater(t, s.steps, 50*jinja.StepsPerPass)
}

func TestUndecidedJinjaStaysUnknown(t *testing.T) {
	for template, want := range map[string]string{
		`listeners={% for i in [1, 2] %}{% if ansible_memtotal_mb == i %}h:{{ i }}{% endif %}{% endfor %}`: "listeners=${unknown}",
		`{% for i in [1, 2] if ansible_memtotal_mb == i %}node.id={{ i }}{% endfor %}`:                     "node.id=${unknown}",
		`{% for i in [1, 2] %}{% if i == 2 %}{{ i }}{% endif %}{% endfor %}`:                               "2",
		`{% if ansible_memtotal_mb > 9 %}3{% else %}1{% endif %}`:                                          "${unknown}",
		`{% set n = 1 %}{% if ansible_memtotal_mb > 9 %}{% set n = 3 %}{% endif %}{{ n }}`:                 "${unknown}",
	} {
		require.Equal(t, want, source.Revealed(testScope().jinja().Render(template, source.Place{File: "t", Line: 1, Col: 1}).Content()), template)
	}
}

func TestLongInventoryIsReadToItsEnd(t *testing.T) {
	text := "[kafka]\na\n" + strings.Repeat("# note\n", 3000) + "b\n"
	require.Len(t, ReadINI(text, source.Place{File: "hosts"}).Pairs("kafka", "hosts"), 2)
}
