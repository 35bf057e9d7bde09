package startup

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"github.com/mqsim/mqsim/cmd/internal/importer/deployment"
	"github.com/mqsim/mqsim/cmd/internal/importer/source"
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/base/lazyregexp"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/result"
)

// This file has the checks with which a Kafka server validates its own settings (KafkaConfig.validateValues).

// startup is the configuration of one server while it is validated.
type startup struct {
	*deployment.Machine
	version           string // "" if it is assumed
	bound, advertised []deployment.Listener
	controllerNames   []string
	whole             bool // the image adds no listeners or ids that are not known, so a missing setting is missing
}

// checkStartup reports the settings with which a server does not start.
func (k kafkaCheck) checkStartup(m *deployment.Machine) {
	kraft := k.KRaft
	report := func(it source.Item, why result.Text) (found bool) {
		if !why.IsZero() {
			k.r.broken(m, it, stops, why)
		}
		return !why.IsZero()
	}
	s := startup{Machine: m, version: k.Version, bound: deployment.ListenersOf(m.Items.Get("listeners")),
		advertised:      deployment.ListenersOf(m.Items.Get("advertised.listeners")),
		controllerNames: m.ControllerListeners(),
		whole: (m.Complete || (m.Loose && !m.Counted) || k.r.installedWhole(m)) &&
			!slices.ContainsFunc(m.Items, func(it source.Item) bool { return it.From != "" })}
	if it, why := s.idError(kraft); m.Loose && capitals.MatchString(it.Value) {
		k.r.Log.Assume("kafka", it.At, it.Name, source.UnresolvedValue)
	} else {
		report(it, why)
	}
	report(s.classError(kraft))
	report(s.quotingError())
	if id := m.ClusterID; hasMalformedID(kraft, s, id) {
		report(id, i18n.T("before 3.7, Kafka formats its storage only with a cluster id that is a UUID in Base64"))
	}
	for _, name := range []string{"listeners", "advertised.listeners", "listener.security.protocol.map", "controller.listener.names", "process.roles"} {
		if value := m.Items.Get(name); source.Unset(deployment.ListenerAddress.ReplaceAllString(value, "")) || m.Wired() {
			return
		}
	}
	if !report(s.syntaxError()) && !report(s.listenerError()) && !report(s.saslError()) && !m.Items.Has("zookeeper.metadata.migration.enable") {
		if !report(s.controllerError()) && s.whole {
			k.checkFragment(m)
		}
	}
}

// hasMalformedID says that the version needs a UUID as its cluster id, and gets something else.
func hasMalformedID(kraft bool, s startup, id source.Item) bool {
	return kraft && s.before("3.7") && id.Value != "" && !source.Unset(id.Value) && !uuid.MatchString(id.Value)
}

// checkFragment names a setting of KRaft that a file with listeners lacks. That proves no fault, because a script or
// --override may add it.
func (k kafkaCheck) checkFragment(m *deployment.Machine) {
	it := cmp.Or(m.Items.Find("process.roles"), deployment.Voters(m.Items))
	if it == nil || !m.Loose || (!m.Items.Has("listeners") && !m.Items.Has("advertised.listeners")) ||
		(m.Items.Has("zookeeper.connect") && it.Name != "process.roles") {
		return
	}
	needed := [][]string{{"process.roles"}, {"node.id", "broker.id"}, {"controller.listener.names"},
		{"controller.quorum.voters", "controller.quorum.bootstrap.servers"}}
	if deployment.IsController(m) {
		needed = append(needed, []string{"listeners"})
	}
	if i := slices.IndexFunc(needed, func(names []string) bool { return !slices.ContainsFunc(names, m.Items.Has) }); i >= 0 {
		k.r.Deviates(*it, "KRaft needs %s, which this file lacks; it is assumed to be set when the server starts", needed[i][0])
	}
}

