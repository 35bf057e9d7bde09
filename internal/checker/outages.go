package checker

import (
	"slices"

	"github.com/mqsim/mqsim/internal/checker/outage"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/sim"
)

// This file lists the outages and incidents of a result.

func (j *Judgement) listOutages() (list []result.Outage) {
	edges := j.in.edges()
	for _, side := range sides {
		s := j.all.serviceOf(side)
		stops := s.Stops
		for i, share := range s.MeasureShares() {
			o := &s.Outages[i]
			told := describeOutage(side, o, edges)
			told.Share = share
			for ; len(stops) > 0 && stops[0].From < o.To; stops = stops[1:] {
				told.Scope = "full"
				told.Stopped.Length = max(told.Stopped.Length, seconds(stops[0].To)-seconds(stops[0].From))
				told.Stopped.Open = told.Stopped.Open || stops[0].IsOpen()
			}
			list = append(list, told)
		}
	}
	return list
}

func describeOutage(side result.Side, o *outage.Outage, edges []edge) result.Outage {
	told := result.Outage{Kind: string(side), Scope: "partial", From: seconds(o.From), To: seconds(o.To), Open: o.IsOpen()}
	e, ok := causeOf(period{o.From, o.To}, edges)
	if !ok {
		return told
	}

	told.Fault, told.Edge = e.fault.Name, "start"
	if e.heal {
		told.Edge = "heal"
	}
	switch {
	case told.Open:
	case o.To < e.fault.To:
		told.EndedBy = "failover"
	default:
		told.EndedBy = "repair"
	}
	return told
}

// listIncidents returns those of the ledger. Downtime gets the share of its outage.
func (j *Judgement) listIncidents() []result.Incident {
	list := j.f.ledger.Incidents(j.all.writes.Figures, j.all.reads.Figures)
	for _, side := range sides {
		outages := slices.DeleteFunc(slices.Clone(j.outages()), func(o result.Outage) bool { return o.Kind != string(side) })
		for i := range list {
			in := &list[i]
			for len(outages) > 0 && outages[0].To <= in.From {
				outages = outages[1:]
			}
			if len(outages) > 0 && in.Side == side && in.Kind == result.Down && outages[0].From < in.To {
				in.Share = outages[0].Share
			}
		}
	}
	return list
}

// Ending is a wait, to the nanosecond, and the success that ended it.
type Ending struct {
	From, To sim.Time
	// Open says that no success on its partition did.
	Open     bool
	Read     bool
	Ack      sim.MsgID // the acknowledged message that ended an outage of writing
	Delivery int       // and the delivery that ended one of reading
}

// Endings are those of the outages of a result, in their order.
func (j *Judgement) Endings() (list []Ending) {
	for _, side := range sides {
		for _, o := range j.all.serviceOf(side).Outages {
			last := o.FindEnding()
			e := Ending{From: o.From, To: o.To, Open: last == nil || o.IsOpen(), Read: side == result.ReadSide}
			if last != nil && e.Read {
				e.Delivery = j.f.h.Received(int(last.Client), last.ID) - 1
			} else if last != nil {
				e.Ack = last.ID
			}
			list = append(list, e)
		}
	}
	return list
}
