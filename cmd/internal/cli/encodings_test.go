package cli

import (
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"unicode/utf8"

	"github.com/stretchr/testify/require"
	"golang.org/x/text/encoding/unicode"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/study/learnstate"
	"github.com/mqsim/mqsim/internal/testutil/repo"
	"github.com/mqsim/mqsim/scenarios"
	"github.com/mqsim/mqsim/serve"
	"github.com/mqsim/mqsim/serve/gateway/rabbitmq"
)

const (
	inGBK    = "\xc8\xfd\xb8\xf6\xb8\xb1\xb1\xbe" // 三个副本
	inLatin1 = "gr\xf6\xdfer"                     // größer
	// 重新啟動 and 达靠 in GBK, in which UTF-8 finds a control character and a noncharacter, and a line break.
	byChance = "\xd6\xd8\xd0\xc2\x86\xa2\x84\xd3 \xb4\xef\xbf\xbf \xc2\x85 x"
)

// fileKind is a kind of file that users bring.
type fileKind struct {
	name, text string                    // a comment in the text has the word COMMENT
	read       func(t *testing.T) string // reads the file of that name
	want       string                    // matches what a good file gives
	edits      []fileEdit
}

// fileEdit is a mistake, with a pattern for what it gives. One that is not UTF-8 cannot be saved in UTF-16.
type fileEdit struct{ old, new, want string }

const savedScenario = "# COMMENT\nname: s # COMMENT\ntitle: 主节点 down\nduration: 1s\nworkload: {producerRate: 5}\nsystems: {rabbitmq: {nodes: 1}}\n"

func printedBy(line string) func(*testing.T) string {
	return func(*testing.T) string {
		_, printed := runInProcess(line)
		return printed
	}
}

func kindsOfFiles(t *testing.T) []fileKind {
	stored := func(name string) string {
		data, err := os.ReadFile(repo.Path("cmd/internal/stored/testdata/c788c5f9/" + name))
		require.NoError(t, err)
		return string(data)
	}
	const refused, warned = `: invalid UTF-8; save`, `: .*invalid UTF-8, so names`
	const definitions = "{\"queues\": [\n  {\"name\": \"订单\", \"vhost\": \"/\", \"durable\": true, \"arguments\": {\"x-queue-type\": \"quorum\"}}\n]}\n"
	const compose = "# COMMENT\nservices:\n  mq: # COMMENT\n    image: rabbitmq:3.13\n    hostname: mq\n"
	baseline := stored("baseline.json")
	compareAccepting := func(t *testing.T) string {
		files{"base.json": baseline}.Write(t, ".")
		return printedBy("compare base.json base.json --accept accepted.txt")(t)
	}
	return []fileKind{
		{"s.yaml", savedScenario, printedBy("run s.yaml --other-seeds 0 --advice=off -f json"), `主节点 down(?s:.*)"trace_hash"`, []fileEdit{
			{"duration", "duratio", `s.yaml:4:1: duratio: unknown key`},
			{"workload", "\tworkload", `s.yaml:5:1: invalid YAML: indent with spaces`},
			{"down", inGBK, `s.yaml:3:12` + refused},
		}},
		{"workload.yaml", "# COMMENT\nname: w\ntopics: 1\npartitionsPerTopic: 1\nmessageSize: 100\nproducerRate: 7\nproducersPerTopic: 1\n" +
			"subscriptionsPerTopic: 1\nconsumerPerSubscription: 1\n", readWorkload, `\w{64}`, []fileEdit{
			{"topics: 1", "topics: x", `workload.yaml:3:9: topics`},
			{"name: w", "name: " + inLatin1, `workload.yaml:2:9` + refused},
		}},
		{"broker.conf", "# COMMENT\nbrokerName=a\nbrokerRole=ASYNC_MASTER\nflushDiskType=SYNC_FLUSH\n", printedBy("import broker.conf"), `SYNC_FLUSH`, []fileEdit{
			{"=SYNC_FLUSH", "=SOON", `broker.conf:4:1: flushDiskType`},
			{"Name=a", "Name=" + inGBK, `broker.conf:2:12` + warned},
		}},
		{"advanced.config", "%% COMMENT\n[{rabbit, [{cluster_partition_handling, autoheal}]}]. % COMMENT\n", printedBy("import advanced.config"), `autoheal`, nil},
		{"compose.yaml", compose, printedBy("import compose.yaml"), `"3.13"`, []fileEdit{
			{"    hostname", "\thostname", `compose.yaml:5:1: invalid YAML: indent with spaces`},
			{"hostname: mq", "hostname: " + inGBK, `compose.yaml:5:15` + warned},
		}},
		{"main.tf", "/* a\n   COMMENT */\nresource \"aws_msk_cluster\" \"k\" { // COMMENT\n  cluster_name = \"k\"\n  kafka_version = \"3.6.0\"\n" +
			"  number_of_broker_nodes = 6\n}\n", printedBy("import main.tf"), `brokers: 6`, []fileEdit{
			{`name = "k"`, `name = "` + inGBK + `"`, `main.tf:4:19` + warned},
		}},
		{"start.sh", "#!/bin/sh\n# COMMENT\ndocker run -d --name mq rabbitmq:3.13 # COMMENT\n", printedBy("import start.sh"), `"3.13"`, nil},
		{"definitions.json", definitions, printedBy("import definitions.json"), `quorum`, []fileEdit{
			{"true", "yes", `definitions.json:2:43: not JSON`},
			{"订单", inGBK, `definitions.json:2:13` + warned},
		}},
		{"served.json", definitions, readServedDefinitions, `订单`, []fileEdit{
			{"true", "yes", `served.json:2:43: invalid character`},
			{"订单", inGBK, `served.json:2:13` + refused},
		}},
		{"result.json", baseline, printedBy("report result.json -f csv"), `kafka-acks1`, []fileEdit{
			{`"seed": 7`, `"seed": x`, `result.json:16:12: invalid character`},
			{`"system": "kafka"`, `"system": "` + inGBK + `"`, `result.json:14:15` + refused},
		}},
		{"audit.json", stored("audit.json"), printedBy("compare audit.json audit.json"), `^OK`, []fileEdit{
			{`"server.properties"`, `"` + inGBK + `"`, `audit.json:7:16` + refused},
		}},
		{"capacity.json", stored("capacity.json"), printedBy("compare capacity.json capacity.json"), `^OK`, []fileEdit{
			{`"cluster"`, `"` + inGBK + `"`, `capacity.json:5:16` + refused},
		}},
		{"sweep.jsonl", stored("sweep.jsonl"), printedBy("merge sweep.jsonl"), `kafka +4 `, []fileEdit{
			{`"system":"kafka"`, `"system":"` + inGBK + `"`, `1 line .*cannot be read|damaged`},
		}},
		{"accepted.txt", "# COMMENT\n订单 kafka.producer.acks=1 # COMMENT\n", compareAccepting, `^OK`, []fileEdit{
			{"订单 kafka.producer.acks=1", "  oops", `accepted.txt:2:3: expected`},
			{"acks=1", "acks=" + inGBK, `accepted.txt:2:24` + refused},
		}},
		{"mqsim/learn.json", stored("learn.json"), readLearnState, `^2027-01-05$`, nil},
		{"ready.json", stored("ready.json"), readReadyFile, `^http://127.0.0.1:46309$`, nil},
	}
}

