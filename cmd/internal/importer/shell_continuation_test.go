package importer

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestBlankAfterBackslash(t *testing.T) {
	inv, err := Read([]File{{"up.sh", []byte("docker run -h mq \\ \n -v mq:/var/lib/rabbitmq \\\t \n rabbitmq:3.13\n")}}, Options{})
	require.NoError(t, err)
	require.Contains(t, warningsOf(inv), "up.sh:1:18: a blank follows the backslash")
	require.NotContains(t, warningsOf(inv), "no volume")

	got, trace := evaluated("# a \\ \necho 'b \\ \nc' > /out")
	require.Equal(t, "b \\ \nc", got)
	require.Empty(t, trace.Problems)
}
