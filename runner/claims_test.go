package runner

import (
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"sync"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/internal/study"
	"github.com/mqsim/mqsim/internal/testutil/testflag"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/models/blocker"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/scenarios"
)

// A printed wait is a claim: so much of the incident is due to that setting. So with a third of the setting that wait shrinks to what
// the broker still waits then, and the rest of the incident stays. This is tried for each wait that the default report of a library
// system prints. And of all incidents fewer than one in twenty may have a part without a reason.
func TestNamedSettingsDecideByTheirPart(t *testing.T) {
	testflag.Campaign(t)
	var mu sync.Mutex
	total, unexplained, tested := 0, 0, 0
	t.Run("library", func(t *testing.T) {
		for _, entry := range lightLibrary(t) {
			t.Run(entry.Name, func(t *testing.T) {
				t.Parallel()
				sc := load(t, entry.Name)
				for _, r := range libraryRun(t, entry.Name).Results {
					all, without := unexplainedIn(r)
					claims := claimsOf(t, r, sc.System(r.System).Table)
					mu.Lock()
					total, unexplained, tested = total+all, unexplained+without, tested+len(claims)
					mu.Unlock()
					for _, c := range claims {
						c.check(t, entry)
					}
				}
			})
		}
	})
	t.Logf("%d incidents, %d with an unexplained part, %d claims", total, unexplained, tested)
	require.Less(t, unexplained*20, total, "of %d incidents", total)
	require.Greater(t, tested, 100)
}

func unexplainedIn(r *result.Result) (all, without int) {
	for _, in := range r.Incidents {
		if in.Open {
			continue
		}
		all++
		if slices.ContainsFunc(in.Reasons, isUnknown) {
			without++
		}
	}
	return all, without
}

func judgedRun(t *testing.T, how manner, sc *scenarios.Scenario, system string) *result.Result {
	x, err := executeAs(how, sc, sc.System(system), sc.Seed, "", nil)
	require.NoError(t, err)
	defer x.release()
	d, err := x.judge()
	require.NoError(t, err)
	return d.res
}

// claim is that a setting decides over a part of an outage.
type claim struct {
	system  string
	outage  result.Incident
	setting string
	value   int
	unit    result.Number // of the setting's values; 0: they count copies
	part    result.Number // how long it is
	paces   result.Number // of pauses behind it: they take up what it loses until their next turn
}

func isUnknown(why result.Reason) bool { return why.Blocker == string(blocker.Unknown) }

// waitsOf returns the known reasons of an incident, each with its setting only if that decides how long it lasts.
func waitsOf(in *result.Incident) []result.Reason {
	waits := slices.DeleteFunc(slices.Clone(in.Reasons), isUnknown)
	for i := range waits {
		if w := &waits[i]; w.Incidental || w.Unexpired {
			w.Setting, w.Value = "", ""
		}
	}
	return waits
}

// These blockers end without the help of the fault: when it is detected, or in the steps that follow.
var (
	detections    = []blocker.Kind{blocker.Undetected, blocker.FailedReplica, blocker.DeadMember, blocker.DeadConnection}
	recoverySteps = []blocker.Kind{
		blocker.Election, blocker.NoController, blocker.Rebalance,
		blocker.ServerStarting, blocker.AwaitingTables, blocker.MirrorSync, blocker.SlowReplica,
		blocker.StaleRoute, blocker.Reconnecting, blocker.TCPBackoff, blocker.Subscription, blocker.Polling, blocker.Waiting,
	}
)

func endsByItself(why result.Reason) bool {
	return slices.Contains(detections, blocker.Kind(why.Blocker)) || slices.Contains(recoverySteps, blocker.Kind(why.Blocker))
}

// isPace reports whether a wait may be a pause between two tries, and so is neither a detection nor the fault itself.
func isPace(why result.Reason) bool {
	isCircumstance := !endsByItself(why) && blocker.StageOf(&why) == blocker.Circumstance
	return isCircumstance || slices.Contains(recoverySteps, blocker.Kind(why.Blocker))
}

