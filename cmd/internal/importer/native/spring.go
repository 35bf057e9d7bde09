package native

import (
	"cmp"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/mqsim/mqsim/cmd/internal/importer/product"
	"github.com/mqsim/mqsim/cmd/internal/importer/source"
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/base/lazyregexp"
	"github.com/mqsim/mqsim/models"
)

// This file reads the client settings in Spring Boot's application.yaml and application.properties.

// springProperties maps Spring's own names to the clients' settings. Names are in the form of relaxed.
var springProperties = map[string]string{
	"spring.kafka.producer.acks":                                   "kafka producer acks",
	"spring.kafka.producer.retries":                                "kafka producer retries",
	"spring.kafka.producer.batchsize":                              "kafka producer batch.size bytes",
	"spring.kafka.producer.buffermemory":                           "kafka producer buffer.memory bytes",
	"spring.kafka.consumer.autooffsetreset":                        "kafka consumer auto.offset.reset",
	"spring.kafka.consumer.enableautocommit":                       "kafka consumer enable.auto.commit",
	"spring.kafka.consumer.autocommitinterval":                     "kafka consumer auto.commit.interval.ms ms",
	"spring.kafka.consumer.fetchmaxwait":                           "kafka consumer fetch.max.wait.ms ms",
	"spring.kafka.consumer.fetchminsize":                           "kafka consumer fetch.min.bytes bytes",
	"spring.kafka.consumer.heartbeatinterval":                      "kafka consumer heartbeat.interval.ms ms",
	"spring.kafka.consumer.isolationlevel":                         "kafka consumer isolation.level word",
	"spring.kafka.consumer.maxpollrecords":                         "kafka consumer max.poll.records",
	"spring.kafka.consumer.maxpollinterval":                        "kafka consumer max.poll.interval.ms ms",
	"spring.cloud.stream.kafka.binder.requiredacks":                "kafka producer acks",
	"spring.cloud.stream.kafka.default.consumer.startoffset":       "kafka consumer auto.offset.reset",
	"spring.cloud.stream.rabbit.default.consumer.prefetch":         "rabbitmq consumer prefetch",
	"spring.cloud.stream.rabbit.default.consumer.requeuerejected":  "rabbitmq consumer requeue",
	"spring.cloud.stream.rocketmq.default.consumer.messagemodel":   "rocketmq consumer messageModel",
	"spring.cloud.stream.rocketmq.default.producer.sendmsgtimeout": "rocketmq producer sendMsgTimeout",
	"spring.rabbitmq.publisherconfirmtype":                         "rabbitmq producer confirms confirms",
	"spring.rabbitmq.publisherconfirms":                            "rabbitmq producer confirms",
	"spring.rabbitmq.publisherreturns":                             "rabbitmq producer mandatory",
	"spring.rabbitmq.template.mandatory":                           "rabbitmq producer mandatory",
	"spring.rabbitmq.requestedheartbeat":                           "rabbitmq both heartbeat s",
	"spring.rabbitmq.listener.simple.prefetch":                     "rabbitmq consumer prefetch",
	"spring.rabbitmq.listener.direct.prefetch":                     "rabbitmq consumer prefetch",
	"spring.rabbitmq.listener.simple.defaultrequeuerejected":       "rabbitmq consumer requeue",
	"rocketmq.producer.sendmessagetimeout":                         "rocketmq producer sendMsgTimeout",
	"rocketmq.producer.retrytimeswhensendfailed":                   "rocketmq producer retryTimesWhenSendFailed",
	"rocketmq.producer.retrytimeswhensendasyncfailed":              "rocketmq producer retryTimesWhenSendAsyncFailed",
	"rocketmq.producer.retrynextserver":                            "rocketmq producer retryAnotherBrokerWhenNotStoreOK",
	"rocketmq.producer.maxmessagesize":                             "rocketmq producer maxMessageSize",
	"rocketmq.consumer.pullbatchsize":                              "rocketmq consumer pullBatchSize",
	"rocketmq.consumer.messagemodel":                               "rocketmq consumer messageModel",

	springSyncCommits: "kafka consumer sync.commits",
}

