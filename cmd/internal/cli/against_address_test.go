package cli

import (
	"os"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/internal/testutil/filetree"
)

// This file changes each part of an address that the names of a volume do not show.

// storageChange is a change with a part of the sentence that fails it; "" if it passes.
type storageChange struct {
	before, after files
	want          string
}

func edit(start files, want string, edits ...string) storageChange {
	return storageChange{start, start.Replacing(edits...), want}
}

func requireStorageVerdicts(t *testing.T, changes map[string]storageChange) {
	for name, c := range changes {
		t.Run(name, func(t *testing.T) {
			require.NotEqual(t, c.before, c.after)
			t.Chdir(filetree.NewRepository(t, c.before))
			for name := range c.before {
				require.NoError(t, os.Remove(name))
			}
			c.after.Write(t, ".")
			if c.want == "" {
				requireGate(t, "HEAD .", codeOK, "^OK")
				return
			}

			verdict := requireGate(t, "HEAD .", codeFail, `(?s)^REGRESSION: 1 new problem.*`+regexp.QuoteMeta(c.want))
			require.Regexp(t, `^\S+ storage\.\S+ removed\n$`, acceptPrinted(t, verdict))
			requireGate(t, "HEAD .", codeOK, "accepted")
		})
	}
}

func TestAFolderNamesItsComposeProject(t *testing.T) {
	move := func(text, from, to, want string, edits ...string) storageChange {
		return storageChange{files{from + "/compose.yml": text}, files{to + "/compose.yml": text}.Replacing(edits...), want}
	}
	declared := func(options string) string {
		return strings.Replace(withVolume, "{data: {}}", "{data: {"+options+"}}", 1)
	}
	beside := strings.Replace(withVolume, "- data", "- ./data", 1)
	twins := func(dev, prod string) files {
		return files{dev + "/compose.yml": withVolume, prod + "/compose.yml": withVolume}
	}

	requireStorageVerdicts(t, map[string]storageChange{
		"renamed":                    move(withVolume, "shop", "store", "left behind (project=shop/ -> project=store/"),
		"moved out of the root":      move(withVolume, ".", "deploy", "project=./ -> project=deploy/"),
		"moved":                      move(withVolume, "shop", "deploy/shop", ""),
		"two that are moved":         {twins("dev", "prod"), twins("z/dev", "a/prod"), ""},
		"spelt otherwise":            move(withVolume, "shop", "_Shop", ""),
		"with a name":                move("name: shop\n"+withVolume, "shop", "store", ""),
		"given its former name":      move(withVolume, "shop", "store", "", "services:", "name: shop\nservices:"),
		"given another name":         move(withVolume, "shop", "shop", "project=shop/ -> project=store", "services:", "name: store\nservices:"),
		"with a volume's own name":   move(declared("name: orders"), "shop", "store", ""),
		"with an external volume":    move(declared("external: true"), "shop", "store", ""),
		"without a volume":           move(withoutVolume, "shop", "store", ""),
		"with a folder of the host":  move(strings.Replace(withVolume, "- data", "- /srv/data", 1), "shop", "store", ""),
		"with data beside it":        move(beside, "shop", "store", "folder=./shop -> folder=./store"),
		"with the path to that data": move(beside, ".", "deploy", "", "./data", "../data"),
		"and its volume":             move(withVolume, "shop", "store", "(volume=data -> volume=new,", "data", "new"),
	})
}

