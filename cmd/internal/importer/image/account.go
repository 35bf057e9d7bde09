package image

import (
	"path"
	"slices"
	"strings"

	"github.com/hbollon/go-edlib"

	"github.com/mqsim/mqsim/cmd/internal/importer/deployment"
	"github.com/mqsim/mqsim/cmd/internal/importer/eval/shell"
	"github.com/mqsim/mqsim/cmd/internal/importer/nearby"
	"github.com/mqsim/mqsim/cmd/internal/importer/product"
	"github.com/mqsim/mqsim/cmd/internal/importer/source"
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/base/lazyregexp"
	"github.com/mqsim/mqsim/models"
)

// This file accounts for what the readers left over. Each key, variable, command and mount of a server is read, is known
// to be harmless, or is named with its place as not read.

var (
	composeKeys = source.AnyOf(`x-.* depends_on extends platform stop_.* cap_.* privileged init tty stdin_open mem.* shm_size
		oom_.* pids?(_limit)? ipc uts cgroup.* group_add devices? device_.* mac_address log_.* develop attach pre_stop net`)
	workloadKeys = source.AnyOf(`volumes volumeClaimTemplates persistentVolumeClaimRetentionPolicy preStop stdin(Once)? tty triggers
		progressDeadlineSeconds shareProcessNamespace backoffLimit paused test`)
	// OperatorKeys matches the harmless keys in the resources of operators.
	OperatorKeys = source.AnyOf(`entityOperator \w+Operator cruiseControl maintenanceTimeWindows id class deleteClaim kraftMetadata
		additionalPlugins skipPostDeploySteps delayStartSeconds autoEnableAllFeatureFlags dependencies oneReplicaPerNode services
		rackAssignment rack volumes volumeMounts volumeClaimTemplates allowRestart scalePodName overrides env
		persistentVolumeClaim\w* k8sClusterDomain injectAnnotations tmpDirSizeLimit logVolumeCapacity
		erlangInetConfig identityProvider`)
	// ChartKeys matches the harmless keys in the values of known charts.
	ChartKeys = source.AnyOf(`global common\w* \w*[pP]lugins volumePermissions test(s|Framework|sEnabled)? \w*Plugin initContainer dataSource minId
		persistentVolumeClaimRetentionPolicy logPersistence logsDirs? maxAvailableSchedulers onlineSchedulers automount\w* preStop
		defaultInitContainers initContainerResources kubeVersion addressType rebalance tcpListenOptions size
		waitForKafka useHelmHooks parallel nodeport cp-[\w-]+ dashboard proxy console ui kafka-?[uU][iI] schema\w+ \w*[cC]onnect
		num(Io|Network|Recovery)Threads\w* socket\w+Bytes deleteTopicEnable zookeeperChrootPath allowAnonymousLogin
		brokerRackAwareness usePasswordFiles? rabbitmqVhost rabbitmqHipeCompile rabbitmqCert definitionsSource
		(minB|b)rokerId configJob queue_(master|leader)_locator extra(Deploy|Objects|Manifests)`)

	// HarmlessVariable matches the names of variables that do not affect replication or durability.
	HarmlessVariable = lazyregexp.New(`(?i)^(TZ|LANG\w*|LC_\w+|PATH|TERM|DEBIAN_\w+|[PU]?[UG]ID|ALLOW_\w+|BITNAMI_\w+|(MY_)?(POD|K8S)_\w+|` +
		`REPLICAS|CLUSTER_ID|SCALA\w*)$|PASS|USER|SECRET|TOKEN|COOKIE|SSL|TLS|SASL|JAAS|AUTH|CERT|JMX|JAVA|JVM|HEAP|OPTS?\b|XM[SXN]|` +
		`LOG|DEBUG|METRIC|PROMETHEUS|PORT|HOST|ADDR|_IP$|MEMORY|NAME|SERVICE|DOMAIN|LISTENER|VHOST|PLUGIN|HOME|_DIR$|VERSION|CLASSPATH|URL`)
	// ShellVariable matches a reference to a variable of the user's shell, and captures its name.
	ShellVariable = lazyregexp.New(`\$\{([A-Z][A-Z0-9_]*)\}`)
	addressItem   = source.AnyOf(`advertised\.(listeners|host\.name) zookeeper\.connect namesrvAddr listeners (broker|node)\.id myid server\.
		controller\.(quorum\.(voters|bootstrap\.servers)|listener\.names) inter\.broker\.listener\.name log\.dirs?`)
	identityItem = source.AnyOf(`(broker|node)\.id zookeeper\.connect log\.dirs? namesrvAddr storePath(RootDir|CommitLog)`)
	// clusterVariable matches the variables with which images of RabbitMQ make a node join the others.
	clusterVariable = source.AnyOf(`CLUSTERED CLUSTER_WITH \w*JOIN\w*`)
	// HarmlessMount matches the paths of logs, certificates, libraries and other files without settings.
	HarmlessMount = lazyregexp.New(`(?i)logs?\b|cert|secret|keystore|truststore|tls|cookie|plugin|localtime|timezone|/etc/hosts|` +
		`\.(sock|jar|ez|jks|pem|crt|key|p12|keytab|txt|md|csv|tgz|gz|zip)$|/libs?\b|^/(tmp|dev|sys|proc|run|var/run)\b|agent|metrics|monitor`)
)

