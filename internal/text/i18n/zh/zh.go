// Package zh embeds the Chinese catalogue. It holds nothing else, so that an edited translation recompiles only this
// package and package i18n. The compiled i18n stays the same, and Go reuses every package above it.
package zh

import (
	"embed"
	"runtime"
)

//go:embed *.po
var allFiles embed.FS

// engineFiles are the files of the packages that the engine for browsers contains.
//
//go:embed faults.po internal-syllabus.po models*.po play.po result.po runner*.po scenarios.po
//go:embed sim.po verdict*.po workload.po
//go:embed internal-evidence-*.po internal-explain-*.po internal-study.po internal-study-course.po internal-text-i18n.po
var engineFiles embed.FS

// Files returns the gettext files of this build. The linker drops those that it does not use.
func Files() embed.FS {
	if runtime.GOOS == "js" {
		return engineFiles
	}
	return allFiles
}
