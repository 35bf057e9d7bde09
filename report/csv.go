package report

import (
	"encoding/csv"
	"io"
	"slices"
	"strconv"
	"strings"

	"github.com/mqsim/mqsim/result"
)

var csvFormat = format{
	Name: "csv",
	doc:  "one row per run and one column per metric, for a spreadsheet or a data frame",
	Render: func(w io.Writer, f *result.File, _ Options) error {
		union := result.Metrics{}
		for _, r := range f.Results {
			for _, name := range r.Metrics.Names() {
				union[name] = 0
			}
		}
		names := union.Names()
		out := csv.NewWriter(w)
		head := []string{"scenario", "system", "model", "seed", "verdict", "failed_expectations", "digest"}
		for _, name := range names {
			head = append(head, csvText(name))
		}
		head = append(head, "limit", "page_cache_only")
		noted := slices.ContainsFunc(f.Results, func(r *result.Result) bool { return wordNotes(r) != "" })
		if noted {
			head = append(head, "notes")
		}
		if err := out.Write(head); err != nil {
			return err
		}
		for _, r := range f.Results {
			row := []string{csvText(r.Scenario), csvText(r.System), csvText(r.Model), strconv.FormatUint(r.Seed, 10), string(r.Worst()),
				strconv.Itoa(failures(r)), csvText(r.Digest)}
			for _, name := range names {
				row = append(row, csvCell(r.Metrics, name))
			}
			limit := ""
			if r.Limit != nil {
				limit = csvText(languageOf("en").limitText(r.Limit))
			}
			row = append(row, limit, strconv.FormatBool(pageCacheOnly(r)))
			if noted {
				row = append(row, csvText(wordNotes(r)))
			}
			if err := out.Write(row); err != nil {
				return err
			}
		}
		if text := incomplete(f, "en"); text != "" { // a row that no program takes for a run
			row := make([]string, len(head))
			row[0], row[4] = text, "interrupted"
			if err := out.Write(row); err != nil {
				return err
			}
		}
		out.Flush()
		return out.Error()
	},
}

// csvText is a text that a spreadsheet takes for text: what begins like a formula would be one.
func csvText(s string) string {
	if s != "" && strings.ContainsRune("=+-@", rune(s[0])) {
		return "'" + s
	}
	return s
}

// csvCell is empty for what the model does not have and "inf" for what never ended.
func csvCell(m result.Metrics, name string) string {
	v, ok := m[name]
	switch {
	case !ok:
		return ""
	case v.IsNever():
		return "inf"
	}
	return v.String()
}

func failures(r *result.Result) (n int) {
	for _, e := range r.OnEverySeed() {
		if !e.Pass {
			n++
		}
	}
	return n
}
