package cli

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"os/signal"
	"slices"
	"strings"
	"sync"
	"syscall"
	"time"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"github.com/mqsim/mqsim/cmd/internal/exit"
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/serve"
	"github.com/mqsim/mqsim/serve/chaos"
)

// serveOptions are the flags of serve.
type serveOptions struct {
	rendering
	systems []string
	sets    []string
	servers map[string]*int // of healthy clusters, by model
	topics  map[string]int
	seed    uint64
	users   []string // NAME:PASSWORD
	vhosts  []string
	defined string // the file of --definitions
	tls     bool
	ca      string // the file with the certificate of --tls
	listen  string
	port    int // -1: the usual one of each broker
	ready   string
	record  string
	memory  int
	quiet   bool
	chaos   time.Duration
	seeded  bool     // --seed is given
	command []string // after --

	addresses addressOptions
	asFixture bool
	fixture   *fixture // with asFixture

	faults       string
	schedule     chaos.Schedule // of faults
	runs, jobs   int
	timeout      time.Duration
	clusterWords []string // see clusterWords

	workers   []string // [NAME: ]COMMAND
	allowLoss []string
	allowed   allowedProblems
}

func (a *app) serveCommand() *cobra.Command {
	o := serveOptions{servers: map[string]*int{}}
	c := &cobra.Command{
		Use:   "serve [SCENARIO] [-- COMMAND ...]",
		Short: a.say("run a simulated cluster for your own application, and inject faults"),
		Long: a.long("serve opens a port for each server of a simulated cluster, for any Kafka, RocketMQ or RabbitMQ client. " +
			"The clock starts when the first client connects, and the faults of a scenario or of --chaos count from " +
			"then. 'mqsim fault' injects faults by hand.\n\n" +
			"Ctrl-C ends the session with a report on the application: what was acknowledged, lost or delivered twice," +
			" how long it was stalled, and why. Any problem gives the exit code 1.\n\n" +
			"With a COMMAND, serve picks free ports, runs the command, and ends when it exits. The command finds the " +
			"addresses in KAFKA_BOOTSTRAP_SERVERS, AMQP_URL and NAMESRV_ADDR. The exit code is the command's if that " +
			"is not 0; otherwise it is 1 if the report has a problem, such as a lost message, 3 if no scheduled fault happened, and 4 " +
			"if no client connected.\n\n" +
			"Each --worker is a process of your application, such as a consumer, that runs beside the command. Faults that " +
			"name it kill, stop or pause it, and mqsim restarts it.\n\n" +
			"With --chaos --runs N, the command runs once without faults, and then under N schedules that are aimed at " +
			"the requests and timeouts of its clients. The exit code is 1 if any of them fails."),
		Example: `  mqsim serve --kafka 3
  mqsim serve --kafka 3 --topic orders=3 --chaos --runs 40 -j 8 -- pytest tests/
  mqsim serve --kafka 3 --chaos --runs 40 -j 8 --worker 'billing: python billing.py' -- pytest tests/
  mqsim serve --kafka 3 --rabbitmq 3 --rocketmq 2
  mqsim serve primary-crash --systems kafka
  mqsim serve --kafka 3 --port 0 --ready-file ready.json --record session.mqsim`,
		Args: func(c *cobra.Command, args []string) error {
			if dash := c.ArgsLenAtDash(); dash >= 0 {
				args = args[:dash]
			}
			return cobra.MaximumNArgs(1)(c, args)
		},
		ValidArgsFunction: a.scenarioArgs,
		RunE: func(c *cobra.Command, args []string) error {
			if dash := c.ArgsLenAtDash(); dash >= 0 {
				args, o.command = args[:dash], args[dash:]
			}
			for model := range o.servers {
				if !c.Flags().Changed(model) {
					delete(o.servers, model)
				}
			}
			if !c.Flags().Changed("port") {
				o.port = -1
				if len(o.command) > 0 || o.asFixture {
					o.port = 0
				}
			}
			if err := errors.Join(o.checkChaosFlags(c.Flags()), o.checkApplicationFlags(), a.attachFixture(&o)); err != nil {
				return err
			}
			o.seeded, o.clusterWords = c.Flags().Changed("seed"), clusterWords(c.Flags(), args)
			return a.serve(c.Context(), args, &o)
		},
	}
	o.register(a, c)
	fs := c.Flags()
	o.servers["kafka"] = fs.Int("kafka", 3, a.say("serve `N` Kafka brokers"))
	o.servers["rocketmq"] = fs.Int("rocketmq", 0, a.say("serve `N` RocketMQ broker groups of one master and one slave, and two name servers"))
	o.servers["rabbitmq"] = fs.Int("rabbitmq", 0, a.say("serve `N` RabbitMQ nodes"))
	fs.StringToIntVar(&o.topics, "topic", nil, a.say("create the topic `NAME=PARTITIONS` in Kafka or RocketMQ (repeatable)"))
	topic := fs.Lookup("topic")
	topic.Value, topic.DefValue = topicFlag{topic.Value}, ""
	fs.StringSliceVar(&o.systems, "systems", nil, a.say("serve the scenario's systems `A,B`, at most one per broker type"))
	fs.StringArrayVar(&o.sets, "set", nil, a.say(clusterSetHelp))
	fs.Uint64Var(&o.seed, "seed", 1, a.say("seed `N` of the simulation; with it, --chaos draws a random schedule"))
	fs.DurationVar(&o.chaos, "chaos", 0, a.say("kill servers that the application uses during its running time of `DURATION`; with --seed, random faults"))
	fs.Lookup("chaos").NoOptDefVal = "30s"
	fs.IntVar(&o.runs, "runs", 0, a.say("with --chaos, run the command under `N` fault schedules, each with a new cluster"))
	fs.IntVarP(&o.jobs, "jobs", "j", 1, a.say("with --runs, execute `N` runs in parallel"))
	fs.DurationVar(&o.timeout, "timeout", 10*time.Minute,
		a.say("with --runs, fail a command that still runs `DURATION` after its last fault, not counting its start-up"))
	fs.StringVar(&o.faults, "faults", "", a.say("inject this `LIST` of faults, separated by semicolons"))
	o.registerApplicationFlags(a, fs)
	o.allowed.register(a, c)
	fs.IntVar(&o.port, "port", serve.DefaultPort, a.say("`PORT` of the first server; the others use consecutive ports; 0 picks free ports"))
	fs.StringVar(&o.listen, "listen", "127.0.0.1", a.say("`ADDRESS` to listen on; unless it is a loopback address, other machines can connect"))
	o.addresses.register(a, fs)
	fs.BoolVar(&o.asFixture, "fixture", false, a.say("serve a test framework that controls the session over standard input and output"))
	fs.StringArrayVar(&o.users, "user", nil, a.say("accept only the login `NAME:PASSWORD` in Kafka and RabbitMQ (repeatable)"))
	fs.StringArrayVar(&o.vhosts, "vhost", nil, a.say("create the virtual host `NAME` in RabbitMQ (repeatable)"))
	fs.StringVar(&o.defined, "definitions", "", a.say("start RabbitMQ with the queues, exchanges, bindings and policies of the definitions `FILE`"))
	fs.BoolVar(&o.tls, "tls", false, a.say("expect TLS on every port, with a generated certificate"))
	fs.StringVar(&o.ready, "ready-file", "", a.say("write the addresses to `FILE` once clients can connect"))
	fs.StringVar(&o.record, "record", "", a.say("record the session of one cluster in `FILE` for 'mqsim replay'"))
	fs.IntVar(&o.memory, "memory", serve.DefaultMaxBytes>>20, a.say("refuse further messages once the session needs about `MIB` of memory for them"))
	fs.BoolVarP(&o.quiet, "quiet", "q", false, a.say("print only the report"))
	must(c, "systems", a.systemsFlag)
	must(c, "set", a.setFlag)
	return c
}

