package kafka

import (
	"encoding/binary"

	"github.com/twmb/franz-go/pkg/kmsg"
)

// Encode returns the frame of a response in the given version. It clears the fields of r that the version lacks, so a
// handler fills in all that it knows, whatever the version of the request.
func Encode(r kmsg.Response, version int16, correlationID int32) []byte {
	r.SetVersion(version)
	clearNewerTags(r)
	frame := make([]byte, 8, 256)
	binary.BigEndian.PutUint32(frame[4:], uint32(correlationID))
	if r.IsFlexible() && r.Key() != kmsg.ApiVersions.Int16() {
		frame = append(frame, 0) // the header has no tagged fields
	}
	frame = r.AppendTo(frame)
	binary.BigEndian.PutUint32(frame, uint32(len(frame)-4))
	return frame
}

// clearNewerTags resets the tagged fields that were introduced after the version of r. kmsg omits other fields by
// version, but writes a tagged field in every flexible version, on which the Java client throws and librdkafka crashes.
//
// The versions are the taggedVersions of Kafka's ProduceResponse.json and FetchResponse.json (KIP-951). All other tagged
// fields of served responses date from the first flexible version. TestJavaParser in the module conformance fails for
// a field that is missing here.
func clearNewerTags(r kmsg.Response) {
	switch r := r.(type) {
	case *kmsg.ProduceResponse:
		if r.Version < 10 {
			r.Brokers = nil
			for _, t := range r.Topics {
				for i := range t.Partitions {
					t.Partitions[i].CurrentLeader.Default()
				}
			}
		}
	case *kmsg.FetchResponse:
		if r.Version < 16 {
			r.Brokers = nil
		}
	}
}