// springSyncCommits is a property of the listener container that only code can set. No relaxed name equals it.
const springSyncCommits = "ContainerProperties.syncCommits"

// springMap is a prefix under which Kafka's own names stand.
type springMap struct{ prefix, clients string }

// springMaps are in order from the weakest to the strongest.
var springMaps = []springMap{
	{"spring.kafka.properties.", "both"}, {"spring.cloud.stream.kafka.binder.configuration.", "both"}, {"", ""},
	{"spring.kafka.producer.properties.", "producer"}, {"spring.kafka.consumer.properties.", "consumer"},
	{"spring.cloud.stream.kafka.binder.producerproperties.", "producer"},
	{"spring.cloud.stream.kafka.binder.consumerproperties.", "consumer"},
}

// springDefaults are where Spring differs from the client libraries, by the prefix that shows that a part is in use.
var springDefaults = []struct{ prefix, property, value string }{
	{"spring.kafka.", "spring.kafka.consumer.enableautocommit", "false"},
	{"spring.cloud.stream.kafka.", "spring.kafka.consumer.enableautocommit", "false"},
	{"spring.kafka.", springSyncCommits, "true"},
	{"spring.cloud.stream.kafka.", springSyncCommits, "true"},
	{"spring.cloud.stream.kafka.", "spring.kafka.producer.acks", "1"}, // KafkaBinderConfigurationProperties.requiredAcks
	{"spring.cloud.stream.rabbit.", "spring.rabbitmq.publisherconfirms", "false"},
	{"spring.rabbitmq.", "spring.rabbitmq.publisherconfirms", "false"},
	{"spring.rabbitmq.", "spring.rabbitmq.listener.simple.prefetch", "250"},
}

var relaxedName = strings.NewReplacer("-", "", "_", "", ".[", ".", "[", ".", "]", "")

// relaxed returns the form in which Spring compares names: lower case, without dashes, underscores and brackets.
func relaxed(name string) string { return relaxedName.Replace(strings.ToLower(name)) }

var (
	binderEnvironment = lazyregexp.New(`^spring\.cloud\.stream\.binders\.[^.]+\.environment\.`)
	bindingProperty   = lazyregexp.New(`^(spring\.cloud\.stream\.(?:kafka|rabbit|rocketmq))\.(?:bindings\.[^.]+|default)\.(producer|consumer)\.`)
)

// forAllBindings gives a property of one binder or binding of Spring Cloud Stream the name that it has for all of them.
func forAllBindings(name string) string {
	name = bindingProperty.ReplaceAllString(binderEnvironment.ReplaceAllString(name, ""), "$1.default.$2.")
	return strings.NewReplacer(".kafka.default.producer.configuration.", ".kafka.binder.producerproperties.",
		".kafka.default.consumer.configuration.", ".kafka.binder.consumerproperties.").Replace(name)
}

// ownAddress matches the keys under which an application that builds its clients in code keeps a broker's address.
var ownAddress = lazyregexp.New(
	`(kafka|rabbitmq|rocketmq)\.(\w+\.)?(hosts?|brokers|addresses|(bootstrap\.?)?servers|bootstrapaddress|names(rv|erver)(addr(ess)?)?|url|uri)$`)

// ownDurability matches the keys of an application that its code probably gives to a client or a topic.
var ownDurability = lazyregexp.New(`(replicas|replicationfactor|acks|idempotence|autocommit|quorum|durable)$`)

// IsSpring reports whether properties are those of a Spring Boot application.
func IsSpring(list source.Items) bool { return slices.ContainsFunc(list, isSpringSetting) }

// IsSpringDocument is IsSpring for a YAML document.
func IsSpringDocument(t *source.Tree) bool {
	return !eachSetting(t, "", func(it source.Item) bool { return !isSpringSetting(it) })
}

