package image

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"github.com/mqsim/mqsim/cmd/internal/importer/deployment"
	"github.com/mqsim/mqsim/cmd/internal/importer/eval/shell"
	"github.com/mqsim/mqsim/cmd/internal/importer/product"
	"github.com/mqsim/mqsim/cmd/internal/importer/source"
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/base/lazyregexp"
	"github.com/mqsim/mqsim/models"
)

var (
	// BrokerFile matches the usual names of a Kafka server's properties.
	BrokerFile = lazyregexp.New(`(?i)^(server|kafka|broker|controller|kraft)[\w.-]*\.properties`)
	// imageVariable matches the variables of Kafka's images that are not settings of the broker.
	imageVariable = lazyregexp.New(
		`^KAFKA_(CFG_)?(OPTS|HEAP_OPTS|JMX_|LOG4J|TOOLS_|GC_|JVM_|DEBUG|VERSION|HOME|CLUSTER_ID|CREATE_TOPICS|CLIENT_(USERS|` +
			`PASSWORDS|LISTENER)|ENABLE_KRAFT|KRAFT_|ZOOKEEPER_(CLIENT_CNXN|SASL_|PROTOCOL|USER|PASSWORD|TLS)|INTER_BROKER_(USER|` +
			`PASSWORD)|CONTROLLER_(USER|PASSWORD)|CERTIFICATE_|TLS_|EXTRA_FLAGS|VOLUME_DIR|BASE_DIR|CONF_DIR|MOUNTED_|DAEMON_|` +
			`SCHEMA_|REST_|CONFLUENT_|PORT$|SERVICE_|USER(NAME)?$|PASSWORD$|GROUP$|DIR$|DATA_DIR$|URL$|DOWNLOAD|DIST|\w+_COMMAND$)`)
)

// Kafka reads a Kafka container: the image's defaults, then a file, variables, and the command's --override arguments.
func (s *Server) Kafka() {
	m, p := s.Machine, s.kafkaPreset()
	m.Style = product.EnvStyle
	if p.Prefix == "KAFKA_CFG_" {
		m.Style = product.CfgStyle
	}
	m.Defaults = p.Items(p.Settings, s.ImageAt())
	start := cmp.Or(s.Trace.Find(shell.StartsKafka), s.Trace.Find(shell.StartsImage))
	env := slices.DeleteFunc(slices.Clone(s.Environment(start)), func(it source.Item) bool { // the script's own variables
		name := product.SettingName(strings.TrimPrefix(strings.TrimPrefix(it.Name, "KAFKA_"), "CFG_"))
		return s.isScriptVariable(it, name)
	})
	withVariables := s.kafkaFile(p)
	if m.Version.Number != "" && models.CompareVersions(m.Version.Number, "0.11") < 0 { // the sample file has it since KIP-115
		m.Defaults = m.Defaults.Without("offsets.topic.replication.factor")
	}
	s.readKafkaVariables(p, env, withVariables)
	m.Items = append(m.Items, s.r.Overrides(start)...)
	if it := env.Find("KAFKA_EXTRA_FLAGS"); it != nil {
		m.Items = append(m.Items, s.r.Overrides(&shell.Call{Args: shell.CommandOf(&source.Tree{Text: it.Value, From: it.At})})...)
	}
	s.completeKafkaDefaults(p, withVariables)
	s.FileOnly = !withVariables
	for _, it := range env {
		if strings.HasSuffix(it.Name, "RACK_COMMAND") {
			s.r.Log.Unread("kafka", it.At, it.Name, "a command computes the rack, so the racks are not known")
		}
	}
	bundled := s.addEmbeddedZooKeeper(p)
	s.listedTopics(p)
	if s.Trace.ListsVariables && s.Preset.Name == "" { // the script turns each variable into a line, in place of the sample's
		m.Items = slices.DeleteFunc(m.Items, func(it source.Item) bool { return source.Unset(it.Name) })
		if m.Items.Has("log.dir") {
			m.Defaults = m.Defaults.Without("log.dirs")
		}
	}
	all := append(slices.Clone(m.Defaults), m.Items...)
	s.kafkaDisk(p, withVariables, all)
	m.ClusterID = s.clusterID(env, p)
	s.describeStockImage(p, env, all)
	if namesNoCoordinator(all) && !bundled && p.Name != "" && !s.Linked && !s.LacksFiles() && !s.Trace.Incomplete() {
		s.r.Log.Assume("kafka", s.At, s.Name, "neither process.roles nor zookeeper.connect is set, so the coordinators are assumed")
	}
}

