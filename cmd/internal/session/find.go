package session

import (
	"cmp"
	"context"
	"errors"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/serve"
)

// ReadyVariable is the environment variable that names the ready file, for 'mqsim fault' within a session's command.
const ReadyVariable = "MQSIM_READY"

// Find reads a ready file. Without a path it returns the user's newest session that responds.
func Find(ctx context.Context, path string) (serve.Ready, error) {
	if path != "" {
		ready, err := serve.ReadReady(path)
		if errors.Is(err, os.ErrNotExist) {
			err = i18n.Errorf("no cluster is being served: %s does not exist", path)
		}
		return ready, err
	}
	for _, path := range servedFiles() {
		ready, err := serve.ReadReady(path)
		if err == nil {
			limited, cancel := context.WithTimeout(ctx, 5*time.Second)
			_, err = ready.Order(limited, serve.Command{})
			cancel()
		}
		if err == nil {
			return ready, nil
		}
	}
	return serve.Ready{}, i18n.Errorf("no cluster is being served; start one with 'mqsim serve'")
}

// servedDir returns the directory with a ready file for each of the user's sessions, or "" if there is none.
func servedDir() string {
	dir, err := os.UserCacheDir()
	if err != nil {
		return ""
	}
	return filepath.Join(dir, "mqsim")
}

// servedFiles returns the ready files of the user's sessions, the newest first.
func servedFiles() []string {
	entries, _ := os.ReadDir(servedDir()) // without the directory there are none
	started := map[string]int64{}
	var paths []string
	for _, e := range entries {
		if info, err := e.Info(); err == nil && strings.HasPrefix(e.Name(), "served") {
			path := filepath.Join(servedDir(), e.Name())
			paths, started[path] = append(paths, path), info.ModTime().UnixNano()
		}
	}
	slices.SortFunc(paths, func(a, b string) int { return cmp.Compare(started[b], started[a]) })
	return paths
}
