package learnstate

import (
	"os"
	"path/filepath"
	"strconv"
	"sync"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/study/practice"
)

// user has a state directory, and collects the warnings of the stores that it opens.
type user struct {
	dir, file string
	warnings  []string
}

func newUser(t *testing.T) *user {
	u := &user{dir: t.TempDir()}
	u.file = filepath.Join(u.dir, "mqsim", "learn.json")
	require.NoError(t, os.Mkdir(filepath.Dir(u.file), 0o700))
	return u
}

// open returns a store, as each process has one.
func (u *user) open() *Store {
	return Open(func(string) string { return u.dir }, func(problem i18n.Text) { u.warnings = append(u.warnings, problem.En) })
}

func (u *user) known() map[string]bool {
	state, _ := u.open().Update()
	return state.Known
}

func know(id string) func(*practice.State) {
	return func(s *practice.State) { s.Answer(id, true, "2027-01-04") }
}

func TestConcurrentStoresKeepAllAnswers(t *testing.T) {
	u := newUser(t)
	stores := []*Store{u.open(), u.open(), u.open(), u.open()}
	var wg sync.WaitGroup
	for i := range 40 {
		wg.Go(func() {
			_, problem := stores[i%len(stores)].Update(know(strconv.Itoa(i)))
			assert.Zero(t, problem)
		})
	}
	wg.Wait()
	require.Len(t, u.known(), 40)
}

func TestADeletedFileStaysDeleted(t *testing.T) {
	u := newUser(t)
	store := u.open()
	store.Update(know("before"))
	require.NoError(t, os.Remove(u.file))
	store.Update()
	require.NoFileExists(t, u.file)
	store.Update(know("after"))
	require.Equal(t, map[string]bool{"after": true}, u.known())
}

func TestAFileWithoutAnswersOpensAgain(t *testing.T) {
	u := newUser(t)
	u.open().Update(practice.Change{Preferences: map[string]string{"theme": "dark"}}.Apply)
	text, err := os.ReadFile(u.file)
	require.NoError(t, err)
	require.JSONEq(t, `{"format": 1, "known": {}, "preferences": {"theme": "dark"}}`, string(text))
}

func TestADamagedFileIsReportedAndLeftAlone(t *testing.T) {
	for _, damaged := range []string{"", "null", `{"format": 1, "known": {"K`, `{"format": 2, "known": {}}`, `{"format": 1, "known": {}, "rounds": 5}`} {
		u := newUser(t)
		require.NoError(t, os.WriteFile(u.file, []byte(damaged), 0o600))
		store := u.open()
		store.Update(know("first"))
		state, problem := store.Update(know("second"))
		require.Len(t, state.Known, 2, "the session goes on")
		require.Contains(t, problem.En, u.file+" is damaged")
		require.Equal(t, []string{problem.En}, u.warnings)
		text, err := os.ReadFile(u.file)
		require.NoError(t, err)
		require.Equal(t, damaged, string(text))

		require.NoError(t, os.WriteFile(u.file, []byte(`{"format": 1, "known": {"repaired": true}}`), 0o600))
		_, problem = store.Update()
		require.Zero(t, problem)
		require.Equal(t, map[string]bool{"repaired": true, "first": true, "second": true}, u.known())
	}
}

func TestAnUnwritableFileIsReportedAndLeftAlone(t *testing.T) {
	for name, obstruct := range map[string]func(*testing.T, string){
		"lock": func(t *testing.T, file string) {
			require.NoError(t, os.Remove(file+".lock"))
			if err := os.Symlink(file+".lock", file+".lock"); err != nil { // a loop, which not even root can open
				t.Skip(err)
			}
		},
		"read-only": func(t *testing.T, file string) {
			if os.Geteuid() == 0 {
				t.Skip("root may write any file")
			}
			require.NoError(t, os.Chmod(file, 0o400))
		},
	} {
		t.Run(name, func(t *testing.T) {
			u := newUser(t)
			store := u.open()
			store.Update(know("saved"))
			obstruct(t, u.file)
			state, problem := store.Update(know("unsaved"))
			require.Len(t, state.Known, 2)
			require.Contains(t, problem.En, u.file)
			require.Len(t, u.warnings, 1)
			require.Equal(t, map[string]bool{"saved": true}, u.known())
		})
	}
}

func TestAUserWithoutAHomeIsTold(t *testing.T) {
	state, problem := new(user).open().Update(know("K05"))
	require.True(t, state.Known["K05"])
	require.Contains(t, problem.En, "set XDG_STATE_HOME")
}
