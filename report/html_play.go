package report

import (
	"cmp"
	"encoding/json"
	"html/template"

	"github.com/mqsim/mqsim/internal/checker/impact"
	"github.com/mqsim/mqsim/internal/explain/summary"
	playpage "github.com/mqsim/mqsim/report/page"
	"github.com/mqsim/mqsim/result"
)

// player is the page of mqsim play with the runs that have a picture, as a text that a script puts into a frame when somebody wants
// to see it.
func player(f *result.File, seeds []SeedFindings, lang string) template.HTML {
	few := *f
	few.Results = nil
	for _, r := range f.Results {
		if r.Picture == nil {
			continue
		}
		c := *r // without what the page does not show
		c.Events, c.Flow, c.Fidelity, c.Why, c.Config.Defaults, c.Spread = nil, nil, nil, nil, nil, nil
		c.Picture = new(*r.Picture)
		impact.RecordFigures(&c) // a result of an earlier release lacks them, and the row of its block
		block := *cmp.Or(r.Picture.Block, new(result.Block))
		block.Row = summary.WordRow(r)
		c.Picture.Block = &block
		few.Results = append(few.Results, &c)
	}
	if few.Results == nil {
		return ""
	}
	data, err := few.Bytes()
	if err != nil {
		return "" // a result that was read can be written
	}
	if data, err = json.Marshal(map[string]any{"results": json.RawMessage(data), "seeds": seeds}); err != nil {
		return ""
	}
	text, err := json.Marshal(playpage.Offline(data, lang)) // without < and >, which would end the element
	if err != nil {
		return ""
	}
	return template.HTML(`<script type="application/json" id="player">` + string(text) + `</script>`)
}
