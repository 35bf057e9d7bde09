package study_test

import (
	"bytes"
	"cmp"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"gopkg.in/yaml.v3"

	"github.com/mqsim/mqsim/internal/study"
	"github.com/mqsim/mqsim/internal/study/course"
	"github.com/mqsim/mqsim/internal/testutil/testflag"
	"github.com/mqsim/mqsim/models"
	kafka "github.com/mqsim/mqsim/models/kafka/profile"
	rabbitmq "github.com/mqsim/mqsim/models/rabbitmq/profile"
	rocketmq "github.com/mqsim/mqsim/models/rocketmq/profile"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/runner"
	"github.com/mqsim/mqsim/scenarios"
)

var tables = map[string]func() *models.Table{"kafka": kafka.Table, "rocketmq": rocketmq.Table, "rabbitmq": rabbitmq.Table}

// tree is a part of a scenario file.
type tree = map[string]any

// recipeFile is testdata/recipes.yaml, which internal/study/README.md describes.
type recipeFile struct {
	Defaults map[string]tree
	Settings map[string]setting
	Faults   map[string]fault
	Recipes  []recipe
	Exempt   []exemption
	Anchors  tree
}

type setting struct {
	En, Zh        string
	With, Without tree
}

type fault struct {
	Harm     []string
	Note     string
	Scenario tree
}

type recipe struct {
	Broker, Before            string
	Texts, Settings, Survives []string
	Given                     tree
}

// exemption says why some settings need no recipe in some texts, or in any if it lists none.
type exemption struct {
	Why             string
	Settings, Texts []string
}

func readRecipes(t *testing.T) *recipeFile {
	t.Helper()
	data, err := os.ReadFile("testdata/recipes.yaml")
	require.NoError(t, err)
	decoder := yaml.NewDecoder(bytes.NewReader(data))
	decoder.KnownFields(true)
	var file recipeFile
	require.NoError(t, decoder.Decode(&file))
	return &file
}

// Each text names every setting with which its recipe is run, in both languages.
func TestRecipesAreWhatTheTextsSay(t *testing.T) {
	file := readRecipes(t)
	for _, r := range file.Recipes {
		for _, place := range r.Texts {
			text := textAt(t, place)
			for _, name := range r.Settings {
				s := file.Settings[name]
				require.NotEmpty(t, s.En, "unknown setting %q", name)
				assert.Regexp(t, s.En, text.En, "%s needs %s", place, name)
				assert.Regexp(t, cmp.Or(s.Zh, s.En), text.Zh, "%s needs %s", place, name)
			}
		}
	}
}

// Each setting that an answer names is part of a recipe for that answer, or exempt. An exemption that is not needed fails too.
func TestAnswersNameOnlyTestedSettings(t *testing.T) {
	file, needed := readRecipes(t), map[string]bool{}
	for place, text := range answerTexts(t) {
		tested := file.testedSettings(place)
		for _, name := range settingsIn(text) {
			if tested[name] {
				continue
			}

			applies := func(e exemption) bool {
				return slices.Contains(e.Settings, name) && (len(e.Texts) == 0 || lists(e.Texts, place))
			}
			i := slices.IndexFunc(file.Exempt, applies)
			if assert.NotEqual(t, -1, i, "%s names %s, which needs a recipe or an exemption in testdata/recipes.yaml", place, name) {
				e := file.Exempt[i]
				needed[e.Why+name] = true
				for _, p := range e.Texts {
					needed[e.Why+p] = needed[e.Why+p] || strings.HasPrefix(place, p)
				}
			}
		}
	}

	for _, e := range file.Exempt {
		require.NotEmpty(t, e.Why, e.Settings)
		for _, entry := range slices.Concat(e.Settings, e.Texts) {
			assert.True(t, needed[e.Why+entry], "%s no longer needs the exemption %q", entry, e.Why)
		}
	}
}

// answerTexts returns the answers of all cards, follow-ups and lessons, by their place.
func answerTexts(t *testing.T) map[string]result.Text {
	texts := map[string]result.Text{}
	for _, c := range study.Cards() {
		for _, key := range append([]string{"answer", "practice"}, study.Brokers...) {
			texts[c.ID+" "+key] = c.Field(key)
		}
		for _, f := range c.FollowUps("") {
			texts[c.ID+" "+f.Question.En] = f.Answer
		}
	}
	for _, l := range course.Lessons() {
		place := fmt.Sprintf("lesson-%02d interview", l.Number)
		texts[place] = textAt(t, place)
	}
	return texts
}

