package summary

import (
	"strconv"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/checker/impact"
	"github.com/mqsim/mqsim/result"
)

// The labels of waits. The glossary of reports explains each.
const (
	LabelNoService   i18n.Msg = "no service"
	LabelNoWrites    i18n.Msg = "no writes"
	LabelNoReads     i18n.Msg = "no reads"
	LabelSlowService i18n.Msg = "slow"
	LabelSlowWrites  i18n.Msg = "slow writes"
	LabelSlowReads   i18n.Msg = "slow reads"
	LabelSomeFail    i18n.Msg = "some fail"
	LabelAttempts    i18n.Msg = "failed attempts"
	LabelWeakAcks    i18n.Msg = "weak acks"
	LabelDisrupted   i18n.Msg = "disrupted"
	LabelMore        i18n.Msg = "more"
)

// HarmLabels are the labels of the lines on harmed messages.
var HarmLabels = map[result.HarmKind]i18n.Msg{
	result.HarmLost: "lost", impact.Expired: "expired", result.HarmSkipped: "skipped", result.HarmCorrupted: "corrupted",
	result.HarmPhantom: "phantom", result.HarmDiscarded: "erased", result.HarmFailed: "failed", result.HarmWeak: LabelWeakAcks,
	result.HarmWaiting: "unread", result.HarmDuplicate: "duplicated", result.HarmReordered: "reordered",
}

// The labels of sends that were not acknowledged.
const (
	LabelRefused   i18n.Msg = "refused"
	LabelUnknown   i18n.Msg = "unknown"
	LabelNeverSent i18n.Msg = "never sent"
)

// labelFailed names the outcome of a run's failed sends, if they all have the same.
func labelFailed(r *result.Result) i18n.Msg {
	if r.CountsAttempts {
		return LabelAttempts
	}

	counts := divideFailed(r)
	for _, outcome := range sendOutcomes {
		if len(counts) == 1 && counts[outcome] > 0 {
			return outcome
		}
	}
	return HarmLabels[result.HarmFailed]
}

var (
	sides     = []result.Side{result.WriteSide, result.ReadSide}
	sideNames = map[result.Side]i18n.Msg{result.WriteSide: "writes", result.ReadSide: "reads"}
)

// Punctuation.
const (
	colon     i18n.Msg = "%s: %s"
	comma     i18n.Msg = "%s, %s"
	semicolon i18n.Msg = "%s; %s"
	brackets  i18n.Msg = "%s (%s)"
	withSeed  i18n.Msg = "with %s, %s"
)

// FormatSeconds has a decimal only below ten seconds: "0.6", "48".
func FormatSeconds(n result.Number) string {
	if n == 0 || n >= result.Int(10)-result.Int(1)/20 {
		return n.Fixed(0)
	}
	return n.Fixed(1)
}

func wordLength(n result.Number) result.Text { return i18n.Raw(FormatSeconds(n) + " s") }

// wordPeriod is "10–26 s". A brief period has decimals.
func wordPeriod(p [2]result.Number) result.Text {
	digits := 0
	if p[1]-p[0] < briefBreak {
		digits = 1
	}
	return i18n.Raw(p[0].Fixed(digits) + "–" + p[1].Fixed(digits) + " s")
}

func wordSeed(r *result.Result) result.Text {
	return i18n.Raw("--seed " + strconv.FormatUint(r.Seed, 10))
}

// mostOf returns so much of a size that the rest can be passed over in silence.
func mostOf(size result.Number) result.Number { return size / 5 * 4 }
