package timeline

import (
	"cmp"
	"strings"

	"github.com/mqsim/mqsim/faults"
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/models"
)

// hostOperations are the operations that are described by their hosts alone.
var hostOperations = map[string]i18n.Msg{
	"start":             "an operator starts %s",
	"stop":              "an operator stops %s",
	"restart":           "an operator restarts %s",
	"promote-slave":     "an operator begins to promote %s to master",
	"force-boot":        "an operator runs force_boot on %s",
	"reset-node":        "an operator resets %s",
	"forget-node":       "an operator removes %s from the cluster",
	"drain-node":        "an operator puts %s into maintenance mode",
	"revive-node":       "an operator takes %s out of maintenance mode",
	"close-connections": "an operator closes the client connections of %s",
	"wipe-and-rejoin":   "an operator wipes the disk of %s and lets it rejoin",
	"pause-client":      "an operator pauses %s",
	"resume-client":     "an operator resumes %s",
	"restart-client":    "an operator restarts %s",
}

// Operation describes an operator's command, and says so if it failed.
func Operation(model string, f *faults.Window) i18n.Text {
	op := f.Op
	if op == nil {
		op = &faults.Operation{}
	}
	text := command(model, f, op)
	if f.Answered && !f.OK {
		return i18n.Textf("%s, but the command fails: %s", text, f.Text)
	}
	return text
}

func command(model string, f *faults.Window, op *faults.Operation) i18n.Text {
	hosts := f.Targets()
	if format, ok := hostOperations[f.Action]; ok && len(hosts) > 0 {
		text := i18n.Textf(format, names(hosts))
		if len(hosts) > 1 && (f.Action == "restart" || f.Action == "restart-client" || f.Action == "start" || f.Action == "stop") {
			text = i18n.Textf("%s, one after the other", text)
		}
		if f.Action == "restart-client" && op.Took > 0 {
			text = annotate(text, i18n.Pluralf(len(hosts), "it is down for %s", "each is down for %s", exact(op.Took)))
		}
		return annotate(text, assignments(op.Settings))
	}
	switch {
	case f.Action == "set-rate" && len(op.Rate) > 0:
		who := i18n.T("the producers")
		if len(hosts) > 0 {
			who = names(hosts)
		}
		return i18n.Textf("the send rate of %s changes to %s", who, rate(op.Rate[0]))
	case f.Action == "add-partitions":
		if model == "rocketmq" {
			return i18n.Textf("an operator increases %s to %d queues per broker group", op.Topic, op.Partitions)
		}
		return i18n.Textf("an operator increases %s to %d partitions", op.Topic, op.Partitions)
	case f.Action == "reassign" && op.Throttle > 0:
		return i18n.Textf("an operator reassigns %s to %s, throttled to %s/s", op.Partition, i18n.Names(op.To), size(op.Throttle))
	case f.Action == "reassign":
		return i18n.Textf("an operator reassigns %s to %s", op.Partition, i18n.Names(op.To))
	case f.Action == "wipe-write-perm" && op.Group != "":
		return i18n.Textf("an operator removes the write permission of broker-%s from the NameServers' routes", op.Group)
	case f.Action == "add-write-perm" && op.Group != "":
		return i18n.Textf("an operator restores the write permission of broker-%s", op.Group)
	case f.Action == "preferred-election":
		return i18n.T("an operator triggers a preferred leader election")
	case f.Action == "unclean-election":
		return i18n.T("an operator triggers an unclean leader election")
	case f.Action == "set-config":
		return i18n.Textf("an operator sets %s", i18n.Chain(comma, assignments(op.Definition), assignments(op.Settings)))
	case f.Action == "set-policy":
		return i18n.Textf("an operator sets the policy %s", assignments(op.Definition))
	}
	words := append([]string{f.Action, cmp.Or(op.Queue, op.Partition, op.Group, op.Target)}, hosts...)
	return i18n.Textf("an operator runs %s", strings.Join(strings.Fields(strings.Join(words, " ")), " "))
}

// assignments lists settings as name=value.
func assignments(settings models.Settings) (all i18n.Text) {
	for _, s := range settings {
		all = i18n.Chain(comma, all, i18n.Raw(s.Name+"="+s.Value))
	}
	return all
}
