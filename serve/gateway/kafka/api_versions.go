package kafka

import (
	"maps"
	"regexp"
	"slices"

	"github.com/twmb/franz-go/pkg/kmsg"

	"github.com/mqsim/mqsim/models/kafka/wire"
)

// softwareName is what a client may call itself and its version (ApiVersionsRequest.isValid).
var softwareName = regexp.MustCompile(`^[a-zA-Z0-9]([a-zA-Z0-9.-]*[a-zA-Z0-9])?$`)

func (k *call) apiVersions(q *kmsg.ApiVersionsRequest) {
	k.c.look(func() {
		if k.version >= 3 && !k.g.legacy && (!softwareName.MatchString(q.ClientSoftwareName) || !softwareName.MatchString(q.ClientSoftwareVersion)) {
			r := kmsg.NewPtrApiVersionsResponse()
			r.ErrorCode = int16(wire.InvalidRequest)
			k.answer(r)
			return
		}
		k.offer(wire.None)
	})
}

// metadataVersions are the levels of the feature metadata.version, by release.
var metadataVersions = []struct {
	release string
	level   int16
}{{"3.3", 7}, {"3.4", 8}, {"3.5", 11}, {"3.6", 14}, {"3.7", 19}, {"3.8", 20}, {"3.9", 21}, {"4.0", 25}, {"4.1", 27}}

// offer lists what is served.
func (k *call) offer(e wire.Error) {
	r := kmsg.NewPtrApiVersionsResponse()
	r.ErrorCode = int16(e)
	for _, key := range slices.Sorted(maps.Keys(k.g.apis)) {
		a := k.g.apis[key]
		item := kmsg.ApiVersionsResponseApiKey{ApiKey: int16(key), MinVersion: a.min, MaxVersion: a.max}
		if key == kmsg.Produce {
			item.MinVersion = 0 // librdkafka compresses only then; brokers since 4.0 pretend the same (KAFKA-18659)
		}
		r.ApiKeys = append(r.ApiKeys, item)
	}
	feature := func(name string, level int16) {
		r.FinalizedFeaturesEpoch = 0
		r.SupportedFeatures = append(r.SupportedFeatures, kmsg.ApiVersionsResponseSupportedFeature{Name: name, MinVersion: level, MaxVersion: level})
		r.FinalizedFeatures = append(r.FinalizedFeatures,
			kmsg.ApiVersionsResponseFinalizedFeature{Name: name, MinVersionLevel: level, MaxVersionLevel: level})
	}
	if k.g.c.ServesConsumerProtocol() {
		feature("group.version", 1)
	}
	for _, v := range slices.Backward(metadataVersions) {
		if k.g.c.KRaft() && k.g.c.AtLeast(v.release) {
			feature("metadata.version", v.level)
			break
		}
	}
	k.answer(r)
}
