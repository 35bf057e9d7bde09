package audit

import (
	"cmp"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/internal/auditrecord"
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/result"
)

// wordVerdict sums the audit up. It gives an all-clear only if every failure was simulated, all files were read,
// and they list the topics or queues.
func wordVerdict(c *auditrecord.Cluster, t translator) (text, level string) {
	verdict, severity := countFindings(c)
	if severity == "" {
		verdict, severity = wordWithoutFindings(c)
	}
	if n := fewestSeeds(c); n > 1 {
		verdict = sentences(verdict, i18n.Textf("Each failure ran with %d seeds.", n))
	}
	if !c.Unseen.IsZero() {
		verdict, severity = sentences(verdict, c.Unseen), cmp.Or(severity, auditrecord.Medium)
	}
	if n := len(namesOf(c.Ignored)); n > 0 {
		verdict = sentences(verdict, i18n.Pluralf(n, "%d check was ignored.", "%d checks were ignored.", n))
	}
	return t.in(verdict), cmp.Or(string(severity), "clean")
}

// countFindings counts the findings by severity. The highest one is "" if the cluster has none.
func countFindings(c *auditrecord.Cluster) (text result.Text, highest auditrecord.Severity) {
	n, bySeverity := len(c.Findings), map[auditrecord.Severity]int{}
	for i := range c.Findings {
		bySeverity[severityOf(&c.Findings[i])]++
	}
	var counts []result.Text
	for _, severity := range severities {
		if count := bySeverity[severity]; count > 0 {
			counts, highest = append(counts, i18n.Textf("%d %s", count, severityNames[severity])), cmp.Or(highest, severity)
		}
	}
	return i18n.Pluralf(n, "%d finding: %s.", "%d findings: %s.", n, i18n.Join(counts, ", ")), highest
}

// fewestSeeds returns the fewest seeds with which a failure that can be a finding was simulated.
func fewestSeeds(c *auditrecord.Cluster) (fewest int) {
	for i := range c.Events {
		if e := &c.Events[i]; e.ID != healthyID && !e.Inherent {
			fewest = min(cmp.Or(fewest, e.Seeds), e.Seeds)
		}
	}
	return fewest
}

// wordWithoutFindings returns the verdict on a cluster that has no finding, and how much doubt remains.
func wordWithoutFindings(c *auditrecord.Cluster) (result.Text, auditrecord.Severity) {
	switch unread := namesOf(listOmitted(&c.Reading, false)); {
	case len(listInconclusive(c)) > 0:
		return i18n.T("No verdict: some failures could not be simulated."), auditrecord.High
	case slices.ContainsFunc(c.Reading.Unread, func(item auditrecord.Item) bool { return item.OverLimit }):
		return i18n.T("No verdict: a part of the configuration exceeds a limit of mqsim and was left out."), auditrecord.High
	case len(unread) > 0:
		return i18n.Pluralf(len(unread), "Nothing found in what was read. This result is conditional: %s was not read and can change it.",
			"Nothing found in what was read. This result is conditional: %s were not read and can change it.", abridged(unread)), auditrecord.Medium
	case len(c.Reading.Unread) > 0:
		return i18n.T("Nothing found in what was simulated. This result is conditional: the real cluster can differ in what is listed as uncertain."),
			auditrecord.Medium
	}
	text := i18n.T("Nothing found: no simulated failure loses an acknowledged message or causes downtime of more than a minute.")
	var expected []result.Text
	for i := range c.Events {
		switch e := &c.Events[i]; {
		case e.Inherent && e.Lost:
			expected = append(expected, i18n.Textf("the loss and the downtime if %s", e.Text))
		case e.LossOnly || larger(e.Downtime.Writes, e.Downtime.Reads).Cmp(longOutage) > 0:
			expected = append(expected, i18n.Textf("the downtime if %s", e.Text))
		}
	}
	if len(expected) > 0 {
		text = sentences(text, i18n.Textf("This does not count %s.", abridged(expected)))
	}
	return text, ""
}

// sentences joins two texts of whole sentences, of which either may be empty.
func sentences(a, b result.Text) result.Text {
	return result.Text{En: strings.TrimSpace(a.En + " " + b.En), Zh: a.In("zh") + b.In("zh")}
}
