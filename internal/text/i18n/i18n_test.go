package i18n

import (
	"bytes"
	"errors"
	"fmt"
	"io/fs"
	"path"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestArgumentsFollowTheLanguage(t *testing.T) {
	got := Textf("%s and %s", Text{En: "leader", Zh: "主"}, Msg("permission denied"))
	require.Equal(t, Text{En: "leader and permission denied", Zh: "主 和 没有权限"}, got)
	require.Equal(t, Text{En: "a, b and c", Zh: "a、b 和 c"}, Names([]string{"a", "b", "c"}))
}

func TestUsersTextIsNotTranslated(t *testing.T) {
	require.Equal(t, "permission denied 和 100%", Textf("%s and %s", "permission denied", Raw("100%")).Zh)
}

func TestPluralForms(t *testing.T) {
	require.Equal(t, "1 cat", Pluralf(1, "%d cat", "%d cats", 1).En)
	require.Equal(t, Text{En: "0 cats", Zh: "0 cats"}, Pluralf(0, "%d cat", "%d cats", 0))
}

func TestErrors(t *testing.T) {
	missing := &fs.PathError{Op: "open", Path: "a.yaml", Err: fs.ErrNotExist}
	err := errors.Join(fmt.Errorf("%w", Errorf("at %w", missing)), errors.New("plain"))
	require.ErrorIs(t, err, fs.ErrNotExist)
	require.NotErrorIs(t, Errorf("at %v", missing), fs.ErrNotExist)
	require.Equal(t, Text{En: "at open a.yaml: file does not exist\nplain", Zh: "at a.yaml: 文件或目录不存在\nplain"},
		ErrorText(err))
}

func TestNumber(t *testing.T) {
	for n, want := range map[int]string{0: "0", 999: "999", 1000: "1,000", -123: "-123", -1234567: "-1,234,567"} {
		require.Equal(t, want, Number(n))
	}
}

// Files are read on demand, so a translation must not depend on which of them were read before.
func TestEveryFileIsFoundAndAgreesWithTheOthers(t *testing.T) {
	names, err := fs.Glob(files(), "zh/*.po")
	require.NoError(t, err)
	require.NotEmpty(t, names)
	for _, name := range names {
		data, err := files().ReadFile(name)
		require.NoError(t, err)
		for msg, zh := range Translations(path.Base(name)) {
			require.True(t, bytes.Contains(data, fmt.Appendf(nil, "msgid %q", msg)), "%s: %q is not on one line", name, msg)
			require.Equal(t, zh, msg.In("zh"), name)
		}
	}
}

func TestLookupAgreesWithGettext(t *testing.T) {
	names, err := allFiles.ReadDir("zh")
	require.NoError(t, err)
	require.NotEmpty(t, names)
	for _, file := range names {
		for m, want := range Translations(file.Name()) {
			require.Equal(t, want, m.In("zh"), file.Name())
		}
	}
}
