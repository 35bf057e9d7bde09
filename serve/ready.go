package serve

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"io"
	"maps"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/base/textfile"
)

// Ready is what the ready file says: where clusters are, and how to break them.
type Ready struct {
	Kafka    string            `json:"kafka,omitempty"`    // bootstrap.servers
	RocketMQ string            `json:"rocketmq,omitempty"` // the name servers
	RabbitMQ string            `json:"rabbitmq,omitempty"` // the nodes
	Brokers  map[string]string `json:"brokers"`            // all servers that clients reach, by name: host:port
	Control  string            `json:"control"`
	Token    string            `json:"token"`
	PID      int               `json:"pid"`
	// CA names the file with the certificate that clients have to trust, if the servers expect TLS.
	CA string `json:"ca,omitempty"`
	// Page shows the clusters in a browser of this machine. Its address holds a token of its own.
	Page string `json:"page,omitempty"`
	// Clusters are the control addresses of several clusters by model; Control and Token are then those of the first one.
	Clusters map[string]Access `json:"clusters,omitempty"`
}

// Access is a control address with its token.
type Access struct {
	Control string `json:"control"`
	Token   string `json:"token"`
}

// Ready says where the cluster is.
func (s *Server) Ready() Ready { return ReadyOf(s) }

// ReadyOf says where clusters are. There is one of a model at most.
func ReadyOf(servers ...*Server) Ready {
	r := Ready{Brokers: map[string]string{}, PID: os.Getpid()}
	for i, s := range servers {
		*map[string]*string{"kafka": &r.Kafka, "rocketmq": &r.RocketMQ, "rabbitmq": &r.RabbitMQ}[s.Model()] = s.Bootstrap()
		for i, d := range s.stage.gate.Doors() {
			r.Brokers[d.Host.Name] = s.head.address(i)
		}
		if s.control == nil {
			continue
		}
		if i == 0 {
			r.Control, r.Token = s.control.url, s.control.token
		}
		if len(servers) > 1 {
			if r.Clusters == nil {
				r.Clusters = map[string]Access{}
			}
			r.Clusters[s.Model()] = Access{s.control.url, s.control.token}
		}
	}
	return r
}

// Write writes the ready file, which appears as a whole. Only its owner may read it: it holds the token.
func (r Ready) Write(path string) error {
	text, err := json.MarshalIndent(r, "", "  ")
	if err != nil {
		return err
	}
	f, err := os.CreateTemp(filepath.Dir(path), ".mqsim-ready-*")
	if err != nil {
		return err
	}
	_, err = f.Write(append(text, '\n'))
	if err = errors.Join(err, f.Close()); err == nil {
		err = os.Rename(f.Name(), path)
	}
	if err != nil {
		_ = os.Remove(f.Name())
	}
	return err
}

// ReadReady reads a ready file.
func ReadReady(path string) (r Ready, err error) {
	f, err := os.Open(path)
	if err != nil {
		return r, err
	}
	defer f.Close() //nolint:errcheck // it was only read
	if json.NewDecoder(textfile.NewReader(io.LimitReader(f, 1<<20))).Decode(&r) != nil || r.Control == "" {
		return Ready{}, i18n.Errorf("%s is not a ready file written by mqsim serve", path)
	}
	return r, nil
}

// Order orders a fault at the control address of the cluster that has the hosts, and says what that one looks like then.
// An empty command only looks, and a heal without hosts heals everything: both concern all clusters.
func (r Ready) Order(ctx context.Context, c Command) (State, error) {
	if len(r.Clusters) == 0 {
		return Access{r.Control, r.Token}.order(ctx, c)
	}
	var all State
	var known []string
	for _, model := range slices.Sorted(maps.Keys(r.Clusters)) {
		at := r.Clusters[model]
		if c.Do == "" || (c.Do == "heal" && len(c.Hosts) == 0) {
			state, err := at.order(ctx, c)
			if err != nil {
				return all, i18n.Errorf("%s: %w", model, err)
			}
			all.join(state)
			continue
		}
		state, err := at.order(ctx, Command{})
		if err != nil {
			return all, i18n.Errorf("%s: %w", model, err)
		}
		if slices.ContainsFunc(c.Hosts, state.has) {
			return at.order(ctx, c)
		}
		known = append(known, model)
	}
	if len(known) > 0 {
		return all, i18n.Errorf("%q does not name a host in any cluster; choose the cluster with --cluster (%s)", c.String(), strings.Join(known, ", "))
	}
	return all, nil
}

// Only is the part of one cluster.
func (r Ready) Only(model string) (Ready, error) {
	at, ok := r.Clusters[model]
	if !ok {
		one := map[string]string{"kafka": r.Kafka, "rocketmq": r.RocketMQ, "rabbitmq": r.RabbitMQ}
		if len(r.Clusters) > 0 || one[model] == "" {
			return r, notServed(model)
		}
		return r, nil
	}
	r.Control, r.Token, r.Clusters = at.Control, at.Token, nil
	return r, nil
}

func notServed(model string) error {
	return i18n.Errorf("no %s cluster is being served", model)
}

// join adds the state of another cluster.
func (s *State) join(t State) {
	if len(s.Hosts) == 0 {
		*s = t
		return
	}
	if s.Healthy {
		s.Healthy, s.Why = t.Healthy, t.Why
	}
	s.Clients, s.Pending = append(s.Clients, t.Clients...), append(s.Pending, t.Pending...)
	s.Hosts, s.Faults = append(s.Hosts, t.Hosts...), append(s.Faults, t.Faults...)
}

// order sends a command to one cluster.
func (a Access) order(ctx context.Context, c Command) (State, error) {
	var state State
	method, path, body := http.MethodPost, "/fault", []byte(nil)
	if c.Do == "" {
		method, path = http.MethodGet, "/state"
	} else {
		var err error
		if body, err = json.Marshal(c); err != nil {
			return state, err
		}
	}
	q, err := http.NewRequestWithContext(ctx, method, a.Control+path, bytes.NewReader(body))
	if err != nil {
		return state, err
	}
	q.Header.Set("Authorization", "Bearer "+a.Token)
	q.Header.Set("Accept", bilingual)
	answer, err := http.DefaultClient.Do(q)
	if err != nil {
		return state, i18n.Errorf("no cluster is being served at %s: %w", a.Control, err)
	}
	defer answer.Body.Close() //nolint:errcheck // it was only read
	text, err := io.ReadAll(io.LimitReader(answer.Body, 16<<20))
	switch {
	case err != nil:
		return state, err
	case answer.StatusCode != http.StatusOK:
		return state, refusal(answer.StatusCode, text)
	}
	return state, json.Unmarshal(text, &state)
}
