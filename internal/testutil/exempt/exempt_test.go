package exempt

import (
	"math"
	"testing"

	"github.com/stretchr/testify/assert"
)

var table = Table{"outage": Within(12, 20, "the session expires")}

func TestCheck(t *testing.T) {
	for name, c := range map[string]struct {
		figure   Figure
		accepted bool
	}{
		"passes":              {Figure{Name: "lost", Passes: true}, true},
		"not listed":          {Figure{Name: "lost", Values: []float64{0}}, false},
		"within the bounds":   {Figure{Name: "outage", Values: []float64{12, 20}}, true},
		"below":               {Figure{Name: "outage", Values: []float64{15, 11}}, false},
		"above":               {Figure{Name: "outage", Values: []float64{21, 15}}, false},
		"not a number":        {Figure{Name: "outage", Values: []float64{15, math.NaN()}}, false},
		"no value":            {Figure{Name: "outage"}, false},
		"unnecessary":         {Figure{Name: "outage", Values: []float64{15}, Passes: true}, false},
		"a sample passes":     {Figure{Name: "outage", Values: []float64{15}, Passes: true, Sampled: true}, true},
		"a sample is bounded": {Figure{Name: "outage", Values: []float64{15, 21}, Passes: true, Sampled: true}, false},
	} {
		err := table.Check(c.figure)
		assert.Equal(t, c.accepted, err == nil, "%s: %v", name, err)
	}
}

func TestValidate(t *testing.T) {
	assert.NoError(t, table.Validate([]string{"lost", "outage"}))
	assert.Error(t, table.Validate([]string{"lost"}))
	assert.Error(t, Table{"lost": {Max: 1}}.Validate([]string{"lost"}))
}