// topicFlag gives --topic an error in its own terms.
type topicFlag struct{ pflag.Value }

func (f topicFlag) Set(text string) error {
	if f.Value.Set(text) != nil {
		return i18n.Errorf("expected NAME=PARTITIONS, such as orders=3")
	}
	return nil
}

const clusterSetHelp i18n.Msg = "override a setting, `PATH=VALUE` (repeatable): kafka.version=4.1, kafka.topic.min.insync.replicas=1"

func (a *app) serve(ctx context.Context, args []string, o *serveOptions) error {
	inputs := scenarioFiles(args)
	if o.defined != "" {
		inputs = append(inputs, o.defined)
	}
	files, err := a.files(o.force, inputs...)
	if err != nil {
		return err
	}
	to, err := o.sinks(files, result.Schema)
	if err != nil {
		return err
	}
	clusters, err := a.served(args, o)
	if err != nil {
		return err
	}
	share(clusters)
	if err := o.addresses.apply(clusters, a.env(tokenVariable)); err != nil {
		return err
	}
	if len(o.command) > 0 {
		if _, err := exec.LookPath(o.command[0]); err != nil {
			return usage("cannot run %s: %w", o.command[0], errors.Unwrap(err))
		}
	}
	if o.record != "" && len(clusters) > 1 {
		return usage("--record can record only one cluster, but %d are being served", len(clusters))
	}
	if (o.runs > 0 || o.schedule != nil) && len(clusters) > 1 {
		return usage("--runs and --faults need a single cluster, but %d are being served", len(clusters))
	}
	out, err := planSessionFiles(files, o.ready, o.record)
	if err != nil {
		return &exit.Error{Code: exit.Usage, Err: err}
	}
	defer out.cleanUp()
	clusters[0].Record = out.partial
	if o.tls {
		if o.ca, err = encrypt(clusters); err != nil {
			return err
		}
		defer os.Remove(o.ca) //nolint:errcheck // it is a temporary file without secrets
	}
	if !signal.Ignored(syscall.SIGHUP) { // a closed terminal ends the session as Ctrl-C does
		var stop context.CancelFunc
		ctx, stop = signal.NotifyContext(ctx, syscall.SIGHUP)
		defer stop()
	}
	if o.runs > 0 {
		return a.serveRuns(ctx, clusters[0], to, o)
	}
	return a.serveOnce(ctx, clusters, to, out, o)
}

