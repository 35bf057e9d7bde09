package wire

import "github.com/mqsim/mqsim/sim"

// Pool recycles the messages that occur once for each message of a client. One for each world: the
// cluster's configuration carries it, clients and nodes share it. Who receives such a message may give
// it back once it has finished with it; what is lost on the way is simply collected.
type Pool struct {
	Publish sim.FreeList[Publish]
	Deliver sim.FreeList[Deliver]
	Ack     sim.FreeList[Ack]
	Nack    sim.FreeList[Nack]
	ToQueue sim.FreeList[ToQueue]
	Deliv   sim.FreeList[ToChannel]
	Confirm sim.FreeList[Confirm]
	Settle  sim.FreeList[Settle]
	GM      sim.FreeList[GM]
	Raft    sim.FreeList[Raft]

	headers map[headerKey]*Header
	last    *Header // that was asked for
	props   map[propsKey]*Props
}

type headerKey struct {
	exchange, key string
	propsKey
	mode uint8
}

type propsKey struct {
	headers, expiration string
	priority            uint8
}

// Header is the only header that says so.
func (p *Pool) Header(exchange, key string, mode uint8, props *Props) *Header {
	if h := p.last; h != nil && h.Props == props && h.Mode == mode && h.Key == key && h.Exch == exchange {
		return h
	}
	k := headerKey{exchange: exchange, key: key, mode: mode}
	if props != nil {
		k.propsKey = propsKey{props.Headers, props.Expiration, props.Priority}
	}
	if p.last = p.headers[k]; p.last == nil {
		if p.headers == nil {
			p.headers = map[headerKey]*Header{}
		}
		p.last = NewHeader(exchange, key, mode, props)
		p.headers[k] = p.last
	}
	return p.last
}

// Published is a message with where it was published to.
func (p *Pool) Published(exchange, key string, c *Content) Published {
	return Published{p.Header(exchange, key, c.Mode, c.Props), c.Body}
}

// Prioritised returns the only properties that are encoded like this.
func (p *Pool) Prioritised(headers, expiration string, priority uint8) *Props {
	key := propsKey{headers, expiration, priority}
	x := p.props[key]
	if x == nil {
		if p.props == nil {
			p.props = map[propsKey]*Props{}
		}
		x = ReadProps(headers, expiration)
		x.Priority = priority
		p.props[key] = x
	}
	return x
}
