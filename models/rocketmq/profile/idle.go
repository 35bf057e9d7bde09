package profile

import (
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/models"
)

// idle are the other settings of the manual (BrokerConfig, MessageStoreConfig, NettyServerConfig, TopicConfig, ClientConfig,
// DefaultMQProducer, DefaultMQPushConsumer): what a real configuration may hold and nothing here depends on.
var idle = models.Names{
	models.Broker: `
		abortFile accessMessageInMemoryHotRatio accountStatsEnable accountStatsPrintZeroValues ackMessageThreadPoolNums ackThreadPoolQueueCapacity acl*
		adminBrokerThreadPoolNums adminBrokerThreadPoolQueueCapacity allowRecallWhenBrokerNotWriteable appendAckAsync appendCkAsync
		asyncSendEnable auth* autoCreateSubscriptionGroup autoDeleteUnusedStats autoMessageVersionOnTopicLen batchDispatchRequestThreadPoolNums bindAddress
		bitMapLengthConsumeQueueExt bottomMostCompressionTypeForConsumeQueueStore broadcastOffsetExpireMaxSecond broadcastOffsetExpireSecond
		brokerClusterName brokerConfigPath* brokerIP1 brokerIP2 brokerNotActiveTimeoutMillis brokerPermission
		brokerTopicEnable cgColdReadThreshold channelExpiredTimeout channelNotActiveInterval cleanOfflineBrokerInterval cleanRocksDBDirtyCQIntervalMin
		cleanSwapedMapInterval clearRetryTopicWhenDeleteTopic client* cluster* clientManageThreadPoolNums clientManagerThreadPoolQueueCapacity clusterTopicEnable
		coldCtrStrategyEnable coldData* combine* commercial* commitLogForceSwapMapInterval commitLogRolling* commitLogSwap* compaction* compatibleWithOldNameSrv
		compressedRegister config* connectTimeoutMillis consumerFallbehindThreshold consumerManageThreadPoolNums
		consumerManagerThreadPoolQueueCapacity controllerRequest* controllerStorePath controllerThreadPoolNums controllerType correctLogicMinOffsetForceInterval
		correctLogicMinOffsetSleepInterval dataRead* debugLockEnable defaultQueryMaxNum defaultThreadPool*
		deleteConsumeQueueFilesInterval deleteFileBatchMax deleteTopicWithBrokerRegistration destroyMapedFileIntervalForcibly disableConsumeIfConsumerReadSlowly
		disableCallbackExecutor disableNettyWorkerGroup disappearTimeAfterStart diskFallRecorded dispatchCqCacheNum dispatchCqThreads dispatchFromSenderThread duplicationEnable enableAcceleratedRecovery enableAllTopicList enableAsyncReput
		enableBatchPush enableBroadcastOffsetStore enableBuildConsumeQueueConcurrently enableCalcFilterBitMap
		enableCleanExpiredOffset enableCompaction enableConnectionMetrics enableConsumeQueueExt enableCreateSysGroup enableDetailStat
		enableFastChannelEventProcess enableLagAndDlqMetrics enableLmq enableLmqStats enableLogConsumeQueueRepeatedlyBuildWhenRecover
		enableMessageStoreMetrics enableMixedMessageType enableMultiDispatch enableNetWorkFlowControl enableNotifyAfterPopOrderLockRelease
		enableNotifyBeforePopCalculateLag enablePop* enablePropertyFilter enableReconnectForGoAway enableRegisterProducer enableRemotingMetrics
		enableRequestMetrics enableRetryTopicV2 enableRocksDBLog enableRunningFlagsInFlush enableScheduleAsyncDeliver enableScheduleMessageStats
		enableShutdownGracefully enableSingleTopicRegister enableSkipLongAwaitingAck enableSplitMetadata enableSplitRegistration enableStatsMetrics enableTopicList
		enableTransactionMetrics enabledAppendPropCRC endTransactionPoolQueueCapacity endTransactionThreadPoolNums estimateAccumulation
		expectConsumerNumUseFilter fastFailIfNoBufferInStorePool fetchControllerAddrByDnsLookup fetchNameSrvAddrByDnsLookup fetchNamesrvAddrByAddressServer
		fetchNamesrvAddrInterval filterDataCleanTimeSpan filterServerNums filterSupportRetry flushConsumerOffsetHistoryInterval flushLeastPagesWhenWarmMapedFile
		forceRegister forceVerifyPropCRC forwardTimeout globalColdReadThreshold haFlowControlEnable haListenPort
		heartbeatThreadPoolNums heartbeatThreadPoolQueueCapacity highSpeedMode inBrokerContainer initAuthenticationUser initPopOffsetByCheckMsgInMem innerClientAuthenticationCredentials isolateLogEnable jRaft* jraftConfig kvConfigPath listenPort lite*
		loadBalancePollNameServerInterval loadBalanceProcessorThreadPoolNums loadBalanceThreadPoolQueueCapacity lockInStrictMode logicQueue*
		logicalDiskSpaceCleanForciblyThreshold mappedFileSize mappedFileSizeConsumeQueueExt mappedFileSizeTimerLog mappedFileSwapEnable mapperFileSizeBatchConsumeQueue
		maxAsyncPutMessageRequests maxBatchDeleteFilesNum maxChecksumRange maxConsumeQueueScan maxDelayTime maxErrorRateOfBloomFilter maxFilterMessageSize
		maxHaTransferByteInSecond maxLmqConsumeQueueNum maxMsgsNumBatch maxOffsetMapSize maxPopPollingSize maxReconnectIntervalTimeSeconds maxRecoveryCommitlogFiles maxSlaveResendLength
		maxStatsIdleTimeInMinutes maxTopicLength memTableFlushIntervalMs messageIndexSafe messageStorePlugIn migrateAuthFromV1Enabled metricGrpc* metricLogging* metrics*
		msgTraceTopicName needWaitForService notifyConsumerIdsChangedEnable notifyMinBrokerIdChanged objectStore* orderMessageEnable pop* preferredLeaderId printChannelGroups printChannelGroupsMinNum
		processReadEvent productEnvName processReplyMessageThreadPoolNums pullBatchMaxMessageCount pullMessageThreadPoolNums pullThreadPoolQueueCapacity putConsumeQueueDataByFileChannel
		putMessageFutureThreadPoolNums putMessageTimeout putMsgIndexHightWater putThreadPoolQueueCapacity queryMessageThreadPoolNums
		queryThreadPoolQueueCapacity readAhead* readOnlyCommitLogStorePaths realTimeNotifyConsumerChange realTimePersistRocksDBConfig recallMessageEnable recordGetMessageResult recover*
		redeleteHangedFileInterval regionId rejectPullConsumerEnable rejectTransactionMessage replicasPerDiskPartition replyThreadPoolQueueCapacity
		retrieveMessageFromPopRetryTopicV1 returnOrderTopicConfigToBroker reviv* rocketmqHome rocksdb* sampleCountThreshold sampleSteps scanAvailableNameSrv scheduleAsync* searchBcqByCacheEnable
		sendHeartbeatTimeoutMillis server* shutdownWaitTimeSeconds skipPreOnline skipWhenCKRePutReachMaxTimes spinLockCollisionRetreatOptimalDegree
		splitMetadataSize socksProxyConfig splitRegistrationSize startAcceptSendRequestTimeStamp statRocksDBCQIntervalSec stateful* storeCheckpoint storePath* storeReplyMessageEnable storeType
		subscription* supportActingMaster syncBrokerMemberGroupPeriod syncMasterFlushOffsetWhenStartup
		tiered* timer* topicQueueLockNum totalReplicas traceOn traceTopicEnable transaction* transferMsgByHeap travelCqFileNumWhenGetMessage
		unRegisterBrokerQueueCapacity updateNameServerAddrPeriod updateNamesrvAddrInterval useABSLock useEpollNativeSelector usePIDColdCtrStrategy useServerSideResetOffset useStaticSubscription useTLS userCache*
		validateSystemTopicWhenUpdateTopic waitSecondsForService waitTimeMillsInAckQueue waitTimeMillsInAdminBrokerQueue waitTimeMillsInHeartbeatQueue
		waitTimeMillsInLitePullQueue waitTimeMillsInTransactionQueue wakeCommitWhenPutMessage wakeFlushWhenPutMessage writeBufferHighWaterMark
		writeBufferLowWaterMark writeWithoutMmap
		appendTopicForTimerDeleteKey batchDeleteSubscriptionGroupMaxRate batchDeleteTopicMaxRate checkCommitLogOffsetOnRecover correctMinOffsetMadviseEnable
		enableLitePopLog enableLmqQuota indexFileReadEnable indexFileWriteEnable indexRocksDBEnable iteratorWhenUseRocksdbConsumeQueue
		maxCheckMessageReuseBufferSize maxClientEventCount maxLiteSubscriptionCount maxMessageFilterNumForNotification maxRocksDBIndexQueryDays minLiteTTl
		persistConsumerOffsetIncrementally priorityOrderAsc sharedByteBufferNum transRocksDBEnable transWriteOriginTransHalfEnable
		useMessageFilterForNotification useSeparateRetryQueue useSeparateStorePathForRocksdbCQ useSingleRocksDBForAllConfigs`,
	models.Topic: `
		attributes perm topicFilterType topicSysFlag`,
	models.ProducerSection: `
		accessChannel backPressureForAsyncSendNum backPressureForAsyncSendSize clientCallbackExecutorThreads clientIP compressLevel compressType
		concurrentHeartbeatThreadPoolSize createTopicKey decodeDecompressBody decodeReadBody detectInterval detectTimeout enableBackpressureForAsyncMode enableConcurrentHeartbeat enableHeartbeatChannelEventListener
		enableStreamRequestType enableTrace instanceName language maxPageSizeInGetMetadata mqClientApiTimeout namespace namespaceV2 sendLatencyEnable
		socksProxyConfig startDetectorEnable traceMsgBatchNum traceTopic unitMode unitName useHeartbeatV2 useTLS vipChannelEnabled`,
	models.ConsumerSection: `
		accessChannel adjustThreadPoolNumsThreshold allocateMessageQueueStrategy awaitTerminationMillisWhenShutdown clientCallbackExecutorThreads
		concurrentHeartbeatThreadPoolSize enableConcurrentHeartbeat consumeThreadMax consumeTimeout decodeDecompressBody decodeReadBody detectInterval detectTimeout
		enableHeartbeatChannelEventListener enableStreamRequestType enableTrace language maxPageSizeInGetMetadata mqClientApiTimeout namespace
		namespaceV2 postSubscriptionWhenPull pullBatchSizeInBytes pullThresholdForTopic
		pullThresholdSizeForTopic sendLatencyEnable socksProxyConfig startDetectorEnable traceMsgBatchNum traceTopic unitMode unitName useHeartbeatV2 useTLS
		vipChannelEnabled`,
}

