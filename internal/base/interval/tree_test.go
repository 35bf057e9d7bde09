package interval

import (
	"testing"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"
)

func TestTreeFindsWhatASearchFinds(t *testing.T) {
	type item struct {
		ID       int
		From, To int64
	}
	rapid.Check(t, func(t *rapid.T) {
		moment := rapid.Int64Range(-5, 40)
		items := make([]item, rapid.IntRange(0, 40).Draw(t, "items"))
		for i := range items {
			items[i] = item{i, moment.Draw(t, "begin"), moment.Draw(t, "end")}
		}
		from, to := moment.Draw(t, "from"), moment.Draw(t, "to")
		want := []item{}
		for i := range items {
			if items[i].From <= to && items[i].To >= from {
				want = append(want, items[i])
			}
		}
		tree := NewTree(items, func(i item) (int64, int64) { return i.From, i.To })
		require.Equal(t, want, tree.Touching(from, to))
	})
}
