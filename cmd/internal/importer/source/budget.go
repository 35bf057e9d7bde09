package source

import (
	"strconv"
	"strings"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/base/lazyregexp"
)

// This file limits the size of the values that the evaluators compute. A few lines that each double a value would
// otherwise exhaust the memory.

// Limits of computed values, in bytes. For comparison, Kubernetes stores at most 1 MB in a ConfigMap.
const (
	MaxValueSize = 16 << 20  // of one value
	maxComputed  = 256 << 20 // of all values together
	SmallValue   = 1 << 10   // a value up to this size does not count towards maxComputed
	ElementSize  = 16        // what an element of a list or a mapping counts, besides its content
)

// Limits of the readers and the evaluators.
const (
	MaxServers  = 100            // of one kind in a cluster
	MaxDepth    = 5              // of files that name files
	MaxSteps    = 20_000         // commands of a container, and lines of a generated file
	MaxLine     = 64 << 10       // bytes of a variable or of a generated line
	MaxLoop     = 2 * MaxServers // rounds of a loop
	MaxRendered = 4 << 20        // bytes of a rendered template
)

// MaxElements limits the lists that are computed, and the instances of a Terraform resource.
const MaxElements = 10_000

// These say that an evaluator has reached a limit, and that the reading goes on without the rest.
const (
	TooLong i18n.Msg = "the script is too long or too deeply nested to be read to its end"
	TooMany i18n.Msg = "only the first %d elements were read"

	ValueTooLong i18n.Msg = "a value computed here is too large to be evaluated, so it is not known; pass the generated file instead"
	FileTooLong  i18n.Msg = "the text generated here is too long to be read, so its values are not known; pass the generated file instead"
)

// Budget counts the computed values of a reader and of its probes. Once a limit is exceeded it allows nothing more, so
// the evaluators end quickly, and Read refuses the files.
type Budget struct {
	spent    int64
	Exceeded bool
	At       Place // of the first value that was not allowed
}

// Allows reports whether a value of that size may be built.
func (b *Budget) Allows(at Place, size int64) bool {
	if !b.Exceeded && (size > MaxValueSize || b.spent > maxComputed) {
		b.Exceeded, b.At = true, at
	}
	return !b.Exceeded
}

// Spend is allows for a value that may be kept, and so counts towards maxComputed.
func (b *Budget) Spend(at Place, size int64) bool {
	if size > SmallValue {
		b.spent += min(size, MaxValueSize)
	}
	return b.Allows(at, size)
}

// Err returns the problem of an exceeded budget. It is placed in file if the value has no place.
func (b *Budget) Err(file string) error {
	var n Notes
	at := OrPlace(b.At, Place{File: file})
	if b.spent > maxComputed {
		n.Fail(at, "", "the values computed up to here exceed %d MB in total, which is too large for a configuration", maxComputed>>20)
	} else {
		n.Fail(at, "", "a value computed here exceeds %d MB, which is too large for a configuration", MaxValueSize>>20)
	}
	return n.Problems.Err()
}

// Replacing wraps the function that replaces the references in one text. Beyond the budget, the replacements are empty.
func (b *Budget) Replacing(at Place, replace func(string) string) func(string) string {
	var size int64
	return func(reference string) string {
		text := replace(reference)
		size += Length(text)
		if !b.Allows(at, size) || !b.Spend(at, Length(text)) {
			return ""
		}
		return text
	}
}

// Length is the size of a text in a budget.
func Length(text string) int64 { return int64(len(text)) }

// Times multiplies a count and a size without overflow. The result is exact up to maxValueSize.
func Times(n int, size int64) int64 {
	return int64(max(0, min(n, MaxValueSize+1))) * min(size, MaxValueSize+1)
}

// DecodingGrowth estimates what the elements of a text in JSON or YAML add to its size.
func DecodingGrowth(text string) int64 {
	return Times(strings.Count(text, ",")+strings.Count(text, "\n")+strings.Count(text, "["), ElementSize)
}

var (
	formatOptions = lazyregexp.New(`%[-+# \d.*\[\]]+`)
	formatNumber  = lazyregexp.New(`\d+`)
)

// FormatGrowth returns at most how many bytes a format of printf adds to arguments of a size: by widths, which apply to
// each element of a list, and by indexes, which repeat an argument.
func FormatGrowth(format string, elements int, size int64) (added int64) {
	const widest = 1e6 // of a width that package fmt takes from an argument
	for _, options := range formatOptions.FindAllString(format, -1) {
		width := Times(strings.Count(options, "*"), widest)
		for _, number := range formatNumber.FindAllString(options, -1) {
			n, _ := strconv.Atoi(number) // beyond the range it is the largest int
			width += Times(n, 1)
		}
		added += Times(max(elements, 1), width) + Times(strings.Count(options, "["), size)
		if added > MaxValueSize {
			break
		}
	}
	return added
}
