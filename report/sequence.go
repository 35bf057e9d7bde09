package report

import (
	"cmp"
	"fmt"
	"io"
	"slices"
	"strconv"
	"strings"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/base/layout"
	"github.com/mqsim/mqsim/result"
)

// SequenceExcerpt is the part of a sequence that WriteSequence prints: the steps [From, To], and the state after them.
type SequenceExcerpt struct {
	*result.Sequence
	From, To int
	// Numbered are steps whose arrows are counted: (1), (2) and so on.
	Numbered []int
	// Only, if not nil, are the steps among those that are printed.
	Only []int
	// Named, if not nil, is all that is printed of the state: a host, "host|row", or "host|row|name" for a row's cells with
	// that marker or fact.
	Named []string
}

// timeDigits is the number of decimals of a time.
const timeDigits = 3

// diagram prints a sequence diagram: a lifeline for each host, and time running down.
type diagram struct {
	page
	style     style
	lang      language
	width     int
	margin    int // the width of the times
	lifelines []int
	hosts     []result.SequenceHost
	lost      []int    // the messages that a printed step has shown to be lost
	names     []string // of the messages, by their number
}

// WriteSequence prints steps of a sequence as a sequence diagram, and then what each host holds.
func WriteSequence(w io.Writer, x SequenceExcerpt, o Options) error {
	d := &diagram{page: newPage(w), style: newStyle(o), lang: languageOf(o.Lang), width: o.columns(), hosts: x.After(x.From - 1)}
	d.nameMessages(x.Messages)
	var steps []int
	for i := x.From; i <= x.To; i++ {
		if x.Only == nil || slices.Contains(x.Only, i) {
			steps = append(steps, i)
		}
	}
	if len(steps) > 0 {
		d.margin = len(x.Steps[x.To].T.Fixed(timeDigits)) + len(" s  ")
		d.head()
		for _, i := range steps {
			d.hosts = x.After(i - 1)
			d.step(&x.Steps[i], slices.Index(x.Numbered, i)+1)
		}
	}
	d.hosts = x.After(x.To)
	if state := d.state(x.Named); len(state) > 0 {
		if len(steps) > 0 {
			d.line()
		}
		d.table(gridOf(d.style, make([]column, 3), state), "  ", d.width)
	}
	return d.Flush()
}

// nameMessages names each message by its letter. Where keys divide the messages into groups, it adds the key.
func (d *diagram) nameMessages(messages []result.SequenceMessage) {
	keys := map[string]bool{}
	for _, m := range messages {
		keys[m.Key] = true
	}
	d.names = make([]string, len(messages)+1)
	for i, m := range messages {
		d.names[i+1] = result.MessageLetter(i + 1)
		if m.Key != "" && 1 < len(keys) && len(keys) < len(messages) {
			d.names[i+1] += ":" + m.Key
		}
	}
}

// head places the lifelines and prints their names, on two lines if they do not fit on one.
func (d *diagram) head() {
	longest := 0
	for _, h := range d.hosts {
		longest = max(longest, layout.Columns(h.Name))
	}
	gap := min(24, max(4, (d.width-d.margin-longest)/max(1, len(d.hosts)-1)))
	lines := make([]string, (longest+gap)/gap)
	for i, h := range d.hosts {
		d.lifelines = append(d.lifelines, d.margin+i*gap)
		line := &lines[i%len(lines)]
		*line = layout.Pad(*line, d.lifelines[i], false) + h.Name
	}
	for _, line := range lines {
		d.line(d.style.paint(strong, line))
	}
}

func (d *diagram) column(host string) int {
	return d.lifelines[max(0, slices.IndexFunc(d.hosts, func(h result.SequenceHost) bool { return h.Name == host }))]
}

// draw prints the lifelines with a text on top of them. That of a host that is not up is dotted.
func (d *diagram) draw(time string, column int, text string, c paint) {
	background := []byte(layout.Pad(time, d.lifelines[len(d.lifelines)-1]+1, false))
	for i, at := range d.lifelines {
		background[at] = '|'
		if d.hosts[i].Status != "" {
			background[at] = ':'
		}
	}
	before := layout.Pad(string(background[:min(column, len(background))]), column, false)
	after := string(background[min(column+layout.Columns(text), len(background)):])
	d.line(d.style.paint(faint, before), d.style.paint(c, text), d.style.paint(faint, after))
}

// note prints a text beside a lifeline, or further left if it would not fit.
func (d *diagram) note(time string, column int, text string, c paint) {
	column = max(d.margin+1, min(column+1, d.width-layout.Columns(text)-2))
	for _, line := range layout.Wrap(text, max(20, d.width-column-2)) {
		if column+layout.Columns(line)+1 <= d.lifelines[len(d.lifelines)-1] {
			line += " "
		}
		d.draw(time, column, " "+line, c)
		time = ""
	}
}

