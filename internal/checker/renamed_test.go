package checker

import (
	"testing"

	"github.com/mqsim/mqsim/result"
	"github.com/stretchr/testify/assert"
)

func TestChecksOfEarlierReleasesAreMigrated(t *testing.T) {
	for _, c := range [][2]string{
		{"failover in 12s..23s", "write_outage in 12s..23s"},
		{"failover of fault(failover) < 5s", "write_outage of fault(failover) < 5s"},
		{"write_served>=99%", "write_availability>=99%"},
		{"deliveries_stopped <= 2 * kafka-3.9.deliveries_stopped", "reads_stopped <= 2 * kafka-3.9.reads_stopped"},
		{"write_unavailable>failover", "write_downtime>write_outage"},
		{"p99 < kafka.failover", "p99 < kafka.write_outage"},
		{"read_lagging == 0s", "e2e_max <= 2s"},
		{"read_lagging of group(g) > 0s", "e2e_max of group(g) > 2s"},
		{"read_degraded < 10s", "e2e_max < 10s"},
		{"write_degraded in 0s..5s", "max <= 5s"},
		{"writes_resumed == 1", "writes_stopped < 1000h"},
		{"writes_resumed in 1..1", "writes_stopped < 1000h"},
		{"deliveries_resumed == 0", "reads_stopped > 0s"},
	} {
		migrated, replaced := Migrate(c[0], result.Int(2))
		assert.Equal(t, c[1], migrated)
		assert.NotEmpty(t, replaced, c[0])
		_, err := ParseExpectation(migrated)
		assert.NoError(t, err)
	}
}

func TestNamesOfFaultsAndSystemsAreNotMigrated(t *testing.T) {
	for _, check := range []string{"lost of fault(failover) == 0", "p99 < failover.p99", "acked of failover > 0", "write_outage < 1s", "", "<"} {
		migrated, replaced := Migrate(check, one)
		assert.Equal(t, check, migrated)
		assert.Empty(t, replaced)
	}
}