// kafkaPreset returns the known image whose rules for variables apply, which an unknown one may have inherited.
func (s *Server) kafkaPreset() *product.Preset {
	p := s.Preset
	if p.Name == "" && dockerWrapper(s.Trace) != nil {
		p = product.PresetNamed("image", "apache/kafka")
	} else if p.Name == "" && slices.ContainsFunc(s.Env, func(it source.Item) bool { return strings.HasPrefix(it.Name, "KAFKA_CFG_") }) {
		p = product.PresetNamed("image", "bitnami/kafka") // only images that derive from it have such variables
	} else if _, tag := source.SplitImage(s.Image.Str()); p.Name == "" && s.Built == nil &&
		product.ScalaVersion.MatchString(tag) && s.Env.Has("KAFKA_ZOOKEEPER_CONNECT") {
		p = product.PresetNamed("image", "wurstmeister/kafka") // its copies keep its tags
	}
	return p
}

// readKafkaVariables adds the variables to the settings, or warns that they have no effect.
func (s *Server) readKafkaVariables(p *product.Preset, env source.Items, withVariables bool) {
	m := s.Machine
	if withVariables {
		variables := append(s.plainVariables(env), s.r.KafkaVariables(env, p, s.Preset.Name != "")...)
		for i := range variables {
			variables[i].Guessed = p.Name == "" && !s.Trace.ListsVariables && s.Trace.Find(generatesConfig) == nil
		}
		m.Items = append(m.Items, variables...)
	} else {
		m.Style = product.PropertiesStyle
		for _, it := range s.r.KafkaVariables(env, p, false) {
			if !s.Trace.Variables[it.As] && product.Tables()["kafka"].Find(models.Broker, it.Name) != nil && m.Items.Get(it.Name) != it.Value {
				s.r.Log.Warn(it.At, it.As, "the variable has no effect, because the server reads only its properties file")
			}
			s.Trace.Variables[it.As] = true
		}
	}
	if p.Name == "" && len(s.Visited) > 0 && !slices.ContainsFunc(m.Items, func(it source.Item) bool { return it.As != "" }) {
		m.Style = product.PropertiesStyle // nothing shows that the image reads variables
	}
}

// completeKafkaDefaults adds what an image sets where the user has set nothing.
func (s *Server) completeKafkaDefaults(p *product.Preset, withVariables bool) {
	m := s.Machine
	if withVariables && len(m.Items) == 0 && p.Unconfigured != "" && len(s.Absent) == 0 {
		m.Defaults = p.Items(p.Unconfigured, s.ImageAt())
	}
	if it := m.Items.Find("process.roles"); it != nil && it.Value == "combined" {
		it.Value = "broker,controller"
	}
	if p.OwnFolder == "id" && deployment.BrokerID(m) == "" && !s.Pod {
		m.Defaults = append(m.Defaults, p.Items("broker.id=1", s.ImageAt())...)
	}
	if p.Name == "bitnami/kafka" && withVariables {
		s.olderBitnami()
	}
	s.defaultRoles(p)
}

// kafkaDisk finds out whether the log directories outlive the container.
func (s *Server) kafkaDisk(p *product.Preset, withVariables bool, all source.Items) {
	m := s.Machine
	dirs, usual := s.logDirectories(p, all, withVariables)
	m.Disk = diskOf(s.Container, append(dirs, Directories(all, "metadata.log.dir")...), usual)
	if len(dirs) == 0 && s.Preset.OwnFolder != "" {
		s.Store = ""
		if s.MissedDir != "" && s.Preset.OwnFolder == "hostname" {
			s.MissedDir += "-HOSTNAME"
		}
		if s.Preset.OwnFolder == "hostname" && m.Disk == deployment.DiskKept && s.Hostname == "" && !s.Numbered {
			s.r.Log.Assume("kafka", s.At, s.Name,
				"the image names the data directory after the host name, so a recreated container does not find the data in its volume; set KAFKA_LOG_DIRS")
		}
	}
}

