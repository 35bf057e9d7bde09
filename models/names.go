package models

import (
	"slices"
	"strings"

	"github.com/mqsim/mqsim/internal/base/credential"
	"github.com/mqsim/mqsim/internal/base/i18n"
)

// Names are settings of a manual by the section that has them: one a word, a * at its end for any rest.
type Names [NumSections]string

// Words are the names of a section as they stand.
func (n *Names) Words(s Section) []string { return strings.Fields(n[s]) }

// Has says whether a section has a name.
func (n *Names) Has(s Section, name string) bool { return n.match(s, name) != "" }

// match returns the first word of a section that covers a name, or "".
func (n *Names) match(s Section, name string) string {
	for word := range strings.FieldsSeq(n[s]) {
		if stem, open := strings.CutSuffix(word, "*"); word == name || open && strings.HasPrefix(name, stem) {
			return word
		}
	}
	return ""
}

// GoneWith is the first version without an idle setting, "" if it is still there.
func (t *Table) GoneWith(name string) string { return t.Gone[name] }

// Knows says whether the manual of a section has a name, be it of a setting that works here or of one that does not.
func (t *Table) Knows(s Section, name string) bool {
	return t.Find(s, name) != nil || t.Idle.Has(s, name) || t.Instead[name] != ""
}

// IsShowable reports whether the value of a setting is known to be harmless, so that reports and recordings may repeat it. That needs
// the exact name, because plug-ins keep their credentials in open families such as confluent.*. Of those, only switches are shown.
func (t *Table) IsShowable(name, value string) bool {
	switch {
	case credential.IsSetting(name, value):
		return false
	case len(t.SectionsOf(name)) > 0 || t.Instead[name] != "":
		return true
	case t.AccessFamily(name) != "":
		return false
	case slices.Contains(t.InFamilies, name):
		return true
	}

	isSwitch := value == "true" || value == "false"
	for s := range NumSections {
		isListed := slices.Contains(t.Idle.Words(s), name) || slices.Contains(t.Harmless.Words(s), name+"="+value)
		if isListed || (isSwitch && t.Idle.Has(s, name)) {
			return true
		}
	}
	return false
}

// Unsimulated reports whether a setting has no effect here, although that value can change the outcome on a real
// cluster. It is true of a name that the table does not know.
func (t *Table) Unsimulated(s Section, name, value string) bool {
	if set := t.Find(s, name); set != nil && (set.Effect || s == Topology) {
		return false
	}
	return !t.Harmless.Has(s, name) && !t.Harmless.Has(s, name+"="+strings.TrimSpace(value))
}

// AccessFamily returns the word of Access that covers a name in any section, such as ssl.*, or "".
func (t *Table) AccessFamily(name string) string {
	for s := range NumSections {
		if word := t.Access.match(s, name); word != "" {
			return word
		}
	}
	return ""
}

// IdleText says of a setting without effect whether that matters.
func (t *Table) IdleText(s Section, name string) i18n.Text { return t.idleText(s, name, "") }

func (t *Table) idleText(s Section, name, value string) i18n.Text {
	switch {
	case !t.Unsimulated(s, name, value):
		return i18n.T("accepted, but has no effect in the simulation")
	case t.Access.Has(s, name):
		return i18n.T("not simulated: the simulation assumes that addresses, credentials and permissions are correct")
	}
	return i18n.T("not simulated, although it can change the outcome on a real cluster")
}
