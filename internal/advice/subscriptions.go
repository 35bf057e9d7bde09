package advice

import (
	"fmt"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/base/sliceutil"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/scenarios"
)

// inconsistent returns a mitigation, still without changes, for a RocketMQ group whose members subscribe differently.
func inconsistent(tradeOff i18n.Msg) models.Cure {
	return models.Mitigation(append([]string{"skipped", "duplicates"}, models.AgainstReads...), tradeOff).
		Given("inconsistent subscriptions", "inconsistent-subscription").Whole()
}

// changeOf returns the change of a key in an entry of a stream's consumers.
func changeOf(sc *scenarios.Scenario, sys *scenarios.System, stream, entry int, key, value string) string {
	count, _ := sc.SizePaths(sys, stream, entry)
	return fmt.Sprintf("/%s%s=%s", strings.TrimSuffix(count, "count"), key, value)
}

// sameSubscription returns the mitigation that lets all members of a group ask for every tag that one of them asks for.
func sameSubscription(sc *scenarios.Scenario, sys *scenarios.System) models.Cure {
	if sys.Model != "rocketmq" {
		return models.Cure{}
	}
	m := inconsistent("every member has to handle all of these tags").Noting("Consumers that need different tags belong in different groups.")
	m.Action = i18n.T("subscribing each member of a group to all tags that the group needs")
	for i, s := range sys.Streams {
		asked := func(entry int) string { return settingsOf(sys, i, entry).Str(models.ConsumerSection, "subExpression") }
		for k, member := range s.Consumers {
			var tags []string
			for n, other := range s.Consumers {
				if n == k || (other.Group == member.Group && member.Group != "new") {
					tags = append(tags, strings.Fields(strings.ReplaceAll(asked(n), "||", " "))...)
				}
			}
			all := strings.Join(sliceutil.SortedSet(tags), " || ")
			if slices.Contains(tags, "*") {
				all = "*"
			}
			if len(s.Consumers) > 1 && all != asked(k) {
				m.Set = append(m.Set, changeOf(sc, sys, i, k, "subExpression", fmt.Sprintf("%q", all)))
			}
		}
	}
	return m
}

// groupPerTopic returns the mitigation that splits a group whose members subscribe to different topics.
func groupPerTopic(sc *scenarios.Scenario, sys *scenarios.System) models.Cure {
	if sys.Model != "rocketmq" {
		return models.Cure{}
	}
	m := inconsistent("a new group has no committed offsets, so consumeFromWhere decides where it starts")
	m.Action = i18n.T("giving the consumers of each topic a group of their own")
	if count, _ := sc.SizePaths(sys, 0, 0); strings.HasPrefix(count, "workload.") { // it cannot name a group for each topic
		m.Set = []string{fmt.Sprintf("/systems.%s.consumer.group=new", sys.Name)}
		return m.If(len(sys.Streams) > 1)
	}

	first := map[string]int{} // by group: the stream that keeps its name
	for i, s := range sys.Streams {
		for k, g := range s.Consumers {
			if at, known := first[g.Group]; !known {
				first[g.Group] = i
			} else if at != i && g.Group != "new" {
				m.Set = append(m.Set, changeOf(sc, sys, i, k, "group", g.Group+"-"+s.Name))
			}
		}
	}
	return m
}
