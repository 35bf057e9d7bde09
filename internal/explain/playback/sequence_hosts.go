package playback

import (
	"cmp"
	"reflect"
	"slices"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/checker/autopsy"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/models/workload"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/sim"
)

// The kinds and states of hosts in a sequence.
const (
	kindProducer    = "producer"
	kindConsumer    = "consumer"
	kindServer      = "server"
	kindCoordinator = "coordinator"
	kindDatabase    = "database"
	statusDown      = "down"
	statusPaused    = "paused"
	statusStarting  = "starting"
)

// hostState is the state of a host at one time. A later state has a higher version.
type hostState struct {
	result.SequenceHost
	version int
}

// hostWatch is what a sequencer knows of a host.
type hostWatch struct {
	host           *sim.Host
	client         int // its number among the producers or consumers
	initial, state hostState
	recorded       int // the version that a step last got
	latest         *step
	cut            []string
	// current has, for each message, the time from which a recorded removal concerns the copy that its rows show.
	current map[int]sim.Time
	// Of a consumer: what its application is done with, and what it has received besides. Of the database: what it has committed.
	processed []result.SequenceCell
	waiting   []int
}

func (s *sequencer) host(name string) *hostWatch {
	for _, w := range s.hosts {
		if w.host.Name == name {
			return w
		}
	}
	return nil
}

// watchHosts lists the servers, and the clients that have to do with the partitions.
func (s *sequencer) watchHosts() {
	add := func(h *sim.Host, kind string, client int) {
		s.hosts = append(s.hosts, &hostWatch{
			host: h, client: client, current: map[int]sim.Time{}, state: hostState{SequenceHost: result.SequenceHost{Name: h.Name, Kind: kind}},
		})
	}
	h := s.Driver.History()
	for i, p := range h.Producers {
		if i < maxHosts || slices.ContainsFunc(s.plan.ids, func(id sim.MsgID) bool { return int(id.Producer()) == i }) {
			add(s.World.HostNamed(p.Name), kindProducer, i)
		}
	}
	add(&sim.Host{Name: databaseName}, kindDatabase, 0)
	for _, server := range s.Cluster.Servers() {
		if isBroker(server) {
			add(server, kindServer, 0)
		} else {
			add(server, kindCoordinator, 0)
		}
	}
	for i, c := range h.Consumers {
		if slices.ContainsFunc(s.plan.partitions, func(p models.Partition) bool { return p.Stream == c.Stream }) {
			add(s.World.HostNamed(c.Name), kindConsumer, i)
		}
	}
}

// takeInitialState makes the present state that before the first step.
func (s *sequencer) takeInitialState() {
	if s.hosts == nil {
		s.watchHosts()
	}
	s.events = len(s.World.Trace.Events)
	for s.events > 0 && s.World.Trace.Events[s.events-1].At >= s.from {
		s.events--
	}
	s.findCuts()
	s.readHistory()
	for _, w := range s.hosts {
		w.state.SequenceHost = s.look(w)
		if w.state.Kind == kindProducer { // the sequence may begin within the first send
			w.state.Rows = []result.SequenceRow{{Name: result.RowSent, Kind: result.RowSent}}
		}
		w.initial = w.state
	}
}

func (s *sequencer) findCuts() {
	for _, w := range s.hosts {
		w.cut = nil
	}
	for _, c := range currentCuts(s.World) {
		if w := s.host(c.from); w != nil {
			w.cut = append(w.cut, c.to)
		}
	}
}

// poll compares each host with its last state. A change with effects joins the step that has just happened on that host,
// or becomes a step; other changes wait for the next step.
func (s *sequencer) poll() {
	s.readHistory()
	for _, w := range s.hosts {
		state := s.look(w)
		if reflect.DeepEqual(state, w.state.SequenceHost) {
			continue
		}
		effects := effectsOf(&w.state.SequenceHost, &state, func(kind string, message int) i18n.Text { return s.reason(w, kind, message) })
		w.state, s.changed = hostState{state, w.state.version + 1}, s.World.Now()
		if len(effects) == 0 {
			continue
		}
		if !s.joinsLatest(w, effects) {
			s.addStep(state.Name)
		}
		w.noteCopies(effects, s.World.Now())
		w.latest.Effects, w.latest.states = append(w.latest.Effects, effects...), append(w.latest.states, w.state)
		w.recorded = w.state.version
		clear(s.repeated)
	}
	for _, w := range s.hosts {
		if s.fresh != nil && w.recorded < w.state.version {
			s.fresh.states, w.recorded = append(s.fresh.states, w.state), w.state.version
		}
	}
	s.fresh = nil
}

// joinsLatest reports whether effects belong to the step that has just happened on their host. A recorded removal keeps its
// own time, and indexing is the work of another thread.
func (s *sequencer) joinsLatest(w *hostWatch, effects []result.SequenceEffect) bool {
	now := s.World.Now()
	if w.latest == nil || now > w.latest.at+settleTime || effects[0].Kind == result.EffectIndex {
		return false
	}
	return now == w.latest.at || !slices.ContainsFunc(effects, func(e result.SequenceEffect) bool {
		return e.Kind == result.EffectRemove && s.removal(w, e.Messages[0]) != nil
	})
}

func statusOf(h *sim.Host) string {
	service := h.Service(models.ServerService)
	if service == nil && len(h.Services()) > 0 {
		service = h.Services()[0]
	}
	switch {
	case service == nil || !h.Up || !service.Running():
		return statusDown
	case service.Paused():
		return statusPaused
	case isBroker(h) && !service.Ready:
		return statusStarting
	}
	return ""
}

