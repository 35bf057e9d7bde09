package importer

import (
	"net/netip"
	"slices"
	"strconv"
	"strings"

	"github.com/mqsim/mqsim/internal/text/i18n"
	"github.com/mqsim/mqsim/internal/text/lazyregexp"
)

// This file checks the values of those keys of a Compose service that are harmless if they are valid.

var (
	restartPolicy = anyOf(`no none false always unless-stopped on-failure(:\d+)?`)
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
func (r *reader) checkValues(p *project, t *tree, m *machine) {
	reject := func(name string, v *tree) {
		r.assume(m.model, v.at, name, "Docker does not accept this value here; the server is simulated as running")
	}
	if v := t.peek("restart"); malformed(v, restartPolicy) {
		reject("restart", v)
	}
	for _, v := range t.items("ports") {
		if exceedsPorts(v.text) {
			reject("ports", v)
		}
	}
	for _, v := range t.items("links") {
		if name, _, _ := strings.Cut(v.text, ":"); !unset(v.text) && p.services.peek(name) == nil {
			r.assume(m.model, v.at, "links", "no service is called %s, so Compose rejects the project; if another file defines it, pass that file too", short(name))
		}
	}
	for _, k := range t.pairs("networks") {
		if v := k.value.peek("ipv4_address"); outsideSubnets(v.str(), p.networks.items(k.name, "ipam", "config")) {
			r.suspect(m, item{name: "ipv4_address", at: v.at}, notCreated, i18n.T("the address is in no subnet of the network"), "Docker")
		}
	}
}

// outsideSubnets says that an address and the subnets of its network are known, and that none contains it.
func outsideSubnets(text string, configs []*tree) bool {
	address, err := netip.ParseAddr(text)
	return err == nil && len(configs) > 0 && !slices.ContainsFunc(configs, func(t *tree) bool {
		subnet, err := netip.ParsePrefix(t.str("subnet"))
		return err != nil || subnet.Contains(address)
	})
}
