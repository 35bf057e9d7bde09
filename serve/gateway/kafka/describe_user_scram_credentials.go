package kafka

import (
	"maps"
	"slices"

	"github.com/twmb/franz-go/pkg/kmsg"
)

func (k *call) describeCredentials(q *kmsg.DescribeUserSCRAMCredentialsRequest) {
	k.c.look(func() {
		twice := repeated(q.Users, func(u *kmsg.DescribeUserSCRAMCredentialsRequestUser) string { return u.Name })
		for c := range k.g.credentials { //mqsim:unordered into a map
			if len(q.Users) == 0 {
				twice[c.user] = false
			}
		}
		r := kmsg.NewPtrDescribeUserSCRAMCredentialsResponse()
		for _, user := range slices.Sorted(maps.Keys(twice)) {
			item := kmsg.DescribeUserSCRAMCredentialsResponseResult{User: user}
			for mechanism := range hashes {
				if stored, ok := k.g.credentials[scramUser{user, mechanism}]; ok && !twice[user] {
					item.CredentialInfos = append(item.CredentialInfos,
						kmsg.DescribeUserSCRAMCredentialsResponseResultCredentialInfo{Mechanism: int8(mechanism), Iterations: int32(stored.Iters)})
				}
			}
			switch {
			case twice[user]:
				item.ErrorCode = int16(duplicateResource)
			case len(item.CredentialInfos) == 0:
				item.ErrorCode = int16(resourceNotFound)
			}
			r.Results = append(r.Results, item)
		}
		k.answer(r)
	})
}
