package importer

import (
	"path/filepath"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/cmd/internal/importer/format/terraform"
	"github.com/mqsim/mqsim/cmd/internal/importer/source"
)

// This file finds the text for which each unread item stands.

// Span is a range of lines of a file, from First to Last and counted from 1. Last can be beyond the end of the file.
type Span = source.Span

// findSpans returns Reading.Spans.
func (r *reader) findSpans() map[Omission][]Span {
	spans, lines := map[Omission][]Span{}, map[string][]string{}
	for _, o := range r.Log.Omissions {
		if !o.Unread {
			continue
		}
		if lines[o.At.File] == nil {
			lines[o.At.File] = strings.Split(r.Files.TextOf(o.At.File), "\n")
		}

		line := ""
		if all := lines[o.At.File]; o.At.Line > 0 && o.At.Line <= len(all) {
			line = all[o.At.Line-1]
		}
		spans[o.Omission] = r.findSpansOf(o, line)
	}
	return spans
}

// findSpansOf returns the spans of an item, which begins on a given line.
func (r *reader) findSpansOf(o source.Entry, line string) (spans []Span) {
	for _, at := range o.Parts {
		spans = append(spans, r.Log.Extents.Around(at, at.Line))
	}

	// A mapping has the place of its first key, which then does not stand for it. The name of a nested key begins with those of its parents.
	isNamed := strings.Contains(strings.ToLower(line), strings.ToLower(o.Name[strings.LastIndexByte(o.Name, '.')+1:]))
	isFile := filepath.Base(o.Name) == filepath.Base(o.At.File)

	switch {
	case spans != nil:
		return slices.Compact(spans)
	case o.Assumed && (isFile || !isNamed || terraform.TerraformBlock.MatchString(line)):
		return nil // it was read, and has no single value that the simulation may lack
	case isFile:
		return []Span{source.WholeFile}
	case isNamed:
		return []Span{r.Log.Extents.Around(o.At, o.At.Line)}
	}
	return []Span{r.Log.Extents.Around(o.At, o.At.Line-1)}
}