func (d *diagram) step(s *result.SequenceStep, number int) {
	time := layout.Pad(s.T.Fixed(timeDigits)+" s", d.margin-2, true)
	if r := s.Request; r != nil {
		d.request(time, r, number)
		time = ""
	}
	for _, e := range s.Effects {
		if e.Kind == result.EffectLost {
			d.lost = append(d.lost, e.Messages...)
		}
		c := plain
		outcome := e.Host == "" && len(e.Messages) > 0
		if outcome || slices.Contains([]string{result.EffectFailed, result.EffectFault, result.EffectDown, result.EffectUnroutable}, e.Kind) {
			c = bad
		}
		d.note(time, d.column(e.Host), "* "+e.Text.In(string(d.lang)), c)
		time = ""
	}
}

func (d *diagram) request(time string, r *result.SequenceRequest, number int) {
	label := r.Label.In(string(d.lang))
	if number > 0 {
		label = fmt.Sprintf("(%d) %s", number, label)
	}
	for _, m := range r.Messages {
		if r.Carries {
			label += " [" + d.names[m] + "]"
		} else {
			label += " " + result.MessageLetter(m)
		}
	}
	if r.Others > 0 {
		label += " +" + strconv.Itoa(r.Others)
	}
	if r.Detail != "" {
		label = d.lang.say(colon, label, r.Detail)
	}
	if r.Repeats > 0 {
		label += " x" + strconv.Itoa(r.Repeats+1)
	}
	from, to := d.column(r.From), d.column(r.To)
	c, shaft, heads := strong, "-", [2]string{">", "<"}
	if r.Stuck {
		label, heads = d.lang.say("%s (held up or dropped)", label), [2]string{"X ", " X"}
	}
	if r.Stuck || r.Failed {
		c = bad
	}
	if r.Carries || r.Others > 0 {
		shaft = "="
	}
	d.note("", min(from, to), label, plain)
	arrow := strings.Repeat(shaft, max(0, max(from, to)-min(from, to)-1-len(heads[0])))
	switch {
	case from < to:
		arrow += heads[0]
	case from > to:
		arrow = heads[1] + arrow
	default:
		arrow = heads[1] + shaft + " " + d.lang.say("to itself")
	}
	d.draw(time, min(from, to)+1, arrow, c)
}

var (
	rowWords    = map[string]i18n.Msg{result.RowSent: "sent", result.RowProcessed: "processed", result.RowCommits: "committed"}
	markerWords = map[string]i18n.Msg{
		result.MarkerHighWatermark: "high watermark", result.MarkerLastStable: "last stable offset", result.MarkerCommitted: "committed offset",
	}
	stateWords = map[string]i18n.Msg{
		result.CellUncommitted: "not yet committed", result.CellOpen: "in an open transaction", result.CellAborted: "aborted",
		result.CellCommit: "commit marker", result.CellAbort: "abort marker", result.CellUnacked: "unacked",
		result.CellWaiting: "waiting", result.CellFailed: "failed", result.CellUnknown: "unknown", result.CellDuplicate: "duplicate",
		"down": "down", "paused": "paused", "starting": "starting", "mirror": "mirror", "reads": "reads", "home": "home node",
	}
	// coordinatorWords apply only to coordinators, because a user's queue may have such a name.
	coordinatorWords = map[string]i18n.Msg{
		"active controller": "active controller", "metadata": "metadata", "route": "route", "fenced": "fenced", "active": "active",
	}
)

// word returns a term of a sequence in the diagram's language.
func (d *diagram) word(words map[string]i18n.Msg, term string) string {
	return cmp.Or(words[term].In(string(d.lang)), term)
}

// translated returns a copy of a coordinator's state in the diagram's language.
func (d *diagram) translated(h result.SequenceHost) result.SequenceHost {
	h.Role, h.Rows = d.word(coordinatorWords, h.Role), slices.Clone(h.Rows)
	for i := range h.Rows {
		r := &h.Rows[i]
		r.Name, r.Facts = d.word(coordinatorWords, r.Name), slices.Clone(r.Facts)
		for k, f := range r.Facts {
			r.Facts[k].Value = d.word(coordinatorWords, f.Value)
		}
	}
	return h
}

// state returns the lines of a table of the hosts' rows.
func (d *diagram) state(named []string) (rows [][]cell) {
	for _, h := range d.hosts {
		if named != nil && !slices.Contains(named, h.Name) {
			h = namedParts(h, named)
			if len(h.Rows) == 0 {
				continue
			}
		}
		if h.Kind == "coordinator" {
			h = d.translated(h)
		}
		rows = append(rows, d.hostRows(h)...)
	}
	return rows
}

