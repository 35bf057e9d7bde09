package report

import (
	"html/template"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/base/sliceutil"
	"github.com/mqsim/mqsim/internal/checker/impact"
	"github.com/mqsim/mqsim/internal/explain/summary"
	"github.com/mqsim/mqsim/result"
)

// htmlSystem is one system of a section: its lanes on the shared time axis, the fate of its messages and
// everything that -v tells.
type htmlSystem struct {
	Name, Verdict, VerdictWord, Scene string
	Seed                              string // "" if the section has only one
	Story, Harms                      []htmlMoment
	Bands                             []htmlSpan
	BandNames                         [][]htmlName
	Strips                            []htmlStrip
	Charts                            []htmlChart
	ReplicaLag                        *htmlChart // stands beside the roles of the hosts
	Hosts                             []htmlLane
	Ticks                             []htmlTick
	Flow                              template.HTML
	Losses                            []htmlLoss

	DrainTitle string
	DrainAt    string // where the load ends on the axis; "" if it is the end of the axis

	Faults, Operations, Promises, Fidelity []string
	Set, Defaults, Metrics                 []htmlSetting
	DefaultsTitle                          string
}

// htmlLoss is a group of lost messages with the biography of one.
type htmlLoss struct {
	Text, Example string
	Copies        []htmlCopy
	Story         []result.Step
}

// htmlCopy is what one server held of a message.
type htmlCopy struct{ Host, Process, Cache, Platter, Gone string }

type htmlSpan struct {
	Left, Width         string
	Class, Text, Letter string
	Also                string
	Partial             bool
	whole               bool // of a role: all of the load
}

type htmlName struct{ Left, Room, Text string }

type htmlStrip struct {
	Label, Aria string
	Gaps        []htmlSpan
}

type htmlLane struct {
	Name, Aria string
	Spans      []htmlSpan
}

// htmlTick is a label at a percentage of its axis.
type htmlTick struct{ At, Text string }

// share is n/end in percent with two digits.
func share(n, end result.Number) string {
	if end == 0 {
		return "0"
	}
	return strings.TrimSuffix(strings.TrimRight(result.Percent(int64(n), int64(end)).Fixed(2), "0"), ".")
}

// spanOn places a span on an axis that ends at end.
func spanOn(from, to, end result.Number) (s htmlSpan, ok bool) {
	if to.IsNever() || to > end {
		to = end
	}
	if from.IsNever() || from >= end || to < 0 {
		return s, false
	}
	from = max(0, from)
	return htmlSpan{Left: share(from, end), Width: share(max(0, to-from), end)}, true
}

// drawBars returns a system with only its faults, and the bars of its writes and reads.
func (t *htmlTable) drawBars(r *result.Result) htmlSystem {
	s := htmlSystem{Name: r.System, Ticks: ticks(t.end)}
	if len(t.s.seeds) > 1 {
		s.Seed = t.say(labelSeed, r.Seed)
	}
	if load := r.Window[1]; load < t.end {
		s.DrainAt, s.DrainTitle = share(load, t.end), t.label("Drain")
	}

	t.bands(&s, r, t.end)
	s.Strips = []htmlStrip{t.strip(r, result.WriteSide, t.say(labelWrites))}
	if _, reads := r.Metrics["read_outage"]; reads {
		s.Strips = append(s.Strips, t.strip(r, result.ReadSide, t.say(labelReads)))
	}
	return s
}

func (t *htmlTable) system(r *result.Result) htmlSystem {
	s, end := t.drawBars(r), t.end
	s.Verdict, s.VerdictWord = string(r.Worst()), t.say(verdictLabels[r.Worst()])
	a := &account{run: r}
	t.fill(a, false)
	s.Scene, s.Story, s.Harms = a.scene, t.moments(a.events), t.moments(a.harms)
	s.Hosts = t.hosts(r, end)
	s.Flow = flowSVG(r.Flow, t.language)
	for _, l := range r.Losses {
		loss := htmlLoss{Text: t.lossLine(l), Story: l.Story}
		if len(l.Story) > 0 {
			loss.Example = t.say("Trace of message %s", l.Examples[0])
		}
		for _, c := range l.Copies {
			loss.Copies = append(loss.Copies, htmlCopy{c.Host, moment(t.st, c.Process), moment(t.st, c.Cache), moment(t.st, c.Platter), removal(t.st, t.language, c)})
		}
		s.Losses = append(s.Losses, loss)
	}
	t.particulars(&s, r)
	return s
}

