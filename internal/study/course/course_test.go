package course_test

import (
	"encoding/json"
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"gopkg.in/yaml.v3"

	"github.com/mqsim/mqsim/internal/study"
	"github.com/mqsim/mqsim/internal/study/course"
	_ "github.com/mqsim/mqsim/internal/testutil/testflag" // it makes the garbage collector run less often
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/runner"
	"github.com/mqsim/mqsim/scenarios"
)

func run(t *testing.T, l *course.Lesson, systems []string, sets ...string) []*result.Result {
	t.Helper()
	entry, _, ok := scenarios.Find(l.Scenario)
	require.True(t, ok, l.Scenario)
	s, problems := entry.Load()
	require.Empty(t, problems)
	require.NoError(t, s.SetAll(sets))
	f, err := runner.Run(t.Context(), runner.Options{Scenarios: []*scenarios.Scenario{s}, Systems: systems, Picture: true, KeepFiles: l.Files, Follow: l.Follow})
	require.NoError(t, err)
	return f.Results
}

var steps = flag.Bool("steps", false, "log the steps of each view, for the author of a lesson")

func logSteps(t *testing.T, results []*result.Result) {
	if !*steps {
		return
	}
	var b strings.Builder
	for _, res := range results {
		for _, s := range res.Picture.Sequences {
			fmt.Fprintf(&b, "\nview %s", s.Name)
			for i, step := range s.Steps {
				fmt.Fprintf(&b, "\n%3d %s", i, step.T.Fixed(4))
				if r := step.Request; r != nil {
					fmt.Fprintf(&b, " %s %s>%s %v (%s) x%d dropped=%t", r.Kind, r.From, r.To, r.Messages, r.Detail, r.Repeats+1, r.Stuck)
				}
				for _, e := range step.Effects {
					fmt.Fprintf(&b, " | %s: %s", e.Kind, e.Text.En)
				}
			}
		}
	}
	t.Log(b.String())
}

func TestLessonsHold(t *testing.T) {
	for _, l := range course.Lessons() {
		t.Run(l.ID, func(t *testing.T) {
			t.Parallel()
			results := run(t, l, l.SystemNames())
			for _, res := range results {
				require.Equal(t, result.Pass, res.Verdict, res.System)
			}
			logSteps(t, results)
			checkResolves(t, l, results)

			e := l.Experiment()
			_, err := e.Resolve(results)
			require.ErrorContains(t, err, "does not hold", "the experiment must depend on the change")
			changed := run(t, e, []string{l.Try.System}, l.Try.Sets()...)
			logSteps(t, changed)
			checkResolves(t, e, append(changed, results...))
		})
	}
}

func checkResolves(t *testing.T, l *course.Lesson, results []*result.Result) {
	t.Helper()
	shows := []course.Show{
		"", course.ShowLog, course.ShowSegments, course.ShowIndex, course.ShowScan, course.ShowBatches, course.ShowCache, course.ShowCopies,
	}
	r, err := l.Resolve(results)
	require.NoError(t, err, l.ID)
	require.NotEmpty(t, r.Stops)
	require.LessOrEqual(t, len(r.Stops), 7)
	require.NotEmpty(t, r.Figures)
	require.Greater(t, len(r.Choices), 1)
	require.LessOrEqual(t, max(len(r.Figures), len(r.Systems)), 3)
	for _, s := range r.Stops {
		require.Contains(t, shows, s.Show)
		require.True(t, r.Opening == nil || s.View != "" || s.Show != "", "%s changes to the picture of the clusters: %s", l.ID, s.Text.En)
	}
	checkRules(t, r)
	if !r.Changed {
		checkCardPictures(t, r)
	}
	require.NotEmpty(t, r.Sources)
	encoded, err := json.Marshal(r)
	require.NoError(t, err)
	require.NotRegexp(t, `(?i)message \d\b|消息 \d\b`, string(encoded), "messages have letters")
	require.NotRegexp(t, `\{[a-z]|""`, string(encoded), "a fact is not filled in, or a text is missing")
}

