package audit

import (
	"github.com/mqsim/mqsim/cmd/internal/importer"
	"github.com/mqsim/mqsim/internal/auditrecord"
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/models/rocketmq/profile"
	"github.com/mqsim/mqsim/result"
)

// missingSlave returns the finding that the healthy run shows a SYNC_MASTER without a slave. It is not certain if the
// files leave the brokers open.
func (p *plan) missingSlave(healthy outcome) []auditrecord.Finding {
	if p.Model != rocketmq || p.count("slaves") > 0 || !healthy.hasStatus(profile.SlaveNotAvailable) {
		return nil
	}
	f := auditrecord.Finding{ID: "no-slave", Title: i18n.T("A SYNC_MASTER has no slave"), Healthy: true, Outage: result.Never,
		Effects:  []result.Text{i18n.T("even without a failure, its sends get SLAVE_NOT_AVAILABLE instead of SEND_OK; the messages are stored on the master alone")},
		Settings: p.settings(models.Broker, "brokerRole"),
		Change:   []result.Text{i18n.T("a slave with the brokerName of each master")},
		Plan:     p.describeMigration(models.Cure{Set: []string{"slaves=1"}}),
		After:    i18n.T("sends get SEND_OK while the slave is in sync"), Price: i18n.T("it requires one more machine per broker group")}
	if groups := find(p.Topology, "brokerGroups"); groups != nil && groups.From == importer.Assumed {
		f.Healthy, f.Note = false, i18n.T("This does not apply if a slave is defined in a file that was not read.")
	}
	return []auditrecord.Finding{f}
}

// hasStatus reports whether a send was acknowledged with a weak status.
func (o *outcome) hasStatus(status string) bool {
	for _, r := range o.runs {
		for _, h := range r.Harms {
			if h.Kind == result.HarmWeak && h.Status == status {
				return true
			}
		}
	}
	return false
}
