package capacity

import (
	"cmp"
	"slices"
	"strconv"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/base/layout"
	"github.com/mqsim/mqsim/report/benchtable"
)

// This file words the answer to --target, with which a report opens.

// answer has the machines that each system needs, and its verdict.
type answer struct {
	Table *benchtable.Table
	Note  string
	Items []string
}

// wordAnswer returns nil for a report without a target.
func (r *Report) wordAnswer(lang string) *answer {
	if len(r.Systems) == 0 || r.Systems[0].Sizing == nil {
		return nil
	}

	a := &answer{Table: &benchtable.Table{Extra: []i18n.Text{i18n.T("machines needed"), i18n.T("at the low end")}}}
	for _, sys := range r.Systems {
		a.Table.Rows = append(a.Table.Rows, sys.makeRow())
		a.Items = append(a.Items, i18n.Sprintf(lang, "%s: %s", sys.Name, sentences(sys.targetText(), sys.impactText())))
	}
	a.Note = i18n.Sprintf(lang, "Machines include controllers, ZooKeeper servers and NameServers. The low end is for a real cluster that reaches "+
		"only the bottom of the range. The other figures are those of each cluster as the scenario has it.")
	return a
}

// fitTable returns the table for a terminal. If it is too wide, it leaves out the rates, which the table of the states has too.
func (a *answer) fitTable(lang string, width int) *layout.Table {
	whole := a.Table.Text(lang)
	head, _ := whole.Lines(width)
	if rule := head[len(head)-1]; layout.Columns(rule) <= width {
		return whole
	}

	narrow := benchtable.Table{Extra: a.Table.Extra}
	for _, row := range a.Table.Rows {
		row.Healthy, row.BrokerDown = benchtable.Figure{}, benchtable.Figure{}
		narrow.Rows = append(narrow.Rows, row)
	}
	return narrow.Text(lang)
}

func (sys System) makeRow() benchtable.Row {
	z := sys.Sizing
	row := benchtable.Row{Name: i18n.Raw(sys.Name), Extra: []i18n.Text{wordMachines(z.Machines), wordMachines(z.MachinesAtLowEnd)}}
	if sys.Impact != nil {
		row.Lost.Value = &sys.Impact.Lost
		row.Writes.Value = &sys.Impact.WriteDowntime
		row.Reads.Value = &sys.Impact.ReadDowntime
	}

	for _, s := range sys.States {
		cell := benchtable.Figure{Value: new(number(s.Rate)), Note: s.offlineText()}
		switch s.Failure {
		case noFailure:
			row.Healthy = cell
		case brokerDown:
			row.BrokerDown = cell
		case zoneDown: // the table of the states has it
		}
	}
	return row
}

func wordMachines(n int) i18n.Text {
	if n == 0 {
		return i18n.T("none")
	}
	return i18n.Raw(strconv.Itoa(n))
}

// targetText says whether the given cluster carries the target, and which one does.
func (sys System) targetText() i18n.Text {
	z := sys.Sizing
	given := i18n.Pluralf(z.GivenMachines, "%s=%d (%d machine)", "%s=%d (%d machines)", z.Key, z.Given, z.GivenMachines)
	worst := slices.MinFunc(sys.States, func(a, b State) int { return cmp.Compare(a.wholeRate(), b.wholeRate()) })
	space := sys.spaceAt(z.Rate)

	var verdict, doubt, margin i18n.Text
	switch {
	case z.Carried:
		verdict = i18n.Textf("%s carries %s messages/s in every state.", given, figure(z.Rate))
	case worst.Offline > 0:
		verdict = i18n.Textf("%s does NOT carry %s messages/s: %s, it has %s offline.", given, figure(z.Rate), worst.label(), partitions(sys.Model, worst.Offline))
	case !space.fits():
		verdict = i18n.Textf("%s does NOT carry %s messages/s: %s needs %s, and its disk has %s.", given, figure(z.Rate),
			space.Brokers[0].Host, space.Brokers[0].wordNeed(), wordBytes(float64(space.Stated)))
	default:
		verdict = i18n.Textf("%s does NOT carry %s messages/s (%s).", given, figure(z.Rate), worst.Failure.label())
	}

	if z.WithinRange && space.fits() {
		doubt = i18n.T("The target lies within the range, so a real cluster may answer otherwise.")
	}
	if z.AtLowEnd > 0 {
		margin = i18n.Textf("At the low end of the range, it takes %s=%d.", z.Key, z.AtLowEnd)
	} else if !z.WhyNoLowEnd.IsZero() {
		margin = i18n.Textf("At the low end of the range, no size suffices. %s", z.WhyNoLowEnd)
	}
	return sentences(verdict, doubt, z.Why, margin)
}

// impactText names the failure to which the loss and the downtime belong.
func (sys System) impactText() i18n.Text {
	for _, s := range sys.States {
		switch {
		case sys.Impact == nil || s.Failure != sys.Impact.Failure:
		case s.Failure == zoneDown:
			return i18n.Textf("Loss and downtime are those of a power loss in zone %s.", s.Zone)
		default:
			return i18n.Textf("Loss and downtime are those of a power loss of %s.", s.Down[0])
		}
	}
	return i18n.Text{}
}

func (s State) offlineText() i18n.Text {
	if s.Offline == 0 {
		return i18n.Text{}
	}
	return i18n.Textf("%d offline", s.Offline)
}
