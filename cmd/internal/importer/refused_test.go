package importer

import (
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/cmd/internal/importer/source"
)

func TestARefusedFileIsUnreadAndMakesFaultsProbable(t *testing.T) {
	compose := []File{{"compose.yaml", []byte(`services:
  kafka:
    image: confluentinc/cp-kafka:7.6.0
    environment: {KAFKA_BROKER_ID: "${ID:-x}", KAFKA_ZOOKEEPER_CONNECT: "${ZK:-}"}`)}}
	inv, err := Read(compose, inFolder(nil))
	require.NoError(t, err)
	require.Contains(t, summary(inv), "broken ")

	inv, err = Read(compose, Options{Open: func(name string) ([]byte, error) {
		if name == ".env" {
			return nil, source.ErrOutsideRoot
		}
		return inFolder(nil).Open(name)
	}})
	require.NoError(t, err)
	require.NotContains(t, summary(inv), "broken ")
	require.Contains(t, inv.Clusters[0].Reading.Unread[0].Why.En, ".env leads outside the project")
}

// Everything around each deployment is refused. Only paths with a name from its files may be reported.
func TestSearchesReportNoRefusals(t *testing.T) {
	archive, files := deployments(t)
	for _, f := range archive.Files {
		folder, isWant := strings.CutSuffix(f.Name, "/want")
		if !isWant || folder == "remote-root" || folder == "galaxy-role" { // a folder above can be the chart or the role that they name
			continue
		}
		own, text := map[string][]byte{}, ""
		for name, data := range files {
			if name, ok := strings.CutPrefix(name, folder+"/"); ok {
				own[name], text = data, text+string(data)
			}
		}
		names, _, _ := strings.Cut(string(f.Data), "\n")
		r := newReader(Options{Open: refusingParents(inFolder(own).Open), List: refusingParents(inFolder(own).List)})
		r.readFiles(givenFiles(own, ".", names))
		for name := range r.Files.Refusals {
			name = filepath.ToSlash(name)
			for _, implied := range []string{"/tasks/main.yml", "/tasks/main.yaml", "/Chart.yaml"} {
				name = strings.TrimSuffix(name, implied)
			}
			if !strings.Contains(text, filepath.Base(name)) {
				t.Errorf("%s: no file names %s", folder, name)
			}
		}
	}
}

func refusingParents[T any](access func(string) ([]T, error)) func(string) ([]T, error) {
	return func(name string) ([]T, error) {
		if strings.HasPrefix(name, "..") {
			return nil, source.ErrOutsideRoot
		}
		return access(name)
	}
}
