package cli

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/mqsim/mqsim/cmd/internal/exit"
	"github.com/mqsim/mqsim/cmd/internal/session"
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/runner"
	"github.com/mqsim/mqsim/serve"
)

func (a *app) faultCommand() *cobra.Command {
	ready, control, cluster := "", "", ""
	c := &cobra.Command{
		Use:   "fault [list | heal [HOST ...] | ACTION [HOST ...] [KEY=VALUE ...]]",
		Short: a.say("inject a fault into the cluster of 'mqsim serve', or heal it"),
		Long: a.long("fault injects a fault into a cluster of 'mqsim serve' while clients use it. ACTION and its keys are the " +
			"same as for a fault or operation in a scenario: kill, stop, pause, power-loss, partition, delay, disk-stall, " +
			"restart and so on; 'mqsim explain ACTION' describes each. There are three more actions: cut blocks all traffic " +
			"of a host, isolate blocks only its traffic with other servers, and lose-ack stores the next write but drops its " +
			"acknowledgement.\n\nA HOST is a server (broker-1), a role (leader(orders-0), group-coordinator(billing), " +
			"controller, brokers), the name of a client or a worker, or 'clients' for all clients. A fault lasts for duration=TIME, or " +
			"until you run heal. at=TIME and when=EVENT delay its start. If no host is given, heal ends all active faults and cancels the pending ones. " +
			"list, the default, shows the hosts and the faults.\n\nThe target cluster is given by --ready-file or " +
			"MQSIM_READY, and defaults to your most recent running session."),
		Example: `  mqsim fault kill 'leader(orders-0)' duration=20s
  mqsim fault partition broker-1 direction=from port=replication
  mqsim fault delay clients latency=200ms
  mqsim fault kill 'leader(orders-0)' when=leader-elected when.delay=1s
  mqsim fault restart brokers wait=in-sync
  mqsim fault kill billing before=commit duration=2s
  mqsim fault lose-ack
  mqsim fault heal`,
		Args:      cobra.ArbitraryArgs,
		ValidArgs: append(serve.Actions(), "list"),
		RunE: func(c *cobra.Command, args []string) error {
			return a.fault(c.Context(), args, ready, control, cluster)
		},
	}
	c.Flags().StringVar(&ready, "ready-file", "", a.say("the `FILE` written by 'mqsim serve --ready-file'"))
	c.Flags().StringVar(&control, "control", "", a.say("the control endpoint `HOST:PORT` of a session on another machine, whose token is in MQSIM_TOKEN"))
	c.Flags().StringVar(&cluster, "cluster", "", a.say("the `BROKER` to target if several clusters are served: kafka, rabbitmq or rocketmq"))
	return c
}

func (a *app) fault(ctx context.Context, args []string, path, control, cluster string) (err error) {
	var command serve.Command
	if len(args) > 0 && args[0] != "list" {
		if action, _, _ := strings.Cut(args[0], " "); !slices.Contains(serve.Actions(), action) {
			return usage("unknown action %q%s; the actions are %s", action, didYouMean(action, serve.Actions()), strings.Join(serve.Actions(), ", "))
		}
		if command, err = serve.ParseCommand(strings.Join(args, " ")); err != nil {
			return err
		}
	}
	ready, err := a.faultTarget(ctx, path, control, cluster)
	if err != nil {
		return &exit.Error{Code: exit.Usage, Err: err}
	}
	state, err := ready.Order(ctx, command)
	if _, malformed := errors.AsType[*runner.InputError](err); malformed {
		return err
	} else if err != nil {
		return &exit.Error{Code: exit.Fail, Err: err}
	}
	var b strings.Builder
	for _, h := range state.Hosts {
		if h.Booting {
			h.State = "booting"
		}
		fmt.Fprintf(&b, "%-14s %-8s %s\n", h.Name, h.State, h.Address)
	}
	for _, name := range state.Clients {
		fmt.Fprintf(&b, "%-14s client\n", name)
	}
	for _, f := range state.Faults {
		fmt.Fprintf(&b, "%.3f s  %s\n", f.Since, f.Name)
	}
	for _, name := range state.Pending {
		fmt.Fprintln(&b, a.say("pending  %s", name))
	}
	_, err = io.WriteString(a.out, b.String())
	return err
}

// faultTarget returns the session that the flags of fault select.
func (a *app) faultTarget(ctx context.Context, path, control, cluster string) (serve.Ready, error) {
	if control == "" {
		ready, err := session.Find(ctx, cmp.Or(path, a.env(session.ReadyVariable)))
		if err != nil || cluster == "" {
			return ready, err
		}
		return ready.Only(cluster)
	}
	address := strings.TrimSuffix(strings.TrimPrefix(control, "http://"), "/") // the ready file has a URL
	switch _, port, _ := splitAddress(address); {
	case port == 0:
		return serve.Ready{}, i18n.Errorf("--control %s: expected HOST:PORT", control)
	case path != "" || cluster != "":
		return serve.Ready{}, i18n.Errorf("--control names one cluster, so it excludes --ready-file and --cluster")
	case a.env(tokenVariable) == "":
		return serve.Ready{}, i18n.Errorf("--control needs the session's token in MQSIM_TOKEN")
	}
	return serve.Ready{Control: "http://" + address, Token: a.env(tokenVariable)}, nil
}