func TestWhatTerraformReplaces(t *testing.T) {
	const name, key = "  cluster_name ", "encryption_info {\nencryption_at_rest_kms_key_arn = %s\n}"
	const unclean = "server_properties = \"unclean.leader.election.enable=false\"\n" // its default depends on the storage mode
	with := func(line string) files { return files{"main.tf": mskShop}.Replacing(name, line+"\n"+name) }
	moving := func(f files, from, to string) files {
		return f.Adding(files{"main.tf": f["main.tf"] + "moved {\nfrom = " + from + "\nto = " + to + "\n}\n"})
	}
	msk, each, tiered := with(""), with(`for_each = toset(["a"])`), with(`storage_mode = "TIERED"`).Replacing(name, unclean+name)
	ignoring := func(entry string) files { return with("lifecycle {\nignore_changes = " + entry + "\n}") }
	encrypted := func(arn string) files { return with(strings.Replace(key, "%s", arn, 1)) }
	module := func(line string) files {
		return files{"main.tf": "module \"bus\" {\nsource = \"./m\"\n" + line + "\n}\n", "m/main.tf": mskShop}
	}
	renamed := moving(msk, "aws_msk_cluster.old", "aws_msk_cluster.shop")
	mq := files{"main.tf": "resource \"aws_mq_broker\" \"jobs\" {\nbroker_name = \"jobs\"\nengine_type = \"RabbitMQ\"\nengine_version = \"4.2\"\n" +
		"encryption_options {\nuse_aws_owned_key = true\n}\n}\n"}
	serverless := files{"main.tf": "resource \"aws_msk_serverless_cluster\" \"s\" {\nvpc_config {\nsubnet_ids = [\"subnet-a\"]\n}\n}\n"}
	topic := msk.Adding(files{"main.tf": mskShop + "resource \"kafka_topic\" \"one\" {\nname = \"orders\"\nreplication_factor = 3\n}\n"})

	requireStorageVerdicts(t, map[string]storageChange{
		"for_each":                {msk, each, `instance=aws_msk_cluster.shop -> instance=aws_msk_cluster.shop["a"]`},
		"for_each of an unknown":  {msk, with("for_each = data.aws_subnets.all.ids"), `instance=aws_msk_cluster.shop["*"]`},
		"for_each that is moved":  {msk, moving(each, "aws_msk_cluster.shop", `aws_msk_cluster.shop["a"]`), ""},
		"a move to another key":   {msk, moving(each, "aws_msk_cluster.shop", `aws_msk_cluster.shop["b"]`), `shop["a"]`},
		"another key":             edit(each, `shop["a"] -> instance=aws_msk_cluster.shop["b"]`, `["a"]`, `["b"]`),
		"count":                   {msk, with("count = 1"), ""},
		"an earlier move":         edit(renamed, `shop["a"]`, name, "for_each = toset([\"a\"])\n"+name),
		"a chain of moves":        {msk.Replacing(`"shop"`, `"first"`), moving(renamed, "aws_msk_cluster.first", "aws_msk_cluster.old"), ""},
		"a module's count":        {module(""), module("count = 1"), "instance=module.bus[0].aws_msk_cluster.shop"},
		"one that is moved":       {module(""), moving(module("count = 1"), "module.bus", "module.bus[0]"), ""},
		"a move into a module":    {msk, moving(module(""), "aws_msk_cluster.shop", "module.bus.aws_msk_cluster.shop"), ""},
		"a topic's resource":      edit(topic, "deletes the messages (address=kafka_topic.one -> address=kafka_topic.two", `"one"`, `"two"`),
		"one with a move":         {topic, moving(topic.Replacing(`"one"`, `"two"`), "kafka_topic.one", "kafka_topic.two"), ""},
		"an ignored argument":     edit(ignoring("[broker_node_group_info[0].security_groups]"), "", ".one.", ".two."),
		"an ignored block":        edit(ignoring("[broker_node_group_info]"), "", "subnet-c", "subnet-d"),
		"all that is ignored":     edit(ignoring("all"), "", "orders", "sales"),
		"another that is ignored": edit(ignoring("[broker_node_group_info[0].security_groups]"), "subnet-d", "subnet-c", "subnet-d"),
		"local storage":           edit(tiered, "storage_mode=TIERED -> storage_mode=LOCAL", "TIERED", "LOCAL"),
		"a region":                edit(with(`region = "eu-west-1"`), "region=eu-west-1 -> region=eu-west-2", "west-1", "west-2"),
		"a first KMS key":         {msk, encrypted("aws_kms_key.k.arn"), "kms_key=default -> kms_key=own"},
		"a key that is left out":  {encrypted(`"arn:k"`), msk, ""},
		"a key of the account":    edit(mq, "use_aws_owned_key=true -> use_aws_owned_key=false", "true", "false"),
		"the default key":         edit(mq, "", "use_aws_owned_key = true", ""),
		"a serverless subnet":     edit(serverless, "vpc_config.subnet_ids=subnet-a -> vpc_config.subnet_ids=subnet-b", "subnet-a", "subnet-b"),
	})
}

