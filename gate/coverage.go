package gate

import (
	"path"
	"slices"

	"github.com/mqsim/mqsim/internal/auditrecord"
	"github.com/mqsim/mqsim/internal/base/i18n"
)

// This file compares what two audits could not read or simulate. It fails a change that adds to that.

// compareUnread judges what the new audit has not read. Only for a known pair of clusters does the source say whether its content has changed.
func (p *clusterPair) compareUnread() {
	for _, c := range p.now.Source.Changed {
		p.decline(Run{Scenario: c.At, System: p.name.System, at: c.At}, notAudited, nil, c.Why, spellLine(c.Path, "unread="+c.Digest))
	}

	for _, item := range p.now.Reading.Unread {
		id, why := "unread:"+path.Base(item.Name.En), locate(i18n.Textf(colon, item.Name, item.Text), item.At)
		isKnown := len(p.base.findUnread(item)) > 0
		isAlike := slices.ContainsFunc(p.base.findUnread(item), func(was auditrecord.Item) bool { return was.Text == item.Text })
		if isAlike {
			why = i18n.Textf("on both sides, %s", why)
		} else if p.base.hasSetting(item.Name.En) { // a limit of a queue
			why = p.noteEarlierBaseline(why)
		}

		switch {
		case item.OverLimit || (!item.Assumed && !isKnown):
			p.report(Problem{Class: Regression, Failures: []string{id}, Why: why, at: item.At.Short()}, nil)
		case p.now.Source.Pair == 0 || (item.Assumed && !isAlike):
			p.decline(p.name, notAudited, nil, why, p.name.exemption(id))
		default:
			p.noteUnchanged(item)
		}
	}
}

// noteUnchanged adds an item to the footnote, unless its change was reported.
func (p *clusterPair) noteUnchanged(item auditrecord.Item) {
	for _, c := range p.now.Source.Changed {
		if c.Name == item.Name.En {
			return
		}
	}
	if !slices.Contains(p.unread, item.Name) {
		p.unread = append(p.unread, item.Name)
	}
}

// compareUnplayed fails what the change keeps from being simulated, and names what was not before either.
func (p *clusterPair) compareUnplayed() {
	for _, e := range p.now.Events {
		played := !slices.ContainsFunc(p.base.Events, func(was auditrecord.Event) bool { return was.ID == e.ID && !was.Unplayed.IsZero() })
		why, reason := e.Unplayed, notAudited
		switch {
		case e.Unplayed.IsZero() && played:
			continue
		case e.Unplayed.IsZero():
			why, reason = i18n.Textf("the baseline could not be simulated: %s", e.Text), InvalidRuns // a repair
		case e.ID == healthyID:
			why = i18n.Textf(colon, i18n.T("the cluster does not work even without a failure"), why)
		default:
			why = i18n.Textf(colon, e.Text, i18n.Textf("could not be simulated: %s", why))
		}

		if played {
			p.report(Problem{Class: Regression, Failures: []string{e.ID}, Why: why}, p.keys)
		} else {
			p.decline(p.name, reason, nil, why, p.name.exemption(e.ID))
		}
		if e.ID == healthyID { // then no failure was simulated either
			return
		}
	}
}
