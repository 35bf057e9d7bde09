package image

import (
	"cmp"
	"encoding/json"
	"maps"
	"path"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/cmd/internal/importer/deployment"
	"github.com/mqsim/mqsim/cmd/internal/importer/eval/shell"
	"github.com/mqsim/mqsim/cmd/internal/importer/native"
	"github.com/mqsim/mqsim/cmd/internal/importer/source"
	"github.com/mqsim/mqsim/internal/base/lazyregexp"
)

// Build names a Dockerfile. Its paths are relative to the file of at.
type Build struct {
	At                    source.Place
	Context, File, target string
	args                  map[string]string
	inline                *source.Tree
}

// BuildOf reads build: of a Compose service.
func BuildOf(service *source.Tree) Build {
	t := service.Get("build")
	b := Build{At: t.At, Context: deployment.WorkingDirectory.ReplaceAllString(cmp.Or(t.Str(), t.Str("context"), "."), "."),
		target: t.Str("target"), inline: t.Get("dockerfile_inline"), args: map[string]string{}}
	if strings.Contains(b.Context, "://") {
		b.Context = source.UrlCredentials.ReplaceAllString(b.Context, "$1")
	}
	b.File = path.Join(b.Context, cmp.Or(t.Str("dockerfile"), service.Str("dockerfile"), "Dockerfile"))
	for _, line := range deployment.VariableList(t.Get("args")).Items() {
		if name, value, _ := strings.Cut(line.Text, "="); !source.Unset(value) {
			b.args[name] = value
		}
	}
	return b
}

var hereDocumentStart = lazyregexp.New(`<<-?["']?(\w+)["']?`)

