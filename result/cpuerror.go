package result

// RateError returns the measured error of a simulated rate that CPU time limits: for four of five such figures in docs/fidelity.md,
// the real rate lies between these percentages of it. A test of cmd/dev/accuracy/rates ties them to those figures.
func RateError() (lowPercent, highPercent int) { return 50, 180 }

// RateLowPercent and RateHighPercent are the error of a simulated rate before cores contended.
//
// Deprecated: the error changes with the models; use RateError.
const RateLowPercent, RateHighPercent = 30, 145

// CPUErrorPercent is a symmetric error of a rate that no link or disk limits, as earlier releases printed it.
//
// Deprecated: the error is skewed; use RateError.
const CPUErrorPercent = 220
