package serve

import (
	"encoding/binary"
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"

	amqp "github.com/rabbitmq/amqp091-go"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"github.com/twmb/franz-go/pkg/kmsg"
	"github.com/xdg-go/scram"

	"github.com/mqsim/mqsim"
)

const (
	rightPassword = "hunter2-right"
	wrongPassword = "hunter2-wrong"
)

// recordLogins records a session. Its recording must have no password, and must replay with the same responses and events.
func recordLogins(t *testing.T, opt Options, clients func(s *Server)) string {
	t.Helper()
	record, err := os.Create(filepath.Join(t.TempDir(), "session.mqsim"))
	require.NoError(t, err)
	opt.Brokers, opt.Record = 1, record
	s, err := Start(opt)
	require.NoError(t, err)
	t.Cleanup(s.Discard)

	clients(s)
	live, err := s.Stop()
	require.NoError(t, err)
	require.NoError(t, record.Close())

	recording, err := os.ReadFile(record.Name())
	require.NoError(t, err)
	assert.False(t, strings.Contains(string(recording), "hunter2"), "the recording has a password")

	replay, err := Play(record.Name(), nil, nil, mqsim.Engine(), func(string) {})
	require.NoError(t, err)
	require.Empty(t, replay.Misfit)
	require.Equal(t, replay.Recorded, replay.Hash)
	require.Equal(t, live.Results[0].Verdict, replay.Report.Results[0].Verdict)
	return string(recording)
}

// exchangeFrames sends a frame and returns the response, both without their lengths.
func (c *client) exchangeFrames(frame []byte) (response []byte, ok bool) {
	_, err := c.c.Write(append(binary.BigEndian.AppendUint32(nil, uint32(len(frame))), frame...))
	require.NoError(c.t, err)

	var size uint32
	if binary.Read(c.c, binary.BigEndian, &size) != nil {
		return nil, false
	}
	response = make([]byte, size)
	_, err = io.ReadFull(c.c, response)
	return response, err == nil
}

// logIn reports whether a SASL login succeeds. With version 0 of the handshake, the tokens have no request around them.
func (c *client) logIn(version int16, mechanism, password string) bool {
	c.ask(&kmsg.SASLHandshakeRequest{Version: version, Mechanism: mechanism})
	exchange := func(token string) ([]byte, bool) {
		if version == 0 {
			return c.exchangeFrames([]byte(token))
		}
		r := c.ask(&kmsg.SASLAuthenticateRequest{Version: 2, SASLAuthBytes: []byte(token)}).(*kmsg.SASLAuthenticateResponse)
		return r.SASLAuthBytes, r.ErrorCode == 0
	}
	if mechanism == "PLAIN" {
		_, ok := exchange("\x00app\x00" + password)
		return ok
	}

	library, err := scram.SHA256.NewClient("app", password, "")
	require.NoError(c.t, err)
	conversation, challenge := library.NewConversation(), []byte{}
	for {
		token, err := conversation.Step(string(challenge))
		require.NoError(c.t, err)
		if conversation.Done() {
			return true
		}

		var ok bool
		if challenge, ok = exchange(token); !ok {
			return false
		}
	}
}

func TestARecordingHasNoSASLLogin(t *testing.T) {
	recording := recordLogins(t, Options{Model: "kafka", Users: map[string]string{"app": rightPassword}}, func(s *Server) {
		var admin *client
		for version := range int16(2) {
			for _, mechanism := range []string{"PLAIN", "SCRAM-SHA-256"} {
				require.False(t, dial(t, s.Bootstrap()).logIn(version, mechanism, wrongPassword))
				require.False(t, dial(t, s.Bootstrap()).logIn(version, mechanism, "REDACTED"), "it is a password only in a replay")

				admin = dial(t, s.Bootstrap())
				require.True(t, admin.logIn(version, mechanism, rightPassword))
				admin.ask(&kmsg.MetadataRequest{Version: 4})
			}
		}
		admin.ask(&kmsg.AlterUserSCRAMCredentialsRequest{Upsertions: []kmsg.AlterUserSCRAMCredentialsRequestUpsertion{
			{Name: "other", Mechanism: 1, Iterations: 4096, Salt: []byte("salt"), SaltedPassword: []byte(rightPassword)},
		}})
	})
	assert.False(t, strings.Contains(recording, ",p="), "a proof of SCRAM lets its password be guessed")
}

func TestARecordingHasNoAMQPLogin(t *testing.T) {
	for _, users := range []map[string]string{nil, {"app": rightPassword}} {
		recordLogins(t, Options{Model: "rabbitmq", Users: users}, func(s *Server) {
			for _, password := range []string{wrongPassword, rightPassword} {
				for _, login := range []amqp.Authentication{&amqp.PlainAuth{Username: "app", Password: password}, &amqp.AMQPlainAuth{Username: "app", Password: password}} {
					conn, err := amqp.DialConfig("amqp://"+s.Bootstrap(), amqp.Config{SASL: []amqp.Authentication{login}})
					require.Equal(t, users == nil || password == rightPassword, err == nil, login.Mechanism())
					if err == nil {
						require.NoError(t, conn.UpdateSecret("hunter2-token", "it has expired"))
						require.NoError(t, conn.Close())
					}
				}
			}
		})
	}
}

