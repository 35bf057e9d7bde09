package kube

import (
	"cmp"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/cmd/internal/importer/deployment"
	"github.com/mqsim/mqsim/cmd/internal/importer/image"
	"github.com/mqsim/mqsim/cmd/internal/importer/native"
	"github.com/mqsim/mqsim/cmd/internal/importer/product"
	"github.com/mqsim/mqsim/cmd/internal/importer/source"
)

// This file reads the resources of the operators that defaults.yaml describes. They have the same keys at other paths.

// tabulatedOperator reads a resource that a preset describes. It reports false if the resource has no servers.
func (r *Reader) tabulatedOperator(t *source.Tree, p *product.Preset) bool {
	kraft := slices.ContainsFunc(p.Parts, func(part product.ResourcePart) bool {
		return strings.Contains(part.Roles, "controller") && len(part.Groups(t.Get("spec"))) > 0
	})
	model := ""
	for _, part := range p.Parts {
		for _, group := range part.Groups(t.Get("spec")) {
			m := r.tabulatedServers(t, part.Model, group)
			model = part.Model
			if kraft {
				m.Items = append(m.Items, source.Item{Name: "process.roles", Value: part.Roles, At: m.At})
			} else if model == "kafka" {
				m.Items = append(m.Items, source.Item{Name: "zookeeper.connect", Value: "${servers}", At: m.At})
			}
			r.AddServers(m)
		}
	}
	if model != "" {
		r.Log.Assume(model, t.At, t.Str("kind"), "the settings that %s adds are not known, so the broker's defaults are assumed", p.Name)
		r.Log.AccountForKeys(model, t.Get("spec"), tabulatedKeys)
	}
	return model != ""
}

var tabulatedKeys = source.AnyOf(`deletionPolicy clusterDef\w* componentSpecs podTemplate halted storage \w+Policy`)

// tabulatedServers returns the servers of a group. A key of the group counts before one of the mappings around it.
func (r *Reader) tabulatedServers(t *source.Tree, model string, group []*source.Tree) *deployment.Machine {
	get := func(paths ...string) (found *source.Tree) {
		for _, level := range group {
			for _, path := range paths {
				found = cmp.Or(found, level.Get(strings.Split(path, ".")...))
			}
		}
		return found
	}
	m := r.machineOf(t, group[0], model, "broker")
	m.At, m.Cluster, m.Style = group[0].At, r.manifests.ClusterName(t),
		map[string]product.Style{"kafka": product.PropertiesStyle, "rabbitmq": product.ConfStyle}[model]
	m.Version = product.PlainVersion(model, get("version", "serviceVersion", "image.productVersion"))
	m.Place(deployment.PlacementOf(cmp.Or(get("podTemplate.spec", "schedulingPolicy", "config"), group[0])))
	size := cmp.Or(get("storage.resources.requests.storage", "config.resources.storage.logDirs.capacity"),
		cmp.Or(get("volumeClaimTemplates").Items()...).Get("spec", "resources", "requests", "storage"))
	m.Space, _ = source.BytesOf(size.Str())
	if get("storageType").Str() == "Ephemeral" {
		m.Disk = deployment.DiskLost
	} else if size != nil {
		m.Disk = deployment.DiskKept
	}
	for _, level := range slices.Backward(group) {
		for _, file := range level.Pairs("configOverrides") {
			if image.KafkaFilePath.MatchString("kafka/" + file.Name) {
				m.Items = append(m.Items, file.Value.Settings()...)
			}
		}
	}
	if name := get("configSecret.name", "configuration.secretName"); name != nil {
		files := r.manifests.SecretFiles(t, name.Text)
		if files == nil {
			r.Files.NotFound(model, name.At, "configSecret", "Secret "+name.Text)
		}
		for _, file := range files.Pairs() {
			if model == "rabbitmq" {
				m.Items = append(m.Items, native.ReadConf(&r.Log.Notes, file.Value.Text, file.Value.From)...)
			} else if image.KafkaFilePath.MatchString("kafka/" + file.Name) {
				m.Items = append(m.Items, r.Log.ReadProperties(file.Value.Text, file.Value.From)...)
			}
		}
	}
	return m
}
