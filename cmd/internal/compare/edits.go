package compare

import (
	"cmp"
	"path/filepath"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/cmd/internal/importer"
	"github.com/mqsim/mqsim/cmd/internal/importer/edits"
	"github.com/mqsim/mqsim/internal/auditrecord"
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/base/sliceutil"
)

// This file accounts for each changed key of a cluster: it is simulated, or harmless, or part of something that was not read.
// The gate names all others as not simulated.

// accountForEdits completes the sources of the work tree's clusters. Several can share a file, so an edit that one of them simulates
// is not named for another that overrides it, and none is named twice.
func accountForEdits(base, now *side, clusters []*gatedCluster) {
	traced, isTold := map[*gatedCluster][]importer.Edit{}, map[string]bool{}
	var tracer importer.Tracer
	for _, c := range clusters {
		if c.pair == nil || c.Scenario != "" || c.pair.Scenario != "" {
			continue
		}

		traced[c], c.source.Lines = tracer.Trace(c.pair.Cluster, c.Cluster), map[string]string{}
		for _, e := range traced[c] {
			for _, key := range e.Decides {
				c.source.Lines[key] = cmp.Or(c.source.Lines[key], wordPlace(e.At))
			}
			isTold[e.ID()] = isTold[e.ID()] || len(e.Decides) > 0 || c.isInReportedItem(e)
		}
	}

	for _, c := range clusters {
		users := map[*importer.Cluster]map[string]importer.Omission{}
		if len(traced[c]) > 0 {
			users[c.pair.Cluster], users[c.Cluster] = base.findUnreadUsers(c.pair.Cluster), now.findUnreadUsers(c.Cluster)
		}

		for _, e := range traced[c] {
			if isTold[e.ID()] {
				continue
			}
			isTold[e.ID()] = true

			if change, isUsed := c.findUnreadUse(now, users, e); isUsed {
				c.source.Changed = append(c.source.Changed, change)
			} else if change, isUnread := c.findUnreadEffect(now, e); isUnread {
				c.source.Changed = sliceutil.AppendNew(c.source.Changed, change)
			} else if !e.IsIdentifying() {
				c.source.Unsimulated = append(c.source.Unsimulated, describeEdit(e, c.Model))
			}
		}
	}
}

// isInReportedItem reports whether an edit is part of something that was not read, and that the gate reports as new or changed.
func (c *gatedCluster) isInReportedItem(e importer.Edit) bool {
	own, entry := c.Reading, e.Entry()
	if e.New == nil {
		own = c.pair.Reading
	}

	return slices.ContainsFunc(listItemsAround(own, entry), func(o importer.Omission) bool {
		isNew := !slices.ContainsFunc(c.pair.Reading.Unread, func(old importer.Omission) bool { return old.Name == o.Name })
		hasChanged := slices.ContainsFunc(c.source.Changed, func(change auditrecord.Change) bool { return change.Name == o.Name })
		return isNew || hasChanged
	})
}

// listItemsAround returns what was not read, and includes an entry.
func listItemsAround(r importer.Reading, entry *edits.Entry) []importer.Omission {
	hasLine := func(s importer.Span) bool { return s.First <= entry.At.Line && entry.At.Line <= s.Last }
	return slices.DeleteFunc(slices.Clone(r.Unread), func(o importer.Omission) bool {
		return !slices.ContainsFunc(r.Spans[o], hasLine) || filepath.Clean(o.At.File) != entry.At.File
	})
}

// findUnreadEffect returns an edit as a change of something that was not read. Its text is as it was, but a server newly gets it.
func (c *gatedCluster) findUnreadEffect(now *side, e importer.Edit) (auditrecord.Change, bool) {
	if e.New == nil || !e.IsEffective {
		return auditrecord.Change{}, false
	}
	o := cmp.Or(listItemsAround(c.Reading, e.New)...)
	if o.Name == "" {
		return auditrecord.Change{}, false
	}

	why := i18n.Textf("%s has changed: %s", o.Name, o.Why)
	return auditrecord.Change{Name: o.Name, At: wordPlace(o.At), Why: why, Path: now.nameFiles(o.At.File), Digest: digest(now.selectContent(c.Cluster, o))}, true
}

// findUnreadUsers returns, for each variable, the first unread command or file that refers to it.
func (s *side) findUnreadUsers(c *importer.Cluster) map[string]importer.Omission {
	users := map[string]importer.Omission{}
	for _, o := range slices.Backward(c.Reading.Unread) {
		if o.Assumed {
			continue
		}
		for _, name := range edits.ListVariables(strings.Join(s.selectContent(c, o), "\n")) {
			users[name] = o
		}
	}
	return users
}

// findUnreadUse returns an edit as a change of the unread command or file that refers to its variable. The line that accepts it has
// a digest of the value, so a credential is only named.
func (c *gatedCluster) findUnreadUse(now *side, users map[*importer.Cluster]map[string]importer.Omission, e importer.Edit) (auditrecord.Change, bool) {
	entry := e.Entry()
	cluster, content := c.Cluster, digest([]string{entry.Variable + "=" + entry.Value})
	if e.New == nil {
		cluster, content = c.pair.Cluster, digest([]string{entry.Variable})
	}

	o, isUsed := users[cluster][entry.Variable]
	if !isUsed || entry.Variable == "" || entry.IsSecret() {
		return auditrecord.Change{}, false
	}
	why := i18n.Textf("%s has changed, and %s uses it: %s", entry.Variable, o.Name, o.Why)
	return auditrecord.Change{Name: o.Name, At: wordPlace(e.At), Why: why, Path: now.nameFiles(e.At.File), Digest: content}, true
}

func describeEdit(e importer.Edit, model string) auditrecord.Edit {
	key := auditrecord.Key{Name: e.Entry().ShowName(), Base: e.Old.ShowValue(model), New: e.New.ShowValue(model), At: wordPlace(e.At)}
	described := auditrecord.Edit{Key: key, MovesStorage: e.MovesStorage}
	if e.Block != "" {
		described.Block = digest([]string{e.At.File, e.Block})
	}
	return described
}
