package playback

import (
	"cmp"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/result"
)

// rowNamed returns a row of a host; the zero value if it has none of that name. Exchanges have names of their own.
func rowNamed(h *result.SequenceHost, name string) result.SequenceRow {
	for _, r := range h.Rows {
		if r.Name == name && r.Kind != result.RowExchange {
			return r
		}
	}
	return result.SequenceRow{}
}

// change collects the effects between two states of a host.
type change struct {
	host    string
	row     string
	effects []result.SequenceEffect
	indexed bool // the host's logs are the ConsumeQueues of a CommitLog
	reason  func(kind string, message int) i18n.Text
}

// rowRoute names the row of a NameServer.
const rowRoute = "route"

func (c *change) add(kind string, messages []int, text i18n.Text) {
	c.effects = append(c.effects, result.SequenceEffect{Kind: kind, Host: c.host, Row: c.row, Messages: messages, Text: text})
}

// about adds an effect on some messages, if there are any. The arguments of format are the host, the messages and the row.
func (c *change) about(kind string, cells []result.SequenceCell, format i18n.Msg) {
	if messages := numbersOf(cells); len(messages) > 0 {
		c.add(kind, messages, i18n.Textf(format, c.host, messagesText(messages), c.row))
	}
}

// inClient adds an effect on the messages of a client that are in a state. The arguments of format are the host and the messages.
func (c *change) inClient(kind string, cells []result.SequenceCell, state string, format i18n.Msg) {
	if messages := numbersOf(inState(cells, state)); len(messages) > 0 {
		c.add(kind, messages, i18n.Textf(format, c.host, messagesText(messages)))
	}
}

// withReasons adds an effect for the messages of each recorded reason. The arguments of format are the host, the messages
// and, unless it is a client's, the row.
func (c *change) withReasons(kind string, format i18n.Msg, cells []result.SequenceCell, row ...any) {
	for rest := numbersOf(cells); len(rest) > 0; {
		why := c.reason(kind, rest[0])
		alike := slices.DeleteFunc(slices.Clone(rest), func(m int) bool { return c.reason(kind, m) != why })
		text := i18n.Textf(format, append([]any{c.host, messagesText(alike)}, row...)...)
		if !why.IsZero() {
			text = i18n.Textf("%s: %s", text, why)
		}
		c.add(kind, alike, i18n.Textf("%s.", text))
		rest = slices.DeleteFunc(rest, func(m int) bool { return slices.Contains(alike, m) })
	}
}

func numbersOf(cells []result.SequenceCell) (numbers []int) {
	for _, c := range cells {
		if c.Message > 0 {
			numbers = append(numbers, c.Message)
		}
	}
	return numbers
}

func inState(cells []result.SequenceCell, state string) []result.SequenceCell {
	return slices.DeleteFunc(slices.Clone(cells), func(c result.SequenceCell) bool { return c.State != state })
}

// without returns the cells that have no counterpart among the others. Each of those is the counterpart of at most one.
func without(cells, others []result.SequenceCell, same func(a, b result.SequenceCell) bool) (rest []result.SequenceCell) {
	others = slices.Clone(others)
	for _, c := range cells {
		if i := slices.IndexFunc(others, func(o result.SequenceCell) bool { return same(c, o) }); i >= 0 {
			others = slices.Delete(others, i, i+1)
		} else {
			rest = append(rest, c)
		}
	}
	return rest
}

func sameMessage(a, b result.SequenceCell) bool { return a.Message == b.Message }
func sameState(a, b result.SequenceCell) bool   { return a.Message == b.Message && a.State == b.State }

