package importer

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestVersionByTheReleaseOfTheOperator(t *testing.T) {
	scenario, _ := importedFrom(t, "mq.yaml", "apiVersion: rabbitmq.com/v1beta1\nkind: RabbitmqCluster\nmetadata: {name: a}\nspec: {replicas: 3}",
		"operator.yml", "image: rabbitmqoperator/cluster-operator:2.5.0")
	require.Contains(t, scenario, `version: "3.12`)
}
