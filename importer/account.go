package importer

import (
	"cmp"
	"path"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/internal/text/i18n"
	"github.com/mqsim/mqsim/internal/text/lazyregexp"
	"github.com/mqsim/mqsim/models"
)

// This file accounts for what the readers left over. Each key, variable, command and mount of a server is read, is known
// to be harmless, or is named with its place as not read.

var (
	// commonKeys matches the keys that concern names, images, networking, security, monitoring, scheduling and the JVM.
	commonKeys = lazyregexp.New(`(?i)name|label|annotation|^metadata$|image|pull|version|^(enabled|create)$|` +
		`service|ingress|route|port|network|dns|host|domain|listener|external|expose|^ip|loadbalancer|` +
		`security|tls|ssl|sasl|auth|ldap|acl|passw|user|cookie|secret|cert|rbac|cluster_?id|^(clients|cluster)Ca$|licen[cs]e|` +
		`probe|health|metric|prometheus|jmx|monitor|exporter|log4j|logging|^logs?$|loglevel|debug|diagnostic|telemetry|` +
		`toleration|affinity|selector|topology|priority|scheduler|strategy|^pdb$|disruption|termination|revision|` +
		`podManagement|minReady|restart|runtime|resources|cpu|ulimit|sysctl|heap|jvm|java|storageclass|accessmode|path$|address_?type`)
	// seemingKeys have a word of commonKeys, and yet replace the server's command or hold its settings.
	seemingKeys = anyOf(`diagnosticMode secretConfig initScriptsSecret extraEnvVarsSecret`)
	composeKeys = anyOf(`x-.* depends_on extends platform stop_.* cap_.* privileged init tty stdin_open mem.* shm_size
		oom_.* pids?(_limit)? ipc uts cgroup.* group_add devices? device_.* mac_address log_.* develop attach pre_stop net`)
	workloadKeys = anyOf(`volumes volumeClaimTemplates persistentVolumeClaimRetentionPolicy preStop stdin(Once)? tty triggers
		progressDeadlineSeconds shareProcessNamespace backoffLimit paused test`)
	operatorKeys = anyOf(`entityOperator \w+Operator cruiseControl maintenanceTimeWindows id class deleteClaim kraftMetadata
		additionalPlugins skipPostDeploySteps delayStartSeconds autoEnableAllFeatureFlags dependencies oneReplicaPerNode services
		rackAssignment rack volumes volumeMounts volumeClaimTemplates allowRestart scalePodName replicationMode overrides env
		persistentVolumeClaim\w* k8sClusterDomain injectAnnotations tmpDirSizeLimit logVolumeCapacity
		erlangInetConfig identityProvider`)
	chartKeys = anyOf(`global common\w* \w*[pP]lugins volumePermissions test(s|Framework|sEnabled)? \w*Plugin initContainer dataSource minId
		persistentVolumeClaimRetentionPolicy logPersistence logsDirs? maxAvailableSchedulers onlineSchedulers automount\w* preStop
		defaultInitContainers initContainerResources kubeVersion addressType rebalance tcpListenOptions size
		waitForKafka useHelmHooks parallel nodeport cp-[\w-]+ dashboard proxy console ui kafka-?[uU][iI] schema\w+ \w*[cC]onnect
		num(Io|Network|Recovery)Threads\w* socket\w+Bytes deleteTopicEnable zookeeperChrootPath allowAnonymousLogin
		brokerRackAwareness usePasswordFiles? rabbitmqVhost rabbitmqHipeCompile rabbitmqCert definitionsSource
		(minB|b)rokerId configJob queue_(master|leader)_locator extra(Deploy|Objects|Manifests)`)
	// decisive matches the names of keys and variables that suggest an effect on replication or durability.
	decisive = lazyregexp.New(`(?i)replication_?factor|in_?sync|min_?isr|partition_?handling|queue_?type|broker_?role|flush_?disk|ha_?(mode|policy)|unclean`)

	harmlessVariable = lazyregexp.New(`(?i)^(TZ|LANG\w*|LC_\w+|PATH|TERM|DEBIAN_\w+|[PU]?[UG]ID|ALLOW_\w+|BITNAMI_\w+|(MY_)?(POD|K8S)_\w+|` +
		`REPLICAS|CLUSTER_ID|SCALA\w*)$|PASS|USER|SECRET|TOKEN|COOKIE|SSL|TLS|SASL|JAAS|AUTH|CERT|JMX|JAVA|JVM|HEAP|OPTS?\b|XM[SXN]|` +
		`LOG|DEBUG|METRIC|PROMETHEUS|PORT|HOST|ADDR|_IP$|MEMORY|NAME|SERVICE|DOMAIN|LISTENER|VHOST|PLUGIN|HOME|_DIR$|VERSION|CLASSPATH|URL`)
	shellVariable = lazyregexp.New(`\$\{([A-Z][A-Z0-9_]*)\}`)
	addressItem   = anyOf(`advertised\.(listeners|host\.name) zookeeper\.connect namesrvAddr listeners (broker|node)\.id myid server\.
		controller\.(quorum\.(voters|bootstrap\.servers)|listener\.names) inter\.broker\.listener\.name log\.dirs?`)
	identityItem = anyOf(`(broker|node)\.id zookeeper\.connect log\.dirs? namesrvAddr storePath(RootDir|CommitLog)`)
	// clusterVariable matches the variables with which images of RabbitMQ make a node join the others.
	clusterVariable = anyOf(`CLUSTERED CLUSTER_WITH \w*JOIN\w*`)
	harmlessMount   = lazyregexp.New(`(?i)logs?\b|cert|secret|keystore|truststore|tls|cookie|plugin|localtime|timezone|/etc/hosts|` +
		`\.(sock|jar|ez|jks|pem|crt|key|p12|keytab|txt|md|csv|tgz|gz|zip)$|/libs?\b|^/(tmp|dev|sys|proc|run|var/run)\b|agent|metrics|monitor`)
)

