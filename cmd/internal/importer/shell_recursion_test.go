package importer

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestScriptThatCallsItself(t *testing.T) {
	for script, endless := range map[string]bool{
		"/start.sh again": true,
		`if [ -z "$1" ]; then exec /start.sh again; fi`: false,
		`if [ -z "$DONE" ]; then DONE=1 /start.sh; fi`:  false,
		`if ! nc -z db 1; then exec /start.sh; fi`:      false,
		`nc -z db 1 || exec /start.sh`:                  false,
	} {
		files := map[string][]byte{"s.sh": []byte(script + "\nrabbitmq-server\n"),
			"compose.yaml": []byte("services: {a: {image: rabbitmq, entrypoint: /start.sh, volumes: ['./s.sh:/start.sh']}}")}
		inv, err := Read(givenFiles(files, ".", "compose.yaml"), inFolder(files))
		require.NoError(t, err)
		require.Equal(t, endless, strings.Contains(warningsOf(inv), "calls itself"), script)
		require.NotContains(t, warningsOf(inv), "deeply nested")
	}
}

func TestEndlessScriptLeavesNoServerInTheForeground(t *testing.T) {
	_, notes := importedFrom(t, "compose.yaml", "services: {mq: {image: rabbitmq, entrypoint: /up.sh, volumes: ['./up.sh:/up.sh']}}",
		"up.sh", "#!/bin/sh\n/up.sh rabbitmq-server -detached\nrabbitmqctl join_cluster rabbit@a\nrabbitmq-server\n")
	require.Contains(t, notes, "calls itself")
	require.NotContains(t, notes, "foreground")
}
