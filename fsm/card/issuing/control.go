package issuing

import (
	"cmp"

	"coffer/fsm"
)

// Subject is the card that a command is about.
type Subject struct {
	Card    uint64 `cbor:"1,keyasint"`
	Remarks string `cbor:"2,keyasint,omitempty"` // or the reason of a status; encrypted
}

func (s Subject) number() uint64 { return s.Card }

type aboutCard interface{ number() uint64 }

// command declares one that is about a card of the actor's tenant.
func command[In aboutCard, Out any](verb string, refusals ...*fsm.Rejection) fsm.Command[In, Out] {
	return fsm.Command[In, Out]{Name: "issuing." + verb + "/1", Rejects: fsm.Rejections{ErrNoCard}.And(refusals...)}
}

// handle runs such a command on its card.
func handle[In aboutCard, Out any](command fsm.Command[In, Out], run func(*fsm.Context, *Card, In) (Out, error)) fsm.Handler {
	return fsm.Handle(command, func(ctx *fsm.Context, in In) (out Out, err error) {
		c, err := load(ctx, ctx.Actor.Tenant, in.number())
		if err != nil {
			return out, err
		}
		return run(ctx, &c, in)
	})
}

// change is handle for a command that answers the card as it leaves it.
func change[In aboutCard](command fsm.Command[In, Card], run func(*fsm.Context, *Card, In) error) fsm.Handler {
	return handle(command, func(ctx *fsm.Context, c *Card, in In) (Card, error) {
		err := run(ctx, c, in)
		return c.result(), err
	})
}

// result is a card without PAN and PIN, even encrypted: results are stored for retries.
func (c Card) result() Card {
	c.PAN.Sealed, c.PIN.Sealed = "", ""
	return c
}

// load returns a card in the status that it has by now.
func load(ctx *fsm.Context, tenant string, number uint64) (Card, error) {
	c, found := Get(ctx, tenant, number)
	if !found {
		return c, ErrNoCard
	}
	err := c.expire(ctx)
	return c, err
}

// Commands that change a status. No card is resumed while it has an open report.
var (
	BlockCard    = command[Subject, Card]("block", ErrStatus)
	ResumeCard   = command[Subject, Card]("resume", ErrStatus, ErrReport)
	ToggleFreeze = command[Subject, Card]("toggle_freeze", ErrStatus, ErrReport)
	CloseCard    = command[Subject, Card]("close", ErrStatus)
)

func (t transition) run(ctx *fsm.Context, c *Card, in Subject) error {
	return t.apply(ctx, c, in.Remarks)
}

func resume(ctx *fsm.Context, c *Card, in Subject) error {
	if err := cmp.Or(resuming.allows(c), unless(c.Report == 0, ErrReport)); err != nil {
		return err
	}
	return resuming.run(ctx, c, in)
}

func toggleFreeze(ctx *fsm.Context, c *Card, in Subject) error {
	if c.Status == Frozen {
		return resume(ctx, c, in)
	}
	return freezing.run(ctx, c, in)
}

// Choice says yes or no about a card.
type Choice struct {
	Subject Subject `cbor:"1,keyasint"`
	Yes     bool    `cbor:"2,keyasint,omitempty"`
}

func (in Choice) number() uint64 { return in.Subject.Card }

// ErrNoThreeDS refuses for a tier without 3-D Secure.
var ErrNoThreeDS = fsm.Reject(fsm.Conflict, "three_ds_not_available")

// EnrolCard puts a card into 3-D Secure, or takes it out.
var EnrolCard = command[Choice, Card]("enrol", ErrStatus, ErrNoThreeDS)

func enrol(ctx *fsm.Context, c *Card, in Choice) error {
	err := cmp.Or(c.in(usable...), unless(c.Enrolled || c.Terms(ctx).ThreeDS, ErrNoThreeDS))
	if err == nil && c.Enrolled != in.Yes {
		c.Enrolled = in.Yes
		c.save(ctx)
	}
	return err
}
