package compare

import (
	"crypto/sha256"
	"encoding/hex"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/cmd/internal/importer"
	"github.com/mqsim/mqsim/internal/auditrecord"
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/base/textfile"
)

// This file finds the changes in what the importer does not read, by comparing the text of its spans.

// unreadItem is something that was not read, with a digest of its content.
type unreadItem struct {
	importer.Omission
	digest string
}

// hasNameOf ignores the folder, as the gate does, because that may have been renamed.
func (u unreadItem) hasNameOf(other unreadItem) bool {
	return path.Base(u.Name) == path.Base(other.Name)
}

func (u unreadItem) hasFileOf(other unreadItem) bool { return u.At.File == other.At.File }

// findUnreadChanges returns the items that both sides have with other contents, and those whose file is gone. The gate itself judges a new item.
func findUnreadChanges(base, now *side, was, is *importer.Cluster) (changes []auditrecord.Change) {
	add := func(u unreadItem, why i18n.Text, content string) {
		changes = append(changes, auditrecord.Change{Name: u.Name, At: wordPlace(u.At), Why: why, Path: now.nameFiles(u.At.File), Digest: content})
	}

	// An item stays in its file, unless that is gone and so may have been renamed.
	before, after := base.listUnread(was), now.listUnread(is)
	isEqual := func(old, u unreadItem) bool {
		return old.hasNameOf(u) && old.digest == u.digest && (old.hasFileOf(u) || !slices.ContainsFunc(after, old.hasFileOf))
	}

	unused := slices.Clone(before) // each stands for one item, so that a copy from dev to prod is a change
	for _, u := range after {
		switch i := slices.IndexFunc(unused, func(old unreadItem) bool { return isEqual(old, u) }); {
		case i >= 0: // namesakes in a file keep their order, so that a swap of their values is a change too
			isNamesake := func(old unreadItem) bool { return old.hasNameOf(u) && old.hasFileOf(u) }
			unused = slices.Concat(slices.DeleteFunc(slices.Clone(unused[:i]), isNamesake), unused[i+1:])
		case !slices.ContainsFunc(before, u.hasNameOf):
		case slices.ContainsFunc(now.groups[u.Name], func(file string) bool { return file != u.Name }):
			add(u, i18n.Textf("%s, or a file that is read with it, has changed: %s", u.Name, u.Why), u.digest)
		default:
			add(u, i18n.Textf("%s has changed: %s", u.Name, u.Why), u.digest)
		}
	}

	for _, old := range before {
		isListed := func(u unreadItem) bool { return isEqual(old, u) || old.hasFileOf(u) }
		isRead := func(c *importer.Cluster) bool { return slices.Contains(listFiles(c), old.At.File) }
		if !old.Assumed && !slices.ContainsFunc(after, isListed) && !slices.ContainsFunc(now.clusters, isRead) {
			add(old, i18n.Textf("%s was not read, and has been removed or no longer concerns the cluster", old.Name), "removed")
		}
	}
	return changes
}

// listFiles returns the files that were read for a cluster. Its Reading lacks a chart's templates that only declare topics or queues.
func listFiles(c *importer.Cluster) []string {
	files := slices.Clone(c.Reading.Files)
	for _, s := range c.Declared {
		if s.At.File != "" && !slices.Contains(files, s.At.File) {
			files = append(files, s.At.File)
		}
	}
	return files
}

// findUnreadable returns what the work tree newly cannot read in the files that defined the servers of a cluster which it lacks.
func findUnreadable(now *side, was *importer.Cluster) (changes []auditrecord.Change) {
	for _, o := range now.unread {
		isKnown := slices.ContainsFunc(was.Reading.Unread, func(old importer.Omission) bool { return old.Name == o.Name })
		hadServer := slices.ContainsFunc(was.Reading.Servers, func(s importer.Server) bool { return s.At.File == o.At.File })
		if hadServer && !isKnown {
			changes = append(changes, auditrecord.Change{Name: o.Name, At: wordPlace(o.At), Why: o.Why})
		}
	}
	return changes
}

// listUnread leaves out what exceeds a limit, which always fails, and the items of a scenario, which its runs judge.
func (s *side) listUnread(c *importer.Cluster) (items []unreadItem) {
	for _, o := range c.Reading.Unread {
		if !o.OverLimit && c.Scenario == "" {
			items = append(items, unreadItem{o, digest(s.selectContent(c, o))})
		}
	}
	return items
}

// selectContent returns the text for which an item stands.
func (s *side) selectContent(c *importer.Cluster, o importer.Omission) (content []string) {
	spans, ofImporter := c.Reading.Spans[o]
	if !ofImporter { // inputs.Find has left whole files out
		for _, file := range s.groups[o.Name] {
			content = append(content, s.readLines(file)...)
		}
		return content
	}

	lines := s.readLines(o.At.File)
	for _, span := range spans {
		content = append(content, lines[min(span.First-1, len(lines)):min(span.Last, len(lines))]...)
	}

	if !o.Assumed && filepath.Base(o.Name) != filepath.Base(o.At.File) { // it can name a file, such as one that is copied into an image
		content = append(content, s.readLines(filepath.Join(filepath.Dir(o.At.File), o.Name))...)
	}
	return content
}

// readLines takes a file that cannot be read as empty. The ID of its content stands for one that a sparse checkout leaves out.
func (s *side) readLines(name string) []string {
	data, err := s.reading.Open(name)
	if err != nil {
		return []string{s.tree.FindSparseID(name, s.isRevision)}
	}
	return strings.Split(string(textfile.Decode(data)), "\n")
}

// digest returns a short word for some lines. Their comments, indentation and line endings do not count, nor does the comma that
// a further element of a list brings.
func digest(lines []string) string {
	var text []byte
	for _, line := range lines {
		line = strings.TrimSpace(line)
		if line != "" && line[0] != '#' {
			text = append(text, strings.TrimSuffix(line, ",")+"\n"...)
		}
	}

	sum := sha256.Sum256(text)
	return hex.EncodeToString(sum[:4])
}