// account names what can change the server's configuration and was not read.
func (s *Server) account(unlisted []*deployment.Mount) {
	model := s.Machine.Model
	for _, f := range s.Absent {
		f.Machine = s.Machine
		s.r.Out.Missing = append(s.r.Out.Missing, f)
	}
	s.Machine.UnreadImage = s.UnknownImage()
	if s.Machine.UnreadImage {
		s.r.Log.Unread(model, s.Image.At, "image", "the image is not a known one; it is taken to run %s, and the settings that it contains were not read", model)
	} else if model == "rocketmq" && s.Preset.Name == "" && s.Image != nil && !s.Builds && s.Built == nil {
		s.r.Log.Assume(model, s.Image.At, "image", "the image is not a known one; it is assumed to contain an unchanged release of RocketMQ")
	}
	s.accountForImageInputs()
	s.accountForDefinition()
	s.accountForAddresses()
	s.r.AccountForCommands(s.Container, model)
	s.accountForVariables()
	s.accountForMounts(unlisted)
}

// leftover is unread for a part of the server's container. affectsStart says that the part can change how the server
// starts or joins its cluster, which makes such faults only probable.
func (s *Server) leftover(affectsStart bool, at source.Place, name string, why i18n.Msg, args ...any) {
	s.r.Log.Unread(s.Machine.Model, at, name, why, args...)
	s.r.Log.Omissions[len(s.r.Log.Omissions)-1].Inert = !affectsStart
}

// startKey matches the keys that can give a container variables, files or commands.
var startKey = lazyregexp.New(`(?i)(^|\.)(env|config|volume|command|args|entrypoint|lifecycle|initContainers|p(re|ost)_?start|provider)|\$`)

// accountForDefinition names the keys of the server's service or workload that were not read.
func (s *Server) accountForDefinition() {
	harmless := composeKeys
	if s.Pod {
		harmless = workloadKeys
	}
	s.r.Log.AccountForSwitches(s.Machine.Model, s.Definition)
	for _, k := range source.UnreadKeys(s.Definition, harmless, false) {
		s.leftover(startKey.MatchString(k.Name), k.At, k.Name, "this key was not read")
	}
}

// searchedFolder matches the paths at which the known images look for programs and configuration.
var searchedFolder = lazyregexp.New(`^/etc/[^/]+(/(docker|kraft|conf\.d).*|/[^/]*\.[^/]*)?$|` +
	`^/(usr|s?bin|bitnami|conf\w*|mnt/shared)(/|$)|^/(opt/|home/|root/|var/lib/)?(kafka|rabbitmq|rocketmq|bitnami)|entrypoint`)

// mayUse says that the server can find a path although no command names it: the image looks there, or a variable leads there.
func (s *Server) mayUse(target string) bool {
	return searchedFolder.MatchString(target) || slices.ContainsFunc(s.Env, func(it source.Item) bool {
		return strings.Contains(it.Value, strings.TrimSuffix(target, path.Ext(target))) || (path.IsAbs(it.Value) && source.Within(target, it.Value))
	})
}

