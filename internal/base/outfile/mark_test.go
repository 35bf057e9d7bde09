package outfile

import (
	"encoding/csv"
	"encoding/json"
	"maps"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// put writes a file as a command does, and returns what it holds then.
func put(t *testing.T, path string, kind Kind, text string) string {
	t.Helper()
	f, err := (&Plan{}).File("-o", path, kind)
	require.NoError(t, err)
	require.NoError(t, f.Put([]byte(text)))
	return read(t, path)
}

// marked has a sample of each format with a checksum, and its file, in which SUM stands for the digits.
var marked = map[Kind]struct{ printed, written string }{
	"table":            {"lost 1\n", "lost 1\n\nmqsim checksum SUM\n"},
	"bench":            {"BenchmarkA 1 2 B/s\n", "BenchmarkA 1 2 B/s\n# mqsim checksum SUM\n"},
	"trace":            {"1\tn1\tnode-up\n", "1\tn1\tnode-up\n# mqsim checksum SUM\n"},
	"markdown":         {"| a |\n", "| a |\n\n<!-- mqsim checksum SUM -->\n"},
	"html":             {"<html></html>\n", "<html></html>\n\n<!-- mqsim checksum SUM -->\n"},
	"junit":            {"<testsuites/>\n", "<testsuites/>\n\n<!-- mqsim checksum SUM -->\n"},
	"ndjson":           {`{"t":1}` + "\n" + `{"m":{"a":1}}` + "\n", `{"t":1}` + "\n" + `{"m":{"a":1},"mqsim_checksum":"SUM"}` + "\n"},
	"history":          {`{"f":"}"}` + "\n", `{"f":"}","mqsim_checksum":"SUM"}` + "\n"},
	"benchmark-action": {"[\n  {\n    \"value\": 1\n  }\n]\n", "[\n  {\n    \"value\": 1,\"mqsim_checksum\":\"SUM\"\n  }\n]\n"},
	"openmessaging":    {`{"topics":1}`, `{"topics":1,"mqsim_checksum":"SUM"}`},
	"ready file":       {`{"pid":1}`, `{"pid":1,"mqsim_checksum":"SUM"}`},
	"sarif":            {`{"runs":[{}]}`, `{"runs":[{}],"properties":{"mqsim_checksum":"SUM"}}`},
	"jepsen":           {"{:process 0}\n", "{:process 0, :mqsim-checksum \"SUM\"}\n"},
	"csv":              {"a,b\n1,\"x\ny\"\n2,\n", "a,b,mqsim_checksum\n1,\"x\ny\",\n2,,crc32:SUM\n"},
}

func TestChecksumNoticesEveryEdit(t *testing.T) {
	require.ElementsMatch(t, slices.Collect(maps.Keys(checksums)), slices.Collect(maps.Keys(marked)))
	dir := t.TempDir()
	for kind, sample := range marked {
		path := filepath.Join(dir, string(kind))
		text := put(t, path, kind, sample.printed)
		require.Equal(t, sample.written, regexp.MustCompile(`[0-9a-f]{8}`).ReplaceAllString(text, "SUM"))
		for other := range marked {
			require.Equal(t, other == kind, other.isMarked(path), "%s as %s", kind, other)
		}

		edits := []string{text + "My conclusion: buy more disks.\n", "Notes\n" + text, text + text, text + sample.printed, sample.printed}
		for i := range strings.TrimSuffix(text, "\n") {
			edits = append(edits, text[:i]+"?"+text[i+1:], text[:i]+text[i+1:])
		}
		for _, edited := range edits {
			require.False(t, kind.isMarked(write(t, path, edited)), "%s: %q", kind, edited)
		}
	}
}

func TestConvertedLineEndsAreNoEdit(t *testing.T) {
	dir := t.TempDir()
	for kind, sample := range marked {
		path := filepath.Join(dir, string(kind))
		text := put(t, path, kind, strings.Repeat("\n", tailSize)+sample.printed)
		windows := strings.ReplaceAll(text, "\n", "\r\n")
		for _, converted := range []string{windows, windows + "\r\n", text + "\n", strings.TrimSuffix(text, "\n"), strings.TrimSuffix(windows, "\r\n")} {
			require.True(t, kind.isMarked(write(t, path, converted)), "%s: %q", kind, converted)
		}
	}
}

func TestLongReportsStayValid(t *testing.T) {
	t.Chdir(t.TempDir())
	long := strings.Repeat("x", 1000*tailSize)
	for range 2 {
		var entries []map[string]string
		require.NoError(t, json.Unmarshal([]byte(put(t, "json", "benchmark-action", `[{"name": "`+long+`"}]`)), &entries))
		require.Equal(t, long, entries[0]["name"])

		rows, err := csv.NewReader(strings.NewReader(put(t, "csv", "csv", "name\n"+long+"\n"))).ReadAll()
		require.NoError(t, err)
		require.Equal(t, long, rows[1][0])
	}
}

// A job's action posts no comment for an empty file, and an empty list has no object for the checksum.
func TestEmptyReportsGetNoChecksum(t *testing.T) {
	t.Chdir(t.TempDir())
	for kind, text := range map[Kind]string{"markdown": "", "history": "", "benchmark-action": "[]\n", "openmessaging": "[\n]\n"} {
		for range 2 {
			require.Equal(t, text, put(t, string(kind), kind, text))
		}
	}
}

func TestSchemaAndHeaderAreMarks(t *testing.T) {
	const result, sweep = `{"results": [], "schema": "mqsim.result/v1"}` + "\n", `{"schema":"mqsim.sweep/v1"}` + "\n[{}]\n"
	path := filepath.Join(t.TempDir(), "file")
	for _, c := range []struct {
		kind   Kind
		text   string
		marked bool
	}{
		{"mqsim.result/v1", result, true},
		{"mqsim.audit/v1", result, false},
		{"mqsim.result/v1", result + "my notes\n", false},
		{"mqsim.result/v1", result + result, false},
		{"mqsim.result/v1", `{"title": "mqsim.result/v1"}`, false},
		{Baseline, result, true},
		{SweepResults, sweep, true},
		{SweepResults, sweep + "my notes\n", false},
		{JSONSchema, `{"title": "mqsim scenario"}`, true},
		{JSONSchema, `{"title": "my scenario"}`, false},
		{Recording, "mqsim recording 1\n\x00\x01", true},
		{Recording, "mqsim recording 1 of March\n", false},
	} {
		require.Equal(t, c.marked, c.kind.isMarked(write(t, path, c.text)), "%s: %q", c.kind, c.text)
	}
}
