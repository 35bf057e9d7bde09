package cli

import (
	"cmp"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/rogpeppe/go-internal/testscript"
	"github.com/stretchr/testify/require"
	"gopkg.in/yaml.v3"

	"github.com/mqsim/mqsim/internal/testutil/filetree"
	"github.com/mqsim/mqsim/internal/testutil/repo"
	"github.com/mqsim/mqsim/internal/testutil/testflag"
)

// jobCase is a pull request from testdata/gate/NAME/before to after, and what a job of examples/ci makes of it.
type jobCase struct {
	name, job string
	files     string // MQSIM_FILES; without them, the case is in scenarios/
	pipeline  string // "main" for a push to that branch. Otherwise GitLab's is that of a branch, unless it is "request", "merged" or "fork"
	campaign  bool   // another case has the same job and pipeline, and this one's audits take long
	accepted  string // the line that makes it pass
	code      int
	output    string            // a pattern
	reports   map[string]string // a pattern for each file
}

// releasedJob is the former job for deployments.
const releasedJob = "../../cmd/internal/cli/testdata/jobs-280b79d5/github-audit.yml"

var histories = map[string]string{"rates.json": `rabbitmq / healthy / sustainable_throughput`, "failures.json": `rabbitmq / dies / write_downtime`}

var jobCases = []jobCase{
	{name: "add-definitions", job: "github.yml", files: "rabbitmq.conf definitions.json --rate 1", output: `no regression found`, campaign: true},
	{name: "volumes", job: releasedJob, files: "docker-compose.yml --rate 1", code: codeFail, output: `for k1, k2: no volume holds the data`},
	{name: "nodes", job: "gitlab.yml", files: "rabbit.yaml --rate 1", pipeline: "request", code: codeFail,
		output: `fewer failures of brokers or nodes .*nodes 3 -> 1`},
	{name: "timeout", job: "github.yml", files: ". --rate 1", campaign: true, code: codeFail, output: `if a broker crashes, writes are down for \d{3} s`,
		reports: map[string]string{"summary.md": `(?s)\A### ❌ mqsim compare.*<details>.*A broker crashes.*</details>\n\z`}},
	{name: "transient", job: "gitlab.yml", files: ". --rate 1", code: codeFail, output: `for orders: the queue is no longer durable`},
	{name: "new-cluster", job: "github.yml", files: ". --rate 1", code: codeFail, output: `b/docker-compose.yml kafka: the new cluster has a critical`},
	{name: "third-group", job: "gitlab.yml", files: ". --rate 1 --version 5.3", campaign: true, output: `^OK: .*\n(.*\n)*.*brokerGroups 2 -> 3`},
	{name: "accept", job: "gitlab.yml", code: codeFail, output: `mqsim-accepted.txt \(--accept\): ./scenarios/ship.yaml kafka.topic.replication.factor=2`,
		accepted: "ship kafka.topic.replication.factor=2"},
	{name: "expiry", job: "github.yml", files: ". --rate 1", code: codeFail, output: `::error file=definitions.json,line=\d+,title=mqsim compare::.*x-message-ttl`,
		reports: map[string]string{"summary.md": `(?s)\A### ❌ mqsim compare.*x-message-ttl`,
			"comment.md": `(?s)\A### ❌ .*messages expire .*x-message-ttl.*both have do not count\n\n</details>\n\n<!-- .* -->\n\nFor commit .*/actions/runs/`}},
	{name: "expiry", job: "gitlab.yml", files: "compose.yml --rate 1", pipeline: "merged", code: codeFail, output: `✗ .*x-message-ttl`,
		reports: map[string]string{"mqsim.md": `(?s)\A### ❌ mqsim compare.*x-message-ttl`}},
	{name: "expiry", job: "gitlab.yml", files: "compose.yml --rate 1", pipeline: "fork", code: codeFail, output: `✗ .*x-message-ttl`},
	{name: "accept", job: "gitlab.yml", pipeline: "fork", campaign: true, code: codeFail, output: `replication.factor=2`},
	{name: "expectation", job: "gitlab.yml", code: codeFail, output: `^REGRESSION: 1 run does not pass\n.*throughput > 100`,
		reports: map[string]string{"junit.xml": `<failure `}},
	{name: "unread-same", job: "github.yml", files: "prod/rabbitmq", output: `^OK: .*\n.*unchanged, and not read or uncertain: orders.yaml`,
		reports: map[string]string{"summary.md": `(?s)\A### ✅ mqsim compare.*nothing that is simulated has changed\n\n</details>\n\z`}},
	{name: "unread-changed", job: "github.yml", files: "prod/rabbitmq", code: codeFail,
		output: `INCOMPLETE: .*\n.*prod/shop/orders.yaml:1 rabbitmq: orders.yaml has changed`, accepted: "./prod/shop/orders.yaml unread=c9c350e0"},
	{name: "deleted", job: "github.yml", files: "prod --rate 1", code: codeFail,
		output: `for orders: the resource was removed.*\n(.*\n)*.*: ./prod streams.orders removed`},
	{name: "added-scenario", job: "github.yml", code: codeFail, output: `::error file=scenarios/pay.yaml,line=5,`,
		reports: map[string]string{"summary.md": `(?s)\A### ❌ mqsim compare.*does not pass.*### ❌ pay`}},
	{name: "expiry", job: "github.yml", files: "missing.yml", code: codeUsage, output: `missing.yml exists neither`,
		reports: map[string]string{"summary.md": `\A### ❌ mqsim compare: NO VERDICT`, "comment.md": `(?s)\A### ❌ mqsim compare: NO VERDICT.*For commit`}},
	{name: "expiry", job: "github.yml", files: ". --rate 1", pipeline: "main", output: `new branch.*gh-pages`, reports: histories},
	{name: "expiry", job: "gitlab.yml", files: ". --rate 1", pipeline: "main", output: `^OK`, reports: histories},
}

