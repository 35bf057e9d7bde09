package ra

import (
	"strings"

	"github.com/mqsim/mqsim/models/internal/consensus"
	"github.com/mqsim/mqsim/sim"
)

// Member is the member of a group on a node.
func Member(node int) consensus.Member { return consensus.Member(node + 1) }

// Node is where a member is; -1 for none.
func Node(m consensus.Member) int { return int(m) - 1 }

// Members are those on some nodes.
func Members(nodes []uint16) []consensus.Member {
	out := make([]consensus.Member, len(nodes))
	for i, n := range nodes {
		out[i] = Member(int(n))
	}
	return out
}

// Nodes are where some members are.
func Nodes(members []consensus.Member) []uint16 {
	out := make([]uint16, len(members))
	for i, m := range members {
		out[i] = uint16(Node(m))
	}
	return out
}

// UID is ra:new_uid: a prefix of the name and random characters.
func UID(name string, rnd *sim.Rand) string {
	const letters = "ABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789"
	b := []byte("2F_")
	for _, c := range []byte(strings.ToUpper(name)) {
		if len(b) < 9 && strings.IndexByte(letters, c) >= 0 {
			b = append(b, c)
		}
	}
	for len(b) < 18 {
		b = append(b, letters[rnd.Below(uint64(len(letters)))])
	}
	return string(b)
}
