package rocketmq

import (
	"encoding/json"
	"slices"
	"strconv"
	"strings"

	"github.com/mqsim/mqsim/models/rocketmq/store"
)

// names tells clients apart, by their processes. The protocol names one in heartbeats only, as IP@PID#NUMBER or IP@NAME; a
// message's UNIQ_KEY has the lower half of the process id. What is asked before either belongs to somebody unknown.
type names struct {
	members map[string][]string // by group: those who greeted for it
}

func newNames() names { return names{members: map[string][]string{}} }

// who is the name of the client that sends a connection's first command.
func (g *Gateway) who(c *conn, q *command) string {
	n := &g.names
	switch q.code {
	case heartBeat:
		if h, err := readHeartbeat(q.body); err == nil {
			return clientName(h.ClientID)
		}
	case unregisterClient:
		return clientName(q.text("clientID"))
	case lockBatchMQ, unlockBatchMQ:
		var l locksData
		if json.Unmarshal(q.body, &l) == nil {
			return clientName(l.ClientID)
		}
	case sendMessage, sendMessageV2, sendBatchMessage, sendReplyMessage, sendReplyMessageV2:
		if key := uniqKeyOf(q); len(key) >= 32 && q.standardKeys() {
			if pid, err := strconv.ParseUint(key[len(key)-24:len(key)-20], 16, 16); err == nil {
				return processName(pid)
			}
		}
	}
	// A client has one connection to a server. After a broken one it goes on where it was.
	members := n.members[q.text("consumerGroup")]
	for _, name := range members {
		if !g.Connected(name, c.Door) {
			return name
		}
	}
	if len(members) > 0 {
		return members[0]
	}
	return ""
}

// standardKeys reports whether the sender's UNIQ_KEYs have the format of the Java client: process id, time and a counter.
// The C++ client has had several. Only Java and Go write binary headers.
func (c *command) standardKeys() bool {
	return c.binary || string(c.language) == `"JAVA"` || string(c.language) == `"GO"`
}

func processName(pid uint64) string { return "client-" + strconv.FormatUint(pid&0xFFFF, 10) }

// uniqKeyOf is the UNIQ_KEY of the first message in a request.
func uniqKeyOf(q *command) string {
	props := []byte(q.text(sendFields(q).properties))
	if messages := readBatch(q.body); q.code == sendBatchMessage && len(messages) > 0 {
		props = messages[0].properties
	}
	key, _ := store.Property(props, store.PropUniqKey)
	return string(key)
}

// clientName is the name of the process behind a client id.
func clientName(id string) string {
	_, instance, _ := strings.Cut(id, "@")
	instance, _, _ = strings.Cut(instance, "#")
	if pid, err := strconv.ParseUint(instance, 10, 64); err == nil {
		return processName(pid)
	}
	return instance
}

// joins notes that a client greeted for a group.
func (n *names) joins(group, client string) {
	if !slices.Contains(n.members[group], client) {
		n.members[group] = append(n.members[group], client)
	}
}
