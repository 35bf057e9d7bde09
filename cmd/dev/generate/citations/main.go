// Command list makes names.txt of package cited from clones of the brokers' sources.
package main

import (
	"bytes"
	"cmp"
	"flag"
	"fmt"
	"log"
	"maps"
	"os"
	"os/exec"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/internal/explain/cited"
	"github.com/mqsim/mqsim/models"
	kafka "github.com/mqsim/mqsim/models/kafka/profile"
	rabbitmq "github.com/mqsim/mqsim/models/rabbitmq/profile"
	rocketmq "github.com/mqsim/mqsim/models/rocketmq/profile"
)

// tree is one version of one project.
type tree struct {
	dir, tag string
	files    map[string][]string // paths by base name
}

func git(dir string, args ...string) string {
	out, err := exec.Command("git", append([]string{"-C", dir}, args...)...).Output()
	if err != nil {
		return ""
	}
	return string(out)
}

func open(dir, tag string) *tree {
	t := &tree{dir: dir, tag: tag, files: map[string][]string{}}
	for _, file := range strings.Fields(git(dir, "ls-tree", "-r", "--name-only", tag)) {
		if !strings.Contains(file, "/test/") {
			t.files[path.Base(file)] = append(t.files[path.Base(file)], file)
		}
	}
	if old := "rabbitmq_" + strings.ReplaceAll(tag, ".", "_"); len(t.files) == 0 && strings.HasPrefix(tag, "v") {
		return open(dir, old) // as RabbitMQ named its releases before 3.7
	}
	if len(t.files) == 0 {
		log.Fatalf("%s has no tag %s", dir, tag)
	}
	return t
}

// has says whether a function, class or file is there.
func (t *tree) has(name string) bool {
	if strings.HasPrefix(name, "docs/") {
		return slices.Contains(t.files[path.Base(name)], name)
	}
	if len(t.files[name]) > 0 || len(t.files[name+".erl"]) > 0 {
		return true
	}
	if module, function, ok := strings.Cut(name, ":"); ok {
		return t.declares(module, ".erl", `(?m)^`+function+`\(`)
	}
	class, member, ok := strings.Cut(name, ".")
	if !ok {
		return len(t.files[name+".java"])+len(t.files[name+".scala"]) > 0 ||
			git(t.dir, "grep", "-lE", `(class|interface|enum|trait|object) `+name+`\b`, t.tag, "--", "*.java", "*.scala") != ""
	}
	declaration := `(?m)\b(def|val|var|class|interface|enum|object) ` + member + `\b` + // Scala, nested classes
		`|^ +(public|private|protected|static|final|synchronized|abstract)\b[^=(;]* ` + member + `( =|;|\()` + // members of Java
		`|^ +[A-Z][\w<>, ]* ` + member + `\(|^ +(void|int|long|boolean) ` + member + `\(|^ +` + member + `[,;]`
	if t.declares(class, ".java", declaration) || t.declares(class, ".scala", declaration) {
		return true
	}
	for _, file := range strings.Fields(git(t.dir, "grep", "-lE", `class `+class+`\b`, t.tag, "--", "*.java", "*.scala")) { // a nested class
		if regexp.MustCompile(declaration).MatchString(git(t.dir, "show", file)) {
			return true
		}
	}
	return false
}

func (t *tree) declares(file, ext, pattern string) bool {
	return slices.ContainsFunc(t.files[file+ext], func(at string) bool {
		return regexp.MustCompile(pattern).MatchString(git(t.dir, "show", t.tag+":"+at))
	})
}

// dependency is the version of an Erlang library that a release of RabbitMQ names; before 3.8 there was none.
func dependency(rabbitmq, tag, name, library string) string {
	for _, file := range []string{"rabbitmq-components.mk", "deps/rabbit_common/mk/rabbitmq-components.mk"} {
		if m := regexp.MustCompile(`dep_` + name + ` = (?:hex|git \S+) v?(\d\S+)`).FindStringSubmatch(git(rabbitmq, "show", tag+":"+file)); m != nil && git(library, "rev-parse", "v"+m[1]) != "" {
			return "v" + m[1]
		}
	}
	return ""
}

func main() {
	log.SetFlags(0)
	dirs := map[string]*string{}
	for _, name := range []string{"kafka", "rocketmq", "rabbitmq", "ra", "osiris"} {
		dirs[name] = flag.String(name, "", "a git `clone` of "+name)
	}
	flag.Parse()
	prefix := map[string]string{"rocketmq": "rocketmq-all-", "rabbitmq": "v"}
	var out bytes.Buffer
	libraries := map[string]string{} // a release whose version is not there was built with about that of the one before
	for _, table := range []*models.Table{kafka.Table(), rocketmq.Table(), rabbitmq.Table()} {
		model, wanted := table.Model, map[string]bool{}
		for _, dir := range []string{model, model + "/profile"} {
			sentences, err := cited.Sentences(filepath.Join("models", dir))
			if err != nil {
				log.Fatal(err)
			}
			for _, s := range sentences {
				for _, name := range cited.Names(s.Text) {
					wanted[name] = true
				}
			}
		}
		var versions []string
		has := map[string][]string{}
		for _, line := range table.Versions {
			tag := prefix[model] + line.Last
			trees := []*tree{open(*dirs[model], tag)}
			if model == "rabbitmq" {
				for _, name := range []string{"ra", "osiris"} {
					if at := cmp.Or(dependency(*dirs[model], tag, name, *dirs[name]), libraries[name]); at != "" {
						libraries[name] = at
						trees = append(trees, open(*dirs[name], at))
					}
				}
			}
			versions = append(versions, line.Last)
			for name := range wanted { //mqsim:unordered sorted below
				if slices.ContainsFunc(trees, func(t *tree) bool { return t.has(name) }) {
					has[name] = append(has[name], line.Last)
				}
			}
		}
		fmt.Fprintf(&out, "# %s\nversions:  %s\n", model, strings.Join(versions, " "))
		for _, name := range slices.Sorted(maps.Keys(has)) {
			fmt.Fprintf(&out, "%s:  %s\n", name, strings.Join(has[name], " "))
		}
	}
	if err := os.WriteFile("internal/explain/cited/names.txt", out.Bytes(), 0o644); err != nil {
		log.Fatal(err)
	}
}
