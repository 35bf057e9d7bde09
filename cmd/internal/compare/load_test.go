package compare

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestBothSidesOfADeploymentGetTheSameLoad(t *testing.T) {
	topics := func(partitions map[string]int) map[string]*topic {
		all := map[string]*topic{}
		for name, n := range partitions {
			all[name] = &topic{Partitions: n}
		}
		return all
	}
	before, after := topics(map[string]int{"b": 60, "c": 3, "d": 4, "gone": 9}), topics(map[string]int{"a": 1, "b": 2, "c": 3, "d": 4})

	for _, c := range []struct {
		own, other map[string]*topic
		want       []int
	}{{before, after, []int{60, 7, 9}}, {after, before, []int{2, 7, 1}}} {
		streams, weights := mergeTopics(c.own, c.other)
		require.Equal(t, []int{60, 7, 0}, weights)
		for i, s := range streams {
			require.Equal(t, c.want[i], s.Partitions)
		}
	}
}
