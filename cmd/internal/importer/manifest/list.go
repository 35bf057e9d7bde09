package manifest

import (
	"slices"
	"strings"

	"github.com/mqsim/mqsim/cmd/internal/importer/source"
)

// resourceList holds Kubernetes resources together with the indexes into them. Other packages change it only through
// its methods, so the indexes cannot go stale.
type resourceList struct {
	resources []*source.Tree
	byID      map[string]int   // the resources that a later definition patches; see Store.Add
	byKind    map[string][]int // by kind, without its group
}

func newResourceList() resourceList {
	return resourceList{byID: map[string]int{}, byKind: map[string][]int{}}
}

// fork returns an independent list with the same resources. Later definitions do not patch them, because both lists share their trees.
func (l *resourceList) fork() resourceList {
	out := newResourceList()
	out.resources = slices.Clone(l.resources)
	for kind, indexes := range l.byKind {
		out.byKind[kind] = slices.Clone(indexes)
	}
	return out
}

// Clear removes all resources.
func (l *resourceList) Clear() { *l = newResourceList() }

// Append adds resources as they are, even if they repeat earlier ones.
func (l *resourceList) Append(resources ...*source.Tree) {
	for _, t := range resources {
		kind := t.Str("kind")
		l.byKind[kind] = append(l.byKind[kind], len(l.resources))
		l.resources = append(l.resources, t)
	}
}

// Resources returns the resources in the order in which they were added. The caller must not change the slice.
func (l *resourceList) Resources() []*source.Tree { return slices.Clip(l.resources) }

// ResourcesOf returns the resources of a kind, which is given with its group.
func (l *resourceList) ResourcesOf(kind string) []*source.Tree {
	var out []*source.Tree
	_, name, _ := strings.Cut(kind, " ")
	for _, i := range l.byKind[name] {
		if source.KindOf(l.resources[i]) == kind {
			out = append(out, l.resources[i])
		}
	}
	return out
}
