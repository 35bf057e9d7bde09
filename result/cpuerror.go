package result

// RateError returns the measured error of a simulated rate that CPU time limits: for four of five such figures in docs/accuracy.md,
// the real rate lies between these percentages of it. A test of cmd/dev/accuracy/rates ties them to those figures.
func RateError() (lowPercent, highPercent int) { return 40, 155 }
