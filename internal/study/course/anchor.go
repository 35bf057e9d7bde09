package course

import "github.com/mqsim/mqsim/result"

// anchor binds a stop to something that happens in one system. It has one of Event, Timeline and Load, or a View and a Step.
type anchor struct {
	System   string
	Event    string // the kind of a result.Event
	Timeline string // the kind of a result.Moment
	Load     string // start, steady (midway to the first fault, or to the end) or end
	Host     string // where it must happen; empty: anywhere
	Skip     int    // how many earlier occurrences to pass over

	View    string
	Step    string // start, first, last, or the kind of a request or an effect
	Message int    // that the step must concern; 0: any
	From    string // the sender of the request
	Dropped bool   // the request does not get through
}

// occurrence is a time to which an anchor can refer.
type occurrence struct {
	anchor
	t result.Number
}

// find returns the time of the occurrence that the anchor describes.
func (a anchor) find(res *result.Result) (t result.Number, ok bool) {
	if res == nil {
		return 0, false
	}
	for _, o := range occurrences(res) {
		o.System, o.Skip = res.System, a.Skip
		if a.Host == "" {
			o.Host = ""
		}
		if o.anchor != a || o.t < 0 { // a negative time is during setup, or never
			continue
		}
		if a.Skip == 0 {
			return o.t, true
		}
		a.Skip--
	}
	return 0, false
}

func occurrences(res *result.Result) []occurrence {
	steadyUntil := res.Window[1]
	for _, f := range res.Faults {
		steadyUntil = min(steadyUntil, f.From)
	}
	all := []occurrence{
		{anchor{Load: "start"}, 0},
		{anchor{Load: "steady"}, (res.Window[0] + steadyUntil) / 2},
		{anchor{Load: "end"}, res.Window[1]},
	}
	for _, e := range res.Events {
		all = append(all, occurrence{anchor{Event: e.Kind, Host: e.Host}, e.T})
	}
	for _, m := range res.Story {
		all = append(all, occurrence{anchor{Timeline: m.Kind, Host: m.Host}, m.T})
	}
	return all
}
