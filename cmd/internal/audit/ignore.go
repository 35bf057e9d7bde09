package audit

import (
	"cmp"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/cmd/internal/importer"
	"github.com/mqsim/mqsim/internal/auditrecord"
	"github.com/mqsim/mqsim/internal/base/i18n"
)

// blockedPublish is the finding that RabbitMQ's publishers hang on a dead connection. That depends on their library, which no
// file shows. To ignore it says that they do not.
const blockedPublish = "interrupt_blocked_publish"

// requireSendOK is the finding that RocketMQ's producers take a weak acknowledgement for a success. To ignore it says that they do not.
const requireSendOK = "requireSendOK"

// inApplication has, for each model, the producer's key that only the code of an application decides, and what ignoring it assumes.
var inApplication = map[string]struct {
	key     string
	assumes i18n.Msg
}{
	rabbitmq: {blockedPublish, "publishers are assumed not to block"},
	rocketmq: {requireSendOK, "producers are assumed to treat every status other than SEND_OK as a failure"},
}

// stuckByDefaults is the rule of a blocked publish that amqp091-go, with its own heartbeat, would not have reached.
const stuckByDefaults = "rabbitmq.stuck-by-defaults"

// IgnorableIDs returns the IDs that can be ignored, apart from those of what was not read: the audit's own, for
// Options.Ignore, and those of the importer's checks.
func IgnorableIDs() []string {
	ids := []string{laggingID, blockedPublish, requireSendOK, ownLimits}
	ids = append(ids, idsOf(slices.Concat(defects[kafka], defects[rocketmq], defects[rabbitmq]))...)
	for _, r := range catalogue {
		if r.ignorable {
			ids = append(ids, r.id)
		}
	}
	for _, check := range importer.Checks() {
		ids = append(ids, check.ID)
	}
	return ids
}

// applyIgnored removes the findings that the user has suppressed, and lists all that was suppressed.
func applyIgnored(c *auditrecord.Cluster, p *plan) {
	for _, x := range p.Reading.Ignored {
		c.Ignored = append(c.Ignored, auditrecord.Item{ID: x.ID, Name: i18n.Raw(x.ID), Text: x.Text, At: placeOf(x.At)})
	}
	if p.Model == kafka && slices.Contains(p.opt.Ignore, laggingID) {
		c.Ignored = append(c.Ignored, auditrecord.Item{ID: laggingID, Name: i18n.Raw(laggingID), Text: i18n.T("this failure was not simulated")})
	}
	if own, ok := inApplication[p.Model]; ok && slices.Contains(p.opt.Ignore, own.key) {
		c.Ignored = append(c.Ignored, auditrecord.Item{ID: own.key, Name: i18n.Raw(own.key), Text: own.assumes.Text()})
	}
	if p.Model != rocketmq && slices.Contains(p.opt.Ignore, ownLimits) {
		c.Ignored = append(c.Ignored, auditrecord.Item{ID: ownLimits, Name: i18n.Raw(ownLimits),
			Text: i18n.T("the limits of single topics and queues were not simulated")})
	}
	for _, item := range p.listUnreadLimits() {
		if slices.Contains(p.opt.Ignore, item.ID) {
			c.Ignored = append(c.Ignored, auditrecord.Item{ID: item.ID, Name: i18n.Raw(item.ID), Text: item.Text, At: item.At})
		}
	}
	for _, g := range otherGrounds {
		occurs := slices.ContainsFunc(c.Events, func(e auditrecord.Event) bool { return slices.Contains(strings.Fields(e.Objections), string(g.Kind)) })
		if id := string(g.Kind); occurs && slices.Contains(p.opt.Ignore, id) {
			c.Ignored = append(c.Ignored, auditrecord.Item{ID: id, Name: i18n.Raw(id), Text: g.Label.Text()})
		}
	}

	kept := []auditrecord.Finding{}
	for _, f := range c.Findings {
		if f.ID == inApplication[p.Model].key {
			f.Checks = []string{f.ID}
		}
		if ruleOf(f.ID).ignorable {
			f.Checks = []string{f.ID}
			if slices.Contains(p.opt.Ignore, f.ID) {
				c.Ignored = append(c.Ignored, auditrecord.Item{ID: f.ID, Name: i18n.Raw(f.ID), Text: f.Effects[0], At: cmp.Or(f.Places...)})
				continue
			}
		}
		kept = append(kept, f)
	}
	c.Findings = kept
}
