package rabbitmq

import "github.com/mqsim/mqsim/serve/gateway"

var _ gateway.Watched = (*Gateway)(nil)

// Work visits what each client does, in order of their coming.
func (g *Gateway) Work(visit func(gateway.Work)) { g.account.Work(visit) }

// Positions visits how far each group has read.
func (g *Gateway) Positions(visit func(gateway.Position)) { g.account.Positions(visit) }
