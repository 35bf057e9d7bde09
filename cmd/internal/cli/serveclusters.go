package cli

import (
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/spf13/pflag"

	"github.com/mqsim/mqsim/cmd/internal/importer/inputs"
	"github.com/mqsim/mqsim/internal/base/credential"
	"github.com/mqsim/mqsim/internal/base/shell"
	"github.com/mqsim/mqsim/serve"
)

// served is what to serve: systems of a scenario, or healthy clusters.
func (a *app) served(args []string, o *serveOptions) ([]serve.Options, error) {
	var mu sync.Mutex // the log has several writers
	users, err := logins(o.users)
	if err != nil {
		return nil, err
	}
	common := serve.Options{Users: users, VHosts: o.vhosts, Set: o.sets, Topics: o.topics, Seed: o.seed, IP: o.listen, Port: o.port, Lang: a.errLang,
		MaxBytes: int64(o.memory) << 20, AllowLoss: o.allowLoss}
	if o.defined != "" {
		f, err := inputs.ReadFile(o.defined)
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

// clusterWords returns the arguments that describe the cluster, quoted for a shell. Reports print them, so they have no passwords.
func clusterWords(fs *pflag.FlagSet, args []string) (words []string) {
	for _, arg := range args {
		words = append(words, shell.Word(arg))
	}
	for _, name := range append(serve.Models(), "case", "systems", "topic", "set", "user", "vhost", "definitions", "tls", "listen", "port", "memory",
		"allow-loss", "allow-problem", "worker", "advertise", "control") {
		f := fs.Lookup(name)
		if !f.Changed {
			continue
		}
		values := []string{f.Value.String()}
		if list, ok := f.Value.(pflag.SliceValue); ok {
			values = list.GetSlice()
		} else if name == "topic" {
			values[0] = strings.Trim(values[0], "[]")
		}
		for _, value := range values {
			if user, _, _ := strings.Cut(value, ":"); name == "user" {
				value = user + ":" + credential.Redacted
			}
			words = append(words, "--"+name+"="+shell.Word(value))
		}
	}
	return words
}
