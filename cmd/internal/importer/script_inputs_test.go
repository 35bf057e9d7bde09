package importer

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestScriptsBesideAScript(t *testing.T) {
	scenario, notes := importedFrom(t, "run.sh", "#!/bin/sh\n./node.sh a", "env.sh", "TAG=3.12",
		"node.sh", ". ./env.sh\ndocker run -d --name $1 rabbitmq:$TAG")
	require.Contains(t, scenario, `version: "3.12"`)
	require.NotContains(t, notes, "not among the files")
}

func TestCalledScriptIsReadOnce(t *testing.T) {
	inv, err := Read([]File{{"node.sh", []byte("docker run -d --name ${1:-b} rabbitmq:3.12")}, {"run.sh", []byte("./node.sh a")}}, Options{})
	require.NoError(t, err)
	require.Len(t, inv.Clusters, 1)
	require.Equal(t, "1", inv.Clusters[0].Topological("nodes"))
}

func TestUnknownArgumentsStayUnknown(t *testing.T) {
	for _, parse := range []string{`eval set -- "$(getopt r: "$@")"; R=$2`, `case $1 in -x) shift 2;; -r) R=$2;; esac`} {
		scenario, notes := importedFrom(t, "run.sh", "#!/bin/sh\n"+parse+`
printf 'brokerName=a\nflushDiskType=SYNC_FLUSH\nbrokerRole=%s\n' "$R" >/srv/n$R/b.conf
echo brokerId=0 >>/srv/n$R/b.conf
docker run -v /srv/n$R/b.conf:/b.conf apache/rocketmq:5.3.0 sh mqbroker -c /b.conf`)
		require.Contains(t, scenario, ": SYNC_FLUSH", parse)
		require.Regexp(t, "brokerRole: .*(determined|computed)", notes, parse)
	}
}

func TestNoFindingRestsOnAnUnknownPart(t *testing.T) {
	_, notes := importedFrom(t, "run.sh", `#!/bin/sh
docker run -v /srv/k:/data/one -e KAFKA_LOG_DIRS=/data/$1/k confluentinc/cp-kafka:7.4.0`)
	require.NotContains(t, notes, "no volume holds")
}

func TestBranchKnowsItsOwnVariables(t *testing.T) {
	scenario, _ := importedFrom(t, "run.sh", `#!/bin/sh
start() {
  ID=$2 ROLE=$3
  printf 'brokerName=%s\nbrokerId=%s\nbrokerRole=%s\n' $1 $ID $ROLE >/srv/$ID.conf
  docker run --name b$ID -v /srv/$ID.conf:/b.conf apache/rocketmq:5.3.0 sh mqbroker -c /b.conf
}
case $1 in master) start $2 0 SYNC_MASTER;; slave) start $2 1 SLAVE;; esac`)
	require.Regexp(t, `brokerGroups: 1 +# assumed.*\s+slaves: 1`, scenario)
}

func TestLoopWithAnUnknownBound(t *testing.T) {
	for _, loop := range []string{"for ((i=0; i<$1; i++))", "i=0; while [ $i -lt $1 ]", "i=0; while ((i < $1))"} {
		_, notes := importedFrom(t, "run.sh", "#!/bin/bash\n"+loop+"; do docker run --name r$i rabbitmq:3.12; done")
		require.Contains(t, notes, "how many servers this loop starts", loop)
	}
}
