package runner

import (
	"slices"
	"strconv"
	"strings"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/checker"
	"github.com/mqsim/mqsim/internal/checker/autopsy"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/models/workload"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/scenarios"
	"github.com/mqsim/mqsim/sim"
)

// ParseMessage reads the id of a message as results print it: p0-20418.
func ParseMessage(text string) (sim.MsgID, error) {
	digits, ok := strings.CutPrefix(text, "p")
	producer, seq, dash := strings.Cut(digits, "-")
	p, err := strconv.ParseUint(producer, 10, 32)
	s, err2 := strconv.ParseUint(seq, 10, 32)
	if !ok || !dash || err != nil || err2 != nil {
		return 0, &InputError{i18n.Errorf("%q is not a message ID; reports print IDs such as p0-20418", text)}
	}
	return sim.NewMsgID(uint32(p), uint32(s)), nil
}

// Trace runs a system once with a watch on one message and tells what became of it. A message that was
// never sent is an *InputError.
func Trace(sc *scenarios.Scenario, sys *scenarios.System, seed uint64, id sim.MsgID) (*result.Biography, error) {
	x, err := execute(sc, sys, seed, "", []sim.MsgID{id})
	if err != nil {
		return nil, err
	}
	defer x.release()
	if err := x.checkSent(id); err != nil {
		return nil, err
	}
	b := &result.Biography{Schema: result.BiographySchema, Scenario: sc.Name, System: sys.Name, Seed: seed, Message: id.String(), TraceHash: x.hash()}
	x.tell(b, id)
	return b, nil
}

// checkSent returns an *InputError if the run has no such message.
func (x *execution) checkSent(id sim.MsgID) error {
	h := x.driver.History()
	if int(id.Producer()) >= len(h.Producers) {
		return &InputError{i18n.Errorf("%s: there are %d producers, p0 to p%d", id, len(h.Producers), len(h.Producers)-1)}
	}
	n := len(h.Sends(int(id.Producer())))
	if n == 0 {
		return &InputError{i18n.Errorf("%s: %s sent no message", id, h.Producers[id.Producer()].Name)}
	}
	if int(id.Seq()) >= n {
		return &InputError{i18n.Errorf("%s: %s sent %d messages with seed %d, p%d-0 to p%d-%d",
			id, h.Producers[id.Producer()].Name, n, x.seed, id.Producer(), id.Producer(), n-1)}
	}
	return nil
}

// tell fills the biography: the application's side from the history, the copies from the world's notes.
func (x *execution) tell(b *result.Biography, id sim.MsgID) {
	h := x.driver.History()
	s := h.Send(id)
	b.Told = s.Outcome().String()
	name := h.Producers[id.Producer()].Name
	type at struct {
		t    sim.Time
		step result.Step
	}
	var all []at
	add := func(t sim.Time, host, what, detail string) {
		all = append(all, at{t, result.Step{T: x.seconds(t), Host: host, What: what, Detail: detail}})
	}
	// The history counts from t = 0, the world from its beginning.
	add(s.Due+x.origin, name, "due", "")
	noted := slices.ContainsFunc(x.w.Notes(), func(n sim.Note) bool { return n.What == s.Outcome().String() })
	if s.Done != workload.Never && !noted {
		add(s.Done+x.origin, name, s.Outcome().String(), h.Statuses[s.Status])
	}
	for _, n := range x.w.Notes() {
		all = append(all, at{n.At, x.step(&n)})
	}
	received := "never"
	for i := range h.Deliveries {
		v := &h.Deliveries[i]
		if v.ID != id || v.Flags&workload.Corrupted != 0 {
			continue
		}
		switch received {
		case "never":
			received = "once"
		default:
			received = "again"
		}
		detail := h.Streams[h.Consumers[v.Consumer].Stream].Name // a retry topic is no partition of the scenario
		if v.Part != workload.NoPart {
			detail = h.Parts()[v.Part].Name
		}
		if v.Offset >= 0 {
			detail += " offset " + strconv.FormatInt(v.Offset, 10)
		}
		if v.Flags&workload.Redelivered != 0 {
			detail += ", redelivered"
		}
		add(v.At+x.origin, h.Consumers[v.Consumer].Name, "received", detail)
	}
	slices.SortStableFunc(all, func(a, b at) int { return int(max(-1, min(1, a.t-b.t))) })
	for _, a := range all {
		b.Steps = append(b.Steps, a.step)
	}
	b.Received, b.Copies = received, x.copies(x.w.Notes())
	b.Stored = x.stored(id, b.Copies)
	if slices.Contains(x.lost, id) {
		x.accuse(b, id)
	}
}