// serveOnce serves one session and writes its report.
func (a *app) serveOnce(ctx context.Context, clusters []serve.Options, to []sink, out *sessionFiles, o *serveOptions) error {
	servers, err := startAll(clusters)
	if err != nil {
		return err
	}
	defer discardAll(servers)
	a.orderly.Store(true)
	a.describe(o, servers...)
	faults := &sessionFaults{a: a, o: o, servers: servers}
	application := &application{o: o, servers: servers, output: a.err, lang: a.errLang}
	failure, err := a.session(ctx, application, faults, out)
	if err != nil {
		return err
	}
	connected := slices.ContainsFunc(servers, func(s *serve.Server) bool {
		state, _ := s.State() // if the session has failed, stopAll says so
		return state.Now > 0
	})
	uncovered := faults.uncovered()
	f, err := stopAll(servers)
	saving := out.saveRecording(servers[0])
	if err != nil {
		return errors.Join(err, saving)
	}
	f.Session = cmp.Or(o.record, "-")
	if o.fixture == nil { // a test may end before its clients have finished, so a fixture only warns of the rest
		for i, s := range servers {
			o.allowed.enforce(f.Results[i], s.Problems(f.Results[i]))
		}
	}
	look := o.look(a)
	look.Fixture = o.asFixture
	if err := errors.Join(a.write(f, to, look), saving); err != nil {
		return err
	}
	if o.fixture != nil {
		return o.fixture.report(f, cmp.Or(commandOutcome(f, servers, true), a.checkClients(o.fixture, f, servers), faults.checkInjected(f)))
	}
	if len(o.command) == 0 {
		return exit.ForResults(f)
	}
	failure = cmp.Or(failure, commandOutcome(f, servers, connected), faults.checkInjected(f))
	if failure == nil {
		faults.tell(uncovered...)
	}
	return application.blame(failure)
}

