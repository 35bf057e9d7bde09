package impact

import "github.com/mqsim/mqsim/result"

// MeasureSides returns the downtime of writes and of reads.
func MeasureSides(r *result.Result) result.Downtime {
	return result.Downtime{Writes: measureSide(r, result.WriteSide).Length, Reads: measureSide(r, result.ReadSide).Length}
}

func measureSide(r *result.Result, side result.Side) result.Extent {
	s, _ := MeasureService(r, side)
	return s.Down
}

// RecordFigures stores the figures of a report's table in the picture of a run, so that the web UI computes none of its own.
func RecordFigures(r *result.Result) {
	p := r.Picture
	p.Downtime = MeasureSides(r)

	p.Counts = map[result.HarmKind]int64{}
	for _, f := range figures {
		if f.Harm != "" && f.Measure(r) > 0 {
			p.Counts[f.Harm] = Count(r, f.Harm)
		}
	}
}
