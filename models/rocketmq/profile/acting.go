package profile

import "github.com/mqsim/mqsim/models"

// actingRows are the settings of acting-master mode.
var actingRows = []models.Setting{
	{Name: "enableAutoInSyncReplicas", Kind: models.KindBool, Defaults: from("false"), Since: since50, OnlyWith: withActing, Effect: true, Source: "MessageStoreConfig.java, docs/en/QuorumACK.md",
		Doc: "Whether a SYNC_MASTER automatically lowers the number of required replicas to those in sync, down to minInSyncReplicas."},
	{Name: "enableRemoteEscape", Kind: models.KindBool, Defaults: from("false"), Since: since50, OnlyWith: withActing, Effect: true, Source: srcBroker + ", EscapeBridge.java",
		Doc: "Whether a slave whose master is offline forwards delayed and retry messages to another broker group when they are due."},
	{Name: "consumerOffsetUpdateVersionStep", Kind: models.KindInt, Min: 1, Defaults: from("500"), Since: since50, OnlyWith: withActing, Effect: true, Source: srcBroker,
		Doc: "The number of commits after which the version of the consumer offset table increases. A master that comes back online uses the version to " +
			"find the newest offsets."},
	{Name: "delayOffsetUpdateVersionStep", Kind: models.KindInt, Min: 1, Defaults: from("200"), Since: since50, OnlyWith: withActing, Effect: true, Source: srcBroker,
		Doc: "The number of updates after which the version of the delayed message offset table increases."},
}
