package mqsimtest

import (
	"fmt"
	"strings"
)

// describeLeak names the goroutines that are left of a bubble. Those with equal stacks are shown once.
func describeLeak(bubble string) string {
	const most = 3
	var kinds []goroutine
	count := map[string]int{}
	for _, g := range allGoroutines() {
		if g.bubble != bubble {
			continue
		}
		key := fmt.Sprint(g.frames)
		count[key]++
		if count[key] == 1 {
			kinds = append(kinds, g)
		}
	}
	var b strings.Builder
	b.WriteString("mqsim: these goroutines were still blocked after the test, so they stay in memory with all that they use; " +
		"close the clients that started them:\n")
	for i, g := range kinds {
		if i == most {
			fmt.Fprintf(&b, "and goroutines with %d other stacks\n", len(kinds)-most)
			break
		}
		b.WriteString(g.String())
		if g.creator != (frame{}) && !isInfrastructure(g.creator.function) {
			fmt.Fprintf(&b, "    created by %s\n        %s\n", g.creator.function, g.creator.position)
		}
		if n := count[fmt.Sprint(g.frames)]; n > 1 {
			fmt.Fprintf(&b, "    and %d more with this stack\n", n-1)
		}
	}
	return b.String()
}
