package issuing

import (
	"cmp"
	"slices"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/product/vaultspay/client"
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
	return fsm.Command[In, Out]{Name: "issuing." + verb + "/1", Rejects: fsm.Rejections{ErrNoCard, identity.ErrScopeMissing}.And(refusals...)}
}

// handle runs such a command on its card.
func handle[In aboutCard, Out any](command fsm.Command[In, Out], run func(*fsm.Context, *Card, In) (Out, error)) fsm.Handler {
	return fsm.Handle(command, func(ctx *fsm.Context, in In) (out Out, err error) {
		if err := client.RefuseFirst(ctx); err != nil {
			return out, err
		}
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

// load returns a card in the status that it has by now. It first spreads a stop that an earlier
// release has left on one issue, so that no command loses it by closing that issue.
func load(ctx *fsm.Context, tenant string, number uint64) (Card, error) {
	c, found := Get(ctx, tenant, number)
	if !found {
		return c, ErrNoCard
	}
	if err := c.spreadStop(ctx); err != nil {
		return c, err
	}
	err := c.expire(ctx)
	return c, err
}

// Commands that change the status of every issue of a number. No card is resumed while it has an
// open report, or while the report of any issue exposes the number.
var (
	BlockCard    = command[Subject, Card]("block", ErrStatus)
	ResumeCard   = command[Subject, Card]("resume", ErrStatus, ErrReport)
	ToggleFreeze = command[Subject, Card]("toggle_freeze", ErrStatus, ErrReport)
	CloseCard    = command[Subject, Card]("close", ErrStatus)
)

func (t transition) run(ctx *fsm.Context, c *Card, in Subject) error {
	return t.apply(ctx, c, in.Remarks)
}

// stop freezes or blocks a number, which a renewal that is not activated yet may name too.
func (t transition) stop(ctx *fsm.Context, c *Card, in Subject) error {
	if legacyIssuesStandAlone(ctx) {
		return t.run(ctx, c, in)
	}
	allowed := slices.ContainsFunc(c.issues(ctx), func(issue *Card) bool { return t.allows(issue) == nil })
	if err := cmp.Or(c.in(living...), unless(allowed, ErrStatus)); err != nil {
		return err
	}
	return c.stopNumber(ctx, t.to, in.Remarks)
}

func resume(ctx *fsm.Context, c *Card, in Subject) error {
	unreported := c.Report == 0 && exposure(c.issues(ctx)) == ""
	if err := cmp.Or(resuming.allows(c), unless(unreported, ErrReport)); err != nil {
		return err
	}
	return c.resumeNumber(ctx, in.Remarks)
}

// closeCard closes the number. Closing a renewal that was never activated only cancels that.
func closeCard(ctx *fsm.Context, c *Card, in Subject) error {
	if c.Issue > 0 && !c.Activated() {
		return closing.run(ctx, c, in)
	}
	if err := closing.allows(c); err != nil {
		return err
	}
	return c.closeNumber(ctx, in.Remarks)
}

func toggleFreeze(ctx *fsm.Context, c *Card, in Subject) error {
	if c.Status == Frozen {
		return resume(ctx, c, in)
	}
	return freezing.stop(ctx, c, in)
}

// Choice says yes or no about a card.
type Choice struct {
	Subject Subject `cbor:"1,keyasint"`
	Yes     bool    `cbor:"2,keyasint,omitempty"`
}

func (in Choice) number() uint64 { return in.Subject.Card }

// ErrNoThreeDS refuses for a tier without 3-D Secure.
var ErrNoThreeDS = fsm.Reject(fsm.Conflict, "three_ds_not_available")

// EnrolCard puts a card number into 3-D Secure, or takes it out.
var EnrolCard = command[Choice, Card]("enrol", ErrStatus, ErrNoThreeDS)

func enrol(ctx *fsm.Context, c *Card, in Choice) error {
	err := cmp.Or(c.in(usable...), unless(c.Enrolled || c.Terms(ctx).ThreeDS, ErrNoThreeDS))
	if err != nil {
		return err
	}
	for _, issue := range c.openIssues(ctx) {
		if issue.Enrolled != in.Yes {
			issue.Enrolled = in.Yes
			issue.save(ctx)
		}
	}
	return nil
}
