package book

import (
	"bytes"
	"math"

	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/store"
)

// Hold is a hold with the names of its accounts.
type Hold struct {
	State       ledger.Hold `cbor:"1,keyasint"`
	Debit       string      `cbor:"2,keyasint"`
	Credit      string      `cbor:"3,keyasint,omitempty"`           // none in a built-in ledger
	Transaction string      `cbor:"4,keyasint,omitempty"`           // in the result of a capture, the transaction that it posted
	Repeated    bool        `cbor:"5,keyasint,omitempty"`           // the request repeated an earlier one with the same reference
	Texts       string      `cbor:"6,keyasint,omitempty" since:"3"` // sealed
	Screening   store.ID    `cbor:"7,keyasint,omitempty" since:"3"` // the screening with which the hold was placed
	// Captures lists the latest captures, oldest first. It is valid only if HasCaptures is true. After an upgrade,
	// HasCaptures stays false until the cluster has indexed the existing captures.
	Captures    []Captured `cbor:"8,keyasint,omitempty" since:"4"`
	HasCaptures bool       `cbor:"9,keyasint,omitempty" since:"4"`
	Payout      store.ID   `cbor:"10,keyasint,omitempty" since:"6"` // the payout whose amount or fee the hold reserves
	// HasTexts replaces Texts in the result of a command. See HoldTexts.
	HasTexts bool `cbor:"11,keyasint,omitempty" since:"7"`
}

// Rejections of holds.
var (
	ErrHoldEnded   = fsm.Reject(fsm.Conflict, "hold_ended")
	ErrExceedsHold = fsm.Reject(fsm.Conflict, "exceeds_hold")
)

// DescribeHold returns a hold together with its account names, texts and captures.
func DescribeHold(r store.Reader, h ledger.Hold) Hold { return describeHoldAt(r, h, math.MaxInt64) }

// describeHoldAt is like DescribeHold, but leaves out the captures that were made after the given time.
func describeHoldAt(r store.Reader, h ledger.Hold, at store.Time) Hold {
	named := Hold{State: h, Debit: ledger.NameOf(r, h.Account)}
	if h.Credit != "" {
		named.Credit = ledger.NameOf(r, h.Credit)
		detail, _ := holdDetails.Get(r, h.ID)
		named.Texts = detail.Texts.Sealed
		named.Screening = detail.Screening
		named.Payout = detail.Payout
		named.Captures, named.HasCaptures = capturesOf(r, &h, at)
	}
	return named
}

// FindHold returns a hold of a ledger.
func FindHold(r store.Reader, name string, id store.ID) (ledger.Hold, error) {
	h, found := ledger.HoldOf(r, id)
	if a, _ := ledger.Get(r, h.Account); !found || a.Tenant != name {
		return ledger.Hold{}, ledger.ErrNoHold.With(field("id"))
	}
	return h, nil
}

// Placing is the input of PlaceHold.
type Placing struct {
	Posting   Posting    `cbor:"1,keyasint"`
	ExpiresAt store.Time `cbor:"2,keyasint,omitempty"`
	Reference Reference  `cbor:"3,keyasint,omitempty"`
	Texts     Texts      `cbor:"4,keyasint,omitempty" since:"3"`
	Screening store.ID   `cbor:"5,keyasint,omitempty" since:"3"` // must be clear, now and for each capture
}

// PlaceHold reserves money on an account whose balance grows with credits. A repeated request returns
// the original hold in its current state.
var PlaceHold = fsm.Command[Placing, Hold]{
	Name: "book.place_hold/1", Since: 2, Rejects: fsm.Rejections{
		ErrReadOnly, ErrNoAccount, ErrInvalid, ErrReference, ledger.ErrCurrency, ledger.ErrFunds, ledger.ErrFrozen, ledger.ErrClosed, ledger.ErrTooLarge,
		ErrNotClear,
	},
	Words: fsm.Words{Title: "New hold"},
}

