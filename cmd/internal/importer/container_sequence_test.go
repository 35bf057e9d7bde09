package importer

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestOrderOfAStartScript(t *testing.T) {
	const sh, start = "#!/bin/sh\n", "\nrabbitmq-server"
	for script, want := range map[string]string{
		"#!/bin/sh\r" + start:                                  "Windows line ends",
		"true" + start:                                         "does not begin with #!",
		sh + start + " & rabbitmqctl halt; wait":               "no command of rabbitmqctl",
		sh + "tail -f /log" + start:                            "never returns",
		sh + "tail -f /log &" + start:                          "",
		sh + "until nc -z c 1; do sleep 1; done" + start:       "waits for c,",
		sh + "until nc -z b 1; do sleep 1; done" + start:       "",
		sh + "until [ -f /go ]; do sleep 1; done" + start:      "waits for this file",
		sh + "until rabbitmqctl status; do :; done" + start:    "needs the server",
		sh + "until rabbitmqctl status; do :; done &" + start:  "",
		sh + start + " & rabbitmqctl start_app; wait":          "nothing waits for the node",
		sh + start + " & sleep 9; rabbitmqctl start_app; wait": "",
		sh + start + " -detached" + start:                      "already running",
		sh + start + " -detached; rabbitmqctl stop" + start:    "",
		sh + start + " & rabbitmqctl stop_app; wait":           "no rabbitmqctl start_app follows",
	} {
		files := map[string][]byte{"e.sh": []byte(script), "compose.yaml": []byte(`services:
  a: {image: "rabbitmq:3.13", hostname: a, entrypoint: /e.sh, volumes: ["./e.sh:/e.sh", "./data:/var/lib/rabbitmq"]}
  b: {image: redis}`)}
		inv, err := Read(givenFiles(files, "", "compose.yaml"), inFolder(files))
		require.NoError(t, err)
		require.Contains(t, warningsOf(inv), want, script)
		require.Equal(t, want == "", warningsOf(inv) == "", script)
	}
}

func TestPrecedenceInDoubleBrackets(t *testing.T) {
	for test, want := range map[string]string{
		"! -f /a && 1 = 0": "no", "! 1 = 1 || 1 = 1": "yes", "1 = 0 && 1 = 1 || 1 = 1": "yes", "! (1 = 1 && 1 = 0)": "yes",
	} {
		got, _ := evaluated("if [[ " + test + " ]]; then echo yes; else echo no; fi > /out")
		require.Equal(t, want, got, test)
	}
}

func TestShellAgreesWithBash(t *testing.T) {
	for script, want := range map[string]string{
		`f() { local N=1; }; f; echo $N`: "3",
		`false; X=$?; echo $X $?`:        "1 0",
		`X=$(false); echo $?`:            "1",
		`for a in 1 2; do for b in 3 4; do echo $a$b; break 2; done; done`:    "13",
		`for a in 1 2; do for b in 3 4; do echo $a$b; continue 2; done; done`: "13\n23",
		`for a in 1 2; do break 5; done; echo $a`:                             "1",
		`echo 'a${B}$C' | grep '${B}' | sed 's/${B}$C$/b/'`:                   "ab",
		`set -- a b; echo $2`:                             "b",
		`printf -v Y %s 3; echo $Y`:                       "3",
		`if [ $UNSET = a ]; then echo a; else echo b; fi`: "b",
	} {
		got, _ := evaluated("(" + script + ") > /out")
		require.Equal(t, want, got, script)
	}
}

func TestEntrypointThatIsNotExecutable(t *testing.T) {
	files := map[string][]byte{"up.sh": []byte("#!/bin/sh\nrabbitmq-server\n"),
		"compose.yaml": []byte("services:\n  mq: {image: rabbitmq, entrypoint: /up.sh, volumes: [./up.sh:/up.sh]}\n")}
	opt := inFolder(files)
	_, notes := imported(t, givenFiles(files, "", "compose.yaml"), opt)
	require.NotContains(t, notes, "not executable")
	opt.Executable = func(name string) bool { return name != "up.sh" }
	_, notes = imported(t, givenFiles(files, "", "compose.yaml"), opt)
	require.Contains(t, notes, "not executable")
}