// quotingError finds an address or a role whose quotation marks reach Kafka, as they do from a list of Compose.
func (s *startup) quotingError() (source.Item, result.Text) {
	for _, name := range []string{"process.roles", "listeners", "advertised.listeners", "controller.listener.names",
		"controller.quorum.voters", "zookeeper.connect"} {
		if value := s.Items.Get(name); source.Unquoted(value) != value && (s.Loose || (s.Complete && s.Network != nil && s.Network.Project.Script == nil)) {
			return s.setting(name), i18n.Textf("%s treats the quotation marks as part of the value", "kafka")
		}
	}
	return source.Item{}, result.Text{}
}

// capitals matches a word that an installer replaces in a file, such as MYID.
var capitals = source.AnyOf(`[A-Z_]+`)

// uuid matches what Uuid.fromString accepts.
var uuid = lazyregexp.New(`^[\w-]{22}(==)?$`)

// setting returns a setting that the server has.
func (s *startup) setting(name string) source.Item {
	return *cmp.Or(s.Items.Find(name), &source.Item{})
}

// before says that the version is known, and is older than another one.
func (s *startup) before(version string) bool {
	return s.version != "" && models.CompareVersions(s.version, version) < 0
}

func (s *startup) idError(kraft bool) (source.Item, result.Text) {
	node, broker := s.Items.Get("node.id"), s.Items.Get("broker.id")
	id := cmp.Or(s.Items.Find("node.id"), s.Items.Find("broker.id"))
	number, err := strconv.Atoi(deployment.BrokerID(s.Machine))
	switch {
	case deployment.BrokerID(s.Machine) == "" || source.Unset(node+broker):
	case err != nil:
		return *id, i18n.T("the id is not a number")
	case kraft && source.Digits.MatchString(node) && source.Digits.MatchString(strings.TrimPrefix(broker, "-")) &&
		node != broker && s.setting("broker.id").From == "":
		return s.setting("broker.id"), i18n.T("broker.id and node.id differ")
	case !kraft && number > 1000 && s.whole && !s.Items.Has("reserved.broker.max.id") && !s.Items.Has("broker.id.generation.enable"):
		return *id, i18n.T("the id exceeds reserved.broker.max.id, which is 1000")
	}
	return source.Item{}, result.Text{}
}

// classError finds a class that the server cannot load, or cannot use with its coordinators.
func (s *startup) classError(kraft bool) (source.Item, result.Text) {
	image, _ := source.SplitImage(s.Version.Image)
	switch name := s.Items.Get("authorizer.class.name"); {
	case strings.HasSuffix(name, ".SimpleAclAuthorizer") && models.CompareVersions(s.version, "3.0") >= 0:
		return s.setting("authorizer.class.name"), i18n.T("this class was removed in Kafka 3.0")
	case strings.HasSuffix(name, ".AclAuthorizer") && kraft && s.Items.Has("process.roles") && !s.Items.Has("zookeeper.connect"):
		return s.setting("authorizer.class.name"), i18n.T("this authorizer needs ZooKeeper")
	case s.Complete && s.Stock && strings.Contains(s.Items.Get("metric.reporters"), "ConfluentMetricsReporter") && !confluentServer.MatchString(image):
		return s.setting("metric.reporters"), i18n.T("only Confluent Server has this class")
	}
	return source.Item{}, result.Text{}
}

var confluentServer = lazyregexp.New(`cp-(server|enterprise)`)

var (
	// literalList matches a list that has no placeholder, quotation mark or comment.
	literalList = lazyregexp.New(`^[\w.:/,\s-]*[:,][\w.:/,\s-]*$`)
	// listForms are the forms of the entries of some settings. Roles are case-sensitive (KafkaConfig.parseProcessRoles). A
	// protocol follows the last colon, in any case (parseCsvMap, SecurityProtocol.forName).
	listForms = []struct {
		name, form string
		entry      *lazyregexp.Regexp
	}{
		{"process.roles", "broker|controller", source.AnyOf(`broker controller`)},
		{"controller.quorum.voters", "ID@HOST:PORT", source.AnyOf(`.*@.*`)},
		{"listeners", "NAME://HOST:PORT", source.AnyOf(`[\w.-]+://[^/]*`)},
		{"advertised.listeners", "NAME://HOST:PORT", source.AnyOf(`[\w.-]+://[^/]*`)},
		{"listener.security.protocol.map", "NAME:PLAINTEXT|SSL|SASL_PLAINTEXT|SASL_SSL", lazyregexp.New(`(?i):\s*(SASL_)?(PLAINTEXT|SSL)$`)},
	}
)

