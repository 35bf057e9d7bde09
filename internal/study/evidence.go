package study

import (
	"slices"
	"strings"
	"sync"

	"github.com/mqsim/mqsim/internal/base/sliceutil"
	"github.com/mqsim/mqsim/internal/study/course"
	"github.com/mqsim/mqsim/result"
)

// This file decides which run and which picture support an answer for a choice of brokers. No broker, or "", stands for all.

// Run is a library scenario with the systems that show an answer. The zero Run says that no run does.
type Run struct {
	Scenario string
	Systems  []string
}

// Run returns the systems that the card quotes for the chosen brokers, those of these brokers first. If it quotes none,
// the run has the scenario's systems of those brokers for which drawn.txt says that they show the subject.
func (c *Card) Run(brokers ...string) Run {
	if c.Scenario == "" {
		return Run{}
	}

	prediction, _ := c.Prediction(brokers...)
	quoted := sliceutil.AppendNew(quotedSystems(joinText(c.quotes(brokers), "")), prediction.Systems...)
	if systems := c.chosenSystems(c.Scenario, quoted, brokers); len(systems) > 0 {
		return Run{c.Scenario, sliceutil.AppendNew(systems, quoted...)}
	}

	showing := c.BrokersAmong(brokers...)
	if len(c.Figures()) > 0 {
		showing = slices.DeleteFunc(showing, func(b string) bool { return drawn()[c.ID+"/"+b] == "" })
	}
	if len(showing) == 0 {
		return Run{}
	}
	return Run{c.Scenario, systemsOf(c.Scenario, showing)}
}

// Lesson returns the lesson that teaches the answer on a cluster of the chosen brokers, or nil, and the stop with the card's picture.
func (c *Card) Lesson(brokers ...string) (lesson *course.Lesson, stop int) {
	lesson = course.ForCard(c.ID)
	if lesson == nil {
		return nil, 0
	}

	stop, ok := lesson.PictureFor(c.ID, c.chosenSystems(lesson.Scenario, lesson.SystemNames(), brokers))
	if !ok {
		return nil, 0
	}
	return lesson, stop
}

// BrokersAmong returns those of the chosen brokers that the card is about.
func (c *Card) BrokersAmong(brokers ...string) []string {
	return slices.DeleteFunc(slices.Clone(c.brokers), func(b string) bool { return !isChosen(b, brokers) })
}

func isChosen(broker string, brokers []string) bool {
	return len(brokers) == 0 || slices.Contains(brokers, "") || slices.Contains(brokers, broker)
}

// quotes returns the card's texts on its run, without those that have figures but none of the chosen brokers.
func (c *Card) quotes(brokers []string) (texts []result.Text) {
	for _, f := range c.fields {
		if f.key != "shown" {
			continue
		}
		if systems := quotedSystems(f.text); len(systems) == 0 || len(c.chosenSystems(c.Scenario, systems, brokers)) > 0 {
			texts = append(texts, f.text)
		}
	}
	return texts
}

// quotedSystems returns the systems of a card's own scenario whose figures a text names.
func quotedSystems(text result.Text) (systems []string) {
	for _, m := range figureName.FindAllStringSubmatch(text.En, -1) {
		if scenario, system := m[1], m[2]; scenario == "" {
			systems = sliceutil.AppendNew(systems, system)
		}
	}
	return systems
}

// sharesScenario reports whether the card's scenario also has systems of other brokers, which a page may show instead.
func (c *Card) sharesScenario(broker string) bool {
	others := sliceutil.Without(Brokers, c.BrokersAmong(broker))
	return len(others) > 0 && len(systemsOf(c.Scenario, others)) > 0
}

// chosenSystems returns those of a scenario's systems that run one of the chosen brokers.
func (c *Card) chosenSystems(scenario string, systems, brokers []string) []string {
	chosen := c.BrokersAmong(brokers...)
	if len(chosen) == len(c.brokers) { // the choice excludes nothing
		return slices.Clone(systems)
	}
	return slices.DeleteFunc(systemsOf(scenario, chosen), func(name string) bool { return !slices.Contains(systems, name) })
}

// systemsOf returns the systems of a library scenario that run one of the brokers.
func systemsOf(scenario string, brokers []string) (names []string) {
	for system := range strings.FieldsSeq(librarySystems()[scenario]) {
		if name, broker, _ := strings.Cut(system, "="); slices.Contains(brokers, broker) {
			names = append(names, name)
		}
	}
	return names
}

// librarySystems has the systems of each library scenario, as NAME=BROKER. They are stored, because loading the scenarios
// would take longer than the rest of an export. TestFilesAreGenerated writes the file.
var librarySystems = sync.OnceValue(func() map[string]string {
	out := map[string]string{}
	for line := range strings.Lines(read("systems.txt")) {
		scenario, systems, _ := strings.Cut(line, " ")
		out[scenario] = systems
	}
	return out
})
