package capacity

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestTheAssumedLoadYieldsToWhatIsStated(t *testing.T) {
	const (
		head     = "name: s\nduration: 1s\nassumed: [load, partitions]\nsystems: {kafka: {version: '4.1'}}\n"
		unnamed  = head + "workload: {producerRate: 100}"
		examples = head + `streams:
  - {name: a, partitions: 2, standsFor: 30, producers: [{rate: 100}], consumers: [{count: 1}]}
  - {name: b, partitions: 10, producers: [{rate: 100}], consumers: [{count: 1}]}
  - {name: c, standsFor: 0, producers: [{rate: 100}], consumers: [{count: 1}]}`
	)
	for _, c := range []struct {
		text                  string
		sets                  []string
		partitions, producers []int
	}{
		{unnamed, nil, []int{12}, []int{12}},
		{unnamed, []string{"workload.partitionsPerTopic=1"}, []int{1}, []int{12}},
		{unnamed, []string{"workload.producersPerTopic=2"}, []int{12}, []int{2}},
		{unnamed, []string{"workload.producerRate=100"}, []int{1}, []int{1}},
		{unnamed, []string{"assumed=[]"}, []int{1}, []int{1}},
		{examples, nil, []int{30, 10, 1}, []int{9, 3, 0}},
		{examples, []string{"streams[0].partitions=10"}, []int{10, 10, 1}, []int{6, 6, 0}},
		{examples, []string{"streams[0].standsFor=19990"}, []int{9995, 5, 1}, []int{12, 1, 0}},
		{examples, []string{"streams[0].standsFor=0", "streams[1].standsFor=0"}, []int{2, 10, 1}, []int{2, 10, 1}},
		{examples, []string{"assumed=[partitions]"}, []int{2, 10, 1}, []int{1, 1, 1}},
	} {
		sc := load(t, c.text)
		require.NoError(t, sc.SetAll(c.sets))
		written := sc.Canonical("kafka")
		given := cluster{}.of(sc, sc.Systems[0])

		for _, measured := range []*cluster{given, given.withSetting("broker.num.io.threads", "4").cluster} {
			var partitions, producers []int
			for _, s := range measured.sys.Streams {
				count := 0
				for _, g := range s.Producers {
					count += g.Count
				}
				partitions, producers = append(partitions, s.Partitions), append(producers, count)
			}
			assert.Equal(t, c.partitions, partitions, c.sets)
			assert.Equal(t, c.producers, producers, c.sets)
		}
		assert.Equal(t, written, sc.Canonical("kafka"), "the scenario itself stays light")
	}
}