func TestWhatKubernetesLeavesBehind(t *testing.T) {
	const mounts = "        volumeMounts:"
	set := files{"s.yaml": rabbitSet}.Replacing("  template:", "  serviceName: nodes\n  template:")
	withVariable := func(name, value string) files {
		pod := "{name: POD, valueFrom: {fieldRef: {fieldPath: metadata.name}}}"
		return set.Replacing(mounts, "        env: ["+pod+", {name: "+name+", value: '"+value+"'}]\n"+mounts)
	}
	named := withVariable("RABBITMQ_NODENAME", "rabbit@$(POD).nodes.shop.svc")
	release := func(values string) files {
		return files{"r.yaml": rabbitRelease}.Replacing("{replicaCount: 1}", "{"+values+"}")
	}
	topic := files{"k.yaml": strimziShop + "---\napiVersion: kafka.strimzi.io/v1beta2\nkind: KafkaTopic\n" +
		"metadata: {name: sales-v1, labels: {strimzi.io/cluster: shop}}\nspec: {topicName: sales, replicas: 3}\n"}
	queue := files{"r.yaml": rabbitCluster + "---\napiVersion: rabbitmq.com/v1beta1\nkind: Queue\nmetadata: {name: work-v1}\n" +
		"spec: {name: work, vhost: jobs, durable: true, rabbitmqClusterReference: {name: bus}}\n"}
	topic = topic.Replacing("\n  kafka:", "\n  entityOperator: {topicOperator: {}}\n  kafka:")

	requireStorageVerdicts(t, map[string]storageChange{
		"the Service in a node's name": edit(named, "nodename=rabbit@bus-0.nodes.shop.svc -> nodename=rabbit@bus-0.peers.shop.svc", "nodes", "peers"),
		"that of a long name":          edit(withVariable("RABBITMQ_USE_LONGNAME", "true"), "nodename=rabbit@bus-0.peers.*", "nodes", "peers"),
		"that of a short name":         edit(set, "", "nodes", "peers"),
		"the default node name":        {set, withVariable("RABBITMQ_NODENAME", "rabbit@$(POD)"), ""},
		"a namespace and a node name":  edit(named, "(namespace=shop -> namespace=store,", "shop", "store"),

		"a chart's Service":       {release("replicaCount: 1"), release("servicenameOverride: nodes"), "nodename=rabbit@bus-rabbitmq-0.bus-rabbitmq-nodes.shop."},
		"a chart's subPath":       {release("replicaCount: 1"), release("persistence: {subPath: mq}"), "subPath=. -> subPath=mq"},
		"a release with a claim":  edit(release("persistence: {existingClaim: kept}"), "nodename=rabbit@mq-rabbitmq-0.", "name: bus", "name: mq"),
		"a namespace written out": {release("replicaCount: 1").Replacing(", namespace: shop", ""), release("replicaCount: 1"), ""},

		"a KafkaTopic":         edit(topic, "deletes the messages (KafkaTopic=sales-v1 -> KafkaTopic=sales-v2", "s-v1", "s-v2"),
		"a Queue":              edit(queue, "for jobs/work: the resource is replaced", "k-v1", "k-v2"),
		"one that is retained": edit(queue.Replacing("durable", "deletionPolicy: retain, durable"), "", "k-v1", "k-v2"),
	})
}
