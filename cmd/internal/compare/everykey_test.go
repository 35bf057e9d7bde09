package compare

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"golang.org/x/tools/txtar"

	"github.com/mqsim/mqsim/cmd/internal/audit"
	"github.com/mqsim/mqsim/cmd/internal/compare/git"
	"github.com/mqsim/mqsim/cmd/internal/importer"
	"github.com/mqsim/mqsim/gate"
	"github.com/mqsim/mqsim/internal/auditrecord"
	"github.com/mqsim/mqsim/internal/testutil/filetree"
	"github.com/mqsim/mqsim/internal/testutil/testflag"
)

// This file changes, removes, adds and reorders each key of the importer's test deployments in turn. It finds the keys by a pattern of its own,
// so that a fault of package edits cannot hide one.

// testDeployment has the files of a deployment, and the names of those that are passed.
type testDeployment struct {
	files map[string]string
	given []string
}

// mutation is one key with another value.
type mutation struct {
	*testDeployment
	file, key, text string
	line            int
}

func readTestDeployments(t *testing.T) (list []*testDeployment) {
	names, err := filepath.Glob("../importer/testdata/deployments/*.txtar")
	require.NoError(t, err)
	for _, name := range names {
		folders := map[string]map[string]string{}
		archive, err := txtar.ParseFile(name)
		require.NoError(t, err)
		for _, f := range archive.Files {
			top, _, _ := strings.Cut(f.Name, "/")
			if folders[top] == nil {
				folders[top] = map[string]string{}
			}
			if path.Base(f.Name) != "want" {
				folders[top][f.Name] = string(f.Data)
				continue
			}

			d := &testDeployment{files: folders[top]}
			given, _, _ := strings.Cut(string(f.Data), "\n")
			for _, file := range strings.Fields(given) {
				d.given = append(d.given, path.Join(path.Dir(f.Name), file))
			}
			list = append(list, d)
		}
	}
	return list
}

// keyWithValue matches a key and the first word of a literal value, in any syntax.
var keyWithValue = regexp.MustCompile(`([A-Za-z][\w./-]*)"?(?:: +| *= *)["'\[]*([\w./][\w./:@-]*)`)

var trailingNumber = regexp.MustCompile(`^(.*?)(\d+)(\D*)$`)

func (d *testDeployment) listMutations(files []string) (list []mutation) {
	for _, file := range files {
		text := d.files[file]
		for _, m := range keyWithValue.FindAllStringSubmatchIndex(text, -1) {
			value := text[m[4]:m[5]]
			other := value + "x"
			if parts := trailingNumber.FindStringSubmatch(value); parts != nil {
				n, _ := strconv.Atoi(parts[2])
				other = parts[1] + strconv.Itoa(n+2) + parts[3]
			} else if value == "true" || value == "false" {
				other = strconv.FormatBool(value == "false")
			}

			isComment := strings.HasPrefix(strings.TrimSpace(text[strings.LastIndexByte(text[:m[2]], '\n')+1:]), "#")
			if !isComment {
				list = append(list, mutation{d, file, text[m[2]:m[3]], text[:m[4]] + other + text[m[5]:], strings.Count(text[:m[4]], "\n") + 1})
			}
		}
	}
	return list
}

// readSide reads a deployment from memory. It returns nil if that has errors, and the files that were opened.
func readSide(tree *git.Tree, files map[string]string, given []string) (_ *side, opened []string) {
	s := &side{tree: tree}
	s.reading.Open = func(name string) ([]byte, error) {
		text, exists := files[filepath.ToSlash(name)]
		if !exists {
			return nil, os.ErrNotExist
		}
		opened = append(opened, filepath.ToSlash(name))
		return []byte(text), nil
	}
	s.reading.List = func(folder string) (names []string, _ error) {
		for name := range files {
			if below, isBelow := strings.CutPrefix(name, strings.TrimPrefix(filepath.ToSlash(folder)+"/", "./")); isBelow {
				names = append(names, strings.SplitAfter(below, "/")[0])
			}
		}
		slices.Sort(names)
		return slices.Compact(names), nil
	}

	var list []importer.File
	for _, name := range given {
		data, _ := s.reading.Open(name)
		list = append(list, importer.File{Name: name, Data: data})
	}
	inv, err := importer.Read(list, s.reading)
	if err != nil {
		return nil, nil
	}
	s.clusters = inv.Clusters
	slices.Sort(opened)
	return s, slices.Compact(opened)
}

