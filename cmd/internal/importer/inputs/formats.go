package inputs

import (
	"fmt"
	"path/filepath"
	"strings"

	"github.com/mqsim/mqsim/internal/base/lazyregexp"
)

// unit says which files of a format are read together.
type unit string

const (
	eachFile   unit = "each file"
	eachFolder unit = "the files of each folder"
	eachChart  unit = "each chart, with each further values file"
)

// format is a kind of file that the importer reads.
type format struct {
	name, reads string
	unit        unit
	// A file has the format if its name matches files, and its text matches content or its name is a usual one.
	files, content, usual *lazyregexp.Regexp
	// indirect says that a file can deploy a broker without mentioning it.
	indirect bool
	// ownFiles says that these are the files of a broker itself, which a deployment in another format may mount or copy.
	ownFiles bool
}

// formats lists those that refer to other files first.
var formats = []*format{
	{name: "Helm", unit: eachChart, files: lazyregexp.New(`^Chart\.yaml$`), indirect: true,
		reads: "values files, merged in their order; a chart's own templates; umbrella charts, with packed and unpacked subcharts and their conditions," +
			" also if only a subchart is passed; templates that were added to a copy of a Bitnami chart; releases of Flux, Argo CD, Helmfile, " +
			"Kustomize and Terraform; a script with `helm install`; bjw-s's `app-template`; the topics and definitions that a chart provisions"},
	{name: "Kustomize", unit: eachFile, files: lazyregexp.New(`^kustomization\.ya?ml$`), indirect: true,
		reads: "bases and overlays, with patches, generators and `replacements`"},
	{name: "Compose", unit: eachFile, files: lazyregexp.New(`\.ya?ml$`), usual: lazyregexp.New(`compose.*\.ya?ml$`),
		content: lazyregexp.New(`(?m)^services:|^include:`),
		reads: "format 1 and later, with override files, `include`, `extends`, profiles (`--profile`), `.env` and `env_file` (or else their examples), " +
			"the Dockerfile of `build` with its stages, `configs`, `secrets`, and mounted files and folders"},
	{name: "Terraform", unit: eachFolder, files: lazyregexp.New(`\.tf$|(^terraform|\.auto)\.tfvars$`), indirect: true,
		reads: "Amazon MSK with its configuration and the usual modules; MSK Serverless, Confluent Cloud, Aiven, and the services of Google and Yandex," +
			" whose brokers are partly assumed; Amazon MQ for RabbitMQ; Kubernetes resources; `kubectl` and `helm` in `local-exec`; containers of " +
			"Docker, ECS, Azure and Cloud Run; the start scripts, cloud-init files and provisioners of virtual machines and autoscaling groups, also" +
			" from `template_file` and `cloudinit_config`; `kafka_topic`, `rabbitmq_queue` and `rabbitmq_policy`; several root modules, local " +
			"modules and their callers, variables (required ones also from an example of `.tfvars`) and locals"},
	{name: "Ansible", unit: eachFile, files: lazyregexp.New(`\.ya?ml$`), indirect: true,
		content: lazyregexp.New(`(?m)^[- ] hosts: *\S|^kafka_broker:`),
		reads:   "inventories, playbooks and roles, whichever you pass ([details](audit.md#ansible)); inventories of cp-ansible"},
	{name: "Kubernetes", unit: eachFolder, files: lazyregexp.New(`\.ya?ml$`),
		content: lazyregexp.New(`(?m)^kind:`),
		reads: "workloads with their ConfigMaps, init containers and hooks; OpenShift templates; Strimzi, Confluent for Kubernetes, Koperator, and the " +
			"RabbitMQ and RocketMQ operators; KubeDB, KubeBlocks and Stackable, without their defaults; a script with `kubectl apply`"},
	{name: "Helm values", unit: eachFile, files: lazyregexp.New(`(values|helmfile).*\.ya?ml$`),
		reads: "the values of a known chart without the chart itself; `--chart` names it if the keys do not"},
	{name: "Docker", unit: eachFile, files: lazyregexp.New(`\.sh$`),
		content: lazyregexp.New(`(docker|podman) run|helm (install|upgrade)`),
		reads: "a script with `docker run`, one that renders templates for `docker compose up`, or one that configures and starts a server; a " +
			"Dockerfile; the `docker` commands of a `.txt`, `.ps1`, `.bat` or `.cmd` file"},
	{name: "Spring Boot", unit: eachFile, files: lazyregexp.New(`^application\.(ya?ml|properties)$`),
		reads: "`spring.kafka.*`, `spring.rabbitmq.*`, `spring.cloud.stream.*` and `rocketmq.producer.*` in `application.yaml` or `.properties`, with " +
			"the files of the active profiles (`--profile`), or in a Compose service's variables"},
	{name: "Kafka", unit: eachFolder, files: lazyregexp.New(`\.(properties|cfg|txt)$`), usual: lazyregexp.New(`^(server|producer|consumer)\.properties$`),
		ownFiles: true,
		content:  lazyregexp.New(`(?m)^\s*((broker\.id|process\.roles|zookeeper\.connect|log\.dirs|acks|tickTime)\s*=|Topic:.*Partition|\w+ configs for )`),
		reads: "`server.properties`, `producer.properties`, `consumer.properties`, `zoo.cfg`; the output of `kafka-topics.sh --describe` and " +
			"`kafka-configs.sh --describe`"},
	{name: "RocketMQ", unit: eachFolder, files: lazyregexp.New(`\.(conf|properties|txt)$`), ownFiles: true,
		content: lazyregexp.New(`(?m)^\s*(broker(Name|Role|ConfigPaths)|controllerDLegerPeers)\s*=`),
		reads:   "each broker's `broker.conf`, `namesrv.conf`, `controller.conf`, a BrokerContainer's file; the output of `mqadmin getBrokerConfig`"},
	{name: "RabbitMQ", unit: eachFolder, files: lazyregexp.New(`\.(conf|config|json)$`), usual: lazyregexp.New(`^rabbitmq\.conf(ig)?$`), ownFiles: true,
		content: lazyregexp.New(`(?m)^(cluster_\w+|listeners\.|loopback_users|default_queue_type)|\{\s*rabbit\s*,|"vhost"\s*:`),
		reads: "`rabbitmq.conf`, `conf.d`, `advanced.config` and `rabbitmq.config`, which are merged for a node; `definitions.json`; the output of " +
			"`rabbitmqctl list_policies` and of `GET /api/queues`"},
}

// formatOf returns the format of a file, or nil.
func formatOf(name, text string) *format {
	base := filepath.Base(name)
	for _, f := range formats {
		if f.files.MatchString(base) && (f.content == nil || f.content.MatchString(text) || (f.usual != nil && f.usual.MatchString(base))) {
			return f
		}
	}
	return nil
}

// Reference returns the table of formats in Markdown.
func Reference() string {
	var b strings.Builder
	b.WriteString("\n## Formats of audit and import\n\n| format | what is read | one deployment in a directory |\n|:---|:---|:---|\n")
	for _, f := range formats {
		fmt.Fprintf(&b, "| %s | %s | %s |\n", f.name, f.reads, f.unit)
	}
	return b.String()
}
