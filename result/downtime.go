package result

// Downtime has the metrics write_downtime and read_downtime.
type Downtime struct {
	Writes Number `json:"writes"`
	Reads  Number `json:"reads"`
}
