package models

// fewInFlight is the most messages in flight with which real brokers behaved as with waiting senders (cmd/dev/accuracy/rates).
const fewInFlight = 64

// HasWaitingSenders reports whether all producers together keep only a few messages in flight.
func HasWaitingSenders(streams []Stream) bool {
	total := 0
	for _, s := range streams {
		for _, g := range s.Producers {
			if g.Send == OneWay || (g.MaxInFlight == 0 && g.Send != Sync) {
				return false
			}
			total += g.Count * max(1, g.MaxInFlight)
		}
	}
	return total > 0 && total <= fewInFlight
}
