package native

import (
	"cmp"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/cmd/internal/importer/product"
	"github.com/mqsim/mqsim/cmd/internal/importer/source"
)

// This file names the profiles of Spring Boot that are not active and would change a client.

// profile is a file or a document that counts only for a profile.
type profile struct {
	name       string
	properties source.Items // with relaxed names
}

// accountForProfiles names the inactive profiles that set something which the clients use, unless the user has chosen others.
func (r *Reader) accountForProfiles(active source.Items) {
	if len(r.Options.Profiles) > 0 {
		return
	}

	for _, p := range r.inactive {
		used := map[string]string{} // the product, by property
		for _, it := range slices.Concat(active, p.properties) {
			if model := findAffectedProduct(it); model != "" {
				used[it.Name] = model
				for _, reference := range springPlaceholder.FindAllStringSubmatch(it.Value, -1) {
					used[relaxed(reference[1])] = model
				}
			}
		}

		var parts []source.Place
		for _, it := range p.properties {
			if model := used[it.Name]; model != "" {
				parts = append(parts, it.At)
				r.Out.UsesBroker(model, it)
			}
		}
		r.Log.UnreadParts("", parts, "", "its profile %[1]s is not active; use --profile %[1]s to include it", p.name)
	}
}

// findAffectedProduct returns the product whose clients a property can change, or "".
func findAffectedProduct(it source.Item) string {
	model := product.Name.FindString(it.Name)
	switch {
	case springProperties[it.Name] != "", notSimulated.MatchString(it.Name + "=" + strings.ToLower(it.Value)),
		springClient.MatchString(it.Name) && !springHarmless.MatchString(it.Name):
		return cmp.Or(model, "rabbitmq")
	case ownDurability.MatchString(it.Name):
		return model
	}
	return ""
}

// relaxNames gives properties the names by which Spring compares them, and keeps their spelling in As.
func relaxNames(properties source.Items) source.Items {
	for i, it := range properties {
		properties[i].As, properties[i].Name = it.Name, forAllBindings(relaxed(it.Name))
	}
	return properties
}