// markRead marks everything in a tree as read.
func (t *tree) markRead() { t.walk(func(t *tree) { t.read = true }) }

// forgetReads removes the marks that were set while the kind of a document was determined.
func (t *tree) forgetReads() { t.walk(func(t *tree) { t.read = false }) }

// accountForKeys names the keys of a tree that no reader asked for, and that match neither commonKeys nor harmless.
func (r *reader) accountForKeys(model string, t *tree, harmless *lazyregexp.Regexp) {
	r.accountForSwitches(model, t)
	for _, k := range unreadKeys(t, harmless, false) {
		r.unread(model, k.at, k.name, "this key was not read")
	}
}

// unreadKeys returns the keys below t that were not read, with their paths as names. A key stands for all below it if
// none of those was read. excused says that t is below a harmless key, where only decisive names count.
func unreadKeys(t *tree, harmless *lazyregexp.Regexp, excused bool) []key {
	var out []key
	for _, element := range t.items() {
		out = append(out, unreadKeys(element, harmless, excused)...)
	}
	for _, k := range t.pairs() {
		v := k.value
		off := cmp.Or(v.peek("enabled"), v).text == "false" && !decisive.MatchString(k.name)
		if off || harmless != nil && harmless.MatchString(k.name) {
			continue
		}
		pardon := (excused || commonKeys.MatchString(k.name)) && !decisive.MatchString(k.name)
		below, anyRead := unreadKeys(v, harmless, pardon), false
		v.walk(func(t *tree) { anyRead = anyRead || t.read && t.kind == scalar })
		switch {
		case !excused && seemingKeys.MatchString(k.name) && unreadValue(cmp.Or(v.peek("enabled"), v)),
			!pardon && slices.ContainsFunc(append([]*tree{v}, v.list...), unreadValue), !pardon && !anyRead && len(below) > 0:
			out = append(out, k)
		default:
			for _, inner := range below {
				out = append(out, key{name: k.name + "." + inner.name, at: inner.at})
			}
		}
	}
	return out
}

