package importer

import (
	"cmp"
	"path"

	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/hclsyntax"
)

// This file reads the containers of Terraform's provider for Docker.

// dockerContainer adds a docker_container as a service of Compose.
func (m *module) dockerContainer(b *hclsyntax.Block) {
	at, image := placeOfRange(b.TypeRange), m.own(b, "image")
	if a := b.Body.Attributes["image"]; a != nil && len(a.Expr.Variables()) == 1 && unset(image.str()) { // docker_image.NAME.image_id
		reference := a.Expr.Variables()[0]
		image = cmp.Or(m.referredName(append(reference[:min(2, len(reference)):min(2, len(reference))], hcl.TraverseAttr{Name: "name"})), image)
	}
	volumes, aliases := &tree{kind: list, at: at}, &tree{kind: list, at: at}
	m.inner(b.Body, func(name string, body *hclsyntax.Body) {
		get := func(names ...string) *tree { return m.attribute(body, names...) }
		switch name {
		case "volumes", "mounts":
			source, kind := "volume", "volume"
			if host := get("host_path"); host != nil || get("type").str() == "bind" {
				source, kind = "./"+path.Clean(unknownFolder.ReplaceAllString(cmp.Or(host, get("source")).str(), "")), "bind"
			} else if own := get("volume_name", "source").str(); !unset(own) {
				source = cmp.Or(own, source)
			} else {
				source += "-" + m.own(b, "name").str() + "-" + path.Base(get("container_path", "target").str())
			}
			volumes.list = append(volumes.list, object(placeOfRange(body.SrcRange), "type", kind, "source", source, "target", get("container_path", "target")))
		case "networks_advanced":
			aliases.list = append(aliases.list, get("aliases").items()...)
		case "upload":
			if file := get("file"); isConfig(file.str()) {
				m.unread("", file.at, "upload", "this key was not read")
			}
		}
	})
	name := m.own(b, "name")
	if name == nil || unset(name.str()) {
		name = &tree{text: b.Labels[len(b.Labels)-1], at: at}
	}
	m.containers.open = true // networks and ports are not read, so addresses cannot be checked
	m.containers.services.set(key{name.text, at, object(at, "image", image, "container_name", name, "hostname", m.own(b, "hostname"),
		"environment", m.own(b, "env"), "command", m.own(b, "command"), "entrypoint", m.own(b, "entrypoint"), "volumes", volumes, "aliases", aliases)})
}