// describeStockImage notes what is known of an image to which nothing adds a program.
func (s *Server) describeStockImage(p *product.Preset, env, all source.Items) {
	m := s.Machine
	m.Stock = s.Preset.Name != "" && s.Built == nil && len(s.Trace.Calls) == 0 &&
		!slices.ContainsFunc(s.Mounts, func(v deployment.Mount) bool { return libraryMount.MatchString(v.Target) })
	if m.Stock && s.Network != nil && !s.LacksFiles() && p.Port != "" && deployment.Voters(all) == nil {
		m.Port = cmp.Or(all.Get("port"), env.Get("KAFKA_PORT"), env.Get("KAFKA_PORT_NUMBER"), p.Port)
		m.AsksForPort = env.Has("PORT_COMMAND") || s.MountAt("/var/run/docker.sock") != nil
	}
	m.FormatsItself = m.Stock && strings.HasSuffix(p.Start, "/docker/")
}

// namesNoCoordinator says that settings choose neither KRaft nor ZooKeeper.
func namesNoCoordinator(all source.Items) bool {
	return !all.Has("process.roles") && !all.Has("zookeeper.connect") && deployment.Voters(all) == nil
}

// isScriptVariable says that a variable serves only the scripts of an unknown image.
func (s *Server) isScriptVariable(it source.Item, name string) bool {
	return s.Preset.Name == "" && (s.Trace.Variables[it.Name] || !s.Env.Has(it.Name)) && !product.Tables()["kafka"].Knows(models.Broker, name)
}

var saslProtocol = lazyregexp.New(`SASL_(SSL|PLAINTEXT)`)

// olderBitnami applies the rules in which libkafka.sh of Bitnami's images for Kafka 1 and 2 differs from later ones.
func (s *Server) olderBitnami() {
	m := s.Machine
	before := func(number string) bool {
		return strings.Contains(m.Version.Number, ".") && models.CompareVersions(m.Version.Number, number) < 0
	}
	m.Items = slices.DeleteFunc(m.Items, func(it source.Item) bool {
		ignored := before("3.0") && product.KraftSetting.MatchString(it.Name) && it.As != "" && !strings.HasPrefix(it.As, "KAFKA_CFG_")
		if ignored {
			s.r.Log.Warn(it.At, it.As, "the image %s ignores this variable", "bitnami/kafka")
		}
		return ignored
	})
	if protocol := saslProtocol.FindString(m.Items.Get("listeners")); before("2.5") && protocol != "" && !m.Items.Has("inter.broker.listener.name") {
		m.Defaults = append(m.Defaults, source.Item{Name: "security.inter.broker.protocol", Value: protocol, At: s.ImageAt(), From: source.FromImage})
	}
}

// defaultLogDir is Kafka's default, and that of its sample file.
const defaultLogDir = "/tmp/kafka-logs"

// logDirectories returns the directories that the settings name, and the usual ones of the image; see diskOf.
func (s *Server) logDirectories(p *product.Preset, all source.Items, withVariables bool) (dirs, usual []string) {
	usual = s.Preset.Data
	if slices.ContainsFunc(p.Data, s.Durable) { // a copy of a known image
		usual = p.Data
	}
	if s.Preset.OwnFolder == "hostname" && s.Hostname != "" && s.Durable(usual[0]+"-"+s.Hostname) {
		usual = []string{usual[0] + "-" + s.Hostname}
	}
	if s.Preset.OwnFolder == "id" { // the image overrides log.dirs
		return nil, usual
	}
	if it := all.Find("log.dirs"); it != nil && it.As == "KAFKA_LOGS_DIRS" && it.Value == "/opt/bitnami/kafka/data" { // early images may link it to their volume
		return nil, append([]string{it.Value}, p.Data...)
	}
	all, usual = s.withImageDirectory(all, withVariables, usual)
	return Directories(all, "log.dirs", "log.dir"), unlessMoved(usual, all, "log.dirs", "log.dir")
}

