package source

import (
	"cmp"
	"path/filepath"
	"slices"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/scenarios"
)

// Log collects the notes about the files, and what was left out of them.
type Log struct {
	Notes
	Omissions []Entry
}

// NewLog returns an empty log.
func NewLog() *Log { return &Log{Notes: Notes{Idle: map[string]bool{}, Extents: Extents{}}} }

// Omission is something in the files that was not used.
type Omission struct {
	Name string // a service, resource, file, folder or variable
	Why  result.Text
	At   Place
	// Assumed says that it was read, and that the simulation rests on an assumption about it.
	Assumed bool
	// OverLimit says that the files have it, and that it was left out because of a limit of mqsim.
	OverLimit bool
	// ID names it for ignoring: the ID of the check that reported it, or else "unread:" and its Name. It is empty for
	// what was skipped or is over a limit.
	ID string
}

// Entry is an Omission while the files are read.
type Entry struct {
	Omission
	Model  string // the product that it concerns; "" for any
	Unread bool
	Inert  bool // it cannot remove a fault that keeps a server from starting or joining
	// Parts are the places in the same file of all that it stands for, if its own place is only the first.
	Parts []Place
}

// Skip notes something that is left out because it cannot change a result.
func (l *Log) Skip(at Place, name string, why i18n.Msg, args ...any) {
	l.Omissions = append(l.Omissions, Entry{Omission: Omission{Name: Starred(name), Why: i18n.Textf(why, args...), At: at}})
}

// Unread notes, and warns of, something that can change a result and was not read.
func (l *Log) Unread(model string, at Place, name string, why i18n.Msg, args ...any) {
	l.Warn(at, name, why, args...)
	l.Omissions = append(l.Omissions,
		Entry{Omission: Omission{Name: cmp.Or(Starred(name), filepath.Base(at.File)), Why: i18n.Textf(why, args...), At: at}, Model: model, Unread: true})
}

// UnreadParts is Unread for several entries or commands of one file, which are told as one. It notes nothing if there are none.
func (l *Log) UnreadParts(model string, parts []Place, name string, why i18n.Msg, args ...any) {
	if len(parts) > 0 {
		l.Unread(model, parts[0], name, why, args...)
		l.Omissions[len(l.Omissions)-1].Parts = parts
	}
}

// Assume notes, and warns of, something that was read and is simulated in a way that the files do not prove.
func (l *Log) Assume(model string, at Place, name string, why i18n.Msg, args ...any) {
	l.Unread(model, at, name, why, args...)
	l.Omissions[len(l.Omissions)-1].Assumed = true
}

// OverLimit notes, and warns of, something that is left out because of a limit of mqsim.
func (l *Log) OverLimit(model string, at Place, why i18n.Msg, args ...any) {
	l.Unread(model, at, "", why, args...)
	l.Omissions[len(l.Omissions)-1].OverLimit = true
}

// unreadFile records that a file which a key refers to could not be read, and warns of it.
func (l *Log) unreadFile(model string, at Place, key, file string, why result.Text) {
	l.Warn(at, key, "%s", why)
	l.Omissions = append(l.Omissions, Entry{Omission: Omission{Name: file, Why: why, At: at}, Model: model, Unread: true})
}

// Undetermined warns of a setting whose value is not known.
func (l *Log) Undetermined(model string, at Place, key string) {
	l.Unread(model, at, key, "the value cannot be determined from the files, so the default is used")
}

// OmissionsOf returns, without repetitions, the omissions that concern a product.
func (l *Log) OmissionsOf(model string) (skipped, unread []Omission) {
	seen := map[Omission]bool{}
	for _, o := range l.Omissions {
		switch {
		case seen[o.Omission] || (o.Model != "" && o.Model != model):
		case o.Unread:
			unread = append(unread, o.Omission)
		default:
			skipped = append(skipped, o.Omission)
		}
		seen[o.Omission] = true
	}
	return skipped, unread
}

// WarnedAt reports whether a place has a warning. One that is not in a file needs none.
func (l *Log) WarnedAt(at Place) bool {
	return at.IsZero() || slices.ContainsFunc(l.Warnings, func(p scenarios.Problem) bool { return at == Place{File: p.File, Line: p.Line, Col: p.Col} })
}
