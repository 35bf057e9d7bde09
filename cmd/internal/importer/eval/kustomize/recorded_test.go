package kustomize

import (
	"fmt"
	"reflect"
	"slices"
	"strings"
	"testing"

	"github.com/mqsim/mqsim/cmd/internal/importer/eval/recorded"
	"github.com/mqsim/mqsim/cmd/internal/importer/source"
	"github.com/mqsim/mqsim/internal/base/lazyregexp"
)

const base = `
apiVersion: kafka.strimzi.io/v1beta2
kind: Kafka
metadata: {name: bus, labels: {tier: a}}
spec: {config: {isr: 3}, list: [{name: a}, {name: b}]}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: mq}
spec:
  template:
    spec:
      containers: [{name: mq, image: "kafka:3.8", env: [{name: A, value: a}, {name: B, value: b}], ports: [{containerPort: 1, name: a}]}]
---
apiVersion: v1
kind: ConfigMap
metadata: {name: conf}
data: {a: "1"}
`

func folderWith(probe string) map[string]string {
	return map[string]string{"kustomization.yaml": "resources: [base.yaml]\n" + probe, "base.yaml": base, "a.env": "# note\nb=\"2\" # $c\n"}
}

// collector is a Receiver that keeps the resources.
type collector struct{ resources []*source.Tree }

func (c *collector) Add(resource *source.Tree)              { c.resources = append(c.resources, resource) }
func (*collector) Inflate(_, _ *source.Tree)                {}
func (*collector) Account(*source.Tree, *lazyregexp.Regexp) {}

func parsed(text string) []*source.Tree {
	return source.NewLog().ReadYAML(text, source.Place{File: "kustomization.yaml"})
}

// changes returns the number of resources, and those that differ from the base.
func changes(resources []*source.Tree) string {
	lines := []string{fmt.Sprint(len(resources), " resources")}
	for _, resource := range resources {
		metadata := resource.Get("metadata")
		metadata.Keys = slices.DeleteFunc(metadata.Keys, func(k source.Key) bool { return k.Name == formerNames || k.Name == formerNamespaces })
		if !slices.ContainsFunc(parsed(base), func(old *source.Tree) bool { return reflect.DeepEqual(old.Plain(), resource.Plain()) }) {
			lines = append(lines, fmt.Sprint(resource.Plain()))
		}
	}
	slices.Sort(lines)
	return strings.Join(lines, "\n")
}

func TestAgainstKustomize(t *testing.T) {
	tool := recorded.Tool{Version: "kustomize version", Command: "kustomize build", Files: folderWith,
		Normalize: func(out string) string { return changes(parsed(out)) }}
	recorded.Compare(t, "testdata/kustomize.yaml", tool, func(in string) (string, bool) {
		log, texts, out := source.NewLog(), folderWith(in), &collector{}
		k := New(out, recorded.Files(texts, log), log)
		k.Finish(k.Build(parsed(texts["kustomization.yaml"])[0], nil, 0))
		return changes(out.resources), len(log.Warnings) > 0
	})
}
