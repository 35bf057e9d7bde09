// Package throughput compares simulated throughput with published measurements. Its tests write its README, and the scores in docs/fidelity.md.
package throughput