func (t *htmlTable) moments(entries []entry) (list []htmlMoment) {
	for _, e := range entries {
		m := htmlMoment{T: e.at.String(), Clock: clock(e.at), Kind: e.kind, Text: e.text}
		m.Notes = t.notesOn(e)
		list = append(list, m)
	}
	return list
}

// axisEnd is where the time axis of a section ends: with the load, or with what happened to the clusters in
// the drain, but at most half as long again.
func axisEnd(s *section) result.Number {
	load, last := result.Number(0), result.Number(0)
	for _, y := range s.systems {
		if r := shownRun(y); r != nil {
			load = max(load, r.Window[1])
			for _, e := range r.Events {
				last = max(last, e.T)
			}
			for _, in := range r.Incidents {
				last = max(last, in.To)
			}
		}
	}
	if last <= load {
		return load
	}
	second := result.Int(1)
	return min((last+second-1)/second*second, load+load/2)
}

// bands shade the spans of faults; their names stand above, in as many rows as it takes.
func (t *htmlTable) bands(s *htmlSystem, r *result.Result, end result.Number) {
	var rows nameRows
	put := func(name string, from, to result.Number) {
		if span, ok := spanOn(from, to, end); ok {
			s.Bands = append(s.Bands, span)
			rows.put(name, from, to, end)
		}
	}
	for i, f := range r.Faults {
		same := func(o result.Fault) bool { return o.Name == f.Name && o.From == f.From && o.To == f.To }
		if slices.ContainsFunc(r.Faults[:i], same) {
			continue // one fault on several hosts is one band
		}
		var hosts []string
		for _, o := range r.Faults[i:] {
			if same(o) {
				hosts = append(hosts, o.Hosts...)
			}
		}
		put(f.Action+" "+strings.Join(hosts, "+")+" ("+f.Name+")", f.From, f.To) // a narrow chart cuts off the end
	}
	for _, o := range r.Operations {
		put(o.Do+" "+strings.Join(o.Hosts, "+"), o.At, o.At)
	}
	s.BandNames = rows.names(end)
}

// nameRows places names on the axis so that none covers another.
type nameRows [][]placedName

type placedName struct {
	text     string
	from, to result.Number // what it needs; it may take more, up to its neighbour
}

func (rows *nameRows) put(text string, from, to, end result.Number) {
	room := max(to-from, end/8)
	if to.IsNever() {
		room = end - from
	}
	n := placedName{text, min(from, end-end/8), 0}
	n.to = n.from + room
	row := slices.IndexFunc(*rows, func(row []placedName) bool {
		return !slices.ContainsFunc(row, func(p placedName) bool { return n.from < p.to && p.from < n.to })
	})
	if row < 0 {
		row = len(*rows)
		*rows = append(*rows, nil)
	}
	(*rows)[row] = append((*rows)[row], n)
}

func (rows nameRows) names(end result.Number) (out [][]htmlName) {
	for _, row := range rows {
		var names []htmlName
		for _, n := range row {
			until := end
			for _, other := range row {
				if other.from > n.from {
					until = min(until, other.from)
				}
			}
			names = append(names, htmlName{share(n.from, end), share(until-n.from, end), n.text})
		}
		out = append(out, names)
	}
	return out
}