// unreadValue says that a scalar was not read and is not empty.
func unreadValue(t *tree) bool {
	return t.kind == scalar && !t.read && !t.at.IsZero() && strings.TrimSpace(t.text) != ""
}

// account names what can change the server's configuration and was not read.
func (s *server) account(unlisted []*mount) {
	model := s.m.model
	for _, f := range s.absent {
		f.machine = s.m
		s.missing = append(s.missing, f)
	}
	if s.m.unreadImage = s.unknownImage(); s.m.unreadImage {
		s.unread(model, s.image.at, "image", "the image is not a known one; it is taken to run %s, and the settings that it contains were not read", model)
	} else if model == "rocketmq" && s.preset.Name == "" && s.image != nil && !s.builds && s.built == nil {
		s.assume(model, s.image.at, "image", "the image is not a known one; it is assumed to contain an unchanged release of RocketMQ")
	}
	s.accountForImageInputs()
	s.accountForDefinition()
	for _, entry := range s.definition.items("extra_hosts") {
		name, address, _ := strings.Cut(strings.Replace(entry.text, "=", ":", 1), ":")
		if loopback(address) && !slices.Contains(s.hosts, name) && slices.Contains((&machine{items: slices.Concat(s.m.defaults, s.m.items)}).peers(), name) {
			s.suspect(s.m, item{name: "extra_hosts", at: entry.at}, "the server resolves %s to its own container, so it does not reach that host; this is not simulated", short(name))
		}
	}
	s.accountForAddresses()
	s.accountForCommands(s.container, model)
	s.accountForVariables()
	s.accountForMounts(unlisted)
}

// leftover is unread for a part of the server's container. affectsStart says that the part can change how the server
// starts or joins its cluster, which makes such faults only probable.
func (s *server) leftover(affectsStart bool, at Place, name string, why i18n.Msg, args ...any) {
	s.unread(s.m.model, at, name, why, args...)
	s.omissions[len(s.omissions)-1].inert = !affectsStart
}

// startKey matches the keys that can give a container variables, files or commands.
var startKey = lazyregexp.New(`(?i)(^|\.)(env|config|volume|command|args|entrypoint|lifecycle|initContainers|p(re|ost)_?start|provider)|\$`)

// accountForDefinition names the keys of the server's service or workload that were not read.
func (s *server) accountForDefinition() {
	harmless := composeKeys
	if s.pod {
		harmless = workloadKeys
	}
	s.accountForSwitches(s.m.model, s.definition)
	for _, k := range unreadKeys(s.definition, harmless, false) {
		s.leftover(startKey.MatchString(k.name), k.at, k.name, "this key was not read")
	}
}

// searchedFolder matches the paths at which the known images look for programs and configuration.
var searchedFolder = lazyregexp.New(`^/etc/[^/]+(/(docker|kraft|conf\.d).*|/[^/]*\.[^/]*)?$|` +
	`^/(usr|s?bin|bitnami|conf\w*|mnt/shared)(/|$)|^/(opt/|home/|root/|var/lib/)?(kafka|rabbitmq|rocketmq|bitnami)|entrypoint`)

// mayUse says that the server can find a path although no command names it: the image looks there, or a variable leads there.
func (s *server) mayUse(target string) bool {
	return searchedFolder.MatchString(target) || slices.ContainsFunc(s.env, func(it item) bool {
		return strings.Contains(it.value, strings.TrimSuffix(target, path.Ext(target))) || path.IsAbs(it.value) && within(target, it.value)
	})
}

const computedAtStart i18n.Msg = "the value is computed when the container starts; it is assumed to be valid, and the same after each restart"

