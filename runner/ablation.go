package runner

import (
	"slices"
	"strconv"
	"strings"

	"github.com/mqsim/mqsim/faults"
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/explain/ablation"
	"github.com/mqsim/mqsim/internal/explain/timeline"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/scenarios"
)

// This file connects a run with package ablation.

// ablate checks the causes of a result with reruns. A single killed process leaves too little doubt to be worth them.
func (x *execution) ablate(r *result.Result) {
	if w := x.inject.Windows; len(r.Invalid) > 0 || (len(w) == 1 && w[0].Action == "kill" && len(w[0].Hosts) == 1) {
		return
	}
	ablation.Check(ablation.Subject{
		Result: r, Factors: slices.Concat(x.faultFactors(), x.settingFactors(), x.quirkFactors()), Vary: x.varyTimer,
		Reseeded: func() *result.Result { return x.rerun(x.sc, x.seed+1) }, VetoOnly: x.how.vetoes, Correct: x.correctSetting,
	})
}

// rerun runs a changed scenario, which may be nil. The remaining faults may find nothing to act on.
func (x *execution) rerun(sc *scenarios.Scenario, seed uint64) *result.Result {
	if sc == nil {
		return nil
	}
	how := manner{rerun: true, random: true, autopsy: true, stop: x.how.stop, shuffle: x.how.shuffle}
	y, err := executeAs(how, sc, sc.System(x.sys.Name), seed, "", nil)
	if err != nil {
		return nil
	}
	if y.stopped() {
		y.release()
		return nil
	}
	d, err := y.judge()
	if err != nil {
		return nil
	}
	defer d.forget()
	if len(d.res.Invalid)+len(d.res.Broken) > 0 {
		return nil
	}
	return d.res
}

func (x *execution) rerunWith(change string, seed uint64) ablation.Rerun {
	return func() *result.Result { return x.rerun(job{sc: x.sc, sys: x.sys}.with([]string{change}), seed) }
}

// factor returns a setting or a quirk, given the change that removes it.
func (x *execution) factor(change string, c result.Condition) ablation.Factor {
	return ablation.Factor{Condition: c, Without: x.rerunWith(change, x.seed), Reseeded: x.rerunWith(change, x.seed+1)}
}

// faultFactors returns the faults and operations of the load.
func (x *execution) faultFactors() (all []ablation.Factor) {
	windows := x.view().Faults
	for _, w := range windows {
		if w.From < 0 || slices.ContainsFunc(all, func(f ablation.Factor) bool { return f.Name == w.Name }) {
			continue
		}
		sc := *x.sc
		sc.Faults = slices.DeleteFunc(slices.Clone(sc.Faults), func(s faults.Spec) bool { return w.Spec != nil && s.Name == w.Spec.Name })
		sc.Operations = slices.DeleteFunc(slices.Clone(sc.Operations), func(o faults.Operation) bool { return w.Op != nil && o.Name == w.Op.Name })
		all = append(all, ablation.Factor{
			Condition: result.Condition{Kind: result.ConditionFault, Name: w.Name, Text: timeline.WithoutFault(&w, windows)},
			Action:    w.Action, From: result.Seconds(int64(w.From)), Without: func() *result.Result { return x.rerun(&sc, x.seed) },
			Reseeded: func() *result.Result { return x.rerun(&sc, x.seed+1) },
		})
	}
	return all
}

// guarantees are the settings that define what the system is and promises. With another value it is another system.
var guarantees = []string{
	"acks", "min.insync.replicas", "replication.factor", "offsets.topic.replication.factor", "isolation.level",
	"brokerRole", "flushDiskType", "inSyncReplicas", "totalReplicas", "defaultMessageRequestMode", "clientRebalance", "x-queue-type",
}

