package book

import (
	"bytes"

	"coffer/fsm"
	"coffer/fsm/approval"
	"coffer/fsm/ledger"
	"coffer/store"
)

// CopiedHold is an open hold of another ledger.
type CopiedHold struct {
	Posting   Posting       `cbor:"1,keyasint"` // with the whole amount
	Taken     ledger.Amount `cbor:"2,keyasint,omitempty"`
	ExpiresAt store.Time    `cbor:"3,keyasint,omitempty"` // if it has passed, the leader ends the hold at once
	Reference Reference     `cbor:"4,keyasint"`           // keeps the hold from being placed twice
	Texts     Texts         `cbor:"5,keyasint,omitempty"`
}

func (c *CopiedHold) place(ctx *fsm.Context, name string) (repeated bool, err error) {
	if u, used := references.Get(ctx, referenceKey(name, c.Reference.Text, true)); used {
		if !bytes.Equal(u.Reference.Facts, c.Reference.Facts) {
			return false, invalid("reference", "must not be that of another hold, "+string(u.Hold))
		}
		return true, nil
	}
	debit, credit, err := (&postingContext{ctx: ctx, ledger: name}).sides(&c.Posting)
	switch {
	case err != nil:
		return false, err
	case c.Reference.Text == "" || c.Taken < 0 || c.Taken >= c.Posting.Amount:
		return false, invalid("amount", "must be more than what is captured, and have a reference")
	case debit.Signed(1) < 0:
		return false, invalid("debit", "must be an account that grows by credits")
	case credit.Flags&ledger.Closed != 0:
		return false, ledger.ErrClosed.With(fsm.Text("account", c.Posting.Credit))
	}
	h, err := ledger.PlaceCopy(ctx, ledger.Hold{
		Account: debit.ID, Credit: credit.ID, Amount: c.Posting.Amount, Taken: c.Taken, ExpiresAt: c.ExpiresAt, Reference: c.Reference.Text,
	})
	if err != nil {
		return false, err
	}
	references.Put(ctx, usedReference{Ledger: name, Reference: c.Reference, Hold: h.ID})
	storeHoldDetails(ctx, &h, &Placing{Texts: c.Texts})
	recordHold(ctx, HoldCreated, h)
	return false, nil
}

// CopiedStatus closes an account, or freezes it as staff do. Either would refuse the account's history, so an import opens
// such an account with the freeze of a key, and replaces that freeze at its end.
type CopiedStatus struct {
	Name  string       `cbor:"1,keyasint"`
	Flags ledger.Flags `cbor:"2,keyasint"` // Closed, FrozenByStaff, or both freezes
}

func (c *CopiedStatus) set(ctx *fsm.Context, name string) (repeated bool, err error) {
	a, err := (&postingContext{ctx: ctx, ledger: name}).account(c.Name, "name")
	switch {
	case err != nil:
		return false, err
	case c.Flags != ledger.Closed && c.Flags&^ledger.Frozen != ledger.FrozenByStaff:
		return false, invalid("status", "must be closed, or frozen by staff")
	case c.IsSetOn(&a):
		return true, nil
	}
	if c.Flags == ledger.Closed {
		if err := checkClosable(ctx, &a, c.Name); err != nil {
			return false, err
		}
	}
	a.Flags = a.Flags&^ledger.Frozen | c.Flags
	if err := ledger.Restrict(ctx, &a); err != nil {
		return false, err
	}
	recordAccount(ctx, AccountUpdated, new(Describe(ctx, a)))
	return false, nil
}

// IsSetOn reports whether an account has the status already, or is closed.
func (c *CopiedStatus) IsSetOn(a *ledger.Account) bool {
	return a.Flags&ledger.Closed != 0 || a.Flags&c.Flags == c.Flags
}

func checkClosable(ctx *fsm.Context, a *ledger.Account, name string) error {
	if a.Flags&(ledger.Stopped|ledger.FrozenByStaff) != 0 {
		return ledger.ErrFrozen.With(fsm.Text("account", name))
	}
	if err := checkNoHoldPays(ctx, a.ID, name); err != nil {
		return err
	}
	return approval.StrandedOn(ctx, ctx.Now, a.ID).Err()
}
