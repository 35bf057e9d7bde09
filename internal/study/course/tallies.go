package course

import (
	"slices"

	"github.com/mqsim/mqsim/result"
)

// addTallies adds what can be counted at the end of a system's first view, and no metric says:
//
//	SYSTEM.unprocessed   messages that no consumer has processed
//	SYSTEM.overtaken     messages that were first processed after a later one with their key, in whichever partition
//	SYSTEM.queues        partitions or queues that have got a message
//	SYSTEM.logs          logs that hold the bodies of those messages
func (r *resolver) addTallies(res *result.Result) {
	if res.Picture == nil || len(res.Picture.Sequences) == 0 {
		return
	}
	s := res.Picture.Sequences[0]
	hosts := s.After(len(s.Steps) - 1)
	count := func(name string, n int) { r.facts[res.System+"."+name] = fact{value: result.Int(int64(n))} }
	order := processingOrder(hosts)
	count("unprocessed", len(s.Messages)-len(order))
	overtaken := 0
	for i, n := range order {
		if slices.ContainsFunc(order[:i], func(first int) bool { return first > n && s.Messages[first-1].Key == s.Messages[n-1].Key }) {
			overtaken++
		}
	}
	count("overtaken", overtaken)
	queues, commitLogs := filledRows(hosts, result.RowLog), filledRows(hosts, result.RowCommitLog)
	count("queues", queues)
	switch {
	case commitLogs > 0:
		count("logs", commitLogs)
	case res.Model == "kafka":
		count("logs", queues)
	}
}

// processingOrder returns the numbers of the messages, each where a consumer first processed it.
func processingOrder(hosts []result.SequenceHost) (order []int) {
	for _, h := range hosts {
		for _, row := range h.Rows {
			for _, cell := range row.Cells {
				if wasProcessed(&row, cell) && !slices.Contains(order, cell.Message) {
					order = append(order, cell.Message)
				}
			}
		}
	}
	return order
}

// filledRows counts the logs or queues of the given kind that hold a message traced in the sequence diagram, or a transaction marker.
// Replicas of the same log or queue count once.
func filledRows(hosts []result.SequenceHost, kind string) int {
	names := map[string]bool{}
	for _, h := range hosts {
		for _, row := range h.Rows {
			if row.Kind == kind && len(row.Cells) > 0 {
				names[row.Name] = true
			}
		}
	}
	return len(names)
}
