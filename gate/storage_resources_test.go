package gate

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/internal/auditrecord"
)

func TestAVolumeKeepsItsDataOnlyUnderItsFullName(t *testing.T) {
	for _, c := range []struct {
		project, name string
		keepsData     bool
	}{
		{"shop/", "shop_data", true},
		{"shop/", "kafka_data", false},
		{"shop/", "*_data", true},
		{"shop/", "*_new_data", false},
		{"./", "kafka_data", true}, // the checkout can have any name
	} {
		prefixed, named := auditrecord.VolumeID{"volume": "*_data", "project": c.project}, auditrecord.VolumeID{"volume": c.name}
		require.Equal(t, c.keepsData, listChangedKeys(prefixed, named) == nil, c)
		require.Equal(t, c.keepsData, listChangedKeys(named, prefixed) == nil, c)
	}
}

func TestATopicGoesWithItsResourceEvenIfAScriptNamesIt(t *testing.T) {
	resource := []auditrecord.Storage{{Role: auditrecord.Resource, Stream: "orders", Servers: 1}}
	cluster := func(isManaged bool, storage []auditrecord.Storage) *auditedCluster {
		return &auditedCluster{Record: &auditrecord.Record{WithObjections: true, Declared: map[string]bool{"orders": isManaged}, Storage: storage}}
	}

	for name, c := range map[string]struct {
		was, is  *auditedCluster
		problems int
	}{
		"removed":             {cluster(true, resource), cluster(false, nil), 1},
		"no longer managed":   {cluster(true, resource), cluster(false, resource), 0},
		"removed after that":  {cluster(false, resource), cluster(false, nil), 0},
		"audits of 0.7.0":     {cluster(true, nil), cluster(false, nil), 0},
		"the later one of it": {cluster(true, resource), cluster(true, nil), 0},
	} {
		p := clusterPair{Comparison: new(Comparison), base: c.was, now: c.is}
		p.compareManaged()
		require.Len(t, p.Audited, c.problems, name)
	}
}