func isSpringSetting(it source.Item) bool {
	name := relaxed(it.Name)
	return strings.HasPrefix(name, "spring.") || (strings.HasPrefix(filepath.Base(it.At.File), "application") && ownAddress.MatchString(name)) ||
		name == "rocketmq.nameserver" || strings.HasPrefix(name, "rocketmq.producer.")
}

// Flatten returns the scalars of a YAML document under dotted names. The names repeat their prefixes, so they count as a computed value.
func (r *Reader) Flatten(t *source.Tree) (out source.Items) {
	var size int64
	eachSetting(t, "", func(it source.Item) bool {
		out, size = append(out, it), size+source.Length(it.Name)
		return r.Budget.Allows(it.At, size)
	})
	return out
}

// eachSetting visits the scalars of a document under dotted names until visit returns false, and reports whether it reached the end.
func eachSetting(t *source.Tree, prefix string, visit func(source.Item) bool) bool {
	for _, k := range t.Pairs() {
		more := true
		if k.Value.Kind == source.Mapping {
			more = eachSetting(k.Value, prefix+k.Name+".", visit)
		} else if k.Value.Kind != source.Null {
			more = visit(source.Item{Name: prefix + k.Name, Value: strings.Join(k.Value.Texts(), ","), At: k.At})
		}
		if !more {
			return false
		}
	}
	return true
}

var (
	springPlaceholder = lazyregexp.New(`\$\{([^${}:]+)(:[^${}]*)?\}`)
	// SpringProfileFile matches the names of Spring Boot's files of settings.
	SpringProfileFile = lazyregexp.New(`^application-[\w-]+\.`)
)

// WithProfileFiles adds the files next to an application's configuration that belong to it: those of the active
// profiles, and application.yaml for the file of a profile.
func (r *Reader) WithProfileFiles(documents []source.Items) []source.Items {
	if len(documents) == 0 {
		return nil
	}
	at, suffixes := documents[0][0].At, []string{""}
	if !strings.HasPrefix(filepath.Base(at.File), "application") {
		return documents
	}
	if !slices.ContainsFunc(documents, func(doc source.Items) bool { return SpringProfileFile.MatchString(filepath.Base(doc[0].At.File)) }) {
		active := r.Options.Profiles
		if all := slices.Concat(documents...); len(active) == 0 {
			active = r.activeSpringProfiles(all)
		}
		for _, profile := range active {
			suffixes = append(suffixes, "-"+strings.TrimSpace(profile))
		}
	}
	for _, name := range r.Files.List(at, ".") {
		suffix := strings.TrimSuffix(strings.TrimPrefix(SpringProfileFile.FindString(name), "application"), ".")
		if len(suffixes) > 1 && !slices.Contains(suffixes, suffix) && slices.Contains(springEndings, filepath.Ext(name)) {
			properties := slices.Concat(r.readDocuments(r.Files.FromDisk(source.Resolve(at, name)))...)
			r.inactive = append(r.inactive, profile{suffix[1:], relaxNames(properties)})
		}
	}
	for _, suffix := range suffixes {
		for _, ending := range springEndings {
			f := r.Files.FromDisk(source.Resolve(at, "application"+suffix+ending))
			if !slices.ContainsFunc(r.Files.Given, func(g source.File) bool { return filepath.Clean(g.At.File) == f.At.File }) {
				documents = append(documents, r.readDocuments(f)...)
			}
		}
	}
	return slices.DeleteFunc(documents, func(doc source.Items) bool { return len(doc) == 0 })
}

var springEndings = []string{".yaml", ".yml", ".properties"}

// readDocuments returns the properties of each document of a file that was not given.
func (r *Reader) readDocuments(f source.File) (documents []source.Items) {
	switch {
	case !r.Log.Admits(source.Settings, f.Text, f.At):
	case filepath.Ext(f.At.File) == ".properties":
		documents = append(documents, r.Log.Quiet().ReadProperties(f.Text, f.At))
	default:
		for _, doc := range r.Log.Quiet().ReadYAML(f.Text, f.At) {
			documents = append(documents, r.Flatten(doc))
		}
	}
	return documents
}

