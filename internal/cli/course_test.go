package cli

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/internal/study/course"
)

func TestCourseContinuesAfterFinishedLessons(t *testing.T) {
	state := t.TempDir()
	out := learner(t, state, "3\nq\n", "1")
	require.Contains(t, out, "[1/7]")
	require.NotContains(t, out, "Right.", "the run comes before the answer")
	require.Contains(t, learner(t, state, "q\n", "course"), "[ ]  1")

	out = learner(t, state, "3\n"+strings.Repeat("\n", 7)+"1\n\n\n\n", "1")
	require.Regexp(t, `(?s)\[7/7\].*Right\..*It took 40 ms.*Try it.*\[2/2\].*You chose 1\).*The answer is 2\).*now takes 20 ms.*In an interview`, out)
	require.Contains(t, out, "K16 What are topics and partitions")
	out = learner(t, state, "\nq\n", "course")
	require.Contains(t, out, "[x]  1")
	require.Contains(t, out, "Lesson 2 of 18")
}

func TestCourseShowsTheFilesOfItsRun(t *testing.T) {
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
