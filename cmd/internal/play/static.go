//go:build !js

package play

import (
	"bytes"
	"compress/gzip"
	"context"
	_ "embed"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"runtime/debug"
	"strings"

	"github.com/klauspost/compress/zstd"

	"github.com/mqsim/mqsim"
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/base/sourcedigest"
	"github.com/mqsim/mqsim/internal/study"
	"github.com/mqsim/mqsim/internal/study/course"
	"github.com/mqsim/mqsim/internal/study/practice"
	"github.com/mqsim/mqsim/report"
	"github.com/mqsim/mqsim/report/page"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/runner"
)

const modulePath = "github.com/mqsim/mqsim"

// Files of the static folder beside those of the page.
const (
	engineFile    = "engine.wasm"
	glueFile      = "wasm_exec.js"
	firstTaskFile = "first-task.json"
)

// storedSeeds is with how many other seeds the stored runs are repeated. Tests have no time for those.
var storedSeeds = runner.AffordableSeeds

// policy allows the page its own files and nothing else; the host may say the same in a header.
const policy = `<meta http-equiv="Content-Security-Policy" content="default-src 'none'; script-src 'self' 'wasm-unsafe-eval'; worker-src 'self'; style-src 'self'; img-src 'self' data:; connect-src 'self'; base-uri 'none'; form-action 'none'">`

// Build writes a folder for any web host: the page, and the engine as WebAssembly, also compressed. It needs the go command and the
// source of mqsim: that of the present folder's module, else that of the version that this program is.
func Build(ctx context.Context, dir string, say func(result.Text)) error {
	if err := checkFolder(dir, nil); err != nil {
		return err
	}
	root, err := moduleRoot(ctx)
	if err != nil {
		return err
	}
	engine, err := sourcedigest.EngineIn(os.DirFS(root))
	if err != nil {
		return fmt.Errorf("%s: %w", root, err)
	}
	work, err := os.MkdirTemp("", "mqsim-play-")
	if err != nil {
		return err
	}
	defer func() { _ = os.RemoveAll(work) }()
	say(i18n.Textf("compiling engine %s for the browser", engine))
	module := filepath.Join(work, engineFile)
	args := []string{"build", "-pgo=off", "-trimpath", "-ldflags=-s -w -X " + modulePath + ".engine=" + engine, "-o", module}
	// Inlining only makes these packages larger: they read a scenario, set a run up or explain it, and do not simulate it.
	for _, name := range []string{
		"scenarios", "internal/explain/timeline", "internal/explain/reasons", "models/blocker", "internal/base/i18n",
		"internal/advice", "internal/explain/criticalpath", "internal/checker/autopsy", "cmd/internal/play",
		"internal/explain/ablation", "internal/explain/playback", "runner", "result", "faults", "models/kafka", "models/rabbitmq", "models/rocketmq",
	} {
		args = append(args, "-gcflags="+modulePath+"/"+name+"=-l")
	}
	args = append(args, "-gcflags=gopkg.in/yaml.v3=-l", "-gcflags=regexp/...=-l", "-gcflags=encoding/json=-l", "-gcflags=time=-l")
	if _, err := goTool(ctx, root, []string{"GOOS=js", "GOARCH=wasm"}, append(args, "./cmd/internal/play/wasm")...); err != nil {
		return err
	}
	goRoot, err := goTool(ctx, root, nil, "env", "GOROOT")
	if err != nil {
		return err
	}
	glue, err := os.ReadFile(filepath.Join(goRoot, "lib", "wasm", glueFile))
	if err != nil {
		return err
	}
	code, err := os.ReadFile(module)
	if err != nil {
		return err
	}
	small, zipped, err := compress(code)
	if err != nil {
		return err
	}
	files := map[string][]byte{glueFile: glue, engineFile: code, engineFile + ".zst": small, engineFile + ".gz": zipped}
	if err := pageInto(files); err != nil {
		return err
	}
	say(i18n.T("simulating the lessons"))
	if err := storeInto(ctx, files, engine); err != nil {
		return err
	}
	if err := writeFolder(dir, files); err != nil {
		return err
	}
	say(i18n.Textf("%s: %d files; the engine is %.1f MB, or %.1f MB with zstd and %.1f MB with gzip",
		dir, len(files), megabytes(code), megabytes(small), megabytes(zipped)))
	return nil
}

func megabytes(b []byte) float64 { return float64(len(b)) / 1e6 }

// storeInto adds the cards, the first question of practice, the catalogue and the runs of the front page, of its first task, and of each lesson
// and its experiment, so that these do not wait for the engine. Where this program is another engine than the folder's, it stores null, and the
// page asks that one.
func storeInto(ctx context.Context, files map[string][]byte, engine string) error {
	e, same := New(), mqsim.Engine() == engine
	e.OtherSeeds = storedSeeds
	stored := map[string]any{
		"cards.json": practice.Cards(""), "practice.json": practice.Continue(practice.State{}, practice.Request{}),
		"questions.json": Questions(), "catalogue.json": nil, firstTaskFile: nil,
	}
	for _, broker := range study.Brokers {
		stored["cards-"+broker+".json"] = practice.Cards(broker)
	}
	if same {
		stored["catalogue.json"] = e.Catalogue()
		if err := e.storeFirstTask(ctx, stored); err != nil {
			return err
		}
	}

	requests := map[string]*Request{}
	for _, s := range e.small {
		requests[s.Name] = &Request{V: Version, Scenario: s.Name}
	}
	for _, l := range course.Lessons() {
		requests[l.ID], requests[l.Experiment().ID] = lessonRequest(l, false), lessonRequest(l, true)
	}
	for name, r := range requests { //mqsim:unordered each is a file of its own
		stored[name+".json"] = nil
		if !same {
			continue
		}
		run, err := e.stored(ctx, r)
		if err != nil {
			return err
		}
		stored[name+".json"] = run
	}

	for name, v := range stored { //mqsim:unordered each is a file of its own
		text, err := json.Marshal(v)
		if err != nil {
			return err
		}
		files[name] = text
	}
	return nil
}

