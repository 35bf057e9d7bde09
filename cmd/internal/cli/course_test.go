package cli

import (
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/internal/base/layout"
	"github.com/mqsim/mqsim/internal/study/course"
	"github.com/mqsim/mqsim/internal/testutil/testflag"
)

func TestCourseContinuesAfterFinishedLessons(t *testing.T) {
	state := t.TempDir()
	out := learner(t, state, "3\nq\n", "1")
	require.Contains(t, out, "[1/7]")
	require.NotContains(t, out, "Right.", "the run comes before the answer")
	require.Contains(t, learner(t, state, "q\n", "course"), "[ ]  1")

	out = learner(t, state, "3\n"+strings.Repeat("\n", 8)+"1\n\n\n\n", "1")
	require.Regexp(t, `(?s)\[7/7\].*Right\..*It took 40 ms.*Try it.*\[2/2\].*You chose 1\).*The answer is 2\).*now takes 20 ms.*In an interview`, out)
	require.Contains(t, out, "K16 What are topics and partitions")
	out = learner(t, state, "\nq\n", "course")
	require.Contains(t, out, "[x]  1")
	require.Contains(t, out, "Lesson 2 of 18")
}

func TestCourseShowsTheFilesOfItsRun(t *testing.T) {
	testflag.Long(t)
	out := piped(t, "learn", "5")
	require.Regexp(t, `-> +00000000000000002874\.log`, out)
	require.Regexp(t, `-> .* 3,500 +3,500\n`, out)
	require.Contains(t, piped(t, "learn", "6", "--lang", "zh"), "2. DMA  页缓存 -> 网卡")

	t.Chdir(t.TempDir())
	for command := range strings.SplitSeq(course.Find("5").Command, " && ") {
		out = piped(t, strings.Fields(command)[1:]...)
	}
	require.Contains(t, out, "00000000000000002874.index 239 entries")
}

func TestCourseRefusesBadArguments(t *testing.T) {
	for args, want := range map[string]string{"learn 19": "from 1 to 18", "learn lessons": "learn course", "learn 3 --broker kafka": "--broker"} {
		var out strings.Builder
		require.Equal(t, 2, run(realEngine{}, strings.Fields(args), streams{out: &out, err: &out, env: func(string) string { return "" }}))
		require.Contains(t, out.String(), want)
	}
}

func TestDiagramsShowWhatLessonsSay(t *testing.T) {
	for lesson, c := range map[string]struct {
		shown []string
		never string
	}{
		"1":  {[]string{`(?s)\(1\) produce \[A\].*\(3\) has A: next offset 3.*\(4\) acknowledge A.*\[6/7\]`}, `ISR|watermark|seq=|acks=all`},
		"13": {[]string{`\[A\] \[B\] \[C lost\] \[D lost\]`, `Sent, but lost`}, `as acknowledged|fetch: Fetch|committed offset: 0`},
		"14": {[]string{`(?s)\[2/5\].*does not append it again.*acknowledge C.*\[3/5\]`, `epoch=1 seq=0`}, `producer\.resend`},
		"15": {[]string{`\[A:k0\] \[C:k0\] \[G:k0\] \[E:k0\]`, `MessageQueueSelector`, `MessageListenerOrderly`}, `high watermark|committed offset|streams\[0\]`},
		"16": {[]string{`DB +committed +\[A\] \[B\]`, `skips message.* D, whose transaction was aborted`}, `\.\d{4,} s`},
		"18": {[]string{`(?s)\[2/4\].*background thread indexes message C.*\[3/4\]`}, `streams\[0\]`},
	} {
		out := piped(t, "learn", lesson)
		for _, want := range c.shown {
			require.Regexp(t, want, out, lesson)
		}
		require.NotRegexp(t, c.never, out, lesson)
	}
}

// The text of a stop comes last, so it is on a screen of 80 x 24 when the prompt appears. So is the verdict on the prediction.
func TestStopsFitATerminal(t *testing.T) {
	const columns, rows = 80, 24
	stop := regexp.MustCompile(`(?m)^\[\d/\d\] `)
	stopOrVerdict := regexp.MustCompile(stop.String() + `|The answer is|答案是`)
	for _, lesson := range testflag.Sample(course.Lessons(), 18) {
		for lang, prompt := range map[string]string{"en": "Press Enter to continue", "zh": "回车继续"} {
			t.Run(lesson.ID+"/"+lang, func(t *testing.T) {
				t.Parallel()
				out := learner(t, t.TempDir(), strings.Repeat("\n", 20), lesson.ID, "--lang", lang)
				screens := strings.Split(out, prompt)
				require.Len(t, screens, len(stop.FindAllString(out, -1))+2)
				require.Greater(t, len(screens), 4)
				for _, screen := range screens[:len(screens)-1] {
					lines := strings.Split(screen, "\n")
					for _, line := range lines {
						require.LessOrEqual(t, layout.Columns(line), columns, line)
					}
					require.Regexp(t, stopOrVerdict, strings.Join(lines[max(0, len(lines)-rows):], "\n"))
				}
			})
		}
	}
}