// activeSpringProfiles returns the profiles that the properties activate, with the members of their groups.
func (r *Reader) activeSpringProfiles(all source.Items) []string {
	split := func(name string) []string {
		return strings.Fields(strings.ReplaceAll(r.springValue(all, all.Get(name), cmp.Or(all.Find(name), &source.Item{}).At), ",", " "))
	}
	active := split("spring.profiles.active")
	if len(active) == 0 {
		active = append(split("spring.profiles.default"), "default")
	}
	active = append(split("spring.profiles.include"), active...)
	for _, profile := range active {
		active = append(active, split("spring.profiles.group."+profile)...)
	}
	return active
}

// matchesProfile evaluates an expression of profiles without parentheses, such as "prod & !cloud, test".
func matchesProfile(expression string, active []string) bool {
	return slices.ContainsFunc(strings.FieldsFunc(expression, func(r rune) bool { return r == ',' || r == '|' }), func(all string) bool {
		return !slices.ContainsFunc(strings.Split(all, "&"), func(term string) bool {
			name, negated := strings.CutPrefix(strings.TrimSpace(term), "!")
			return slices.Contains(active, name) == negated
		})
	})
}

// SpringVariables reads the client settings among the variables of an application's container.
func (r *Reader) SpringVariables(env source.Items) {
	var list source.Items
	for _, it := range env {
		name := strings.ReplaceAll(strings.ToLower(it.Name), "_", ".")
		if !springClient.MatchString(name) {
			continue
		}
		for property := range springProperties {
			if strings.ReplaceAll(property, ".", "") == relaxed(strings.ReplaceAll(name, ".", "")) {
				list = append(list, source.Item{Name: property, Value: it.Value, At: it.At, As: it.Name})
			}
		}
		if strings.HasPrefix(name, "spring.kafka.") && strings.Contains(name, ".properties.") {
			list = append(list, source.Item{Name: name, Value: it.Value, At: it.At, As: it.Name})
		}
	}
	r.ApplicationVariables = append(r.ApplicationVariables, list...)
}

// ReadSpring reads the documents of an application's configuration. Later ones override earlier ones, and one that is
// for a profile counts if --profile or spring.profiles.active names it.
func (r *Reader) ReadSpring(documents []source.Items) {
	all := r.activeProperties(documents)
	all = append(all, r.ApplicationVariables...)
	r.accountForSpring(all)
	r.accountForProfiles(all)
	for _, d := range springDefaults {
		if i := slices.IndexFunc(all, func(it source.Item) bool {
			return strings.HasPrefix(it.Name, d.prefix) && !strings.HasPrefix(it.Name, d.prefix+"streams.")
		}); i >= 0 {
			r.springProperty(source.Item{Name: d.property, Value: d.value, At: all[i].At, From: source.FromBroker, Why: i18n.Textf("the default of %s", "Spring Boot")})
		}
	}
	for _, m := range springMaps {
		for _, it := range all {
			it.Value = r.springValue(all, it.Value, it.At)
			if name, ok := strings.CutPrefix(it.Name, m.prefix); m.prefix == "" {
				r.springProperty(it)
			} else if ok {
				it.Name = name
				r.Out.AddClient("kafka", m.clients, it)
				r.checkSpelling(it)
			}
		}
	}
}