// The jobs' own commands give the right verdict in the clone that they ask for, after the target branch has moved on.
func TestJobs(t *testing.T) {
	testflag.Long(t)
	for _, c := range jobCases {
		t.Run(c.name+"/"+filepath.Base(c.job), func(t *testing.T) {
			if c.campaign {
				testflag.Campaign(t)
			}
			j, err := readJob(filepath.Join(repo.Path("examples/ci"), c.job), c.pipeline == "main", true)
			require.NoError(t, err)
			dir, env := c.checkOut(t, j.depth)
			require.Equal(t, strconv.FormatBool(j.depth > 0), filetree.Git(t, dir, "rev-parse", "--is-shallow-repository"))

			runJob := func(code int) string {
				shell := exec.Command("sh", "-c", j.script)
				shell.Dir, shell.Env = dir, slices.Concat(os.Environ(), env, []string{"MQSIM_FILES=" + cmp.Or(c.files, "scenarios")})
				out, _ := shell.CombinedOutput()
				require.Equal(t, code, shell.ProcessState.ExitCode(), "%s", out)
				return string(out)
			}
			require.Regexp(t, c.output, runJob(c.code))
			if c.accepted != "" {
				files{"mqsim-accepted.txt": c.accepted}.Write(t, dir)
				runJob(0)
			}

			for name, pattern := range c.reports {
				text, err := os.ReadFile(filepath.Join(dir, name))
				require.NoError(t, err)
				require.Regexp(t, pattern, string(text), name)
			}
		})
	}
}

// checkOut returns the clone and the variables that the job's service would give it.
func (c jobCase) checkOut(t *testing.T, depth int) (dir string, env []string) {
	t.Helper()
	origin, dir := filetree.NewRepository(t, nil), t.TempDir()
	commit := func(side string) string {
		filetree.Git(t, origin, "rm", "-q", "-r", "--ignore-unmatch", ".")
		to := origin
		if c.files == "" {
			to = filepath.Join(origin, "scenarios")
		}
		require.NoError(t, os.CopyFS(to, os.DirFS(filepath.Join("testdata/gate", c.name, side))))
		slowDown(t, to)
		return filetree.CommitAll(t, origin)
	}

	// The target branch ends with the same change, so a job that compares with its tip finds nothing.
	base, tip := commit("before"), commit("after")
	head := filetree.Git(t, origin, "commit-tree", "-m", "change", "-p", base, tip+"^{tree}")
	merge := filetree.Git(t, origin, "commit-tree", "-m", "merge", "-p", base, "-p", head, tip+"^{tree}")
	env = []string{"GITHUB_ACTIONS=", "CI_DEFAULT_BRANCH=main", "CI_COMMIT_BRANCH=", "CI_MERGE_REQUEST_TARGET_BRANCH_NAME=",
		"CI_MERGE_REQUEST_TARGET_BRANCH_SHA=", "CI_MERGE_REQUEST_DIFF_BASE_SHA="}
	if c.pipeline != "" && c.pipeline != "main" {
		env = append(env, "CI_DEFAULT_BRANCH=other", "CI_MERGE_REQUEST_TARGET_BRANCH_NAME=main", "CI_MERGE_REQUEST_DIFF_BASE_SHA="+base)
	}
	switch c.pipeline {
	case "merged": // the branch began before the target had the cluster
		env = append(env, "CI_MERGE_REQUEST_TARGET_BRANCH_SHA="+base, "CI_MERGE_REQUEST_DIFF_BASE_SHA="+filetree.Git(t, origin, "rev-parse", base+"^"))
	case "fork": // origin is the fork, and the change is on its own main
		head = tip
	case "main":
		head, merge, env = tip, tip, append(env, "CI_COMMIT_BRANCH=main")
	}
	if strings.Contains(c.job, "github") {
		env = []string{"GITHUB_ACTIONS=true", "GITHUB_BASE_REF=main", "GITHUB_WORKSPACE=" + dir, "RUNNER_TEMP=" + dir,
			"GITHUB_STEP_SUMMARY=" + filepath.Join(dir, "summary.md")}
	}
	if strings.Contains(c.job, "github") || c.pipeline == "merged" {
		head = merge
	}

	filetree.Git(t, origin, "branch", "request", head)
	clone := []string{"clone", "-q", "--single-branch", "--branch=request", "file://" + origin, "."}
	if depth > 0 {
		clone = append(clone, "--depth="+strconv.Itoa(depth))
	}
	filetree.Git(t, dir, clone...)

	// GitLab's cache. The program that runs is the one earlier on the PATH.
	require.NoError(t, os.Mkdir(filepath.Join(dir, ".mqsim"), 0o755))
	require.NoError(t, os.WriteFile(filepath.Join(dir, ".mqsim/mqsim"), nil, 0o755))
	return dir, env
}

