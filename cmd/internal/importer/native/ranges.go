package native

import (
	"cmp"
	"math"
	"strconv"
	"strings"

	"github.com/mqsim/mqsim/cmd/internal/importer/source"
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/base/lazyregexp"
	"github.com/mqsim/mqsim/models"
)

// This file fits numbers that a broker accepts to the range and the precision of the simulation.

// The settings whose minimum is lower than in mqsim's tables. Those of Kafka are from its ConfigDef in 3.9.1.
var (
	withoutMinimum = source.AnyOf(`log\.retention\.(ms|minutes|hours|bytes) retention\.bytes connections\.max\.idle\.ms socket\.connection\..+
		replica\.(fetch\.min\.bytes|high\.watermark\..+) controlled\.shutdown\..+ leader\.imbalance\.per\..+ log\.flush\.scheduler\..+
		group\.(min|initial)\..+ controller\.quorum\..+ (x-)?delivery-limit`)
	acceptsZero = source.AnyOf(`fetch\.min\.bytes request\.timeout\.ms log\.cleaner\.(backoff\.ms|\w+\.buffer\.size) replica\.lag\..+
		(zookeeper|broker)\.session\..+ broker\.heartbeat\..+ msg_store_file_size_limit queue_index_max_journal_entries mnesia_table_loading_.+`)

	decimalNumber = lazyregexp.New(`^[-+]?(\d+\.?\d*|\.\d+)([eE][-+]?\d+)?$`)
)

// acceptedRange returns the whole numbers that the real broker accepts for a setting.
func acceptedRange(model string, set *models.Setting) (low, high int64) {
	low, high = set.Min, max(set.Max, math.MaxInt32)
	switch {
	case model == "rocketmq": // MixAll.properties2Object checks only the type
		return math.MinInt32, high
	case withoutMinimum.MatchString(set.Name):
		low = math.MinInt64
	case acceptsZero.MatchString(set.Name):
		low = 0
	}
	if strings.HasSuffix(set.Name, "version") || strings.HasSuffix(set.Name, "priority") || set.Name == "delivery_mode" { // the protocol's limits
		high = set.Max
	}
	return low, high
}

// Thousandths reads a decimal number of any precision. A positive one stays positive, because 0 often has its own meaning.
func Thousandths(text string) (int64, bool) {
	f, err := strconv.ParseFloat(text, 64)
	if err != nil || !decimalNumber.MatchString(text) || f < 0 {
		return 0, false
	}
	if f > 0 {
		f = min(max(f, 0.001), 1e6)
	}
	return int64(math.Round(1000 * f)), true
}

// nearestValue returns the supported value that is closest to text; "" if the broker rejects text too.
func nearestValue(model string, set *models.Setting, text string) string {
	supported := func(n int64) int64 { return min(max(n, set.Min), cmp.Or(set.Max, math.MaxInt64)) }
	switch set.Kind {
	case models.KindDecimal:
		if n, ok := Thousandths(text); ok {
			return strconv.FormatFloat(float64(supported(n))/1000, 'f', -1, 64)
		}
	case models.KindInt, models.KindMillis, models.KindSeconds, models.KindBytes:
		low, high := acceptedRange(model, set)
		if n, err := strconv.ParseInt(text, 10, 64); err == nil && low <= n && n <= high {
			return strconv.FormatInt(supported(n), 10)
		}
	}
	return ""
}

// Fitted returns an item with the nearest supported value, if the broker accepts its own and mqsim does not.
func (r *Reader) Fitted(model string, set *models.Setting, it source.Item) source.Item {
	text := strings.TrimSpace(it.Value)
	nearest := nearestValue(model, set, text)
	if _, _, err := set.Parse(text); err == nil || nearest == "" {
		return it
	}
	before, _ := strconv.ParseFloat(text, 64) // nearestValue has parsed it
	if after, _ := strconv.ParseFloat(nearest, 64); after != before {
		r.Log.Assume(model, it.At, it.Spelling(),
			"the value is outside the range or precision of the simulation; the nearest supported value, %s, is used", nearest)
		it.Written, it.Why = text, i18n.Textf("nearest to %s", source.Short(text))
	}
	it.Value = nearest
	return it
}