// activeProperties returns the properties of the documents whose profiles are active, the overriding ones last.
func (r *Reader) activeProperties(documents []source.Items) source.Items {
	slices.SortStableFunc(documents, func(a, b source.Items) int {
		rank := func(list source.Items) int { return len(SpringProfileFile.FindString(filepath.Base(list[0].At.File))) }
		return min(rank(a), 1) - min(rank(b), 1)
	})
	var all source.Items
	for _, doc := range documents {
		relaxNames(doc)
		active := r.Options.Profiles
		if len(active) == 0 {
			active = r.activeSpringProfiles(all)
		}
		if file := SpringProfileFile.FindString(filepath.Base(doc[0].At.File)); file != "" { // its own profile counts
			active = append(slices.Clone(active), strings.TrimSuffix(strings.TrimPrefix(file, "application-"), "."))
		}
		if it := cmp.Or(doc.Find("spring.config.activate.onprofile"), doc.Find("spring.profiles")); it != nil && !matchesProfile(it.Value, active) {
			r.Log.Skip(it.At, it.As, "its profile %[1]s is not active; use --profile %[1]s to include it", it.Value)
			r.inactive = append(r.inactive, profile{it.Value, doc})
			continue
		}
		all = append(all, doc...)
	}
	return all
}

// accountForSpring notes the brokers that an application uses, and its settings that cannot be read.
func (r *Reader) accountForSpring(all source.Items) {
	own := map[string]source.Item{} // the properties of single bindings and services
	for _, it := range all {
		if first, seen := own[it.Name]; relaxed(it.As) != it.Name {
			sameBinding := first.As == it.As && strings.Contains(it.As, ".")
			own[it.Name] = it
			if seen && !sameBinding && first.Value != it.Value && !springHarmless.MatchString(it.Name) {
				r.Log.Assume("", first.At, first.As, "another binding or service has a different value, at %s; only that one is simulated", it.At.String())
			}
		}
		if remoteConfig.MatchString(it.Name) {
			r.Log.Unread("", it.At, it.As, "the application loads further settings from there, and they were not read")
		}
		it.Value = r.springValue(all, it.Value, it.At)
		if springClient.MatchString(it.Name) {
			r.Out.UsesBroker(cmp.Or(product.Name.FindString(it.Name), "rabbitmq"), it)
		} else if product := product.Name.FindString(it.Name); product != "" && ownDurability.MatchString(it.Name) {
			r.Log.Unread(product, it.At, it.As, "this key was not read")
		} else if m := ownAddress.FindStringSubmatch(it.Name); m != nil {
			r.Out.UsesBroker(m[1], it)
			r.Log.Unread(m[1], it.At, it.As, "the application has its own keys for its clients, so their settings are in its code and were not read")
		}
	}
}

// checkSpelling warns of a property that no Kafka client has and that is close to one that they have. Any other may
// belong to a serializer or an interceptor.
func (r *Reader) checkSpelling(it source.Item) {
	t := product.Tables()["kafka"]
	names := slices.Concat(t.NamesIn(models.ProducerSection), t.NamesIn(models.ConsumerSection))
	known := t.Knows(models.ProducerSection, it.Name) || t.Knows(models.ConsumerSection, it.Name)
	if hint := models.Misspelt(it.Name, names); hint != "" && !known {
		r.Log.Hint(it.At, it.As, hint, "%s has no such setting", "kafka")
	}
}

// springValue replaces ${name} by the value of that property, and ${NAME:default} by its default.
func (r *Reader) springValue(all source.Items, value string, at source.Place) string {
	return springPlaceholder.ReplaceAllStringFunc(value, r.Budget.Replacing(at, func(whole string) string {
		m := springPlaceholder.FindStringSubmatch(whole)
		return cmp.Or(all.Get(relaxed(m[1])), strings.TrimPrefix(m[2], ":"), whole)
	}))
}

var remoteConfig = lazyregexp.New(`^spring\.(config\.import|cloud\.(config\.uri|nacos\.config\.serveraddr))$`)

var notSimulated = lazyregexp.New(
	`^spring\.(kafka\.producer\.transactionidprefix=.*|rabbitmq\.(listener\.\w+\.acknowledgemode=none|template\.retry\.enabled=true))$`)