// instructions splits a Dockerfile into its instructions.
func instructions(text string, at source.Place) []shell.Word {
	var out []shell.Word
	lines := strings.Split(text, "\n")
	for i := 0; i < len(lines); i++ {
		line := shell.Word{Text: strings.TrimSpace(lines[i]), At: at.Below(i, lines[i])}
		for strings.HasSuffix(line.Text, `\`) && line.Text[0] != '#' && i+1 < len(lines) {
			i++
			if !strings.HasPrefix(strings.TrimSpace(lines[i])+"#", "#") {
				line.Text += "\n" + strings.TrimSpace(lines[i])
			}
		}
		if m := hereDocumentStart.FindStringSubmatch(line.Text); m != nil && line.Text[0] != '#' {
			if n := slices.Index(lines[i+1:], m[1]); n >= 0 {
				line.Text += "\n" + strings.Join(lines[i+1:i+n+2], "\n")
				i += n + 1
			}
		}
		if !strings.HasPrefix(line.Text, "#") {
			out = append(out, line)
		}
	}
	return out
}

// Dockerfile reads the target stage of a Dockerfile. It returns nil if the file is not there.
func (r *Reader) Dockerfile(b Build) *deployment.Image {
	text, at, ok := r.Files.Open(b.At, b.File)
	if !ok && path.Base(b.File) == "Dockerfile" { // Docker falls back to this spelling
		text, at, ok = r.Files.Open(b.At, path.Join(path.Dir(b.File), "dockerfile"))
	}
	if b.inline != nil {
		text, at, ok = b.inline.Text, b.inline.From, true
	}
	if !ok || !r.Log.Admits(source.Settings, text, at) || !r.Log.Admits(source.Code, text, at) {
		return nil
	}
	global := &deployment.Image{Args: map[string]string{}, Stages: map[string]*deployment.Image{}}
	stage, stages := global, global.Stages
	for _, line := range instructions(text, at) {
		name, rest, _ := strings.Cut(strings.Replace(line.Text, "\t", " ", 1), " ")
		name = strings.ToUpper(name)
		if name != "FROM" {
			r.instruction(stage, b, global, name, shell.Word{Text: strings.TrimSpace(rest), At: line.At})
			continue
		}
		operands := operands(global, shell.Word{Text: rest, At: line.At}, r.Budget)
		if len(operands) == 0 { // an argument without a value
			operands = []shell.Word{{Text: source.UnknownValue, At: line.At}}
		}
		stage = &deployment.Image{From: &source.Tree{Text: operands[0].Text, At: line.At}, Args: map[string]string{}}
		base := stages[strings.ToLower(operands[0].Text)]
		if base == nil {
			base = r.nearbyBase(b, operands[0].Text)
			if base != nil {
				base.Base = &source.Tree{Text: base.File, At: line.At}
			}
		}
		if base != nil {
			*stage = *base
			stage.Args, stage.Env = maps.Clone(base.Args), slices.Clip(base.Env)
			stage.Layers, stage.Steps = slices.Clip(base.Layers), slices.Clip(base.Steps)
		}
		if len(operands) == 3 {
			stages[strings.ToLower(operands[2].Text)] = stage
		}
	}
	stage = cmp.Or(stages[strings.ToLower(b.target)], stage)
	stage.File = at.File
	return stage
}

// operands returns the operands of an instruction after substitution, without its flags.
func operands(im *deployment.Image, rest shell.Word, b *source.Budget) []shell.Word {
	t := &source.Tree{Text: rest.Text, At: rest.At, From: rest.At}
	native.Interpolate(t, im.Args, b)
	out := execForm(shell.Word{Text: t.Text, At: rest.At})
	if out == nil {
		out = shell.CommandOf(t)
	}
	for len(out) > 0 && strings.HasPrefix(out[0].Text, "--") {
		out = out[1:]
	}
	return out
}

// execForm returns the words of a list in JSON, or nil if the text is none.
func execForm(rest shell.Word) []shell.Word {
	var texts []string
	if json.Unmarshal([]byte(strings.ReplaceAll(rest.Text, "\\\n", "")), &texts) != nil {
		return nil
	}
	out := []shell.Word{}
	for _, text := range texts {
		out = append(out, shell.Word{Text: text, At: rest.At})
	}
	return out
}

// shellForm returns the command of RUN, CMD or ENTRYPOINT.
func shellForm(rest shell.Word) []shell.Word {
	if words := execForm(rest); words != nil {
		return words
	}
	if strings.HasPrefix(rest.Text, "<<") {
		rest.Text = "sh " + rest.Text
	}
	return []shell.Word{{Text: "sh", At: rest.At}, {Text: "-c", At: rest.At}, rest}
}

func (r *Reader) instruction(im *deployment.Image, b Build, global *deployment.Image, name string, rest shell.Word) {
	operands := operands(im, rest, r.Budget)
	if len(operands) == 0 && name != "ENTRYPOINT" {
		return
	}
	im.Words = append(slices.Clip(im.Words), shell.Word{Text: shell.Joined(operands), At: rest.At})
	switch name {
	case "ARG":
		for _, pair := range operands {
			name, value, _ := strings.Cut(pair.Text, "=")
			im.Args[name] = cmp.Or(b.args[name], value, global.Args[name])
		}
	case "ENV":
		if !strings.Contains(operands[0].Text, "=") {
			operands = []shell.Word{{Text: operands[0].Text + "=" + shell.Joined(operands[1:]), At: rest.At}}
		}
		for _, pair := range operands {
			name, value, _ := strings.Cut(pair.Text, "=")
			im.Args[name], im.Env = value, append(im.Env, source.Item{Name: name, Value: value, At: pair.At, Built: true})
		}
	case "WORKDIR":
		im.Dir = im.Path(operands[0].Text)
	case "USER":
		im.User = operands[0].Text
	case "VOLUME":
		im.Volumes = append(slices.Clip(im.Volumes), shell.TextsOf(operands)...)
	case "EXPOSE":
		im.Ports += " " + shell.Joined(operands)
	case "COPY", "ADD":
		r.copyInstruction(im, b, global, rest, operands)
	case "RUN":
		step := deployment.BuildStep{Command: shellForm(rest), Dir: im.Dir, Layers: len(im.Layers)}
		for _, name := range source.SortedKeys(im.Args) {
			step.Env = append(step.Env, source.Item{Name: name, Value: im.Args[name], At: rest.At})
		}
		im.Steps = append(im.Steps, step)
	case "ENTRYPOINT":
		im.Entrypoint, im.Command = shellForm(rest), nil
	case "CMD":
		im.Command = shellForm(rest)
	}
}

// copyInstruction reads COPY or ADD.
func (r *Reader) copyInstruction(im *deployment.Image, b Build, global *deployment.Image, rest shell.Word, operands []shell.Word) {
	first := len(im.Layers)
	for _, source := range operands[:len(operands)-1] {
		if target, from := operands[len(operands)-1].Text, fromStage.FindStringSubmatch(rest.Text); from != nil {
			im.CopyFrom(global.Stages[strings.ToLower(from[1])], source.Text, target)
		} else if !strings.Contains(source.Text, "://") {
			r.copyLayer(im, b, source.Text, target)
		}
	}
	for i := first; i < len(im.Layers); i++ {
		im.Layers[i].Chmod = im.Layers[i].Chmod || strings.Contains(rest.Text, "--chmod=")
	}
}

var fromStage = lazyregexp.New(`--from=(\S+)`)

// copyLayer adds the files of a source of COPY.
func (r *Reader) copyLayer(im *deployment.Image, b Build, sourceName, target string) {
	intoFolder, relative := strings.HasSuffix(target, "/") || strings.HasSuffix(target, "."), strings.HasPrefix(target, "$")
	sources := []string{path.Join(b.Context, sourceName)}
	if folder, glob := path.Split(sources[0]); strings.Contains(glob, "*") {
		sources, intoFolder = nil, true
		for _, name := range r.Files.List(b.At, folder+".") {
			if source.MatchesGlob(glob, name) {
				sources = append(sources, folder+name)
			}
		}
	}
	for _, source := range sources {
		m := deployment.Mount{Target: im.Path(target), Source: source, At: b.At, Layer: true, Relative: relative || (im.Dir == "" && !path.IsAbs(target))}
		isFile := len(r.Files.List(b.At, source)) == 0 && ((path.Ext(source) != "" && source != ".") || r.Files.Exists(b.At, source))
		sameName := path.Base(m.Target)+".sh" == path.Base(source) // a script that is installed without its ending
		if isFile && (intoFolder || (path.Ext(source) != "" && !sameName && folderName.MatchString(m.Target))) {
			m.Target = path.Join(m.Target, path.Base(source))
		}
		im.Layers = append(im.Layers, m)
	}
}

// folderName matches a target of COPY that is an existing folder, although it does not end with a slash.
var folderName = lazyregexp.New(`^[^.]*$|\.d$|\d$`)
