package compare

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/cmd/internal/compare/git"
	"github.com/mqsim/mqsim/internal/testutil/filetree"
	"github.com/mqsim/mqsim/internal/testutil/testflag"
)

// This file adds, removes, moves and reorders random lines. It works out by itself what each server and queue then gets.

// line is a key with its value, the name of a file of variables, or a queue with a routing key.
type line struct{ key, value string }

// listing has the lists of lines of a deployment, by their names.
type listing map[string][]line

// format turns a listing into files, and into what each receiver gets.
type format struct {
	start   listing
	groups  [][]string // the lists between which a line can move
	given   []string
	write   func(listing) files
	resolve func(listing) map[string]string
}

func join(lines []line, pattern, separator string) string {
	var texts []string
	for _, l := range lines {
		texts = append(texts, strings.NewReplacer("$key", l.key, "$value", l.value).Replace(pattern))
	}
	return strings.Join(texts, separator)
}

// override gives a server the last value of each key.
func override(all map[string]string, server string, lines []line) {
	for _, l := range lines {
		all[server+" "+l.key] = l.value
	}
}

var composeFormat = format{
	start: listing{
		"base.env": {{"KAFKA_MAX_CONNECTIONS", "5"}, {"KAFKA_BACKGROUND_THREADS", "2"}}, "prod.env": {{"KAFKA_MAX_CONNECTIONS", "5000"}},
		"k1": {{"KAFKA_HEAP_OPTS", "-Xmx1G"}}, "k2": {{"KAFKA_BACKGROUND_THREADS", "4"}},
		"k1 files": {{"base.env", ""}, {"prod.env", ""}}, "k2 files": {{"base.env", ""}, {"prod.env", ""}},
	},
	groups: [][]string{{"base.env", "prod.env", "k1", "k2"}, {"k1 files", "k2 files"}},
	given:  []string{"c.yml"},
	write: func(l listing) files {
		all := files{"c.yml": "services:\n"}
		for id := 1; id <= 2; id++ {
			name := fmt.Sprint("k", id)
			service := strings.Replace(writeBroker(id, ""), "    environment:\n", "    env_file: ["+join(l[name+" files"], "$key", ", ")+"]\n    environment:\n", 1)
			service = strings.NewReplacer("      KAFKA", "      - KAFKA", "_ID: ", "_ID=", "S: ", "S=").Replace(service)
			all["c.yml"] += service + join(l[name], "      - $key=$value\n", "")
		}
		for _, name := range []string{"base.env", "prod.env"} {
			all[name] = "TZ=UTC\n" + join(l[name], "$key=$value\n", "")
		}
		return all
	},
	resolve: func(l listing) map[string]string {
		all := map[string]string{}
		for _, server := range []string{"k1", "k2"} {
			for _, file := range l[server+" files"] {
				override(all, server, l[file.key])
			}
			override(all, server, l[server])
		}
		return all
	},
}

var brokerFormat = format{
	start: listing{
		"a": {{"brokerPermission", "4"}, {"clientManageThreadPoolNums", "8"}, {"clientManageThreadPoolNums", "1"}},
		"b": {{"brokerPermission", "2"}, {"aclEnable", "true"}},
	},
	groups: [][]string{{"a", "b"}},
	given:  []string{"a.conf", "b.conf"},
	write: func(l listing) files {
		return files{"a.conf": writeGroup("a") + join(l["a"], "$key=$value\n", ""), "b.conf": writeGroup("b") + join(l["b"], "$key=$value\n", "")}
	},
	resolve: func(l listing) map[string]string {
		all := map[string]string{}
		override(all, "a", l["a"])
		override(all, "b", l["b"])
		return all
	},
}

var bindingFormat = format{
	start:  listing{"orders": {{"order", ""}, {"gift", ""}}, "refunds": {{"refund", ""}}},
	groups: [][]string{{"orders", "refunds"}},
	given:  []string{"definitions.json"},
	write: func(l listing) files {
		var bindings []line
		for _, queue := range []string{"orders", "refunds"} {
			for _, key := range l[queue] {
				bindings = append(bindings, line{key.key, queue})
			}
		}
		const binding = `{"source": "shop", "vhost": "/", "destination": "$value", "destination_type": "queue", "routing_key": "$key"}`
		return files{"definitions.json": `{"rabbit_version": "4.1.0", "exchanges": [{"name": "shop", "vhost": "/", "type": "direct"}],
"queues": [{"name": "orders", "vhost": "/", "durable": true}, {"name": "refunds", "vhost": "/", "durable": true}],
"bindings": [` + join(bindings, binding, ",\n") + "]}\n"}
	},
	resolve: func(l listing) map[string]string {
		all := map[string]string{}
		override(all, "orders", l["orders"])
		override(all, "refunds", l["refunds"])
		return all
	},
}

// edit returns a listing after one random edit, and the kind of that.
func (f format) edit(l listing, random *rand.Rand) (listing, string) {
	group := f.groups[random.IntN(len(f.groups))]
	from, to := group[random.IntN(len(group))], group[random.IntN(len(group))]
	edited := listing{}
	for name, lines := range l {
		edited[name] = slices.Clone(lines)
	}

	kind := []string{"add", "remove", "move", "move", "exchange"}[random.IntN(5)]
	if len(l[from]) == 0 || len(l[to]) == 0 {
		from, kind = group[0], "add"
		l = f.start
	}
	i := random.IntN(len(l[from]))
	chosen := l[from][i]

	if kind == "exchange" {
		k := random.IntN(len(l[to]))
		edited[from][i], edited[to][k] = l[to][k], chosen
		return edited, map[bool]string{true: "reorder", false: "move"}[from == to]
	}
	if kind != "add" {
		edited[from] = slices.Delete(edited[from], i, i+1)
	}
	if kind != "remove" {
		edited[to] = slices.Insert(edited[to], random.IntN(len(edited[to])+1), chosen)
	}
	if kind == "move" && from == to {
		kind = "reorder"
	}
	return edited, kind
}

