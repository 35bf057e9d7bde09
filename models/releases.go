package models

import (
	"strconv"
	"strings"

	"github.com/mqsim/mqsim/internal/text/i18n"
)

// Release is how a version that a scenario names is simulated.
type Release struct {
	// Version is the full version whose defaults, settings and quirks apply.
	Version string
	// Profile is the line of the table that is, or is nearest to, the release.
	Profile *VersionLine
	// Caveat says how the simulation deviates; it is zero for a version of the profile itself.
	Caveat i18n.Text
}

// FindRelease accepts every released version, unlike FindVersion. Defaults, settings and quirks are dated, so a release
// between two profiles gets its own; one that precedes all profiles runs as the first.
func (t *Table) FindRelease(written string) (Release, error) {
	if line, full, err := t.FindVersion(written); err == nil {
		return Release{Version: full, Profile: line}, nil
	}
	first, last := &t.Versions[0], &t.Versions[len(t.Versions)-1]
	full, ok := t.released(written)
	if !ok {
		return Release{}, i18n.Errorf("%s %s is not a known release; the releases with a profile are %s",
			t.Model, written, strings.Join(t.profileNames(), ", "))
	}
	if CompareVersions(full, first.Name) < 0 {
		return Release{Version: first.Last, Profile: first, Caveat: i18n.Textf(
			"version %s is simulated with the nearest profile, %s, whose defaults and behaviour may differ", full, first.Name)}, nil
	}
	nearest := last
	for i := range t.Versions {
		if line := &t.Versions[i]; versionDistance(full, line.Name) < versionDistance(full, nearest.Name) {
			nearest = line
		}
	}
	return Release{Version: full, Profile: nearest, Caveat: i18n.Textf(
		"version %[1]s has no profile of its own, so the run uses the nearest, %[2]s, with the defaults and known bugs of %[1]s. Other differences between the two versions are not simulated",
		full, nearest.Last)}, nil
}

func (t *Table) profileNames() (names []string) {
	for _, line := range t.Versions {
		names = append(names, line.Name)
	}
	return names
}

// released returns the full version that a release without a profile stands for. Patches, and minor versions of the
// newest major version, may be younger than the table.
func (t *Table) released(written string) (full string, ok bool) {
	parts := strings.Split(written, ".")
	if len(parts) < 2 || len(parts) > 4 || !isVersion(written) {
		return "", false
	}
	line := parts[0] + "." + parts[1]
	for _, last := range append(t.profileNames(), t.OtherReleases...) {
		if strings.HasPrefix(last+".", line+".") {
			if written == line {
				return last, true
			}
			return written, true
		}
	}
	newest := t.Versions[len(t.Versions)-1].Name
	return written, strings.HasPrefix(newest, parts[0]+".") && CompareVersions(written, newest) > 0
}

// versionDistance orders versions by their major and then their minor number.
func versionDistance(a, b string) int {
	rank := func(v string) int {
		parts := strings.Split(v+".0", ".")
		major, _ := strconv.Atoi(parts[0])
		minor, _ := strconv.Atoi(parts[1])
		return 20*major + minor
	}
	return max(rank(a)-rank(b), rank(b)-rank(a))
}