func readWorkload(t *testing.T) string {
	data, err := os.ReadFile("workload.yaml")
	require.NoError(t, err)
	loader := steadyLoader{engine: realEngine{}, workload: &scenarios.OpenMessaging{File: "workload.yaml", Data: data}}
	s, problems := loader.Load("s.yaml", []byte(savedScenario), nil, nil)
	if len(problems) > 0 {
		return problems.Error()
	}
	return s.Digest("rabbitmq")
}

func readServedDefinitions(t *testing.T) string {
	data, err := os.ReadFile("served.json")
	require.NoError(t, err)
	d, err := rabbitmq.ReadDefinitions("served.json", data)
	if err != nil {
		return err.Error()
	}
	return d.Queues[0].Name
}

func readLearnState(t *testing.T) string {
	dir, err := filepath.Abs(".")
	require.NoError(t, err)
	state, _ := learnstate.Open(func(string) string { return dir }, func(problem i18n.Text) { t.Error(problem) }).Update()
	return state.Missed["M11"]
}

func readReadyFile(t *testing.T) string {
	ready, err := serve.ReadReady("ready.json")
	require.NoError(t, err)
	return ready.Control
}

// waysToSave returns a text as editors and shells save it, by the name of the way.
func waysToSave(t *testing.T, text string) map[string]string {
	windows := strings.ReplaceAll(text, "\n", "\r\n")
	ways := map[string]string{"CRLF": windows, "UTF-8 with a mark": "\ufeff" + windows}
	if strings.Contains(text, "COMMENT") {
		ways["a comment in GBK"] = strings.ReplaceAll(windows, "COMMENT", inGBK)
		ways["a comment in Latin-1"] = strings.ReplaceAll(text, "COMMENT", inLatin1)
		ways["a comment that is partly UTF-8"] = strings.ReplaceAll(text, "COMMENT", byChance)
		ways["a mark, and a comment in GBK"] = "\ufeff" + ways["a comment in GBK"]
	}
	if !utf8.ValidString(text) {
		return ways
	}
	for name, order := range map[string]unicode.Endianness{"UTF-16LE": unicode.LittleEndian, "UTF-16BE": unicode.BigEndian} {
		encoded, err := unicode.UTF16(order, unicode.UseBOM).NewEncoder().String(windows)
		require.NoError(t, err)
		ways[name] = encoded
	}
	return ways
}

// unreadableByBroker is the one warning that depends on how a file was saved.
var unreadableByBroker = regexp.MustCompile(`warning: broker.conf:.* the file is saved as UTF-16.*\n`)

// However a file was saved, it says the same, and its mistakes are at the same line and column.
func TestEveryKindOfFileAsPeopleSaveIt(t *testing.T) {
	for _, kind := range kindsOfFiles(t) {
		t.Run(kind.name, func(t *testing.T) {
			t.Chdir(t.TempDir())
			read := func(text string) string {
				files{kind.name: text}.Write(t, ".")
				return unreadableByBroker.ReplaceAllString(kind.read(t), "")
			}

			want := read(kind.text)
			require.Regexp(t, kind.want, want)
			for way, saved := range waysToSave(t, kind.text) {
				require.Equal(t, want, read(saved), way)
			}
			for _, edit := range kind.edits {
				require.Contains(t, kind.text, edit.old)
				for way, saved := range waysToSave(t, strings.Replace(kind.text, edit.old, edit.new, 1)) {
					require.Regexp(t, edit.want, read(saved), way)
				}
			}
		})
	}
}
