# What images, charts, operators and managed services add to a configuration. The fields are those of the type
# preset in defaults.go. Of the entries of one kind, the first that matches a name is used.

# Kafka images. Most of them start from the sample file of Kafka's distribution.
- name: server.properties
  kind: sample
  source: apache/kafka config/server.properties
  settings: &kafka-sample |
    offsets.topic.replication.factor=1
    transaction.state.log.replication.factor=1
    transaction.state.log.min.isr=1
- name: apache/kafka
  kind: image
  model: kafka
  match: (^|/)apache/kafka(-native)?$
  source: apache/kafka core/src/main/scala/kafka/docker/KafkaDockerWrapper.scala
  prefix: KAFKA_
  start: /etc/kafka/docker/
  programs: \.?/opt/kafka/bin/.*\.sh /etc/kafka/docker/.* # docker/jvm/Dockerfile
  files: [/mnt/shared/config/server.properties]
  clusterID: CLUSTER_ID
  data: [/tmp/kafka-logs]
  volume: /var/lib/kafka/data
  writable: [/var/lib/kafka, /var/lib/kafka/data, /var/lib, /tmp, /opt/kafka, /home/appuser, /usr/logs]
  exits:
    # Any setting replaces the whole default configuration.
    - {with: 'KAFKA_(ZOOKEEPER|CFG|ADVERTISED|LISTENER|NODE|BROKER|CONTROLLER|AUTO|NUM|OFFSETS|DEFAULT|MIN)\w+=.+', without: KAFKA_PROCESS_ROLES}
    - &controller-listeners {with: 'KAFKA_PROCESS_ROLES=controller', and: KAFKA_ADVERTISED_LISTENERS}
    - &keystore {with: 'KAFKA_ADVERTISED_LISTENERS=.*SSL://.*', without: KAFKA_SSL_KEYSTORE_FILENAME}
    - &jaas {with: 'KAFKA_ADVERTISED_LISTENERS=.*SASL_.*://.*', without: KAFKA_OPTS}
  unconfigured: |
    process.roles=broker,controller
    log.dirs=/tmp/kraft-combined-logs
    offsets.topic.replication.factor=1
    transaction.state.log.replication.factor=1
    transaction.state.log.min.isr=1
- name: confluentinc/confluent-local
  kind: image
  model: kafka
  match: (^|/)confluent-local$
  source: confluentinc/kafka-images local/include/etc/confluent/docker/configureDefaults
  prefix: KAFKA_
  data: [/tmp/kraft-combined-logs]
  settings: |
    process.roles=broker,controller
    offsets.topic.replication.factor=1
    transaction.state.log.replication.factor=1
    transaction.state.log.min.isr=1
    group.initial.rebalance.delay.ms=0
- name: confluentinc/cp-kafka
  kind: image
  model: kafka
  match: (^|[/-])cp-(enterprise-)?(kafka|server)$
  source: confluentinc/kafka-images kafka/include/etc/confluent/docker/configure
  prefix: KAFKA_
  clusterID: CLUSTER_ID
  start: /etc/confluent/docker/
  programs: ([./]*(usr/)?bin/)?[\w-]+ /etc/confluent/docker/.*
  exits:
    - {with: 'KAFKA_(ADVERTISED_)?(HOST|PORT)=.+'}
    - {with: 'KAFKA_ZOOKEEPER_CONNECT=.*', without: KAFKA_ADVERTISED_LISTENERS}
    - {with: 'KAFKA_PROCESS_ROLES=.*broker.*', without: KAFKA_ADVERTISED_LISTENERS}
    - {with: 'KAFKA_PROCESS_ROLES=.+', without: CLUSTER_ID, since: "3.4"}
    - {with: 'KAFKA_PROCESS_ROLES=.+', without: KAFKA_ZOOKEEPER_CONNECT, until: "3.3"}
    - *controller-listeners
    - *keystore
    - *jaas
  writable: [/var/lib/kafka, /var/lib/kafka/data, /var/lib, /tmp, /var/log/kafka, /home/appuser]
  userSince: "2.6"
  data: [/var/lib/kafka/data]
  volume: /var/lib/kafka/data
