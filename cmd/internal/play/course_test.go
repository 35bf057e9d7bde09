package play

import (
	"cmp"
	"encoding/json"
	"fmt"
	"strings"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/study"
	"github.com/mqsim/mqsim/internal/study/course"
	"github.com/mqsim/mqsim/internal/testutil/chromium"
)

// These parts of TestPage go through the start page and the course as a learner would.

func (b *tab) accessible() {
	b.t.Helper()
	chromium.CheckAccessibility(b.Ctx, b.t)
}

// search types into the search box, and returns the IDs of the questions that it finds.
func (b *tab) search(text string) []string {
	b.t.Helper()
	b.Do(fmt.Sprintf(`(s => { s.value = %q; return s.oninput(); })(document.querySelector('#search'))`, text))
	return strings.Split(b.texts(".question summary small"), " | ")
}

// openLesson opens a lesson by its address, and returns what the engine said about it.
func (b *tab) openLesson(id string) (l course.Resolved) {
	b.t.Helper()
	b.Do(fmt.Sprintf(`mqsimPlay.go('#%s')`, id))
	require.Empty(b.t, b.texts("#state"))
	require.NoError(b.t, json.Unmarshal([]byte(b.Do(`JSON.stringify(mqsimPlay.lesson())`)), &l))
	return l
}

func (b *tab) startPage() {
	t := b.t
	require.Len(t, strings.Split(b.texts(".course a"), " | "), len(course.Lessons()))
	b.accessible()
	for _, question := range []string{"Kafka 如何保证消息不丢失", "Why is Kafka so fast?"} {
		require.Equal(t, Search(question)[0], b.search(question)[0])
		b.await(fmt.Sprintf(`.question[open][data-name="%s"] figcaption`, Search(question)[0]))
	}

	b.store("studied", "acks-ladder")
	b.click(`#pages [value="#scenarios"]`)
	require.Equal(t, "Scenarios", b.texts(`#pages [aria-current="true"]`))
	require.True(t, strings.HasPrefix(b.texts("#home h2"), "Basics"))
	require.True(t, b.has(`.studied[data-name="acks-ladder"]`))

	b.Do(`mqsimPlay.go('#questions/all')`)
	b.await(".subjects")
	require.Contains(t, b.texts(`h2:has(+ [data-name="M01"])`), "Message loss")
	require.Len(t, b.search(""), len(study.Cards()))

	for _, q := range Questions() {
		if q.Prediction == nil || q.Lesson == "" || !q.Drawn {
			continue
		}
		card := fmt.Sprintf(`.question[data-name="%s"] `, q.ID)
		b.Do(fmt.Sprintf(`mqsimPlay.go('#questions/%s')`, q.ID))
		b.await(card + "figure [data-named]")
		require.Equal(t, q.Answer[0].En, b.texts(card+"> summary + p"), "the answer comes first")
		require.True(t, b.has(card+"figure ~ .quiz:not([open])"), "the quiz is only offered")
		b.accessible()
		b.click(card + ".quiz summary")
		b.click(fmt.Sprintf("%s.choices button:nth-child(%d)", card, q.Prediction.Right+1))
		require.Contains(t, b.texts(card+".verdict"), "Correct")
		require.Contains(t, b.texts(card+".go"), "Watch the run")
		b.click(card + ".go.primary")
		require.Equal(t, course.Find(q.Lesson).Question.En, b.texts("#headline"))
		return
	}
	t.Fatal("no question has a prediction and a lesson")
}

// firstLesson uses only the buttons, from the start page to the change that the lesson suggests.
func (b *tab) firstLesson() {
	t := b.t
	l := b.openLesson("lesson-1")
	require.Equal(t, l.Question.En, b.texts("#headline"))
	require.True(t, b.has(".undecided .deciding"), "the figure does not give the answer away")
	b.click(fmt.Sprintf("#choices button:nth-child(%d)", l.Right+1))
	for _, stop := range l.Stops {
		b.await("#onward:enabled")
		require.Equal(t, stop.Text.En, b.texts("#headline"))
		b.click("#choices .primary")
	}
	b.await(".summary")
	require.Contains(t, b.texts("#headline"), "Correct")
	b.accessible()

	b.click("#try")
	var e course.Resolved
	require.NoError(t, json.Unmarshal([]byte(b.Do(`JSON.stringify(mqsimPlay.lesson())`)), &e))
	require.Equal(t, l.Try.Text.En, b.texts("#headline"), "the experiment asks first")
	b.click(fmt.Sprintf("#choices button:nth-child(%d)", e.Right+1))
	for _, stop := range e.Stops {
		b.await("#onward:enabled")
		require.Equal(t, stop.Text.En, b.texts("#headline"))
		b.click("#choices .primary")
	}
	b.await(`#say[data-stage="end"]`)
	require.Contains(t, b.texts("#headline"), "Correct")
	require.Equal(t, e.Verdict.En, b.texts("#because"))
	require.Equal(t, fmt.Sprintf("#lesson-1-try?stop=end&guess=%d", e.Right), b.Do(`location.hash`))
	require.Equal(t, "true", b.Do(`mqsimPlay.end() - mqsimPlay.beats().at(-1) < 0.02`), "it ends at its deciding moment")
	b.accessible()
	b.click("#library")
	require.Equal(t, "Continue with lesson 2", b.texts("#start"))
}

