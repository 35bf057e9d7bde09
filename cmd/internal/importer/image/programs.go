package image

import (
	"cmp"
	"path"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/cmd/internal/importer/deployment"
	"github.com/mqsim/mqsim/cmd/internal/importer/eval/shell"
	"github.com/mqsim/mqsim/cmd/internal/importer/product"
	"github.com/mqsim/mqsim/cmd/internal/importer/source"
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/base/lazyregexp"
	"github.com/mqsim/mqsim/result"
)

// This file accounts for how a command calls the brokers' programs. Their paths and arguments are known to work, or are
// named.

var (
	brokerProgram = source.AnyOf(`kafka-(server-start|storage|topics|configs) mq(broker|namesrv|controller|admin)`)
	// movesPrograms matches the shell code after which a program may be found in another place.
	movesPrograms = lazyregexp.New(`\bPATH=|\b(ln|alias|pushd|tar|unzip|source)\s|\bcd\s+["']?[^/"'\s]`)
)

// AbsentProgram says that the unchanged image of a container is not known to have a program where a call looks for it.
func AbsentProgram(c *deployment.Container, call *shell.Call) result.Text {
	p := c.KnownImage()
	if !hasStockPrograms(c) || mayBeInHome(c, call) ||
		call.File == "" || source.Unset(call.Path) || call.Setup || call.Remote || (!brokerProgram.MatchString(call.Name) && !otherStart.MatchString(call.Path)) ||
		c.OnPath(path.Base(call.Path)) || movesPrograms.MatchString(shell.Joined(c.CommandLine())+strings.Join(c.Trace.Scripts, "\n")) {
		return result.Text{}
	}
	number := `[\d.]+`
	if v := product.ImageVersion(p.Model, c.Image); v.From == "" && strings.Count(v.Number, ".") == 2 {
		number = v.Number
	}
	known := source.AnyOf(strings.ReplaceAll(p.Programs, "VERSION", number))
	if known.MatchString(call.File) || (known.MatchString(call.Path) && !strings.Contains(call.Path, "/")) || c.MountAt(call.File) != nil {
		return result.Text{}
	}
	if !strings.Contains(call.File, "/") {
		return i18n.Textf("%s is not on the PATH of the image %s", source.Short(call.Path), p.Name)
	}
	return i18n.Textf("the image %s is not known to have %s", p.Name, source.Short(call.File))
}

// mayBeInHome says that the path of a program can begin with a variable of the image, such as ROCKETMQ_HOME, which the shell evaluates to ".".
func mayBeInHome(c *deployment.Container, call *shell.Call) bool {
	return strings.HasPrefix(call.Path, "./") &&
		slices.ContainsFunc(source.SortedKeys(c.Trace.Variables), func(name string) bool { return strings.HasSuffix(name, "HOME") && !c.Env.Has(name) })
}

// otherStart matches the start scripts that only one vendor's images have.
var otherStart = lazyregexp.New(`^/etc/(confluent|kafka)/docker/|^/opt/bitnami/scripts/`)

// knownOptions are the options of the programs that are read or harmless.
var knownOptions = map[string]*lazyregexp.Regexp{
	"kafka-server-start": source.AnyOf(`-daemon --override`),
	"mqbroker":           source.AnyOf(`-[cn] -p[cm] --(configFile|namesrvAddr|enable-proxy|proxyConfigPath|proxyMode)`),
	"mqnamesrv":          source.AnyOf(`-[cn] --(configFile|namesrvAddr)`),
	"mqcontroller":       source.AnyOf(`-[cn] --configFile`),
	"rabbitmq-server":    source.AnyOf(`--?detached`),
	"kafka-storage":      source.AnyOf(`-[tcgSsN] --(cluster-id|config|ignore-formatted|add-scram|standalone|(no-)?initial-controllers)`),
}

// inertOption matches a program followed by an option that sets no id, address, cookie or file of settings.
var inertOption = source.AnyOf(`kafka-storage-.* kafka-server-start-(name|loggc) rabbitmq-server-(mnesia|ra|aten|osiris|khepri|noinput|noshell)`)

var optionName = lazyregexp.New(`^--?[a-zA-Z][a-zA-Z.-]*$`)

// accountForOptions names the other options of the commands that prepare and start a server.
func (s *Server) accountForOptions() {
	for _, c := range s.Trace.Calls {
		known := knownOptions[c.Name]
		if known == nil || c.Remote {
			continue
		}
		for i, w := range c.Args {
			name, _, _ := strings.Cut(w.Text, "=")
			value := i > 0 && slices.Contains([]string{"-t", "--cluster-id", "-setcookie"}, c.Args[i-1].Text) // it can begin with a hyphen
			if optionName.MatchString(name) && !known.MatchString(name) && !value {
				s.leftover(!inertOption.MatchString(c.Name+name), cmp.Or(w.At, c.At), name, "this option of %s was not read", c.Name)
			}
		}
	}
}

// hasStockPrograms says that a container has just the programs of a known image, in their usual places.
func hasStockPrograms(c *deployment.Container) bool {
	p := c.KnownImage()
	return p != nil && p.Programs != "" && !c.Builds && c.Built == nil && !inOwnRegistry(c.Image.Str()) && !c.Env.Has("PATH")
}
