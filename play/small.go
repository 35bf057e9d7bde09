package play

import (
	"embed"
	"path"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/runner"
	"github.com/mqsim/mqsim/scenarios"
)

// The clusters in small are those of the front page, and those in free are drawn as bars. Links name both, so a file must
// keep its meaning: a different cluster needs a new name.
//
//go:embed free/*.yaml small/*.yaml
var clusterFiles embed.FS

// readClusters returns the scenarios in a folder of clusterFiles.
func readClusters(dir string) (list []scenarios.Entry) {
	files, _ := clusterFiles.ReadDir(dir) // embedded files are always readable
	for _, f := range files {
		data, _ := clusterFiles.ReadFile(path.Join(dir, f.Name()))
		list = append(list, scenarios.Entry{Name: strings.TrimSuffix(f.Name(), ".yaml"), File: f.Name(), Data: data})
	}
	return list
}

// isSmall reports whether a request is for a cluster of the front page.
func (e *Engine) isSmall(r *Request) bool {
	return slices.ContainsFunc(e.small, func(s scenarios.Entry) bool { return s.Name == r.Scenario })
}

// followAll selects every message of a small cluster. It shows every host, so that an idle one can be given a fault too.
func followAll(res *result.Result) []result.Selection {
	s := result.Selection{Count: runner.MaxFollowed, Requests: []string{result.RequestVote}, Omit: []string{result.MarkerCommitted, "seq"}}
	for _, h := range res.Picture.Hosts {
		s.Show = append(s.Show, h.Name)
	}
	return []result.Selection{s}
}
