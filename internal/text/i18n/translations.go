//go:build !js

package i18n

import "github.com/leonelquinteros/gotext"

// The engine for browsers does without this file and the packages that it needs.

// Translations returns the Chinese of the messages in one file of the catalogue, such as "play.po".
func Translations(file string) map[Msg]string {
	data, _ := files().ReadFile("zh/" + file) // a missing file has no messages
	po := gotext.NewPo()
	po.Parse(data)
	found := map[Msg]string{}
	for id, t := range po.GetDomain().GetTranslations() {
		if id != "" && t.Trs[0] != "" {
			found[Msg(id)] = t.Trs[0]
		}
	}
	return found
}