// strip draws the incidents of one side: downtime on top, and at half height what affected only part of the traffic.
func (t *htmlTable) strip(r *result.Result, side result.Side, label string) htmlStrip {
	s, outages := htmlStrip{Label: label}, impact.ListOutages(r, side)
	add := func(from, to result.Number, partial bool, class, text string) {
		if span, ok := spanOn(from, to, t.end); ok {
			span.Partial, span.Class, span.Text = partial, class, released(text)
			s.Gaps = append(s.Gaps, span)
		}
	}
	for _, k := range slices.Backward(incidentKinds) {
		for i := range r.Incidents {
			in := &r.Incidents[i]
			if in.Side != side || in.Kind != k.kind || (in.Kind == result.Down && len(outages) > 0) {
				continue
			}
			for _, o := range impact.ListPeriods(in) {
				one := *in
				one.From, one.To = o[0], o[1]
				add(o[0], o[1], isPartial(r, in), string(in.Kind), t.incidentTitle(&one))
			}
		}
	}
	for _, o := range outages {
		add(o.From, o.To, o.Share < result.Int(100), string(result.Down), t.wordOutagePeriod(o))
	}
	for _, o := range r.Outages {
		if r.Ledger == nil && r.Metrics.HasEarlierMeasure() && o.Kind == string(side) {
			add(o.From, o.To, o.Scope != "full", "", t.budget(o))
		}
	}
	s.Aria = t.in(i18n.Pluralf(len(s.Gaps), "%s: %d period of downtime or delay", "%s: %d periods of downtime or delay", label, len(s.Gaps)))
	return s
}

// wordOutagePeriod is "down for 16.8 s, 11.9–28.6 s, for 33% of the load".
func (t *table) wordOutagePeriod(o result.Outage) string {
	length := span(o.To - o.From)
	if o.Open {
		length = t.st.atLeast + length
	}
	return t.join(comma, t.say(labelDown, length), between(t.st, o.From, o.To), t.say("for %s of the load", summary.FormatPercent(o.Share)+"%"))
}

// isPartial reports whether some partitions or producers had no incident like one while it lasted.
func isPartial(r *result.Result, in *result.Incident) bool {
	var partitions, clients []string
	for _, o := range r.Incidents {
		if o.Side == in.Side && o.Kind == in.Kind && !impact.Exceeds(in.Length(), min(in.To, o.To)-max(in.From, o.From)) {
			partitions, clients = append(partitions, o.Partitions...), append(clients, o.Clients...)
		}
	}
	return len(sliceutil.SortedSet(partitions)) < in.PartitionsOf || (in.Side == result.WriteSide && len(sliceutil.SortedSet(clients)) < in.ClientsOf)
}

// hosts are the role lanes, in order of first appearance.
func (t *htmlTable) hosts(r *result.Result, end result.Number) (lanes []htmlLane) {
	for _, role := range r.Roles {
		if strings.HasPrefix(role.Host, "backlog-") {
			continue // results of older releases show who had sent a backlog, as dead
		}
		i := slices.IndexFunc(lanes, func(l htmlLane) bool { return l.Name == role.Host })
		if i < 0 {
			i = len(lanes)
			lanes = append(lanes, htmlLane{Name: role.Host, Aria: role.Host + ":"})
		}
		span, ok := spanOn(role.From, role.To, end)
		if !ok {
			continue
		}
		span.whole = role.From <= 0 && role.To.Cmp(r.Window[1]) >= 0
		name := role.Role
		if role.Also != "" {
			name += " + " + t.lookUp(map[string]i18n.Msg{"active controller": "active controller"}, role.Also)
		}
		span.Class, span.Text, span.Also = roleClass(role.Host, role.Role), name+" "+seconds(role.From)+"–"+seconds(role.To)+" s", role.Also
		width := result.Percent(int64(min(role.To, end)-role.From), int64(end))
		if role.To.IsNever() {
			width = result.Percent(int64(end-role.From), int64(end))
		}
		switch {
		case width > result.Int(int64(2+len(name))):
			span.Letter = name
		case width > result.Int(int64(2+len(role.Role))):
			span.Letter = role.Role
		case width > result.Int(2):
			span.Letter = strings.ToUpper(role.Role[:min(1, len(role.Role))])
		}
		lanes[i].Spans = append(lanes[i].Spans, span)
		lanes[i].Aria += " " + span.Text
	}
	return joinQuiet(lanes)
}

