package origin

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/faults"
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/models/blocker"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/sim"
)

func window(name string, from, to sim.Time, hosts ...string) faults.Window {
	return faults.Window{Name: name, From: from * sim.Second, To: to * sim.Second, Hosts: hosts, TookHold: true}
}

// waited returns a run with an incident from 20 s to 50 s, which has a reason from 30 s on.
func waited(kind blocker.Kind, because, hosts string) *result.Result {
	why := result.Reason{Blocker: string(kind), Because: because, Hosts: hosts, From: result.Int(30), To: result.Int(50), Text: i18n.Raw("waits")}
	return &result.Result{Ended: result.Int(100), Incidents: []result.Incident{{From: result.Int(20), To: result.Int(50), Reasons: []result.Reason{why}}}}
}

func TestPropose(t *testing.T) {
	type windows = []faults.Window
	kill, delay := window("kill", 20, 60, "b1"), window("delay", 5, 90, "b1", "b2")
	for name, c := range map[string]struct {
		kind           blocker.Kind
		because, hosts string
		faults         windows
		want           string
	}{
		"it began with the incident":     {blocker.Rebalance, "", "", windows{kill}, "kill"},
		"it hit the host":                {blocker.StaleRoute, "", "b2", windows{kill, window("pause", 25, 60, "b2")}, "pause"},
		"another one had held for long":  {blocker.StaleRoute, "", "b1", windows{delay, kill}, "kill"},
		"it was over":                    {blocker.StaleRoute, "", "b1", windows{window("early", 1, 5, "b1")}, ""},
		"it came later":                  {blocker.StaleRoute, "", "b1", windows{window("late", 40, 60, "b1")}, ""},
		"it only held at the time":       {blocker.Rebalance, "", "", windows{delay}, ""},
		"two are as likely":              {blocker.Rebalance, "", "", windows{kill, window("crash", 25, 60, "c0")}, ""},
		"the cause needs no fault":       {blocker.SlowConsumer, "", "b1", windows{kill}, ""},
		"the cause names its own reason": {blocker.NoEligible, "common.no-power", "b1", windows{kill}, ""},
	} {
		r := waited(c.kind, c.because, c.hosts)
		Propose(r, c.faults)
		require.Equal(t, c.want, r.Incidents[0].Reasons[0].Fault, name)
	}
}

func TestTellNamesTheOccurrencesThatClientsFelt(t *testing.T) {
	all := []faults.Window{window("kill", 1, 5, "b0"), window("kill", 20, 60, "b1"), window("kill", 25, 60, "b2"), window("kill", 70, 80, "b3")}
	r := waited(blocker.StaleRoute, "", "b1")
	r.Harms = []result.Harm{{Kind: result.HarmFailed, Reasons: r.Incidents[0].Reasons[:1:1]}}
	r.Harms[0].Reasons = append(r.Harms[0].Reasons, result.Reason{Text: i18n.Raw("other"), From: result.Int(35), To: result.Int(36)})
	Propose(r, all)
	Tell(r, all, func(own []faults.Window) i18n.Text {
		var hosts []string
		for _, w := range own {
			hosts = append(hosts, w.Hosts...)
		}
		return i18n.Raw(strings.Join(hosts, " "))
	})
	require.Equal(t, "b1 b2; waits", r.Incidents[0].Reasons[0].Chain().En)
	require.Equal(t, "b1 b2; waits", r.Harms[0].Reasons[0].Chain().En, "sends that failed in that wait")
	require.Equal(t, "other", r.Harms[0].Reasons[1].Chain().En)
}