// slowCPUs limits the brokers of a case, and moves no line that a case names.
var slowCPUs = strings.NewReplacer(
	"    image: apache/kafka:3.9.0\n", "    image: apache/kafka:3.9.0\n    cpus: 0.02\n",
	"  image: rabbitmq:4.1.4\n", "  image: rabbitmq:4.1.4\n  resources: {limits: {cpu: 50m}}\n",
	`image: "rabbitmq:4.1"`, `image: "rabbitmq:4.1", resources: {limits: {cpu: 20m}}`,
	"selector: primary}]\n", "selector: primary}]\ncpu: {cores: 1, speed: 0.02}\n",
	"[throughput > 100]}\n", "[throughput > 100]}\ncpu: {cores: 1, speed: 0.02}\n",
)

// slowDown makes the rates of a case cheap to measure. The files themselves stay realistic, because docs/reference/resources.md times them.
func slowDown(t *testing.T, dir string) {
	t.Helper()
	top, _ := filepath.Glob(filepath.Join(dir, "*.y*ml"))
	below, _ := filepath.Glob(filepath.Join(dir, "*/*.y*ml"))
	for _, name := range append(top, below...) {
		text, err := os.ReadFile(name)
		require.NoError(t, err)
		files{filepath.Base(name): slowCPUs.Replace(string(text))}.Write(t, filepath.Dir(name))
	}

	// The settings of a RocketMQ broker cannot name its hardware.
	services := ""
	brokers, _ := filepath.Glob(filepath.Join(dir, "?[01].conf"))
	for _, name := range brokers {
		services += fmt.Sprintf("  %s: {image: 'apache/rocketmq:5.3.2', cpus: 0.02, command: sh mqbroker -c /b.conf, "+
			"volumes: ['./%[1]s.conf:/b.conf', './%[1]s:/home/rocketmq/store']}\n", strings.TrimSuffix(filepath.Base(name), ".conf"))
	}
	if services != "" {
		files{"compose.yml": "services:\n" + services}.Write(t, dir)
	}
}

// job is a file of a CI service.
type job struct {
	script string // its commands, each as the service runs it: a step of GitHub is a shell of its own
	depth  int    // of its clone; 0 for the whole history
}

// readJob reads such a file, for a pull request or a push. With cached, it leaves out the step of GitHub that builds mqsim.
func readJob(file string, isPush, cached bool) (job, error) {
	data, err := os.ReadFile(file)
	if err != nil {
		return job{}, err
	}
	type gitLabJob struct {
		Script    []string
		Variables struct {
			Depth *int `yaml:"GIT_DEPTH"`
		}
	}
	var doc struct {
		Jobs map[string]struct {
			If    string
			Steps []struct {
				If, Run string
				With    struct {
					Depth int `yaml:"fetch-depth"`
				}
			}
		}
		GitLab      gitLabJob `yaml:"mqsim"`
		GitLabAudit gitLabJob `yaml:"mqsim-audit"`
	}
	err = yaml.Unmarshal(data, &doc)

	lines, depth := slices.Concat(doc.GitLab.Script, doc.GitLabAudit.Script), 1
	if own := cmp.Or(doc.GitLab.Variables.Depth, doc.GitLabAudit.Variables.Depth); own != nil {
		depth = *own
	}
	for _, one := range doc.Jobs {
		if strings.Contains(one.If, "'push'") != isPush {
			continue
		}
		for _, step := range one.Steps {
			depth = cmp.Or(step.With.Depth, depth)
			if step.Run != "" && (!cached || !strings.Contains(step.If, "cache-hit")) {
				lines = append(lines, "(\n"+step.Run+"\n) || code=$?")
			}
		}
		lines = append(lines, "exit ${code:-0}")
	}
	if len(lines) == 0 {
		return job{}, cmp.Or(err, os.ErrInvalid)
	}
	return job{"set -e\n" + strings.Join(lines, "\n") + "\n", depth}, err
}

// ciJob FILE OUT writes the commands of a job in $CI_DOCS into a shell script.
func ciJob(ts *testscript.TestScript, neg bool, args []string) {
	if neg || len(args) != 2 {
		ts.Fatalf("usage: cijob FILE OUT")
	}
	j, err := readJob(filepath.Join(ts.Getenv("CI_DOCS"), args[0]), false, false)
	ts.Check(err)
	ts.Check(os.WriteFile(ts.MkAbs(args[1]), []byte(j.script), 0o600))
}