// pairInOrder accounts for the edits between two sides that have the same clusters.
func pairInOrder(base, now *side) []*gatedCluster {
	var after []*gatedCluster
	for i, c := range now.clusters {
		was := base.clusters[i]
		after = append(after, &gatedCluster{Cluster: c, pair: &gatedCluster{Cluster: was},
			source: auditrecord.Source{Pair: i + 1, Changed: findUnreadChanges(base, now, was, c)}})
	}
	accountForEdits(base, now, after)
	return after
}

// judgeWithoutRuns says what a comparison makes of two sides, as far as that takes no simulation.
func judgeWithoutRuns(t *testing.T, base, now *side, outlines map[*side]*audit.Report) (outcome string, named []auditrecord.Edit) {
	if base == nil || now == nil || len(now.clusters) != len(base.clusters) {
		return "refused", nil
	}

	for _, c := range pairInOrder(base, now) {
		before, _ := writeSteady(c.pair.Cluster, c.Cluster)
		steady, _ := writeSteady(c.Cluster, c.pair.Cluster)
		switch {
		case len(c.source.Unsimulated) > 0:
			return "named", c.source.Unsimulated
		case len(c.source.Changed) > 0:
			return "unread", nil
		case len(findChangedHardware(c.pair.Cluster, c.Cluster))+len(findChangedPartitions(c.pair.Cluster, c.Cluster)) > 0:
			return "simulated", nil
		case withoutComments(before.String()) != withoutComments(steady.String()): // the rates are measured
			return "simulated", nil
		}
	}
	return judgeOutlines(t, base, now, outlines), nil
}

var unsimulatedText = regexp.MustCompile(`(?m)\s*(#|notSimulated:).*$`)

func withoutComments(scenario string) string { return unsimulatedText.ReplaceAllString(scenario, "") }

func judgeOutlines(t *testing.T, base, now *side, outlines map[*side]*audit.Report) string {
	defer delete(outlines, now)
	for _, s := range []*side{base, now} {
		if outlines[s] != nil {
			continue
		}
		r, err := audit.Run(t.Context(), s.clusters, audit.Options{Extent: auditrecord.Outline, Open: s.reading.Open})
		if err != nil {
			return "refused"
		}
		for i, c := range r.Clusters {
			c.Source.Pair = i + 1
		}
		outlines[s] = r
	}

	for i, c := range outlines[now].Clusters {
		if c.Record.Digest != outlines[base].Clusters[i].Record.Digest {
			return "simulated"
		}
	}
	c := gate.CompareAudits(&outlines[base].Report, &outlines[now].Report)
	if len(c.Audited)+len(c.Differences) > 0 || c.Verdict != "ok" {
		return "reported"
	}
	return "silent"
}

// readQuietKeys returns the keys whose change must pass in silence, as FILE KEY.
func readQuietKeys(t *testing.T) map[string]bool {
	data, err := os.ReadFile("testdata/quiet-keys.txt")
	require.NoError(t, err)
	quiet := map[string]bool{}
	for line := range strings.Lines(string(data)) {
		if words := strings.Fields(line); len(words) > 1 && words[0] != "#" {
			for _, key := range words[1:] {
				quiet[words[0]+" "+key] = true
			}
		}
	}
	return quiet
}

func TestNoChangedKeyPassesInSilence(t *testing.T) {
	deployments, quiet := readTestDeployments(t), readQuietKeys(t)
	unused := maps.Clone(quiet)
	t.Chdir(filetree.NewRepository(t, files{"README": "-"}))
	tree, err := git.Open(t.Context(), "HEAD")
	require.NoError(t, err)

	random := rand.New(rand.NewPCG(1, 1))
	counts := map[string]int{}
	outlines := map[*side]*audit.Report{}
	for _, d := range deployments {
		if random.IntN(testflag.Size(4, 1)) > 0 {
			continue
		}
		base, opened := readSide(tree, d.files, d.given)
		for _, m := range d.listMutations(opened) {
			if random.IntN(testflag.Size(5, 1)) > 0 {
				continue
			}

			outcome, named := judgeWithoutRuns(t, base, m.read(tree), outlines)
			counts[outcome]++

			at := fmt.Sprintf("%s:%d", filepath.FromSlash(m.file), m.line)
			isAtLine := slices.ContainsFunc(named, func(e auditrecord.Edit) bool { return e.At == at })
			switch {
			case outcome == "silent" && !quiet[m.file+" "+m.key]:
				t.Errorf("%s: %s passes in silence: %s", at, m.key, strings.TrimSpace(strings.Split(m.text, "\n")[m.line-1]))
			case outcome == "silent":
				delete(unused, m.file+" "+m.key)
			case outcome == "named" && !isAtLine && m.key != "name": // a renamed resource can be taken for its twin
				t.Errorf("%s: %s is named at %s", at, m.key, named[0].At)
			}
		}
	}

	if testflag.Exhaustive() {
		require.Empty(t, unused, "these keys are listed as quiet, and are not")
	}
	t.Log(counts)
	require.Positive(t, counts["named"])
	require.Positive(t, counts["simulated"])
}

