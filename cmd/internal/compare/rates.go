package compare

import (
	"cmp"
	"context"
	"errors"
	"maps"
	"slices"
	"strconv"
	"strings"
	"sync"

	"github.com/mqsim/mqsim/cmd/internal/capacity"
	"github.com/mqsim/mqsim/cmd/internal/importer"
	"github.com/mqsim/mqsim/gate"
	"github.com/mqsim/mqsim/internal/auditrecord"
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/runner"
)

// This file measures the sustainable rates, wherever something differs that can change them.

// rateMeter measures each system once.
type rateMeter struct {
	*Change
	notes []i18n.Text                   // see Outcome.Notes
	known map[string]*auditrecord.Rates // by steady.digest
}

// judge adds the rates of the work tree's clusters to a comparison that has their audits.
func (m *rateMeter) judge(ctx context.Context, c *gate.Comparison, clusters []*gatedCluster) (err error) {
	var list []auditrecord.Throughput
	for _, cluster := range clusters {
		t, was, is, measureErr := m.compare(ctx, cluster, hasChangedRuns(c, cluster.Scenario))
		if measureErr != nil {
			return measureErr
		}

		mayCost := removesProblem(c) || (cluster.pair != nil && len(cluster.audit.Also) < len(cluster.pair.audit.Also))
		t.FindCost = func() (cost auditrecord.Cost) {
			if mayCost && err == nil {
				cost, err = m.findCost(ctx, cluster, was, is)
			}
			return cost
		}
		list = append(list, t)
	}

	c.AddThroughput(list, m.opt.Budgets)
	return err
}

// hasChangedRuns reports whether a scenario or one of its cases has a run that is new or has changed.
func hasChangedRuns(c *gate.Comparison, scenario string) bool {
	isOwn := func(r gate.Run) bool { return r.Scenario == scenario || strings.HasPrefix(r.Scenario, scenario+".") }
	return scenario != "" && slices.ContainsFunc(slices.Concat(c.Changed, c.Added), isOwn)
}

// compare measures a cluster and its counterpart, if they differ. isShown says that the table has its rates even if they do not.
func (m *rateMeter) compare(ctx context.Context, c *gatedCluster, isShown bool) (t auditrecord.Throughput, was, is steady, _ error) {
	t = auditrecord.Throughput{Path: c.source.Path, Name: c.audit.Name, Model: c.Model, At: wordPlace(c.At)}
	earlier := cmp.Or(c.pair, c).Cluster
	if c.pair != nil && c.Scenario == "" && earlier.Scenario == "" {
		t.Keys = slices.Concat(findChangedPartitions(earlier, c.Cluster), findChangedHardware(earlier, c.Cluster))
		for i, k := range t.Keys {
			t.Keys[i].At = cmp.Or(c.source.Lines[strings.TrimPrefix(k.Name, c.Model+".")], k.At)
		}

		before, _ := writeSteady(earlier, c.Cluster)
		after, _ := writeSteady(c.Cluster, earlier)
		if before.String() == after.String() { // the usual case, which costs no decoding
			return t, was, is, nil
		}
	}

	is, t.Unmeasured = m.now.loadSteady(c.Cluster, earlier)
	if is.scenario == nil {
		return t, was, is, nil
	}
	if c.pair != nil {
		was, _ = m.base.loadSteady(earlier, c.Cluster) // if that fails, the change is a repair
	}
	if was.scenario != nil {
		was, is = align(was, is, c.Cluster, &t)
	}

	isEqual := was.scenario != nil && was.digest() == is.digest()
	if isEqual && !isShown {
		return t, was, is, nil
	}
	if isEqual || c.isNewInScenario() { // no verdict depends on these rates, so it does not matter if they cannot be measured
		rates, _, err := m.measure(ctx, c.audit.Name, is)
		t.New = rates[0]
		if isEqual {
			t.Base = t.New
		}
		return t, was, is, err
	}

	rates, reasons, err := m.measure(ctx, c.audit.Name, was, is)
	t.Base, t.New = rates[0], rates[1]
	t.Unmeasured = reasons[1]
	return t, was, is, err
}

// align makes both sides differ only in what can be judged, and completes the changed keys.
func align(was, is steady, c *importer.Cluster, t *auditrecord.Throughput) (_, _ steady) {
	before, after := *was.scenario, *is.scenario
	before.Seed = after.Seed
	was.scenario, is.scenario = &before, &after
	if c.Scenario != "" {
		t.Keys = findChangedLoad(was, is)
		return was, is
	}

	// Without a limit, or on an unknown instance type, the brokers can have more CPUs than before as well as fewer.
	if slices.ContainsFunc(t.Keys, func(k auditrecord.Key) bool { return k.Name == c.Model+".cpu" && k.New == "" }) {
		is, _ = is.with([]string{"cpu.cores=" + result.Ratio(before.Hardware.MilliCores(), 1000).String()}, nil) // it was valid before
	}
	return was, is
}

