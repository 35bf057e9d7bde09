package models

import (
	"strconv"
	"strings"
	"unicode/utf8"

	"github.com/hbollon/go-edlib"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/sim"
)

// ParseMilli reads a decimal number in thousandths: 0.5 is 500. At most three decimals and eleven
// digits before them, so that products of two stay inside 64 bits in every use here.
func ParseMilli(text string) (int64, bool) {
	neg := strings.HasPrefix(text, "-")
	whole, frac, dot := strings.Cut(strings.TrimPrefix(text, "-"), ".")
	if whole == "" || dot && frac == "" || len(frac) > 3 || len(whole) > 11 || !digits(whole) || !digits(frac) {
		return 0, false
	}
	n, _ := strconv.ParseInt(whole+(frac + "000")[:3], 10, 64)
	if neg {
		n = -n
	}
	return n, true
}

func digits(s string) bool { return strings.Trim(s, "0123456789") == "" }

var spanUnits = []struct {
	suffix string
	unit   sim.Time
}{{"ns", sim.Nanosecond}, {"us", sim.Microsecond}, {"µs", sim.Microsecond}, {"ms", sim.Millisecond},
	{"s", sim.Second}, {"m", sim.Minute}, {"h", sim.Hour}}

// ParseSpan reads a duration with its unit: 500ms, 10s, 1m30s, -5s.
func ParseSpan(text string) (sim.Time, error) {
	bad := func() (sim.Time, error) {
		if _, ok := ParseMilli(text); ok {
			return 0, i18n.Errorf("%s needs a unit (500ms, 10s, 2m)", text)
		}
		return 0, i18n.Errorf("%q is not a duration (500ms, 10s, 2m)", text)
	}
	rest, neg := strings.CutPrefix(text, "-")
	if rest == "" {
		return bad()
	}
	var total sim.Time
	for rest != "" {
		i := strings.IndexFunc(rest, func(r rune) bool { return (r < '0' || r > '9') && r != '.' })
		if i <= 0 {
			return bad()
		}
		n, ok := ParseMilli(rest[:i])
		if !ok {
			return bad()
		}
		rest = rest[i:]
		j := strings.IndexFunc(rest, func(r rune) bool { return r >= '0' && r <= '9' })
		if j < 0 {
			j = len(rest)
		}
		unit := sim.Time(0)
		for _, u := range spanUnits {
			if u.suffix == rest[:j] {
				unit = u.unit
			}
		}
		if unit == 0 || unit == sim.Nanosecond && n%1000 != 0 {
			return bad()
		}
		rest = rest[j:]
		if n > int64(maxWritten/unit)*1000 {
			return 0, i18n.Errorf("%s is too long (at most 1000h)", text)
		}
		if total += sim.Time(n) * unit / 1000; total > maxWritten {
			return 0, i18n.Errorf("%s is too long (at most 1000h)", text)
		}
	}
	if neg {
		total = -total
	}
	return total, nil
}

// maxWritten bounds what a scenario may say; sums of a few of them stay inside 64 bits.
const maxWritten = 1000 * sim.Hour

var sizeUnits = []struct {
	suffix string
	bytes  int64
}{{"B", 1}, {"kB", 1e3}, {"KB", 1e3}, {"KiB", 1 << 10}, {"MB", 1e6}, {"MiB", 1 << 20}, {"GB", 1e9}, {"GiB", 1 << 30},
	{"TB", 1e12}, {"TiB", 1 << 40}}

// ParseSize reads a size with its unit: 256B, 1KiB, 16MB.
func ParseSize(text string) (int64, error) {
	i := strings.IndexFunc(text, func(r rune) bool { return (r < '0' || r > '9') && r != '.' })
	if i < 0 && text != "" {
		return 0, i18n.Errorf("%s needs a unit (256B, 1KiB, 16MB)", text)
	}
	if i > 0 {
		for _, u := range sizeUnits {
			if n, ok := ParseMilli(text[:i]); ok && u.suffix == text[i:] && n <= 1<<62/u.bytes && n*u.bytes%1000 == 0 {
				return n * u.bytes / 1000, nil
			}
		}
	}
	return 0, i18n.Errorf("%q is not a size (256B, 1KiB, 16MB)", text)
}

// ParseBandwidth reads bytes or bits per second: 400MB, 10Gbit, 16MB/s. The result is in bytes.
func ParseBandwidth(text string) (int64, error) {
	rate := strings.TrimSuffix(text, "/s")
	for _, u := range []struct {
		suffix string
		bits   int64
	}{{"Gbit", 1e9}, {"Mbit", 1e6}, {"kbit", 1e3}, {"Kbit", 1e3}} {
		if num, ok := strings.CutSuffix(rate, u.suffix); ok {
			if n, ok := ParseMilli(num); ok && n >= 0 && n <= 1<<53/u.bits {
				return n * u.bits / 8000, nil
			}
		}
	}
	n, err := ParseSize(rate)
	if err != nil {
		if _, number := ParseMilli(text); number {
			return 0, i18n.Errorf("%s needs a unit (16MB or 10Gbit, per second)", text)
		}
		return 0, i18n.Errorf("%q is not a bandwidth (16MB or 10Gbit, per second)", text)
	}
	return n, nil
}

// ParseShare reads a share in millionths: 25% is 250000.
func ParseShare(text string) (int64, error) {
	num, ok := strings.CutSuffix(text, "%")
	n, number := ParseMilli(num)
	switch {
	case !number:
		return 0, i18n.Errorf("%q is not a percentage (25%%)", text)
	case !ok:
		return 0, i18n.Errorf("%s needs a unit (25%%)", text)
	case n < 0 || n > 100_000:
		return 0, i18n.Errorf("%s is not between 0%% and 100%%", text)
	}
	return n * 10, nil
}

// Nearest is the word of the list that was most likely meant, or "". Case and separators do not
// count; otherwise at most two letters may differ, in long words a third of them.
func Nearest(word string, words []string) string {
	if len(word) > 64 {
		return ""
	}
	letters := utf8.RuneCountInString(word)
	best, distance := "", 1+max(2, letters/4)
	switch {
	case letters < 3:
		distance = 1 // only case and separators
	case letters < 5:
		distance = 2
	}
	meant := plain(word)
	letters = utf8.RuneCountInString(meant)
	for _, w := range words {
		if len(w) <= letters-distance { // too many are missing
			continue
		}
		if d := edlib.OSADamerauLevenshteinDistance(meant, plain(w)); d < distance {
			best, distance = w, d
		}
	}
	return best
}

func plain(s string) string {
	return strings.Map(func(r rune) rune {
		switch r {
		case '.', '_', '-', ' ':
			return -1
		}
		if r >= '！' && r <= '～' { // typed with a Chinese keyboard
			r -= '！' - '!'
		}
		if r >= 'A' && r <= 'Z' {
			r += 'a' - 'A'
		}
		return r
	}, s)
}
