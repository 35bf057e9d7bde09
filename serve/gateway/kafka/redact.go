package kafka

import (
	"bytes"
	"slices"
	"strings"

	"github.com/twmb/franz-go/pkg/kmsg"

	"github.com/mqsim/mqsim/internal/base/credential"
	"github.com/mqsim/mqsim/models/kafka/profile"
	"github.com/mqsim/mqsim/serve/gateway"
)

// sensitiveRequests are those that can hold a login or the value of a setting.
var sensitiveRequests = []kmsg.Key{kmsg.SASLAuthenticate, kmsg.AlterUserSCRAMCredentials, kmsg.AlterConfigs, kmsg.IncrementalAlterConfigs, kmsg.CreateTopics}

// Redact returns a frame without its SASL token, salted passwords or sensitive settings; see gateway.Redactor.
func (g *Gateway) Redact(id uint32, frame []byte) []byte {
	var l login
	if c, isOpen := g.SpeakerOf(id).(*conn); isOpen {
		l = c.login
	}
	h, err := readHeader(frame)
	if l.bare || err != nil {
		return g.redactToken(l, frame)
	}
	if !slices.Contains(sensitiveRequests, kmsg.Key(h.key)) {
		return frame
	}

	r, body := kmsg.RequestForKey(h.key), h.body
	r.SetVersion(h.version)
	if r.IsFlexible() {
		body, err = skipTags(body)
	}
	if err != nil || len(body) > maxPlain || readRequest(r, h.client, body) != nil {
		return frame[:len(frame)-len(h.body)] // it cannot be parsed without its body either
	}

	g.redactRequest(l, r)
	return r.AppendTo(slices.Clone(frame[:len(frame)-len(body)]))
}

// redactRequest changes one of sensitiveRequests in place.
func (g *Gateway) redactRequest(l login, r kmsg.Request) {
	switch q := r.(type) {
	case *kmsg.SASLAuthenticateRequest:
		q.SASLAuthBytes = g.redactToken(l, q.SASLAuthBytes)
	case *kmsg.AlterUserSCRAMCredentialsRequest:
		for i := range q.Upsertions {
			q.Upsertions[i].SaltedPassword = []byte(credential.Redacted)
		}
	case *kmsg.AlterConfigsRequest:
		for _, about := range q.Resources {
			for _, c := range about.Configs {
				redactSetting(c.Name, c.Value)
			}
		}
	case *kmsg.IncrementalAlterConfigsRequest:
		for _, about := range q.Resources {
			for _, c := range about.Configs {
				redactSetting(c.Name, c.Value)
			}
		}
	case *kmsg.CreateTopicsRequest:
		for _, topic := range q.Topics {
			for _, c := range topic.Configs {
				redactSetting(c.Name, c.Value)
			}
		}
	}
}

// redactSetting replaces a value that is not known to be harmless. The gateway at most stores such a value, so a replay does not need it.
func redactSetting(name string, value *string) {
	if value != nil && !profile.Table().IsShowable(name, *value) {
		*value = credential.Redacted
	}
}

// answerWithSettings ends a call with a response that lists settings. Its sense leaves out the values that clients have set and that a
// recording lacks, so it is the same in a replay, and does not help to guess them.
func (k *call) answerWithSettings(r *kmsg.DescribeConfigsResponse) {
	if k.g.clearSettings {
		k.answer(r)
		return
	}

	k.out = Encode(r, k.version, k.corr)
	for _, about := range r.Resources {
		for _, c := range about.Configs {
			redactSetting(c.Name, c.Value) // its synonym points to the same value
		}
	}
	k.end(fingerprint(Encode(r, k.version, k.corr)))
}

// redactToken returns a token that has the same outcome in a replay.
func (g *Gateway) redactToken(l login, token []byte) []byte {
	if l.conversation != nil {
		trial := *l.conversation // the token has yet to reach the conversation itself
		if _, err := trial.Step(string(token)); err == nil {
			return []byte(credential.Redacted)
		}
		return []byte(gateway.Refused)
	}

	if user, ok := g.checkPlain(token); ok {
		return []byte("\x00" + user + "\x00" + credential.Redacted)
	}
	if isFirstSCRAMMessage(token) {
		return token
	}
	return []byte(gateway.Refused)
}

// isFirstSCRAMMessage reports whether a token has only a user's name and a nonce, and no proof (RFC 5802, section 7).
func isFirstSCRAMMessage(token []byte) bool {
	fields := strings.Split(string(token), ",")
	return len(fields) > 3 && strings.HasPrefix(fields[2], "n=") && strings.HasPrefix(fields[3], "r=") && !bytes.ContainsRune(token, 0)
}