var (
	springClient = lazyregexp.New(`^(spring\.(kafka|rabbitmq|cloud\.stream\.(kafka|rabbit|rocketmq))|rocketmq)\.`)
	// kafkaClientKey matches the direct keys of Kafka's clients. springProperties and springHarmless have all that exist.
	kafkaClientKey = lazyregexp.New(`^spring\.kafka\.(producer|consumer)\.[a-z]+$`)
	// springHarmless matches the properties about addresses, security, names, formats and threads, and those with which
	// a listener still acknowledges a message after it has processed it.
	springHarmless = lazyregexp.New(`server|host|port|address|broker|user|passw|key|ssl|sasl|jaas|security|auth|` +
		`serializer|json|schema|group|clientid|topic|queue|exchange|name|concurren|compression|cache|observation|log|trace|` +
		`ackmode|acknowledgemode|\.type$|autostartup|polltimeout|\.admin\.|\.streams\.|\.retry\.|dynamic|headers|trusted|` +
		`dlq|(consumer|producer)\.enabled$|tags?$|subscription|endpoints|compress|connectiontimeout|containertype|^rocketmq\.config\.`)
)

// springProperty adds the setting that one of Spring's own properties stands for.
func (r *Reader) springProperty(it source.Item) {
	target := append(strings.Fields(springProperties[it.Name]), "")
	if len(target) == 1 {
		r.unmappedProperty(it)
		return
	}
	it.Name, it.Value = target[2], strings.TrimSpace(it.Value)
	switch target[3] {
	case "ms":
		if d, err := time.ParseDuration(strings.TrimPrefix(strings.ToLower(it.Value), "pt")); err == nil {
			it.Value = strconv.FormatInt(d.Milliseconds(), 10)
		}
	case "s":
		if d, err := time.ParseDuration(strings.TrimPrefix(strings.ToLower(it.Value), "pt")); err == nil {
			it.Value = strconv.Itoa(int(d.Seconds()))
		}
		if it.Name == "heartbeat" && it.Value == "0" { // the Java client then takes the broker's (AMQConnection.negotiatedMaxValue)
			for c, list := range r.Out.Clients {
				r.Out.Clients[c] = list.Without(it.Name)
			}
			return
		}
	case "bytes":
		if n, ok := source.Sized(it.Value, func(string) bool { return true }); ok {
			it.Value = strconv.FormatInt(n, 10)
		}
	case "word":
		it.Value = strings.ReplaceAll(strings.ToLower(it.Value), "-", "_")
	case "confirms":
		if !source.Unset(it.Value) {
			it.Written, it.Value = it.Value, strconv.FormatBool(!strings.EqualFold(it.Value, "none"))
		}
	}
	r.Out.AddClient(target[0], target[1], it)
}

// unmappedProperty warns of a property of Spring that stands for no simulated setting, unless it is harmless.
func (r *Reader) unmappedProperty(it source.Item) {
	last := it.Name[strings.LastIndexByte(it.Name, '.')+1:]
	switch {
	case notSimulated.MatchString(it.Name + "=" + strings.ToLower(it.Value)):
		r.Log.Assume("", it.At, it.As, "this setting can change the result, and it is not simulated")
	case strings.HasPrefix(it.Name, "spring.kafka.producer.") && !strings.Contains(it.Name, ".properties.") && strings.HasSuffix(last, "idempotence"):
		r.Log.Hint(it.At, it.As, "spring.kafka.producer.properties.enable.idempotence", "Spring Boot ignores this property")
	case kafkaClientKey.MatchString(it.Name) && !springHarmless.MatchString(it.Name):
		r.Log.Warn(it.At, it.As, "Spring Boot ignores this property")
	case springClient.MatchString(it.Name) && !springHarmless.MatchString(it.Name) && !slices.ContainsFunc(springMaps,
		func(m springMap) bool { return m.prefix != "" && strings.HasPrefix(it.Name, m.prefix) }):
		model := cmp.Or(product.Name.FindString(it.Name), "rabbitmq")
		r.Log.Unread(model, it.At, it.As, "this key was not read")
	}
}