const computedAtStart i18n.Msg = "the value is computed when the container starts; it is assumed to be valid, and the same after each restart"

// accountForAddresses names the variables of the user's shell on which the identity or the addresses of a Compose service depend.
func (s *Server) accountForAddresses() {
	for _, it := range append(slices.Concat(s.Machine.Defaults, s.Machine.Items), s.Machine.Cookie, s.Machine.ClusterID) {
		variable, key := ShellVariable.FindStringSubmatch(it.Value), it.Spelling()
		if variable != nil && s.Network != nil && s.Env.Has(key) && !s.Trace.Variables[key] && (it.As == "" || addressItem.MatchString(it.Name)) {
			s.r.Log.Warn(it.At, key, "no file sets the variable %s, so this value was not checked", variable[1])
		} else if s.Network != nil && strings.Contains(it.Value, source.UnknownValue) && identityItem.MatchString(it.Name) &&
			s.Machine.Items.Get(it.Name) == it.Value {
			s.r.Log.Assume(s.Machine.Model, it.At, key, computedAtStart)
		}
	}
}

// accountForCoordinator names what can change a ZooKeeper server or a NameServer and was not read.
func (s *Server) accountForCoordinator() {
	s.r.AccountForCommands(s.Container, s.Machine.Model)
	s.accountForAddresses()
	for _, f := range s.Absent {
		s.r.Files.NotFound(s.Machine.Model, f.At, "", f.File)
	}
	listed := s.Machine.Items.Has("server.") || slices.ContainsFunc(s.Machine.Links(), func(l deployment.Link) bool { return l.Item.As != "" })
	switch {
	case s.Machine.Role != "zookeeper" || s.Preset.Name != "":
	case listed && len(s.Trace.Scripts) == 0:
		s.r.Log.Assume(s.Machine.Model, s.ImageAt(), "image", "the image is not a known one; it is assumed to form the ensemble that its variables describe")
	case s.Trace.Find(shell.StartsZooKeeper) == nil && !shell.ServerLike.MatchString(s.Name+" "+s.Image.Str()+" "+s.Tagged.Str()):
		s.r.Log.Unread(s.Machine.Model, s.ImageAt(), "image",
			"the image is not a known one; it is taken to run %s, and the settings that it contains were not read", "ZooKeeper")
	}
}

// UnknownImage says that the image can contain settings that were not read. It cannot if a Dockerfile installs the
// server on another base, or if the command starts the server with a file that was read.
func (s *Server) UnknownImage() bool {
	if s.Preset.Name != "" || s.Image == nil {
		return false
	}
	name, _ := source.SplitImage(s.Image.Str())
	_, rocket := RocketStart(s.Trace)
	direct := s.Trace.Find(shell.StartsKafka) != nil || rocket != nil
	installed := s.Built != nil && !product.BrokerWord.MatchString(name) && (direct || s.Trace.Find(shell.StartsRabbitMQ) != nil)
	ownFile := direct && len(s.Machine.Defaults.Without("namesrvAddr")) == 0 && len(s.Visited) > 0 && (len(s.Entrypoint) > 0 || rocket != nil)
	noFile := rocket != nil && ConfigOf(rocket) == "" // the server then reads none
	return !installed && !ownFile && !noFile
}

