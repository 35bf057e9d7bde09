package gate

import (
	"path"
	"slices"

	"github.com/mqsim/mqsim/internal/base/i18n"
)

// reportLostFiles fails the files that the baseline has read and the new audit could not, and reports whether there are any. Defaults then
// stand in for their settings, so any other difference would be about a cluster that nobody deploys.
func (p *clusterPair) reportLostFiles() (found bool) {
	for _, item := range p.now.Reading.Unread {
		name := path.Base(item.Name.En)
		isFile := func(file string) bool { return path.Base(file) == name }
		if item.Assumed || !slices.ContainsFunc(p.base.Reading.Files, isFile) || len(p.base.findUnread(item)) > 0 ||
			slices.ContainsFunc(p.now.Reading.Files, isFile) {
			continue
		}

		why := i18n.Textf("%s; nothing else of this cluster was compared", locate(i18n.Textf(colon, item.Name, item.Text), item.At))
		p.report(Problem{Class: Regression, Failures: []string{"unread:" + name}, Why: why, at: item.At.Short()}, nil)
		found = true
	}
	return found
}
