package kafka

import (
	"crypto/hmac"
	"maps"
	"slices"

	"github.com/twmb/franz-go/pkg/kmsg"
	"github.com/xdg-go/scram"

	"github.com/mqsim/mqsim/models/kafka/wire"
)

// maxIterations is the most that Kafka accepts for SCRAM credentials.
const maxIterations = 16384

// alterCredentials adds and removes SCRAM users (KIP-554). A user's changes succeed or fail together.
func (k *call) alterCredentials(q *kmsg.AlterUserSCRAMCredentialsRequest) {
	k.c.look(func() {
		results := map[string]wire.Error{}
		check := func(user string, mechanism int8, e wire.Error) {
			switch _, twice := results[user]; {
			case twice:
				e = duplicateResource
			case user == "":
				e = unacceptableCredential
			case mechanism < 1 || int(mechanism) >= len(hashes):
				e = unsupportedSASLMechanism
			}
			results[user] = e
		}
		for _, d := range q.Deletions {
			e := wire.None
			if _, ok := k.g.credentials[scramUser{d.Name, int(d.Mechanism)}]; !ok {
				e = resourceNotFound
			}
			check(d.Name, d.Mechanism, e)
		}
		for _, u := range q.Upsertions {
			e := wire.None
			if u.Iterations < minIterations || u.Iterations > maxIterations {
				e = unacceptableCredential
			}
			check(u.Name, u.Mechanism, e)
		}
		for _, d := range q.Deletions {
			if results[d.Name] == wire.None {
				delete(k.g.credentials, scramUser{d.Name, int(d.Mechanism)})
			}
		}
		for _, u := range q.Upsertions {
			if results[u.Name] == wire.None {
				k.g.credentials[scramUser{u.Name, int(u.Mechanism)}] = salted(&u)
			}
		}
		r := kmsg.NewPtrAlterUserSCRAMCredentialsResponse()
		for _, user := range slices.Sorted(maps.Keys(results)) {
			r.Results = append(r.Results, kmsg.AlterUserSCRAMCredentialsResponseResult{User: user, ErrorCode: int16(results[user])})
		}
		k.answer(r)
	})
}

// salted computes the credential of a salted password (RFC 5802, section 3).
func salted(u *kmsg.AlterUserSCRAMCredentialsRequestUpsertion) scram.StoredCredentials {
	key := func(label string) []byte {
		mac := hmac.New(hashes[u.Mechanism], u.SaltedPassword)
		mac.Write([]byte(label))
		return mac.Sum(nil)
	}
	stored := hashes[u.Mechanism]()
	stored.Write(key("Client Key"))
	return scram.StoredCredentials{KeyFactors: scram.KeyFactors{Salt: string(u.Salt), Iters: int(u.Iterations)},
		StoredKey: stored.Sum(nil), ServerKey: key("Server Key")}
}
