package scenarios

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

const guessed = `
name: s
duration: 1s
assumed: [hardware, load, partitions]
hardware: cloud-ssd
cpu: {cores: 2}
workload: {producerRate: 100}
systems: {kafka: {version: "4.1"}}`

func TestStatingAPartLiftsItsAssumption(t *testing.T) {
	for set, want := range map[string]Assumed{
		"seed=2":                        {Hardware: true, Load: true, Partitions: true},
		"hardware=nvme":                 {Load: true, Partitions: true},
		"workload.producerRate=100":     {Hardware: true, Partitions: true},
		"workload.partitionsPerTopic=3": {Hardware: true, Load: true},
		"assumed=[load]":                {Load: true},
	} {
		s, problems := Load("s.yaml", []byte(guessed))
		require.Empty(t, problems)
		require.NoError(t, s.SetAll([]string{set}))
		assert.Equal(t, want, s.Assumed, set)
	}
	workload := &OpenMessaging{File: "w.yaml", Data: []byte(`{topics: 1, partitionsPerTopic: 4, messageSize: 100, producerRate: 50,
		producersPerTopic: 1, subscriptionsPerTopic: 1, consumerPerSubscription: 1}`)}
	s, problems := LoadSteady("s.yaml", []byte(guessed), nil, workload)
	require.Empty(t, problems)
	assert.Equal(t, Assumed{Hardware: true}, s.Assumed)
}

func TestWrittenHardwareIsNotAssumed(t *testing.T) {
	s, problems := Load("s.yaml", []byte(guessed))
	require.Empty(t, problems)
	digest := s.Digest("kafka")
	assert.False(t, s.AssumesHardware(s.Systems[0], "cpu.cores"))
	assert.True(t, s.AssumesHardware(s.Systems[0], "disk.bandwidth"))
	require.NoError(t, s.Set("assumed", "[]"))
	assert.False(t, s.AssumesHardware(s.Systems[0], "disk.bandwidth"))
	assert.Equal(t, digest, s.Digest("kafka"))
	assert.ErrorContains(t, s.Set("assumed", "[lod]"), "is not one of hardware, load, partitions")
}

func TestProducersAndConsumersAreAssumedApart(t *testing.T) {
	for set, want := range map[string][2]bool{
		"duration=2s": {true, true}, "workload.consumersPerTopic=24": {true, false}, "workload.producersPerTopic=24": {false, true},
	} {
		s, problems := Load("s.yaml", []byte("{name: s, duration: 1s, assumed: [load], workload: {producerRate: 1}, systems: {rabbitmq: {}}}"))
		require.Empty(t, problems)
		require.NoError(t, s.SetAll([]string{set}))
		producers, consumers := s.AssumesClients()
		assert.Equal(t, want, [2]bool{producers, consumers}, set)
	}
}