// look returns the present state of a host.
func (s *sequencer) look(w *hostWatch) result.SequenceHost {
	old := &w.state.SequenceHost
	state := result.SequenceHost{Name: old.Name, Kind: old.Kind, Status: statusOf(w.host), Cut: w.cut}
	switch {
	case old.Kind == kindDatabase:
		state.Status = ""
		state.Rows = []result.SequenceRow{{Name: result.RowCommits, Kind: result.RowCommits, Cells: w.processed, End: int64(len(w.processed))}}
	case old.Kind == kindProducer:
		state.Rows = []result.SequenceRow{s.sentRow(w.client)}
	case old.Kind == kindConsumer:
		if state.Status == statusDown {
			w.waiting = nil
		}
		state.Rows = []result.SequenceRow{s.processedRow(w)}
	case state.Status == "" || state.Status == statusPaused:
		state.Role, state.Rows = s.viewer.Look(w.host)
		if status, stopped := stoppedStatus[state.Role]; stopped {
			state.Role, state.Status = "", cmp.Or(old.Status, status)
		}
		s.markCommitted(&state)
		fallthrough
	default:
		state.Rows = append(state.Rows, s.unseenRows(w, &state)...)
	}
	return state
}

// stoppedStatus is the status of a server whose process runs without its broker, by the role that its viewer reports.
var stoppedStatus = map[string]string{models.NotServing: statusDown, models.PausedInMinority: statusPaused}

// noteCopies makes the removals that have been recorded so far outdated for the messages that have come or gone.
func (w *hostWatch) noteCopies(effects []result.SequenceEffect, now sim.Time) {
	for _, e := range effects {
		for _, m := range e.Messages {
			if e.Kind == result.EffectAppend || e.Kind == result.EffectRemove {
				w.current[m] = now + 1
			}
		}
	}
}

// removal returns a host's copy of a message as the message's trace has it, if that has been removed; otherwise nil.
func (s *sequencer) removal(w *hostWatch, message int) *autopsy.Copy {
	if message == 0 {
		return nil
	}
	for _, c := range autopsy.Copies(s.World.Biography(nil, s.plan.ids[message-1]), s.World.Trace.Events) {
		if c.Host == w.host.Name && c.Gone != autopsy.Never && c.Gone >= max(s.from-leadIn, w.current[message]) {
			return &c
		}
	}
	return nil
}

// reason returns what the run has recorded as the reason of a removal or a failed send.
func (s *sequencer) reason(w *hostWatch, kind string, message int) i18n.Text {
	if kind == result.EffectFailed {
		h := s.Driver.History()
		for _, r := range slices.Backward(h.Refusals) {
			if r.ID == s.plan.ids[message-1] {
				return i18n.Raw(h.Reasons[r.Reason])
			}
		}
		return i18n.Text{}
	}
	switch c := s.removal(w, message); {
	case c == nil || c.By == "consumed": // a store says that of any message that its queue is done with, also of a rejected one
		return i18n.Text{}
	case c.By == "power loss" && c.Platter == autopsy.Never:
		return i18n.T("power loss before the page cache was flushed")
	default:
		return c.Reason()
	}
}

// unseenRows returns the earlier rows that a server does not report now but still has on its disk: all that hold messages
// while it is not up, and logs in any case. They lose the messages whose removal the run has recorded.
func (s *sequencer) unseenRows(w *hostWatch, state *result.SequenceHost) (rows []result.SequenceRow) {
	for _, r := range w.state.Rows {
		kept := r.Kind == result.RowLog || r.Kind == result.RowCommitLog || (r.Kind != result.RowTable && state.Status != "")
		if kept && !slices.ContainsFunc(state.Rows, func(seen result.SequenceRow) bool { return seen.Name == r.Name }) {
			if r.Kind != result.RowExchange {
				r.Role, r.Markers, r.Facts = "", nil, nil
			}
			rows = append(rows, s.withoutRemoved(w, r))
		}
	}
	return rows
}

func (s *sequencer) withoutRemoved(w *hostWatch, row result.SequenceRow) result.SequenceRow {
	cells := row.Cells
	row.Cells = nil
	for _, cell := range slices.Backward(cells) {
		switch {
		case s.removal(w, cell.Message) == nil:
			row.Cells = slices.Insert(row.Cells, 0, cell)
		case row.Cells == nil: // it was the last one that is shown, so the row has lost its end
			row.End = min(row.End, cell.At)
		}
	}
	return row
}

// markCommitted adds to the leader's row of each partition the committed offset of the first group that reads it.
func (s *sequencer) markCommitted(state *result.SequenceHost) {
	h := s.Driver.History()
	cluster, ok := s.Cluster.(models.Inspectable)
	if !ok || slices.Contains(s.plan.selection.Omit, result.MarkerCommitted) {
		return
	}
	for i := range state.Rows {
		row := &state.Rows[i]
		at := slices.IndexFunc(s.plan.partitions, func(p models.Partition) bool { return p.Name == row.Name })
		if at < 0 || (row.Role != "leader" && state.Role != "master") {
			continue
		}
		p := s.plan.partitions[at]
		if reader := slices.IndexFunc(h.Consumers, func(c workload.ConsumerInfo) bool { return c.Stream == p.Stream }); reader >= 0 {
			if offset := cluster.CommittedOffset(h.Groups[h.Consumers[reader].Group].Name, p.Stream, p.Number); offset > 0 { // the setup commits 0
				row.Markers = append(row.Markers, result.SequenceMarker{Name: result.MarkerCommitted, At: offset})
			}
		}
	}
}