// syntaxError finds an entry of a list that Kafka cannot parse.
func (s *startup) syntaxError() (source.Item, result.Text) {
	for _, list := range listForms {
		it := s.setting(list.name)
		if strings.HasSuffix(list.name, "listeners") && exceedsPorts(it.Value) {
			return it, i18n.T("a port exceeds 65535")
		}
		for entry := range strings.SplitSeq(it.Value, ",") {
			entry = strings.TrimSpace(entry)
			if entry != "" && !it.Guessed && literalList.MatchString(it.Value) && !list.entry.MatchString(entry) {
				return it, i18n.Textf("an entry does not have the form %s", list.form)
			}
		}
	}
	return source.Item{}, result.Text{}
}

// saslError finds a SASL mechanism between the brokers that they do not accept.
func (s *startup) saslError() (source.Item, result.Text) {
	name := strings.ToUpper(cmp.Or(s.Items.Get("inter.broker.listener.name"), s.Items.Get("security.inter.broker.protocol")))
	protocols := "," + strings.ToUpper(strings.Join(strings.Fields(s.Items.Get("listener.security.protocol.map")), ""))
	sasl := strings.Contains(protocols, ","+name+":SASL_") || (protocols == "," && strings.HasPrefix(name, "SASL_"))
	enabled := cmp.Or(s.Items.Find("listener.name."+strings.ToLower(name)+".sasl.enabled.mechanisms"), s.Items.Find("sasl.enabled.mechanisms"))
	used := cmp.Or(s.Items.Get("sasl.mechanism.inter.broker.protocol"), "GSSAPI")
	if s.whole && sasl && deployment.IsBroker(s.Machine) && enabled != nil && !source.Unset(enabled.Value+used) && !strings.Contains(enabled.Value, used) {
		return *enabled, i18n.T("the list lacks the value of sasl.mechanism.inter.broker.protocol, whose default is GSSAPI")
	}
	return source.Item{}, result.Text{}
}

func (s *startup) listenerError() (source.Item, result.Text) {
	protocols, mapped := s.mappedProtocols()
	known := s.known()
	for i, l := range slices.Concat(s.bound, s.advertised) {
		it, earlier, binds := s.setting("listeners"), s.bound[:min(i, len(s.bound))], true
		if i >= len(s.bound) { // without listeners, the images of Apache and Confluent bind the advertised ports
			it, earlier, binds = s.setting("advertised.listeners"), s.advertised[:i-len(s.bound)], s.FormatsItself && !s.Items.Has("listeners")
		}
		ofBroker := deployment.IsBroker(s.Machine) && !slices.Contains(s.controllerNames, l.Name)
		switch {
		case !deployment.HostLabel.MatchString(l.Name):
		case known && l.Port == "" && !strings.ContainsAny(l.Host, " _{[<$`%@"):
			return it, i18n.T("a listener has no port")
		case (known || mapped != "") && !slices.ContainsFunc(protocols, func(p string) bool { return strings.HasPrefix(p+":", l.Name+":") }):
			return it, i18n.Textf("listener.security.protocol.map lacks the listener %s", l.Name)
		case repeats(l, earlier, binds):
			return it, i18n.T("two listeners have the same name or port")
		case s.isUnbound(i, l, ofBroker):
			return it, i18n.Textf("%s is not among the listeners", l.Name)
		case s.Port != "" && !s.Items.Has("listeners") && l.Name != "PLAINTEXT": // the image keeps Kafka's default
			return it, i18n.Textf("%s is not among the listeners", l.Name)
		case s.advertisesWildcard(i, l, ofBroker):
			return it, i18n.T("Kafka does not advertise the address 0.0.0.0")
		}
	}
	return s.interBrokerError()
}

