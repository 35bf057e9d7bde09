package importer

import (
	"strconv"
	"strings"

	"github.com/mqsim/mqsim/internal/text/i18n"
	"github.com/mqsim/mqsim/internal/text/lazyregexp"
)

// This file limits the size of the values that the evaluators compute. A few lines that each double a value would
// otherwise exhaust the memory.

// Limits of computed values, in bytes. For comparison, Kubernetes stores at most 1 MB in a ConfigMap.
const (
	maxValueSize = 16 << 20  // of one value
	maxComputed  = 256 << 20 // of all values together
	smallValue   = 1 << 10   // a value up to this size does not count towards maxComputed
	elementSize  = 16        // what an element of a list or a mapping counts, besides its content
)

// maxElements limits the lists that are computed, and the instances of a Terraform resource.
const maxElements = 10_000

// These say that an evaluator has reached a limit, and that the reading goes on without the rest.
const (
	tooLong i18n.Msg = "the script is too long or too deeply nested to be read to its end"
	tooMany i18n.Msg = "only the first %d elements were read"
)

// budget counts the computed values of a reader and of its probes. Once a limit is exceeded it allows nothing more, so
// the evaluators end quickly, and Read refuses the files.
type budget struct {
	spent    int64
	exceeded bool
	at       Place // of the first value that was not allowed
}

// allows reports whether a value of that size may be built.
func (b *budget) allows(at Place, size int64) bool {
	if !b.exceeded && (size > maxValueSize || b.spent > maxComputed) {
		b.exceeded, b.at = true, at
	}
	return !b.exceeded
}

// spend is allows for a value that may be kept, and so counts towards maxComputed.
func (b *budget) spend(at Place, size int64) bool {
	if size > smallValue {
		b.spent += min(size, maxValueSize)
	}
	return b.allows(at, size)
}

// err returns the problem of an exceeded budget. It is placed in file if the value has no place.
func (b *budget) err(file string) error {
	var n notes
	at := orPlace(b.at, Place{File: file})
	if b.spent > maxComputed {
		n.fail(at, "", "the values computed up to here exceed %d MB in total, which is too large for a configuration", maxComputed>>20)
	} else {
		n.fail(at, "", "a value computed here exceeds %d MB, which is too large for a configuration", maxValueSize>>20)
	}
	return n.problems.Err()
}

// replacing wraps the function that replaces the references in one text. Beyond the budget, the replacements are empty.
func (b *budget) replacing(at Place, replace func(string) string) func(string) string {
	var size int64
	return func(reference string) string {
		text := replace(reference)
		if size += length(text); !b.allows(at, size) || !b.spend(at, length(text)) {
			return ""
		}
		return text
	}
}

func length(text string) int64 { return int64(len(text)) }

// times multiplies a count and a size without overflow. The result is exact up to maxValueSize.
func times(n int, size int64) int64 {
	return int64(max(0, min(n, maxValueSize+1))) * min(size, maxValueSize+1)
}

// decodingGrowth estimates what the elements of a text in JSON or YAML add to its size.
func decodingGrowth(text string) int64 {
	return times(strings.Count(text, ",")+strings.Count(text, "\n")+strings.Count(text, "["), elementSize)
}

var (
	formatOptions = lazyregexp.New(`%[-+# \d.*\[\]]+`)
	formatNumber  = lazyregexp.New(`\d+`)
)

// formatGrowth returns at most how many bytes a format of printf adds to arguments of a size: by widths, which apply to
// each element of a list, and by indexes, which repeat an argument.
func formatGrowth(format string, elements int, size int64) (added int64) {
	const widest = 1e6 // of a width that package fmt takes from an argument
	for _, options := range formatOptions.FindAllString(format, -1) {
		width := times(strings.Count(options, "*"), widest)
		for _, number := range formatNumber.FindAllString(options, -1) {
			n, _ := strconv.Atoi(number) // beyond the range it is the largest int
			width += times(n, 1)
		}
		if added += times(max(elements, 1), width) + times(strings.Count(options, "["), size); added > maxValueSize {
			break
		}
	}
	return added
}