// withImageDirectory decides between the log directory of the image and Kafka's own. It returns the settings that apply, and the usual directories.
func (s *Server) withImageDirectory(all source.Items, withVariables bool, usual []string) (source.Items, []string) {
	ofImage := (s.Sample && !s.Trace.ListsVariables && !s.Trace.Incomplete()) || (len(s.Visited) == 0 && len(usual) > 0 && usual[0] != defaultLogDir)
	if it := s.Machine.Items.Find("log.dir"); it != nil && !s.Machine.Items.Has("log.dirs") && ofImage && !s.Machine.Installed {
		s.r.Log.Warn(it.At, it.Spelling(), "this setting has no effect, because the image sets log.dirs")
		all = all.Without("log.dir")
		if s.Sample {
			usual = []string{defaultLogDir}
		}
	} else if !withVariables && !s.Sample && len(usual) > 0 && usual[0] != defaultLogDir { // the user's file replaces that of the image
		if len(s.Machine.Items) > 0 && s.Preset.Name != "" && !s.Trace.Incomplete() && !s.LacksFiles() { // nothing else sets log.dirs
			usual = nil
		}
		usual = append([]string{defaultLogDir}, usual...)
	}
	return all, usual
}

var libraryMount = lazyregexp.New(`\.jar$|/libs(/|$)|share/java`)

var bundlesZooKeeper = lazyregexp.New(`spotify/kafka(:|$)|fast-data-dev(:[0-3]|$)|kafka-zookeeper|zookeeper-kafka`)

// addEmbeddedZooKeeper adds the ZooKeeper server that the container runs too, and reports whether it has one. Of an
// unknown image, a port or a volume only suggests it.
func (s *Server) addEmbeddedZooKeeper(p *product.Preset) bool {
	m := s.Machine
	keeper := &deployment.Machine{Model: m.Model, Role: "zookeeper", Name: m.Name, Host: m.Name, Count: 1, Hosts: m.Hosts, At: m.At, Network: m.Network}
	if s.Trace.Find(shell.StartsZooKeeper) == nil && !bundlesZooKeeper.MatchString(s.Image.Str()) {
		volume := slices.IndexFunc(s.Mounts, func(v deployment.Mount) bool { return MayHoldData(v) && !mayHoldOwnData(s.Container, v) })
		if p.Name != "" || m.Items.Has("zookeeper.connect") || m.Items.Has("process.roles") || (volume < 0 && !strings.Contains(s.Ports, ":2181")) {
			return false
		}
		keeper.CountAt, keeper.CountFrom, keeper.CountWhy = s.At, source.Assumed, i18n.T("assumed")
		if volume >= 0 {
			keeper.CountAt = s.Mounts[volume].At
		}
		s.r.Log.Assume("kafka", keeper.CountAt, s.Name, "a port or a volume suggests that the image runs ZooKeeper too; one server on the broker's host is assumed")
	}
	m.Host, s.r.Out.Machines = m.Name, append(s.r.Out.Machines, keeper)
	return true
}

// defaultRoles makes a server a combined KRaft node if nothing names its coordinators and its image suggests so.
func (s *Server) defaultRoles(p *product.Preset) {
	m := s.Machine
	if all := slices.Concat(m.Defaults, m.Items); all.Has("process.roles") || all.Has("zookeeper.connect") || deployment.Voters(all) != nil || s.Linked {
		return
	}
	kraft := strings.Contains(strings.ToLower(s.Image.Str()+s.Tagged.Str()), "kraft") || s.Count(kraftVariable) > 0
	if p.Variables["NODE_ROLE"] != "" {
		m.Defaults = append(m.Defaults, p.Items("process.roles=broker,controller", s.ImageAt())...)
	} else if (p.Name == "" && kraft) || (p.Name == "apache/kafka" && len(s.Trace.Calls) == 0) ||
		(p.Name == "bitnami/kafka" && len(m.Items) == 0 && (m.Version.Latest || models.CompareVersions(m.Version.Number, "3.4") >= 0)) {
		m.Defaults = append(m.Defaults, source.Item{Name: "process.roles", Value: "broker,controller", At: s.ImageAt(), From: source.Assumed})
	}
}

var kraftVariable = lazyregexp.New(`KRAFT|VOTERS|QUORUM|CONTROLLER|CLUSTER_ID`)

// Overrides returns the --override arguments of a call.
func (r *Reader) Overrides(start *shell.Call) source.Items {
	var out source.Items
	for _, w := range cmp.Or(start, &shell.Call{}).Options("--override") {
		name, value, _ := strings.Cut(w.Text, "=")
		out = append(out, source.Item{Name: name, Value: cmp.Or(value, source.UnknownValue), At: r.Files.Locate(w.At, name+"=")})
	}
	return out
}

