package rabbitmq

import "github.com/mqsim/mqsim/serve/gateway"

var _ gate.Watched = (*Gateway)(nil)

// Work visits what each client does, in order of their coming.
func (g *Gateway) Work(visit func(gate.Work)) { g.account.Work(visit) }

// Positions visits how far each group has read.
func (g *Gateway) Positions(visit func(gate.Position)) { g.account.Positions(visit) }
