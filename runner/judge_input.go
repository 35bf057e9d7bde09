package runner

import (
	"slices"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/checker"
	"github.com/mqsim/mqsim/internal/checker/autopsy"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/sim"
)

// This file gathers what the checker gets to see of a run.

// whyDropped is the cause of a loss that needs no second run: the message was sent once, and the process that got it
// stored it nowhere.
func (x *execution) whyDropped(id sim.MsgID) string {
	if x.how.lives || x.driver.History().Resent || x.live != nil {
		return ""
	}
	return x.w.WhyDropped(id)
}

// input is what the judge gets to see.
func (x *execution) input() *checker.Input {
	load := &x.load
	resources := x.resources()
	end := x.readEndState()
	in := &checker.Input{
		History: x.driver.History(), Warmup: load.Warmup, Duration: load.Duration, Ended: x.ended - x.origin,
		Random: x.how.random,
		SLO:    load.SLO, NotReady: x.notReady,
		Origin:   x.origin,
		Promises: slices.Concat(end.promises, x.live.promises()), Mishaps: x.w.Trace.Mishaps, CutShort: x.cutShort,
		Model: end.metrics, Own: x.sys.Table.Metrics,
		Counters: checker.Counters{
			NetworkBytes:     x.atEnd.network - x.atStart.network,
			ReplicationBytes: x.atEnd.replication - x.atStart.replication,
			CrossZoneBytes:   x.atEnd.crossZone - x.atStart.crossZone,
			DiskBytes:        x.atEnd.disk - x.atStart.disk,
			Fsyncs:           x.atEnd.fsyncs - x.atStart.fsyncs,
			BusyCPU:          busiest(resources, result.CPU, result.Thread),
			BusyNIC:          busiest(resources, result.NetworkIn, result.NetworkOut),
			BusyDisk:         busiest(resources, result.Disk),
		},
	}
	in.Resources, in.Unpaced, in.Behind, in.Booting = resources, x.unpaced(), x.behind, x.booting
	in.Unreplicated, in.Surviving = x.measureUnreplicated(), x.surviving
	in.PromisesOf = x.promisesByProducer()
	if x.sampler != nil && x.live == nil {
		in.Access, in.BlockedUntil = x.sampler.FindAccess, x.sampler.Log.BlockedUntil
	}
	if filter, ok := x.cluster.(models.Filter); ok && x.live == nil {
		in.Subscribes = func(consumer, producer string) bool {
			wants, sends := x.driver.SettingsOf(consumer), x.driver.SettingsOf(producer)
			return wants == nil || sends == nil || filter.Subscribes(wants, sends)
		}
	}
	in.QuirkByIssue = map[string]string{}
	for i := range x.sys.Table.Quirks {
		if q := &x.sys.Table.Quirks[i]; !q.Fixed {
			in.Quirks = append(in.Quirks, q.Name)
			if issue := issueID.FindString(q.Source); issue != "" && x.sys.Set.Quirk(q.Name) {
				in.QuirkByIssue[issue] = q.Name
			}
		}
	}
	if x.notReady.IsZero() && !in.Random {
		in.Invalid = x.inject.Unfired()
	}
	if x.sys.LacksFault {
		in.Invalid = append(in.Invalid, i18n.Textf("none of the scenario's faults applies to this system; check their `systems` and `models`. "+
			"If that is intended, add %s", "withoutFaults: ["+x.sys.Name+"]"))
	}
	for _, f := range x.inject.Windows {
		in.Faults = append(in.Faults, checker.NewFaultWindow(f, x.origin))
		switch {
		case in.Random: // a drawn operation may meet a cluster that refuses it
		case f.Operation && !f.Answered:
			in.Invalid = append(in.Invalid, i18n.Textf("operation %s (%s) got no response", f.Name, f.Action))
		case f.Operation && f.OK == f.MustFail:
			in.Invalid = append(in.Invalid, i18n.Textf("operation %s (%s): %s", f.Name, f.Action, f.Text))
		}
	}
	in.Stuck, in.NeedsRepair = x.stuck, end.needsRepair
	return in
}

// promisesByProducer returns checker.Input.PromisesOf. A producer has a table if its messages stay in its own stream.
func (x *execution) promisesByProducer() func(producer int) []models.Promise {
	c, ok := x.cluster.(models.StreamPromiser)
	if !ok || x.live != nil || len(x.sys.Streams) < 2 {
		return nil
	}
	tables := map[int][]models.Promise{}
	return func(producer int) []models.Promise {
		p := &x.driver.History().Producers[producer]
		if p.Reaches != nil && !slices.Equal(p.Reaches, []int{p.Stream}) {
			return nil
		}
		if _, known := tables[p.Stream]; !known {
			tables[p.Stream] = c.PromisesOf(p.Stream)
		}
		return tables[p.Stream]
	}
}

// hasScanned reports whether the disks were searched for every message after the run. A served session has no scan.
func (x *execution) hasScanned() bool { return x.live == nil && len(x.lost)+len(x.vanished) > 0 }

// withScan adds to the place of a lost message what the scan of the disks has found.
func (x *execution) withScan(id sim.MsgID, at autopsy.Place) autopsy.Place {
	at.Gone = x.hasScanned() && at.Offset >= 0 && !x.driver.History().Send(id).OnDisk()
	return at
}
