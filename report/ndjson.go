package report

import (
	"encoding/json"
	"io"
	"slices"

	"github.com/mqsim/mqsim/result"
)

var ndjsonFormat = format{
	Name: "ndjson",
	doc:  "one JSON object per line, in order of virtual time: events, downtime, expectations and metrics",
	Render: func(w io.Writer, f *result.File, _ Options) error {
		e := json.NewEncoder(w)
		e.SetEscapeHTML(false)
		if text := incomplete(f, "en"); text != "" {
			if err := e.Encode(record{T: result.Never, Action: "interrupted", Text: text}); err != nil {
				return err
			}
		}
		for _, r := range f.Results {
			for _, l := range linesOf(r) {
				if err := e.Encode(l); err != nil {
					return err
				}
			}
		}
		return nil
	},
}

// record is one line. Action is one of interrupted (the whole command), run, fault-start, fault-end, operation, outage,
// incident, event, story, ledger, harm, loss, anomaly, given-up, advice, invalid, broken, pass, fail, verdict; t is virtual time, null for what is never.
type record struct {
	T        result.Number `json:"t"`
	Action   string        `json:"action"`
	Scenario string        `json:"scenario"`
	System   string        `json:"system"`
	Seed     uint64        `json:"seed"`

	Host     string              `json:"host,omitempty"`
	Kind     string              `json:"kind,omitempty"`
	Text     string              `json:"text,omitempty"`
	Fault    *result.Fault       `json:"fault,omitempty"`
	Command  *result.Operation   `json:"operation,omitempty"`
	Outage   *result.Outage      `json:"outage,omitempty"`
	Incident *result.Incident    `json:"incident,omitempty"`
	Ledger   *result.Ledger      `json:"ledger,omitempty"`
	Harm     *result.Harm        `json:"harm,omitempty"`
	Loss     *result.Loss        `json:"loss,omitempty"`
	GivenUp  *result.GivenUp     `json:"given_up,omitempty"`
	Advice   *result.Advice      `json:"advice,omitempty"`
	Check    *result.Expectation `json:"expectation,omitempty"`
	Verdict  result.Verdict      `json:"verdict,omitempty"`
	Model    string              `json:"model,omitempty"`
	Digest   string              `json:"digest,omitempty"`
	Metrics  result.Metrics      `json:"metrics,omitempty"`
	Bounds   []string            `json:"lower_bounds,omitempty"`
	Attempts bool                `json:"counts_attempts,omitempty"`
	Missed   []result.Miss       `json:"missed,omitempty"`
	Limit    *result.Limit       `json:"limit,omitempty"`
	Hash     string              `json:"trace_hash,omitempty"`
	Config   *result.Config      `json:"config,omitempty"`
	Workload *result.Load        `json:"load,omitempty"`

	Objections []result.Objection `json:"objections,omitzero"`
}

// linesOf is a run as lines: its head, what happened in order of time, what was found, its verdict.
func linesOf(r *result.Result) []record {
	line := func(t result.Number, action string) record {
		return record{T: t, Action: action, Scenario: r.Scenario, System: r.System, Seed: r.Seed}
	}
	var during []record
	for i := range r.Faults {
		f := &r.Faults[i]
		begin, end := line(f.From, "fault-start"), line(f.To, "fault-end")
		begin.Fault, end.Fault = f, f
		during = append(during, begin, end)
	}
	for i := range r.Operations {
		l := line(r.Operations[i].At, "operation")
		l.Command = &r.Operations[i]
		during = append(during, l)
	}
	for i := range r.Outages {
		l := line(r.Outages[i].From, "outage")
		l.Outage = &r.Outages[i]
		during = append(during, l)
	}
	for i := range r.Incidents {
		l := line(r.Incidents[i].From, "incident")
		l.Incident = &r.Incidents[i]
		during = append(during, l)
	}
	for _, e := range r.Events {
		l := line(e.T, "event")
		l.Host, l.Kind, l.Text = e.Host, e.Kind, e.Text
		during = append(during, l)
	}
	for _, m := range r.Story {
		l := line(m.T, "story")
		l.Host, l.Kind, l.Text = m.Host, m.Kind, m.Sentence().In("en")
		during = append(during, l)
	}
	slices.SortStableFunc(during, func(a, b record) int { return a.T.Cmp(b.T) })
	head := line(0, "run")
	head.Model, head.Digest, head.Config, head.Workload = r.Model, r.Digest, &r.Config, &r.Load
	return append(append([]record{head}, during...), findingsOf(r, line)...)
}

func findingsOf(r *result.Result, line func(result.Number, string) record) (out []record) {
	if r.Ledger != nil {
		l := line(r.Ended, "ledger")
		l.Ledger = r.Ledger
		out = append(out, l)
	}
	for i := range r.Harms {
		l := line(r.Ended, "harm")
		l.Harm = &r.Harms[i]
		out = append(out, l)
	}
	for i := range r.Losses {
		l := line(r.Ended, "loss")
		l.Loss = &r.Losses[i]
		out = append(out, l)
	}
	for i := range r.Anomalies {
		l := line(r.Ended, "anomaly")
		l.Loss = &r.Anomalies[i]
		out = append(out, l)
	}
	for i := range r.GivenUp {
		l := line(r.Ended, "given-up")
		l.GivenUp = &r.GivenUp[i]
		out = append(out, l)
	}
	for i := range r.Advice {
		l := line(r.Ended, "advice")
		l.Advice = &r.Advice[i]
		out = append(out, l)
	}
	for _, why := range r.Invalid {
		l := line(r.Ended, "invalid")
		l.Text = why
		out = append(out, l)
	}
	for _, b := range r.Broken {
		l := line(b.T, "broken")
		l.Kind, l.Text = b.Invariant, b.Detail
		out = append(out, l)
	}
	for _, c := range r.OnEverySeed() {
		action := "fail"
		if c.Pass {
			action = "pass"
		}
		l := line(r.Ended, action)
		l.Seed, l.Check = c.Seed, &c.Expectation
		out = append(out, l)
	}
	last := line(r.Ended, "verdict")
	last.Verdict, last.Metrics, last.Limit, last.Hash = r.Worst(), r.Metrics, r.Limit, r.TraceHash
	last.Attempts = r.CountsAttempts
	last.Bounds, last.Missed, last.Objections, last.Text = r.LowerBounds, r.Missed, r.Objections, wordNotes(r)
	return append(out, last)
}
