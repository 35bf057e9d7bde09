package audit

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/cmd/internal/importer"
	"github.com/mqsim/mqsim/internal/auditrecord"
	"github.com/mqsim/mqsim/report"
)

func TestEveryWarningOfImportIsInTheReport(t *testing.T) {
	const kafka = "services:\n  k:\n    image: wurstmeister/kafka:2.13-2.8.1\n    environment: {KAFKA_ZOOKEEPER_CONNECT: 'z:2181', KAFKA_MIN_INSYNC_REPLICAS: 2"
	for _, text := range []string{
		"broker.id=1\nmin.insync.replicas=3\nmin.insync.replicas=2\nnum.partitons=3\n",
		kafka + "}",
		kafka + ", KAFKA_CREATE_TOPICS: 'orders:1:1'}\n  r: {image: 'rabbitmq:3.13', environment: [CLUSTER_WITH=a]}",
		"brokerName=a\nbrokerRole=sync_master\n",
	} {
		files := []importer.File{{Name: "mq", Data: []byte(text)}}
		inv, err := importer.Read(files, importer.Options{})
		require.NoError(t, err)
		s, problems := inv.Scenario(files, "en").Load("scenario")
		require.Empty(t, problems)
		warnings, r := slices.Concat(inv.Warnings, s.Warnings), &Report{}
		require.NotEmpty(t, warnings)
		for _, c := range inv.Clusters {
			p, err := newPlan(c, Options{})
			require.NoError(t, err)
			r.Clusters = append(r.Clusters, &auditrecord.Cluster{Name: c.Name, Reading: p.reading()})
		}
		letters := func(text string) string {
			return strings.Join(strings.FieldsFunc(strings.NewReplacer("&#39;", "", "&#34;", "").Replace(text), func(r rune) bool { return r < 'a' || r > 'z' }), "")
		}
		for _, format := range Formats {
			var b strings.Builder
			require.NoError(t, r.Write(&b, format, report.Options{Verbose: true}))
			for _, w := range warnings {
				require.Contains(t, letters(b.String()), letters(w.Text.En), format)
			}
		}
	}
}
