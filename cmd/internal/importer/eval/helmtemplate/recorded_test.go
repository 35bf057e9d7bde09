package helmtemplate

import (
	"cmp"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/cmd/internal/importer/eval/recorded"
	"github.com/mqsim/mqsim/cmd/internal/importer/source"
)

const values = `
strict: no
capital: Off
letter: y
quoted: "no"
count: 3
ratio: 1.50
zero: 0.0
octal: 010
hex: 0x10
grouped: 1_000
exponent: 1e3
large: 1048576
own: {isr: ""}
common: {isr: 3, acks: all}
`

func chartWith(probe string) map[string]string {
	return map[string]string{
		"Chart.yaml":           "{apiVersion: v2, name: bus, version: 1.2.3, description: A bus, annotations: {isr: '2'}}",
		"values.yaml":          values,
		"conf/a.txt":           "a=1",
		"templates/_probe.tpl": probe,
		"templates/out.yaml":   `out: {{ include "bus/templates/_probe.tpl" . | replace "<no value>" "" | toJson }}`,
	}
}

func TestAgainstHelm(t *testing.T) {
	helm := recorded.Tool{Version: "helm version --short", Command: "helm template bus .", Files: chartWith, Normalize: func(out string) string {
		return source.NewLog().ReadYAML(out, source.Place{})[0].Str("out")
	}}
	recorded.Compare(t, "testdata/helm.yaml", helm, func(in string) (string, bool) {
		log, texts, at := source.NewLog(), chartWith(in), source.Place{File: "Chart.yaml"}
		files := recorded.Files(texts, log)
		chart := &Chart{Name: "bus", Folder: at, Metadata: log.ReadYAML(texts["Chart.yaml"], at)[0], Values: log.ReadYAML(values, at)[0]}
		e := New("bus", files, &source.Budget{}, log)
		var last *Template
		for _, name := range []string{"templates/_probe.tpl", "templates/out.yaml"} {
			last = &Template{File: files.FromDisk(name), Chart: chart, Name: "bus/" + name}
			require.Empty(t, e.Add(last), in)
		}
		docs, failures := e.Render(last)
		return cmp.Or(docs...).Str("out"), len(failures)+len(log.Warnings) > 0
	})
}