var otherPrefix = lazyregexp.New(`^(DEFAULT|SERVER|BROKER|CFG|CONF|CONFIG|OVERRIDES?|PROPS?|PROPERTY|KRAFT|SETTINGS?)_+`)

// plainVariables returns, for an image that is not known, the variables that are named like a setting although they
// lack the prefix KAFKA_. If all scripts of the image were read, only a variable that they name can be one.
func (s *Server) plainVariables(env source.Items) source.Items {
	var out source.Items
	scripts := s.r.ScriptsOf(s.Container)
	for _, it := range env {
		if scripts != "" && !s.Trace.Incomplete() && !s.Trace.ListsVariables && (s.Trace.Find(shell.StartsKafka) != nil || !strings.Contains(scripts, it.Name)) {
			continue
		}
		for _, name := range []string{product.SettingName(it.Name), product.SettingName(otherPrefix.ReplaceAllString(it.Name, "")),
			product.SettingName(s.withoutListedPrefix(it.Name, scripts))} {
			if product.Tables()["kafka"].Knows(models.Broker, name) && s.Preset.Name == "" && !s.Trace.Variables[it.Name] &&
				!out.Has(name) && strings.Contains(name, ".") &&
				env.Find(it.Name).At == it.At { // the container's value overrides the image's
				out = append(out, source.Item{Name: name, Value: it.Value, At: it.At, As: it.Name})
			}
		}
	}
	return out
}

// prefixInScript matches a word that a script uses as the beginning of the names of variables.
var prefixInScript = lazyregexp.New(`\b[A-Z][A-Z_]*_\b`)

// withoutListedPrefix returns the name of a variable without a prefix other than KAFKA_, by which the scripts select among all variables.
func (s *Server) withoutListedPrefix(name, scripts string) string {
	if s.Trace.ListsVariables && !strings.HasPrefix(name, "KAFKA_") {
		for _, prefix := range prefixInScript.FindAllString(scripts, source.MaxServers) {
			if rest, ok := strings.CutPrefix(name, prefix); ok {
				return rest
			}
		}
	}
	return name
}

// kafkaFile reads the server's properties file, if it has one. It reports whether the variables apply as well.
func (s *Server) kafkaFile(p *product.Preset) (withVariables bool) {
	if wrapper := dockerWrapper(s.Trace); wrapper != nil {
		if f, mounted := s.Named(wrapper.Option("--mounted-configs-dir") + "/server.properties"); mounted && (f.Below == "" || s.r.Content(f) != nil) {
			s.readBrokerFile(f)
		}
		return true
	}
	if start := s.Trace.Find(shell.StartsKafka); start != nil {
		return s.kafkaFileOf(start)
	}
	for _, name := range slices.Concat(p.ExclusiveFiles, p.Files) {
		if f, mounted := s.Named(name); mounted && (f.Below == "" || s.r.Content(f) != nil) {
			return !s.readBrokerFile(f) || (!slices.Contains(p.ExclusiveFiles, name) && s.addsVariables(p, f))
		}
	}
	if f, mounted := s.firstFile(BrokerFile); mounted && (s.Preset.Name == "" || s.Trace.Incomplete()) {
		s.readBrokerFile(f)
	} else if names := sampleInScript.FindAllString(s.r.ScriptsOf(s.Container), -1); len(names) > 0 && s.Preset.Name == "" {
		s.sampleFile(names[len(names)-1])
		s.Machine.Defaults = s.Machine.Defaults.Without("log.dirs") // scripts usually change it
	}
	return true
}

// kafkaFileOf is kafkaFile for a command that starts the server itself.
func (s *Server) kafkaFileOf(start *shell.Call) (withVariables bool) {
	// The command bypasses the image's start script, unless it calls a part of that too.
	generated := s.Trace.ListsVariables || s.Trace.Find(generatesConfig) != nil ||
		(s.Preset.Name == "" && ((s.Guessed && !s.readsOwnVariables()) || s.Trace.Incomplete() || (s.Built == nil && len(s.Entrypoint) == 0)))
	name := source.FirstOr(start.Operands("--override"), "")
	f, mounted := s.Named(name)
	if !mounted && !shell.SampleFile.MatchString(name) {
		f, mounted = s.firstFile(BrokerFile) // a program copies it
	}
	if mounted {
		return !s.readBrokerFile(f) || generated
	}
	if !s.sampleFile(name) && !generated {
		s.r.Out.Missing = append(s.r.Out.Missing, deployment.Missing{At: start.At, File: name, Machine: s.Machine})
		return true
	}
	return generated
}

