package importer

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestScriptChangesDirectory(t *testing.T) {
	const run, rest = "; docker run -v ", "/rabbitmq.conf:/etc/rabbitmq/rabbitmq.conf rabbitmq:3.12"
	for _, script := range []string{
		"cd a" + run + "$PWD" + rest,
		"cd b; cd ../a" + run + "$(pwd)" + rest,
		`cd "$(dirname $0)/a"` + run + "." + rest,
		"top=$PWD; cd b" + run + "$top/a" + rest,
		"cd a; pushd ../b; popd; cd /tmp; cd -" + run + "." + rest,
		"cd c; echo heartbeat=11 >rabbitmq.conf; cd ../d; echo heartbeat=22 >rabbitmq.conf" + run + "$PWD/../c" + rest,
		"cd a; docker compose up",
	} {
		scenario, notes := importedFrom(t, "run.sh", "#!/bin/sh\n"+script, "a/rabbitmq.conf", "heartbeat=11", "b/rabbitmq.conf", "heartbeat=22",
			"a/compose.yaml", "services: {mq: {image: rabbitmq, volumes: ['.:/etc/rabbitmq']}}")
		require.Contains(t, scenario, "heartbeat: 11", script)
		require.NotContains(t, notes, "not found", script)
	}
}