// mappedProtocols returns the entries of listener.security.protocol.map or its default, and the value as it is set.
func (s *startup) mappedProtocols() ([]string, string) {
	protocols := slices.Concat(s.controllerNames, []string{"PLAINTEXT", "SSL", "SASL_PLAINTEXT", "SASL_SSL", "CONTROLLER"})
	mapped := s.Items.Get("listener.security.protocol.map")
	if mapped != "" {
		protocols = strings.FieldsFunc(strings.ToUpper(mapped), func(r rune) bool { return strings.ContainsRune(", \t\n\"'", r) })
	}
	return protocols, mapped
}

// repeats says that a listener has the name of an earlier one or, if they are bound, its port.
func repeats(l deployment.Listener, earlier []deployment.Listener, binds bool) bool {
	return slices.ContainsFunc(earlier, func(o deployment.Listener) bool {
		return o.Name == l.Name || (binds && o.Port == l.Port && source.Digits.MatchString(l.Port) && l.Port != "0" && !strings.Contains(o.Host+l.Host, "["))
	})
}

// isUnbound says that the listener at index i of the bound and the advertised ones is only advertised.
func (s *startup) isUnbound(i int, l deployment.Listener, ofBroker bool) bool {
	return i >= len(s.bound) && len(s.bound) > 0 && !hasListener(s.bound, l.Name) && (ofBroker || s.before("3.9"))
}

// advertisesWildcard says that the listener at index i of the bound and the advertised ones is advertised as 0.0.0.0.
func (s *startup) advertisesWildcard(i int, l deployment.Listener, ofBroker bool) bool {
	return l.Host == "0.0.0.0" &&
		(i >= len(s.bound) || (ofBroker && s.whole && !s.Items.Has("advertised.listeners") && !s.Items.Has("advertised.host.name")))
}

// known says that no other file or script adds to the server's listeners.
func (s *startup) known() bool { return s.Complete || (s.Loose && !s.Counted) }

// interBrokerError finds what is wrong with the listener between the brokers.
func (s *startup) interBrokerError() (source.Item, result.Text) {
	name, known := s.InterBrokerName(), s.known()
	switch {
	case !deployment.HostLabel.MatchString(name):
	case s.Items.Get("inter.broker.listener.name") != "" && s.Items.Get("security.inter.broker.protocol") != "":
		return s.setting("security.inter.broker.protocol"), i18n.T("inter.broker.listener.name is set too")
	case !deployment.IsBroker(s.Machine):
	case slices.Contains(s.controllerNames, name):
		return s.setting("controller.listener.names"), i18n.Textf("the listener between the brokers, %s, is that of the controllers", name)
	case (known || s.Items.Has("inter.broker.listener.name")) && len(s.advertised) > 0 && !hasListener(s.advertised, name):
		return s.setting("advertised.listeners"), i18n.Textf("the listener between the brokers, %s, is not advertised", name)
	case s.whole && len(s.bound) > 0 && !hasListener(s.bound, name):
		return s.setting("listeners"), i18n.Textf("%s is not among the listeners", name)
	}
	return source.Item{}, result.Text{}
}

func hasListener(list []deployment.Listener, names ...string) bool {
	return slices.ContainsFunc(list, func(l deployment.Listener) bool { return slices.Contains(names, l.Name) })
}