var (
	generatesConfig = lazyregexp.New(`/docker/configure$|bitnami/.*setup\.sh$`)
	sampleInScript  = lazyregexp.New(`config/(kraft/)?server\.properties`)
)

// dockerWrapper returns the call of the class with which Apache's image turns its variables into settings, or nil.
func dockerWrapper(t *deployment.Trace) *shell.Call {
	for _, c := range t.Calls {
		if !c.Setup && !c.Hook && c.Has("kafka.docker.KafkaDockerWrapper") {
			return c
		}
	}
	return nil
}

// addsVariables says that the image writes its variables into f, which is one of preset.Files.
func (s *Server) addsVariables(p *product.Preset, f deployment.MountedFile) bool {
	if p.ExclusiveSince == "" || (f.Written != nil && len(s.Inits) == 0) { // a script can change the file after the setup
		return true
	}
	if number := s.Machine.Version.Number; strings.HasPrefix(p.ExclusiveSince, number) || models.CompareVersions(number, p.ExclusiveSince) >= 0 {
		return false
	}
	s.r.Log.Assume("kafka", f.At, f.Name(), "later builds of the image ignore the variables if this file is mounted; they are assumed to apply")
	return true
}

// readsOwnVariables says that the scripts of an image use a variable that the container sets, so they belong together.
func (s *Server) readsOwnVariables() bool {
	return slices.ContainsFunc(s.Env, func(it source.Item) bool { return !it.Built && s.Trace.Variables[it.Name] })
}

// readBrokerFile reads the server's properties file, and reports whether it is there.
func (s *Server) readBrokerFile(f deployment.MountedFile) bool {
	d := s.Load(f)
	if d == nil {
		return false
	}
	if sample := s.sampleBehind(d); sample != "" {
		d = &source.Document{Base: sample}
	}
	if d.Base == "" {
		s.Machine.Defaults = nil
	} else if !s.sampleFile(d.Base) && s.Preset.Name == "" {
		s.r.Out.Missing = append(s.r.Out.Missing, deployment.Missing{At: f.At, File: source.Revealed(d.Base), Machine: s.Machine})
	}
	text := "\n" + d.Text()
	s.Machine.Defaults = slices.DeleteFunc(s.Machine.Defaults, func(it source.Item) bool { // sed has removed the sample's line
		return s.Sample && strings.Contains(text, "\n#"+it.Name+"="+it.Value+"\n")
	})
	s.Machine.Items = s.r.Log.Parse(d, (*source.Notes).ReadProperties)
	for i, it := range s.Machine.Items {
		if f.Written != nil && it.Value == "" { // a variable that nothing sets
			s.Machine.Items[i].Value = source.UnknownValue
		}
	}
	return true
}

// sampleBehind returns the sample file from which an unknown program has made a document, or "".
func (s *Server) sampleBehind(d *source.Document) string {
	for _, c := range s.Trace.Calls {
		if c.At == d.Start() && !deployment.Understood(c) && d.Text() == source.Opaque+"\n" {
			// no file of the user replaces it
			if i := slices.IndexFunc(shell.TextsOf(c.Args), shell.SampleFile.MatchString); i >= 0 &&
				cmp.Or(s.r.ShellOf(s.Container, nil).Find(c.Args[i].Text), d).Text() == d.Text() {
				return c.Args[i].Text
			}
		}
	}
	return ""
}

// sampleFile gives the server the settings of one of the files in Kafka's config directory. It reports whether name is
// such a file.
func (s *Server) sampleFile(name string) bool {
	found := shell.SampleFile.FindStringSubmatch(name)
	if found == nil {
		return false
	}
	sample := product.PresetNamed("sample", "server.properties")
	text := sample.Settings
	if found[1] == "kraft/" || found[2] != "server" || models.CompareVersions(s.Machine.Version.Number, "4.0") >= 0 {
		text += "log.dirs=/tmp/kraft-" + strings.Replace(found[2], "server", "combined", 1) + "-logs\n"
	}
	if found[2] != "server" {
		text += "process.roles=" + found[2]
	} else if found[1] != "" || models.CompareVersions(s.Machine.Version.Number, "4.0") >= 0 {
		text += "process.roles=broker,controller"
	}
	s.Machine.Defaults, s.Sample = sample.Items(text, s.ImageAt()), true
	return true
}

