package nearby

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/cmd/internal/importer/deployment"
	"github.com/mqsim/mqsim/cmd/internal/importer/source"
)

func TestVersionInTheNameOfAFolder(t *testing.T) {
	for folder, want := range map[string]string{"4.5.2": "4.5.2", "rocketmq-4.9.4": "4.9.4", "1.0.0": "", "app-4.5.2": ""} {
		require.Equal(t, want, folderVersion(&deployment.Machine{Model: "rocketmq", At: source.Place{File: folder + "/conf/broker.conf"}}).Number, folder)
	}
}
