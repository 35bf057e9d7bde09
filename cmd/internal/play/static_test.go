package play

import (
	"bytes"
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/internal/study/course"
	"github.com/mqsim/mqsim/internal/testutil/repo"
)

// The static site has the same page without a server, and the engine in the browser.
func TestPageOfTheFolder(t *testing.T) {
	site := staticSite(t)
	checkEnginePackages(t, site[engineFile])

	b := browser(t, host(t, site))
	require.Contains(t, b.Do(`performance.getEntriesByType('resource').map(r => r.name)`), "/small-kafka-acks.json")
	b.lookUpTerms()
	b.breakAndChange()
	b.click(`#pages [value="#course"]`)
	b.startPage()
	b.practiseOnTwoDays()
	b.practiseOnOtherScreens()
	require.Contains(t, b.Do(`performance.getEntriesByType('resource').map(r => r.name)`), "/practice.json")
	b.searchQuestions()
	b.firstLesson()
	require.Contains(t, b.Do(`performance.getEntriesByType('resource').map(r => r.name)`), "/lesson-1-try.json")
	for _, l := range course.Lessons() {
		require.Contains(t, string(site[l.Experiment().ID+".json"]), `"changed":true`, l.ID)
	}
	b.playCells()
	b.previews()
	b.tour()
}

// checkEnginePackages checks that the engine has the translations of all its packages, and no package that it can
// do without.
func checkEnginePackages(t *testing.T, code []byte) {
	list, err := goTool(t.Context(), "", []string{"GOOS=js", "GOARCH=wasm"}, "list", "-deps", "./wasm")
	require.NoError(t, err)
	for path := range strings.FieldsSeq(list) {
		name, own := strings.CutPrefix(path, modulePath+"/")
		require.NotContains(t, []string{"net/http", "github.com/olekukonko/tablewriter"}, name)
		po, err := os.ReadFile(repo.Path("internal/base/i18n/zh/" + strings.ReplaceAll(name, "/", "-") + ".po"))
		if own && err == nil {
			require.True(t, bytes.Contains(code, po), "zh.engineFiles lacks the translations of %s", name)
		}
	}
}

// previews checks that the workers' shares add up to the preview of one engine, also if some are reused.
func (b *tab) previews() {
	const kill = `{"system": "rocketmq", "fault": {"action": "kill", "target": "primary", "at": 5, "for": 5}}`
	for _, edits := range []string{"", kill} {
		more := `"preview": true, "systems": ["kafka", "rocketmq", "rabbitmq"], "edits": [` + edits + `]`
		want, f := ask(b.t, `{"scenario": "free-all", `+more+`}`)
		var hashes []string
		for _, r := range f.Results {
			hashes = append(hashes, r.TraceHash)
		}
		b.Do(`mqsimPlay.open('free-all', {` + more + `})`)
		require.Equal(b.t, strings.Join(hashes, ","), b.Do(`mqsimPlay.results().results.map(r => r.trace_hash)`))
		require.Equal(b.t, want.YAML, b.Do(`mqsimPlay.yaml()`))
	}
}
