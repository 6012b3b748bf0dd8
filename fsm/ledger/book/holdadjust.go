package book

import (
	"cmp"
	"strconv"

	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/store"
)

// Terms holds the properties of a hold that an adjustment can change.
type Terms struct {
	Amount    ledger.Amount `cbor:"1,keyasint,omitempty"`
	ExpiresAt store.Time    `cbor:"2,keyasint,omitempty"`
}

// Adjustment is the input of AdjustHold.
type Adjustment struct {
	ID        store.ID      `cbor:"1,keyasint"`
	Amount    ledger.Amount `cbor:"2,keyasint,omitempty"` // the new total, including what is captured; 0 keeps the amount
	SetExpiry bool          `cbor:"3,keyasint,omitempty"`
	ExpiresAt store.Time    `cbor:"4,keyasint,omitempty"` // 0 for never
}

// AdjustHold changes the amount or the expiry of an open hold. An increase is checked like a new hold for the
// difference. Lowering a hold to the amount already captured ends it.
var AdjustHold = fsm.Command[Adjustment, Hold]{Name: "book.adjust_hold/1", Since: 3, Rejects: fsm.Rejections{
	ErrReadOnly, ledger.ErrNoHold, ErrHoldEnded, ErrHoldOfPayout, ErrInvalid, ledger.ErrFunds, ledger.ErrFrozen, ledger.ErrTooLarge, ErrNotClear,
}}

func adjustHold(ctx *fsm.Context, c Adjustment) (Hold, error) {
	h, err := findOpenHold(ctx, c.ID)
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
	detail, _ := holdDetails.Get(ctx, h.ID)
	if after.Amount > before.Amount {
		if err := checkScreeningClear(ctx, h.Tenant, detail.Screening); err != nil {
			return Hold{}, err
		}
	}
	h, err = ledger.Adjust(ctx, h, after.Amount, after.ExpiresAt)
	if err != nil {
		return Hold{}, withField(err, "amount")
	}
	detail.Hold = h.ID
	detail.Placed = cmp.Or(detail.Placed, before)
	holdDetails.Put(ctx, detail)
	recordHold(ctx, HoldAdjusted, h)
	return DescribeHold(ctx, h), nil
}
