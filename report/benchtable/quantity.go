package benchtable

import (
	"math"
	"strconv"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/result"
)

// Quantity writes a value with its unit and so many significant digits.
func Quantity(n result.Number, unit result.Unit, digits int) i18n.Text {
	v := float64(n) / float64(result.Int(1))
	switch {
	case n.IsNever():
		return i18n.T("never")
	case unit == result.UnitCount:
		return i18n.Raw(Round(v, digits))
	case unit == result.UnitRate, unit == result.UnitFactor:
		return i18n.Raw(Round(v, digits) + string(unit))
	case unit == result.UnitSeconds && v > 0 && v < 1:
		return i18n.Raw(Round(v*1000, digits) + " ms")
	case unit == result.UnitBytes, unit == result.UnitByteRate:
		prefixes := []string{"", "k", "M", "G", "T"}
		for ; v >= 1000 && len(prefixes) > 1; prefixes = prefixes[1:] {
			v /= 1000
		}
		return i18n.Raw(Round(v, digits) + " " + prefixes[0] + string(unit))
	}
	return i18n.Raw(Round(v, digits) + " " + string(unit))
}

// Round writes a number with so many significant digits. It keeps all digits before the point, with separators.
func Round(v float64, digits int) string {
	if math.Abs(v) >= math.Pow10(digits-1) {
		return i18n.Number(int64(math.Round(v)))
	}
	v, _ = strconv.ParseFloat(strconv.FormatFloat(v, 'g', digits, 64), 64) // it reads what was just written
	return strconv.FormatFloat(v, 'f', -1, 64)
}
