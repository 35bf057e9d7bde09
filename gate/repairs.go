package gate

import (
	"path"
	"slices"

	"github.com/mqsim/mqsim/internal/auditrecord"
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/checker/impact"
)

// This file finds what a change only uncovers, or leaves to an assumption.

// assumed is the doubt about a change whose effect rests on something that no file states, and that both sides were given.
const assumed Doubt = "assumed"

// reportGuesses names the assumptions that one side has taken from the other.
func (p *clusterPair) reportGuesses() {
	for _, guess := range p.now.Source.Guesses {
		p.decline(p.name, assumed, nil, guess)
	}
}

// repairsFile reports whether the new audit has read a file that had an error in the baseline. Defaults stood in for its settings there.
// If another file has changed too, the audits have to be compared all the same.
func (p *clusterPair) repairsFile() bool {
	return p.now.Source.BesideRepair == "" && slices.ContainsFunc(p.base.Reading.Unread, func(item auditrecord.Item) bool {
		name := path.Base(item.Name.En)
		isFile := func(file string) bool { return path.Base(file) == name }
		isNowRead := slices.ContainsFunc(p.now.Reading.Files, isFile) && len(p.now.findUnread(item)) == 0
		return !item.Assumed && isFile(item.At.File) && isNowRead && !slices.ContainsFunc(p.base.Reading.Files, isFile)
	})
}

// excuseSplits names the splits of a cluster that replaces a single server, and returns the other changes. The same failure took
// that server down altogether, and it had no peers from which it could have stayed apart.
func (p *clusterPair) excuseSplits(worse []*change) []*change {
	if len(p.base.Hosts) != 1 || len(p.now.Hosts) <= 1 {
		return worse
	}

	return slices.DeleteFunc(worse, func(c *change) bool {
		isSplit := c.effects[0].Symptom == auditrecord.Symptom(impact.Stuck)
		if isSplit {
			p.decline(p.name, newCluster, nil, i18n.Textf("%s; the baseline was a single server, which could not show that", c.describe(p.now, Regression).Why))
		}
		return isSplit
	})
}
