package api

import (
	"context"

	"coffer/fsm"
	"coffer/http/api/binding"
	"coffer/store"
)

// Codec changes the bodies of an area on their way in and out, as encryption
// does. Handlers, validation and idempotency keys see plain JSON.
type Codec struct {
	// Open begins a call when its route is known and its client is counted, but
	// before any credential is looked at. An error is answered as it stands,
	// unchanged; whatever is refused later goes through Exchange.Encode.
	Open func(*Call) (Exchange, error)
	// Codes of the problems that it makes.
	Codes []string
}

// Exchange is one request with its answer under a codec. Nil functions change
// nothing.
type Exchange struct {
	// State is the codec's own; handlers find it by Call.Exchange.
	State any
	// Authorise takes the place of Options.Authorise.
	Authorise func(*Call, *store.View) error
	// Admit is asked once the caller has the right to the route, before Claim.
	Admit func(*Call) error
	// Claim is asked on writes, as soon as it is known who asks: what guards
	// against replay is claimed here, and stays claimed when the call is refused.
	Claim func(*Call) error
	// Decode makes JSON of a body as it came.
	Decode func(body []byte) ([]byte, error)
	// Early decodes the body before any credential is looked at.
	Early bool
	// Encode makes what is sent of the body of an answer. It may set headers.
	// Results that write themselves do not pass here, but Call.JSON does.
	Encode func(c *Call, body []byte) ([]byte, error)
}

// open begins the exchange of an area with a codec.
func (c *Call) open() *Problem {
	if c.area.Codec.Open == nil {
		return nil
	}
	exchange, err := c.area.Codec.Open(c)
	if err != nil {
		return ProblemOf(err, false)
	}
	c.exchange = exchange
	if !exchange.Early || !c.target.HasBody() {
		return nil
	}
	body, problem := c.readPlain(nil, c.target.binder.limit)
	c.rewind(body)
	c.exchange.Decode = nil
	return problem
}

// claim lets the exchange of a write guard against replay.
func (c *Call) claim() *Problem {
	if problem := c.ask(c.exchange.Admit); problem != nil || !c.target.Writes() {
		return problem
	}
	return c.ask(c.exchange.Claim)
}

// Exchange is what the codec of the area has begun for this call.
func (c *Call) Exchange() Exchange { return c.exchange }

// ask runs a check that an area may have.
func (c *Call) ask(check func(*Call) error) *Problem {
	if check == nil {
		return nil
	}
	if err := check(c); err != nil {
		return ProblemOf(err, false)
	}
	return nil
}

// Aside is this call as the caller of one more command, such as a claim. It has no
// idempotency key, and a dry run does not keep it from being committed.
func (c *Call) Aside() fsm.Caller { return aside{c, c.actor} }

type aside struct {
	context.Context
	actor fsm.Actor
}

func (a aside) Origin() fsm.Origin  { return fsm.Origin{Actor: a.actor, RequestID: fsm.NewRequestID()} }
func (a aside) Settled(fsm.Outcome) {}

// readPlain reads a body and decodes it. Nothing stays nothing.
func (c *Call) readPlain(dst []byte, limit int64) ([]byte, *Problem) {
	body, problem := readAll(c, dst, limit)
	if problem != nil || len(body) == 0 || c.exchange.Decode == nil {
		return body, problem
	}
	err := binding.CheckShape(body)
	if err != nil {
		return body, c.malformed(body, err)
	}
	var plain []byte
	c.parse(func() { plain, err = c.exchange.Decode(body) })
	if err != nil {
		return body, ProblemOf(err, false)
	}
	return plain, nil
}

// encode makes what is sent of an answer.
func (c *Call) encode(body []byte) ([]byte, error) {
	if c.exchange.Encode == nil {
		return body, nil
	}
	return c.exchange.Encode(c, body)
}