- name: bitnami/kafka
  kind: image
  model: kafka
  match: (bitnami\w*|soldevelo)[/-]kafka$
  source: bitnami/containers bitnami/kafka/3.6/debian-11/rootfs/opt/bitnami/scripts/libkafka.sh
  prefix: KAFKA_CFG_
  programs: (\.?/opt/bitnami/kafka/bin/)?[\w-]+\.sh /opt/bitnami/scripts/.*
  unprefixed: >
    ADVERTISED_LISTENERS AUTO_CREATE_TOPICS_ENABLE BROKER_ID CONTROLLER_QUORUM_VOTERS DEFAULT_REPLICATION_FACTOR
    DELETE_TOPIC_ENABLE INTER_BROKER_LISTENER_NAME LISTENERS LISTENER_SECURITY_PROTOCOL_MAP LOG_DIRS
    LOG_FLUSH_INTERVAL_MESSAGES LOG_FLUSH_INTERVAL_MS LOG_MESSAGE_FORMAT_VERSION LOG_RETENTION_BYTES
    LOG_RETENTION_HOURS LOG_SEGMENT_BYTES MESSAGE_MAX_BYTES NODE_ID NUM_IO_THREADS NUM_NETWORK_THREADS NUM_PARTITIONS
    NUM_RECOVERY_THREADS_PER_DATA_DIR OFFSETS_TOPIC_REPLICATION_FACTOR PROCESS_ROLES SOCKET_RECEIVE_BUFFER_BYTES
    SOCKET_REQUEST_MAX_BYTES SOCKET_SEND_BUFFER_BYTES TRANSACTION_STATE_LOG_MIN_ISR
    TRANSACTION_STATE_LOG_REPLICATION_FACTOR ZOOKEEPER_CONNECT ZOOKEEPER_CONNECTION_TIMEOUT_MS
  variables:
    KAFKA_LOGS_DIRS: log.dirs
    KAFKA_SEGMENT_BYTES: log.segment.bytes
    KAFKA_MAX_MESSAGE_BYTES: message.max.bytes
    KAFKA_ZOOKEEPER_CONNECT_TIMEOUT_MS: zookeeper.connection.timeout.ms
  files: [/opt/bitnami/kafka/config/server.properties]
  exclusiveSince: 3.5.1 # scripts/kafka/setup.sh
  exclusiveFiles: [/bitnami/kafka/config/server.properties, /opt/bitnami/kafka/conf/server.properties]
  clusterID: KAFKA_KRAFT_CLUSTER_ID
  data: [/bitnami/kafka/data]
  newest: 4.0.0
  port: 9092
  exits:
    - {without: ALLOW_PLAINTEXT_LISTENER KAFKA_CFG_LISTENER_SECURITY_PROTOCOL_MAP KAFKA_CLIENT_USERS KAFKA_BROKER_USER, until: "3.2"}
    - {without: KAFKA_CFG_PROCESS_ROLES KAFKA_PROCESS_ROLES KAFKA_CFG_ZOOKEEPER_CONNECT KAFKA_ZOOKEEPER_CONNECT, since: "3.6", until: "4.0"}
    - {with: 'KAFKA_CFG_PROCESS_ROLES=.+', without: KAFKA_CFG_NODE_ID KAFKA_NODE_ID KAFKA_CFG_BROKER_ID KAFKA_BROKER_ID KAFKA_NODE_ID_COMMAND, since: "3.6"}
    - {with: 'KAFKA_CFG_PROCESS_ROLES=.*controller.*', without: KAFKA_CFG_CONTROLLER_LISTENER_NAMES, since: "3.6"}
    - {with: 'KAFKA_CFG_PROCESS_ROLES=.*controller.*', without: KAFKA_CFG_LISTENERS KAFKA_LISTENERS, since: "3.6"}
  settings: *kafka-sample
- name: wurstmeister/kafka
  kind: image
  model: kafka
  match: wurstmeister[/-]kafka$
  source: wurstmeister/kafka-docker start-kafka.sh
  prefix: KAFKA_
  marks: start-kafka.sh broker-list.sh
  start: start-kafka.sh
  programs: (\.?/opt/kafka(_[\d.]+-VERSION)?/bin/)?[\w-]+\.sh
  topics: KAFKA_CREATE_TOPICS
  exits:
    - {without: KAFKA_ZOOKEEPER_CONNECT, since: "1.1"}
    - {without: KAFKA_LISTENERS KAFKA_ADVERTISED_HOST_NAME HOSTNAME_COMMAND, since: "1.1"}
    - {with: 'KAFKA_ADVERTISED_LISTENERS=.+', without: KAFKA_LISTENERS KAFKA_ADVERTISED_HOST_NAME, since: "1.1"}
  port: 9092
  files: [/opt/kafka/config/server.properties]
  data: [/kafka/kafka-logs]
  ownFolder: hostname
  version: 2.8.1
  settings: *kafka-sample
