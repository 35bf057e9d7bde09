package audit

import (
	"slices"
	"strconv"

	"github.com/mqsim/mqsim/importer"
	"github.com/mqsim/mqsim/internal/text/i18n"
)

// This file makes a fix pass the importer's start-up checks.

// faultsSince returns what the start-up checks find in a cluster and not in an earlier state of it.
func faultsSince(earlier, later *importer.Cluster) []importer.Fact {
	known := earlier.Recheck()
	return slices.DeleteFunc(later.Recheck(), func(f importer.Fact) bool { return slices.Contains(known, f) })
}

// acceptedCount returns the lowest number of servers, from that of a change up to twice as many, that the start-up checks
// accept. If there is none, or the change sets no number, it returns the value of the change.
func (p *plan) acceptedCount(c change) string {
	least, _ := strconv.Atoi(c.value)
	for n := least; n < 2*least; n++ {
		if value := strconv.Itoa(n); len(faultsSince(p.Cluster, p.With(c.section, c.name, value))) == 0 {
			return value
		}
	}
	return c.value
}

// corrections returns a further edit for each start-up check that the plan fails because of its changes to an earlier one.
// Such an edit needs what only the operator knows, such as an address, so it quotes the check.
func (p *plan) corrections(earlier *plan) (edits []edit) {
	for _, faults := range grouped(faultsSince(earlier.Cluster, p.Cluster), func(f importer.Fact) string { return f.Check }) {
		first := faults[0]
		edits = append(edits, edit{
			current: []Setting{{At: placeOf(first.At)}},
			text:    i18n.Textf("what the start-up check %s then requires", first.Check),
			note:    i18n.Textf("With only the other changes, the check %s reports: %s.", first.Check, first.Text),
		})
	}
	return edits
}
