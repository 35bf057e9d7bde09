// Package testflag holds the two switches that the tests of all packages share. Each is a flag for the packages that
// import this one, and an environment variable, which also works with ./... (see the Makefile).
package testflag

import (
	"flag"
	"hash/crc32"
	"os"
	"runtime/debug"
	"testing"
)

var (
	update     = flag.Bool("update", os.Getenv("MQSIM_UPDATE") != "", "rewrite golden files and generated pages")
	exhaustive = flag.Bool("exhaustive", os.Getenv("MQSIM_EXHAUSTIVE") != "", "run sweeps in full, not a sample of them")
)

// Tests allocate much and keep little, so with the default target the garbage collector takes a third of their time.
func init() {
	if os.Getenv("GOGC") == "" {
		debug.SetGCPercent(400)
	}
}

// Update reports whether tests rewrite their golden files instead of comparing with them: -update or MQSIM_UPDATE=1.
func Update() bool { return *update }

// UpdateDataDriven makes -update rewrite the expected output in the files of package datadriven too. It is for files
// that hold messages; protocol transcripts are specifications, and do not call it.
func UpdateDataDriven() {
	if rewrite := flag.Lookup("rewrite"); rewrite != nil && Update() {
		_ = rewrite.Value.Set("true") // a boolean flag accepts "true"
	}
}

// Exhaustive reports whether tests run their sweeps in full, as they do in CI: -exhaustive or MQSIM_EXHAUSTIVE=1.
func Exhaustive() bool { return *exhaustive }

// Size returns full in an exhaustive run and quick otherwise.
func Size(quick, full int) int {
	if Exhaustive() {
		return full
	}
	return quick
}

// Quick reports whether long tests may be left out: the run is not exhaustive, rewrites no files, and does not select
// tests with -run.
func Quick() bool { return !Exhaustive() && !Update() && flag.Lookup("test.run").Value.String() == "" }

// Long skips a long test in a [Quick] run.
func Long(t testing.TB) {
	t.Helper()
	if Quick() {
		t.Skip("a long test: select it with -run, or pass -exhaustive")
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
