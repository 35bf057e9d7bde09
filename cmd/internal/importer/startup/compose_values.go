package startup

import (
	"net/netip"
	"slices"
	"strconv"
	"strings"

	"github.com/mqsim/mqsim/cmd/internal/importer/deployment"
	"github.com/mqsim/mqsim/cmd/internal/importer/source"
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/base/lazyregexp"
)

// This file checks the values of those keys of a Compose service that are harmless if they are valid.

var (
	restartPolicy = source.AnyOf(`no none false always unless-stopped on-failure(:\d+)?`)
	longPort      = lazyregexp.New(`(?:^|:)(\d{5,9})\b`)
)

// exceedsPorts says that a text has a port above 65535.
func exceedsPorts(text string) bool {
	return slices.ContainsFunc(longPort.FindAllStringSubmatch(text, -1), func(found []string) bool {
		n, _ := strconv.Atoi(found[1]) // it has only digits
		return n > 65535
	})
}

// checkValues warns of the values with which Docker does not create a server's container.
func (r *Runner) checkValues(p *deployment.Project, t *source.Tree, m *deployment.Machine) {
	reject := func(name string, v *source.Tree) {
		r.Log.Assume(m.Model, v.At, name, "Docker does not accept this value here; the server is simulated as running")
	}
	if v := t.Peek("restart"); malformed(v, restartPolicy) {
		reject("restart", v)
	}
	for _, v := range t.Items("ports") {
		if exceedsPorts(v.Text) {
			reject("ports", v)
		}
	}
	for _, v := range t.Items("links") {
		if name, _, _ := strings.Cut(v.Text, ":"); !source.Unset(v.Text) && p.Services.Peek(name) == nil {
			r.Log.Assume(m.Model, v.At, "links",
				"no service is called %s, so Compose rejects the project; if another file defines it, pass that file too", source.Short(name))
		}
	}
	for _, k := range t.Pairs("networks") {
		if v := k.Value.Peek("ipv4_address"); outsideSubnets(v.Str(), p.Networks.Items(k.Name, "ipam", "config")) {
			r.suspect(m, source.Item{Name: "ipv4_address", At: v.At}, notCreated, i18n.T("the address is in no subnet of the network"), "Docker")
		}
	}
}

// outsideSubnets says that an address and the subnets of its network are known, and that none contains it.
func outsideSubnets(text string, configs []*source.Tree) bool {
	address, err := netip.ParseAddr(text)
	return err == nil && len(configs) > 0 && !slices.ContainsFunc(configs, func(t *source.Tree) bool {
		subnet, err := netip.ParsePrefix(t.Str("subnet"))
		return err != nil || subnet.Contains(address)
	})
}