// KafkaVariables turns variables into settings by the rules of an image: KAFKA_LOG_DIRS or KAFKA_CFG_LOG_DIRS is
// log.dirs. If strict is false, the rules are not known, and both forms count.
func (r *Reader) KafkaVariables(env source.Items, p *product.Preset, strict bool) source.Items {
	var out, aliases source.Items
	for _, it := range env {
		if setting := p.Variables[it.Name]; setting != "" {
			out = append(out, source.Item{Name: setting, Value: it.Value, At: it.At, As: it.Name})
			continue
		}
		name, ok := strings.CutPrefix(it.Name, "KAFKA_")
		if !ok || imageVariable.MatchString(it.Name) ||
			(it.Built && !product.Tables()["kafka"].Knows(models.Broker, product.SettingName(strings.TrimPrefix(name, "CFG_")))) {
			continue
		}
		name, cfg := strings.CutPrefix(name, "CFG_")
		setting := source.Item{Name: product.SettingName(name), Value: it.Value, At: it.At, As: it.Name}
		if rest := product.SettingName(ownPrefix.ReplaceAllString(name, "")); p.Name == "" &&
			!product.Tables()["kafka"].Knows(models.Broker, setting.Name) && product.Tables()["kafka"].Knows(models.Broker, rest) {
			setting.Name = rest
		}
		switch wantsCfg := p.Prefix == "KAFKA_CFG_"; {
		case !strict || cfg == wantsCfg:
			out = append(out, setting)
		case slices.Contains(strings.Fields(p.Unprefixed), name):
			aliases = append(aliases, setting)
		case it.Name == "KAFKA_LOG_DIR" && it.Value == "/opt/bitnami/kafka/logs": // Bitnami's folder for application logs
		case product.Tables()["kafka"].Find(models.Broker, setting.Name) != nil || slices.Contains(product.KafkaIdentity, setting.Name):
			r.Log.Hint(it.At, it.Name, p.Prefix+name, "the image %s ignores this variable", p.Name)
		}
	}
	return append(out, aliases...) // Bitnami's image lets the older name win
}

// ownPrefix matches what home-made images put between KAFKA_ and the name of a setting.
var ownPrefix = lazyregexp.New(`^(CONF|CONFIG|OVERRIDES?|PROPS?|PROPERTY|SERVER|BROKER)_+`)

// listedTopics reads a variable such as KAFKA_CREATE_TOPICS=name:partitions:replicas[:cleanup.policy],...
func (s *Server) listedTopics(p *product.Preset) {
	it := s.Env.Find(cmp.Or(p.Topics, "KAFKA_CREATE_TOPICS"))
	if it == nil || it.Value == "" || (s.Trace.Variables[it.Name] && p.Topics == "") {
		return
	}
	if p.Topics == "" && p.Name != "" {
		s.r.Log.Warn(it.At, it.Name, "the image %s ignores this variable", p.Name)
		return
	}
	for _, entry := range strings.FieldsFunc(it.Value, func(r rune) bool { return r == ',' || r == '\n' || r == ' ' }) {
		parts := strings.Split(strings.Trim(entry, `"'`), ":")
		if len(parts) < 3 || !source.Digits.MatchString(parts[1]+parts[2]) || parts[1] == "0" || parts[2] == "0" {
			s.r.Log.Unread("kafka", it.At, it.Name, "an entry is not NAME:PARTITIONS:REPLICAS with positive numbers, so that topic was not read")
			continue
		}
		t := s.r.Out.Topic(parts[0], "", it.At)
		t.Server = s.Name
		t.Partitions, _ = strconv.Atoi(parts[1])
		t.Copies, _ = strconv.Atoi(parts[2])
		if len(parts) > 3 {
			t.Items = source.Items{{Name: "cleanup.policy", Value: parts[3], At: it.At}}
		}
	}
}
