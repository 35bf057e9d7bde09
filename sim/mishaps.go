package sim

import "strings"

// Mishap is something that befell a stretch of a partition or queue and may explain what became of the messages in it:
// a log that was cut too short, an election that left committed messages out, a consumer that jumped. Engines say so
// where it happens; it is no part of the digest.
type Mishap struct {
	At   Time
	Host *Host
	What string // for models.Promise.Needs
	// Part is the partition or queue as scenarios name it. The stretch is [From, To); To is Whole if it concerns all.
	Part     string
	From, To int64
	// Group is the one group of consumers that it concerns; "" if it concerns all.
	Group string
	Text  string
	// SentBy, if set, says that it concerns no stretch, but the messages that were sent by that time. Part is then a prefix of
	// the names of their partitions.
	SentBy Time
}

// Whole is the end of a stretch that is everything, also in a queue without offsets.
const Whole = -1

// Befall records a mishap. One that is like the last is the same that goes on.
func (w *World) Befall(m Mishap) {
	list := w.Trace.Mishaps
	if n := len(list); n > 0 {
		m.At = list[n-1].At
		if m == list[n-1] {
			return
		}
	}
	m.At = w.Now()
	w.Trace.Mishaps = append(list, m)
}

// Covers says whether the message at an offset of a partition was concerned. An offset below 0 is not known.
func (m *Mishap) Covers(part string, offset int64) bool {
	return m.Part == part && (m.To == Whole || (offset >= m.From && offset < m.To))
}

// CoversSent reports whether a message that was sent to a partition at a time was concerned.
func (m *Mishap) CoversSent(part string, sent Time) bool {
	return m.SentBy > 0 && sent <= m.SentBy && strings.HasPrefix(part, m.Part)
}
