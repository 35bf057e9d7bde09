package limits

import (
	"fmt"
	"time"

	"github.com/mqsim/mqsim/internal/base/i18n"
)

func bytesOf(n int64) string {
	number, unit := scaled(float64(n), 1024, "B", "KiB", "MiB", "GiB", "TiB", "PiB")
	return number + " " + unit
}

func countOf(n int64) i18n.Text { return i18n.Textf("%s messages", i18n.Number(n)) }

// RoughTime words an estimate of time in one unit.
func RoughTime(d time.Duration) i18n.Text {
	n, unit := d.Minutes(), i18n.Msg("%s minutes")
	switch hours := d.Hours(); {
	case n < 2:
		return i18n.Textf("%s s", i18n.Number(int64(d/time.Second)+1))
	case hours >= 48:
		n, unit = hours/24, "%s days"
	case hours >= 2:
		n, unit = hours, "%s hours"
	}
	return i18n.Textf(unit, rounded(n))
}

// scaled returns n in the largest unit that keeps it at 1 or more.
func scaled(n, step float64, units ...string) (number, unit string) {
	for len(units) > 1 && n >= step {
		n, units = n/step, units[1:]
	}
	return rounded(n), units[0]
}

// rounded formats n with one decimal below 10, and with none otherwise.
func rounded(n float64) string {
	if n < 10 {
		return fmt.Sprintf("%.1f", n)
	}
	return fmt.Sprintf("%.0f", n)
}
