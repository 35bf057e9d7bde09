package source

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestCountValues(t *testing.T) {
	for text, want := range map[string]int{
		"":                                0,
		"a=1\n\nb=x,y\n":                  4,
		`{"a": [1, 2], "b": {}}`:          5,
		"{\n  \"a\": 1,\n  \"b\": 2\n}\n": 4,
		"- - - a\n- b --c":                4,
		"a: 1\u2028b: 2":                  2,
	} {
		got, _ := countValues(text, 100)
		require.Equal(t, want, got, text)
	}
}

func TestDataLimitCoversAllTexts(t *testing.T) {
	var n Notes
	half := strings.Repeat("a\n", Data.most/2)
	require.True(t, n.AdmitsData(half, Place{"a", 1, 1}))
	require.True(t, n.AdmitsData(half, Place{"a", 1, 1}), "a text counts once")
	require.True(t, n.AdmitsData(half, Place{"b", 1, 1}))
	require.False(t, n.AdmitsData("  名", Place{"c", 7, 3}))
	require.ErrorContains(t, n.Problems, "c:7:5: the files have more than 1,000,000 values")
}

func TestAliasesHaveALimitOfTheirOwn(t *testing.T) {
	var n Notes
	docs := n.ReadYAML("["+strings.Repeat("0,", MaxAliased)+"0]", Place{"a", 1, 1})
	require.Empty(t, n.Problems)
	require.Len(t, docs[0].List, MaxAliased+1)
}
