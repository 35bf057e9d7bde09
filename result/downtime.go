package result

// Downtime is for how long writes and reads were down, in seconds: the total downtime, or the partial downtime where that is longer.
// Reads are also down while their consumers receive nothing because nothing is written.
type Downtime struct {
	Writes Number `json:"writes"`
	Reads  Number `json:"reads"`
}