- name: debezium/kafka
  kind: image
  model: kafka
  match: (^|/)debezium/kafka$
  source: debezium/container-images kafka/*/docker-entrypoint.sh and kafka/*/Dockerfile
  prefix: KAFKA_
  variables: {BROKER_ID: broker.id, NODE_ID: node.id, NODE_ROLE: process.roles, ZOOKEEPER_CONNECT: zookeeper.connect}
  start: /docker-entrypoint.sh
  topics: CREATE_TOPICS
  files: [/kafka/config/server.properties]
  clusterID: CLUSTER_ID
  data: [/kafka/data]
  ownFolder: id
  volume: /kafka/data
  releases: >
    0.1=0.9.0 0.3=0.10.0 0.5=0.10.2 0.6=0.11.0 0.7=1.0.0 0.8=1.1.0 0.9=2.2.0 0.10=2.3.0 1.0=2.4.0 1.2=2.5.0 1.3=2.6.0
    1.5=2.7.0 1.7=2.8.1 1.8=3.0.0 1.9=3.2.0 2.0=3.3.1 2.2=3.4.0 2.4=3.5.1 2.5=3.6.1 2.6=3.7.0 3.0=3.9.0 3.2=4.0.0
    3.3=4.1.0 3.5=4.2.0 3.6=4.3.0
  settings: *kafka-sample
- name: strimzi/kafka
  kind: image
  model: kafka
  match: (^|/)strimzi/kafka$
  source: the image has no start script; its command names the file
  data: [/tmp/kafka-logs, /tmp/kraft-combined-logs]

# ZooKeeper images.
- name: confluentinc/cp-zookeeper
  kind: image
  model: zookeeper
  match: cp-zookeeper$
  source: confluentinc/cp-helm-charts charts/cp-zookeeper/templates/statefulset.yaml
  prefix: ZOOKEEPER_
  serverList: '^[^\s,=;]+(;\s*[^\s,=;]+)*;?$'
  exits: [{without: ZOOKEEPER_CLIENT_PORT ZOOKEEPER_SECURE_CLIENT_PORT}]
  data: [/var/lib/zookeeper/data]
  log: /var/lib/zookeeper/log
  fixed: {ZOOKEEPER_DATA_DIR: /var/lib/zookeeper/data, ZOOKEEPER_DATA_LOG_DIR: /var/lib/zookeeper/log}
  volume: /var/lib/zookeeper/data
- name: bitnami/zookeeper
  kind: image
  model: zookeeper
  match: bitnami\w*[/-]zookeeper$
  source: bitnami/charts bitnami/zookeeper/templates/statefulset.yaml
  prefix: ZOO_
  serverList: '^[^=]+$'
  data: [/bitnami/zookeeper/data]
  defaultID: 1
  port: 2181
  exits: [{without: ALLOW_ANONYMOUS_LOGIN ZOO_ENABLE_AUTH}]
- name: wurstmeister/zookeeper
  kind: image
  model: zookeeper
  match: wurstmeister[/-]zookeeper$
  source: wurstmeister/zookeeper-docker start-zk.sh, which reads no variables
  prefix: none
  port: 2181
  data: [/opt/zookeeper-3.4.13/data, /opt/zookeeper-3.4.9/data, /opt/zookeeper-3.4.6/data]
- name: debezium/zookeeper
  kind: image
  model: zookeeper
  match: (^|/)debezium/zookeeper$
  source: debezium/container-images zookeeper/*/Dockerfile
  data: [/zookeeper/data]
  log: /zookeeper/txns
- name: zookeeper
  kind: image
  model: zookeeper
  match: ^([^/]*[.:][^/]*/)?(docker/)?(library/|amd64/|arm64v8/)?zookeeper$
  source: 31z4/zookeeper-docker Dockerfile and docker-entrypoint.sh
  prefix: ZOO_
  serverList: '^([\w.]+=[^\s,]+\s*)+$'
  data: [/data]
  defaultID: 1
  port: 2181
  log: /datalog