// lessons looks at every stop: in English on a laptop or in Chinese on a phone, in turn (-screens: both).
func (b *tab) lessons() {
	look := func(turn int, in func(i18n.Text) string) {
		for i, lesson := range course.Lessons() {
			if i%2 == turn || *allScreens {
				l := b.openLesson(lesson.ID)
				require.Empty(b.t, b.texts("#key"), "the legend does not give the answer away")
				b.stops(&l, in)
				b.summary(&l, in)
			}
			if (i%2 == turn && lesson.Number > 12) || *allScreens { // the earlier ones take longer to simulate
				e := b.openLesson(lesson.Experiment().ID)
				require.Equal(b.t, in(lesson.Try.Text), b.texts("#headline"))
				b.stops(&e, in)
			}
		}
		b.click("#language")
	}
	look(0, func(t i18n.Text) string { return t.En })
	b.resize(390, 844)
	look(1, func(t i18n.Text) string { return cmp.Or(t.Zh, t.En) })
	b.resize(1366, 768)
}

// highlightFault says what is wrong with an element that a stop names. It must be on the screen and stand out; a request
// must have its arrow, and its label must be readable.
const highlightFault = `(id => {
	const el = [...document.querySelectorAll('[data-named]')].find(e => e.dataset.el === id && e.checkVisibility({visibilityProperty: true}));
	const box = el?.getBoundingClientRect();
	if (!box?.width || !box.height || box.left < 0 || box.right > innerWidth) return 'is not drawn';
	if (!el.classList.contains('request'))
		return [el, ...el.querySelectorAll('*')].some(e => getComputedStyle(e).outlineStyle !== 'none') ? '' : 'is not highlighted';
	if (!(document.querySelector('.shaft[data-step="' + id.split('|')[1] + '"]')?.getTotalLength() > 8)) return 'has no arrow';
	return el.querySelector('.words').checkVisibility() ? '' : 'has no label';
})(%q)`

func (b *tab) stops(l *course.Resolved, in func(i18n.Text) string) {
	t := b.t
	for i, stop := range l.Stops {
		where := fmt.Sprintf("%s, stop %d", l.ID, i+1)
		b.Do(fmt.Sprintf(`mqsimPlay.seek(mqsimPlay.beats()[%d])`, i))
		require.Equal(t, in(stop.Text), b.texts("#headline"), where)
		require.Empty(t, b.Do(`mqsimPlay.overlaps().join('; ')`), where)
		require.NotEmpty(t, stop.Highlight, where)
		for _, id := range stop.Highlight {
			require.Empty(t, b.Do(fmt.Sprintf(highlightFault, id)), "%s: %s", where, id)
		}
		picture := "#exhibit"
		switch stop.Show {
		case "":
			if stop.View == "" {
				picture = fmt.Sprintf(`.room[data-system="%s"] .stage`, stop.System)
			}
		case course.ShowScan:
			found := l.Lookup.Scan[len(l.Lookup.Scan)-1]
			require.Contains(t, b.texts(".shelf:last-child .found"), i18n.Number(found.Position))
			b.accessible()
		case course.ShowCopies:
			require.Regexp(t, `^[^|]*DMA \|[^|]*CPU \|[^|]*CPU \|[^|]*DMA \|[^|]*DMA \|[^|]*DMA$`, b.texts(".paths .arrow"))
		}
		require.True(t, b.inView(picture), where)
	}
}

func (b *tab) summary(l *course.Resolved, in func(i18n.Text) string) {
	t := b.t
	b.Do(`mqsimPlay.seek(Infinity)`)
	require.Contains(t, b.texts(".cards a"), in(study.Lookup(l.Cards[0]).Text))
	require.Contains(t, b.texts(".interview"), in(l.Interview))
	require.False(t, b.has("#seeds"), "a lesson ends on its own subject")
	require.Contains(t, b.texts(".sources"), l.Sources[0])
	require.Equal(t, l.Opening != nil, b.has("#exhibit.alone"), "%s ends on the kind of picture with which it opens", l.ID)
	for _, v := range l.Figures[0].Values {
		room := fmt.Sprintf(`.room:not(.undecided)[data-system="%s"] `, v.System)
		require.Equal(t, in(l.Label(v.System)), b.texts(room+"h2"))
		require.Equal(t, in(v.Text), b.texts(room+".deciding b"))
	}
	require.Empty(t, b.Do(`mqsimPlay.overlaps().join('; ')`), l.ID)
}

// inView reports whether an element is shown, and ends above the playback controls or at most a line below their top.
func (b *tab) inView(selector string) bool {
	b.t.Helper()
	return b.Do(fmt.Sprintf(`(r => r.height > 0 && r.bottom < document.querySelector('#dock').getBoundingClientRect().top + 20)
		(document.querySelector(%q).getBoundingClientRect())`, selector)) == "true"
}
