// Package rates compares simulated throughput with real brokers and with published measurements. The command cmd/dev/accuracy/measure
// runs the real brokers. The tests write the README, and the scores in the manual.
package rates
