package scenarios

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/internal/testutil/testflag"
)

// repeat writes a line n times, each with its number in it.
func repeat(n int, line string) string {
	var b strings.Builder
	for i := range n {
		fmt.Fprintf(&b, line, i)
	}
	return b.String()
}

// Files at the limits are read in time that grows with them; beyond the limits one message says so. Each took from 20 s to
// minutes, or gigabytes, before there was a bound on what it repeats.
func TestFilesAtTheLimits(t *testing.T) {
	testflag.Campaign(t) // it loads files of the largest size
	const head = "name: x\nduration: 60s\n"
	const kafka = "systems: {kafka: {version: \"2.4\"}}\n"
	const load = "workload: {producerRate: 10}\n"
	for _, c := range []struct{ name, text, want string }{
		{"streams", head + kafka + "streams:\n" + repeat(10_000, "  - {name: s%d, producers: [{rate: 1}]}\n"), "streams: has 10000 streams; the limit is 2000"},
		{"topics of many systems", head + "workload: {topics: 2000, producerRate: 10}\nsystems:\n  k: {model: kafka, version: \"2.4\"}\n" + repeat(900, "  k%d: {like: k}\n"),
			"the preceding 101 systems already have 202000 streams; the total limit is 200000"},
		{"checks of many systems", head + load + "systems:\n  k: {model: kafka, version: \"2.4\"}\n" + repeat(900, "  k%d: {like: k}\n") + "expect:\n  all:\n" + repeat(900, "    - lost < 1%d\n"),
			"more than 200000 checks in total"},
		{"systems", head + load + "systems:\n  k0: {model: kafka, version: \"2.4\"}\n" + repeat(30_000, "  k1%d: {like: k0}\n"), "systems: has 30001 systems; the limit is 1000"},
		{"settings", head + load + "systems: {kafka: {version: \"2.4\", broker: {\n" + repeat(50_000, "log.x%d: 1,\n") + "}}}\n", "and 49500 more problems"},
		{"quirks", head + load + "systems: {kafka: {version: \"2.4\", quirks: [" + repeat(90_000, "q%d,") + "]}}\n", "and 89500 more problems"},
		{"faults that name others", head + kafka + load + "faults:\n" + repeat(10_000, "  - {name: f%d, when: {event: host-up, after: g}, action: kill, selector: primary}\n"), "and 9500 more problems"},
		{"one line", "{" + repeat(80_000, "k%d: 1,") + "}", "more problems"},
		{"aliases", "a0: &a0 [x,x,x,x,x,x,x,x,x]\n" + bomb(12), "more than 100000 values after expanding aliases"},
		{"faults", head + kafka + load + "faults:\n" + repeat(9_000, "  - {name: f%d, at: 1s, action: kill, selector: primary, permanent: true}\n"), ""},
	} {
		t.Run(c.name, func(t *testing.T) {
			begin := time.Now()
			_, problems := Load("s.yaml", []byte(c.text))
			text := problems.String()
			require.Less(t, time.Since(begin), time.Minute)
			if c.want == "" {
				require.Empty(t, text)
			}
			require.Contains(t, text, c.want)
			require.Less(t, len(text), 400_000)
		})
	}
}

// bomb is a list of lists of aliases: nine times as many values with every line.
func bomb(lines int) string {
	var b strings.Builder
	for i := 1; i < lines; i++ {
		fmt.Fprintf(&b, "a%d: &a%d [%s]\n", i, i, strings.TrimSuffix(strings.Repeat(fmt.Sprintf("*a%d,", i-1), 9), ","))
	}
	return b.String()
}
