package helm

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/cmd/internal/importer/source"
)

func TestConditionsAndTagsAreBooleansOfHelm(t *testing.T) {
	parse := func(text string) *source.Tree {
		return (&source.Notes{}).ReadYAML(text, source.Place{File: "values.yaml", Line: 1, Col: 1})[0]
	}
	for values, want := range map[string]bool{
		"install: no": false, "install: 'no'": true, "tags: {kafka: off}": false, "{install: yes, tags: {kafka: false}}": true, "other: 1": true,
	} {
		on, _ := isEnabled(parse("{condition: install, tags: [kafka]}"), parse(values))
		require.Equal(t, want, on, values)
	}
}