# RabbitMQ images.
- name: bitnami/rabbitmq
  kind: image
  model: rabbitmq
  match: bitnami\w*[/-]rabbitmq$
  source: the image's rabbitmq-env.sh; bitnami/charts bitnami/rabbitmq/values.yaml
  variables:
    RABBITMQ_CLUSTER_PARTITION_HANDLING: cluster_partition_handling
    RABBITMQ_DISK_FREE_ABSOLUTE_LIMIT: disk_free_limit.absolute
    RABBITMQ_DISK_FREE_RELATIVE_LIMIT: disk_free_limit.relative
  data: [/bitnami/rabbitmq/mnesia, /opt/bitnami/rabbitmq/.rabbitmq/mnesia, /opt/bitnami/rabbitmq/var/lib/rabbitmq/mnesia]
  newest: 4.1.3
  settings: |
    disk_free_limit.relative=1.0
- name: rabbitmq
  kind: image
  model: rabbitmq
  match: ^([^/]*[.:][^/]*/)?(docker/)?(library/|amd64/|arm64v8/)?rabbitmq$
  source: docker-library/rabbitmq Dockerfile-ubuntu.template
  start: /docker-entrypoint.sh
  data: [/var/lib/rabbitmq/mnesia]
  exits:
    - {with: 'RABBITMQ_(VM_MEMORY_HIGH_WATERMARK|DEFAULT_(USER|PASS)_FILE|(MANAGEMENT_)?SSL_(CACERTFILE|CERTFILE|KEYFILE|DEPTH|VERIFY|FAIL_IF_NO_PEER_CERT))=.+', since: "3.9"}

# RocketMQ images, and the sample files that a command can name.
- &rocketmq-image
  name: apache/rocketmq
  kind: image
  model: rocketmq
  match: (^|/)apache/rocketmq$
  source: apache/rocketmq-docker image-build/Dockerfile-ubuntu
  noCommand: true
  programs: (\.|\./\.\./bin|/home/rocketmq/rocketmq-VERSION/bin)/\w+ # bin is the working directory, and is not on the PATH
  writable: [/home/rocketmq, /tmp]
  userSince: "4.4"
  data: [/home/rocketmq/store/commitlog]
- <<: *rocketmq-image
  match: (^|/)apacherocketmq/rocketmq$
  source: the repository of apache/rocketmq-docker on Docker Hub from 4.5 to 4.6
  newest: 4.6.0
- <<: *rocketmq-image
  name: rocketmqinc/rocketmq
  match: (^|/)rocketmqinc/rocketmq$
  source: the first repository of apache/rocketmq-docker on Docker Hub, whose last tag is 4.4.0; its issues 7 and 50 for the user
  version: 4.4.0
  programs: (\.|\./\.\./bin|/(opt|home/rocketmq)/rocketmq-VERSION/bin)/\w+
- name: foxiswho/rocketmq
  kind: image
  model: rocketmq
  match: (^|/)foxiswho/rocketmq$
  source: foxiswho/docker-rocketmq README.md and rmq/docker-compose.yml
  data: [/home/rocketmq/store/commitlog]
  version: 4.8.0
  tags: {broker: 4.7.0, server: 4.7.0} # later releases have one image for both
- name: apacherocketmq/rocketmq-broker
  kind: image
  model: rocketmq
  match: (^|/)apacherocketmq/rocketmq-(broker|nameserver|namesrv|controller)$
  source: apache/rocketmq-operator images/broker/alpine/brokerGenConfig.sh
  variables: {BROKER_NAME: brokerName, BROKER_ID: brokerId, BROKER_ROLE: brokerRole, enableControllerMode: enableControllerMode}
- kind: sample
  model: rocketmq
  match: conf/broker\.conf$
  source: &rocketmq-samples apache/rocketmq distribution/conf
  settings: |
    brokerName=broker-a
    brokerId=0
    brokerRole=ASYNC_MASTER
- kind: sample
  model: rocketmq
  match: conf/2m-2s-a?sync/(broker-[ab])-s\.properties$
  source: *rocketmq-samples
  settings: |
    brokerName=$1
    brokerId=1
    brokerRole=SLAVE
- kind: sample
  model: rocketmq
  match: conf/2m-2s-sync/(broker-[ab])\.properties$
  source: *rocketmq-samples
  settings: |
    brokerName=$1
    brokerId=0
    brokerRole=SYNC_MASTER
