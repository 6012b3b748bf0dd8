package issuing

import (
	"cmp"
	"errors"

	"coffer/fsm"
	"coffer/store"
)

// Refusals of PINs and of activation.
var (
	ErrWeakPIN          = fsm.Reject(fsm.Invalid, "pin_too_weak")
	ErrNoPIN            = fsm.Reject(fsm.Conflict, "pin_not_set")
	ErrMismatch         = fsm.Reject(fsm.Invalid, "card_data_mismatch")
	ErrActivationLocked = fsm.Reject(fsm.Conflict, "activation_locked")
)

// HasPIN tells that a PIN is set.
func (c *Card) HasPIN() bool { return c.PIN.Hash != "" }

// NewPIN is the input of SetPIN.
type NewPIN struct {
	Subject Subject `cbor:"1,keyasint"`
	PIN     PIN     `cbor:"2,keyasint"` // zero for one that the edge has found too weak
}

func (in NewPIN) number() uint64 { return in.Subject.Card }

// SetPIN sets or changes the PIN of a physical card and of the other issues of its number, and lifts its lock.
var SetPIN = command[NewPIN, Card]("set_pin", ErrWeakPIN, ErrType, ErrStatus, fsm.ErrApproverRequired)

func (c *Card) takesPIN() error {
	return cmp.Or(c.physical(), c.in(Ordered, InProgress, Arrived, Active))
}

func setPIN(ctx *fsm.Context, c *Card, in NewPIN) error {
	if err := cmp.Or(unless(in.PIN.Hash != "", ErrWeakPIN), c.takesPIN()); err != nil {
		return err
	}
	for _, issue := range c.openIssues(ctx) {
		issue.PIN = in.PIN
		issue.save(ctx)
	}
	c.setWrongPINs(ctx, 0)
	c.tell(ctx, PINSet)
	c.audit(ctx, "card_pin_set")
	return c.approveAccess(ctx)
}

// Activation is what the holder reads off the plastic.
type Activation struct {
	Subject Subject   `cbor:"1,keyasint"`
	Read    Presented `cbor:"2,keyasint"`
}

func (in Activation) number() uint64 { return in.Subject.Card }

// ActivateCard activates delivered plastic and closes earlier issues of its number.
// Five mismatches lock it for an hour.
var ActivateCard = command[Activation, Card]("activate", ErrType, ErrStatus, ErrActivationLocked, ErrNoPIN, ErrMismatch, fsm.ErrApproverRequired)

const mostMismatches = 5

func (c *Card) takesActivation(ctx *fsm.Context) error {
	return cmp.Or(c.physical(), activating.allows(c), unless(c.Plastic.Delivery.Stage == Delivered, ErrStatus),
		unless(triesOf(ctx, c).LockedUntil <= ctx.Now, ErrActivationLocked), unless(c.HasPIN(), ErrNoPIN))
}

func activateCard(ctx *fsm.Context, c *Card, in Activation) error {
	err := activate(ctx, c, in.Read)
	if errors.Is(err, ErrMismatch) {
		return fsm.Declined(ErrMismatch)
	}
	if err != nil {
		return err
	}
	return c.approveAccess(ctx)
}

// activate counts a mismatch; the caller keeps that count.
func activate(ctx *fsm.Context, c *Card, read Presented) error {
	if err := c.takesActivation(ctx); err != nil {
		return err
	}
	if read.PAN != c.PAN.Hash || read.Expiry != c.Expiry {
		t := triesOf(ctx, c)
		if t.Mismatches++; t.Mismatches == mostMismatches {
			t.Mismatches, t.LockedUntil = 0, ctx.Now.Add(store.Hour)
		}
		allTries.Put(ctx, t)
		return ErrMismatch
	}
	if c.Converting() {
		c.Plastic.Conversion = Completed
		c.save(ctx)
	}
	return cmp.Or(activating.apply(ctx, c, ""), c.closeEarlier(ctx))
}
