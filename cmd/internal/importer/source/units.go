package source

import (
	"strconv"
	"strings"

	"github.com/mqsim/mqsim/internal/base/lazyregexp"
)

// SizeForm matches a size such as 1.5GiB.
var SizeForm = lazyregexp.New(`^([0-9]+(?:\.[0-9]+)?) ?([kKmMgGtT]?)(i?)([bB]?)$`)

// Sized reads a number with a unit. binary says that a unit without an i is a power of 1024 as well.
func Sized(text string, binary func(unit string) bool) (int64, bool) {
	m := SizeForm.FindStringSubmatch(strings.TrimSpace(text))
	if m == nil {
		return 0, false
	}
	base := 1000.0
	if m[3] != "" || binary(m[2]+m[4]) {
		base = 1024
	}
	n, err := strconv.ParseFloat(m[1], 64)
	for range strings.Index(" kmgt", strings.ToLower(m[2] + " ")[:1]) {
		n *= base
	}
	return int64(n), err == nil && n < 1<<62
}

// BytesOf reads a size of Kubernetes or Compose: 8Gi, 500Mi, 2g.
func BytesOf(text string) (int64, bool) {
	if text == "" {
		return 0, false
	}
	return Sized(text, func(unit string) bool { return unit == strings.ToLower(unit) }) // 2g of Compose is binary, 2G of Kubernetes is not
}

// SizeText writes a size as scenarios do, in the largest unit that leaves a whole number.
func SizeText(n int64) string {
	for _, u := range []struct {
		size int64
		name string
	}{{1 << 40, "TiB"}, {1e12, "TB"}, {1 << 30, "GiB"}, {1e9, "GB"}, {1 << 20, "MiB"}, {1e6, "MB"}, {1 << 10, "KiB"}, {1e3, "kB"}} {
		if n >= u.size && n%u.size == 0 {
			return strconv.FormatInt(n/u.size, 10) + u.name
		}
	}
	return strconv.FormatInt(n, 10) + "B"
}
