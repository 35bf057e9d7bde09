package reasons

import (
	"cmp"
	"slices"

	"github.com/mqsim/mqsim/internal/evidence/blocker"
	"github.com/mqsim/mqsim/internal/text/i18n"
	"github.com/mqsim/mqsim/result"
)

// addExceptions adds to the main reason of write downtime the producers to which it never applied, because they waited
// for something else on the same partitions.
func (w *window) addExceptions(in *result.Incident, keys []key) {
	if in.Side != result.WriteSide || in.Kind != result.Down || len(in.Clients) < 2 {
		return
	}
	i := slices.IndexFunc(in.Reasons, func(r result.Reason) bool { return r.To-r.From > in.Length()/3*2 })
	if i < 0 || in.Reasons[i].Blocker == string(blocker.Waiting) {
		return
	}
	main := &in.Reasons[i]
	var other blocker.Blocker
	var names []string
	for _, name := range slices.Sorted(slices.Values(in.Clients)) {
		spans := w.spans(slices.DeleteFunc(slices.Clone(keys), func(k key) bool { return w.h.Producers[k.client].Name != name }), nil)
		k := slices.IndexFunc(spans, func(x span) bool { return decisive(x.Blocker) && x.length() > (w.to-w.from)/3*2 })
		if k < 0 || slices.ContainsFunc(spans, func(x span) bool { return string(x.Kind) == main.Blocker }) {
			continue
		}
		if other = cmp.Or(other, spans[k].Blocker); other == spans[k].Blocker {
			names = append(names, name)
		}
	}
	if len(names) == 0 || len(names) == len(in.Clients) {
		return
	}
	if main.Setting != "" && main.Setting != other.Setting && !main.Incidental && !main.Unexpired { // at the end it would seem to be that of the other cause
		main.Text = i18n.Textf("%s (%s)", main.Text, settingName(main.Setting)+"="+main.Value)
	}
	main.Text = i18n.Textf("%s. For %s, the cause is different: %s", main.Text, i18n.Names(names), other.Text)
}
