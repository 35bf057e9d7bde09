package stored_test

import (
	"bytes"
	"context"
	"fmt"
	"os"
	"path/filepath"
	"strings"

	"github.com/mqsim/mqsim/cmd/internal/sweep"
	"github.com/mqsim/mqsim/gate"
	"github.com/mqsim/mqsim/report"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/runner"
	"github.com/mqsim/mqsim/scenarios"
	"github.com/mqsim/mqsim/sim"
)

// A program against the API of commit efe7ec5, where it printed the same. It is never edited.
func Example() {
	data, err := os.ReadFile("testdata/efe7ec5/leader-dies.yaml")
	fail(err)
	load := func() *scenarios.Scenario {
		sc, problems := scenarios.Load("leader-dies.yaml", data)
		if len(problems) > 0 {
			panic(problems)
		}
		fail(sc.Set("workload.producerRate", "10"))
		sc.Duration = 20 * sim.Second
		return sc
	}

	// A run, looked at, rendered and read back.
	systems := []string{"kafka", "rabbitmq-classic"}
	f, err := runner.Run(context.Background(), runner.Options{Scenarios: []*scenarios.Scenario{load()}, Systems: systems, Seeds: []uint64{1}})
	fail(err)
	for _, r := range f.Results {
		fmt.Println(r.System, r.Model, r.Seed, "attempted", r.Metrics["attempted"], "lost something:", r.Metrics["lost"].Cmp(result.Int(0)) > 0, len(r.Outages) > 0)
	}
	var b bytes.Buffer
	csv, err := report.Lookup("csv")
	fail(err)
	fail(csv.Render(&b, f, report.Options{Lang: "en"}))
	fmt.Println("csv:", strings.Count(b.String(), "\n"), "lines")
	saved, err := f.Bytes()
	fail(err)
	again, err := result.Read("saved.json", saved)
	fail(err)

	// The gate.
	budget, err := gate.ParseBudget("p99=5%")
	fail(err)
	c := gate.Compare(again, f, gate.Budgets(result.Int(5), []gate.Budget{budget}), false)
	fmt.Println("compare:", c.Verdict, c.Runs, c.Same, len(c.Rows))

	// One setting, and one message.
	changed := load()
	fail(changed.Set("kafka.producer.acks", "1"))
	w, err := runner.WhatIf(context.Background(), load(), changed, runner.Options{}, []string{"kafka.producer.acks=1"})
	fail(err)
	fmt.Println("what if:", w.Pairs[0].System, w.Pairs[0].Settings)
	id, err := runner.ParseMessage("p0-3")
	fail(err)
	sc := load()
	life, err := runner.Trace(sc, sc.System("kafka"), 1, id)
	fail(err)
	fmt.Println("trace:", life.Message, life.Told, life.Stored, life.Received)

	// A sweep that is kept in a file.
	dir, err := os.MkdirTemp("", "mqsim")
	fail(err)
	defer func() { fail(os.RemoveAll(dir)) }()
	src := sweep.Scenarios([]*scenarios.Scenario{load()}, []uint64{1, 2, 3}, "three seeds:")
	store, err := sweep.Open(filepath.Join(dir, "sweep.jsonl"), src.What)
	fail(err)
	lines, err := sweep.Run(context.Background(), src, sweep.Options{Run: runner.Run, Systems: systems[1:], Store: store})
	fail(err)
	fail(store.Close())
	s := sweep.Summarize(store.Header, lines, false, true)
	fmt.Println("sweep:", len(lines), "runs,", len(s.Columns), "column")

	// Output:
	// kafka kafka 1 attempted 200 lost something: false true
	// rabbitmq-classic rabbitmq 1 attempted 200 lost something: true true
	// csv: 3 lines
	// compare: ok 2 2 0
	// what if: kafka map[producer.acks:1]
	// trace: p0-3 acked served once
	// sweep: 3 runs, 1 column
}

func fail(err error) {
	if err != nil {
		panic(err)
	}
}