// accountForAddresses names the variables of the user's shell on which the identity or the addresses of a Compose service depend.
func (s *server) accountForAddresses() {
	for _, it := range append(slices.Concat(s.m.defaults, s.m.items), s.m.cookie, s.m.clusterID) {
		variable, key := shellVariable.FindStringSubmatch(it.value), cmp.Or(it.as, it.name)
		if variable != nil && s.network != nil && s.env.has(key) && !s.trace.variables[key] && (it.as == "" || addressItem.MatchString(it.name)) {
			s.warn(it.at, key, "no file sets the variable %s, so this value was not checked", variable[1])
		} else if s.network != nil && strings.Contains(it.value, unknownValue) && identityItem.MatchString(it.name) && s.m.items.get(it.name) == it.value {
			s.assume(s.m.model, it.at, key, computedAtStart)
		}
	}
}

// accountForCoordinator names what can change a ZooKeeper server or a NameServer and was not read.
func (s *server) accountForCoordinator() {
	s.accountForCommands(s.container, s.m.model)
	s.accountForAddresses()
	for _, f := range s.absent {
		s.notFound(s.m.model, f.at, "", f.file)
	}
	listed := s.m.items.has("server.") || slices.ContainsFunc(s.m.links(), func(l link) bool { return l.item.as != "" })
	switch {
	case s.m.role != "zookeeper" || s.preset.Name != "":
	case listed && len(s.trace.scripts) == 0:
		s.assume(s.m.model, s.imageAt(), "image", "the image is not a known one; it is assumed to form the ensemble that its variables describe")
	case s.trace.find(startsZooKeeper) == nil && !serverLike.MatchString(s.name+" "+s.image.str()+" "+s.tagged.str()):
		s.unread(s.m.model, s.imageAt(), "image", "the image is not a known one; it is taken to run %s, and the settings that it contains were not read", "ZooKeeper")
	}
}

// unknownImage says that the image can contain settings that were not read. It cannot if a Dockerfile installs the
// server on another base, or if the command starts the server with a file that was read.
func (s *server) unknownImage() bool {
	if s.preset.Name != "" || s.image == nil {
		return false
	}
	name, _ := splitImage(s.image.str())
	_, rocket := rocketStart(s.trace)
	direct := s.trace.find(startsKafka) != nil || rocket != nil
	installed := s.built != nil && !brokerWord.MatchString(name) && (direct || s.trace.find(startsRabbitMQ) != nil)
	ownFile := direct && len(s.m.defaults.without("namesrvAddr")) == 0 && len(s.visited) > 0 && (len(s.entrypoint) > 0 || rocket != nil)
	noFile := rocket != nil && configOf(rocket) == "" // the server then reads none
	return !installed && !ownFile && !noFile
}

// accountForCommands names the commands of a server whose effect is not known.
func (r *reader) accountForCommands(c *container, model string) {
	t := r.traceOf(c)
	r.accountForShellVariables(c, model)
	for _, p := range t.problems {
		if p.why == tooLong {
			r.overLimit(model, p.at, p.why)
		} else {
			r.unread(model, p.at, p.name, p.why)
		}
	}
	for _, f := range t.missing {
		r.notFound(model, f.at, "", f.name())
	}
	unknown := map[string][]*call{} // by file
	for _, call := range t.calls {
		switch script := strings.HasSuffix(call.path, ".sh"); {
		case call.understood() || script && unrelatedFile.MatchString(call.name) || call.remote && c.network == nil && r.used[call.at]:
		case script:
			r.unread(model, call.at, call.path, "the script is not among the files, so what it does is not known")
		case !call.setup || call.namesConfig():
			unknown[call.at.File] = append(unknown[call.at.File], call)
		}
	}
	for _, file := range sortedKeys(unknown) {
		calls := unknown[file]
		first := calls[max(0, slices.IndexFunc(calls, (*call).namesConfig))]
		var others []string
		for _, call := range calls {
			if name := programName(call); name != "" && name != programName(first) && !slices.Contains(others, name) {
				others = append(others, name)
			}
		}
		if len(others) == 0 {
			r.unread(model, first.at, programName(first), "this command was not read, and it can change the configuration")
		} else {
			r.unread(model, first.at, programName(first), "this command and others in the file (%s) were not read, and they can change the configuration", strings.Join(others, ", "))
		}
	}
}