// effectsOf returns what a viewer has to be told of the change of a host.
func effectsOf(old, now *result.SequenceHost, reason func(kind string, message int) i18n.Text) []result.SequenceEffect {
	c := &change{host: now.Name, reason: reason, indexed: len(now.Rows) > 0 && now.Rows[0].Kind == result.RowCommitLog}
	c.status(old, now)
	for _, row := range now.Rows {
		was := rowNamed(old, row.Name)
		c.row = row.Name
		switch row.Kind {
		case result.RowCommits:
			c.inClient(result.EffectAppend, without(row.Cells, was.Cells, sameMessage), "", "%s has committed the local transaction of %s.")
		case result.RowSent, result.RowProcessed:
			c.clientCells(&was, &row)
		case result.RowLog, result.RowCommitLog, result.RowQueue, result.RowTable:
			c.storedCells(&was, &row)
			c.markers(&was, &row)
		default:
			continue
		}
		if row.Role != was.Role && row.Role != "" {
			c.add(result.EffectRole, nil, i18n.Textf("%s is now the %s of %s.", c.host, roleText(row.Role), row.Name))
		} else if was.Kind == row.Kind && row.Role == was.Role && old.Status == now.Status {
			c.facts(was.Facts, row.Facts)
		}
	}
	for _, was := range old.Rows {
		c.row = was.Name
		if rowNamed(now, was.Name).Name == "" {
			c.storedCells(&was, &result.SequenceRow{})
		}
	}
	return c.effects
}

func (c *change) status(old, now *result.SequenceHost) {
	var held []int
	for _, row := range old.Rows {
		if old.Kind == kindServer {
			held = append(held, numbersOf(row.Cells)...)
		}
	}
	slices.Sort(held)
	switch {
	case old.Status == now.Status || now.Status == statusStarting:
	case old.Status == statusStarting && now.Status == statusDown: // it has not been shown as up
	case now.Status == statusDown:
		c.add(result.EffectDown, slices.Compact(held), i18n.Textf("%s is down.", c.host))
	case now.Status == "":
		c.add(result.EffectUp, nil, i18n.Textf("%s is running.", c.host))
	default:
		c.add(result.EffectDown, slices.Compact(held), i18n.Textf("%s is paused.", c.host))
	}
	if now.Role != old.Role && now.Role != "" {
		c.add(result.EffectRole, nil, i18n.Textf("%s is now the %s.", c.host, roleText(now.Role)))
	}
}

func (c *change) clientCells(was, row *result.SequenceRow) {
	changed := without(row.Cells, was.Cells, sameState)
	if row.Kind == result.RowSent {
		if added := numbersOf(without(row.Cells, was.Cells, sameMessage)); len(added) > 0 {
			c.add(result.EffectSend, added, i18n.Textf("%s hands %s to its client library.", c.host, messagesText(added)))
		}
		c.inClient(result.EffectAcked, changed, result.CellAcked, "%s counts %s as acknowledged.")
		c.inClient(result.EffectAcked, changed, result.CellWeak, "%s counts %s as acknowledged.")
		c.inClient(result.EffectAcked, changed, result.CellSent, "%s counts %s as sent, and expects no response.")
		c.withReasons(result.EffectFailed, "%s counts the send of %s as failed", inState(changed, result.CellFailed))
		c.withReasons(result.EffectFailed, "%s gives up sending %s, with an unknown outcome", inState(changed, result.CellUnknown))
		return
	}
	c.inClient(result.EffectProcess, changed, "", "%s has processed %s.")
	c.inClient(result.EffectProcess, changed, result.CellDuplicate, "%s has processed %s again.")
	c.inClient(result.EffectProcessFailed, changed, result.CellFailed, "%s fails to process %s.")
	done := slices.DeleteFunc(changed, func(cell result.SequenceCell) bool { return cell.State == result.CellWaiting })
	dropped := without(without(was.Cells, row.Cells, sameState), done, sameMessage)
	c.inClient(result.EffectRemove, dropped, result.CellWaiting, "%s had received %s, but never finished processing.")
}

func (c *change) storedCells(was, row *result.SequenceRow) {
	removed, added := without(was.Cells, row.Cells, sameMessage), without(row.Cells, was.Cells, sameMessage)
	c.withReasons(result.EffectRemove, "%s no longer has %s in %s", removed, c.row)
	switch messages := numbersOf(added); {
	case c.indexed && row.Kind == result.RowLog:
		c.about(result.EffectIndex, added, "On %s, a background thread indexes %s in the ConsumeQueue of %s.")
	case len(messages) == 1 && len(added) == 1 && row.Kind == result.RowLog:
		c.add(result.EffectAppend, messages, i18n.Textf("%s appends %s to %s at offset %d.", c.host, messagesText(messages), c.row, added[0].At))
	default:
		c.about(result.EffectAppend, added, "%s appends %s to %s.")
	}
	for _, cell := range added {
		if cell.Message == 0 {
			c.add(result.EffectMarker, nil, i18n.Textf("%s appends the %s marker to %s.", c.host, cell.State, c.row))
		}
	}

	// A follower of a log serves no consumer, and a high watermark that is shown has its own effect.
	marked := slices.ContainsFunc(row.Markers, func(m result.SequenceMarker) bool { return m.Name == result.MarkerHighWatermark })
	if marked || (row.Kind == result.RowLog && row.Role == "follower") {
		return
	}

	pending := inState(was.Cells, result.CellUncommitted)
	committed := without(without(pending, inState(row.Cells, result.CellUncommitted), sameMessage), removed, sameMessage)
	c.about(result.EffectReadable, committed, "%s makes %s available in %s.")
}

