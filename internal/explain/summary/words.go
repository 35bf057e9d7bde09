package summary

import (
	"cmp"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/checker/impact"
	"github.com/mqsim/mqsim/result"
)

// What clients suffer in a period. The glossary of reports explains each.
const (
	LabelBothDown   i18n.Msg = "writes and reads are down"
	LabelWritesDown i18n.Msg = "writes are down"
	LabelReadsDown  i18n.Msg = "reads are down"
	LabelSlowWrites i18n.Msg = "writes are slow"
	LabelSlowReads  i18n.Msg = "reads are slow"
	LabelLag        i18n.Msg = "consumers lag"
	LabelSomeFail   i18n.Msg = "some sends fail"
	labelWeakAcks   i18n.Msg = "weak acks"
)

const (
	second = result.Number(1_000_000)
	// briefBreak is the longest break within one wait. Clients retry about once a second.
	briefBreak = 2 * second
)

// harmClauses say what happened to some messages, in the singular and in the plural.
var harmClauses = map[result.HarmKind][2]i18n.Msg{
	result.HarmLost:      {"%s message was lost", "%s messages were lost"},
	impact.Expired:       {"%s message was dropped", "%s messages were dropped"},
	result.HarmSkipped:   {"%s message was skipped", "%s messages were skipped"},
	result.HarmCorrupted: {"%s message was corrupted", "%s messages were corrupted"},
	result.HarmDiscarded: {"%s message was lost after delivery", "%s messages were lost after delivery"},
	result.HarmPhantom:   {"%s rejected message was delivered", "%s rejected messages were delivered"},
	result.HarmWeak:      {"%s message was weakly acknowledged", "%s messages were weakly acknowledged"},
	result.HarmWaiting:   {"%s message was still unread at the end", "%s messages were still unread at the end"},
	result.HarmDuplicate: {"%s message was duplicated", "%s messages were duplicated"},
	result.HarmReordered: {"%s message was reordered", "%s messages were reordered"},
}

// wordHarm is "7 messages were skipped". It claims no more than the servers of a served session have seen.
func wordHarm(r *result.Result, kind result.HarmKind, n int64) result.Text {
	clauses, ok := harmClauses[kind]
	if !ok {
		return impact.DescribeIn(r, kind, n)
	}

	text := i18n.Textf(clauses[1], i18n.Number(n))
	if n == 1 {
		text = i18n.Textf(clauses[0], "1")
	}
	if slices.Contains(r.LowerBounds, impact.FigureOf(kind).Metric) {
		return i18n.Textf("at least %s", text)
	}
	return text
}

// noRecordedCause is for a result that has only figures, such as another seed in a file of an earlier release.
const noRecordedCause i18n.Msg = "the result does not record the cause"

// wordCause is the text of a reason, followed by the setting that decides it and by a note.
func wordCause(why *result.Reason, note result.Text) result.Text {
	var setting result.Text
	if why.Setting != "" && !why.Incidental && !why.Unexpired {
		setting = i18n.Raw(NameSetting(why.Setting) + "=" + why.Value)
	}
	return i18n.Chain(brackets, cmp.Or(why.Text, noRecordedCause.Text()), i18n.Chain(semicolon, setting, note))
}

// plainWord begins a text, and is not the name of a host, a setting or a program.
var plainWord = regexp.MustCompile(`^[a-z]+([ :,;]|\.$)`)

// WordSentence returns a line as a sentence, with a capital and a full stop.
func WordSentence(l result.BlockLine) result.Text {
	return capitalize(i18n.Textf("%s.", i18n.Chain(colon, l.What, l.Cause)))
}

// addSentence lets a further sentence follow a text. Causes have semicolons of their own, so those could not separate them.
func addSentence(text, next result.Text) result.Text {
	if text.IsZero() {
		return next
	}
	return i18n.Chain(fullStop, text, capitalize(next))
}

//mqsim:typography it changes only the case of a letter
func capitalize(text result.Text) result.Text {
	if plainWord.MatchString(text.En) && !strings.HasPrefix(text.En, "mqsim ") {
		text.En = strings.ToUpper(text.En[:1]) + text.En[1:]
	}
	return text
}

// NameSetting returns a setting without its section: the name that the broker's manual uses.
func NameSetting(setting string) string {
	if _, name, ok := strings.Cut(setting, "."); ok {
		return name
	}
	return setting
}

var sideNames = map[result.Side]i18n.Msg{result.WriteSide: "writes", result.ReadSide: "reads"}

// Punctuation.
const (
	colon     i18n.Msg = "%s: %s"
	comma     i18n.Msg = "%s, %s"
	semicolon i18n.Msg = "%s; %s"
	fullStop  i18n.Msg = "%s. %s"
	brackets  i18n.Msg = "%s (%s)"
)

// FormatSeconds has a decimal only below ten seconds: "0.6", "48".
func FormatSeconds(n result.Number) string {
	if n == 0 || n >= result.Int(10)-result.Int(1)/20 {
		return n.Fixed(0)
	}
	return n.Fixed(1)
}

// FormatPercent has decimals only near 0 and 100, and rounds to neither: "0.4", "75", "99.98".
func FormatPercent(n result.Number) string {
	all, hundredth := result.Int(100), result.Ratio(1, 100)
	switch distance := min(n, all-n); {
	case distance == 0 || distance >= result.Int(1):
		return n.Fixed(0)
	case distance >= 10*hundredth:
		return n.Fixed(1)
	}
	return min(max(n, hundredth), all-hundredth).Fixed(2)
}

func wordLength(n result.Number) result.Text { return i18n.Raw(FormatSeconds(n) + " s") }

// wordPeriod is "10–26 s". A brief period has decimals. A backlog is written before the load, which begins at 0 s.
func wordPeriod(p [2]result.Number) result.Text {
	digits := 0
	if p[1]-p[0] < briefBreak {
		digits = 1
	}
	if p[0] < 0 {
		return i18n.Textf("up to %s s", max(p[1], 0).Fixed(digits))
	}
	return i18n.Raw(strings.Join(slices.Compact([]string{p[0].Fixed(digits), p[1].Fixed(digits)}), "–") + " s")
}

func wordSeed(r *result.Result) result.Text {
	return i18n.Raw("--seed " + strconv.FormatUint(r.Seed, 10))
}

// mostOf returns so much of a size that the rest can be passed over in silence.
func mostOf(size result.Number) result.Number { return size / 5 * 4 }

// wordInstant is "10 s" or "10.5 s".
func wordInstant(at result.Number) result.Text {
	return i18n.Raw(strings.TrimSuffix(at.Fixed(1), ".0") + " s")
}