- kind: sample
  model: rocketmq
  match: conf/2m-(?:2s-async|noslave)/(broker-[ab])\.properties$
  source: *rocketmq-samples
  settings: |
    brokerName=$1
    brokerId=0
    brokerRole=ASYNC_MASTER
- kind: sample
  model: rocketmq
  match: conf/dledger/broker-(n[0-2])\.conf$
  source: *rocketmq-samples
  settings: |
    brokerName=RaftNode00
    enableDLegerCommitLog=true
    dLegerGroup=RaftNode00
    dLegerPeers=n0-127.0.0.1:40911;n1-127.0.0.1:40912;n2-127.0.0.1:40913
    dLegerSelfId=$1

# Helm charts. Their values are merged with the user's as Helm merges them.
- name: bitnami/kafka
  kind: chart
  model: kafka
  match: bitnami.*[/-]kafka$
  source: bitnami/charts bitnami/kafka/values.yaml, since chart version 24
  marks: >
    broker.replicaCount controller.controllerOnly controller.extraConfig controller.persistence controller.heapOpts
    overrideConfiguration extraConfigYaml kraft listeners.client listeners.controller listeners.interbroker sasl.client
    provisioning.topics provisioning.enabled externalAccess externalZookeeper defaultReplicationFactor
    offsetsTopicReplicationFactor deleteTopicEnable autoCreateTopicsEnable allowPlaintextListener auth.clientProtocol
  reads: config extraConfig extraConfigYaml overrideConfiguration extraEnvVars
  verifiesSince: 31.1.0
  limits: small
  limitsSince: 28.0.0
  releases: >
    0=2.0.0 1.2.1=2.1.0 1.9=2.2.0 3.0.11=2.3.0 7.1=2.4.0 10.2.3=2.5.0 11.8=2.6.0 12.4.1=2.7.0 12.17.4=2.8.0 15=3.1.0 17=3.2.0 19=3.3.1
    21=3.4.0 23=3.5.0 24=3.5.1 26=3.6.1 27=3.7.0 30=3.8.0 31=3.9.0 32=4.0.0
  values: |
    controller: {replicaCount: 3, persistence: {size: 8Gi}}
    broker: {replicaCount: 0, persistence: {size: 8Gi}}
    zookeeper: {replicaCount: 1}
    provisioning: {numPartitions: 1, replicationFactor: 1}
- name: bitnami/kafka before 24
  kind: chart
  model: kafka
  source: bitnami/charts bitnami/kafka/values.yaml, chart versions 3 to 23
  values: |
    replicaCount: 1
    defaultReplicationFactor: 1
    offsetsTopicReplicationFactor: 1
    transactionStateLogReplicationFactor: 1
    transactionStateLogMinIsr: 1
    logFlushIntervalMessages: 10000
    logFlushIntervalMs: 1000
    logRetentionBytes: 1073741824
    maxMessageBytes: 1000012
    persistence: {size: 8Gi}
    zookeeper: {replicaCount: 1}
    provisioning: {numPartitions: 1, replicationFactor: 1}
- name: confluentinc/cp-kafka
  kind: chart
  model: kafka
  match: cp-(kafka|server)$
  source: confluentinc/cp-helm-charts charts/cp-kafka/values.yaml
  reads: configurationOverrides customEnv
  marks: brokers cp-zookeeper customEnv persistence.disksPerBroker heapOptions
  values: |
    brokers: 3
    image: confluentinc/cp-server
    imageTag: 6.1.0
    configurationOverrides: {offsets.topic.replication.factor: 3}
    persistence: {size: 5Gi}
    cp-zookeeper: {servers: 3}
- name: confluentinc/cp-helm-charts
  kind: umbrella
  match: cp-helm-charts(\.git)?[/.]*$
  source: confluentinc/cp-helm-charts requirements.yaml and values.yaml; releases has the imageTag of each version
  releases: 0.3=5.3.0 0.4=5.4.0 0.4.1=5.4.1 0.5=5.5.0 0.6=6.0.1 0.6.1=6.1.0 0.6.2=
  marks: cp-kafka-rest cp-kafka-connect cp-ksql-server cp-control-center
  values: |
    cp-kafka: {}
