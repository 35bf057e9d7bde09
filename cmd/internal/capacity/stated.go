package capacity

import (
	"strconv"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/models"
)

// Load completes the assumed load of a deployment. What is zero remains assumed.
type Load struct {
	// Weights are the streams' shares; nil: by their partitions.
	Weights []int
	// Rate is what all producers send together, and what the cluster has to carry.
	Rate        Target
	MessageSize uint32
	// Producers and Consumers are the numbers in the whole cluster.
	Producers, Consumers int
}

// The limits are those of a scenario.
const (
	smallestMessage, largestMessage = 8, 16 << 20
	mostStatedClients               = 2000
)

// Set states a part of the load by its key in --set.
func (l *Load) Set(key, value string) (err error) {
	switch key {
	case "producerRate":
		l.Rate, err = ParseTarget(value)
	case "messageSize":
		l.MessageSize, err = parseMessageSize(value)
	case "producers":
		l.Producers, err = parseClients(value)
	case "consumers":
		l.Consumers, err = parseClients(value)
	default:
		err = i18n.Errorf("the load of a deployment has the keys producerRate, messageSize, producers and consumers")
	}
	return err
}

func parseMessageSize(text string) (uint32, error) {
	size, err := models.ParseSize(text)
	if err != nil || size < smallestMessage || size > largestMessage {
		return 0, i18n.Errorf("expected a size from %dB to %dMiB, such as 2KiB", smallestMessage, largestMessage>>20)
	}
	return uint32(size), nil
}

func parseClients(text string) (int, error) {
	n, err := strconv.Atoi(text)
	if err != nil || n < 1 || n > mostStatedClients {
		return 0, i18n.Errorf("expected a number from 1 to %d", mostStatedClients)
	}
	return n, nil
}
