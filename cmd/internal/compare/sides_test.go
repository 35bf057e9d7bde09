package compare

import (
	"io/fs"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/cmd/internal/importer"
	"github.com/mqsim/mqsim/internal/base/outfile"
	"github.com/mqsim/mqsim/internal/testutil/filetree"
	"github.com/mqsim/mqsim/models"
)

type files = filetree.Files

// readAgainstHead reads both sides in the working directory.
func readAgainstHead(t *testing.T, paths ...string) (base, now *side, _ error) {
	t.Helper()
	ch, err := Read(t.Context(), Options{Rules: Rules{Files: &outfile.Plan{}}, Revision: "HEAD", Paths: paths})
	if err != nil {
		return nil, nil, err
	}
	return ch.base, ch.now, nil
}

// listRetentions returns the setting that the cases vary, for each cluster, with its file.
func listRetentions(clusters []*importer.Cluster) (all []string) {
	for _, c := range clusters {
		for _, v := range c.Settings[models.Broker] {
			if v.Name == "log.retention.ms" {
				all = append(all, v.At.File+" "+v.Value)
			}
		}
	}
	return all
}

const (
	someBroker  = "broker.id=0\nzookeeper.connect=z:2181\nlog.dirs=/data\nnum.partitions=1\nlog.retention.ms="
	someService = "services:\n  kafka:\n    image: apache/kafka:3.9.0\n"
	someChart   = `apiVersion: apps/v1
kind: StatefulSet
metadata: {name: kafka}
spec:
  template:
    spec:
      containers:
        - name: kafka
          image: apache/kafka:3.9.0
          env: [{name: KAFKA_LOG_RETENTION_MS, value: "{{ .Values.retention }}"}]
`
)

func TestReadFindsBothSides(t *testing.T) {
	for _, c := range []struct {
		name            string
		before, after   files
		staged          bool
		from, path      string
		wantBase, wants string
	}{
		{name: "a file of a parent directory", from: "deploy", path: "compose.yml",
			before:   files{"deploy/compose.yml": someService + "    env_file: ../kafka.env\n", "kafka.env": "KAFKA_LOG_RETENTION_MS=1\n"},
			after:    files{"kafka.env": "KAFKA_LOG_RETENTION_MS=2\n"},
			wantBase: "../kafka.env 1", wants: "../kafka.env 2"},
		{name: "extends", path: "a/compose.yml",
			before: files{"a/compose.yml": "services:\n  kafka:\n    extends: {file: ../b/base.yml, service: kafka}\n",
				"b/base.yml": someService + "    environment: {KAFKA_LOG_RETENTION_MS: 1}\n"},
			after:    files{"b/base.yml": someService + "    environment: {KAFKA_LOG_RETENTION_MS: 2}\n"},
			wantBase: "b/base.yml 1", wants: "b/base.yml 2"},
		{name: "a chart", path: "charts",
			before: files{"charts/k/Chart.yaml": "apiVersion: v2\nname: k\nversion: 1.0.0\n", "charts/k/values.yaml": "retention: 1\n",
				"charts/k/templates/kafka.yaml": someChart},
			after:    files{"charts/k/values.yaml": "retention: 2\n"},
			wantBase: "charts/k/values.yaml 1", wants: "charts/k/values.yaml 2"},
		{name: "links", path: "current/server.properties",
			before:   files{"current": "-> a", "a/server.properties": "-> ../one", "one": someBroker + "1", "b/server.properties": someBroker + "2"},
			after:    files{"current": "-> b"},
			wantBase: "current/server.properties 1", wants: "current/server.properties 2"},
		{name: "a loop of links", path: "server.properties",
			before: files{"server.properties": "-> server.properties/server.properties"}, after: files{"server.properties": someBroker + "2"},
			wants: "server.properties 2"},
		{name: "a file that archives leave out", path: ".",
			before:   files{".gitattributes": "* export-ignore\n", "server.properties": someBroker + "1"},
			wantBase: "server.properties 1", wants: "server.properties 1"},
		{name: "an ignored file", path: "compose.yml",
			before:   files{"compose.yml": someService + "    env_file: local.env\n", ".gitignore": "*.env\n"},
			after:    files{"local.env": "KAFKA_LOG_RETENTION_MS=2\n"},
			wantBase: "local.env 2", wants: "local.env 2"},
		{name: "an added file", path: ".", after: files{"new/server.properties": someBroker + "2"}, wants: "new/server.properties 2"},
		{name: "an added broker", path: "compose.yml",
			before: files{"compose.yml": "services: {web: {image: nginx}}\n"},
			after:  files{"compose.yml": someService + "    environment: {KAFKA_LOG_RETENTION_MS: 2}\n"}, wants: "compose.yml 2"},
		{name: "a removed directory", path: "old", before: files{"old/server.properties": someBroker + "1"}, after: files{"old": ""},
			wantBase: "old/server.properties 1"},
		{name: "a renamed directory", path: "new", staged: true,
			before: files{"old/server.properties": someBroker + "1"}, after: files{"old": "", "new/server.properties": someBroker + "2"},
			wantBase: "old/server.properties 1", wants: "new/server.properties 2"},
	} {
		t.Run(c.name, func(t *testing.T) {
			dir := filetree.NewRepository(t, c.before)
			c.after.Write(t, dir)
			if c.staged {
				filetree.Git(t, dir, "add", "-A")
			}
			t.Chdir(filepath.Join(dir, c.from))

			base, now, err := readAgainstHead(t, c.path)
			require.NoError(t, err)
			require.Equal(t, c.wantBase, strings.Join(listRetentions(base.clusters), ", "))
			require.Equal(t, c.wants, strings.Join(listRetentions(now.clusters), ", "))
			require.Empty(t, base.refused, "it would excuse a new cluster")
		})
	}
}