// AccountForCommands names the commands of a server whose effect is not known.
func (r *Reader) AccountForCommands(c *deployment.Container, model string) {
	t := r.TraceOf(c)
	r.accountForShellVariables(c, model)
	for _, p := range t.Problems {
		if p.OverLimit() {
			r.Log.OverLimit(model, p.At, p.Why)
		} else {
			r.Log.Unread(model, p.At, p.Name, p.Why)
		}
	}
	for _, f := range t.Missing {
		r.Files.NotFound(model, f.At, "", f.Name())
	}
	unknown := map[string][]*shell.Call{} // by file
	for _, call := range t.Calls {
		switch script := strings.HasSuffix(call.Path, ".sh"); {
		case deployment.Understood(call) || (script && source.UnrelatedFile.MatchString(call.Name)) || (call.Remote && c.Network == nil && r.Files.Used[call.At]):
		case script:
			r.Log.Unread(model, call.At, call.Path, "the script is not among the files, so what it does is not known")
		case !call.Setup || call.NamesConfig():
			unknown[call.At.File] = append(unknown[call.At.File], call)
		}
	}
	for _, file := range source.SortedKeys(unknown) {
		calls := unknown[file]
		first := calls[max(0, slices.IndexFunc(calls, (*shell.Call).NamesConfig))]
		var others []string
		places := []source.Place{first.At}
		for _, call := range calls {
			places = append(places, call.At)
			if name := programName(call); name != "" && name != programName(first) && !slices.Contains(others, name) {
				others = append(others, name)
			}
		}
		if len(others) == 0 {
			r.Log.UnreadParts(model, places, programName(first), "this command was not read, and it can change the configuration")
		} else {
			r.Log.UnreadParts(model, places, programName(first),
				"this command and others in the file (%s) were not read, and they can change the configuration", strings.Join(others, ", "))
		}
	}
}

var plainProgram = lazyregexp.New(`^[a-z][a-z_-]*[23]?(\.\w{1,3})?$`)

// programName returns the name of a program for a message, or "" if the word may be something else, such as a password.
func programName(c *shell.Call) string { return plainProgram.FindString(path.Base(c.Path)) }

// accountForVariables names the variables that are not settings and that no command reads. A known image ignores them,
// so only those that look like a setting are named.
func (s *Server) accountForVariables() {
	model, prefix := s.Machine.Model, strings.ToUpper(s.Machine.Model)+"_"
	for _, at := range s.AbsentSecrets {
		s.r.Log.Assume(model, at, "envFrom", "this Secret is not among the files; it is assumed to hold only credentials")
	}
	for _, it := range s.Malformed {
		s.r.Log.Unread(model, it.At, source.SettingLike.FindString(it.Name), "the entry is not NAME=VALUE, so it does not set this variable")
	}
	for _, it := range s.Env {
		s.accountForVariable(model, prefix, it)
	}
}

// accountForVariable names one variable unless it was read or is harmless.
func (s *Server) accountForVariable(model, prefix string, it source.Item) {
	read := s.wasRead(model, prefix, it)
	name := strings.TrimPrefix(it.Name, prefix)
	setting := slices.ContainsFunc([]string{name, strings.ToLower(name), product.SettingName(name)}, func(name string) bool {
		set := product.Tables()[model].Find(models.Broker, name)
		return set != nil && set.Effect
	})
	switch {
	case s.Built != nil && strings.HasPrefix(it.Name, "AUTOCLUSTER_"): // the Dockerfile can add that plugin; see joining
	case !read && s.Preset.Name == "rabbitmq" && !s.Trace.Incomplete() && joinVariable.MatchString(it.Name) &&
		s.Machine.Joins != deployment.JoinsSurely && it.Value != "":
		s.r.Log.Warn(it.At, it.Name, "the image %s ignores this variable", s.Preset.Name)
	case read || it.Value == "" || (model == "rabbitmq" && clusterVariable.MatchString(it.Name)):
	case misspeltPrefix(it.Name, model):
		s.r.Log.Warn(it.At, it.Name, "the prefix looks like a misspelling of %s, so the variable was left out", prefix)
	case it.Name == "CUSTOM_INIT_SCRIPT" && s.Preset.Name == "wurstmeister/kafka":
		s.r.Log.Unread(model, it.At, it.Name, "this command was not read, and it can change the configuration")
	case s.Preset.Name != "" && strings.HasSuffix(it.Name, "FEATURE_FLAGS"):
		s.r.Log.Assume(model, it.At, it.Name, "this setting can change the result, and it is not simulated")
	default:
		s.accountForUnusedVariable(model, it, name, setting)
	}
}

