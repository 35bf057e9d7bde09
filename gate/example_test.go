package gate_test

import (
	"context"
	"fmt"
	"log"
	"strings"

	"github.com/mqsim/mqsim/gate"
	"github.com/mqsim/mqsim/report"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/runner"
	"github.com/mqsim/mqsim/scenarios"
)

const scenario = `
name: leader-dies
duration: 40s
workload: {topics: 1, partitionsPerTopic: 1, producersPerTopic: 1, producerRate: 20, consumersPerTopic: 1}
systems:
  kafka: {version: "4.2", topic: {replication.factor: 3}}
faults: [{at: 10s, action: kill, selector: primary, permanent: true}]
`

// run loads the scenario, and runs it with a session timeout.
func run(timeout string) *result.File {
	sc, problems := scenarios.Load("leader-dies.yaml", []byte(scenario))
	if len(problems) > 0 {
		log.Fatal(problems)
	}
	if err := sc.Set("kafka.broker.broker.session.timeout.ms", timeout); err != nil {
		log.Fatal(err)
	}
	file, err := runner.Run(context.Background(), runner.Options{Scenarios: []*scenarios.Scenario{sc}})
	if err != nil {
		log.Fatal(err)
	}
	return file
}

func Example() {
	before, after := run("9000"), run("18000")

	r := after.Results[0]
	fmt.Println(r.System, "lost", r.Metrics["lost"], "of", r.Metrics["attempted"], "messages")

	format, err := report.Lookup("markdown")
	if err != nil {
		log.Fatal(err)
	}
	var text strings.Builder
	if err := format.Render(&text, after, report.Options{Lang: "en"}); err != nil {
		log.Fatal(err)
	}
	title, _, _ := strings.Cut(text.String(), "\n")
	fmt.Println(title)

	// Each figure may get 5 % worse. The last argument says that the scenario was changed on purpose.
	comparison := gate.Compare(before, after, gate.Budgets(result.Int(5), nil), true)
	fmt.Println("verdict:", comparison.Verdict)
	for _, row := range comparison.Rows {
		if row.Metric == "write_downtime" {
			fmt.Println(row.Metric+":", row.Class)
		}
	}

	// Output:
	// kafka lost 0 of 800 messages
	// ### ✅ leader-dies
	// verdict: regression
	// write_downtime: regression
}
