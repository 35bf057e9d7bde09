package runner

import (
	"bytes"
	"slices"
	"testing"

	"github.com/santhosh-tekuri/jsonschema/v6"
	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/result"
)

// Real results fit the schema of package result: with losses, with outages, as summaries and as baselines.
func TestResultsFitTheSchema(t *testing.T) {
	schema, err := jsonschema.NewCompiler().Compile("../result/result.schema.json")
	require.NoError(t, err)
	f := libraryRun(t, "primary-crash")
	require.True(t, slices.ContainsFunc(f.Results, func(r *result.Result) bool { return len(r.Harms) > 0 && len(r.Outages) > 0 }))

	for _, view := range []*result.File{f, f.Summarize(), f.Baseline()} {
		data, err := view.Bytes()
		require.NoError(t, err)
		doc, err := jsonschema.UnmarshalJSON(bytes.NewReader(data))
		require.NoError(t, err)
		require.NoError(t, schema.Validate(doc))
	}
	require.Error(t, schema.Validate(map[string]any{"schema": "something else"}))
}
