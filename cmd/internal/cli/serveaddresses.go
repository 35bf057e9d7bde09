package cli

import (
	"errors"
	"net"
	"strconv"
	"strings"

	"github.com/spf13/pflag"

	"github.com/mqsim/mqsim/serve"
)

// tokenVariable has the token of a control endpoint that is named by --control.
const tokenVariable = "MQSIM_TOKEN"

// addressOptions are the flags that let other machines and containers reach a served cluster.
type addressOptions struct {
	advertise string // HOST[:PORT]
	control   string // [ADDRESS:]PORT
}

func (o *addressOptions) register(a *app, fs *pflag.FlagSet) {
	fs.StringVar(&o.advertise, "advertise", "", a.say("tell clients to connect to `HOST[:PORT]` instead of --listen and --port, as for a container"))
	fs.StringVar(&o.control, "control", "", a.say("accept faults at `[ADDRESS:]PORT` instead of a free local port; MQSIM_TOKEN sets the token"))
}

// apply gives the clusters their addresses. Each has a control port of its own; the session spreads the advertised ports.
func (o *addressOptions) apply(clusters []serve.Options, token string) error {
	var problems []error
	host, port, ok := splitAddress(o.advertise)
	if !ok {
		problems = append(problems, usage("--advertise %s: expected HOST or HOST:PORT, with a port from 1 to 65535", o.advertise))
	}
	control := o.control
	if control != "" && !strings.Contains(control, ":") {
		control = "127.0.0.1:" + control
	}
	controlIP, controlPort, _ := splitAddress(control)
	if control != "" && controlPort == 0 {
		problems = append(problems, usage("--control %s: expected PORT or ADDRESS:PORT, with a port from 1 to 65535", o.control))
	}
	for i := range clusters {
		c := &clusters[i]
		c.Advertise, c.AdvertisedPort = host, port
		if control != "" {
			c.ControlIP, c.ControlPort, c.Token = controlIP, controlPort+i, token
		}
	}
	return errors.Join(problems...)
}

// splitAddress reads HOST or HOST:PORT. An IPv6 address needs brackets only before a port.
func splitAddress(address string) (host string, port int, ok bool) {
	if bare := strings.TrimSuffix(strings.TrimPrefix(address, "["), "]"); net.ParseIP(bare) != nil {
		return bare, 0, true
	}
	if !strings.Contains(address, ":") {
		return address, 0, true
	}
	host, digits, splitErr := net.SplitHostPort(address)
	number, numberErr := strconv.ParseUint(digits, 10, 16)
	if splitErr != nil || numberErr != nil || number == 0 || host == "" {
		return "", 0, false
	}
	return host, int(number), true
}
