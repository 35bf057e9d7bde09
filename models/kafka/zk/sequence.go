package zk

import (
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/result"
)

// Describe returns a packet between a client and a server as a request of a sequence. Only pings and the packets that
// change a znode of interest, or tell of a change, have a kind.
func Describe(m any, interesting func(path string) bool) models.Request {
	switch m := m.(type) {
	case *Request:
		if m.Type == OpPing {
			return models.Request{Kind: result.RequestHeartbeat, Detail: "ping"}
		}
		for _, op := range append([]Op{m.Op}, m.Ops...) {
			if op.Type.write() && interesting(op.Path) {
				return models.Request{Kind: result.RequestZooKeeper, Detail: op.Type.String() + " " + op.Path}
			}
		}
	case *reply:
		if m.Code == NodeExists || m.Code == BadVersion {
			return models.Request{Kind: result.RequestZooKeeper, Detail: m.Code.String(), Failed: true}
		}
	case *watcherEvent:
		if interesting(m.Path) {
			return models.Request{Kind: result.RequestZooKeeper, Detail: m.Type.String() + " " + m.Path}
		}
	}
	return models.Request{}
}