var plainProgram = lazyregexp.New(`^[a-z][a-z_-]*[23]?(\.\w{1,3})?$`)

// programName returns the name of a program for a message, or "" if the word may be something else, such as a password.
func programName(c *call) string { return plainProgram.FindString(path.Base(c.path)) }

// accountForVariables names the variables that are not settings and that no command reads. A known image ignores them,
// so only those that look like a setting are named.
func (s *server) accountForVariables() {
	model, prefix := s.m.model, strings.ToUpper(s.m.model)+"_"
	for _, at := range s.absentSecrets {
		s.assume(model, at, "envFrom", "this Secret is not among the files; it is assumed to hold only credentials")
	}
	for _, it := range s.malformed {
		s.unread(model, it.at, settingLike.FindString(it.name), "the entry is not NAME=VALUE, so it does not set this variable")
	}
	for _, it := range s.env {
		read := s.trace.variables[it.name] || it.built || model == "kafka" && strings.HasPrefix(it.name, prefix) ||
			slices.ContainsFunc(slices.Concat(s.m.defaults, s.m.items), func(set item) bool { return set.as == it.name })
		name := strings.TrimPrefix(it.name, prefix)
		setting := slices.ContainsFunc([]string{name, strings.ToLower(name), settingName(name)}, func(name string) bool {
			set := tables[model].Find(models.Broker, name)
			return set != nil && set.Effect
		})
		switch {
		case s.built != nil && strings.HasPrefix(it.name, "AUTOCLUSTER_"): // the Dockerfile can add that plugin; see joining
		case !read && s.preset.Name == "rabbitmq" && !s.trace.incomplete() && joinVariable.MatchString(it.name) && s.m.joins != joinsSurely && it.value != "":
			s.warn(it.at, it.name, "the image %s ignores this variable", s.preset.Name)
		case read || it.value == "" || model == "rabbitmq" && clusterVariable.MatchString(it.name):
		case misspeltPrefix(it.name, model):
			s.warn(it.at, it.name, "the prefix looks like a misspelling of %s, so the variable was left out", prefix)
		case it.name == "CUSTOM_INIT_SCRIPT" && s.preset.Name == "wurstmeister/kafka":
			s.unread(model, it.at, it.name, "this command was not read, and it can change the configuration")
		case s.preset.Name != "" && strings.HasSuffix(it.name, "FEATURE_FLAGS"):
			s.assume(model, it.at, it.name, "this setting can change the result, and it is not simulated")
		case s.preset.Name == "" && !s.trace.incomplete() && !s.unknownImage() && (setting || decisive.MatchString(it.name)) && len(s.trace.scripts) > 0:
			if s.refersTo(it.name) {
				s.warn(it.at, it.name, "the variable has no effect, because the script uses it only under a condition that does not hold")
			} else {
				s.warn(it.at, it.name, "the variable has no effect, because the image's script does not use it")
			}
		case s.preset.Name != "" && !s.trace.incomplete():
			if s.refersTo(it.name) && decisive.MatchString(it.name) {
				s.warn(it.at, it.name, "the variable has no effect, because the script uses it only under a condition that does not hold")
			} else if setting || decisive.MatchString(it.name) || model == "rocketmq" && s.runsApacheScript() && namesRocketSetting(name) {
				s.warn(it.at, it.name, "the image %s ignores this variable", s.preset.Name)
			}
		case setting || decisive.MatchString(it.name) || !harmlessVariable.MatchString(it.name) && s.unknownImage():
			s.unread(model, it.at, it.name, "this variable was not read")
		}
	}
}

