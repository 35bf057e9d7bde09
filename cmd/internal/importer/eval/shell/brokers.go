package shell

import (
	"slices"
	"strings"

	"github.com/mqsim/mqsim/cmd/internal/importer/source"
	"github.com/mqsim/mqsim/internal/base/lazyregexp"
)

// This file recognises the calls that start servers or run the brokers' tools.

// StartsRocketMQ matches RocketMQ's start scripts; its group is the kind of server.
var StartsRocketMQ = lazyregexp.New(`(?:^|/)mq(broker|namesrv|controller|proxy)(?:container)?(?:\.sh)?$`)

var nodeCommand = source.AnyOf(`status await_startup stop_app start_app join_cluster set_policy import_definitions`)

// ControlsOwnNode says that a call needs the RabbitMQ node in its own container.
func (c *Call) ControlsOwnNode() bool {
	return c.Name == "rabbitmqctl" && c.Option("-n", "--node") == "" && nodeCommand.MatchString(source.FirstOr(c.Operands(), ""))
}

// NeverReturns says that a call is one of those that only keep a container running.
func (c *Call) NeverReturns() bool {
	return (c.Name == "tail" && (c.Has("-f") || c.Has("-F"))) || (c.Name == "sleep" && c.Has("infinity"))
}

// StartsProject says that a call is docker compose up or docker stack deploy.
func (c *Call) StartsProject() bool {
	return c.ManagesContainers() && ((c.Has("up") && (c.Name == "docker-compose" || c.Has("compose"))) || (c.Has("stack") && c.Has("deploy")))
}

// ManagesContainers says that a call is one of Docker that changes nothing inside a container.
func (c *Call) ManagesContainers() bool {
	return remoteShell.MatchString(c.Name) && c.Name != "kubectl" && c.Name != "oc" && !c.Has("cp") && !c.Has("exec")
}

// StartsKafka matches Kafka's start script.
var StartsKafka = lazyregexp.New(`kafka-server-start(\.sh)?$`)

// StartsZooKeeper matches ZooKeeper's start scripts.
var StartsZooKeeper = lazyregexp.New(`(zookeeper-server-start|zkServer|start-zookeeper)(\.sh)?$`)

// StartsRabbitMQ matches RabbitMQ's start script.
var StartsRabbitMQ = lazyregexp.New(`(^|/)rabbitmq-server$`)

// StartsImage matches the start scripts of images, which a command can call after its own steps.
var StartsImage = lazyregexp.New(
	`/etc/(confluent|kafka)/docker/(run|launch)$|start-kafka\.sh$|bitnami/scripts/\w+/(run|entrypoint)\.sh$|^/(run|` +
		`entrypoint)\.sh$|(docker|app)-entrypoint\.sh$|^start$`)

// Starts says that a call starts a server, or the start script of an image.
func Starts(c *Call) bool {
	return slices.ContainsFunc([]*lazyregexp.Regexp{StartsKafka, StartsZooKeeper, StartsRabbitMQ, StartsRocketMQ, StartsImage},
		func(pattern *lazyregexp.Regexp) bool { return pattern.MatchString(c.Path) })
}

// ServerLike matches the names that suggest a server.
var ServerLike = lazyregexp.New(`(?i)kafka|kraft|broker|controller|confluent|zoo|\bzk|rabbit|rmq`)

// HarmlessProgram matches the programs that change neither a configuration nor topics, queues or policies.
var HarmlessProgram = source.AnyOf(`true sleep tail head ls mkdir rm rmdir touch chmod chown chgrp id whoami date pwd which type hash
		command kill pkill pgrep ps nc ncat netstat ss ping nslookup dig host getent ip ifconfig hostname uname wc sort uniq tr
		cut rev seq expr bc basename dirname readlink realpath stat find df du free grep egrep fgrep awk getconf nproc stty
	tput md5sum sha\d+sum cmp diff mktemp locale paste tac less netcat socat
		rabbitmq-(upgrade|defaults) zkCleanup jps pidof lsof uptime sed jq base64 xargs printenv
		compgen sync sysctl tar unzip apt apt-(get|key) add-apt-repository rpm gpg dpkg apk yum dnf microdnf pip3? openssl keytool update-ca-certificates useradd
		groupadd adduser addgroup usermod logger clear telnet cub (ba|da|a|z)?sh kubectl oc helm3? kustomize minikube kind k3d
	eksctl brew curl wget epmd kinit dos2unix uuidgen docker-machine systemctl service getopts?
		kafka-(storage|acls|console-\w+|broker-api-versions|cluster|metadata-\w+|consumer-groups|\w+-perf-test|log-dirs|server-stop)
		connect-\w+ kafka-(mirror-maker|run-class|verifiable-\w+|get-offsets) \.bashrc \.?profile kafkacat kcat zookeeper-shell
	zkCli rabbitmq-(plugins|diagnostics) mqshutdown bash-config lib\w+ \w+-env`)

// toolProgram matches the programs that readTool reads.
var toolProgram = source.AnyOf(`kafka-(topics|configs|reassign-partitions) rabbitmq(ctl|admin|-queues) mqadmin`)

// ManagementAPI matches the paths of RabbitMQ's HTTP API for queues, policies and definitions.
var ManagementAPI = lazyregexp.New(`/api/(policies|operator-policies|queues|definitions)(?:/([^/]*))?(?:/([^/?]+))?`)

// IsTool says that a call can create or change topics, queues or policies.
func (c *Call) IsTool() bool { return toolProgram.MatchString(c.Name) }

// NamesConfig says that an argument of the call is a configuration file.
func (c *Call) NamesConfig() bool {
	return slices.ContainsFunc(c.Args, func(w Word) bool { return source.IsConfig(w.Text) && !strings.HasSuffix(w.Text, ".json") })
}

// ToolCommands returns the command lines of those calls that can create topics, queues or policies.
func ToolCommands(calls []*Call) (lines []string) {
	for _, c := range calls {
		if line := Joined(c.Args); c.IsTool() || ManagementAPI.MatchString(line) {
			lines = append(lines, line)
		}
	}
	return lines
}

// returnsAtOnce matches the arguments with which a server's script detaches, or only prints something.
var returnsAtOnce = lazyregexp.New(`daemon|detach|^-[hmp]$|^--(help|version|print)|^\$\{unknown\}$`)

// StaysInForeground says that a call starts a server and does not return while that runs.
func (c *Call) StaysInForeground() bool {
	if c.Name == "zkServer" {
		return c.Has("start-foreground")
	}
	return Starts(c) && !StartsImage.MatchString(c.Path) && !strings.Contains(c.Path, "/init.d/") &&
		!slices.ContainsFunc(TextsOf(c.Args), returnsAtOnce.MatchString)
}
