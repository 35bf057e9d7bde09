package inputs

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/cmd/internal/importer"
	"github.com/mqsim/mqsim/models"
)

const mounting = "services:\n  k: {image: 'bitnami/kafka:3.6', volumes: ['./conf/server.properties:/bitnami/kafka/config/server.properties']}"

// A reading is reused exactly if nothing that it looked at differs.
func TestMemoReadsOnlyWhatDiffers(t *testing.T) {
	files := []importer.File{{Name: "compose.yaml", Data: []byte(mounting)}}
	for name, c := range map[string]struct {
		tree     []string
		isReused bool
		minISR   string
	}{
		"the same":          {[]string{"conf/server.properties", properties, "docs/a/notes.rst", "1"}, true, "2"},
		"an unrelated file": {[]string{"conf/server.properties", properties, "docs/a/notes.rst", "2"}, true, "2"},
		"a mounted file":    {[]string{"conf/server.properties", properties + "\nmin.insync.replicas=1", "docs/a/notes.rst", "1"}, false, "1"},
		"a new neighbour":   {[]string{"conf/server.properties", properties, "docs/a/notes.rst", "1", "topics.sh", ""}, false, "2"},
	} {
		var memo Memo
		_, err := memo.Read(files, optionsFor("conf/server.properties", properties, "docs/a/notes.rst", "1"))
		require.NoError(t, err, name)
		first := memo.readings["compose.yaml"]

		inv, err := memo.Read(files, optionsFor(c.tree...))
		require.NoError(t, err, name)
		require.Equal(t, c.isReused, first == memo.readings["compose.yaml"], name)
		require.Equal(t, c.minISR, inv.Clusters[0].Setting(models.Broker, "min.insync.replicas").Value, name)
	}
}

// The second search must neither lose what the first one noted while it read, nor see what it added afterwards.
func TestMemoGivesEachSearchTheSameResult(t *testing.T) {
	opt := optionsFor("compose.yaml", mounting, "conf/server.properties", properties, "other/server.properties", properties, "tuning.yaml", "minInsyncReplicas: 1")
	var memo Memo
	first, _ := FindAll([]string{"."}, nil, opt, &memo)
	second, _ := FindAll([]string{"."}, nil, opt, &memo)

	require.Len(t, second[0].Clusters, 2)
	for i, c := range second[0].Clusters {
		require.NotSame(t, first[0].Clusters[i], c)
		require.Equal(t, first[0].Clusters[i].Title, c.Title)
		require.Equal(t, first[0].Clusters[i].Reading.Unread, c.Reading.Unread)
	}
}
