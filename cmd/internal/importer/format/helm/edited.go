package helm

import (
	"path"
	"strings"

	"github.com/mqsim/mqsim/cmd/internal/importer/deployment"
	"github.com/mqsim/mqsim/cmd/internal/importer/product"
	"github.com/mqsim/mqsim/cmd/internal/importer/source"
	"github.com/mqsim/mqsim/internal/base/lazyregexp"
	"github.com/mqsim/mqsim/models"
)

// This file finds the settings that a user has written into the templates of a copy of Bitnami's chart. Those templates
// are not rendered, because they need the scripts in the image.

var (
	// literalSetting matches NAME=VALUE or NAME: VALUE on a line of its own, and an entry of env:.
	literalSetting  = lazyregexp.New(`(?m)^[ \t]*(?:- name: *)?"?([\w.]+)"?(?: *[=:] *|\n\s*value: *)["']?(\w+)["']? *(?: #.*)?$`)
	templateComment = lazyregexp.New(`(?s)\{\{-? ?/\*.*?\*/ ?-?\}\}`)
)

// editedSettings returns the settings that decide replication and have a literal value in the templates of a chart, and
// the text of those templates.
func (r *Reader) editedSettings(chart source.Place, model string) (out source.Items, templates string) {
	for _, name := range r.Files.FilesBelow(chart, "templates", 3) {
		f := r.Files.FromDisk(source.Resolve(chart, name))
		if strings.HasSuffix(name, ".txt") || product.Companion.MatchString(name) ||
			(brokerTemplate.MatchString(f.Text) && !stockTemplate.MatchString(path.Base(name))) {
			continue // it configures no server, or it is rendered
		}
		text := templateComment.ReplaceAllStringFunc(f.Text, func(comment string) string { return strings.Repeat("\n", strings.Count(comment, "\n")) })
		templates += text
		for _, span := range literalSetting.FindAllStringSubmatchIndex(text, source.MaxElements) {
			it := source.Item{Name: text[span[2]:span[3]], Value: text[span[4]:span[5]]}
			if variable, ok := strings.CutPrefix(it.Name, "KAFKA_CFG_"); ok {
				it.Name, it.As = product.SettingName(variable), it.Name
			}
			if source.Decisive.MatchString(source.SettingWords.Replace(it.Name)) && product.Tables()[model].Find(models.Broker, it.Name) != nil {
				it.At = f.At.Below(strings.Count(text[:span[0]], "\n"), text[span[0]:span[1]])
				out = append(out, it)
			}
		}
	}
	return out, templates
}

// applyEdits gives the servers of a copied chart the settings in its templates. The values count more, unless they set
// the setting under a key that no template uses any longer.
func (r *Reader) applyEdits(chart source.Place, model string, servers []*deployment.Machine) {
	edits, templates := r.editedSettings(chart, model)
	for _, it := range edits {
		for _, m := range servers {
			if m.Role != "broker" {
				continue
			}
			old := m.Items.Find(it.Name)
			unused := old != nil && old.As != "" && !strings.HasPrefix(old.As, "KAFKA_") && !strings.Contains(templates, ".Values."+old.As)
			if old == nil || unused {
				m.Items = append(m.Items, it)
				r.Log.Assume(model, it.At, it.Spelling(),
					"this template was not rendered, and its setting is assumed to apply to all brokers; pass the output of helm template")
			} else if old.Value != it.Value {
				r.Log.Unread(model, it.At, it.Spelling(),
					"this template was not rendered, and another value is simulated; pass the output of helm template")
			}
		}
	}
}