// namedParts returns a host with only the rows, markers and facts that are named; see SequenceExcerpt.
func namedParts(h result.SequenceHost, named []string) result.SequenceHost {
	parts := result.SequenceHost{Name: h.Name, Kind: h.Kind, Status: h.Status, Role: h.Role}
	for _, r := range h.Rows {
		id := h.Name + "|" + r.Name
		omits := func(name string) bool { return !slices.Contains(named, id+"|"+name) }
		r.Markers = slices.DeleteFunc(slices.Clone(r.Markers), func(m result.SequenceMarker) bool { return omits(m.Name) })
		if r.Kind == result.RowLog || !slices.Contains(named, id) {
			r.Facts = slices.DeleteFunc(slices.Clone(r.Facts), func(f result.SequenceFact) bool { return omits(f.Name) })
		}
		if slices.ContainsFunc(named, func(part string) bool { return strings.HasPrefix(part+"|", id+"|") }) {
			parts.Rows = append(parts.Rows, r)
		}
	}
	return parts
}

// hostRows returns the lines of one host in that table.
func (d *diagram) hostRows(h result.SequenceHost) (rows [][]cell) {
	name := strings.TrimSpace(h.Name + " " + d.word(stateWords, cmp.Or(h.Status, h.Role)))
	for _, r := range h.Rows {
		title := strings.TrimSpace(d.word(rowWords, r.Name) + " " + d.word(stateWords, r.Role))
		if r.Kind == result.RowLog && slices.ContainsFunc(d.hosts, hasCommitLog) {
			title = "ConsumeQueue " + title
		}
		if n := len(r.Cells); n > 0 { // RocketMQ stores a message before its queue has an entry for it
			r.End = max(r.End, r.Cells[n-1].At+1)
		}
		for _, line := range d.contents(&r, h.Status == "") {
			rows, name, title = append(rows, []cell{{text: unbroken(name)}, {text: unbroken(title)}, {text: line}}), "", ""
		}
	}
	if len(h.Cut) > 0 {
		rows = append(rows, []cell{{text: unbroken(name)}, {}, {text: d.lang.say("cannot reach %s", strings.Join(h.Cut, ", "))}})
	} else if len(h.Rows) == 0 {
		rows = append(rows, []cell{{text: name}, {}, {}})
	}
	return rows
}

func hasCommitLog(h result.SequenceHost) bool {
	return len(h.Rows) > 0 && h.Rows[0].Kind == result.RowCommitLog
}

// contents returns a line with a row's cells, and one for each of its markers and facts. Its length is known only if its host is up.
func (d *diagram) contents(r *result.SequenceRow, up bool) (lines []string) {
	var cells []string
	for _, c := range r.Cells {
		text := d.names[c.Message]
		lost := slices.Contains(d.lost, c.Message) && c.State != result.CellFailed
		if lost && r.Kind == result.RowProcessed { // the consumer had only received it
			continue
		}
		if c.Message == 0 {
			text = d.word(stateWords, c.State)
		} else if lost {
			text += " " + d.lang.say("lost")
		} else if c.State != "" && c.State != result.CellAcked && c.State != result.CellSent {
			text += " " + d.word(stateWords, c.State)
		}
		if c.Repeats > 0 {
			text += " x" + strconv.Itoa(c.Repeats+1)
		}
		cells = append(cells, unbroken("["+text+"]"))
	}
	switch {
	case r.Kind == result.RowLog && up:
		cells = append(cells, unbroken(d.lang.say("end offset %d", r.End)))
	case r.Kind == result.RowQueue && up:
		cells = append(cells, unbroken(d.lang.say("depth %d", r.End)))
	}
	if len(cells) > 0 || len(r.Facts) == 0 || r.Kind == result.RowProcessed {
		lines = append(lines, cmp.Or(strings.Join(cells, " "), "-"))
	}
	for _, m := range r.Markers {
		lines = append(lines, d.lang.say(colon, d.word(markerWords, m.Name), strconv.FormatInt(m.At, 10)))
	}
	for _, f := range r.Facts {
		lines = append(lines, d.lang.say(colon, cmp.Or(d.word(stateWords, f.Name), d.lang.say("any key")), cmp.Or(f.Value, "-")))
	}
	return lines
}

// WriteFollowed prints a whole sequence under a title, with the IDs of its messages.
func WriteFollowed(w io.Writer, title string, s *result.Sequence, o Options) error {
	p, st, l := newPage(w), newStyle(o), languageOf(o.Lang)
	p.line(st.paint(strong, title))
	var messages []string
	for i, m := range s.Messages {
		messages = append(messages, unbroken(strings.TrimSpace(fmt.Sprintf("[%s] %s %s", result.MessageLetter(i+1), m.ID, m.Key))))
	}
	for _, line := range layout.Wrap(l.join(comma, messages...), o.columns()) {
		p.line(line)
	}
	for _, h := range s.Hosts {
		if len(h.Cut) > 0 {
			p.line(l.say("At the start, %s cannot reach %s.", h.Name, strings.Join(h.Cut, ", ")))
		}
	}
	if s.Truncated {
		p.line(l.say("Later steps were not recorded."))
	}
	p.line()
	if err := p.Flush(); err != nil {
		return err
	}
	return WriteSequence(w, SequenceExcerpt{Sequence: s, To: len(s.Steps) - 1}, o)
}
