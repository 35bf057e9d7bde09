package result

// RateLowPercent and RateHighPercent are the measured error of a simulated rate: for four of five published figures in
// docs/fidelity.md, the real rate lies between these percentages of it. A test of internal/dev/throughput ties them to
// those figures.
const RateLowPercent, RateHighPercent = 40, 170

// CPUErrorPercent is a symmetric error of a rate that no link or disk limits, as earlier releases printed it.
//
// Deprecated: the error is skewed; use RateLowPercent and RateHighPercent.
const CPUErrorPercent = 220