// measure returns the rates of some systems, or why one has none. It skips those without a scenario or without producers.
func (m *rateMeter) measure(ctx context.Context, name string, systems ...steady) ([]*auditrecord.Rates, []result.Text, error) {
	update, end := m.opt.StartProgress()
	defer end()
	update(0, len(systems), i18n.Textf("measuring the rates of %s", name))

	var wg sync.WaitGroup
	rates, errs := make([]*auditrecord.Rates, len(systems)), make([]error, len(systems))
	for i, s := range systems {
		if s.scenario == nil || s.findSystem().PeakLoad().Producers == 0 {
			continue
		}

		rates[i] = m.known[s.digest()]
		if rates[i] == nil {
			wg.Go(func() { rates[i], errs[i] = capacity.MeasureRates(ctx, s.scenario, s.findSystem(), s.load) })
		}
		if m.opt.Audit.Jobs == 1 {
			wg.Wait()
		}
	}
	wg.Wait()

	reasons := make([]result.Text, len(systems))
	for i, s := range systems {
		if _, isInput := errors.AsType[*runner.InputError](errs[i]); isInput {
			reasons[i], errs[i] = i18n.ErrorText(errs[i]), nil
		} else if rates[i] != nil {
			m.known[s.digest()] = rates[i]
		}
	}
	return rates, reasons, errors.Join(errs...)
}

func wordPlace(at importer.Place) string {
	if at.File == "" {
		return ""
	}
	return at.File + ":" + strconv.Itoa(max(at.Line, 1))
}

// findChangedKeys returns the keys whose values differ, in order.
func findChangedKeys(was, is map[string]string) (keys []auditrecord.Key) {
	all := maps.Clone(was)
	maps.Copy(all, is)
	for _, name := range slices.Sorted(maps.Keys(all)) {
		if was[name] != is[name] {
			keys = append(keys, auditrecord.Key{Name: name, Base: was[name], New: is[name]})
		}
	}
	return keys
}

// findChangedHardware returns the changes of a deployment's machines. The rates judge only a known number of CPUs that all brokers
// share: their runs are too short to fill the page cache, and no file tells the speed of a storage class or of an instance's link.
func findChangedHardware(was, is *importer.Cluster) []auditrecord.Key {
	places := map[string]importer.Place{}
	list := func(c *importer.Cluster) map[string]string {
		values := map[string]string{}
		for _, v := range c.Hardware() {
			values[c.Model+"."+v.Name], places[c.Model+"."+v.Name] = v.Value, v.At
		}
		return values
	}

	keys := findChangedKeys(list(was), list(is))
	for i, k := range keys {
		isJudged := k.Name == is.Model+".cpu" && k.New != "" && !strings.Contains(k.Base+k.New, ",")
		isHarmless := k.Name == is.Model+".disk.size" && hasGrown(k)
		keys[i].IsUnjudged = !isJudged && !isHarmless
		if k.New != "" {
			keys[i].At = wordPlace(places[k.Name])
		}
	}
	return keys
}

// hasGrown reports whether a key has one size on each side, and the new one is larger.
func hasGrown(k auditrecord.Key) bool {
	was, wasErr := models.ParseSize(k.Base)
	is, isErr := models.ParseSize(k.New)
	return wasErr == nil && isErr == nil && is > was
}

func findChangedPartitions(was, is *importer.Cluster) (keys []auditrecord.Key) {
	if was.Partitions.Value != is.Partitions.Value {
		keys = append(keys, auditrecord.Key{Name: is.Model + ".broker.num.partitions", Base: cmp.Or(was.Partitions.Value, "1"),
			New: cmp.Or(is.Partitions.Value, "1"), At: wordPlace(is.Partitions.At)})
	}

	before, after := listTopics(was), listTopics(is)
	for _, name := range slices.Sorted(maps.Keys(after)) {
		if old, t := before[name], after[name]; old != nil && old.Partitions != t.Partitions {
			keys = append(keys, auditrecord.Key{Name: "streams." + name + ".partitions", Base: strconv.Itoa(old.Partitions),
				New: strconv.Itoa(t.Partitions), At: wordPlace(t.At)})
		}
	}
	return keys
}

// findChangedLoad returns the changed keys of a scenario that shape the load or the hardware of one system.
func findChangedLoad(was, is steady) []auditrecord.Key {
	shared := []string{"workload", "streams", "hardware", "cpu", "disk", "network", "zones", "slo"}
	return slices.DeleteFunc(findChangedKeys(was.scenario.Keys(), is.scenario.Keys()), func(k auditrecord.Key) bool {
		head, _, _ := strings.Cut(strings.ReplaceAll(k.Name, "[", "."), ".")
		return !strings.HasPrefix(k.Name, is.name+".") && !slices.Contains(shared, head)
	})
}
