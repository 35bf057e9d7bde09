// Package testflag holds the switches that the tests of all packages share. Each is a flag for the packages that
// import this one, and an environment variable, which also works with ./... (see the Makefile).
//
// Only these switches decide how much a test does. Selecting it with -run changes nothing.
package testflag

import (
	"flag"
	"hash/crc32"
	"os"
	"runtime/debug"
	"testing"
)

var (
	update     = flag.Bool("update", false, "rewrite golden files and generated pages; implies -long")
	long       = flag.Bool("long", false, "also run the long tests, and more cases of each table")
	exhaustive = flag.Bool("exhaustive", false, "also run the campaigns in full; implies -long")
)

// isOn reports whether a switch is on. The variable is read during the test, so that go test does not reuse the result
// of a run with another value.
func isOn(set *bool, variable string) bool { return *set || os.Getenv(variable) != "" }

// Tests allocate much and keep little, so with the default target the garbage collector takes a third of their time.
func init() {
	if os.Getenv("GOGC") == "" {
		debug.SetGCPercent(400)
	}
}

// Update reports whether tests rewrite their golden files instead of comparing with them: -update or MQSIM_UPDATE=1.
func Update() bool { return isOn(update, "MQSIM_UPDATE") }

// UpdateDataDriven makes -update rewrite the expected output in the files of package datadriven too. It is for files
// that hold messages; protocol transcripts are specifications, and do not call it.
func UpdateDataDriven() {
	if rewrite := flag.Lookup("rewrite"); rewrite != nil && Update() {
		_ = rewrite.Value.Set("true") // a boolean flag accepts "true"
	}
}

// Exhaustive reports whether tests run their campaigns in full, as in .ci/nightly: -exhaustive or MQSIM_EXHAUSTIVE=1.
func Exhaustive() bool { return isOn(exhaustive, "MQSIM_EXHAUSTIVE") }

// Size returns full in an exhaustive run and quick otherwise.
func Size(quick, full int) int {
	if Exhaustive() {
		return full
	}
	return quick
}

// Quick reports whether long tests may be left out. With -long or MQSIM_LONG=1, as in .ci/run, they may not.
func Quick() bool { return !isOn(long, "MQSIM_LONG") && !Exhaustive() && !Update() }

// Long skips a long test in a [Quick] run.
func Long(t testing.TB) {
	t.Helper()
	if Quick() {
		t.Skip("a long test: pass -long")
	}
}

// Campaign skips a test unless the run is [Exhaustive].
func Campaign(t testing.TB) {
	t.Helper()
	if !Exhaustive() {
		t.Skip("a campaign: pass -exhaustive")
	}
}

// Sample returns every nth case, or all cases in a run in which [Long] would not skip.
func Sample[T any](cases []T, n int) []T {
	if !Quick() {
		return cases
	}
	var some []T
	for i := 0; i < len(cases); i += n {
		some = append(some, cases[i])
	}
	return some
}

// OneIn skips all but about one in n subtests in a [Quick] run. It chooses by name, so it suits a table that is a map.
func OneIn(t testing.TB, n uint32) {
	t.Helper()
	if crc32.ChecksumIEEE([]byte(t.Name()))%n != 0 {
		Long(t)
	}
}
