package chaos

import (
	"cmp"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/serve"
)

// clientSettings begin the settings by which a client, rather than the cluster's configuration, allows a loss.
var clientSettings = []string{"acks=", "confirms: false", "delivery_mode", "durable", "exclusive", "auto-delete",
	"ack: ", "auto.offset.reset", "consumeFromWhere", "send: oneway", "waitStoreMsgOK", "replication.factor=1"}

// Excuse says why no application could have passed a session that has ended with this report: the cluster lost data
// although its clients had asked for durability, or it did not recover. Otherwise the text is zero.
func Excuse(server *serve.Server, r *result.Result) i18n.Text {
	for _, h := range server.Missing(r) {
		byClient := slices.ContainsFunc(clientSettings, func(s string) bool { return strings.HasPrefix(h.By, s) })
		if h.Kind == result.HarmLost && !byClient {
			return i18n.Pluralf(h.Count, "the cluster lost %d acknowledged message (%s)", "the cluster lost %d acknowledged messages (%s)",
				h.Count, cmp.Or(h.By, h.Cause))
		}
	}
	if r.Stuck != "" {
		return i18n.Textf("the cluster did not recover: %s", r.StuckText())
	}
	if n := server.Truncated(); n > 0 {
		return i18n.Pluralf(n, "the cluster lost %d record that it had committed and delivered",
			"the cluster lost %d records that it had committed and delivered", n)
	}
	return i18n.Text{}
}
