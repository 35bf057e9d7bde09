package kafka

import (
	"slices"
	"strings"

	"github.com/twmb/franz-go/pkg/kmsg"

	"github.com/mqsim/mqsim/models/kafka/wire"
)

func (k *call) listGroups(q *kmsg.ListGroupsRequest) {
	k.c.look(func() {
		r := kmsg.NewPtrListGroupsResponse()
		groups := k.g.c.Groups(k.c.broker)
		if groups == nil {
			r.ErrorCode = int16(wire.CoordinatorNotAvailable)
			k.answer(r)
			return
		}
		for _, d := range groups.List() {
			one := kmsg.NewListGroupsResponseGroup()
			one.Group, one.ProtocolType, one.GroupState, one.GroupType = d.Name, k.g.protocolTypes[d.Name], d.State, "classic"
			if d.Consumer {
				one.GroupType = "consumer"
			}
			if !passes(q.StatesFilter, one.GroupState) || !passes(q.TypesFilter, one.GroupType) {
				continue
			}
			r.Groups = append(r.Groups, one)
		}
		k.answer(r)
	})
}

// passes says whether a filter has a word, in whatever case; an empty one lets all pass.
func passes(filter []string, word string) bool {
	return len(filter) == 0 || slices.ContainsFunc(filter, func(s string) bool { return strings.EqualFold(s, word) })
}
