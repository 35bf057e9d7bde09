package playback

import (
	"slices"

	"github.com/mqsim/mqsim/faults"
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/explain/timeline"
	"github.com/mqsim/mqsim/result"
)

// operationSteps returns a step for each command of the operator. A command has lasting effects, so a sequence begins with
// the latest one of each kind that came before it.
func (s *sequencer) operationSteps() (steps []*step) {
	told := map[string]bool{}
	for _, w := range slices.Backward(s.Injector.Windows) {
		if !w.Operation || w.Action == "wait" || w.From < s.Origin || w.From > s.until || told[w.Action] {
			continue
		}

		told[w.Action] = w.From < s.from
		effect := result.SequenceEffect{Kind: result.EffectOperation, Text: s.describeOperation(w)}
		steps = append(steps, &step{at: max(w.From, s.from), operation: w.Name, SequenceStep: result.SequenceStep{Effects: []result.SequenceEffect{effect}}})
	}

	slices.Reverse(steps)
	return steps
}

func (s *sequencer) describeOperation(w *faults.Window) i18n.Text {
	command := timeline.Operation(s.Model, w)
	if w.From < s.from {
		return i18n.Textf("Earlier, at %s s: %s.", s.seconds(w.From).Fixed(1), command)
	}
	return i18n.Textf("Operation: %s.", command)
}
