package failover

import (
	"bytes"
	"cmp"
	"encoding/json"
	"os"
	"os/exec"
	"path/filepath"
	"sync"
	"testing"
	"time"

	"github.com/mqsim/mqsim/examples/samefault"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/serve"
)

// TestApplications takes each application through each fault of its broker. The sessions mostly wait, so they overlap. They
// start one at a time, the longest first, because starting takes the most CPU time.
func TestApplications(t *testing.T) {
	if os.Getenv("MQSIM") == "" {
		t.Skip("examples/run builds mqsim and installs the clients for this test")
	}
	var sessions sync.WaitGroup
	for _, app := range []struct {
		name    string // as for examples/run
		cluster Cluster
		command func(*testing.T) []string
	}{
		{"rocketmq", RocketMQ("payments"), java("../rocketmq-java")},
		{"java", Kafka("payments-0"), java("../kafka-java")},
		{"librdkafka", Kafka("invoices-0"), python("../kafka-librdkafka")},
		{"pika", RabbitMQ("invoices"), python("../rabbitmq-pika")},
	} {
		for _, fault := range app.cluster.Faults {
			turn := make(chan struct{})
			startNext := sync.OnceFunc(func() { close(turn) })
			sessions.Go(func() {
				defer startNext() // also if the session fails to start, or -run excludes it
				t.Run(app.name+"/"+fault.Action(), func(t *testing.T) {
					s := start(t, app.cluster, app.command(t))
					startNext()
					s.inject(fault)
					fault.Check(t, s.end())
				})
			})
			<-turn
		}
	}
	sessions.Wait()
}

// java returns the command of the application in dir, and compiles it on first use.
func java(dir string) func(*testing.T) []string {
	classPath := ""
	return func(t *testing.T) []string {
		if classPath == "" {
			classPath = samefault.Compile(t, dir)
		}
		return []string{"java", "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-Xmx128m", "-cp", classPath, "Failover"}
	}
}

// python returns the command of the application in dir.
func python(dir string) func(*testing.T) []string {
	return func(*testing.T) []string {
		return []string{"python3", "-W", "ignore::DeprecationWarning", filepath.Join(dir, "failover.py")}
	}
}

// session is a process of mqsim serve with an application.
type session struct {
	t      *testing.T
	server *exec.Cmd
	report bytes.Buffer
	ready  serve.Ready
	app    *samefault.Application
}

// start returns once the application has received its first message.
func start(t *testing.T, c Cluster, command []string) *session {
	readyFile := filepath.Join(t.TempDir(), "ready.json")
	args := append([]string{"serve", "-q", "--port", "0", "--ready-file", readyFile, "-f", "json"}, c.Flags...)
	for _, setting := range c.Set {
		args = append(args, "--set", setting)
	}
	s := &session{t: t, server: exec.CommandContext(t.Context(), os.Getenv("MQSIM"), args...)}
	s.server.Stdout, s.server.Stderr = &s.report, t.Output()
	s.must(s.server.Start())
	t.Cleanup(func() { _ = s.server.Wait() }) // after a failure, the context has killed it
	s.await("the ready file", time.Minute, func() bool {
		var err error
		s.ready, err = serve.ReadReady(readyFile)
		return err == nil
	})
	addresses := cmp.Or(s.ready.Kafka, s.ready.RocketMQ, s.ready.RabbitMQ)
	s.app = samefault.Start(t, command[0], append(command[1:], addresses)...)
	return s
}

// inject orders a fault during traffic, and returns when the cluster has recovered and traffic has resumed.
func (s *session) inject(f Fault) {
	command, err := serve.ParseCommand(f.Command)
	s.must(err)
	healthy := func() bool { return s.state().Healthy }
	s.await("a healthy cluster", time.Minute, healthy)
	s.awaitTraffic()
	_, err = s.ready.Order(s.t.Context(), command)
	s.must(err)
	if !f.Permanent {
		s.await("the cluster to recover", 4*time.Minute, healthy)
	}
	s.awaitTraffic()
}

// awaitTraffic waits for three messages at least a second apart, so that those already in flight are not enough.
func (s *session) awaitTraffic() {
	for range 3 {
		since := s.state().Now + 1
		s.await("traffic", 90*time.Second, func() bool { return s.state().LastMessage > since })
	}
}

// end stops the application, which fails if it misses a message, and returns the server's report.
func (s *session) end() *result.Result {
	s.app.End()
	s.must(s.server.Process.Signal(os.Interrupt))
	if err := s.server.Wait(); err != nil {
		s.t.Errorf("mqsim serve: %v", err)
	}
	var file result.File
	s.must(json.Unmarshal(s.report.Bytes(), &file))
	return file.Results[0]
}

func (s *session) state() serve.State {
	state, err := s.ready.Order(s.t.Context(), serve.Command{})
	s.must(err)
	return state
}

func (s *session) await(what string, limit time.Duration, done func() bool) {
	s.t.Helper()
	for end := time.Now().Add(limit); !done(); time.Sleep(250 * time.Millisecond) {
		if time.Now().After(end) {
			s.t.Fatalf("waited %s for %s", limit, what)
		}
	}
}

func (s *session) must(err error) {
	s.t.Helper()
	if err != nil {
		s.t.Fatal(err)
	}
}
