package book

import (
	"cmp"
	"strconv"

	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/store"
)

// Terms are what an adjustment changes of a hold.
type Terms struct {
	Amount    ledger.Amount `cbor:"1,keyasint,omitempty"`
	ExpiresAt store.Time    `cbor:"2,keyasint,omitempty"`
}

// Adjustment is the input of AdjustHold.
type Adjustment struct {
	ID        store.ID      `cbor:"1,keyasint"`
	Amount    ledger.Amount `cbor:"2,keyasint,omitempty"` // the whole, with what is captured; 0 keeps it
	SetExpiry bool          `cbor:"3,keyasint,omitempty"`
	ExpiresAt store.Time    `cbor:"4,keyasint,omitempty"` // 0 for never
}

// AdjustHold changes the amount or the expiry of an open hold. A raise is judged like a new hold of
// the difference. A hold that is lowered to what was captured has ended.
var AdjustHold = fsm.Command[Adjustment, Hold]{Name: "book.adjust_hold/1", Since: 3, Rejects: fsm.Rejections{
	ErrReadOnly, ledger.ErrNoHold, ErrHoldEnded, ErrHoldOfPayout, ErrInvalid, ledger.ErrFunds, ledger.ErrFrozen, ledger.ErrTooLarge, ErrNotClear,
}}

func adjustHold(ctx *fsm.Context, c Adjustment) (Hold, error) {
	h, err := openHold(ctx, c.ID)
	if err != nil {
		return Hold{}, err
	}
	before := Terms{h.Amount, h.ExpiresAt}
	after := Terms{cmp.Or(c.Amount, h.Amount), h.ExpiresAt}
	if c.SetExpiry {
		after.ExpiresAt = c.ExpiresAt
	}
	switch {
	case after.Amount < h.Taken:
		return Hold{}, invalid("amount", "must be at least what was captured, "+strconv.FormatInt(int64(h.Taken), 10))
	case after.ExpiresAt != 0 && after.ExpiresAt <= ctx.Now:
		return Hold{}, invalid("expiresAt", "must be in the future")
	case after == before:
		return DescribeHold(ctx, h), nil
	}
	more, _ := holdDetails.Get(ctx, h.ID)
	if after.Amount > before.Amount {
		if err := cleared(ctx, h.Tenant, more.Screening); err != nil {
			return Hold{}, err
		}
	}
	h, err = ledger.Adjust(ctx, h, after.Amount, after.ExpiresAt)
	if err != nil {
		return Hold{}, blame(err, "amount")
	}
	more.Hold = h.ID
	more.Placed = cmp.Or(more.Placed, before)
	holdDetails.Put(ctx, more)
	recordHold(ctx, HoldAdjusted, h, 0)
	return DescribeHold(ctx, h), nil
}
