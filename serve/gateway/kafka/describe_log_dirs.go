package kafka

import (
	"path"
	"slices"
	"strconv"

	"github.com/twmb/franz-go/pkg/kmsg"

	"github.com/mqsim/mqsim/models/kafka/broker"
	"github.com/mqsim/mqsim/models/kafka/replica"

	"github.com/mqsim/mqsim/models/kafka/log"
	"github.com/mqsim/mqsim/models/kafka/wire"
)

// describeLogDirs lists the replicas of the broker that is asked, by directory.
func (k *call) describeLogDirs(q *kmsg.DescribeLogDirsRequest) {
	wanted := map[wire.TopicPartition]bool{}
	for _, t := range q.Topics {
		for _, p := range t.Partitions {
			wanted[k.c.part(t.Topic, p)] = true
		}
	}
	k.c.inspect(func(b *broker.Broker) {
		r := kmsg.NewPtrDescribeLogDirsResponse()
		replicas := slices.SortedFunc(slices.Values(b.Replicas()), func(a, b *replica.Partition) int { return a.TP.Compare(b.TP) })
		for _, p := range replicas {
			if p.Log == nil {
				continue
			}
			dir, name := logDir(r, p.Log.Dir()), k.g.names.out(p.TP.Topic)
			if name == "" || dir.ErrorCode != 0 || (q.Topics != nil && !wanted[p.TP]) {
				continue
			}
			if n := len(dir.Topics); n == 0 || dir.Topics[n-1].Topic != name {
				dir.Topics = append(dir.Topics, kmsg.DescribeLogDirsResponseDirTopic{Topic: name})
			}
			topic := &dir.Topics[len(dir.Topics)-1]
			topic.Partitions = append(topic.Partitions, kmsg.DescribeLogDirsResponseDirTopicPartition{Partition: p.TP.Partition, Size: p.Log.Size()})
		}
		k.answer(r)
	})
}

// logDir finds or adds the entry of a directory.
func logDir(r *kmsg.DescribeLogDirsResponse, d *log.Dir) *kmsg.DescribeLogDirsResponseDir {
	disk := d.FS().Disk()
	name := path.Join("/disk"+strconv.Itoa(slices.Index(disk.Host.Disks, disk)), d.Path())
	i := slices.IndexFunc(r.Dirs, func(x kmsg.DescribeLogDirsResponseDir) bool { return x.Dir == name })
	if i < 0 {
		used, capacity := d.FS().Usage()
		dir := kmsg.DescribeLogDirsResponseDir{Dir: name, TotalBytes: capacity, UsableBytes: max(capacity-used, 0)}
		if d.Offline() != nil {
			dir.ErrorCode = int16(wire.KafkaStorageError)
		}
		i, r.Dirs = len(r.Dirs), append(r.Dirs, dir)
	}
	return &r.Dirs[i]
}
