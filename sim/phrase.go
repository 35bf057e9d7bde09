package sim

import (
	"strings"

	"github.com/mqsim/mqsim/internal/base/i18n"
)

// phrases maps the English of each formatted phrase of a watched run to both its languages.
type phrases struct{ texts map[string]i18n.Text }

// Phrase returns a message for use as the detail of a note, or as the reason for removing or truncating a file.
// It costs nothing: [Note.Message] translates it when the note is shown.
func Phrase(msg i18n.Msg) string { return string(msg) }

// Phrasef is [Phrase] with arguments. It returns "" in a run that is not watched, which keeps no notes.
func (w *World) Phrasef(format i18n.Msg, args ...any) string {
	if w.watch == nil {
		return ""
	}
	english := i18n.Sprintf("en", format, args...)
	if w.watch.phrases == nil {
		w.watch.phrases = &phrases{texts: map[string]i18n.Text{}}
	}
	if _, known := w.watch.phrases.texts[english]; !known {
		w.watch.phrases.texts[english] = i18n.Textf(format, args...)
	}
	return english
}

// Message returns the whole detail of the note as users read it.
func (n *Note) Message() i18n.Text {
	switch {
	case n.Other != nil && n.Detail == "to":
		return i18n.Textf("to %s", n.Other.Name)
	case n.Other != nil:
		return i18n.Textf("from %s", n.Other.Name)
	}
	if file, _, ok := n.fileAndReason(); ok {
		return i18n.Textf("%s: %s", file, n.Reason())
	}
	return n.Reason()
}

// Reason is Message without the name of the file that was removed, truncated or lost.
func (n *Note) Reason() i18n.Text {
	_, reason, _ := n.fileAndReason()
	if n.phrases != nil {
		if t, ok := n.phrases.texts[reason]; ok {
			return t
		}
	}
	if !strings.Contains(reason, " ") {
		return i18n.Raw(reason) // a path, a cause of loss or an error code
	}
	return i18n.T(i18n.Msg(reason))
}

// fileAndReason splits the detail of a note about bytes that left a file: "FILE: REASON".
func (n *Note) fileAndReason() (file, reason string, ok bool) {
	if n.What == "removed" || n.What == "lost-in-power-loss" {
		if file, reason, ok = strings.Cut(n.Detail, ": "); ok {
			return file, reason, true
		}
	}
	return "", n.Detail, false
}
