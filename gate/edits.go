package gate

import (
	"cmp"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/internal/auditrecord"
	"github.com/mqsim/mqsim/internal/base/i18n"
)

// This file places the changed keys of a deployment at their lines, and names the changed lines that are not simulated.

// locateKeys moves each changed key to the line whose edit has changed it. That can be in another file, such as the values of a template.
func (p *clusterPair) locateKeys() {
	for i, d := range p.keys {
		p.keys[i].at = cmp.Or(p.now.Source.Lines[strings.TrimPrefix(d.Key, p.name.System+".")], d.at)
	}
}

// declineEdits warns of each edit that is not simulated, and lists it among the changes.
// If the change loses storage, the edits that move it have been judged.
func (p *clusterPair) declineEdits(losesStorage bool) {
	list := slices.DeleteFunc(slices.Clone(p.now.Source.Unsimulated), func(e auditrecord.Edit) bool { return e.MovesStorage && losesStorage })
	var all []Difference
	first := 0
	for i, e := range list {
		all = append(all, Difference{Scenario: p.name.Scenario, Key: e.Name, Base: e.Base, New: e.New, at: e.At, path: p.name.path})
		if i+1 == len(list) || !sharesWarning(e, list[i+1]) {
			why := i18n.Textf("as far as mqsim can tell, this is not simulated, or another line overrides it (%s)", all[first].at)
			p.decline(p.name, NotSimulated, all[first:], why)
			first = i + 1
		}
	}

	if len(all) > 0 {
		p.changes = append(p.changes, changedScenario{scenario: p.name.Scenario, keys: all, known: true})
	}
}

// hunkGap is how far apart two lines can be that a diff still shows together.
const hunkGap = 7

// sharesWarning reports whether two edits belong to one new or removed block, or to one hunk. A key whose value can be shown is worth its own line.
func sharesWarning(a, b auditrecord.Edit) bool {
	if a.Block != "" && a.Block == b.Block {
		return true
	}

	file, line := splitPlace(a.At)
	nextFile, nextLine := splitPlace(b.At)
	return file == nextFile && nextLine-line <= hunkGap && isHidden(a.Base, a.New) && isHidden(b.Base, b.New)
}

// isHidden reports whether no value of a change can be shown.
func isHidden(was, is string) bool {
	return was+is == auditrecord.Hidden || (was == auditrecord.Hidden && is == auditrecord.Hidden)
}
