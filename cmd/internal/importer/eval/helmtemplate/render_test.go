package helmtemplate

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/cmd/internal/importer/source"
)

func TestEndlessTemplatesEnd(t *testing.T) {
	for _, text := range []string{
		`{{ $d := dict }}{{ toYaml (set $d "a" $d) }}`,
		`{{ $d := dict }}{{ range 300 }}{{ $_ := mergeOverwrite $d (dict "a" $d) }}{{ end }}`,
		`{{ $s := "aa" }}{{ range until 60 }}{{ $s = print $s $s }}{{ end }}`,
		`{{ $s := "aa" }}{{ range until 60 }}{{ if $s = print $s $s }}{{ end }}{{ end }}`,
		`{{ range 100 }}{{ range 100000000 }}{{ end }}{{ end }}`,
		`{{ define "a" }}{{ template "a" }}{{ template "a" }}{{ end }}{{ template "a" }}`,
	} {
		_, err := New("chart", nil, &source.Budget{}, nil).tpl(text, nil)
		require.ErrorIs(t, err, errTooLarge, text)
	}
}

// A line that an action writes does not pull the following ones to a later line of the template that begins like it.
func TestSourceLines(t *testing.T) {
	source := "claim:\n  {{ toYaml .claim }}\nimage: {{ .image }}\nenv: []\nresources:\n"
	require.Equal(t, []int{1, 1, 3, 4, 5}, sourceLines("claim:\n  resources:\nimage: mq\nenv: []\nresources:", source))
}