// step converts a note to a step of a message trace.
func (x *execution) step(n *sim.Note) result.Step {
	return result.Step{T: x.seconds(n.At), Host: n.Host, What: n.What}.WithDetail(n.Message())
}

// stored is where the message is after the end: still served, on some disk that nobody serves, gone. A removed copy
// does not count, even if its bytes have not been overwritten yet.
func (x *execution) stored(id sim.MsgID, copies []result.Copy) string {
	h := x.driver.History()
	if slices.ContainsFunc(h.Audit, func(r workload.AuditRun) bool { return !r.Corrupted && slices.Contains(r.IDs, id) }) {
		return "served"
	}
	found := ""
	for _, host := range x.cluster.Servers() {
		if slices.ContainsFunc(copies, func(c result.Copy) bool { return c.Host == host.Name && !c.Gone.IsNever() }) {
			continue
		}
		x.cluster.Scan(host, func(body []byte) {
			if m, ok := sim.BodyID(body); ok && m == id && !strings.Contains(found, host.Name) {
				found += " " + host.Name
			}
		})
	}
	switch {
	case found != "":
		return "on the disk of" + found
	case h.ReceivedByAny(id):
		return "consumed"
	}
	return "nowhere"
}

// copies says which servers held a message: every one that could have, also those that never did. The
// notes may be those of the watched run: its events are the same.
func (x *execution) copies(bio []sim.Note) []result.Copy {
	held := autopsy.Copies(bio, x.w.Trace.Events)
	out := []result.Copy{}
	for _, h := range x.cluster.Servers() {
		c := autopsy.Copy{Host: h.Name, Process: autopsy.Never, Cache: autopsy.Never, Platter: autopsy.Never, Gone: autopsy.Never}
		i := slices.IndexFunc(held, func(c autopsy.Copy) bool { return c.Host == h.Name })
		switch {
		case i >= 0:
			c = held[i]
		case h.Service(models.ServerService) == nil:
			continue // a coordinator
		}
		out = append(out, result.Copy{Host: c.Host, Process: x.secondsOrNever(c.Process), Cache: x.secondsOrNever(c.Cache),
			Platter: x.secondsOrNever(c.Platter), Gone: x.secondsOrNever(c.Gone)}.WithBy(c.Reason()))
	}
	return out
}

func (x *execution) secondsOrNever(t sim.Time) result.Number {
	if t == autopsy.Never {
		return result.Never
	}
	return x.seconds(t)
}

// accuse names the cause of a loss and what allows it.
func (x *execution) accuse(b *result.Biography, id sim.MsgID) {
	placeOf := func(id sim.MsgID) autopsy.Place { return x.withScan(id, x.placeOf(id)) }
	f := autopsy.Explain([]sim.MsgID{id}, x.w, &x.w.Trace, placeOf)[0]
	b.Cause, b.Class = f.Cause, result.Violation
	table := x.cluster.Promises()
	if tableOf := x.promisesByProducer(); tableOf != nil && tableOf(int(id.Producer())) != nil {
		table = tableOf(int(id.Producer()))
	}
	if p := checker.Promised(table, f.Cause, x.driver.History().Send(id).Status, f.Seen); p != nil {
		b.Class, b.By = result.Class(p.Class.String()), p.By
		b.SetWhy(p.Sentence())
	}
}

// stories gives each group of losses the biography of its first example, from the watched run.
func (x *execution) stories(r *result.Result, watched *sim.World) {
	for i := range r.Losses {
		loss := &r.Losses[i]
		if len(loss.Examples) == 0 {
			continue
		}
		id, err := ParseMessage(loss.Examples[0])
		if err != nil {
			panic(err)
		}
		if x.fate != nil {
			id = x.fate(id)
		}
		bio := watched.Biography(nil, id)
		loss.Copies = x.copies(bio)
		for _, n := range bio {
			if len(loss.Story) == maxStory {
				break
			}
			loss.Story = append(loss.Story, x.step(&n))
		}
	}
}

// maxStory keeps results small; the whole biography is what trace prints.
const maxStory = 24
