package product

import (
	"math"
	"strconv"
	"strings"

	"github.com/mqsim/mqsim/models"
)

// Nearest is the version line that behaves most like a version that is none of the table's: the one from which it differs
// in the fewest defaults and historical behaviours.
func Nearest(t *models.Table, number string, allowed func(*models.VersionLine) bool) *models.VersionLine {
	if !strings.Contains(number, ".") { // "3" is the newest 3.x
		for i := len(t.Versions) - 1; i >= 0; i-- {
			if line := &t.Versions[i]; strings.HasPrefix(line.Name, number+".") && allowed(line) {
				return line
			}
		}
	}
	return Cheapest(t, allowed, func(line *models.VersionLine) int {
		return difference(t, number, line.Last) + 4*Distance(number, line.Last)
	})
}

// difference counts the historical behaviours that went or came between two versions, and the settings. Defaults that changed
// are written out (see defaults).
func difference(t *models.Table, a, b string) int {
	count := 0
	for i := range t.Settings {
		s := &t.Settings[i]
		inA, _ := s.In(a)
		inB, _ := s.In(b)
		if s.Effect && s.OnlyWith == "" && inA != inB {
			count++
		}
	}
	for i := range t.Quirks {
		for _, w := range t.Quirks[i].Where {
			if inRange(w, a) != inRange(w, b) {
				count += 3
			}
		}
	}
	return count
}

// Distance measures how far apart two versions are.
func Distance(a, b string) int {
	number := func(v string) int {
		parts := append(strings.Split(v, "."), "0", "0")
		major, _ := strconv.Atoi(parts[0])
		minor, _ := strconv.Atoi(parts[1])
		return 100*major + min(minor, 99)
	}
	return max(number(a)-number(b), number(b)-number(a))
}

func inRange(w models.QuirkRange, v string) bool {
	return (w.Since == "" || models.CompareVersions(v, w.Since) >= 0) && (w.Until == "" || models.CompareVersions(v, w.Until) < 0)
}

// Cheapest returns the first of the allowed version lines that cost least, or the latest line if none is allowed.
func Cheapest(t *models.Table, allowed func(*models.VersionLine) bool, cost func(*models.VersionLine) int) *models.VersionLine {
	best, least := &t.Versions[len(t.Versions)-1], math.MaxInt
	for i := range t.Versions {
		line := &t.Versions[i]
		if !allowed(line) {
			continue
		}
		if own := cost(line); own < least {
			best, least = line, own
		}
	}
	return best
}
