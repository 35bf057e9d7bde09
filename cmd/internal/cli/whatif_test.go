package cli

import (
	"regexp"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/internal/testutil/testflag"
)

// With acks=1, a message is lost only if the kill falls between its acknowledgement and its replication.
const killedLeader = `name: whatif
duration: 30s
workload: {producerRate: 200}
network: {latency: 5ms}
systems:
  kafka: {version: "4.4", brokers: 3, topic: {replication.factor: 3}, producer: {acks: all}}
faults:
  - {at: 5s..10s, duration: 15s, action: kill, selector: primary}
expect:
  all: [problems == 0]
`

func TestWhatIfHasTheVerdictOfRun(t *testing.T) {
	testflag.Long(t)
	t.Chdir(t.TempDir())
	files{"s.yaml": killedLeader}.Write(t, ".")

	out := requireExit(t, codeFail, "run s.yaml -q --what-if kafka.producer.acks=1")
	assert.Regexp(t, `ranges over 10 seeds before after write availability .* lost 0 0.\d+ worse`, out)
	assert.Regexp(t, `write downtime( \S+ s){2} read downtime( \S+ s){2} lost`, out, "the session timeout decides it, so it is neither better nor worse")

	failure := regexp.MustCompile(`fails with \d of 10 seeds`).FindString(out)
	require.NotEmpty(t, failure)
	assert.Contains(t, requireExit(t, codeFail, "run s.yaml -q --set kafka.producer.acks=1"), failure)
}

func TestWhatIfRunsBothSidesOnAChangedSeed(t *testing.T) {
	t.Chdir(t.TempDir())
	files{"s.yaml": calmScenario}.Write(t, ".")

	out := requireExit(t, codeOK, "run s.yaml -q --what-if seed=50 --what-if kafka.producer.linger.ms=9 --other-seeds 1 -f json")
	assert.Regexp(t, `"seed": 50,.*"seed": 51,`, out)
}
