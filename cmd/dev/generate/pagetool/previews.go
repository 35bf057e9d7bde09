package main

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"time"

	"github.com/mqsim/mqsim/cmd/internal/play"
)

// timePreviews prints how long a static site takes from a change to its drawn preview, for each scenario of the library.
func timePreviews(b *tab, dir string) error {
	server := httptest.NewServer(http.FileServer(http.Dir(dir)))
	defer server.Close()
	b.open(server.URL+"/", 1366, 768)
	var one, all []time.Duration
	for _, p := range play.New().Catalogue().Scenarios {
		b.do(fmt.Sprintf(`mqsimPlay.open(%q, {preview: true})`, p.Name))
		systems := strings.Split(b.do(`mqsimPlay.results().results.map(r => r.system)`), ",")
		var slowest time.Duration
		for i, system := range systems {
			slowest = max(slowest, b.timeChange(p.Name, system, 1+float64(i+1)/8))
		}
		together := b.timeChange(p.Name, "", 1.75)
		if b.err != nil {
			return b.err
		}
		fmt.Printf("%s: %s for the slowest cluster, %s for all %d\n", p.Name, slowest, together, len(systems))
		one = append(one, slowest)
		all = append(all, together)
	}
	printSummary("one cluster", one)
	printSummary("all clusters", all)
	return nil
}

// timeChange pauses the leader of a cluster, or of all if system is "", and returns how long the preview takes.
func (b *tab) timeChange(scenario, system string, at float64) time.Duration {
	took, _ := time.ParseDuration(b.do(fmt.Sprintf(`(async () => {
		const edits = [{system: %q, fault: {action: 'pause', target: 'primary', at: %v, for: 1}}];
		const began = performance.now();
		await mqsimPlay.open(%q, {preview: true, edits});
		const took = Math.round(performance.now() - began);
		if (!(await mqsimPlay.yaml()).includes('at: %[2]vs')) throw new Error('the change was refused');
		return took + 'ms';
	})()`, system, at, scenario))) // a failure is in b.err
	return took
}

func printSummary(what string, times []time.Duration) {
	slices.Sort(times)
	within, _ := slices.BinarySearch(times, time.Second+1)
	fmt.Printf("a change of %s: median %s, at most %s, within a second in %d of %d scenarios\n",
		what, times[len(times)/2], times[len(times)-1], within, len(times))
}