func TestReadFindsTheEarlierCommitOfASubmodule(t *testing.T) {
	module, dir := filetree.NewRepository(t, files{"server.properties": someBroker + "1"}), filetree.NewRepository(t, nil)
	filetree.Git(t, dir, "submodule", "-q", "add", module, "kafka")
	filetree.CommitAll(t, dir)
	files{"kafka/server.properties": someBroker + "2"}.Write(t, dir)
	filetree.CommitAll(t, filepath.Join(dir, "kafka"))
	t.Chdir(dir)

	base, _, err := readAgainstHead(t, ".")
	require.NoError(t, err)
	require.Equal(t, []string{"kafka/server.properties 1"}, listRetentions(base.clusters))
}

// Content that the clone lacks and cannot get is an error, and not a base that the change has repaired.
func TestReadFailsInAPartialClone(t *testing.T) {
	origin, dir := filetree.NewRepository(t, files{"server.properties": someBroker + "1"}), t.TempDir()
	filetree.Git(t, origin, "config", "uploadpack.allowFilter", "true")
	filetree.Git(t, dir, "clone", "-q", "--no-checkout", "--filter=blob:none", "file://"+origin, ".")
	filetree.Git(t, dir, "remote", "set-url", "origin", filepath.Join(dir, "nowhere")) // so that git cannot fetch it
	files{"server.properties": someBroker + "2"}.Write(t, dir)
	t.Chdir(dir)

	_, _, err := readAgainstHead(t, "server.properties")
	require.ErrorContains(t, err, "this clone lacks the content of server.properties")
}

// listState returns the time and size of everything below a directory.
func listState(t *testing.T, dir string) map[string][2]int64 {
	t.Helper()
	state := map[string][2]int64{}
	require.NoError(t, filepath.Walk(dir, func(name string, info fs.FileInfo, err error) error {
		if err == nil {
			state[name] = [2]int64{info.ModTime().UnixNano(), info.Size()}
		}
		return err
	}))
	return state
}

// Each program that git must not run leaves a file, and a refresh would rewrite the index. It runs only the filters of a checkout.
func TestReadChangesNothing(t *testing.T) {
	dir := filetree.NewRepository(t, files{"old.properties": someBroker + "1", "notes": "x", ".gitattributes": "* filter=mark diff=mark\n"})
	filetree.Git(t, dir, "mv", "old.properties", "new.properties")
	mark := "#!/bin/sh\ntouch " + filepath.Join(dir, "ran") + "\n"
	files{"notes": "x", "tmp/keep": "x", ".git/mark": mark, ".git/hooks/post-index-change": mark, ".git/hooks/post-checkout": mark}.Write(t, dir)
	for _, key := range []string{"core.fsmonitor", "filter.mark.clean", "diff.mark.textconv"} {
		filetree.Git(t, dir, "config", key, filepath.Join(dir, ".git/mark"))
	}
	t.Chdir(dir)
	t.Setenv("TMPDIR", filepath.Join(dir, "tmp"))
	before := listState(t, dir)

	base, _, err := readAgainstHead(t, "new.properties")
	require.NoError(t, err)
	require.Equal(t, []string{"old.properties 1"}, listRetentions(base.clusters))
	require.Equal(t, before, listState(t, dir))
}
