// Package native reads the brokers' own formats: files of settings and variables, RabbitMQ's definitions, the output of
// the brokers' tools, and the client settings of Spring Boot.
package native

import (
	"github.com/mqsim/mqsim/cmd/internal/importer/source"
	"github.com/mqsim/mqsim/cmd/internal/importer/work"
)

// Reader reads the brokers' own files.
type Reader struct {
	work.Env

	Applications         []source.Items
	ApplicationVariables source.Items // of containers; they count more than the files
	inactive             []profile
}

// New returns a Reader that works in env.
func New(env work.Env) *Reader {
	return &Reader{Env: env}
}