// session announces the clusters and serves them until the command exits or a signal arrives. failure is the
// command's.
func (a *app) session(ctx context.Context, application *application, faults *sessionFaults, out *sessionFiles) (failure, err error) {
	servers, o := application.servers, application.o
	ready := serve.ReadyOf(servers...)
	ready.CA = o.ca
	if o.tls && !o.quiet {
		_, _ = fmt.Fprintf(a.err, "ca: %s\n", o.ca)
	}
	if page, err := serve.OpenPage(servers...); err != nil {
		a.note("the live page is not available: %v", err)
	} else {
		defer page.Close()
		ready.Page = page.URL()
	}
	for _, s := range servers {
		if !o.quiet {
			_, _ = fmt.Fprintf(a.err, "%s: %s\n", s.Model(), s.Bootstrap())
		}
	}
	if err := faults.apply(); err != nil {
		return nil, err
	}
	if err := out.announce(ready); err != nil {
		return nil, usage("--ready-file: %w", err)
	}
	if url := ready.Page; url != "" && !o.quiet && !o.asFixture { // a fixture shows the log only after the session
		if a.langSet {
			url += "&lang=" + a.lang.value
		}
		_, _ = fmt.Fprintf(a.err, "page: %s\n", url)
	}
	application.ready, application.readyFile = ready, out.own
	return application.run(ctx, func(ctx context.Context, env []string) (failure, err error) {
		if len(o.command) > 0 {
			return a.runChild(ctx, o.command, env)
		}
		if o.fixture != nil {
			return nil, o.fixture.serve(ctx, ready, env)
		}
		if !o.quiet {
			a.note("the clock starts when the first client connects; inject faults on the page or with 'mqsim fault kill HOST'; Ctrl-C prints the report")
		}
		<-ctx.Done()
		return nil, nil
	})
}

// describe says what is simulated.
func (a *app) describe(o *serveOptions, servers ...*serve.Server) {
	for _, s := range servers {
		if !o.quiet {
			a.log("mqsim: %s", s.Describe())
		}
	}
}

// encrypt gives the clusters one certificate, and returns the name of a temporary file with its authority.
func encrypt(clusters []serve.Options) (string, error) {
	certificate, err := serve.NewCertificate(clusters[0].Host())
	if err != nil {
		return "", err
	}
	for i := range clusters {
		clusters[i].TLS = certificate
	}
	f, err := os.CreateTemp("", "mqsim-ca-*.pem")
	if err != nil {
		return "", err
	}
	_, err = f.Write(certificate.Authority)
	if err = errors.Join(err, f.Close()); err != nil {
		return "", errors.Join(err, os.Remove(f.Name()))
	}
	return f.Name(), nil
}

// logins reads the arguments of --user.
func logins(args []string) (users map[string]string, err error) {
	for _, arg := range args {
		name, password, _ := strings.Cut(arg, ":")
		if name == "" || password == "" {
			return nil, usage("--user %s: expected NAME:PASSWORD", name)
		}
		if users == nil {
			users = map[string]string{}
		}
		users[name] = password
	}
	return users, nil
}

// share leaves users, virtual hosts and definitions to those of several clusters that have them.
func share(clusters []serve.Options) {
	rabbit := slices.ContainsFunc(clusters, func(c serve.Options) bool { return c.Model == "rabbitmq" })
	for i := range clusters {
		c := &clusters[i]
		if rabbit && c.Model != "rabbitmq" {
			c.VHosts, c.Definitions, c.DefinitionsFile = nil, "", ""
		}
		if len(clusters) > 1 && c.Model == "rocketmq" {
			c.Users = nil
		}
	}
}

// startAll starts clusters, each in a world of its own. A port that was asked for is that of the first one's first server.
func startAll(clusters []serve.Options) (servers []*serve.Server, err error) {
	for i, opt := range clusters {
		if i > 0 && opt.Port > 0 && opt.Port == clusters[0].Port {
			for _, s := range servers {
				opt.Port += len(s.Ready().Brokers)
			}
		}
		if opt.AdvertisedPort > 0 {
			opt.AdvertisedPort += opt.Port - clusters[0].Port
		}
		s, err := serve.Start(opt)
		if err != nil {
			discardAll(servers)
			return nil, err
		}
		servers = append(servers, s)
	}
	return servers, nil
}

func discardAll(servers []*serve.Server) {
	for _, s := range servers {
		s.Discard()
	}
}

// stopAll ends the sessions with one report.
func stopAll(servers []*serve.Server) (*result.File, error) {
	var all *result.File
	var errs []error
	for _, s := range servers {
		f, err := s.Stop()
		switch {
		case err != nil:
			errs = append(errs, err)
		case all == nil:
			all = f
		default:
			all.Results = append(all.Results, f.Results...)
		}
	}
	return all, errors.Join(errs...)
}

