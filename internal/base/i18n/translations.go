package i18n

import (
	"strconv"
	"strings"

	"github.com/mqsim/mqsim/internal/base/i18n/zh"
)

// Translations returns the Chinese of the messages in one file of the catalogue, such as "play.po".
func Translations(file string) map[Msg]string {
	data, _ := zh.Files().ReadFile(file) // a missing file has no messages
	found := map[Msg]string{}
	for line := range strings.Lines(string(data)) {
		if quoted, ok := strings.CutPrefix(line, "msgid "); ok {
			id, _ := strconv.Unquote(strings.TrimSpace(quoted)) // package translations has quoted it
			if text := chinese(Msg(id)); id != "" && text != "" {
				found[Msg(id)] = text
			}
		}
	}
	return found
}
