package cli

import (
	"crypto/sha256"
	"encoding/hex"
	"path"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"github.com/mqsim/mqsim/importer"
	"github.com/mqsim/mqsim/internal/evidence/auditrecord"
	"github.com/mqsim/mqsim/internal/text/i18n"
	"github.com/mqsim/mqsim/internal/text/lazyregexp"
	"github.com/mqsim/mqsim/internal/text/plain"
)

// This file finds the changes in what the importer does not read, by comparing its text.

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
		at := u.At.File + ":" + strconv.Itoa(max(u.At.Line, 1))
		changes = append(changes, auditrecord.Change{Name: u.Name, At: at, Why: why, Path: now.nameFiles(u.At.File), Digest: content})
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
		isRead := func(c *importer.Cluster) bool { return slices.Contains(c.Reading.Files, old.At.File) }
		if !old.Assumed && !slices.ContainsFunc(after, isListed) && !slices.ContainsFunc(now.clusters, isRead) {
			add(old, i18n.Textf("%s was not read, and has been removed or no longer concerns the cluster", old.Name), "removed")
		}
	}
	return changes
}

// listUnread leaves out what exceeds a limit, which always fails, and the items of a scenario, which its runs judge.
func (s *side) listUnread(c *importer.Cluster) (items []unreadItem) {
	for _, o := range c.Reading.Unread {
		if !o.OverLimit && c.Scenario == "" {
			items = append(items, unreadItem{o, digest(s.selectContent(o))})
		}
	}
	return items
}

// selectContent returns the text for which an item stands. The syntax may be any, also that of a template, so it goes by indentation.
func (s *side) selectContent(o importer.Omission) []string {
	if group := s.groups[o.Name]; group != nil {
		var lines []string
		for _, file := range group {
			lines = append(lines, s.readLines(file)...)
		}
		return lines
	}

	lines, at := s.readLines(o.At.File), o.At.Line-1
	isFile := filepath.Base(o.Name) == filepath.Base(o.At.File) || at < 0 || at >= len(lines)
	switch {
	case o.Assumed && (isFile || findKey(lines[at], o.Name) == "" || terraformBlock.MatchString(lines[at])):
		return nil // it was read, and has no single value that the simulation may lack
	case isFile:
		return lines
	}

	if term := selectTerm(lines[at:], findKey(lines[at], o.Name)); term != nil {
		return term
	}
	if o.Assumed {
		return lines[at:findEnd(lines, at)]
	}

	// It can name a file, such as one that is copied into an image.
	return slices.Concat(selectBlocks(lines, at, o.Name), s.readLines(filepath.Join(filepath.Dir(o.At.File), o.Name)))
}

// readLines takes a file that cannot be read as empty. The ID of its content stands for one that a sparse checkout leaves out.
func (s *side) readLines(name string) []string {
	data, err := s.reading.Open(name)
	if err != nil {
		return []string{s.tree.FindSparseID(name, s.isRevision)}
	}
	return strings.Split(string(plain.UTF8(data)), "\n")
}

// keyLine matches a line that begins with a key, or opens a block.
var keyLine = lazyregexp.New(`^[\s-]*["']?[\w./-]+["']?\s*[:=]|\{\s*$`)

// terraformBlock matches the head of a resource or module, whose label names a cluster and no setting.
var terraformBlock = lazyregexp.New(`^\s*(resource|module)\s+"`)

// erlangToken matches a brace, and whatever can hide one: a string, a quoted atom, a character or a comment.
var erlangToken = lazyregexp.New(`(?s)[{}]|"(\\.|[^"\\])*"|'(\\.|[^'\\])*'|\$\\?.|%[^\n]*`)

// selectTerm returns the Erlang tuple of a key that begins on the first line, or nil. Indentation does not delimit it.
func selectTerm(lines []string, key string) []string {
	start := strings.Index(lines[0], "{"+key+",")
	if key == "" || start < 0 {
		return nil
	}

	text, depth := strings.Join(lines, "\n")[start:], 0
	for _, token := range erlangToken.FindAllStringIndex(text, -1) {
		switch text[token[0]] {
		case '{':
			depth++
		case '}':
			depth--
		}
		if depth == 0 {
			return strings.Split(text[:token[0]], "\n")
		}
	}
	return lines
}

// findKey returns the part of a name that a line has, in lower case, or "". The name of a nested key begins with those of its parents.
func findKey(line, name string) string {
	line, name = strings.ToLower(line), strings.ToLower(name)
	for !strings.Contains(line, name) {
		_, name, _ = strings.Cut(name, ".")
	}
	return name
}

// setsKey reports whether a name is the key of a line or its whole value, as in a list of variables. A heredoc or a merge has text elsewhere.
func setsKey(line, name string) bool {
	key := findKey(line, name)
	_, rest, _ := strings.Cut(strings.ToLower(line), key)
	rest = strings.TrimLeft(rest, "\"' \t\r")
	return key != "" && keyLine.MatchString(line) && (rest == "" || rest[0] == ':' || rest[0] == '=') && !strings.Contains(rest, "<<")
}

// selectBlocks returns the block of a key. For anything else, such as a command, it returns the blocks around each line that has
// the name, because the importer names only the first.
func selectBlocks(lines []string, at int, name string) (selected []string) {
	if setsKey(lines[at], name) {
		return lines[at:findEnd(lines, at)]
	}

	end := 0
	for i, line := range lines {
		if i < end || (i != at && (isBlank(line) || !strings.Contains(line, name))) {
			continue
		}

		head := findHead(lines, i, name)
		if head < 0 { // a script
			return lines
		}
		end = findEnd(lines, head)
		selected = append(selected, lines[head:end]...)
	}
	return selected
}

// findHead returns the line of the innermost key around a line, or -1. The line itself counts only if it has the name.
func findHead(lines []string, at int, name string) int {
	limit := measureDepth(lines[at])
	if strings.Contains(lines[at], name) {
		limit++
	}

	for ; at >= 0 && limit > 0; at-- {
		if depth := measureDepth(lines[at]); depth < limit && !isBlank(lines[at]) {
			if keyLine.MatchString(lines[at]) {
				return at
			}
			limit = depth
		}
	}
	return -1
}

// findEnd returns the first line that is neither indented below a key nor continues its line.
func findEnd(lines []string, head int) int {
	end := head + 1
	for end < len(lines) && (isBlank(lines[end]) || measureDepth(lines[end]) > measureDepth(lines[head]) ||
		strings.HasSuffix(strings.TrimSpace(lines[end-1]), `\`)) {
		end++
	}
	return end
}

// measureDepth ranks a line by its indentation. In YAML, the entries of a list may stand in the column of their key.
func measureDepth(line string) int {
	text := strings.TrimLeft(line, " \t")
	depth := 2 * (len(line) - len(text))
	if strings.HasPrefix(text, "- ") {
		depth++
	}
	return depth
}

// isBlank reports whether a line is empty or a comment.
func isBlank(line string) bool {
	text := strings.TrimSpace(line)
	return text == "" || text[0] == '#'
}

// digest returns a short word for some lines. Their comments, indentation and line endings do not count.
func digest(lines []string) string {
	var text []byte
	for _, line := range lines {
		if !isBlank(line) {
			text = append(text, strings.TrimSpace(line)+"\n"...)
		}
	}

	sum := sha256.Sum256(text)
	return hex.EncodeToString(sum[:4])
}
