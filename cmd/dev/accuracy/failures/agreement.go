package main

import (
	"fmt"
	"slices"

	"github.com/mqsim/mqsim/cmd/internal/verify"
	"github.com/mqsim/mqsim/internal/checker/impact"
	"github.com/mqsim/mqsim/result"
)

// This file decides whether a real run agrees with a cell of the comparison. The README of the stored runs states the rule.

// cellFigures are what the rule compares of one run.
type cellFigures struct {
	// Undelivered counts the acknowledged messages that never arrive, and LossPeriod is the time in which they were acknowledged.
	Undelivered int64         `json:"undelivered,omitempty"`
	LossPeriod  result.Number `json:"loss_period,omitempty"`
	Stuck       reach         `json:"stuck,omitempty"`
	// Longest is the longest outage of any client, and Stopped that of all producers or all consumers.
	Longest result.Number `json:"longest"`
	Stopped result.Number `json:"stopped"`
}

func measureCell(r *result.Result) cellFigures {
	writes, _ := impact.MeasureService(r, result.WriteSide)
	reads, _ := impact.MeasureService(r, result.ReadSide)
	f := cellFigures{
		Undelivered: impact.CountUndelivered(r), Stuck: measureStuck(r, writes.Unrecovered || reads.Unrecovered),
		Longest: max(writes.Outage.Length, reads.Outage.Length), Stopped: max(writes.Stopped.Length, reads.Stopped.Length),
	}

	var times []result.Number
	for _, h := range r.Harms {
		if slices.Contains(impact.Undelivered, impact.KindOf(&h)) {
			times = append(times, h.First, h.Last)
		}
	}
	if times != nil {
		f.LossPeriod = slices.Max(times) - slices.Min(times)
	}
	return f
}

// cellPrediction is the simulation of a cell as the table has it: on its hardware, and with nothing taken from a real run.
type cellPrediction struct {
	Show  result.Show   `json:"show"`
	Seeds []cellFigures `json:"seeds"`
	// Shown is how many of these seeds the table uses. The others only widen the range of the seconds.
	Shown int `json:"shown"`
}

// agreement says how real runs compare with an entry of the table.
type agreement int

// The agreements, from the best to the worst.
const (
	agrees agreement = iota
	notReproduced
	differs
	// notCompared is only listed, for a downtime that differs because an earlier release has measured the real one.
	notCompared
)

var agreementNames = []string{agrees: "agrees", notReproduced: "not reproduced", differs: "differs", notCompared: "not compared"}

func (a agreement) String() string { return agreementNames[a] }

// UnmarshalText reads the name of an agreement.
func (a *agreement) UnmarshalText(name []byte) error {
	*a = agreement(slices.Index(agreementNames, string(name)))
	if *a < 0 {
		return fmt.Errorf("%q is none of %q", name, agreementNames)
	}
	return nil
}

// combine returns the agreement of two runs of a cell. One run suffices to contradict the table, and also to reproduce a race.
func (a agreement) combine(b agreement) agreement {
	if max(a, b) == differs {
		return differs
	}
	return min(a, b)
}

// standing has the agreements of a cell's entries in the table of losses and in that of downtime.
type standing struct{ Loss, Downtime agreement }

func (s standing) findWorst() agreement { return max(s.Loss, s.Downtime) }

var (
	// raceWindow bounds the loss of a race. A real fault takes milliseconds to apply, and a broker may flush or replicate meanwhile.
	raceWindow = result.Int(1)
	// briefStop is the stop of all clients below which such stops count as equal.
	briefStop = result.Int(3)
)

// judge compares one or more real runs with what the table shows.
func (p cellPrediction) judge(runs ...*cellRun) standing {
	s := standing{notReproduced, notReproduced}
	for _, r := range runs {
		s = standing{s.Loss.combine(p.judgeLoss(r.Actual)), s.Downtime.combine(p.judgeDowntime(r.Actual))}
	}
	return s
}

func (p cellPrediction) judgeLoss(actual cellFigures) agreement {
	isRace := slices.ContainsFunc(p.Seeds, func(f cellFigures) bool { return f.LossPeriod < raceWindow }) // also a seed without a loss
	return judgePresence(p.findWorst().Undelivered > 0, actual.Undelivered > 0, isRace)
}

func (p cellPrediction) judgeDowntime(actual cellFigures) agreement {
	if p.Show == result.ShowLoss {
		return agrees
	}

	stuck := p.findWorst().Stuck
	isRace := slices.ContainsFunc(p.Seeds, func(f cellFigures) bool { return f.Stuck == noTraffic })

	// Being stuck takes the place of the seconds, as far as it holds for both.
	both := min(stuck, actual.Stuck)
	if both == noTraffic && !p.accepts(actual, func(f cellFigures) result.Number { return f.Longest }) {
		return differs
	}
	if both < allTraffic && !p.accepts(actual, func(f cellFigures) result.Number { return max(f.Stopped, briefStop) }) {
		return differs
	}
	return judgePresence(stuck > noTraffic, actual.Stuck > noTraffic, isRace)
}

// judgePresence compares whether the table and the real run have a harm at all.
func judgePresence(shown, happened, isRace bool) agreement {
	switch {
	case shown == happened:
		return agrees
	case shown && isRace:
		return notReproduced
	}
	return differs
}

// accepts applies verify's tolerance for seconds.
func (p cellPrediction) accepts(actual cellFigures, seconds func(cellFigures) result.Number) bool {
	figure := verify.Figure{Metric: "write_outage"}
	for _, f := range p.Seeds {
		figure.Predicted = append(figure.Predicted, seconds(f))
	}
	return figure.Accepts(seconds(actual))
}

// findWorst returns the loss that the table shows, and who is stuck there.
func (p cellPrediction) findWorst() (worst cellFigures) {
	for _, f := range p.Seeds[:p.Shown] {
		worst.Undelivered, worst.Stuck = max(worst.Undelivered, f.Undelivered), max(worst.Stuck, f.Stuck)
	}
	return worst
}