- name: cloudpirates/kafka
  kind: chart
  model: kafka
  match: (?i)cloudpirates.*/kafka$
  source: CloudPirates-io/helm-charts charts/kafka/values.yaml and templates/configmap.yaml
  marks: kafkaConfig.extraConfig kafkaConfig.defaultReplicationFactor nodeIdOffset auth.interBroker
  values: |
    replicaCount: 3
    image: {repository: apache/kafka, tag: 4.3.1}
    persistence: {size: 8Gi}
    kafkaConfig: {numPartitions: 3, defaultReplicationFactor: 3, offsetsTopicReplicationFactor: 3, transactionStateLogReplicationFactor: 3, transactionStateLogMinIsr: 2}
- name: incubator/kafka
  kind: chart
  model: kafka
  match: incubator.*/kafka$
  source: helm/charts incubator/kafka/values.yaml and templates/statefulset.yaml; $1 is the number of brokers
  marks: kafkaHeapOptions envOverrides configJob external.firstListenerPort
  values: |
    replicas: 3
    image: confluentinc/cp-kafka
    imageTag: 5.0.1
    zookeeper: {replicaCount: 3, persistence: {enabled: false}}
  settings: |
    offsets.topic.replication.factor=$1
- name: bitnami/rabbitmq
  kind: chart
  model: rabbitmq
  match: bitnami.*[/-]rabbitmq$
  source: bitnami/charts bitnami/rabbitmq/values.yaml
  marks: >
    clustering auth.erlangCookie auth.existingErlangSecret auth.existingPasswordSecret loadDefinition
    memoryHighWatermark extraPlugins communityPlugins advancedConfiguration ulimitNofiles
  reads: configuration extraConfiguration advancedConfiguration extraEnvVars
  foreign: auth.enabled peerDiscoveryK8sPlugin
  version: 4.1.3
  verifiesSince: 15.2.0
  limits: micro
  limitsSince: 13.0.0
  releases: 0=3.7.14 6.10=3.8.2 7=3.8.7 8=3.8.18 8.21=3.9.13 10=3.10.7 11=3.11.16 12=3.12.13 14=3.13.6 15=4.0.6 16=4.1.3
  values: |
    replicaCount: 1
    clustering: {enabled: true, partitionHandling: autoheal}
    memoryHighWatermark: {type: relative, value: 0.4}
    queue_master_locator: min-masters
    queue_leader_locator: balanced
    persistence: {size: 8Gi}
- name: stable/rabbitmq
  kind: chart
  model: rabbitmq
  match: (stable|kubernetes-charts[\w.]*)/+rabbitmq$
  source: helm/charts stable/rabbitmq, which is Bitnami's chart up to its version 6.18
- name: cloudpirates/rabbitmq
  kind: chart
  model: rabbitmq
  match: (?i)cloudpirates.*/rabbitmq$
  source: CloudPirates-io/helm-charts charts/rabbitmq/values.yaml and templates/configmap.yaml
  marks: >
    peerDiscoveryK8sPlugin config.extraConfiguration config.advancedConfiguration config.memoryHighWatermark auth.enabled
    auth.existingErlangCookieKey additionalPlugins installPlugins definitions.enabled queueBalancing customScripts
  version: 4.3.5
  values: |
    replicaCount: 1
    peerDiscoveryK8sPlugin: {enabled: false}
    config: {memoryHighWatermark: {type: relative, value: 0.4}}
    persistence: {size: 8Gi}
- name: groundhog2k/rabbitmq
  kind: chart
  model: rabbitmq
  match: groundhog2k.*/rabbitmq$
  source: groundhog2k/helm-charts charts/rabbitmq/values.yaml and templates/statefulset.yaml
  marks: k8sPeerDiscoveryPlugin authentication.erlangCookie customConfig customAdvancedConfig storage.requestedSize prometheusPlugin
  version: 4.3.3
  values: |
    replicaCount: 1
    k8sPeerDiscoveryPlugin: {enabled: false}
    options: {memoryHighWatermark: {type: relative, value: 0.4}}
- name: stable/rabbitmq-ha
  kind: chart
  model: rabbitmq
  match: rabbitmq-ha$
  source: helm/charts stable/rabbitmq-ha/values.yaml
  marks: >
    rabbitmqUsername rabbitmqErlangCookie rabbitmqClusterPartitionHandling rabbitmqMemoryHighWatermark
    definitions.policies
  values: |
    replicaCount: 3
    image: {repository: rabbitmq, tag: 3.8.7-alpine}
    rabbitmqClusterPartitionHandling: autoheal
    persistentVolume: {enabled: false}