func TestWindowsLineEndsAreAFinding(t *testing.T) {
	files := map[string][]byte{"up.sh": []byte("#!/bin/sh\r\nrabbitmq-server\r\n"),
		"compose.yaml": []byte("services:\n  mq: {image: rabbitmq, entrypoint: /up.sh, volumes: [./up.sh:/up.sh]}\n")}
	inv, err := Read(givenFiles(files, "", "compose.yaml"), inFolder(files))
	require.NoError(t, err)
	require.Contains(t, summary(inv), "probably-broken"+" ")
}

func TestWindowsLineEndsStopOnlySomeScripts(t *testing.T) {
	for _, c := range []struct{ command, script, want string }{
		{"/up.sh", "#!/bin/sh\r\nrabbitmq-server", "facts=1"},
		{"sh /up.sh", "#!/bin/sh\r\nrabbitmq-server", "facts=0"},
		{"sh /up.sh", "if true; then\r\nrabbitmq-server\r\nfi\r\n", "facts=1"},
	} {
		files := map[string][]byte{"up.sh": []byte(c.script), "compose.yaml": []byte(
			"services:\n  mq: {image: 'rabbitmq:3.13', hostname: mq, volumes: ['./up.sh:/up.sh', './data:/var/lib/rabbitmq'], command: " + c.command + "}\n")}
		inv, err := Read(givenFiles(files, ".", "compose.yaml"), inFolder(files))
		require.NoError(t, err)
		require.Contains(t, warningsOf(inv), "Windows line ends")
		require.Contains(t, summary(inv), c.want, warningsOf(inv))
	}
}

func TestFollowedLogThatDoesNotExist(t *testing.T) {
	const tail = "tail -f /var/log/rabbitmq/*.log"
	for _, c := range []struct {
		tag, conf, script string
		stops             bool
	}{
		{"4.1", "", "rabbitmq-server & " + tail, true},
		{"3.8", "", "rabbitmq-server & " + tail, false},
		{"4.1", "log.file = mq.log", "rabbitmq-server & " + tail, false},
		{"4.1", "", "rabbitmq-server; " + tail, false},
		{"4.1", "", "rabbitmq-server & " + tail + " /dev/null", false},
		{"4.1", "", "rabbitmq-server > /var/log/rabbitmq/out.log & " + tail, false},
	} {
		files := map[string][]byte{"up.sh": []byte(c.script), "mq.conf": []byte("heartbeat = 30\n" + c.conf), "compose.yaml": []byte(
			"services:\n  mq: {image: 'rabbitmq:" + c.tag + "', command: sh /up.sh, volumes: [./up.sh:/up.sh, ./mq.conf:/etc/rabbitmq/rabbitmq.conf]}\n")}
		inv, err := Read(givenFiles(files, "", "compose.yaml"), inFolder(files))
		require.NoError(t, err)
		require.Equal(t, c.stops, strings.Contains(warningsOf(inv), "logs only to the console"), c)
	}
}

func TestScriptsThatAreNotExecutable(t *testing.T) {
	const mounted = "image: rabbitmq, volumes: [./up.sh:/up.sh], command: "
	for service, fails := range map[string]bool{
		mounted + "bash -c /up.sh":                      true,
		mounted + "bash /up.sh":                         false,
		mounted + "bash -c 'chmod +x /up.sh && /up.sh'": false,
		"build: {dockerfile: copied}":                   true,
		"build: {dockerfile: changed}":                  false,
	} {
		const copied = "FROM rabbitmq\nCOPY up.sh /up.sh\nCMD [\"/up.sh\"]\n"
		files := map[string][]byte{"up.sh": []byte("#!/bin/sh\nrabbitmq-server\n"), "compose.yaml": []byte("services:\n  mq: {" + service + "}\n"),
			"copied": []byte(copied), "changed": []byte(copied + "RUN chmod +x /up.sh\n")}
		opt := inFolder(files)
		opt.Executable = func(string) bool { return false }
		_, notes := imported(t, givenFiles(files, "", "compose.yaml"), opt)
		require.Equal(t, fails, strings.Contains(notes, "not executable"), service)
	}
}
