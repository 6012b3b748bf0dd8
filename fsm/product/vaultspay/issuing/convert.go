package issuing

import (
	"cmp"

	"coffer/fsm"
)

// Conversion is how far a virtual card has come on its way to plastic.
type Conversion string

// The steps of a conversion.
const (
	Applied   Conversion = "APPLIED"
	Approved  Conversion = "APPROVED"
	Rejected  Conversion = "REJECTED"
	Completed Conversion = "COMPLETED"
)

// ErrConversion refuses a second application, or a decision without one.
var ErrConversion = fsm.Reject(fsm.Conflict, "conversion_state_conflict")

// Application is the input of ApplyConversion.
type Application struct {
	Subject Subject `cbor:"1,keyasint"`
	Address string  `cbor:"2,keyasint"` // encrypted
}

func (in Application) number() uint64 { return in.Subject.Card }

// Commands of a conversion. The card keeps number, token and status.
var (
	ApplyConversion  = command[Application, Card]("apply_conversion", ErrConversion, ErrType, ErrStatus)
	DecideConversion = command[Choice, Card]("decide_conversion", ErrConversion)
)

func applyConversion(ctx *fsm.Context, c *Card, in Application) error {
	err := cmp.Or(unless(c.Plastic.Conversion != Applied && !c.Converting(), ErrConversion),
		unless(c.Type == Virtual && c.Terms(ctx).Types != string(Virtual), ErrType), c.in(Active))
	if err == nil {
		c.Plastic = Plastic{Address: in.Address, Conversion: Applied}
		c.save(ctx)
	}
	return err
}

func decideConversion(ctx *fsm.Context, c *Card, in Choice) error {
	if c.Plastic.Conversion != Applied || in.Yes && c.Status.Ended() {
		return ErrConversion
	}
	c.Plastic.Conversion, c.Plastic.Remarks = Rejected, in.Subject.Remarks
	if in.Yes {
		c.Type, c.Plastic.Conversion = Physical, Approved
		c.Plastic.begin(ctx.Now)
	}
	c.save(ctx)
	return nil
}
