package kafka

import (
	"github.com/twmb/franz-go/pkg/kmsg"

	"github.com/mqsim/mqsim/models/kafka/wire"
)

// The kinds of endpoints of DescribeCluster (KIP-919).
const (
	brokerEndpoint     = 1
	controllerEndpoint = 2
)

func (k *call) describeCluster(q *kmsg.DescribeClusterRequest) {
	k.c.ask(&wire.MetadataRequest{}, func(a wire.Response) {
		x, r := a.(*wire.MetadataResponse), kmsg.NewPtrDescribeClusterResponse()
		switch {
		case k.version >= 1 && q.EndpointType == controllerEndpoint:
			r.ErrorCode = int16(mismatchedEndpointType)
		case k.version >= 1 && q.EndpointType != brokerEndpoint:
			r.ErrorCode = int16(unsupportedEndpointType)
		default:
			r.ClusterID, r.ControllerID = clusterID, x.Controller
			if q.IncludeClusterAuthorizedOperations {
				r.ClusterAuthorizedOperations = clusterOperations
			}
			for _, b := range x.Brokers {
				at := k.c.at(b.ID)
				r.Brokers = append(r.Brokers, kmsg.DescribeClusterResponseBroker{NodeID: b.ID, Host: at.Host, Port: at.Port, Rack: k.g.rack(b.ID)})
			}
		}
		k.answer(r)
	})
}
