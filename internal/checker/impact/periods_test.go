package impact

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestPeriodsWithoutOthers(t *testing.T) {
	own := Periods{{10, 20}, {30, 40}}
	for name, c := range map[string]struct{ others, want Periods }{
		"none":                    {nil, own},
		"they only touch":         {Periods{{0, 10}, {20, 30}, {40, 50}}, own},
		"within one":              {Periods{{12, 15}}, Periods{{10, 12}, {15, 20}, {30, 40}}},
		"across the gap":          {Periods{{15, 35}}, Periods{{10, 15}, {35, 40}}},
		"exactly one":             {Periods{{10, 20}}, Periods{{30, 40}}},
		"all":                     {Periods{{0, 50}}, nil},
		"unsorted, and they nest": {Periods{{16, 18}, {11, 15}, {12, 13}}, Periods{{10, 11}, {15, 16}, {18, 20}, {30, 40}}},
	} {
		assert.Equal(t, c.want, own.Without(c.others), name)
	}
	assert.Equal(t, Periods{{10, 20}, {30, 40}}, own, "the receiver is unchanged")
}