// wasRead says that a command or a setting has taken a variable.
func (s *Server) wasRead(model, prefix string, it source.Item) bool {
	return s.Trace.Variables[it.Name] || it.Built || (model == "kafka" && strings.HasPrefix(it.Name, prefix)) ||
		slices.ContainsFunc(slices.Concat(s.Machine.Defaults, s.Machine.Items), func(set source.Item) bool { return set.As == it.Name })
}

// accountForUnusedVariable tells of a variable that nothing took. setting says that it is named like one.
func (s *Server) accountForUnusedVariable(model string, it source.Item, name string, setting bool) {
	switch {
	case s.hasOnlyReadScripts() && (setting || source.Decisive.MatchString(it.Name)) && len(s.Trace.Scripts) > 0:
		if s.refersTo(it.Name) {
			s.r.Log.Warn(it.At, it.Name, "the variable has no effect, because the script uses it only under a condition that does not hold")
		} else {
			s.r.Log.Warn(it.At, it.Name, "the variable has no effect, because the image's script does not use it")
		}
	case s.Preset.Name != "" && !s.Trace.Incomplete():
		if s.refersTo(it.Name) && source.Decisive.MatchString(it.Name) {
			s.r.Log.Warn(it.At, it.Name, "the variable has no effect, because the script uses it only under a condition that does not hold")
		} else if setting || source.Decisive.MatchString(it.Name) || (model == "rocketmq" && s.runsApacheScript() && namesRocketSetting(name)) {
			s.r.Log.Warn(it.At, it.Name, "the image %s ignores this variable", s.Preset.Name)
		}
	case setting || source.Decisive.MatchString(it.Name) || (!HarmlessVariable.MatchString(it.Name) && s.UnknownImage()):
		s.r.Log.Unread(model, it.At, it.Name, "this variable was not read")
	}
}

// hasOnlyReadScripts says that an image of the user's own starts the server with scripts that were all read.
func (s *Server) hasOnlyReadScripts() bool {
	return s.Preset.Name == "" && !s.Trace.Incomplete() && !s.UnknownImage()
}

// refersTo says that the server's scripts name a variable outside of comments.
func (s *Server) refersTo(variable string) bool {
	return strings.Contains(nearby.CommentLine.ReplaceAllString(s.r.ScriptsOf(s.Container), ""), variable)
}

// accountForMounts names the mounted files and folders that can hold configuration and were not read.
func (s *Server) accountForMounts(unlisted []*deployment.Mount) {
	for _, f := range s.Files {
		s.accountForFile(f)
	}
	for i := range s.Mounts {
		switch m := &s.Mounts[i]; {
		case m.Source == "" || m.Layer || m.Written != nil || s.readsFrom(m):
		case slices.Contains(unlisted, m):
			s.r.Out.Missing = append(s.r.Out.Missing, deployment.Missing{At: m.At, File: m.Source, Machine: s.Machine})
		case s.isUnexplained(m):
			s.unusedMount(m.At, m.Source, m.Target)
		}
	}
}

// accountForFile names a mounted file that was not read.
func (s *Server) accountForFile(f deployment.MountedFile) {
	if strings.HasSuffix(f.Path(), ".sh") && !f.Layer { // it may be run by hand
		s.r.Out.NamedScripts = append(s.r.Out.NamedScripts, s.r.Files.FromDisk(source.Resolve(f.At, f.Name())))
		if s.Machine.Model == "rabbitmq" && s.Network != nil && s.r.Content(f) == nil && !slices.Contains(s.Trace.Missing, f) { // it may join the nodes
			s.r.Files.NotFound(s.Machine.Model, f.At, "", f.Name())
		}
	}
	if !s.Visited[f.Path()] && !s.Trace.Files[f.Path()] && !strings.HasSuffix(f.Path(), ".sh") && (f.Below == "" || !s.readsFrom(f.Mount)) && s.mayConfigure(f) {
		if f.Layer {
			s.r.Out.Copied = append(s.r.Out.Copied, deployment.Missing{At: f.At, File: f.Name(), Machine: s.Machine})
		} else if f.Written != nil {
			s.r.Log.Unread(s.Machine.Model, f.At, f.Name(), "a command writes this file, and it was not read, because nothing shows that the server uses it")
		} else {
			s.unusedMount(f.At, f.Name(), f.Path())
		}
	}
}

