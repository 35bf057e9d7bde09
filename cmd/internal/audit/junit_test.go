package audit

import (
	"encoding/xml"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/internal/auditrecord"
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/base/junit"
	"github.com/mqsim/mqsim/result"
)

func junitOf(t *testing.T, r *Report) (all junit.Suites, names []string) {
	t.Helper()
	require.NoError(t, xml.Unmarshal([]byte(rendered(t, r, "junit", "en")), &all))
	for _, suite := range all.Suites {
		for _, c := range suite.Cases {
			names = append(names, c.Class+"/"+c.Name)
		}
	}
	return all, names
}

func TestJUnitNamesDoNotDependOnResults(t *testing.T) {
	r := cleanSample()
	_, want := junitOf(t, r)
	require.Equal(t, []string{"my-cluster/A node crashes", "my-cluster/Rolling restart"}, want)

	c := r.Clusters[0]
	c.Events[0].Writes, c.Events[1].Writes = result.Never, result.Never
	c.Events[0].Found, c.Events[1].Found = true, true
	c.Findings = []auditrecord.Finding{{ID: "quorum-queues", Title: name("A node crashes"), Failures: []string{"dies", "rolling"},
		Change: []result.Text{name("a fix")}}}
	all, got := junitOf(t, r)
	require.Equal(t, want, got)
	for _, one := range all.Suites[0].Cases {
		require.Contains(t, one.Failure.Text, "a fix")
	}
}

func TestJUnitFailsACaseIfTheGateFails(t *testing.T) {
	unread := func(item auditrecord.Item) func(*auditrecord.Cluster) {
		return func(c *auditrecord.Cluster) { c.Reading.Unread = []auditrecord.Item{item} }
	}
	found := func(f auditrecord.Finding) func(*auditrecord.Cluster) {
		return func(c *auditrecord.Cluster) { c.Findings = []auditrecord.Finding{f} }
	}
	for what, c := range map[string]struct {
		gate   string
		change func(*auditrecord.Cluster)
	}{
		"not read":            {"uncertain", unread(auditrecord.Item{Name: name("conf")})},
		"assumed":             {"uncertain", unread(auditrecord.Item{Name: name("conf"), Assumed: true})},
		"over a limit":        {"loss", unread(auditrecord.Item{Name: name("conf"), OverLimit: true})},
		"probable fault":      {"uncertain", found(auditrecord.Finding{ID: probablyBroken, Outage: result.Never})},
		"loss with the fixes": {"loss", found(auditrecord.Finding{ID: "flush", Failures: []string{"dies"}, Loss: true})},
		"not simulated":       {"loss", func(c *auditrecord.Cluster) { c.Events[0].Unplayed = i18n.Raw("the run was invalid") }},
		"short outage":        {"outage=30s", func(c *auditrecord.Cluster) { c.Events[0].LongestOutage = result.Int(31) }},
	} {
		r := cleanSample()
		var err error
		r.gate, err = ParseGate(c.gate)
		require.NoError(t, err)
		all, _ := junitOf(t, r)
		require.Empty(t, r.Failures(r.gate, "en"), what)
		require.Zero(t, all.Failures+all.Errors, what)

		c.change(r.Clusters[0])
		all, _ = junitOf(t, r)
		require.Len(t, r.Failures(r.gate, "en"), 1, what)
		require.Equal(t, 1, all.Failures+all.Errors, what)
	}
}

func TestJUnitSkipsWhatWasNotReadWithoutAGate(t *testing.T) {
	r := cleanSample()
	r.Clusters[0].Reading.Unread = slices.Repeat([]auditrecord.Item{{Name: name("conf")}}, 2)
	all, names := junitOf(t, r)
	require.Equal(t, 2, all.Suites[0].Skipped)
	require.Equal(t, []string{"my-cluster/conf", "my-cluster/conf (2)"}, names[2:])
}