- name: itboon/rocketmq-cluster
  kind: chart
  model: rocketmq
  match: rocketmq-cluster$
  source: itboon/rocketmq-helm charts/rocketmq-cluster/values.yaml
  values: |
    nameserver: {replicaCount: 3}
    controller: {replicaCount: 3}
    broker: {size: {master: 2, replica: 1}, master: {brokerRole: ASYNC_MASTER}}
- name: itboon/rocketmq
  kind: chart
  model: rocketmq
  match: itboon.*rocketmq|rocketmq-repo/
  source: itboon/rocketmq-helm values.yaml and templates/broker/statefulset.yaml
  marks: broker.size broker.master broker.replica controllerModeEnabled
  values: |
    nameserver: {replicaCount: 1}
    controller: {replicaCount: 3}
    broker: {size: {master: 1, replica: 0}, master: {brokerRole: ASYNC_MASTER}}
- name: apache/rocketmq
  kind: chart
  model: rocketmq
  match: rocketmq-k8s-helm$
  source: apache/rocketmq-docker rocketmq-k8s-helm/values.yaml and templates/broker/_brokerconfig.tpl
  marks: nameserver.heapSize nameserver.configmap proxy.rocketMQClusterName broker.heapSize
  values: |
    nameserver: {replicaCount: 1}
    broker: {replicaCount: 1, persistence: {enabled: false}}
  settings: |
    flushDiskType=SYNC_FLUSH
    waitTimeMillsInSendQueue=900
    autoCreateTopicEnable=false
    maxMessageSize=5242880
    transactionCheckInterval=60000

# Operators, managed services, Ansible roles and frameworks.
- name: RabbitMQ Cluster Operator
  kind: operator
  source: rabbitmq/cluster-operator internal/resource/configmap.go and cmd/main.go
  version: 4.3.4
  releases: >
    0=3.8.5 0.38=3.8.8 0.47=3.8.9 1.5=3.8.12 1.6=3.8.14 1.7=3.8.16 1.8=3.8.18 1.8.1=3.8.19 1.8.2=3.8.21 1.12=3.9.13 1.13=3.10.1
    1.13.1=3.10.2 2.2=3.11.10 2.3=3.11.18 2.4=3.12.2 2.8=3.13.1 2.9=3.13.2 2.10=3.13.7 2.12=4.0.5 2.13=4.1.0 2.15=4.1.1
    2.16.1=4.1.3 2.21=4.2.6 2.22=
  settings: |
    queue_master_locator=min-masters
    disk_free_limit.absolute=2GB
    cluster_partition_handling=pause_minority
- name: Strimzi
  kind: operator
  source: defaultKafkaVersion in _data/releases.yaml of strimzi/strimzi.github.io
  releases: >
    0.12=2.2.1 0.13=2.3.0 0.15=2.3.1 0.16=2.4.0 0.18=2.5.0 0.20=2.6.0 0.21=2.7.0 0.23=2.8.0 0.26=3.0.0 0.28=3.1.0 0.29=3.2.0
    0.31=3.2.1 0.31.1=3.2.3 0.32=3.3.1 0.33=3.3.2 0.33.2=3.4.0 0.36=3.5.0 0.36.1=3.5.1 0.38=3.6.0 0.39=3.6.1 0.40=3.7.0 0.42=3.7.1
    0.43=3.8.0 0.45=3.9.0 0.45.1=3.9.1 0.45.2=3.9.2 0.46=4.0.0 0.48=4.1.0 0.49=4.1.1 0.51=4.2.0 1.1=4.3.0 1.2=4.3.1 1.3=
- name: Confluent for Kubernetes
  kind: operator
  source: confluentinc/confluent-kubernetes-examples, TROUBLESHOOTING.md of the multi-region clusters; $1 is 1 below three brokers, else 3. The examples of Replicator have to turn automatic topics on
  settings: |
    auto.create.topics.enable=false
    default.replication.factor=$1
    offsets.topic.replication.factor=$1
    transaction.state.log.replication.factor=$1
- name: KubeDB
  kind: resource
  match: ^kubedb.com Kafka$
  source: KubeDB's guide "Kafka CRD"
  parts:
    - {model: kafka, path: topology.broker, roles: broker}
    - {model: kafka, path: topology.controller, roles: controller}
    - {model: kafka, with: replicas, roles: "broker,controller"}
- name: KubeDB
  kind: resource
  match: ^kubedb.com RabbitMQ$
  source: KubeDB's guide "RabbitMQ CRD"
  parts: [{model: rabbitmq}]
