package importer

import (
	"github.com/mqsim/mqsim/cmd/internal/importer/source"
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/models"
)

// This file compares RabbitMQ's memory watermark with what a node needs without any load.

// idleMemory is the least that an idle node uses. RabbitMQ 4.2.5 without plugins was measured at about 120 MB.
const idleMemory = 100 << 20

// watermarkShare returns an absolute watermark in thousandths of the memory. Rounding does not cause an alarm.
func watermarkShare(limit, memory int64) int64 {
	share := min(1000, 1000*limit/memory)
	if share == 0 || (share < 1000 && limit > idleMemory && memory/1000*share <= idleMemory) {
		share++
	}
	return share
}

// checkWatermark reports a watermark that an idle node exceeds. If only the assumed memory makes it so, more is assumed.
func (k *rabbitCluster) checkWatermark() {
	v := k.Setting(models.Broker, "vm_memory_high_watermark")
	switch share, ok := models.ParseMilli(v.Value); {
	case !ok || k.memory/1000*share > idleMemory:
	case share == 0:
		k.Facts = append(k.Facts, Fact{Kind: "broken", At: v.At,
			Text: i18n.T("a memory watermark of 0 blocks all publishers; the nodes are simulated without a watermark")})
	case k.Memory.Value == "" && !k.all.Has("vm_memory_high_watermark.absolute"):
		enough := (2*idleMemory*1000/share>>30 + 1) << 30
		k.Memory = Value{Name: "memory", Value: source.SizeText(enough), At: v.At, From: Assumed, Why: i18n.T("assumed")}
		k.r.Log.Assume("rabbitmq", v.At, v.Key,
			"no file sets the memory, so %s is assumed; with much less, an idle node reaches this watermark and blocks all publishers", source.SizeText(enough))
	default:
		k.r.Log.Warn(v.At, v.Key, "an idle node uses more memory than this, so a memory alarm blocks all publishers")
	}
}
