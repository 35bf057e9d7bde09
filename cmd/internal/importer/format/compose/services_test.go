package compose

import (
	"flag"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/compose-spec/compose-go/v2/dotenv"
	"github.com/compose-spec/compose-go/v2/loader"
	"github.com/compose-spec/compose-go/v2/types"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/cmd/internal/importer/deployment"
	"github.com/mqsim/mqsim/cmd/internal/importer/eval/shell"
	"github.com/mqsim/mqsim/cmd/internal/importer/image"
	"github.com/mqsim/mqsim/cmd/internal/importer/native"
	"github.com/mqsim/mqsim/cmd/internal/importer/nearby"
	"github.com/mqsim/mqsim/cmd/internal/importer/source"
	"github.com/mqsim/mqsim/cmd/internal/importer/work"
	"github.com/mqsim/mqsim/internal/base/sliceutil"
)

var composeFiles = flag.String("compose-files", "", "a file that lists Compose files, one on each line, to compare with compose-go's loader")

// Of a project that the reference loader accepts, each service has the same image, variables, command and volumes here.
// With -compose-files, the test also logs how many projects the loader rejects.
func TestComposeAgreesWithItsLoader(t *testing.T) {
	names := []string{"testdata/project/stack.yaml"}
	if *composeFiles != "" {
		list, err := os.ReadFile(*composeFiles)
		require.NoError(t, err)
		names = strings.Split(strings.TrimSpace(string(list)), "\n")
	}
	read, rejected := 0, 0
	for _, name := range names {
		data, err := os.ReadFile(name)
		require.NoError(t, err)
		env := work.NewEnv(work.Options{}, source.Access{Open: os.ReadFile})
		nearby := nearby.New(env)
		own := native.New(env)
		r := New(env, nearby, own, image.New(env, nearby, own, nil), nil, nil)
		files := sliceutil.Filter(r.Log.ReadYAML(string(data), source.Place{File: name, Line: 1, Col: 1}), IsCompose)
		if len(files) == 0 {
			continue
		}
		p := r.Projects(files)[0]
		reference, err := loadProject(t, name)
		read++
		if err != nil {
			rejected++
			t.Logf("%s: %v", name, err)
			continue
		}
		for _, s := range p.Services.Pairs() {
			compareService(t, name+": "+s.Name, reference.AllServices()[s.Name], r.service(p, s))
		}
	}
	t.Logf("the loader rejects %d of %d projects", rejected, read)
	require.Greater(t, read, rejected)
}

func loadProject(t *testing.T, name string) (*types.Project, error) {
	folder, err := filepath.Abs(filepath.Dir(name))
	require.NoError(t, err)
	env, _ := dotenv.Read(filepath.Join(folder, ".env")) // most projects have none
	files := []string{name}
	for _, override := range []string{"docker-compose.override.yml", "compose.override.yaml"} {
		if _, err := os.Stat(filepath.Join(folder, override)); err == nil && nearby.DefaultComposeName.MatchString(filepath.Base(name)) {
			files = append(files, filepath.Join(folder, override))
		}
	}
	return loader.LoadWithContext(t.Context(), types.ConfigDetails{WorkingDir: folder, ConfigFiles: types.ToConfigFiles(files), Environment: env},
		func(o *loader.Options) { o.SetProjectName("test", true); o.Profiles = []string{"*"} })
}

// compareService skips the values that depend on the user's shell, which stay placeholders here.
func compareService(t *testing.T, name string, want types.ServiceConfig, got *deployment.Container) {
	if len(got.Examples) > 0 {
		return
	}
	if !got.Builds && !source.Unset(got.Image.Str()) {
		assert.Equal(t, want.Image, got.Image.Str(), name)
	}
	if command := shell.Joined(got.Command); !got.Builds && !source.Unset(command) {
		assert.Equal(t, strings.Fields(strings.Join(want.Command, " ")), strings.Fields(command), name)
	}
	for variable, value := range want.Environment {
		if own := got.Env.Get(variable); value != nil && !source.Unset(own) && strings.TrimSpace(variable) == variable && !strings.Contains(variable, ":") {
			assert.Equal(t, strings.TrimSpace(*value), own, "%s: %s", name, variable)
		}
	}
	for _, v := range want.Volumes {
		if m := got.MountAt(v.Target); assert.NotNil(t, m, "%s: %s", name, v.Target) {
			assert.Equal(t, v.Source != "" && v.Type != "tmpfs", m.Durable, "%s: %s", name, v.Target)
		}
	}
}