- name: KubeBlocks
  kind: resource
  match: ^apps.kubeblocks.io Cluster$
  source: apecloud/kubeblocks-addons examples/kafka and examples/rabbitmq
  parts:
    - {model: kafka, path: componentSpecs.*, named: kafka-(combine|server), roles: "broker,controller"}
    - {model: kafka, path: componentSpecs.*, named: kafka-broker, roles: broker}
    - {model: kafka, path: componentSpecs.*, named: kafka-controller, roles: controller}
    - {model: rabbitmq, path: componentSpecs.*, named: rabbitmq}
- name: Stackable
  kind: resource
  match: ^kafka.stackable.tech KafkaCluster$
  source: the usage guide of stackabletech/kafka-operator
  parts:
    - {model: kafka, path: brokers.roleGroups.*, roles: broker}
    - {model: kafka, path: controllers.roleGroups.*, roles: controller}
- name: Amazon MSK
  kind: operator
  source: Amazon MSK Developer Guide, "Default Amazon MSK configuration", for three zones
  settings: |
    auto.create.topics.enable=false
    default.replication.factor=3
    min.insync.replicas=2
    unclean.leader.election.enable=true
- name: Amazon MSK in two zones
  kind: operator
  source: Amazon MSK Developer Guide, "Default Amazon MSK configuration"
  settings: |
    auto.create.topics.enable=false
    default.replication.factor=2
    min.insync.replicas=1
    unclean.leader.election.enable=true
- name: Confluent Cloud
  kind: service
  match: ^confluent_kafka_cluster$
  source: Confluent Cloud's documentation, "Configuration reference for topics"
  settings: |
    auto.create.topics.enable=false
  unconfigured: &replicated |
    process.roles=broker,controller
    default.replication.factor=3
    min.insync.replicas=2
- name: Google Managed Service for Apache Kafka
  kind: service
  match: ^google_managed_kafka_cluster$
  source: the service's overview, by which a cluster spans three zones
  unconfigured: *replicated
- name: Aiven
  kind: service
  match: ^aiven_kafka$
  source: the documentation of the resource in aiven/terraform-provider-aiven
  unconfigured: |
    process.roles=broker,controller
    default.replication.factor=3
- name: Yandex Managed Service for Apache Kafka
  kind: service
  match: ^yandex_mdb_kafka_cluster$
  source: the documentation of the resource in yandex-cloud/terraform-provider-yandex; yandex-cloud/docs, "Apache Kafka settings"
  settings: |
    auto.create.topics.enable=false
- name: MSK Serverless
  kind: service
  match: ^aws_msk_serverless_cluster$
  unconfigured: *replicated
  source: Amazon MSK Developer Guide, "Configuration for serverless clusters"
  settings: |
    log.cleanup.policy=delete
    message.max.bytes=1048588
    log.retention.bytes=268435456000
- name: Amazon MQ
  kind: operator
  source: Amazon MQ Developer Guide, "Deployment options for Amazon MQ for RabbitMQ brokers"; the policy of a cluster
  settings: |
    ha-mode=all
    ha-sync-mode=automatic
- name: cp-ansible
  kind: chart
  source: confluentinc/cp-ansible roles/variables/vars/main.yml; $1 is the number of brokers, at most 3
  settings: |
    offsets.topic.replication.factor=$1
    transaction.state.log.replication.factor=$1
    transaction.state.log.min.isr=$2

# The clusters that are assumed for files which configure only clients.
- name: kafka
  kind: assumption
  source: Kafka's documentation of min.insync.replicas, "a typical scenario"
  settings: |
    process.roles=broker,controller
    default.replication.factor=3
    min.insync.replicas=2
- name: rabbitmq
  kind: assumption
  source: RabbitMQ's guide "Clustering and Network Partitions"
  settings: |
    cluster_partition_handling=pause_minority
- name: rocketmq
  kind: assumption
  source: apache/rocketmq distribution/conf/2m-2s-sync
  settings: |
    brokerRole=SYNC_MASTER

# Images that are no longer updated, and of which only the last version is known.
- name: spotify/kafka
  kind: abandoned
  model: kafka
  match: (^|/)(spotify|ches)/kafka$
  source: spotify/docker-kafka kafka/Dockerfile; ches/docker-kafka Dockerfile
  version: "0.10"
