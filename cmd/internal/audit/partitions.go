package audit

import (
	"cmp"
	"fmt"
	"strconv"
	"strings"

	"github.com/mqsim/mqsim/cmd/internal/importer"
	"github.com/mqsim/mqsim/internal/auditrecord"
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/base/sliceutil"
	"github.com/mqsim/mqsim/result"
)

// This file has the findings about the present state of Kafka's partitions.

// The IDs of these findings.
const (
	offlineID   = "offline"
	belowMinISR = "below-min-isr"
	outOfSyncID = "isr"
)

// stateOf returns the ID of the finding to which a fact belongs.
func (p *plan) stateOf(fact *importer.Fact) string {
	if fact.Kind == outOfSyncID && fact.InSync < p.minISROf(fact.Topic) {
		return belowMinISR
	}
	return fact.Kind
}

// fromPartitions completes a finding with the partitions in its state; it returns none if there is no such partition.
// Those that lack the same brokers, with the same consequence, share one sentence and the place of the first.
func (p *plan) fromPartitions(f auditrecord.Finding) []auditrecord.Finding {
	var facts []*importer.Fact
	for i := range p.Facts {
		if p.stateOf(&p.Facts[i]) == f.ID {
			facts = append(facts, &p.Facts[i])
		}
	}
	if len(facts) == 0 {
		return nil
	}
	for _, alike := range grouped(facts, func(fact *importer.Fact) string { return fmt.Sprint(fact.Missing, p.marginOf(fact)) }) {
		f.Effects, f.Places = append(f.Effects, p.describePartitions(alike)), sliceutil.AppendNew(f.Places, placeOf(alike[0].At))
	}
	for _, ofTopic := range grouped(facts, func(fact *importer.Fact) string { return fact.Topic }) {
		f.Subjects = append(f.Subjects, ofTopic[0].Topic)
	}
	f.Affects = abridged(raw(f.Subjects))
	return []auditrecord.Finding{f}
}

// describePartitions counts partitions in the same state, and names a few.
func (p *plan) describePartitions(alike []*importer.Fact) result.Text {
	var names []string
	for _, fact := range alike {
		names = append(names, fact.Partition)
	}
	first, n := alike[0], len(alike)
	which := i18n.Pluralf(n, "%d partition (%s)", "%d partitions (%s)", n, abridged(raw(names)))
	if first.Kind == offlineID {
		return i18n.Textf("there is no leader for %s, so writes and reads fail", which)
	}
	return i18n.Pluralf(1+strings.Count(first.Missing, ","), "broker %s is out of sync in %s; %s", "brokers %s are out of sync in %s; %s",
		first.Missing, which, p.marginOf(first))
}

// minISROf returns the min.insync.replicas of a topic.
func (p *plan) minISROf(topic string) int { return cmp.Or(p.ownMinISR[topic], p.number(minISR)) }

// minISRsOf returns min.insync.replicas for the topics that set it.
func minISRsOf(topics []importer.Stream) map[string]int {
	own := map[string]int{}
	for _, s := range topics {
		if v := find(s.Settings, minISR); v != nil {
			for _, name := range s.Names {
				own[name], _ = strconv.Atoi(v.Value)
			}
		}
	}
	return own
}

// marginOf says what one more failure does to a partition whose ISR has shrunk.
func (p *plan) marginOf(f *importer.Fact) result.Text {
	switch least := p.minISROf(f.Topic); {
	case f.InSync < least:
		return i18n.T("writes with acks=all are rejected")
	case f.InSync == 1:
		return i18n.T("one more failure stops writes and reads")
	case f.InSync == least:
		return i18n.T("one more failure stops writes with acks=all")
	}
	return i18n.Textf("after one more failure, its ISR shrinks to %d", f.InSync-1)
}