// lists reports whether some places include the given one. They may give only the first words of a follow-up.
func lists(places []string, place string) bool {
	return slices.ContainsFunc(places, func(p string) bool { return strings.HasPrefix(place, p) })
}

var (
	wordOrName = regexp.MustCompile(`[A-Za-z][\w.-]*\w`)
	// noProse matches the names and values that are not also ordinary words.
	noProse = regexp.MustCompile(`[._-]|[a-z][A-Z]|^(acks|mandatory|autoheal)$`)
)

// settingNames holds the names of the brokers' settings, and their values, that a text cannot use by chance.
var settingNames = sync.OnceValue(func() map[string]bool {
	names := map[string]bool{}
	for _, table := range tables {
		for _, s := range table().Settings {
			for _, name := range append([]string{s.Name, s.Also}, s.Enum...) {
				names[name] = s.Section != models.Topology && noProse.MatchString(name)
			}
		}
	}
	return names
})

// settingsIn returns the settings and values that a text names in either language.
func settingsIn(text result.Text) []string {
	words := slices.Compact(slices.Sorted(slices.Values(wordOrName.FindAllString(text.En+" "+text.Zh, -1))))
	return slices.DeleteFunc(words, func(word string) bool { return !settingNames()[word] })
}

// testedSettings returns the names and values with which a text's recipes or their controls run.
func (file *recipeFile) testedSettings(place string) map[string]bool {
	tested := map[string]bool{}
	for _, r := range file.Recipes {
		if lists(r.Texts, place) {
			for _, word := range wordOrName.FindAllString(fmt.Sprint(file.systems(r)), -1) {
				tested[word] = true
			}
		}
	}
	return tested
}

// Each recipe prevents the harm of its faults, which a control without its settings suffers.
func TestRecipesSurviveTheirFaults(t *testing.T) {
	file, seeds := readRecipes(t), []uint64{1, 2, 3}[:testflag.Size(1, 3)]
	for _, r := range file.Recipes {
		for _, name := range r.Survives {
			t.Run(r.Texts[0]+"/"+name, func(t *testing.T) {
				require.Contains(t, file.Faults, name)
				f := file.Faults[name]
				text, err := yaml.Marshal(merged(f.Scenario, tree{"name": "recipe", "systems": file.systems(r)}))
				require.NoError(t, err)
				sc, problems := scenarios.Load("recipe.yaml", text)
				require.Empty(t, problems, "%s", text)
				runs, err := runner.Run(t.Context(), runner.Options{Scenarios: []*scenarios.Scenario{sc}, Seeds: seeds, Plain: true})
				require.NoError(t, err)
				require.Len(t, runs.Results, 2*len(seeds))
				for _, run := range runs.Results {
					const where = "%s with seed %d of\n%s"
					require.Equal(t, result.Pass, run.Verdict, where, run.System, run.Seed, text)
					require.Positive(t, run.Metrics["acked"], where, run.System, run.Seed, text)
					require.Equal(t, run.System == "control", f.harmed(run), "harm to the "+where, run.System, run.Seed, text)
				}
			})
		}
	}
}

// In 5.x, SYNC_MASTER alone waits for no slave. This also covers the library, and cards that have no recipe yet.
func TestNoRecipeHasSyncMasterAlone(t *testing.T) {
	texts := answerTexts(t)
	for _, e := range scenarios.Library() {
		sc, problems := e.Load()
		require.Empty(t, problems)
		texts[sc.Name] = sc.LessonText
	}
	syncMaster, protects := regexp.MustCompile(`\bSYNC_MASTER`), regexp.MustCompile(`loses? nothing|No message is lost|safety|surviv|protect|guarantee`)
	checked := 0
	for place, text := range texts {
		if syncMaster.MatchString(text.En) && protects.MatchString(text.En) {
			assert.Contains(t, text.En, "inSyncReplicas=2", place)
			assert.Contains(t, text.Zh, "inSyncReplicas=2", place)
			checked++
		}
	}
	require.Positive(t, checked, "no text says what SYNC_MASTER protects")
}

