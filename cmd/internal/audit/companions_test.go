package audit

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/cmd/internal/importer"
	"github.com/mqsim/mqsim/internal/auditrecord"
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/testutil/testflag"
)

func TestAPlanForMoreBrokersHasItsCompanions(t *testing.T) {
	testflag.Long(t)
	const service = `compose.yml
services:
  zk: {image: 'zookeeper:3.8', volumes: ['./z:/data', './l:/datalog']}
  k:
    image: confluentinc/cp-kafka:7.5.0
    volumes: ['./k:/var/lib/kafka/data']
    environment:
      KAFKA_ZOOKEEPER_CONNECT: zk:2181
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://k:9092
`
	// With the default of 3, another finding advises to lower it.
	for _, offsets := range []string{"", "      KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: 1\n"} {
		findings := audited(t, only(read(t, importer.Options{}, service+offsets), "disk-lost"), maxFixes).Findings
		i := slices.IndexFunc(findings, func(f auditrecord.Finding) bool { return f.ID == "servers" })
		require.GreaterOrEqual(t, i, 0, findings)

		require.Contains(t, findings[i].Plan.Goal.En, "3 ZooKeeper servers")
		require.Regexp(t, `KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR\W+3`, i18n.Join(findings[i].Change, ", ").En)
	}
}
