package reasons

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/mqsim/mqsim/internal/checker"
	"github.com/mqsim/mqsim/result"
)

func TestBudgetComesFromTheIncidentsOfItsScope(t *testing.T) {
	incident := func(client, partition, host string, from, to int64) result.Incident {
		why := result.Reason{Blocker: "server-down", Host: host, From: result.Int(from), To: result.Int(to)}
		return result.Incident{
			Side: result.WriteSide, From: why.From, To: why.To, Clients: []string{client}, Partitions: []string{partition}, Reasons: []result.Reason{why},
		}
	}
	incidents := []result.Incident{incident("a to b", "t-0", "n1", 8, 16), incident("a to b", "t-1", "n2", 14, 20), incident("full", "t-0", "n3", 10, 15)}
	path := []result.Part{{From: result.Int(10), To: result.Int(20), Host: "path"}}

	for name, c := range map[string]struct {
		scope checker.Ending
		path  []result.Part
		want  []string
	}{
		"a whole topic":          {checker.Ending{Client: "a to b"}, path, []string{"10..14 n1", "14..20 n2"}},
		"one partition":          {checker.Ending{Client: "a to b", Partition: "t-0"}, path, []string{"10..16 n1", "16..20 path"}},
		"a client named full":    {checker.Ending{Client: "full"}, nil, []string{"10..15 n3", "15..20 "}},
		"no incident of its own": {checker.Ending{Client: "other"}, path, []string{"10..20 path"}},
		"idle consumers":         {checker.Ending{Read: true, Client: "g", Partition: "t-1"}, nil, []string{"10..14 ", "14..20 n2"}},
	} {
		r := &result.Result{Incidents: incidents, Outages: []result.Outage{{From: result.Int(10), To: result.Int(20)}}}
		Budgets(r, []checker.Ending{c.scope}, [][]result.Part{c.path})

		var got []string
		for _, p := range r.Outages[0].Budget {
			got = append(got, fmt.Sprintf("%s..%s %s", p.From, p.To, p.Host))
			assert.Equal(t, p.Host == "", p.Kind == result.PartUnexplained, name)
		}
		assert.Equal(t, c.want, got, name)
	}
}
