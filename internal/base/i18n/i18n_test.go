package i18n

import (
	"errors"
	"fmt"
	"io/fs"
	"testing"

	"github.com/leonelquinteros/gotext"
	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/internal/base/i18n/zh"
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

// The program reads the catalogue without the gettext library, and a message has one translation in all files.
func TestLookupAgreesWithGettext(t *testing.T) {
	names, err := zh.Files().ReadDir(".")
	require.NoError(t, err)
	require.NotEmpty(t, names)
	for _, file := range names {
		data, err := zh.Files().ReadFile(file.Name())
		require.NoError(t, err)
		po := gotext.NewPo()
		po.Parse(data)
		want := map[Msg]string{}
		for id, entry := range po.GetDomain().GetTranslations() {
			if id != "" && entry.Trs[0] != "" {
				want[Msg(id)] = entry.Trs[0]
			}
		}
		require.Equal(t, want, Translations(file.Name()), file.Name())
	}
}
