package syllabus_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/internal/study"
	"github.com/mqsim/mqsim/internal/study/syllabus"
)

func TestEveryCardHasOneSubject(t *testing.T) {
	var listed []string
	for _, ids := range syllabus.Questions {
		listed = append(listed, ids...)
	}
	require.ElementsMatch(t, study.IDs(), listed)
}
