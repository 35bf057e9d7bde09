package result

import "slices"

// This file has the figures of a report's table, and the block that tells what happened to a system.

// Extent is the length of a period. Open says that it had not ended, so that the length is a lower bound.
type Extent struct {
	Length Number `json:"length"`
	Open   bool   `json:"open,omitempty"`
}

// Service is what writes or deliveries suffered: the longest time without any success, the longest downtime of any part
// of the traffic, and the longest periods of slow service and of consumer lag.
type Service struct {
	Stopped Extent `json:"stopped"`
	Down    Extent `json:"down"`
	Slow    Extent `json:"slow,omitzero"`
	Behind  Extent `json:"behind,omitzero"`
	// Unrecovered says that the side did not recover. An open period can also have outlasted only the load.
	Unrecovered bool `json:"unrecovered,omitempty"`
}

// Longest returns the longest of the periods.
func (s Service) Longest() Extent {
	return slices.MaxFunc([]Extent{s.Stopped, s.Down, s.Slow, s.Behind}, func(a, b Extent) int { return a.Length.Cmp(b.Length) })
}

// WorstSeed has, for each figure, the highest value that any of several seeds gave.
type WorstSeed struct {
	Writes Service `json:"writes"`
	Reads  Service `json:"reads"`
	// Harms has the metrics that count harmed messages, unless they are zero.
	Harms Metrics `json:"harms,omitempty"`
}

// Block explains what happened to a system: a heading, its setup, the waits in order of time, the harmed messages, and other seeds.
type Block struct {
	Heading Text `json:"heading"`
	// Setup is the first entry of the timeline. It is absent if the result has no timeline.
	Setup Text        `json:"setup,omitzero"`
	Lines []BlockLine `json:"lines,omitempty"`
}

// BlockLine is a wait or a harm, and its cause. It is read as one sentence, "What: Cause." Any of its parts can be empty.
type BlockLine struct {
	// Figure is a period, or the flag of another seed.
	Figure Text `json:"figure"`
	// What is "no writes", "7 messages were lost" or the like.
	What  Text `json:"what"`
	Cause Text `json:"cause"`
}