// claimsOf returns the settings that the default report names for its longest stop, each with the length of its waits.
func claimsOf(t *testing.T, r *result.Result, table *models.Table) (out []claim) {
	stops := slices.DeleteFunc(slices.Clone(r.Incidents), func(in result.Incident) bool { return in.Kind != result.Down })
	if len(stops) == 0 {
		return nil
	}
	longest := slices.MaxFunc(stops, func(a, b result.Incident) int { return a.Length().Cmp(b.Length()) })
	if len(longest.ByPartition) > 0 {
		return nil // it has no single counterpart in a changed run
	}

	text, _, _ := strings.Cut(rendered(t, "markdown", &result.File{Results: []*result.Result{r}}, "en"), "<details")
	text = strings.ReplaceAll(text, `\`, "")
	waits := waitsOf(&longest)
	for i, p := range waits {
		_, name, _ := strings.Cut(p.Setting, ".")
		value, err := strconv.Atoi(p.Value)
		isPrinted := strings.Contains(text, "("+name+"="+p.Value+")") || strings.Contains(text, "("+name+"="+p.Value+";")
		if err != nil || !isPrinted || strings.HasSuffix(name, "Ratio") { // a limit on disk usage is neither a time nor a number of copies
			continue
		}

		c := claim{system: r.System, outage: longest, setting: p.Setting, value: value, unit: unitOf(table, p.Setting), part: p.To - p.From}
		for _, later := range waits[i+1:] {
			if value, err := strconv.Atoi(later.Value); err == nil && isPace(later) {
				c.paces += result.Number(value) * unitOf(table, later.Setting)
			}
		}
		if same := slices.IndexFunc(out, func(other claim) bool { return other.setting == c.setting }); same >= 0 {
			out[same].part, out[same].paces = out[same].part+c.part, c.paces
		} else {
			out = append(out, c)
		}
	}
	return out
}

// unitOf is what 1 means as the value of a setting.
func unitOf(table *models.Table, setting string) result.Number {
	word, name, _ := strings.Cut(setting, ".")
	section, _ := models.SectionNamed(word)
	switch def := table.Find(section, name); def.Kind {
	case models.KindSeconds:
		return result.Int(1)
	case models.KindMillis:
		return result.Int(1) / 1000
	}
	return 0
}

// steps are those in which somebody looks whether a time is over: as a share of it in percent, and in seconds.
var steps = map[string]struct{ share, seconds int64 }{
	"broker.zookeeper.session.timeout.ms":          {0, 4}, // ticks of 2 s, and the last ping was up to a third of the session ago
	"broker.haSendHeartbeatInterval":               {0, 1},
	"broker.replica.lag.time.max.ms":               {50, 1},
	"producer.reconnect.backoff.max.ms":            {20, 0}, // its jitter
	"producer.heartbeat":                           {50, 1},
	"broker.heartbeat":                             {50, 1}, // the same timeout, if the client has no value of its own
	"broker.net_ticktime":                          {25, 1},
	"broker.controllerHeartBeatTimeoutMills":       {0, 5},
	"broker.broker.session.timeout.ms":             {13, 1},
	"broker.controller.quorum.election.timeout.ms": {100, 1},
}

// newIn is how long an outage waited for what it had not waited for before, or had to wait for again, or how much
// longer for a state that lasts as long as its fault.
func newIn(in, before *result.Incident) (sum result.Number) {
	old := waitsOf(before)
	for _, p := range waitsOf(in) {
		i := slices.IndexFunc(old, func(q result.Reason) bool { return p.Text == q.Text && p.Setting == q.Setting })
		if i < 0 {
			sum += p.To - p.From
			continue
		}
		if !endsByItself(p) {
			sum += max(0, (p.To-p.From)-(old[i].To-old[i].From))
		}
		old = slices.Delete(old, i, i+1)
	}
	return sum
}

// lowerLimits has, for a setting, the one with which the broker limits it.
var lowerLimits = map[string]string{
	"broker.group.consumer.session.timeout.ms":    "broker.group.consumer.min.session.timeout.ms",
	"consumer.session.timeout.ms":                 "broker.group.min.session.timeout.ms",
	"broker.group.consumer.heartbeat.interval.ms": "broker.group.consumer.min.heartbeat.interval.ms",
}

// check repeats the run with a third of the value, with three replicas, with a minimum of one in sync, without retries, or with a higher limit.
func (c *claim) check(t *testing.T, entry scenarios.Entry) {
	sc, problems := scenarios.LoadFor(entry.File, entry.Data, []string{c.system}) // a system that is like it may refuse the setting
	require.Empty(t, problems)

	o := &c.outage
	other := c.value / 3
	switch {
	case strings.HasSuffix(c.setting, ".min.insync.replicas"), strings.HasSuffix(c.setting, "nSyncReplicas"):
		other = 1
	case strings.HasSuffix(c.setting, ".max.poll.interval.ms"): // the stop comes from exceeding it, not from waiting for it
		other, c.unit = c.value*3, 0
	case strings.HasSuffix(c.setting, ".max.retries"), strings.HasSuffix(c.setting, ".maxReconsumeTimes"):
		other = 0
	case c.unit == 0:
		other = 3
	}
	if sc.Set(c.system+"."+c.setting, strconv.Itoa(other)) != nil { // brokers have limits
		other = c.value * 2 / 3
		if limit := lowerLimits[c.setting]; limit != "" {
			require.NoError(t, sc.Set(c.system+"."+limit, strconv.Itoa(other)))
		}
		require.NoError(t, sc.Set(c.system+"."+c.setting, strconv.Itoa(other)), "the claim cannot be tried")
	}

	waits := slices.DeleteFunc(waitsOf(o), func(p result.Reason) bool { return p.Setting != c.setting })
	slack := result.Int(3) / 2
	took, others := result.Number(0), result.Number(0) // the same outage; it may be gone, or wait for others in the place of this
	for _, in := range judgedRun(t, manner{}, sc, c.system).Incidents {
		near := o.From-slack < in.From && in.From < waits[0].From+slack
		if near && in.Side == o.Side && in.Kind == result.Down && in.Length() > took {
			took, others = in.Length(), newIn(&in, o)
		}
	}
	step := steps[c.setting]
	still := result.Number(other) * c.unit
	still += still*result.Number(step.share)/100 + result.Int(step.seconds) + result.Int(1)/2
	still *= result.Number(len(waits))
	before := o.To - o.From
	text := fmt.Sprintf("%s, %s: %s outage of %s s, %s s of it by %s=%d; with %d it takes %s s",
		entry.Name, c.system, o.Side, before, c.part, c.setting, c.value, other, took)
	if took > before-c.part+still+c.paces+others {
		t.Error(text, "- too long")
	}
	if c.unit > 0 && took < before-c.part-c.paces-result.Int(2) {
		t.Error(text, "- too short")
	}
}

var assignment = regexp.MustCompile(`[a-z][A-Za-z0-9.-]*[.A-Z-][A-Za-z0-9.-]*=[A-Za-z0-9-]+|acks=[a-z0-9]+`)

// remarkOnRocketMQ5 is the remark by which a lesson about an older version points to a newer one. The recipes of
// internal/study run that setting on the newest version, with a control.
var remarkOnRocketMQ5 = regexp.MustCompile(`(?:[Ii]n 5\.x,|Since 5\.4)[^.]*inSyncReplicas=2`)

// What a lesson or an answer says about a setting was run: its scenario has a system with that value, or is the better for it.
func TestSettingsInLessonsAreRun(t *testing.T) {
	texts := map[string]string{}
	for _, e := range scenarios.Library() {
		texts[e.Name] = load(t, e.Name).LessonText.En
	}
	for _, c := range study.Cards() {
		if c.Scenario != "" { // the advice before the figures also names settings that this run does not vary
			texts[c.Scenario] += " " + c.Shown().En
		}
	}

	checked := 0
	for name, text := range texts { //mqsim:unordered each is checked for itself
		values := valuesIn(load(t, name))
		for _, claim := range assignment.FindAllString(remarkOnRocketMQ5.ReplaceAllString(text, ""), -1) {
			require.True(t, values[claim] || helps(t, name, claim), "%s: no system has %s, and it takes no finding away", name, claim)
			checked++
		}
	}
	require.Positive(t, checked, "no text names a setting")
}

// valuesIn are the settings that are in force in some system of a scenario, or are set while it runs.
func valuesIn(sc *scenarios.Scenario) map[string]bool {
	values := map[string]bool{}
	note := func(set *models.Setting, text string, _ bool) {
		_, name, _ := strings.Cut(set.Key(), ".")
		values[name+"="+text] = true
	}
	for _, op := range slices.Concat(sc.Setup, sc.Operations) {
		for _, e := range op.Definition {
			values[e.Name+"="+e.Value] = true
		}
	}
	for _, sys := range sc.Systems {
		sys.Set.Visit(note)
		for i := range sys.Streams {
			sys.Set.ForStream(&sys.Streams[i]).Visit(note)
		}
	}
	return values
}

// helps says whether a setting at least halves a finding of some system.
func helps(t *testing.T, name, setting string) bool {
	for _, sys := range load(t, name).Systems {
		for _, section := range []string{"broker", "topic", "queue", "policy", "producer", "consumer"} {
			sc := load(t, name)
			setting, value, _ := strings.Cut(setting, "=")
			if sc.Set(sys.Name+"."+section+"."+setting, value) != nil {
				continue
			}
			after := judgedRun(t, manner{plain: true}, sc, sys.Name)
			before := judgedRun(t, manner{plain: true}, load(t, name), sys.Name)
			for _, metric := range []string{
				"write_downtime", "read_downtime", "lost", "skipped", "duplicates", "reordered", "given_up",
			} {
				if was := before.Metrics[metric]; was > 0 && 2*after.Metrics[metric] <= was {
					return true
				}
			}
		}
	}
	return false
}
