package report

import (
	"strings"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/base/layout"
	"github.com/mqsim/mqsim/result"
)

// The headings and labels that several formats share. The glossary explains each of them.
const (
	labelSystem        i18n.Msg = "system"
	labelWrites        i18n.Msg = "writes"
	labelReads         i18n.Msg = "reads"
	labelOnlySimulated i18n.Msg = "simulation only"
	labelUnrecovered   i18n.Msg = "did not recover"
	labelDown          i18n.Msg = "down %s"
	labelDegraded      i18n.Msg = "degraded %s"
	labelLagging       i18n.Msg = "lagging %s"
	labelAcked         i18n.Msg = "acknowledged"
	labelGap           i18n.Msg = "longest outage\nwrite / read"
	labelLatency       i18n.Msg = "ack latency\np50 / p99\n(p99: lower bound)"
	labelAmplification i18n.Msg = "traffic\namplification"
	labelCause         i18n.Msg = "Cause: %s"
	labelWhatIf        i18n.Msg = "what if"
	labelAsItIs        i18n.Msg = "%s as it is"
	labelChange        i18n.Msg = "Change"
	labelMedianLatency i18n.Msg = "median latency"
	labelFaultMarks    i18n.Msg = "faults"
	labelLag           i18n.Msg = "lag"
	labelCost          i18n.Msg = "Cost"
	labelDocs          i18n.Msg = "Docs"
	labelNote          i18n.Msg = "Note"
	labelDetails       i18n.Msg = "Details:"
	labelMoreSeeds     i18n.Msg = "More seeds:"
	labelLesson        i18n.Msg = "Lesson:"
	labelSeeAlso       i18n.Msg = "See also:"
	labelTry           i18n.Msg = "Try the fix:"
	labelReproduce     i18n.Msg = "Reproduce:"
	labelExpectations  i18n.Msg = "EXPECTATIONS"
	labelIncidents     i18n.Msg = "DOWNTIME AND DELAYS"
	labelFaults        i18n.Msg = "FAULTS"
	labelOperations    i18n.Msg = "OPERATIONS"
	labelGuarantees    i18n.Msg = "GUARANTEES"
	labelTrace         i18n.Msg = "MESSAGE TRACE"
	labelConfiguration i18n.Msg = "CONFIGURATION"
	labelAssumptions   i18n.Msg = "ASSUMED OR NOT MODELLED"
	labelInvalid       i18n.Msg = "INVALID"
	labelStopped       i18n.Msg = "CLIENT DOWN"
	labelMissed        i18n.Msg = "MISSED"
	labelViolation     i18n.Msg = "VIOLATION"
	labelBroken        i18n.Msg = "BROKEN INVARIANT"
	labelAllowedBy     i18n.Msg = "allowed by %s"
	labelKnownDefect   i18n.Msg = "known defect: %s"
	labelHeldBy        i18n.Msg = "held by"
	labelInProcess     i18n.Msg = "in process memory"
	labelInCache       i18n.Msg = "in page cache"
	labelOnDisk        i18n.Msg = "on disk"
	labelRemoved       i18n.Msg = "removed at, by"
	labelTookEffect    i18n.Msg = "took effect"
	labelAbsorbed      i18n.Msg = "absorbed"
	labelSeed          i18n.Msg = "seed %d"
)

// Punctuation.
const (
	colon     i18n.Msg = "%s: %s"
	comma     i18n.Msg = "%s, %s"
	semicolon i18n.Msg = "%s; %s"
	sentences i18n.Msg = "%s %s"
	period    i18n.Msg = "%s. %s"
	brackets  i18n.Msg = "%s (%s)"
)

// language is the language of a report: "en" or "zh".
type language string

func languageOf(lang string) language {
	if lang == "zh" {
		return "zh"
	}
	return "en"
}

// say formats a message.
func (l language) say(format i18n.Msg, args ...any) string {
	return i18n.Sprintf(string(l), format, args...)
}

// in picks the language of a text.
func (l language) in(t result.Text) string { return t.In(string(l)) }

// join puts punctuation between the parts that are not empty.
func (l language) join(with i18n.Msg, parts ...string) (all string) {
	for _, part := range parts {
		switch {
		case part == "":
		case all == "":
			all = part
		default:
			all = l.say(with, all, part)
		}
	}
	return all
}

// oneLine joins the lines of a column's title. Chinese needs no space between them.
func (l language) oneLine(title string) string {
	first, rest, _ := strings.Cut(title, "\n")
	if rest == "" || layout.Columns(first) != len(first) {
		return first + rest
	}
	return first + " " + rest
}

// list enumerates items: "a, b and c".
func (l language) list(items []string) string {
	return strings.ReplaceAll(l.in(i18n.Names(items)), "\uff09 \u548c ", "\uff09\u548c") // Chinese has no spaces around "and" after a bracket
}

// judged says which setting or defect allows a loss.
func (l language) judged(class result.Class, by string) string {
	switch class {
	case result.Allowed:
		return l.say(labelAllowedBy, i18n.Msg(by)) // a phrase is in the catalogue, a setting stays as it is
	case result.Known:
		return l.say(labelKnownDefect, by)
	}
	return l.say(labelViolation)
}

// lostBy counts the messages of one cause of loss.
func (l language) lostBy(loss result.Loss) string {
	return l.in(i18n.Pluralf(loss.Count, "%s message lost (%s)", "%s messages lost (%s)",
		i18n.Number(loss.Count), loss.Cause))
}

// fates maps the message outcomes in a [result.Flow] (the values of Told, Stored and Received) to their labels in reports.
var fates = map[string]i18n.Msg{
	"acked": labelAcked, "rejected": "rejected", "unknown": "unknown",
	"served": "readable", "consumed": "consumed", "released": "removed on request", "nowhere": "nowhere",
	"truncated": "truncated", "stranded": "stranded", "no": "not stored",
	"in memory": "in memory", "disk lost": "disk lost", "discarded": "discarded",
	"expired": "expired", "once": "once", "again": "repeatedly", "late": "after the load",
	"never": "not delivered", "audit": "final read only",
}

// endings are the ways in which a gap ends, by the words that results use.
var endings = map[string]i18n.Msg{
	"new leader":                             "new leader",
	"clients discovered the new leader late": "clients discovered the new leader late",
	"same leader again":                      "same leader again",
	"same broker back":                       "same broker back",
	"same master back":                       "same master back",
	"slave back":                             "slave back",
	"same node back":                         "same node back",
	"mirror promoted":                        "mirror promoted",
	"promoted mirror":                        "mirror promoted",
	"slave promoted":                         "slave promoted",
	"reconnected":                            "clients reconnected",
	"clients tried again":                    "clients retried",
	"link healed":                            "link healed",
	"fault lifted":                           "fault lifted",
	"process resumed":                        "process resumed",
	"ISR shrank":                             "ISR shrank",
	"ISR grew":                               "ISR expanded",
	"group rebalanced":                       "group rebalanced",
	result.OthersRead:                        "another partition was read",
	"failover":                               "failover",
	"repair":                                 "after the repair",
}

// lookUp translates a word of a result. One that a later release may add is printed as it is.
func (l language) lookUp(words map[string]i18n.Msg, word string) string {
	if msg, ok := words[word]; ok {
		return msg.In(string(l))
	}
	return word
}

// ending says how a gap ended.
func (l language) ending(o result.Outage) string {
	switch {
	case o.Open:
		return l.say("still open")
	case o.EndedHow != "":
		return l.lookUp(endings, o.EndedHow)
	}
	return l.lookUp(endings, o.EndedBy)
}