func (s *startup) controllerError() (source.Item, result.Text) {
	kraft, controller := s.Items.Get("process.roles") != "", deployment.IsController(s.Machine)
	names := s.Items.Get("controller.listener.names")
	// A file without listeners may be a fragment; a container that was read completely is not.
	required := s.isAllSet()
	switch {
	case s.hasControllerNamesWithZooKeeper(kraft):
		return s.setting("controller.listener.names"), i18n.T("this setting must be empty with ZooKeeper")
	case !kraft:
	case required && !s.Items.Has("node.id") && !s.Items.Has("broker.id"):
		return s.setting("process.roles"), i18n.Textf("KRaft needs %s, which is not set", "node.id")
	case required && !s.Items.Has("controller.quorum.voters") && (!s.Items.Has("controller.quorum.bootstrap.servers") || s.before("3.9")):
		return s.setting("process.roles"), i18n.Textf("KRaft needs %s, which is not set", "controller.quorum.voters")
	case required && controller && !s.Items.Has("controller.quorum.voters") && s.FormatsItself:
		return s.setting("controller.quorum.bootstrap.servers"), i18n.T(
			"the image formats the storage without initial controllers, which needs controller.quorum.voters")
	case required && len(s.controllerNames) == 0:
		return s.setting("process.roles"), i18n.Textf("KRaft needs %s, which is not set", "controller.listener.names")
	case s.bindsNoControllerListener(controller, required):
		return s.setting("process.roles"), i18n.T("a controller lacks the listener that controller.listener.names names")
	default:
		return s.controllerListenerError(controller, names)
	}
	return source.Item{}, result.Text{}
}

// bindsNoControllerListener says that the image derives a controller's listeners from advertised ones that lack its own.
func (s *startup) bindsNoControllerListener(controller, required bool) bool {
	return required && s.FormatsItself && controller && len(s.bound) == 0 && !hasListener(s.advertised, s.controllerNames...)
}

// controllerListenerError compares the listeners of a KRaft server with its roles.
func (s *startup) controllerListenerError(controller bool, names string) (source.Item, result.Text) {
	switch {
	case len(s.controllerNames) == 0 || len(s.bound) == 0:
	case names != strings.ToUpper(names):
		if controller {
			return s.setting("controller.listener.names"), i18n.T("Kafka finds the controllers' listener only if this name is in capitals")
		}
	case !controller && s.Items.Get("listener.security.protocol.map") != "" &&
		!strings.Contains(strings.ToUpper(s.Items.Get("listener.security.protocol.map")), s.controllerNames[0]):
		return s.setting("listener.security.protocol.map"), i18n.Textf("listener.security.protocol.map lacks the listener %s", source.Short(s.controllerNames[0]))
	case !controller && hasListener(s.bound, s.controllerNames...):
		return s.setting("listeners"), i18n.T("a server without the controller role has the controllers' listener")
	case controller && !hasListener(s.bound, s.controllerNames...):
		return s.setting("listeners"), i18n.T("a controller lacks the listener that controller.listener.names names")
	case !deployment.IsBroker(s.Machine) && slices.ContainsFunc(s.bound, func(l deployment.Listener) bool { return !slices.Contains(s.controllerNames, l.Name) }):
		return s.setting("listeners"), i18n.T("a server without the broker role has a listener that is not in controller.listener.names")
	default:
		return s.advertisedControllerError()
	}
	return source.Item{}, result.Text{}
}

// advertisedControllerError applies the rules on advertising the controllers' listener, which depend on the version.
func (s *startup) advertisedControllerError() (source.Item, result.Text) {
	switch {
	case !s.before("3.1") && s.before("3.9") && hasListener(s.advertised, s.controllerNames...):
		return s.setting("advertised.listeners"), i18n.T("before Kafka 3.9, the controllers' listener must not be advertised")
	case s.version == "3.9.0" && !hasListener(s.advertised, s.controllerNames...) && // KAFKA-18281
		slices.ContainsFunc(s.bound, func(l deployment.Listener) bool { return l.Name == s.controllerNames[0] && l.Host == "0.0.0.0" }):
		return s.setting("listeners"), i18n.T("Kafka 3.9.0 rejects 0.0.0.0 as the address of the controllers' listener")
	}
	return source.Item{}, result.Text{}
}

// hasControllerNamesWithZooKeeper says that a broker without KRaft has a setting which only KRaft allows.
func (s *startup) hasControllerNamesWithZooKeeper(kraft bool) bool {
	return !kraft && s.whole && s.Items.Has("zookeeper.connect") && len(s.controllerNames) > 0 && models.CompareVersions(s.version, "3.1") >= 0
}

// isAllSet says that a setting which the server lacks is set nowhere else.
func (s *startup) isAllSet() bool {
	return s.whole && (s.Complete || (len(s.advertised) > 0 && len(s.bound) > 0))
}