// harmless are the settings without effect that change no outcome on a real cluster either: names, paths, monitoring,
// housekeeping, features that no scenario can use, and the defaults that sample files spell out.
var harmless = models.Names{
	models.Broker: `
		abortFile accountStats* adminBrokerThreadPool* allowRecallWhenBrokerNotWriteable autoCreateSubscriptionGroup=true
		autoDeleteUnusedStats autoMessageVersionOnTopicLen batchDelete* bitMapLengthConsumeQueueExt brokerClusterName brokerConfigPath*
		brokerPermission=6 brokerTopicEnable clearRetryTopicWhenDeleteTopic clusterTopicEnable commercial* compaction* compressedRegister
		configBlackList configStorePath controllerStorePath debugLockEnable defaultQueryMaxNum defaultTopicQueueNums=8
		deleteConsumeQueueFilesInterval deleteTopicWithBrokerRegistration destroyMapedFileIntervalForcibly diskFallRecorded
		enableAllTopicList enableCalcFilterBitMap enableCompaction enableConnectionMetrics enableConsumeQueueExt enableDetailStat
		enableLagAndDlqMetrics enableLitePopLog enableLmq* enableMessageStoreMetrics enableMultiDispatch enablePopLog enablePropertyFilter
		enableRemotingMetrics enableRequestMetrics enableRocksDBLog enableScheduleMessageStats enableStatsMetrics enableTopicList
		enableTransactionMetrics estimateAccumulation expectConsumerNumUseFilter filterDataCleanTimeSpan filterServerNums filterSupportRetry
		flushConsumerOffsetHistoryInterval indexFile* indexRocksDBEnable isolateLogEnable kvConfigPath lite* mappedFileSizeConsumeQueueExt
		maxErrorRateOfBloomFilter maxLiteSubscriptionCount maxLmqConsumeQueueNum maxMsgsNumBatch maxRocksDBIndexQueryDays
		maxStatsIdleTimeInMinutes messageIndexSafe metricGrpc* metricLogging* metrics* minLiteTTl msgTraceTopicName printChannelGroups*
		processReplyMessageThreadPoolNums productEnvName queryMessageThreadPoolNums queryThreadPoolQueueCapacity recallMessageEnable
		recordGetMessageResult redeleteHangedFileInterval regionId rejectTransactionMessage=false replyThreadPoolQueueCapacity rocketmqHome
		sampleCountThreshold sampleSteps statRocksDBCQIntervalSec storeCheckpoint storePath* storeReplyMessageEnable traceOn traceTopicEnable
		useReentrantLockWhenPutMessage validateSystemTopicWhenUpdateTopic waitTimeMillsInAdminBrokerQueue waitTimeMillsInLitePullQueue
		waitTimeMillsInPullQueue=5000 warmMapedFileEnable=false`,
	models.Topic: `perm=6 topicFilterType topicSysFlag`,
	models.ProducerSection: `
		clientIP compressLevel compressMsgBodyOverHowmuch=4096 compressType decodeDecompressBody decodeReadBody defaultTopicQueueNums=4
		enableStreamRequestType enableTrace instanceName language maxPageSizeInGetMetadata totalBatchMaxBytes=33554432 traceMsgBatchNum
		traceTopic`,
	models.ConsumerSection: `
		adjustThreadPoolNumsThreshold consumeMessageBatchMaxSize=1 decodeDecompressBody decodeReadBody
		enableStreamRequestType enableTrace language maxPageSizeInGetMetadata traceMsgBatchNum traceTopic`,
}

