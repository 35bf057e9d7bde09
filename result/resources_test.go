package result_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/result"
)

func TestLimit(t *testing.T) {
	disk := func(busy, demand int64) result.Resource {
		return result.Resource{Kind: result.Disk, Utilization: result.Int(busy), Demand: demand, Capacity: 100}
	}
	link := func(busy int64) result.Resource {
		return result.Resource{Kind: result.NetworkIn, Utilization: result.Int(busy)}
	}
	thread := result.Resource{Kind: result.Thread, Utilization: result.Int(100)}
	for _, c := range []struct {
		name              string
		other, want       result.Resource
		saturated, cached bool
	}{
		{"group commits keep a disk busy", disk(100, 10), link(30), false, false},
		{"a busy disk mostly transfers", link(75), disk(100, 70), true, false},
		{"a thread waits for its disk", thread, disk(98, 98), true, false},
		{"a thread alone", link(70), thread, true, false},
		{"the page cache hides the disk", link(100), disk(0, 400), true, true},
	} {
		all := result.Resources{c.other, c.want}
		limit, saturated := all.Limit()
		_, cached := all.PageCacheOnly()
		require.Equal(t, []any{c.want, c.saturated, c.cached}, []any{limit, saturated, cached}, c.name)
	}
}
