package checker

import (
	"cmp"
	"slices"

	"github.com/mqsim/mqsim/internal/checker/ledger"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/models/workload"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/sim"
)

// nowhere says that a message which was not acknowledged is not there in the end: nobody received it, and no fresh reader
// would.
func (f *facts) nowhere(id sim.MsgID, s *workload.Send) bool {
	return s.Outcome() != models.Acked && !s.Served() && !f.h.ReceivedByAny(id) && !f.h.Withdrawn(id)
}

// givenUp groups what is nowhere by the last thing that its producer was told, the largest group first.
func (f *facts) givenUp() []result.GivenUp {
	last := make(map[sim.MsgID]uint16, len(f.h.Refusals))
	for _, r := range f.h.Refusals {
		last[r.ID] = r.Reason
	}
	groups := make([]result.GivenUp, len(f.h.Reasons)+1)
	for i, reason := range f.h.Reasons {
		groups[i].Status = reason
	}
	groups[len(f.h.Reasons)].Status = ledger.Unanswered
	for p := range f.h.Producers {
		sends := f.h.Sends(p)
		for seq := range sends {
			id := sim.NewMsgID(uint32(p), uint32(seq))
			if !f.nowhere(id, &sends[seq]) {
				continue
			}
			at, ok := last[id]
			if !ok {
				at = uint16(len(f.h.Reasons))
			}
			g := &groups[at]
			g.Count++
			if g.Count <= maxExamples {
				g.Examples = append(g.Examples, id.String())
			}
		}
	}
	groups = slices.DeleteFunc(groups, func(g result.GivenUp) bool { return g.Count == 0 })
	slices.SortFunc(groups, func(a, b result.GivenUp) int {
		return cmp.Or(cmp.Compare(b.Count, a.Count), cmp.Compare(a.Status, b.Status))
	})
	return groups
}
