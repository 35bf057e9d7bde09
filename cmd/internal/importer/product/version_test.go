package product

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/cmd/internal/importer/source"
)

func TestTagThatIsNoLongerUpdated(t *testing.T) {
	for tag, want := range map[string]string{"broker": "4.7.0", "broker-4.5.1": "4.5.1", "latest": "4.8.0"} {
		require.Equal(t, want, ImageVersion("rocketmq", &source.Tree{Text: "foxiswho/rocketmq:" + tag}).Number)
	}
}
