package rocketmq

import (
	"cmp"
	"encoding/json"
	"errors"
	"slices"

	"github.com/mqsim/mqsim/models/rocketmq/broker"
	"github.com/mqsim/mqsim/models/rocketmq/store"
	"github.com/mqsim/mqsim/models/rocketmq/wire"
)

// subscription is a compiled filter expression.
type subscription struct {
	selector
	tags   []string // none: all tags
	filter wire.Filter
	err    error // why the expression does not compile
}

// selector is a filter expression with its type: TAG or SQL92.
type selector struct{ kind, expression string }

const tagType = "TAG"

// maxCompiled bounds the cache of compiled subscriptions.
const maxCompiled = 10_000

func (g *Gateway) compile(kind, expression string) *subscription {
	key := selector{cmp.Or(kind, tagType), expression}
	if s := g.compiled[key]; s != nil {
		return s
	}
	s := &subscription{selector: key}
	switch key.kind {
	case tagType:
		s.tags, s.filter.Tags = wire.Tags(expression), broker.TagMatch(expression)
	case "SQL92":
		var ignored string
		s.filter.Properties, ignored, s.err = compileSelector(expression)
		if ignored != "" {
			g.Logf("RocketMQ ignores the end of the SQL92 expression %q, from %q on", expression, ignored)
		}
	default:
		s.err = errors.New("unknown expression type " + kind)
	}
	if len(g.compiled) < maxCompiled {
		g.compiled[key] = s
	}
	return s
}

// hasTag reports whether the client library accepts a message. It compares the tag, of which the broker has only a hash.
func (s *subscription) hasTag(properties []byte) bool {
	tag, _ := store.Property(properties, store.PropTags)
	return len(s.tags) == 0 || slices.Contains(s.tags, string(tag))
}

// passes reports whether the application receives a message.
func (s *subscription) passes(properties []byte) bool {
	return s.hasTag(properties) && (s.filter.Properties == nil || s.filter.Properties(properties))
}

// subscriptionData is a subscription in a heartbeat.
type subscriptionData struct {
	Topic      string      `json:"topic"`
	Expression string      `json:"subString"`
	Kind       string      `json:"expressionType"`
	Version    json.Number `json:"subVersion"` // the C++ client writes it in quotes
}

// registration is a subscription that a broker has from heartbeats.
type registration struct {
	*subscription
	version int64
}

// register replaces the subscriptions of a group at a broker by those of a heartbeat. Of two subscriptions to one
// topic, the newer one holds (ConsumerGroupInfo.updateSubscription).
func (k *call) register(x *group, list []subscriptionData) {
	old, table := x.registered[k.c.Door], map[string]registration{}
	for _, s := range list {
		version, _ := s.Version.Int64() // a missing version is 0
		r, known := old[s.Topic]
		if !known || version > r.version {
			r = registration{k.g.compile(s.Kind, s.Expression), version}
		}
		table[s.Topic] = r
		if own := k.g.compile(s.Kind, s.Expression); own.err == nil {
			x.uses(s.Topic, own)
		}
		x.subscribed[s.Topic] = true
	}
	x.registered[k.c.Door] = table
}

// allowsFilter reports whether the broker accepts the type of a subscription, and else refuses the request.
func (k *call) allowsFilter(s *subscription) bool {
	if s.kind == tagType || k.g.switches[k.c.Door][enablePropertyFilter] {
		return true
	}
	k.g.Logf("a subscription of type %s was refused, as it is by default in RocketMQ: use --set rocketmq.broker.enablePropertyFilter=true", s.kind)
	k.refuse(wire.SystemError, "The broker does not support consumer to filter message by "+s.kind)
	return false
}

// checkSubscription tells a consumer that starts whether the broker can evaluate its expression.
func (k *call) checkSubscription() {
	var body struct {
		Subscription subscriptionData `json:"subscriptionData"`
	}
	if !k.readBody(&body) {
		return
	}
	switch s := k.g.compile(body.Subscription.Kind, body.Subscription.Expression); {
	case !k.allowsFilter(s):
	case s.err != nil:
		k.refuse(wire.SubscriptionParseFailed, "Invalid MessageSelector: "+s.err.Error())
	default:
		k.succeed()
	}
}