// joinQuiet puts coordinators and idle hosts that keep one role all the time into one lane.
func joinQuiet(lanes []htmlLane) (out []htmlLane) {
	quiet := map[string]int{} // class to lane
	for _, l := range lanes {
		if len(l.Spans) != 1 || !l.Spans[0].whole || l.Spans[0].Class != "r-coord" && l.Spans[0].Class != "r-idle" {
			out = append(out, l)
			continue
		}
		class := l.Spans[0].Class
		i, ok := quiet[class]
		if !ok {
			quiet[class] = len(out)
			out = append(out, l)
			continue
		}
		into := &out[i]
		into.Name, into.Aria = joinedName(into.Name, l.Name), into.Aria+" "+l.Aria
		if role := l.Spans[0].Letter; !strings.Contains(into.Spans[0].Letter, role) {
			into.Spans[0].Letter += ", " + role
		}
		into.Spans[0].Text += ", " + l.Spans[0].Text
	}
	return out
}

// joinedName adds a host to a list, its common beginning once: zk-1, -2, -3.
func joinedName(list, name string) string {
	first, _, _ := strings.Cut(list, ",")
	if i := strings.LastIndexByte(name, '-'); i > 0 && strings.HasPrefix(first, name[:i+1]) {
		name = name[i:]
	}
	return list + ", " + name
}

// roleClass is the look of a role: colour, pattern and letter say the same.
func roleClass(host, role string) string {
	switch role {
	case "leader", "master", "home", "promoted", "acting-master", "active":
		if strings.HasPrefix(host, "zk-") || strings.HasPrefix(host, "controller") {
			return "r-coord"
		}
		return "r-lead"
	case "follower", "slave", "mirror", "in-sync", "member":
		if strings.HasPrefix(host, "zk-") || strings.HasPrefix(host, "controller") {
			return "r-coord"
		}
		return "r-sync"
	case "out-of-sync", "behind", "catching-up", "unsynced", "unsynced-mirror", "syncing", "candidate", "pre-candidate", "fenced", "starting":
		return "r-behind"
	case "down":
		return "r-down"
	case "paused", "frozen", "stopped":
		return "r-paused"
	case "idle", "observer":
		return "r-idle"
	case "namesrv", "zookeeper", "controller":
		return "r-coord"
	}
	return "r-other"
}

// ticks label the axis, with its ends.
func ticks(end result.Number) (out []htmlTick) {
	for _, at := range listTicks(end) {
		out = append(out, htmlTick{share(at, end), seconds(at)})
	}
	return append(out, htmlTick{"100", seconds(end) + " s"})
}

// particulars are what a reader unfolds.
func (t *htmlTable) particulars(s *htmlSystem, r *result.Result) {
	for _, f := range r.Faults {
		s.Faults = append(s.Faults, released(t.faultLine(f)))
	}
	s.Operations, s.Promises = releasedAll(t.operationLines(r)), t.promiseLines(r)
	s.Fidelity = r.Fidelity
	s.Set, s.Defaults = settings(r.Config.Set), settings(r.Config.Defaults)
	for i := range s.Set {
		s.Set[i].Instead = r.Config.Instead[s.Set[i].Name]
	}
	s.DefaultsTitle = t.say("%d defaults of this version", len(s.Defaults))
	for _, name := range r.Metrics.Names() {
		s.Metrics = append(s.Metrics, htmlSetting{Name: name, Value: exactly(name, r.Metrics[name])})
	}
}

// exactly is a metric with all its digits and its unit.
func exactly(name string, v result.Number) string {
	m, _ := result.LookupMetric(name)
	if v.IsNever() || m.Unit == result.UnitCount || m.Unit == result.UnitFactor {
		return v.String()
	}
	return v.String() + " " + string(m.Unit)
}

func settings(m map[string]string) (out []htmlSetting) {
	for name, value := range m {
		out = append(out, htmlSetting{Name: name, Value: value})
	}
	slices.SortFunc(out, func(a, b htmlSetting) int { return strings.Compare(a.Name, b.Name) })
	return out
}