func TestWhatAServerGetsDecidesWhetherAnEditIsNamed(t *testing.T) {
	t.Chdir(filetree.NewRepository(t, files{"README": "-"}))
	tree, err := git.Open(t.Context(), "HEAD")
	require.NoError(t, err)

	for name, f := range map[string]format{"Compose": composeFormat, "brokers' files": brokerFormat, "bindings": bindingFormat} {
		t.Run(name, func(t *testing.T) {
			random := rand.New(rand.NewPCG(3, 3))
			counts, was := map[string]int{}, f.start
			for step := range testflag.Size(80, 1000) {
				if step%5 == 0 {
					was = f.start
				}
				is, kind := f.edit(was, random)
				base, _ := readSide(tree, f.write(was), f.given)
				now, _ := readSide(tree, f.write(is), f.given)
				source := pairInOrder(base, now)[0].source

				isSame := maps.Equal(f.resolve(was), f.resolve(is))
				counts[fmt.Sprint(kind, " ", isSame)]++
				switch {
				case !isSame: // the gate itself fails what is newly not read
					isNewlyUnread := len(now.clusters[0].Reading.Unread) > len(base.clusters[0].Reading.Unread)
					require.True(t, len(source.Unsimulated)+len(source.Changed) > 0 || isNewlyUnread, "%s passes in silence:\n%v\n%v", kind, was, is)
				case kind == "reorder":
					require.Empty(t, source.Unsimulated, "%v\n%v", was, is)
					require.Empty(t, source.Changed, "%v\n%v", was, is)
				}
				was = is
			}

			t.Log(counts)
			require.Subset(t, slices.Collect(maps.Keys(counts)), []string{"add false", "remove false", "move false", "reorder true"})
		})
	}
}

func TestAChangeWithoutAnEditedLineIsNamedWhereItsValueStands(t *testing.T) {
	t.Chdir(filetree.NewRepository(t, files{"README": "-"}))
	tree, err := git.Open(t.Context(), "HEAD")
	require.NoError(t, err)

	variables := func(list, own string) files {
		return files{"c.yml": "services:\n" + writeBroker(1, own) + "    env_file: [" + list + "]\n",
			"a.env": "KAFKA_MAX_CONNECTIONS=5\nKAFKA_MIN_INSYNC_REPLICAS=1\n", "b.env": "KAFKA_MAX_CONNECTIONS=5000\nKAFKA_MIN_INSYNC_REPLICAS=2\n"}
	}
	const threads = "KAFKA_BACKGROUND_THREADS"
	inFile := variables("a.env", "").Replacing("=5\n", "=5\n"+threads+"=4\n")
	brokers := func(a, b string) files { return files{"a.conf": writeGroup("a") + a, "b.conf": writeGroup("b") + b} }
	overlay := func(patches string) files {
		patch := "apiVersion: apps/v1\nkind: StatefulSet\nmetadata: {name: mq}\nspec: {template: {spec: {terminationGracePeriodSeconds: %d}}}\n"
		return pod.Adding(files{"kustomization.yaml": "resources: [k.yaml]\npatches: [" + patches + "]\n",
			"fast.yaml": fmt.Sprintf(patch, 1), "slow.yaml": fmt.Sprintf(patch, 600)})
	}
	permissions := func(first, second string) files {
		return bindingFormat.write(bindingFormat.start).Replacing(`"bindings"`, `"permissions": [`+first+",\n"+second+"],\n"+`"bindings"`)
	}
	const annWrites, bobReads = `{"user": "ann", "write": ".*"}`, `{"user": "bob", "write": "^$"}`

	for name, c := range map[string]struct {
		was, is files
		given   string
		want    string
	}{
		"files of variables": {variables("a.env, b.env", ""), variables("b.env, a.env", ""), "c.yml", "max.connections a.env:1"},
		"another such file":  {variables("b.env", ""), variables("a.env", ""), "c.yml", "max.connections c.yml:12"},
		"patches": {overlay("{path: fast.yaml}, {path: slow.yaml}"), overlay("{path: slow.yaml}, {path: fast.yaml}"), "kustomization.yaml",
			"terminationGracePeriodSeconds fast.yaml:4"},
		"a key that is not read": {brokers("", "brokerPermission=4\n"), brokers("brokerPermission=4\n", ""), "a.conf b.conf",
			"brokerPermission b.conf:6, unread brokerPermission a.conf:6"},
		"the keys of elements": {permissions(annWrites, bobReads), permissions(annWrites, bobReads).Replacing("ann", "bob", "bob", "ann"), "definitions.json",
			"permissions.write definitions.json:3, permissions.write definitions.json:4"},

		"whole elements":     {permissions(annWrites, bobReads), permissions(bobReads, annWrites), "definitions.json", ""},
		"a move into a file": {variables("a.env", "      "+threads+": 4\n"), inFile, "c.yml", ""},
	} {
		t.Run(name, func(t *testing.T) {
			base, _ := readSide(tree, c.was, strings.Fields(c.given))
			now, _ := readSide(tree, c.is, strings.Fields(c.given))
			source := pairInOrder(base, now)[0].source

			var got []string
			for _, e := range source.Unsimulated {
				got = append(got, e.Name+" "+e.At)
			}
			for _, change := range source.Changed {
				got = append(got, "unread "+change.Name+" "+change.At)
			}
			require.Equal(t, c.want, strings.Join(got, ", "))
		})
	}
}
