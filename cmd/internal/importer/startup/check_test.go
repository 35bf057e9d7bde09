package startup

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/cmd/internal/importer/deployment"
	"github.com/mqsim/mqsim/cmd/internal/importer/source"
	"github.com/mqsim/mqsim/cmd/internal/importer/work"
)

func TestFixesAPI(t *testing.T) {
	const old = "apps/v1beta1"
	require.True(t, fixesAPI("apiVersion: "+old, old))
	require.False(t, fixesAPI(`apiVersion: {{ include "api" . }}`, old))
	require.False(t, fixesAPI("{{ if .Capabilities.APIVersions.Has $old }}\napiVersion: "+old, old))
}

func TestNoFaultRestsOnAnUnknownPart(t *testing.T) {
	r := &Runner{Env: work.NewEnv(work.Options{}, source.Access{})}
	r.broken(&deployment.Machine{Model: "kafka"}, source.Item{Name: "listeners", Value: "a" + source.UnknownValue}, stops, "it is wrong")
	require.Empty(t, r.Out.Faults)
	require.Len(t, r.Log.Warnings, 1)
}

func TestEachCheckIsDescribedOnce(t *testing.T) {
	seen := map[string]bool{}
	for _, c := range All {
		require.Regexp(t, `^[a-z]+(-[a-z]+)*$`, c.ID)
		require.False(t, seen[c.ID], c.ID)
		seen[c.ID] = true
		require.Regexp(t, `\.$`, string(c.Doc), c.ID)
		require.NotEmpty(t, c.Source, c.ID)
		require.NotNil(t, c.Run, c.ID)
	}
}