// isUnexplained says that a mount serves no known purpose and may hold settings.
func (s *Server) isUnexplained(m *deployment.Mount) bool {
	return m.Files == nil && !s.inOptions(m.Target) && !MayHoldData(*m) && !source.ConfigName.MatchString(m.Target) && !source.ConfigName.MatchString(m.Source) &&
		!deployment.ConfigFolder.MatchString(m.Target) && !source.UnrelatedFile.MatchString(m.Target) && !HarmlessMount.MatchString(m.Target) &&
		(len(s.r.Files.List(m.At, m.Source)) == 0 || slices.ContainsFunc(s.r.Files.List(m.At, m.Source), func(name string) bool {
			return source.IsConfig(name) && s.mayConfigure(deployment.MountedFile{Mount: m, Below: name})
		}))
}

// mayConfigure says that a mounted file is missing, or has something that can be a setting of the server.
func (s *Server) mayConfigure(f deployment.MountedFile) bool {
	d := s.r.Content(f)
	if d == nil || s.Machine.Model == "rabbitmq" {
		return true
	}
	list := (&source.Notes{}).ReadProperties(d.Text(), f.At)
	return !list.Has("bootstrap.servers") && slices.ContainsFunc(list, func(it source.Item) bool {
		return product.Tables()[s.Machine.Model].Find(models.Broker, it.Name) != nil || slices.Contains(product.KafkaIdentity, it.Name) ||
			slices.Contains(product.RocketIdentity, it.Name) || source.Decisive.MatchString(it.Name) || source.Unset(it.Name) ||
			(s.Machine.Model == "rocketmq" && strings.HasPrefix(it.Name, "brokerIP"))
	})
}

// accountForExamples names the examples that stand in for a container's files of variables.
func (r *Reader) accountForExamples(c *deployment.Container, model string) {
	for _, file := range c.Examples {
		r.Log.Assume(model, source.StartOf(file), "", "the file of variables is missing, so those of this example are assumed")
	}
}

// storageArgument matches the arguments of the Erlang VM for the applications that store and replicate data.
var storageArgument = lazyregexp.New(`(?:^|\s)(-(?:mnesia|ra|aten|osiris|khepri|config))\s`)

// accountForErlangArguments names those arguments, because erlangArguments does not read them.
func (s *Server) accountForErlangArguments() {
	for _, it := range s.Env {
		if found := storageArgument.FindStringSubmatch(it.Value); found != nil && s.Machine.Model == "rabbitmq" && strings.HasSuffix(it.Name, "_ARGS") {
			s.leftover(found[1] == "-config", it.At, found[1], "this option of %s was not read", source.Short(it.Name))
		}
	}
}

// misspeltPrefix says that a variable is a setting of a product, except for a slip in the product's name.
func misspeltPrefix(variable, model string) bool {
	prefix, rest, _ := strings.Cut(variable, "_")
	return edlib.OSADamerauLevenshteinDistance(strings.ToLower(strings.TrimRight(prefix, "0123456789")), model) == 1 &&
		product.Tables()[model].Knows(models.Broker, product.SettingName(strings.TrimPrefix(rest, "CFG_")))
}

// readsFrom says that the server or a command reads a file of a mount.
func (s *Server) readsFrom(m *deployment.Mount) bool {
	return slices.ContainsFunc(slices.Concat(source.SortedKeys(s.Visited), source.SortedKeys(s.Trace.Files)),
		func(name string) bool { return source.Within(name, m.Target) })
}

// inOptions says that a path belongs to a Java agent or to TLS.
func (s *Server) inOptions(target string) bool {
	return slices.ContainsFunc(s.Env, func(it source.Item) bool {
		return fileOption.MatchString(it.Value) && strings.Contains(it.Value, target)
	}) ||
		slices.ContainsFunc(s.NamedFiles(), func(it source.Item) bool { return source.Within(it.Value, target) })
}

func (s *Server) unusedMount(at source.Place, name, target string) {
	s.leftover(s.mayUse(target), at, name, "the file is mounted but was not read, because nothing shows that the server uses it")
}