func placeHold(ctx *fsm.Context, p Placing) (Hold, error) {
	name, err := writableLedger(ctx)
	if err != nil {
		return Hold{}, err
	}
	h := ledger.Hold{Amount: p.Posting.Amount, ExpiresAt: p.ExpiresAt, Reference: p.Reference.Text}
	if p.Reference.Text != "" {
		u, used := references.Get(ctx, referenceKey(name, h.Reference, true))
		if used && !bytes.Equal(u.Reference.Facts, p.Reference.Facts) {
			return Hold{}, ErrReference.With(field("reference"), fsm.Text("holdId", string(u.Hold)))
		}
		if used {
			h, _ = ledger.HoldOf(ctx, u.Hold)
			first := DescribeHold(ctx, h)
			first.Repeated = true
			first.Texts = p.Texts.Sealed
			return first, nil
		}
		if err := checkNotInherited(ctx, name, PastHold, h.Reference); err != nil {
			return Hold{}, err
		}
	}
	if err := checkScreeningClear(ctx, name, p.Screening); err != nil {
		return Hold{}, err
	}
	debit, credit, err := (&postingContext{ctx: ctx, ledger: name}).sides(&p.Posting)
	switch {
	case err != nil:
		return Hold{}, err
	case debit.Signed(1) < 0:
		return Hold{}, invalid("debit", "must be an account that grows by credits")
	case p.ExpiresAt != 0 && p.ExpiresAt <= ctx.Now:
		return Hold{}, invalid("expiresAt", "must be in the future")
	case credit.Flags&ledger.Closed != 0:
		return Hold{}, ledger.ErrClosed.With(fsm.Text("account", p.Posting.Credit), field("credit"))
	}
	h.Account = debit.ID
	h.Credit = credit.ID
	h, err = ledger.Place(ctx, h)
	if err != nil {
		return Hold{}, withField(err, "debit")
	}
	if p.Reference.Text != "" {
		references.Put(ctx, usedReference{Ledger: name, Reference: p.Reference, Hold: h.ID})
	}
	storeHoldDetails(ctx, &h, &p)
	recordHold(ctx, HoldCreated, h)
	return Hold{State: h, Debit: p.Posting.Debit, Credit: p.Posting.Credit, Texts: p.Texts.Sealed, Screening: p.Screening, HasCaptures: captures.Ready(ctx)}, nil
}

func recordHold(ctx *fsm.Context, what EventType, h ledger.Hold) {
	record(ctx, holdEvent(ctx, what, h))
}

func holdEvent(ctx *fsm.Context, what EventType, h ledger.Hold) Event {
	trackPayee(ctx, &h)
	e := Event{Ledger: h.Tenant, At: ctx.Tick(), Type: what, Subject: h.ID, Taken: h.Taken, Status: h.Status}
	if detail, _ := holdDetails.Get(ctx, h.ID); detail.Placed.Amount != 0 {
		e.Terms = &Terms{Amount: h.Amount, ExpiresAt: h.ExpiresAt}
	}
	return e
}

func onHoldExpired(ctx *fsm.Context, h ledger.Hold) error {
	recordHold(ctx, HoldExpired, h)
	return nil
}

// findOpenHold returns an open hold of the acting key's ledger. A hold past its expiry counts as ended, even if the
// leader has not yet released its money.
func findOpenHold(ctx *fsm.Context, id store.ID) (ledger.Hold, error) {
	name, err := writableLedger(ctx)
	if err != nil {
		return ledger.Hold{}, err
	}
	h, err := FindHold(ctx, name, id)
	if detail, _ := holdDetails.Get(ctx, h.ID); detail.Payout != "" {
		return h, ErrHoldOfPayout.With(field("id"), fsm.Text("payoutId", string(detail.Payout)))
	}
	if h.Status == ledger.Held && h.ExpiresAt != 0 && h.ExpiresAt <= ctx.Now {
		h.Status = ledger.Expired
	}
	if err == nil && h.Status != ledger.Held {
		err = ErrHoldEnded.With(field("id"), fsm.Text("holdStatus", string(h.Status)))
	}
	return h, err
}

// Releasing is the input of ReleaseHold.
type Releasing struct {
	ID store.ID `cbor:"1,keyasint"`
}

// ReleaseHold frees what a hold still reserves.
var ReleaseHold = fsm.Command[Releasing, Hold]{
	Name: "book.release_hold/1", Since: 2, Rejects: fsm.Rejections{ErrReadOnly, ledger.ErrNoHold, ErrHoldEnded, ErrHoldOfPayout},
	Words: fsm.Words{Title: "Release of a hold"},
}

func releaseHold(ctx *fsm.Context, c Releasing) (Hold, error) {
	h, err := findOpenHold(ctx, c.ID)
	if err == nil {
		h, err = ledger.Release(ctx, c.ID)
	}
	if err != nil {
		return Hold{}, err
	}
	recordHold(ctx, HoldReleased, h)
	return DescribeHold(ctx, h), nil
}
