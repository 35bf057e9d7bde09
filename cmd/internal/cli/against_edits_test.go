package cli

import (
	"os"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/internal/testutil/filetree"
	"github.com/mqsim/mqsim/internal/testutil/testflag"
)

// This file has the changes that no simulation shows. Package compare tests how they are found.

func TestAnUnsimulatedSettingIsNamedAtItsLine(t *testing.T) {
	start := files{"server.properties": "broker.id=0\nzookeeper.connect=z:2181\nlog.dirs=/data\nssl.key.password=first-secret\n"}
	t.Chdir(filetree.NewRepository(t, start))
	start.Replacing("first-secret\n", "second-secret\nmax.connections=5\n").Write(t, ".")

	code, out := runInAction("compare -q --nodes 3 --against HEAD .")
	require.Equal(t, codeOK, code, out)
	require.Regexp(t, `::warning file=server.properties,line=5,.*max.connections \(not set\) -> 5`, out)
	require.Regexp(t, `::warning file=server.properties,line=4,.*ssl.key.password`, out)
	require.NotContains(t, out, "-secret")
	require.Contains(t, requireGate(t, "HEAD . --nodes 3 -f json", codeOK, `"reason": "not-simulated"`), "max.connections")
}

func TestABaseThatAnOverlayHides(t *testing.T) {
	testflag.Long(t)
	start := files{
		"base/kustomization.yaml": "resources: [mq.yaml]\n",
		"base/mq.yaml":            "apiVersion: rabbitmq.com/v1beta1\nkind: RabbitmqCluster\nmetadata: {name: bus}\nspec:\n  replicas: 3\n",
		"laptop/kustomization.yaml": "resources: [../base]\npatches:\n  - target: {kind: RabbitmqCluster}\n" +
			`    patch: '[{"op": "replace", "path": "/spec/replicas", "value": 1}]'` + "\n",
	}
	t.Chdir(filetree.NewRepository(t, start))
	start.Replacing("replicas: 3", "replicas: 2").Write(t, ".")
	requireGate(t, "HEAD .", codeOK, `\? .*spec.replicas .*base/mq.yaml:5`)

	start.Write(t, ".")
	require.NoError(t, os.RemoveAll("laptop"))
	verdict := requireGate(t, "HEAD .", codeFail, `the cluster has gone(.*\n)+.*\./laptop/kustomization.yaml rabbitmq removed`)
	require.NotContains(t, verdict, "1 -> 3")
	acceptPrinted(t, verdict)
	requireGate(t, "HEAD .", codeOK, "accepted")
}

func TestAVariableOfAnUnreadCommand(t *testing.T) {
	start := files{"compose.yml": withVolume + "    environment: {QUEUE_TYPE: quorum}\n" +
		`    command: sh -c "render-config $$QUEUE_TYPE > /etc/rabbitmq/rabbitmq.conf; rabbitmq-server"` + "\n"}
	t.Chdir(filetree.NewRepository(t, start))
	start.Replacing("quorum", "classic").Write(t, ".")

	acceptPrinted(t, requireGate(t, "HEAD .", codeFail, `^INCOMPLETE: .*\n.*compose.yml:8.*QUEUE_TYPE has changed, and render-config uses it`))
	requireGate(t, "HEAD .", codeOK, "accepted")
	start.Replacing("quorum", "stream").Write(t, ".")
	requireGate(t, "HEAD .", codeFail, "^INCOMPLETE")
}

func TestARemovedUnreadKeyIsNamed(t *testing.T) {
	start := files{"compose.yml": withVolume + "    environment:\n      TZ: UTC\n      RABBITMQ_MAGIC: one\n"}
	t.Chdir(filetree.NewRepository(t, start))
	start.Replacing("      RABBITMQ_MAGIC: one\n", "").Write(t, ".")

	_, out := runInProcess("compare -q --against HEAD .")
	require.Regexp(t, `\? .*RABBITMQ_MAGIC`, out)
}
