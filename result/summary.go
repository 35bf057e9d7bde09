package result

// This file has the figures of a report's table, and the block that tells what happened to a system.

// Extent is the length of a period. Open says that it had not ended, so that the length is a lower bound.
type Extent struct {
	Length Number `json:"length"`
	Open   bool   `json:"open,omitempty"`
}

// Service has the metrics of writes or of reads.
type Service struct {
	// Down is the downtime, Outage the longest outage, and Stopped the longest time in which everybody was down.
	// Before 0.9.0, Down was the longest outage.
	Stopped Extent `json:"stopped"`
	Down    Extent `json:"down"`
	Outage  Extent `json:"outage,omitzero"`
	// Unavailable is 100 % less the availability.
	Unavailable Number `json:"unavailable,omitempty"`
	PeakLag     Number `json:"peak_lag,omitempty"`
	// Slow and Behind are only in files from before 0.9.0. They are the longest periods of slow service and of consumer lag.
	Slow   Extent `json:"slow,omitzero"`
	Behind Extent `json:"behind,omitzero"`
	// Unrecovered says that the side did not recover. An open period can also have outlasted only the load.
	Unrecovered bool `json:"unrecovered,omitempty"`
}

// Availability returns the percentage of the messages that were served within the SLO.
func (s Service) Availability() Number { return Int(100) - s.Unavailable }

// WorstSeed has, for each figure, the highest value that any of several seeds gave.
type WorstSeed struct {
	Writes Service `json:"writes"`
	Reads  Service `json:"reads"`
	// Harms has the metrics that count harmed messages, unless they are zero.
	Harms Metrics `json:"harms,omitempty"`
	// Problems are the kinds that any of the seeds has.
	Problems []ObjectionKind `json:"problems,omitempty"`
}

// Block explains what happened to a system: a heading, its setup, the faults and outages in order of time, the harmed messages, and other seeds.
type Block struct {
	Heading Text `json:"heading"`
	// Setup is the first entry of the timeline. It is absent if the result has no timeline.
	Setup Text        `json:"setup,omitzero"`
	Lines []BlockLine `json:"lines,omitempty"`
	// Row is the run's row in the table of results. Only the block of a Picture has it.
	Row []Cell `json:"row,omitempty"`
}

// Cell is a worded figure of that table. Each row has a cell for every column, so that those of several runs line up.
type Cell struct {
	// Key is the metric of the column, or else the kind of its harm. That of a phase is followed by a dot and the phase.
	Key string `json:"key"`
	// Title stands above the column, in one or two lines. Neighbours with the same Group have that above their titles.
	Group Text `json:"group,omitzero"`
	Title Text `json:"title"`
	// Value has its unit: "16 s", "≥325 s", or "-" if the run does not measure it.
	Value string `json:"value"`
	// IsShown says that a table with this row has the column, and IsGrave that the cell counts a loss or failed sends.
	IsShown bool `json:"shown,omitempty"`
	IsGrave bool `json:"grave,omitempty"`
}

// BlockLine is a fault, an outage or a harm, and its cause. It is read as one sentence, "What: Cause." Any of its parts can be empty.
type BlockLine struct {
	// Figure is a period, or the flag of another seed.
	Figure Text `json:"figure"`
	// What is "writes are down", "7 messages were lost" or the like.
	What  Text `json:"what"`
	Cause Text `json:"cause"`
}
