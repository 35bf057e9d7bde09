package conformance

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"reflect"
	"strings"
	"testing"
	"testing/synctest"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"github.com/twmb/franz-go/pkg/kmsg"

	"github.com/mqsim/mqsim/models/kafka/profile"
	gateway "github.com/mqsim/mqsim/serve/gateway/kafka"
)

// These tests give responses to the parser of Kafka's Java client. Unlike kmsg, it rejects a tagged field or a null that
// the version does not allow.

// Two releases of kafka-clients are needed, because 4.0 removed old versions of requests (KIP-896).
const (
	client3 = "3.9.1"
	client4 = "4.4.0"
)

// apiVersion is a kind of request in one version.
type apiVersion struct{ key, version int16 }

func (a apiVersion) String() string { return fmt.Sprintf("%s v%d", kmsg.NameForKey(a.key), a.version) }

// kafkaResponse is an encoded response.
type kafkaResponse struct {
	apiVersion
	situation string
	data      []byte // the header and the body
}

// TestJavaParser covers every version that a cluster advertises twice: with the responses of its brokers, and with
// synthetic responses that have every field of kmsg, including those that no handler sets yet.
func TestJavaParser(t *testing.T) {
	releases := profile.Table().Versions
	newest := releases[len(releases)-1].Name
	for _, c := range []struct{ release, coordination, client string }{
		{"3.9", "zookeeper", client3}, {"3.9", "kraft", client3}, {newest, "kraft", client4},
	} {
		t.Run(c.release+"-"+c.coordination, func(t *testing.T) {
			var responses []kafkaResponse
			synctest.Test(t, func(t *testing.T) {
				s := newSurvey(t, "kafka.version="+c.release, "kafka.coordination="+c.coordination)
				s.run()
				s.checkCoverage()
				responses = s.responses
				for _, a := range s.served {
					responses = append(responses, synthetic(a)...)
				}
				t.Logf("%d versions, %d responses of brokers, %d synthetic", len(s.served), len(s.responses), len(responses)-len(s.responses))
			})
			checkWithJava(t, c.client, responses)
		})
	}
}

func TestJavaParserIsStrict(t *testing.T) {
	unknown := kmsg.FetchResponseTopic{}
	unknown.UnknownTags.Set(99, []byte{1})
	fetch := func(r kmsg.FetchResponse, trailing ...byte) kafkaResponse {
		r.Version = 12
		return kafkaResponse{apiVersion: apiVersion{r.Key(), r.Version}, data: append(r.AppendTo(make([]byte, 5)), trailing...)}
	}
	var wanted []string
	var responses []kafkaResponse
	for want, r := range map[string]kafkaResponse{
		"^ok$":                              fetch(kmsg.FetchResponse{}),
		"Tag 0 is not valid for version 12": fetch(kmsg.FetchResponse{Brokers: []kmsg.FetchResponseBroker{{}}}),
		"unknown tag":                       fetch(kmsg.FetchResponse{Topics: []kmsg.FetchResponseTopic{unknown}}),
		"1 trailing bytes":                  fetch(kmsg.FetchResponse{}, 0),
		"serialized as null":                {apiVersion: apiVersion{kmsg.Fetch.Int16(), 12}, data: make([]byte, 17)},
		"lacks the version":                 {apiVersion: apiVersion{kmsg.Fetch.Int16(), 99}, data: make([]byte, 17)},
	} {
		wanted, responses = append(wanted, want), append(responses, r)
	}
	for i, verdict := range javaVerdicts(t, client4, responses) {
		assert.Regexp(t, wanted[i], verdict)
	}
}

// maxDepth exceeds the nesting of every message.
const maxDepth = 8

// synthetic returns responses from the gateway's encoder. For each depth there is one in which all fields down to that
// depth are set and all below it are null or empty, so every field appears both ways.
func synthetic(a apiVersion) (out []kafkaResponse) {
	for depth := range maxDepth {
		r := kmsg.ResponseForKey(a.key)
		filler{text: "x", number: 7}.fill(reflect.ValueOf(r).Elem(), depth)
		out = append(out, kafkaResponse{a, "synthetic", gateway.Encode(r, a.version, 1)[4:]})
	}
	return out
}

// filler sets the fields of any message. Each list gets one element.
type filler struct {
	text   string
	number int64          // also sets booleans, unless it is 0
	fields map[string]any // exceptions, by the name of the field
}

// fill sets v, down to the given number of nested structs.
func (f filler) fill(v reflect.Value, depth int) {
	switch v.Kind() {
	case reflect.Struct:
		if depth > 0 {
			f.fillFields(v, depth-1)
		}
	case reflect.Pointer:
		v.Set(reflect.New(v.Type().Elem()))
		f.fill(v.Elem(), depth)
	case reflect.Slice:
		v.Set(reflect.MakeSlice(v.Type(), 1, 1))
		f.fill(v.Index(0), depth)
	case reflect.Array:
		f.fill(v.Index(0), depth)
	case reflect.String:
		v.SetString(f.text)
	case reflect.Bool:
		v.SetBool(f.number != 0)
	default:
		v.Set(reflect.ValueOf(f.number).Convert(v.Type()))
	}
}

func (f filler) fillFields(v reflect.Value, depth int) {
	for field, value := range v.Fields() {
		if exception, ok := f.fields[field.Name]; ok {
			value.Set(reflect.ValueOf(exception).Convert(field.Type))
		} else if field.IsExported() {
			f.fill(value, depth)
		}
	}
}

// checkWithJava fails the test for each kind of response that a release of the Java client rejects.
func checkWithJava(t *testing.T, client string, responses []kafkaResponse) {
	reported := map[string]bool{}
	for i, verdict := range javaVerdicts(t, client, responses) {
		r := responses[i]
		if problem := fmt.Sprintf("%s (%s): %s", r.apiVersion, r.situation, verdict); verdict != "ok" && !reported[problem] {
			reported[problem] = true
			t.Errorf("%s\n%x", problem, r.data)
		}
	}
}

// javaVerdicts returns "ok" or the parser's error for each response. Maven downloads the client.
func javaVerdicts(t *testing.T, client string, responses []kafkaResponse) []string {
	if _, err := exec.LookPath("mvn"); err != nil {
		require.NotEqual(t, "true", os.Getenv("CI"), "CI needs Maven: %v", err)
		t.Skip("no Maven")
	}
	dir := t.TempDir()
	require.NoError(t, os.CopyFS(dir, os.DirFS("testdata/java")))
	var lines []byte
	for _, r := range responses {
		lines = fmt.Appendf(lines, "%d %d %x\n", r.key, r.version, r.data)
	}
	require.NoError(t, os.WriteFile(filepath.Join(dir, "responses"), lines, 0o644))
	out, err := exec.CommandContext(t.Context(), "mvn", "-q", "-B", "-f", dir, "-Dkafka.version="+client, "exec:exec",
		"-Dexec.executable=java", "-Dexec.args=-XX:TieredStopAtLevel=1 -cp %classpath StrictParser.java").CombinedOutput()
	require.NoError(t, err, "%s", out)
	text, err := os.ReadFile(filepath.Join(dir, "verdicts"))
	require.NoError(t, err)
	verdicts := strings.FieldsFunc(string(text), func(r rune) bool { return r == '\n' || r == '\r' })
	require.Len(t, verdicts, len(responses))
	return verdicts
}
