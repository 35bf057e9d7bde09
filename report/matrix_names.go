package report

import (
	"slices"

	"github.com/mqsim/mqsim/result"
)

// This file has what is known only of the built-in comparison: the labels of its setups, and which of their losses real brokers have shown.

// setupLabels name the systems of the built-in comparison in every summary table, and so in the README's picture and the web UI.
var setupLabels = map[string]result.Text{
	"kafka-acks-1":       {En: "acks=1"},
	"kafka-acks-all":     {En: "acks=all"},
	"kafka-fsync":        {En: "acks=all + fsync"},
	"rocketmq-async":     {En: "async master + slave", Zh: "一主一从，异步"},
	"rocketmq-sync-2m2s": {En: "2 masters, sync + fsync", Zh: "双主，同步复制 + 刷盘"},
	"rocketmq-dledger":   {En: "DLedger"},
	"rocketmq-failover":  {En: "controller + fsync", Zh: "Controller + 同步刷盘"},
	"rabbitmq-classic":   {En: "classic queue", Zh: "经典队列"},
	"rabbitmq-mirrored":  {En: "mirrored queue (3.13)", Zh: "镜像队列（3.13）"},
	"rabbitmq-quorum":    {En: "quorum queue", Zh: "仲裁队列"},
}

// realLosses has, by case, the setups that lost or skipped messages in a stored run on real brokers. A test checks it against these runs.
var realLosses = map[string][]string{
	"crash":     {"kafka-acks-1"},
	"dead":      {"rocketmq-async"},
	"isolated":  {"kafka-acks-1", "rocketmq-failover"},
	"rolling":   {"kafka-acks-1"},
	"split":     {"kafka-acks-1", "rabbitmq-mirrored", "rocketmq-failover"},
	"destroyed": {"kafka-acks-1", "rabbitmq-classic", "rocketmq-async"},
	"blackout":  {"kafka-acks-1", "kafka-acks-all", "rabbitmq-classic", "rabbitmq-mirrored", "rocketmq-async"},
}

// isOnlySimulated reports whether a cell of the built-in comparison has a loss that real brokers have not shown.
func (m *Matrix) isOnlySimulated(row, column int) bool {
	o, isBuiltIn := m.outcomes[row][column], m.Rows[row].Label != ""
	return isBuiltIn && o != nil && o.undelivered > 0 && !slices.Contains(realLosses[m.Columns[column].Name], o.name)
}

// labelRows gives the rows of the built-in comparison their labels. A changed setup has none, because its label may no longer be true.
func (t *table) labelRows(m *Matrix) {
	if m.Name != "comparison" || !m.cases[0].Library || t.hasChanges() {
		return
	}

	for i, y := range t.s.systems {
		m.Rows[i].Broker, m.Rows[i].Label = products[y.runs[0].Model], t.in(setupLabels[y.name])
	}
}

// hasChanges reports whether the command has changed what the scenario says.
func (t *table) hasChanges() bool { return len(t.f.Set) > 0 || t.f.Vary != nil }

// Name returns the row's broker and label, or else the name of its system.
func (r MatrixRow) Name() string {
	if r.Label == "" {
		return r.System
	}
	return r.Broker + " " + r.Label
}
