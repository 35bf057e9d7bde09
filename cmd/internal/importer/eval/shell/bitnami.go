package shell

import (
	"slices"
	"strings"

	"github.com/mqsim/mqsim/cmd/internal/importer/source"
)

// bitnamiFunction evaluates the functions with which the init containers of Bitnami's charts edit a configuration file,
// whether the script defines them or takes them from the image. It reports whether the command is one of them.
func (sh *Shell) bitnamiFunction(c *Call) bool {
	args := TextsOf(c.Args)
	if c.Path == "kafka_server_conf_set" {
		args = append([]string{sh.Get("KAFKA_CONF_FILE").Str}, args...)
	}
	if len(args) < 3 || args[0] == "" {
		return false
	}
	switch c.Path {
	case "kafka_conf_set", "kafka_common_conf_set", "kafka_server_conf_set":
		quiet := *sh
		if args[1] == "node.id" || args[1] == "broker.id" { // a restarted server takes its id from its volume
			quiet.Doubt = 0
			if strings.Contains(args[2], source.Opaque) {
				return true
			}
		}
		quiet.system().WriteFile(args[0], source.DocumentOf(args[1]+"="+strings.Join(args[2:], ",")+"\n", sh.At), true)
		return true
	case "replace_in_file":
		flags := []string{"-i", "-E"}
		if slices.Contains(args[3:], "false") {
			flags = flags[:1]
		}
		sed := &Call{Name: "sed", At: c.At}
		for _, text := range append(flags, "s~"+args[1]+"~"+args[2]+"~g", args[0]) {
			sed.Args = append(sed.Args, Word{text, c.At})
		}
		return sh.sed(sed)
	}
	return false
}
