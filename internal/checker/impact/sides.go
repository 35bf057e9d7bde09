package impact

import "github.com/mqsim/mqsim/result"

// MeasureSides returns the downtime of a report's table as one figure for each side. Every output that has no room for both total
// and partial downtime takes its figure from here.
func MeasureSides(r *result.Result) result.Downtime {
	measure := func(side result.Side) result.Number {
		s, _ := MeasureService(r, side)
		return max(s.Stopped.Length, s.Down.Length)
	}
	return result.Downtime{Writes: measure(result.WriteSide), Reads: measure(result.ReadSide)}
}
