package course

import (
	"errors"
	"fmt"
	"slices"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/result"
)

// Resolved is a lesson with the times and figures of its run.
type Resolved struct {
	*Lesson
	// Opening is the picture of the question, if that is not the clusters. It has no text.
	Opening *Stop  `json:"opening,omitempty"`
	Stops   []Stop `json:"stops"`
	// Figures compare the systems. The first one decides the question.
	Figures []Figure `json:"figures"`
	// Right is the index of the choice that the run confirms, and Verdict says why.
	Right     int       `json:"right"`
	Verdict   i18n.Text `json:"verdict"`
	Interview i18n.Text `json:"interview"`
	Lookup    *Lookup   `json:"lookup,omitempty"`
	Storage   []Storage `json:"storage,omitempty"`
}

// Stop is a time at which the run pauses for an explanation.
type Stop struct {
	T      result.Number `json:"t"`
	System string        `json:"system"`
	Host   string        `json:"host,omitempty"`
	Text   i18n.Text     `json:"text,omitzero"`
	Show   Show          `json:"show,omitempty"`
	// View names the Sequence that the stop shows, after its Step. The steps from Since on are new to the learner.
	View     string           `json:"view,omitempty"`
	Sequence *result.Sequence `json:"-"`
	Step     int              `json:"step"`
	Since    int              `json:"since"`
	// Highlight are the IDs of the elements that the text names; see elementID.
	Highlight []string `json:"highlight"`
	// Decides says that a lesson with an Opening ends on this picture, and not on its last one.
	Decides bool `json:"decides,omitempty"`
}

// Show is an illustration of a stop.
type Show string

// The illustrations, and where their data is.
const (
	ShowLog      Show = "log"      // Lookup.Segments, without the search
	ShowSegments Show = "segments" // Lookup.Segments
	ShowIndex    Show = "index"    // Lookup.Index
	ShowScan     Show = "scan"     // Lookup.Scan
	ShowBatches  Show = "batches"  // Storage.Tail
	ShowCache    Show = "cache"    // the counts of Storage
	ShowCopies   Show = "copies"   // Lesson.Paths
)

// Figure is one quantity, with its value in each system.
type Figure struct {
	Label  i18n.Text `json:"label"`
	Metric string    `json:"metric"`
	Values []Value   `json:"values"`
}

// Value is a figure of one system. Text includes the unit.
type Value struct {
	System string        `json:"system"`
	Value  result.Number `json:"value"`
	Text   i18n.Text     `json:"text"`
}

// Resolve binds the lesson to the results of its systems, which need pictures and the lesson's Files. Of two results
// of one system, the first counts. The error lists everything that the lesson says and the run does not show.
func (l *Lesson) Resolve(results []*result.Result) (*Resolved, error) {
	r, err := l.read(results, l.SystemNames())
	if err != nil {
		return nil, err
	}
	r.require(l.script.Holds)
	out := &Resolved{
		Lesson: l, Opening: r.opening(), Stops: r.stops(), Figures: r.figures(), Right: r.rightChoice(),
		Verdict: r.fill(l.script.Verdict), Interview: l.script.Interview, Lookup: r.lookup, Storage: r.storage,
	}
	if err := r.err(); err != nil {
		return nil, err
	}
	return out, nil
}

// Figures returns the lesson's figures for any run of its systems, also a changed one. It leaves out those that the run lacks.
func (l *Lesson) Figures(results []*result.Result) []Figure {
	r, _ := l.read(results, l.SystemNames())
	return r.figures()
}

// resolver holds what is known of a run, and collects where the lesson disagrees with it.
type resolver struct {
	lesson   *Lesson
	results  map[string]*result.Result
	facts    map[string]fact
	lookup   *Lookup
	storage  []Storage
	problems []error
}

func (l *Lesson) read(results []*result.Result, systems []string) (*resolver, error) {
	r := &resolver{lesson: l, results: map[string]*result.Result{}, facts: map[string]fact{}}
	for _, system := range systems {
		i := slices.IndexFunc(results, func(res *result.Result) bool { return res.System == system })
		if i < 0 {
			r.failf("system %s was not run", system)
			continue
		}
		r.results[system] = results[i]
		r.addMetrics(results[i])
		r.addViews(results[i])
		r.addTallies(results[i])
		if err := r.addFiles(results[i]); err != nil {
			r.failf("%s: %w", system, err)
		}
	}
	return r, r.err()
}

func (r *resolver) failf(format string, args ...any) {
	r.problems = append(r.problems, fmt.Errorf(format, args...))
}

func (r *resolver) err() error {
	if len(r.problems) == 0 {
		return nil
	}
	return i18n.Errorf("lesson %d does not match its run: %w", r.lesson.Number, errors.Join(r.problems...))
}

func (r *resolver) opening() *Stop {
	opening := r.lesson.script.Opening
	if opening == nil {
		return nil
	}
	if opening.Show != "" {
		return &Stop{System: r.lesson.Systems[0].Name, Show: opening.Show, Highlight: []string{}}
	}
	at := opening.At
	if r.lesson.Changed { // it may change another cluster than the one on which the lesson opens
		at = r.lesson.script.Stops[0].At
	}
	if at.Step == "" || r.lesson.Changed { // a later step would give the result of an experiment away
		at = anchor{View: at.View, Step: "start"}
	}
	stop, err := r.viewStop(at, nil, nil)
	if err != nil {
		r.failf("opening: %w", err)
	}
	return &stop
}

func (r *resolver) stops() (stops []Stop) {
	var previous result.Number
	for i, s := range r.lesson.script.Stops {
		stop, err := r.clusterStop(s.At, s.Show, s.Highlight, &previous)
		if s.At.View != "" {
			stop, err = r.viewStop(s.At, s.Highlight, stops)
		}
		if err != nil {
			r.failf("stop %d: %w", i+1, err)
			continue
		}
		r.setSinceFault(r.results[stop.System], stop.T)
		stop.Text = r.fill(s.Text)
		stop.Decides = s.Decides
		stops = append(stops, stop)
	}
	return stops
}

// clusterStop returns a stop that shows the clusters or an exhibit. Such stops are in order of time; previous is that of the last one.
func (r *resolver) clusterStop(at anchor, show Show, highlight []element, previous *result.Number) (Stop, error) {
	t, ok := at.find(r.results[at.System])
	switch {
	case !ok:
		return Stop{}, fmt.Errorf("the run has no %+v", at)
	case t < *previous:
		return Stop{}, fmt.Errorf("at %s s, it comes before the previous one", t)
	}
	*previous = t
	stop := Stop{T: t, System: at.System, Host: at.Host, Show: show, Highlight: []string{elementID("exhibit", string(show))}}
	if show == "" {
		stop.Highlight = clusterElements(at.Host, highlight)
	}
	return stop, nil
}

func (r *resolver) figures() (figures []Figure) {
	for _, f := range r.lesson.script.Figures {
		figure := Figure{Label: f.Text, Metric: f.Metric}
		for _, s := range r.lesson.Systems {
			if v := r.fact(s.Name + "." + f.Metric); !v.value.IsNever() {
				figure.Values = append(figure.Values, Value{System: s.Name, Value: v.value, Text: v.text()})
			}
		}
		if len(figure.Values) > 0 {
			figures = append(figures, figure)
		}
	}
	return figures
}

func (r *resolver) rightChoice() int {
	var right []int
	for i, c := range r.lesson.Choices {
		if r.holds(c.If) {
			right = append(right, i)
		}
	}
	if len(right) != 1 {
		r.failf("%d choices are right", len(right))
		return 0
	}
	return right[0]
}