// access are the settings without effect that decide whether a connection or a request is admitted at all.
var access = models.Names{
	models.Broker: `
		acl* auth* bindAddress brokerIP1 brokerIP2 fetchControllerAddrByDnsLookup fetchNameSrvAddrByDnsLookup
		fetchNamesrvAddrByAddressServer haListenPort initAuthenticationUser innerClientAuthenticationCredentials listenPort
		migrateAuthFromV1Enabled socksProxyConfig useTLS`,
	models.ProducerSection: `accessChannel namespace* socksProxyConfig useTLS vipChannelEnabled`,
	models.ConsumerSection: `accessChannel namespace* socksProxyConfig useTLS vipChannelEnabled`,
}

// instead are settings that a scenario expresses in another way.
var instead = map[string]i18n.Msg{
	"brokerId":                  "brokers are numbered automatically: broker-a-0 has brokerId 0 and is the master",
	"brokerName":                "broker groups are named a, b and so on; set their number with brokerGroups: 2",
	"namesrvAddr":               "set nameservers: 2 under the name of the system; brokers and clients get the addresses automatically",
	"enableDLegerCommitLog":     "use mode: dledger",
	"dLegerGroup":               "use mode: dledger",
	"dLegerPeers":               "use mode: dledger and slaves: 2",
	"dLegerSelfId":              "use mode: dledger",
	"enableControllerMode":      "use mode: controller",
	"controllerAddr":            "use mode: controller and controllers: 3",
	"enableSlaveActingMaster":   "use mode: acting-master",
	"enableControllerInNamesrv": "use mode: controller; in mqsim, controllers always run on dedicated hosts",
	"controllerDLegerGroup":     "use mode: controller and controllers: 3",
	"controllerDLegerPeers":     "use mode: controller and controllers: 3",
	"controllerDLegerSelfId":    "use mode: controller and controllers: 3",
	"readQueueNums":             "use `partitionsPerTopic` under `workload:`, or `partitions:` in a stream",
	"writeQueueNums":            "use `partitionsPerTopic` under `workload:`, or `partitions:` in a stream",
	"consumerGroup":             "use `group:` under the consumers of a stream",
}
