package startup

import (
	"slices"
	"strings"

	"github.com/mqsim/mqsim/cmd/internal/importer/eval/shell"
	"github.com/mqsim/mqsim/internal/base/lazyregexp"
	"github.com/mqsim/mqsim/models"
)

var (
	delayPlugin   = lazyregexp.New(`(rabbitmq_delayed_message_exchange)-v?([34]\.\d+)\.[\w.-]*ez\b`)
	releaseSeries = lazyregexp.New(`^\d+\.\d+`)
)

// checkPlugin warns if a text names a delayed message plugin for an older release series than the server's, which can refuse
// it (rabbitmq/rabbitmq-delayed-message-exchange#196, #224). A newer plugin may also support the series before it.
func (r *Runner) checkPlugin(w shell.Word, series string) {
	if found := delayPlugin.FindStringSubmatch(w.Text); found != nil && series != "" && models.CompareVersions(found[2], series) < 0 {
		r.Log.Assume("rabbitmq", w.At, found[1],
			"the plugin is built for RabbitMQ %s, so %s may refuse to enable it; the node is simulated as running", found[2], series)
	}
}

// checkBuiltPlugins checks the plugins that the server's Dockerfile installs.
func (s serverCheck) checkBuiltPlugins() {
	if s.Built != nil {
		for _, w := range s.Built.Words {
			s.r.checkPlugin(w, releaseSeries.FindString(s.Machine.Version.Number))
		}
	}
}

// CheckPluginSeries checks the plugins that the files name, whatever their format, against the oldest node.
func (r *Runner) CheckPluginSeries() {
	var series []string
	for _, m := range r.Out.Machines {
		if m.Model == "rabbitmq" {
			series = append(series, releaseSeries.FindString(m.Version.Number))
		}
	}
	if len(series) == 0 || slices.Contains(series, "") {
		return
	}
	oldest := slices.MinFunc(series, models.CompareVersions)
	for _, f := range r.FilesInUse() {
		for i, line := range strings.Split(f.Text, "\n") {
			code, _, _ := strings.Cut(line, "#")
			r.checkPlugin(shell.Word{Text: code, At: f.At.Below(i, line)}, oldest)
		}
	}
}
