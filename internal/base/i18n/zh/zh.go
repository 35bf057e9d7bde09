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
//go:embed cmd-internal-play.po faults.po models*.po result.po runner.po scenarios.po sim.po
//go:embed internal-advice*.po internal-base-i18n.po internal-checker*.po internal-explain-*.po
//go:embed internal-study.po internal-study-course.po internal-study-syllabus.po
//go:embed internal-base-textfile.po internal-base-yamlerror.po
var engineFiles embed.FS

// Files returns the gettext files of this build. The linker drops those that it does not use.
func Files() embed.FS {
	if runtime.GOOS == "js" {
		return engineFiles
	}
	return allFiles
}