func TestARecordingHasNoRocketMQSignature(t *testing.T) {
	recordLogins(t, Options{Model: "rocketmq"}, func(s *Server) {
		const signed = `"extFields":{"topic":"TBW102","AccessKey":"hunter2-a","Signature":"hunter2\u003d","SecurityToken":"hunter2-t"},"language":"GO"}`
		c := dial(t, s.Addresses()[0])
		for header, body := range map[string]string{`{"code":105,` + signed: "", `{"code":3001,` + signed: `{"password":"hunter2"}`} {
			_, ok := c.exchangeFrames(append(binary.BigEndian.AppendUint32(nil, uint32(len(header))), header+body...))
			require.True(t, ok)
		}
	})
}

func TestARecordingHasNoSensitiveKafkaSetting(t *testing.T) {
	const broker, password = kmsg.ConfigResourceTypeBroker, "listener.name.ssl.ssl.keystore.password"
	recording := recordLogins(t, Options{Model: "kafka"}, func(s *Server) {
		c := dial(t, s.Bootstrap())
		c.ask(&kmsg.AlterConfigsRequest{Version: 2, Resources: []kmsg.AlterConfigsRequestResource{
			{ResourceType: broker, ResourceName: "1", Configs: []kmsg.AlterConfigsRequestResourceConfig{{Name: "my.plugin.pwd", Value: new("hunter2-a")}}},
		}})
		c.ask(&kmsg.IncrementalAlterConfigsRequest{Resources: []kmsg.IncrementalAlterConfigsRequestResource{
			{ResourceType: broker, ResourceName: "1", Configs: []kmsg.IncrementalAlterConfigsRequestResourceConfig{
				{Name: password, Value: new("hunter2-b")}, {Name: "log.retention.ms", Value: new("7654321")}, {Name: "confluent.pin", Value: new("7345012398")},
			}},
		}})
		c.ask(&kmsg.CreateTopicsRequest{Version: 5, Topics: []kmsg.CreateTopicsRequestTopic{
			{Topic: "a", NumPartitions: 1, ReplicationFactor: 1, Configs: []kmsg.CreateTopicsRequestTopicConfig{{Name: "tier.pwd", Value: new("hunter2-c")}}},
		}})

		described := c.ask(&kmsg.DescribeConfigsRequest{Version: 2, IncludeSynonyms: true, Resources: []kmsg.DescribeConfigsRequestResource{
			{ResourceType: broker, ResourceName: "1", ConfigNames: []string{"my.plugin.pwd"}},
		}}).(*kmsg.DescribeConfigsResponse)
		require.Equal(t, "hunter2-a", *described.Resources[0].Configs[0].Value)
		c.ask(&kmsg.MetadataRequest{Version: 4})
	})
	assert.Contains(t, recording, "7654321")
	assert.NotContains(t, recording, "7345012398")
}

func TestARecordingHasNoSensitiveRocketMQSetting(t *testing.T) {
	recording := recordLogins(t, Options{Model: "rocketmq"}, func(s *Server) {
		addresses := s.Addresses()
		c := dial(t, addresses[len(addresses)-1])
		for _, q := range [][2]string{
			{"25", "objectStoreSecretKey=hunter2\nsocksProxyConfig=hunter2\n# hunter2\nmyPwd hunter2\n"}, {"25", "syncFlushTimeout=7654\n"},
			{"25", "enablePropertyFilter=true\nautoCreateSubscriptionGroup=false\n"}, {"25", "timerPrecisionMs=7345\n"}, {"3001", `{"password":"hunter2"}`},
		} {
			header := `{"code":` + q[0] + `,"language":"GO"}`
			_, ok := c.exchangeFrames(append(binary.BigEndian.AppendUint32(nil, uint32(len(header))), header+q[1]...))
			require.True(t, ok)
		}
	})
	assert.Contains(t, recording, "syncFlushTimeout=7654")
}

func TestAFaultLeavesNoPassword(t *testing.T) {
	recordLogins(t, Options{Model: "kafka"}, func(s *Server) {
		order := func(text string) error {
			c, err := ParseCommand(text)
			if err != nil {
				return err
			}
			return s.Order(c)
		}
		for _, text := range []string{
			"restart broker-1 ssl.key.password=hunter2", "restart broker-1 settings={ssl.key.password: hunter2}",
			"restart broker-1 settings.ssl.key.password hunter2", "restart broker-1 --ssl.key.password=hunter2", "ssl.key.password=hunter2",
		} {
			err := order(text)
			require.Error(t, err, text)
			assert.NotContains(t, err.Error(), "hunter2")
		}

		require.Error(t, s.Order(Command{Do: "restart", Hosts: []string{"broker-1"}, With: map[string]string{"password": "hunter2"}}))
		require.NoError(t, order("restart broker-1 at=1h name=bypass settings.ssl.key.password=hunter2"))
	})
}

func TestARecordingHasNoHiddenValueOfItsScenario(t *testing.T) {
	h := &head{Text: "systems: {kafka: {broker: {confluent.pin: hunter2}}}", Set: []string{"kafka.broker.confluent.id=hunter2"}}
	recorded := h.redact()
	assert.Contains(t, recorded.Text, "confluent.pin: …")
	assert.Equal(t, []string{"kafka.broker.confluent.id=…"}, recorded.Set)
}