// markers adds the markers that have passed a followed message.
func (c *change) markers(was, row *result.SequenceRow) {
	for _, m := range row.Markers {
		i := slices.IndexFunc(was.Markers, func(old result.SequenceMarker) bool { return old.Name == m.Name })
		if was.Role != row.Role || (i < 0 && m.Name != result.MarkerCommitted) {
			continue
		}
		passed := numbersOf(slices.DeleteFunc(slices.Clone(row.Cells), func(cell result.SequenceCell) bool {
			return cell.At >= m.At || (i >= 0 && cell.At < was.Markers[i].At)
		}))
		if len(passed) == 0 {
			continue
		}
		switch m.Name {
		case result.MarkerHighWatermark:
			c.add(result.EffectReadable, passed, i18n.Textf("The high watermark of %s passes %s.", c.row, messagesText(passed)))
		case result.MarkerLastStable:
			c.add(result.EffectReadable, passed, i18n.Textf("The last stable offset of %s passes %s.", c.row, messagesText(passed)))
		default:
			c.add(result.EffectCommitted, passed, i18n.Textf("The committed offset of %s passes %s.", c.row, messagesText(passed)))
		}
	}
}

func (c *change) facts(was, now []result.SequenceFact) {
	for _, f := range now {
		switch {
		case slices.Contains(was, f):
		case c.row == rowRoute:
			c.route(was, f)
		case f.Value == "fenced":
			c.add(result.EffectFact, nil, i18n.Textf("%s fences %s.", c.host, f.Name))
		case f.Value == "active":
			c.add(result.EffectFact, nil, i18n.Textf("%s unfences %s.", c.host, f.Name))
		case f.Name == factReads && f.Value == "":
			c.add(result.EffectFact, nil, i18n.Textf("%s now reads nothing.", c.host))
		case f.Name == factReads:
			c.add(result.EffectFact, nil, i18n.Textf("%s now reads %s.", c.host, f.Value))
		default:
			c.add(result.EffectFact, nil, i18n.Textf("On %s, %s is now: %s.", c.host, f.Name, cmp.Or(f.Value, "-")))
		}
	}
	for _, f := range was {
		switch {
		case slices.ContainsFunc(now, func(g result.SequenceFact) bool { return g.Name == f.Name }):
		case c.row == rowRoute:
			c.route(was, result.SequenceFact{Name: f.Name})
		default:
			c.add(result.EffectFact, nil, i18n.Textf("On %s, %s is deleted.", c.host, f.Name))
		}
	}
}

// route adds a change of a broker group's master, which has brokerId 0. The row alone shows changes of its slaves.
func (c *change) route(was []result.SequenceFact, now result.SequenceFact) {
	masterOf := func(f result.SequenceFact) string {
		first, _, _ := strings.Cut(f.Value, ",")
		if master, ok := strings.CutPrefix(first, "0="); ok && f.Name == now.Name {
			return master
		}
		return ""
	}
	i := slices.IndexFunc(was, func(f result.SequenceFact) bool { return masterOf(f) != "" })
	switch master := masterOf(now); {
	case master == "" && i >= 0:
		c.add(result.EffectFact, nil, i18n.Textf("%s now lists no master for broker group %s.", c.host, now.Name))
	case master != "" && (i < 0 || masterOf(was[i]) != master):
		c.add(result.EffectFact, nil, i18n.Textf("%s now lists %s as the master of broker group %s.", c.host, master, now.Name))
	}
}