func TestALessonThatNoLongerHolds(t *testing.T) {
	l := course.Find("3")
	results := run(t, l, l.SystemNames())
	_, err := l.Resolve(results[:1])
	require.ErrorContains(t, err, "system kafka-acks-all was not run")
	require.Len(t, l.Figures(results[:1])[0].Values, 1)
	require.Empty(t, l.Figures(nil))

	results[0].Picture.Sequences[0].Steps = nil
	for _, step := range results[1].Picture.Sequences[0].Steps {
		if step.Request != nil {
			step.Request.Stuck = false
		}
	}
	results[0].Metrics["read_outage"] = -1
	delete(results[1].Metrics, "isr_min")
	_, err = l.Resolve(results)
	for _, want := range []string{
		"stop 1: the run has no", "stop 4: the picture has no", `read_outage < 16" does not hold`,
		`no figure "kafka-acks-all.isr_min"`, "0 choices are right",
	} {
		require.ErrorContains(t, err, want)
	}
}

func TestLookup(t *testing.T) {
	l := course.Find("5")
	results := run(t, l, l.SystemNames())
	r, err := l.Resolve(results)
	require.NoError(t, err)
	found := r.Lookup
	entry := found.Index[found.Entry]
	require.Equal(t, entry, course.IndexEntry{Offset: found.Scan[0].Last, Position: found.Scan[0].Position}, "the index and the log agree")
	require.Greater(t, found.Index[found.Entry+1].Offset, found.Offset)
	require.Equal(t, found.Offset, found.Scan[len(found.Scan)-1].Base)

	withoutFiles := *l
	withoutFiles.Files = ""
	plain := run(t, &withoutFiles, l.SystemNames())
	require.Equal(t, plain[0].TraceHash, results[0].TraceHash)
	require.Equal(t, plain[0].Metrics, results[0].Metrics)
	_, err = l.Resolve(plain)
	require.ErrorContains(t, err, "no log segment")
}

func TestTranslations(t *testing.T) {
	facts := regexp.MustCompile(`\{.*?\}`)
	var check func(file string, node any)
	check = func(file string, node any) {
		switch node := node.(type) {
		case []any:
			for _, child := range node {
				check(file, child)
			}
		case map[string]any:
			en, _ := node["en"].(string)
			zh, _ := node["zh"].(string)
			if en != "" || zh != "" {
				require.Regexp(t, `^\P{Han}+$`, en, "%s: %s", file, zh)
				require.Regexp(t, `\p{Han}`, zh, "%s: %s", file, en)
				require.ElementsMatch(t, facts.FindAllString(en, -1), facts.FindAllString(zh, -1), "%s: %s", file, en)
			}
			for _, child := range node {
				check(file, child)
			}
		}
	}
	files, err := filepath.Glob("lessons/*.yaml")
	require.NoError(t, err)
	require.Len(t, files, len(course.Lessons()))
	for _, file := range files {
		data, err := os.ReadFile(file)
		require.NoError(t, err)
		var root any
		require.NoError(t, yaml.Unmarshal(data, &root))
		check(file, root)
	}
}

func TestFind(t *testing.T) {
	for _, l := range course.Lessons() {
		require.Same(t, l, course.Find(l.ID))
		for _, id := range l.Cards {
			require.NotNil(t, study.Lookup(id), id)
			require.Equal(t, l.ID, course.ForCard(id).ID, "%s is in two lessons", id)
		}
	}
	for _, name := range []string{"", "0", "-1", "19", "lesson-", "K05"} {
		require.Nil(t, course.Find(name), name)
	}
	require.Nil(t, course.ForCard("K42"))
}

func TestClaimsNameTheirLesson(t *testing.T) {
	var beyondTheCourse []string
	for _, c := range study.Claims() {
		if c.Lesson == "" {
			beyondTheCourse = append(beyondTheCourse, c.Text.En)
			continue
		}
		l := course.Find(c.Lesson)
		require.NotNil(t, l, c.Text.En)
		entry, _, _ := scenarios.Find(l.Scenario)
		require.Contains(t, string(entry.Data), c.Model, "%s: the lesson is about another broker", c.Text.En)
	}
	require.ElementsMatch(t, []string{
		"The new group protocol (KIP-848) replaces a dead consumer sooner.",
		"A follower cuts its log to its high watermark after a restart.",
		"A queue is read by one consumer of a group.", // RocketMQ's pop consumers
		"A confirm means that the message is on the disk.",
	}, beyondTheCourse)
}