// storedRun is an answer with the findings of its other seeds.
type storedRun struct {
	*Answer
	Seeds []report.SeedFindings `json:"seeds,omitempty"`
}

func (e *Engine) stored(ctx context.Context, r *Request) (*storedRun, error) {
	answer, err := e.Play(ctx, r)
	if err != nil {
		return nil, err
	}
	if e.isSmall(r) { // the front page shows one seed
		return &storedRun{Answer: answer}, nil
	}
	seeds, err := e.Seeds(ctx, r)
	return &storedRun{answer, seeds}, err
}

// firstTaskRequests has a line for each request that the page sends in the first task. The page derives them from the steps of its runs,
// so TestFirstTaskIsStored writes the file.
//
//go:embed small/first-task.jsonl
var firstTaskRequests []byte

// storeFirstTask adds the list of those requests, and the answer to each.
func (e *Engine) storeFirstTask(ctx context.Context, stored map[string]any) error {
	var requests []json.RawMessage // the page finds a request by its text
	for line := range bytes.Lines(firstTaskRequests) {
		var request Request
		if err := json.Unmarshal(line, &request); err != nil {
			return err
		}
		answer, err := e.Play(ctx, &request)
		if err != nil {
			return err
		}
		stored[fmt.Sprintf("first-task-%d.json", len(requests))] = answer
		requests = append(requests, line)
	}
	stored[firstTaskFile] = requests
	return nil
}

// pageInto adds the page, told that its engine is in the browser and how large it is, and the glossary.
func pageInto(files map[string][]byte) error {
	files["glossary.json"], _ = json.Marshal(study.Terms()) // texts always encode
	return fs.WalkDir(page.Files(), ".", func(name string, d fs.DirEntry, err error) error {
		if err != nil || d.IsDir() {
			return err
		}
		text, err := fs.ReadFile(page.Files(), name)
		if name == "index.html" {
			text = bytes.Replace(text, []byte(`data-engine="http"`), fmt.Appendf(nil, `data-engine="wasm" data-engine-size="%d"`, len(files[engineFile])), 1)
			text = bytes.Replace(text, []byte(`<meta charset="utf-8">`), []byte("<meta charset=\"utf-8\">\n"+policy), 1)
		}
		files[name] = text
		return err
	})
}

// moduleRoot is where the source of mqsim lies.
func moduleRoot(ctx context.Context) (string, error) {
	if dir, err := goTool(ctx, "", nil, "list", "-m", "-f", "{{.Dir}}", modulePath); err == nil && dir != "" {
		return dir, nil
	} else if errors.Is(err, exec.ErrNotFound) {
		return "", i18n.Errorf("compiling the engine for the browser requires Go; install it from https://go.dev/dl")
	}
	info, ok := debug.ReadBuildInfo()
	if !ok || info.Main.Path != modulePath || info.Main.Version == "" || info.Main.Version == "(devel)" || strings.Contains(info.Main.Version, "+") {
		return "", i18n.Errorf("this program was built from a checkout of mqsim; run the command inside that checkout")
	}
	text, err := goTool(ctx, "", nil, "mod", "download", "-json", modulePath+"@"+info.Main.Version)
	if err != nil {
		return "", err
	}
	var module struct{ Dir string }
	if err := json.Unmarshal([]byte(text), &module); err != nil {
		return "", err
	}
	return module.Dir, nil
}

// goTool runs the go command and gives its output without the last line end.
func goTool(ctx context.Context, dir string, env []string, args ...string) (string, error) {
	c := exec.CommandContext(ctx, "go", args...)
	c.Dir, c.Env = dir, append(append(os.Environ(), "GOFLAGS="), env...)
	var problems bytes.Buffer
	c.Stderr = &problems
	out, err := c.Output()
	if err != nil && ctx.Err() == nil {
		err = fmt.Errorf("go %s: %w\n%s", args[0], err, strings.TrimSpace(problems.String()))
	}
	return strings.TrimSpace(string(out)), err
}

// compress returns the engine in the two encodings that hosts send. Brotli's highest level would make it a sixth smaller than zstd does,
// in sixty times as long.
func compress(code []byte) (withZstd, withGzip []byte, err error) {
	const browserWindow = 8 << 20 // RFC 9659
	encoder, err := zstd.NewWriter(nil, zstd.WithEncoderLevel(zstd.SpeedBestCompression), zstd.WithWindowSize(browserWindow), zstd.WithSingleSegment(false))
	if err != nil {
		return nil, nil, err
	}

	const level = 8 // the highest saves 1 %, in five times as long
	var zipped bytes.Buffer
	w, err := gzip.NewWriterLevel(&zipped, level)
	if err != nil {
		return nil, nil, err
	}
	_, err = w.Write(code)
	err = errors.Join(err, w.Close())
	return encoder.EncodeAll(code, nil), zipped.Bytes(), err
}
