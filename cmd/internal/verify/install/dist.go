// Package install finds installed distributions of the brokers, and fetches pinned ones with Maven or micromamba.
package install

import (
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"

	"github.com/mqsim/mqsim/internal/base/i18n"
)

// Distribution is one release of a broker.
type Distribution struct {
	Model   string
	Version string
	// Home is the directory of the distribution, and Lib that of its jars or plugins. Lib is "" until it is fetched.
	Home, Lib string
}

// layouts say which file gives away the product and the version of a distribution.
var layouts = []struct{ model, lib, file string }{
	{"kafka", "libs", `^kafka_2\.\d+-(\d+\.\d+\.\d+)\.jar$`},
	{"rocketmq", "lib", `^rocketmq-broker-(\d+\.\d+\.\d+)\.jar$`},
	{"rabbitmq", "plugins", `^rabbit-(\d+\.\d+\.\d+)(\.ez)?$`},
	{"rabbitmq", "lib/rabbitmq/plugins", `^rabbit-(\d+\.\d+\.\d+)(\.ez)?$`},
}

// Open identifies the distribution in a directory.
func Open(dir string) (Distribution, error) {
	home, err := filepath.Abs(dir)
	if err != nil {
		return Distribution{}, err
	}
	for _, l := range layouts {
		lib, pattern := filepath.Join(home, l.lib), regexp.MustCompile(l.file)
		files, _ := os.ReadDir(lib) // each product has only one of these directories
		for _, f := range files {
			if m := pattern.FindStringSubmatch(f.Name()); m != nil {
				return Distribution{Model: l.model, Version: m[1], Home: home, Lib: lib}, nil
			}
		}
	}
	return Distribution{}, i18n.Errorf("%s is not a distribution of a broker: it has no libs/kafka_*.jar, lib/rocketmq-broker-*.jar or plugins/rabbit-*", dir)
}

// Line returns the major and minor number of a version: 3.9 for 3.9.1.
func Line(version string) string {
	parts := strings.Split(version, ".")
	return strings.Join(parts[:min(2, len(parts))], ".")
}

// Installed reports whether the distribution is on this machine.
func (d Distribution) Installed() bool { return d.Lib != "" }

// Tool returns the path of a program, preferring the distribution's own. It returns "" if there is none.
func (d Distribution) Tool(name string) string {
	for _, candidate := range []string{filepath.Join(d.Home, "bin", name), name} {
		if path, err := exec.LookPath(candidate); err == nil {
			return path
		}
	}
	return ""
}

// MissingTools names the programs that fetching and running the distribution need and the machine lacks.
func (d Distribution) MissingTools() (missing []i18n.Text) {
	need := func(needed bool, tool string, remedy i18n.Msg) {
		if needed && d.Tool(tool) == "" {
			missing = append(missing, i18n.Textf("%s is not on the PATH: %s", tool, remedy))
		}
	}
	erlang := d.Model == "rabbitmq"
	need(!erlang, "javac", "install a JDK 17 or later, such as the package default-jdk-headless")
	need(!erlang && !d.Installed(), "mvn", "install Maven, such as the package maven")
	need(erlang && !d.Installed(), "micromamba", "install it as https://mamba.readthedocs.io describes")
	need(erlang && d.Installed(), "escript", "install the Erlang release that this RabbitMQ needs")
	return missing
}