// A card applies up to the newest version that is simulated, unless that has lost the card's subject.
func TestCardsApplyToTheNewestVersions(t *testing.T) {
	removed := map[string]string{
		"K33": "ZooKeeper", "K79": "ZooKeeper", "B07": "Mnesia", "B08": "Mnesia", "B37": "Mnesia",
		"B02": "mirrors", "B03": "mirrors", "B04": "mirrors", "B12": "mirrors", "B61": "mirrors",
	}
	for _, broker := range study.Brokers {
		line := strings.Join(strings.Split(newestVersion(broker, ""), ".")[:2], ".")
		newest := regexp.MustCompile(`(?im)^Applies to: .*` + broker + ` [\d.]+–` + regexp.QuoteMeta(line) + `\b`)
		for _, c := range study.Path(broker) {
			assert.Equal(t, removed[c.ID] == "", newest.MatchString(c.Footer(broker).En), "%s and %s %s", c.ID, broker, line)
		}
	}
}

// textAt returns the text that an element of recipe.Texts names.
func textAt(t *testing.T, place string) result.Text {
	t.Helper()
	id, key, _ := strings.Cut(place, " ")
	if number, ok := strings.CutPrefix(id, "lesson-"); ok {
		return lessonText(t, number, key)
	}
	card := study.Lookup(id)
	require.NotNil(t, card, place)
	if text := card.Field(key); text.En != "" {
		return text
	}
	followUps := card.FollowUps("")
	i := slices.IndexFunc(followUps, func(f study.FollowUp) bool { return strings.HasPrefix(f.Question.En, key) })
	require.NotEqual(t, -1, i, "no text at %s", place)
	return followUps[i].Answer
}

// lessonText returns a lesson's answer for an interview, or its experiment with the outcome.
func lessonText(t *testing.T, number, key string) result.Text {
	t.Helper()
	files, err := filepath.Glob("course/lessons/" + number + "-*.yaml")
	require.NoError(t, err)
	require.Len(t, files, 1, "lesson %s", number)
	data, err := os.ReadFile(files[0])
	require.NoError(t, err)
	var lesson struct {
		Interview result.Text
		Try       struct{ Text, Verdict result.Text }
	}
	require.NoError(t, yaml.Unmarshal(data, &lesson))
	try := lesson.Try
	return map[string]result.Text{
		"interview": lesson.Interview,
		"try":       {En: try.Text.En + " " + try.Verdict.En, Zh: try.Text.Zh + try.Verdict.Zh},
	}[key]
}

// systems returns the cluster that follows a recipe, and its control.
func (file *recipeFile) systems(r recipe) tree {
	with := merged(file.Defaults[r.Broker], r.Given, tree{"model": r.Broker, "version": newestVersion(r.Broker, r.Before)})
	without := with
	for _, name := range r.Settings {
		with, without = merged(with, file.Settings[name].With), merged(without, file.Settings[name].Without)
	}
	return tree{"recipe": with, "control": without}
}

// newestVersion returns the newest modelled version of a broker, or the newest below before if that is set.
func newestVersion(broker, before string) (newest string) {
	for _, v := range tables[broker]().Versions {
		allowed := before == "" || models.CompareVersions(v.Last, before) < 0
		if allowed && (newest == "" || models.CompareVersions(v.Last, newest) > 0) {
			newest = v.Last
		}
	}
	return newest
}

// harmed reports whether a run shows the harm of the fault.
func (f *fault) harmed(run *result.Result) bool {
	if f.Note != "" {
		return slices.ContainsFunc(run.Caveats, func(note result.Text) bool { return strings.Contains(note.En, f.Note) })
	}
	return slices.ContainsFunc(f.Harm, func(metric string) bool { return run.Metrics[metric] > 0 })
}

// merged returns the union of trees without changing them. Later values override earlier ones.
func merged(trees ...tree) tree {
	out := tree{}
	for _, next := range trees {
		for key, value := range next {
			if branch, ok := value.(tree); ok {
				old, _ := out[key].(tree)
				value = merged(old, branch)
			}
			out[key] = value
		}
	}
	return out
}
