package gate

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/internal/auditrecord"
)

// The earlier addresses are as 0.7.0 stored them.
func TestAnAddressWithoutQualifiersIsComparedByItsNames(t *testing.T) {
	type address = auditrecord.VolumeID
	for name, c := range map[string]struct {
		earlier, later address
		renamed        string // a key of both
	}{
		"a chart": {address{"fullname": "kafka", "namespace": "shop"}, address{"fullname": "kafka", "namespace": "shop", "component": "broker"}, "fullname"},
		"a pod":   {address{"claim": "data-mq-*", "node": "*"}, address{"claim": "data-mq-*", "node": "*", "nodename": "rabbit@mq-0"}, "claim"},
		"Compose": {address{"volume": "*_data"}, address{"volume": "*_data", "project": "shop/"}, "volume"},
		"MSK": {address{"address": "aws_msk_cluster.a", "name": "a"}, address{"address": "aws_msk_cluster.a", "name": "a", "instance": `aws_msk_cluster.a["x"]`,
			"kafka_version": "3.9.x", "storage_mode": "LOCAL", "kms_key": "own", "region": "eu-west-1", "vpc_config.subnet_ids": "subnet-a"}, "name"},
	} {
		require.Empty(t, listChangedKeys(c.earlier, c.later), name)
		require.Empty(t, listChangedKeys(c.later, c.earlier), name)

		c.later[c.renamed] = "other"
		require.Equal(t, []string{c.renamed}, listChangedKeys(c.earlier, c.later), name)
	}
}

func TestSomeArgumentsReplaceAClusterInOneDirection(t *testing.T) {
	for _, c := range [][3]string{
		{"kafka_version", "3.9.x", "4.0.x.kraft"}, {"kafka_version", "3.5.1", "3.10.0"}, {"storage_mode", "LOCAL", "TIERED"},
		{"kms_key", "own", "default"}, {"kms_key_id", "arn", ""},
	} {
		a, b := auditrecord.VolumeID{c[0]: c[1]}, auditrecord.VolumeID{c[0]: c[2]}
		require.Empty(t, listChangedKeys(a, b), c)
		require.Equal(t, c[:1], listChangedKeys(b, a), c)
	}
}