// settingFactors returns the settings that differ from their defaults.
func (x *execution) settingFactors() (all []ablation.Factor) {
	add := func(key, usual string) {
		if !slices.ContainsFunc(all, func(f ablation.Factor) bool { return f.Name == key }) {
			all = append(all, x.factor(key+"="+usual, result.Condition{
				Kind: result.ConditionSetting, Name: key, Text: i18n.Textf("with the default %s", key+"="+usual),
			}))
		}
	}
	addChanged := func(set *models.Resolved) {
		set.Visit(func(s *models.Setting, text string, written bool) {
			usual, ok := set.Default(s)
			if ok && written && usual != text && s.Effect && s.Section != models.Topology && !slices.Contains(guarantees, s.Name) {
				add(s.Key(), usual)
			}
		})
	}
	for i := range x.sys.Streams {
		s := &x.sys.Streams[i]
		set := x.sys.Set.ForStream(s)
		for _, g := range s.Producers {
			addChanged(set.With(models.ProducerSection, g.Settings))
		}
		for _, g := range s.Consumers {
			addChanged(set.With(models.ConsumerSection, g.Settings))
			if g.Orderly {
				add("consumer.orderly", "false")
			}
		}
	}
	return all
}

// quirkFactors returns the known defects and old behaviours that are in force.
func (x *execution) quirkFactors() (all []ablation.Factor) {
	for _, q := range x.sys.Table.Quirks {
		if q.Fixed || !x.sys.Set.Quirk(q.Name) {
			continue
		}
		switches := []string{"-" + q.Name}
		for _, s := range x.sys.Quirks {
			switch {
			case s.Name == q.Name:
			case s.On:
				switches = append(switches, s.Name)
			default:
				switches = append(switches, "-"+s.Name)
			}
		}
		all = append(all, x.factor("quirks=["+strings.Join(switches, ", ")+"]", result.Condition{
			Kind: result.ConditionQuirk, Name: q.Name, Text: timeline.WithoutQuirk(&q, x.sys.Set.Version()),
		}))
	}
	return all
}

// varyTimer is ablation.Subject.Vary. The new periods share no early multiple with the old one.
func (x *execution) varyTimer(setting, value string) (reruns []ablation.Rerun) {
	s := x.findSetting(setting)
	n, err := strconv.ParseInt(value, 10, 32)
	if s == nil || err != nil || (s.Kind != models.KindMillis && s.Kind != models.KindSeconds) {
		return nil
	}
	for _, percent := range []int64{43, 171} {
		reruns = append(reruns, x.rerunWith(setting+"="+strconv.FormatInt(max(1, n*percent/100), 10), x.seed))
	}
	return reruns
}

// correctSetting is ablation.Subject.Correct. The safer value is that of the model's mitigations of a loss, or else the default.
func (x *execution) correctSetting(setting, value string) *result.Result {
	var changes []string
	if c, ok := x.cluster.(models.Curer); ok {
		for _, cure := range c.Cures() {
			if slices.Contains(cure.Against, "lost") || slices.Contains(cure.Against, "skipped") {
				changes = append(changes, cure.Set...)
			}
		}
	}
	if s := x.findSetting(setting); s != nil {
		if usual, ok := x.sys.Set.Default(s); ok {
			changes = append(changes, setting+"="+usual)
		}
	}

	i := slices.IndexFunc(changes, func(change string) bool { return strings.HasPrefix(change, setting+"=") && change != setting+"="+value })
	if i < 0 {
		return nil
	}
	sc := job{sc: x.sc, sys: x.sys}.with(changes[i : i+1])
	if sc == nil || inForce(sc.System(x.sys.Name)) == inForce(x.sys) { // an operation has set it
		return nil
	}
	return x.rerun(sc, x.seed)
}

// findSetting returns the setting that a reason names, or nil.
func (x *execution) findSetting(setting string) *models.Setting {
	word, name, _ := strings.Cut(setting, ".")
	section, _ := models.SectionNamed(word)
	return x.sys.Table.Find(section, name)
}
