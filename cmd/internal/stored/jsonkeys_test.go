package stored_test

import (
	"fmt"
	"os"
	"reflect"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"gopkg.in/yaml.v3"

	"github.com/mqsim/mqsim/cmd/internal/verify"
	"github.com/mqsim/mqsim/gate"
	"github.com/mqsim/mqsim/internal/testutil/repo"
	"github.com/mqsim/mqsim/internal/testutil/testflag"
	"github.com/mqsim/mqsim/models/workload/jepsen"
	"github.com/mqsim/mqsim/result"
)

// jsonFormats has a field for each format that jsonkeys.yaml describes.
type jsonFormats struct {
	Result  result.File     `json:"result"`
	Compare gate.Comparison `json:"compare"`
	Verify  verify.Report   `json:"verify"`
	History jepsen.Line     `json:"history"`
}

// describeJSONKeys returns the page of jsonkeys.yaml and the keys that it guarantees. A word in a description is no such key.
func describeJSONKeys(t *testing.T) (page string, guaranteed []string) {
	var file struct {
		Intro    string
		Further  []string
		Sections []struct {
			Heading, Text, At string
			Keys              []map[string]string
		}
	}
	data, err := os.ReadFile(repo.Path("cmd/internal/stored/jsonkeys.yaml"))
	require.NoError(t, err)
	require.NoError(t, yaml.Unmarshal(data, &file))

	var b strings.Builder
	b.WriteString(file.Intro)
	for _, section := range file.Sections {
		fmt.Fprintf(&b, "\n%s\n\n%s\n\n| key | type | meaning |\n|:---|:---|:---|\n", section.Heading, section.Text)
		for _, row := range section.Keys {
			for keys, meaning := range row {
				var types []string
				for key := range strings.SplitSeq(keys, ", ") {
					path := strings.Split(section.At+"."+key, ".")
					guaranteed = append(guaranteed, path[1:]...)
					types = append(types, jsonTypeAt(t, path))
				}
				fmt.Fprintf(&b, "| `%s` | %s | %s |\n", strings.ReplaceAll(keys, ", ", "`, `"), strings.Join(slices.Compact(types), ", "), meaning)
			}
		}
	}

	b.WriteString("\n## Further keys\n\nThese keys stay too. A key stays in any format that has it, if all keys that lead to it are on this page.\n\n")
	for keys := range slices.Chunk(file.Further, 8) {
		b.WriteString("`" + strings.Join(keys, "` `") + "`\n")
	}
	return b.String(), append(guaranteed, file.Further...)
}

// jsonTypeAt returns the type of the value to which some keys lead, and fails if one of them no longer exists.
func jsonTypeAt(t *testing.T, path []string) string {
	at := reflect.TypeFor[jsonFormats]()
	for _, key := range path {
		for at.Kind() != reflect.Struct {
			at = at.Elem()
		}
		fields := reflect.VisibleFields(at)
		i := slices.IndexFunc(fields, func(f reflect.StructField) bool { return strings.HasPrefix(f.Tag.Get("json")+",", key+",") })
		require.NotEqual(t, -1, i, "%s is guaranteed, but %s lacks the key %s", strings.Join(path, "."), at, key)
		at = fields[i].Type
	}

	if at.Kind() == reflect.Pointer {
		at = at.Elem()
	}
	if at.ConvertibleTo(reflect.TypeFor[result.Text]()) {
		return "text"
	}
	name, isNamed := map[reflect.Kind]string{
		reflect.Struct: "object", reflect.Map: "object", reflect.Slice: "list", reflect.Array: "list",
		reflect.String: "string", reflect.Bool: "boolean", reflect.Interface: "any",
	}[at.Kind()]
	if !isNamed {
		return "number"
	}
	return name
}

func TestPageOfJSONKeys(t *testing.T) {
	page, _ := describeJSONKeys(t)
	path := repo.Path("docs/reference/json.md")
	if testflag.Update() {
		require.NoError(t, os.WriteFile(path, []byte(page), 0o644))
	}
	shown, err := os.ReadFile(path)
	require.NoError(t, err)
	require.Equal(t, page, string(shown), "go test ./cmd/internal/stored -run TestPageOfJSONKeys -update")
}
