package native

import (
	"slices"
	"strconv"
	"strings"

	"github.com/mqsim/mqsim/cmd/internal/importer/deployment"
	"github.com/mqsim/mqsim/cmd/internal/importer/product"
	"github.com/mqsim/mqsim/cmd/internal/importer/source"
	"github.com/mqsim/mqsim/cmd/internal/importer/work"
	"github.com/mqsim/mqsim/models"
)

// ParseAsRocketMQ corrects the values that RocketMQ reads otherwise than they look (MixAll.properties2Object). It does not
// trim numbers and switches, nor words before 5.2. A switch is off unless it is "true", and the default stays in
// place of a number or a word that it cannot parse. number is the version, or "".
func (r *Reader) ParseAsRocketMQ(m *deployment.Machine, number string) {
	trimsWords := number == "" || number == "5" || models.CompareVersions(number, "5.2") >= 0
	var kept source.Items
	for _, it := range m.Items {
		set, trimmed := product.Tables()["rocketmq"].Find(models.Broker, it.Name), strings.TrimSpace(it.Value)
		word := it.Name == "brokerRole" || it.Name == "flushDiskType"
		switch {
		case it.From != "" || source.Unset(it.Value) || trimmed == "":
		case isRocketSwitch(it, set):
			if !strings.EqualFold(it.Value, "true") && !strings.HasPrefix(strings.ToLower(trimmed), "false") {
				r.Log.Warn(it.At, it.Name, "rocketmq reads anything but true as false, also with a blank or a comment after it")
			}
			it.Value = strconv.FormatBool(strings.EqualFold(it.Value, "true"))
		case word && (isUnparsedWord(trimsWords, it, trimmed)):
			r.Log.Warn(it.At, it.Name, "the value must be in capitals, without a blank after it; rocketmq ignores the setting and keeps its default")
			continue
		case it.Name == "brokerId" && !source.Digits.MatchString(strings.TrimPrefix(it.Value, "-")), isPaddedNumber(it, set, trimmed):
			r.Log.Warn(it.At, it.Name, "the value is not a number, or a blank or a comment follows it; rocketmq ignores the setting and keeps its default")
			it.Value = "0"
			if it.Name != "brokerId" {
				continue
			}
		case it.Name == "brokerIP1":
			r.Work.Check(work.ServerSetting{Server: m, Item: it, Untrimmed: !trimsWords})
		case textSetting.MatchString(it.Name) && strings.Contains(it.Value, "#"):
			r.Log.Warn(it.At, it.Name, "the value extends to the end of the line; put the comment on its own line")
		}
		kept = append(kept, it)
	}
	m.Items = kept
}

// isRocketSwitch reports whether a setting is a boolean.
func isRocketSwitch(it source.Item, set *models.Setting) bool {
	return (set != nil && set.Kind == models.KindBool) || (strings.HasPrefix(it.Name, "enable") && slices.Contains(product.RocketIdentity, it.Name))
}

// isUnparsedWord reports whether the broker fails to parse the value of an enumeration.
func isUnparsedWord(trimsWords bool, it source.Item, trimmed string) bool {
	return (strings.ToUpper(trimmed) != trimmed && !strings.Contains(trimmed, "#")) || (trimmed != it.Value && !trimsWords)
}

// isPaddedNumber reports whether a blank keeps the broker from parsing a number.
func isPaddedNumber(it source.Item, set *models.Setting, trimmed string) bool {
	return set != nil && trimmed != it.Value && source.Digits.MatchString(trimmed) && set.Effect && it.Name != "deleteWhen" && Renamed[it.Name] == ""
}

var textSetting = source.AnyOf(`broker(Cluster)?Name brokerIP[12] namesrvAddr deleteWhen storePath\w+`)

// Renamed are settings of MessageStoreConfig by their names before 4.5.2.
var Renamed = map[string]string{"mapedFileSizeCommitLog": "mappedFileSizeCommitLog", "mapedFileSizeConsumeQueue": "mappedFileSizeConsumeQueue"}