// wholeLine matches a line with one key and a plain value.
var wholeLine = regexp.MustCompile(`^( *)([A-Za-z][\w./-]*)(?:: +| *= *)["']?[\w./][\w./:@,-]*["']?$`)

// unordered matches the files in which the order of different keys has no meaning.
var unordered = regexp.MustCompile(`\.(ya?ml|properties|conf|cfg|tf)$`)

// listLineEdits returns the deployment without each such line, and with each such line after its next sibling.
func (d *testDeployment) listLineEdits(files []string) (removals, swaps []mutation) {
	for _, file := range files {
		lines := strings.Split(d.files[file], "\n")
		for i, line := range lines[:len(lines)-1] {
			own, next := wholeLine.FindStringSubmatch(line), wholeLine.FindStringSubmatch(lines[i+1])
			if own == nil {
				continue
			}

			edit := func(middle ...string) mutation {
				return mutation{d, file, own[2], strings.Join(slices.Concat(lines[:i], middle, lines[i+2:]), "\n"), i + 1}
			}
			if len(lines) > 2 { // a file's only line stands for the file
				removals = append(removals, edit(lines[i+1]))
			}
			isSibling := next != nil && next[1] == own[1] && next[2] != own[2]
			if isSibling && unordered.MatchString(file) {
				swaps = append(swaps, edit(lines[i+1], line))
			}
		}
	}
	return removals, swaps
}

// dispensable has the keys whose line can go without mention, although another value is mentioned.
var dispensable = []string{
	// No server gets them.
	"dropped-setting/compose.yaml KAFKA_CFG_MIN_INSYNC_REPLICAS", "old-manifest/mq.yaml app", "helpers/charts/library/Chart.yaml name",
	"ensemble-variants/zookeeper-dev/set.yaml kind", "ensemble-variants/zookeeper-dev/set.yaml image",
	// They make a resource of a document, and that changes nothing of the cluster.
	"count-equals-default/names.yaml kind", "discovery/mq.yaml kind",
}

func (m mutation) read(tree *git.Tree) *side {
	edited := maps.Clone(m.files)
	edited[m.file] = m.text
	s, _ := readSide(tree, edited, m.given)
	return s
}

func TestAddedAndRemovedKeysAreNoticedButNotTheirOrder(t *testing.T) {
	deployments, quiet := readTestDeployments(t), readQuietKeys(t)
	t.Chdir(filetree.NewRepository(t, files{"README": "-"}))
	tree, err := git.Open(t.Context(), "HEAD")
	require.NoError(t, err)

	random := rand.New(rand.NewPCG(2, 2))
	counts := map[string]int{}
	for _, d := range deployments {
		if random.IntN(testflag.Size(16, 1)) > 0 {
			continue
		}
		base, opened := readSide(tree, d.files, d.given)
		removals, swaps := d.listLineEdits(opened)
		judge := func(was, is *side) string {
			outcome, _ := judgeWithoutRuns(t, was, is, map[*side]*audit.Report{})
			if outcome == "silent" && slices.ContainsFunc(pairInOrder(was, is), func(c *gatedCluster) bool { return len(c.source.Lines) > 0 }) {
				outcome = "a simulated default"
			}
			counts[outcome]++
			return outcome
		}

		for _, m := range removals {
			if key := m.file + " " + m.key; !quiet[key] && !slices.Contains(dispensable, key) {
				without := m.read(tree)
				assert.NotEqual(t, "silent", judge(base, without), "%s:%d: %s is removed", m.file, m.line, m.key)
				assert.NotEqual(t, "silent", judge(without, base), "%s:%d: %s is added", m.file, m.line, m.key)
			}
		}

		for _, m := range swaps { // an unread item is still compared by its text, and a scenario by the order of its settings
			assert.NotEqual(t, "named", judge(base, m.read(tree)), "%s:%d: %s follows its sibling", m.file, m.line, m.key)
		}
	}

	t.Log(counts)
	require.Positive(t, counts["named"])
	require.Positive(t, counts["silent"])
}
