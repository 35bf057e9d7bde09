package profile

import "github.com/mqsim/mqsim/models"

var brokerTransactions = []models.Setting{
	{Name: "transactionTimeOut", Kind: models.KindMillis, Min: 1, Defaults: from("6000"), Since: "4.3", Effect: true, Source: srcBroker,
		Doc: "The minimum age of a half message before the broker checks its transaction status."},
	{Name: "transactionCheckInterval", Kind: models.KindMillis, Min: 1, Defaults: from("60000", "5.1.1", "30000"), Since: "4.3", Effect: true, Source: srcBroker,
		Doc: "The interval at which the master checks the status of unresolved half messages."},
	{Name: "transactionCheckMax", Kind: models.KindInt, Min: 1, Defaults: from("15"), Since: "4.3", Effect: true, Source: srcBroker,
		Doc: "The maximum number of status checks, after which the half message is moved to TRANS_CHECK_MAX_TIME_TOPIC."},
	{Name: "transactionOpBatchInterval", Kind: models.KindMillis, Min: 1, Defaults: from("3000"), Since: "5.1.0", Effect: true, Source: srcBroker + ", TransactionalOpBatchService.java; RIP-50",
		Doc: "How long the master buffers the op records that mark half messages as resolved. If it crashes before writing them, it checks those " +
			"transactions again, and committed messages are delivered twice."},
	{Name: "transactionOpMsgMaxSize", Kind: models.KindBytes, Min: 1, Defaults: from("4096"), Since: "5.1.0", Effect: true, Source: srcBroker,
		Doc: "The size at which buffered op records are written immediately."},
}