// refersTo says that the server's scripts name a variable outside of comments.
func (s *server) refersTo(variable string) bool {
	return strings.Contains(commentLine.ReplaceAllString(s.scriptsOf(s.container), ""), variable)
}

// accountForMounts names the mounted files and folders that can hold configuration and were not read.
func (s *server) accountForMounts(unlisted []*mount) {
	read := func(m *mount) bool {
		return slices.ContainsFunc(slices.Concat(sortedKeys(s.visited), sortedKeys(s.trace.files)), func(name string) bool { return within(name, m.target) })
	}
	inOptions := func(target string) bool { // it belongs to a Java agent or to TLS
		return slices.ContainsFunc(s.env, func(it item) bool { return fileOption.MatchString(it.value) && strings.Contains(it.value, target) }) ||
			slices.ContainsFunc(s.namedFiles(), func(it item) bool { return within(it.value, target) })
	}
	unused := func(at Place, name, target string) {
		s.leftover(s.mayUse(target), at, name, "the file is mounted but was not read, because nothing shows that the server uses it")
	}
	for _, f := range s.files {
		if strings.HasSuffix(f.path(), ".sh") && !f.layer { // it may be run by hand
			s.namedScripts = append(s.namedScripts, s.fromDisk(resolve(f.at, f.name())))
			if s.m.model == "rabbitmq" && s.network != nil && s.content(f) == nil && !slices.Contains(s.trace.missing, f) { // it may join the nodes
				s.notFound(s.m.model, f.at, "", f.name())
			}
		}
		if !s.visited[f.path()] && !s.trace.files[f.path()] && !strings.HasSuffix(f.path(), ".sh") && (f.below == "" || !read(f.mount)) && s.mayConfigure(f) {
			if f.layer {
				s.copied = append(s.copied, missing{at: f.at, file: f.name(), machine: s.m})
			} else if f.written != nil {
				s.unread(s.m.model, f.at, f.name(), "a command writes this file, and it was not read, because nothing shows that the server uses it")
			} else {
				unused(f.at, f.name(), f.path())
			}
		}
	}
	for i := range s.mounts {
		switch m := &s.mounts[i]; {
		case m.source == "" || m.layer || m.written != nil || read(m):
		case slices.Contains(unlisted, m):
			s.missing = append(s.missing, missing{at: m.at, file: m.source, machine: s.m})
		case m.files == nil && !inOptions(m.target) && !mayHoldData(*m) && !configName.MatchString(m.target) && !configName.MatchString(m.source) &&
			!configFolder.MatchString(m.target) && !unrelatedFile.MatchString(m.target) && !harmlessMount.MatchString(m.target) &&
			(len(s.list(m.at, m.source)) == 0 || slices.ContainsFunc(s.list(m.at, m.source), func(name string) bool {
				return isConfig(name) && s.mayConfigure(mountedFile{m, name})
			})):
			unused(m.at, m.source, m.target)
		}
	}
}

// mayConfigure says that a mounted file is missing, or has something that can be a setting of the server.
func (s *server) mayConfigure(f mountedFile) bool {
	d := s.content(f)
	if d == nil || s.m.model == "rabbitmq" {
		return true
	}
	list := (&notes{}).readProperties(d.text(), f.at)
	return !list.has("bootstrap.servers") && slices.ContainsFunc(list, func(it item) bool {
		return tables[s.m.model].Find(models.Broker, it.name) != nil || slices.Contains(kafkaIdentity, it.name) ||
			slices.Contains(rocketIdentity, it.name) || decisive.MatchString(it.name) || unset(it.name) ||
			s.m.model == "rocketmq" && strings.HasPrefix(it.name, "brokerIP")
	})
}

// accountForExamples names the examples that stand in for a container's files of variables.
func (r *reader) accountForExamples(c *container, model string) {
	for _, file := range c.examples {
		r.unread(model, Place{file, 1, 1}, "", "the file of variables is missing, so those of this example are assumed")
	}
}