// served is what to serve: systems of a scenario, or healthy clusters.
func (a *app) served(args []string, o *serveOptions) ([]serve.Options, error) {
	var mu sync.Mutex // the log has several writers
	users, err := logins(o.users)
	if err != nil {
		return nil, err
	}
	common := serve.Options{Users: users, VHosts: o.vhosts, Set: o.sets, Topics: o.topics, Seed: o.seed, IP: o.listen, Port: o.port, Lang: a.errLang,
		MaxBytes: int64(o.memory) << 20}
	common.Workers, common.AllowLoss = o.workerNames(), o.allowLoss
	if o.defined != "" {
		f, err := readInput(o.defined)
		if err != nil {
			return nil, usage("--definitions: %w", err)
		}
		common.Definitions, common.DefinitionsFile = string(f.Data), f.Name
	}
	common.Log = func(line string) {
		mu.Lock()
		defer mu.Unlock()
		if !o.quiet {
			a.log("mqsim: note: %s", line)
		}
	}
	switch {
	case o.port < -1 || o.port > 65535:
		return nil, usage("--port %d is not a valid port", o.port)
	case o.memory < 1:
		return nil, usage("--memory %d: must be at least 1", o.memory)
	case o.chaos < 0 || o.chaos > 24*time.Hour:
		return nil, usage("--chaos=%s: expected a duration between 0 and 24h", o.chaos)
	case len(args) == 0 && len(o.systems) > 0:
		return nil, usage("--systems requires a scenario, but none is given")
	case len(args) == 0 && a.caseName != "":
		return nil, usage(caseWithoutScenario)
	case len(args) > 0 && len(o.servers) > 0:
		return nil, usage("a scenario defines its own servers: omit --kafka, --rocketmq and --rabbitmq, or change the number with --set")
	case len(args) == 0:
		return a.healthy(common, o)
	}
	return a.staged(args[0], common, o)
}

// healthy are clusters without faults. Settings go to the clusters that they are for.
func (a *app) healthy(common serve.Options, o *serveOptions) (all []serve.Options, err error) {
	if len(o.servers) == 0 {
		three := 3
		o.servers["kafka"] = &three
	}
	for _, model := range serve.Models() {
		if n := o.servers[model]; n != nil {
			opt := common
			opt.Model, opt.Brokers = model, *n
			if model == "rabbitmq" && len(o.servers) > 1 {
				opt.Topics = nil
			}
			opt.Set = slices.DeleteFunc(slices.Clone(o.sets), func(set string) bool {
				other, _, _ := strings.Cut(set, ".")
				return other != model && o.servers[other] != nil
			})
			if o.asFixture {
				opt.Set = withFixtureVersion(model, opt.Set)
			}
			if opt.Port < 0 {
				opt.Port = serve.UsualPort(model)
			}
			all = append(all, opt)
		}
	}
	return all, nil
}

// staged are systems of a scenario: those named, else the first one that can be served, of Kafka if there is any.
func (a *app) staged(name string, common serve.Options, o *serveOptions) (all []serve.Options, err error) {
	sc, entry, err := a.openOne(name, serve.ModelSettings(o.sets), o.systems...)
	if err != nil {
		return nil, err
	}
	if _, err := keepSystems(o.systems, [][]string{sc.Names()}); err != nil {
		return nil, err
	}
	common.File, common.Text = entry.File, string(entry.Data)
	for _, model := range serve.Models() {
		for _, sys := range sc.Systems {
			switch {
			case sys.Model != model || (len(o.systems) > 0 && !slices.Contains(o.systems, sys.Name)):
			case len(o.systems) == 0 && len(all) > 0:
			case len(all) > 0 && all[len(all)-1].Model == model:
				return nil, usage("%s and %s are both %s: only one of them can be served", all[len(all)-1].System, sys.Name, model)
			default:
				opt := common
				opt.System, opt.Model = sys.Name, model
				if opt.Port < 0 {
					opt.Port = serve.UsualPort(model)
				}
				all = append(all, opt)
			}
		}
	}
	if len(all) == 0 {
		return nil, usage("%s has no system that can be served (%s)", name, strings.Join(serve.Models(), ", "))
	}
	return all, nil
}
