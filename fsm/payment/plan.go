package payment

import (
	"crypto/sha256"
	"encoding/binary"
	"slices"
	"strings"

	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/store"
)

// Unplanned is why a line waits that would have booked something else than two people have agreed on.
const Unplanned = "not_as_approved"

// Plan ties the rows of one step of an import to what two people have seen of its file. The zero value ties nothing.
type Plan struct {
	Wanted bool `cbor:"1,keyasint,omitempty"` // the result is to have the effect of each row
	// Agreed has the digest of the approved effect of each row. A row has that effect or none.
	Agreed []uint64 `cbor:"2,keyasint,omitempty"`
}

// RowEffect is what one line, outcome or verdict of a file books.
type RowEffect struct {
	Postings    []fsm.Movement `cbor:"1,keyasint,omitempty" json:",omitempty"`
	Transaction string         `cbor:"2,keyasint,omitempty" json:",omitempty"` // that the books had, and that it is matched with
	Payout      store.ID       `cbor:"3,keyasint,omitempty" json:",omitempty"` // that it ends
	Status      Status         `cbor:"4,keyasint,omitempty" json:",omitempty"` // of that payout afterwards
	Taken       Finding        `cbor:"5,keyasint,omitempty" json:",omitempty"` // the bank's acceptance of a payout whose money goes back
	// ByReport says that the table of the bank's answers has weighed Taken, so that is shown and not compared.
	// A bank's acknowledgement and its rejection often wait for approval together.
	ByReport bool `cbor:"6,keyasint,omitempty" json:",omitempty"`
	// ByReturn says that an ACH return gives the payout back, so only the payout is compared. Its debit often waits for
	// approval at the same time. That decides the postings and the status, but not what the customer gets.
	ByReturn bool `cbor:"7,keyasint,omitempty" json:",omitempty"`
}

// Digest is zero for a row that books nothing.
func (e *RowEffect) Digest() uint64 {
	if len(e.Postings) == 0 && e.Transaction == "" && e.Payout == "" {
		return 0
	}
	compared := *e
	compared.Postings = slices.Clone(e.Postings)
	for i := range compared.Postings {
		m := &compared.Postings[i]
		m.Debit, m.Credit = anySuspense(m.Debit), anySuspense(m.Credit)
	}
	if e.ByReport {
		compared.Taken = ""
	}
	if e.ByReturn {
		compared = RowEffect{Payout: e.Payout, ByReturn: true}
	}
	sum := sha256.Sum256(store.Encode(&compared))
	return binary.BigEndian.Uint64(sum[:]) | 1
}

// anySuspense leaves the payment out of the id of a suspense account. A file may have a credit and its recall, and the
// credit's account has another id in each run.
func anySuspense(account store.ID) store.ID {
	if !strings.HasPrefix(string(account), ledger.Suspense+":") {
		return account
	}
	return account[:strings.LastIndexByte(string(account), ':')+1] + fsm.NewObjectID
}

// Followed is what a step has made of its Plan.
type Followed struct {
	Effects  []RowEffect `cbor:"1,keyasint,omitempty"` // if they were wanted
	Departed []int64     `cbor:"2,keyasint,omitempty"` // the indexes of the rows that were kept from another effect
}

// rowBooker books one row of a step, or with departs keeps it from booking. It may be called again for the same row after an undo.
// Its result completes the row's effect, which has its postings already.
type rowBooker func(row int, departs bool) (complete func(*RowEffect), err error)

// follow books the rows of a step, and must come before any write of its command. The store undoes only a whole command, so all
// rows are booked again whenever a pass has found some that depart.
func (p *Plan) follow(ctx *fsm.Context, rows int, book rowBooker) (f Followed, err error) {
	if !p.Wanted && p.Agreed == nil {
		for row := 0; row < rows && err == nil; row++ {
			_, err = book(row, false)
		}
		return f, err
	}
	if !p.Wanted && len(p.Agreed) != rows {
		return f, fsm.ErrNotPermitted
	}
	for {
		known := len(f.Departed)
		err = p.pass(ctx, rows, book, &f)
		if err != nil || len(f.Departed) == known {
			return f, err
		}
		ctx.Undo()
	}
}

func (p *Plan) pass(ctx *fsm.Context, rows int, book rowBooker, f *Followed) error {
	for row := range rows {
		departs := slices.Contains(f.Departed, int64(row))
		var complete func(*RowEffect)
		postings, err := ctx.PostingsOf(func() (err error) {
			complete, err = book(row, departs)
			return err
		})
		if err != nil {
			return err
		}
		effect := RowEffect{Postings: postings}
		complete(&effect)
		switch digest := effect.Digest(); {
		case p.Wanted:
			f.Effects = append(f.Effects, effect)
		case !departs && digest != 0 && digest != p.Agreed[row]:
			f.Departed = append(f.Departed, int64(row))
		}
	}
	return nil
}

// completeForLine adds what a line has ended or matched.
func (e *RowEffect) completeForLine(r store.Reader, c *Credit) {
	if c.Reason != "" || c.Repeated {
		return
	}
	p, _ := payments.Get(r, c.Payment)
	switch {
	case p.Direction == Out:
		e.Payout = p.ID
		e.Status = p.Status
	case len(e.Postings) == 0:
		e.Transaction = c.Transaction
	case platformOf(p.Tenant).payee == aCustomer && p.Owner != "":
		e.nameOwner(&p)
	}
}

// nameOwner puts a customer in place of their wallet. VirtuOZ opens one with its first credit, so its id differs between runs.
func (e *RowEffect) nameOwner(p *Payment) {
	for i := range e.Postings {
		for _, account := range []*store.ID{&e.Postings[i].Debit, &e.Postings[i].Credit} {
			if *account == p.Wallet || *account == fsm.NewObjectID {
				*account = p.Owner
			}
		}
	}
}

// completeForPayout adds the end of a payout, if it has another status than before.
func (e *RowEffect) completeForPayout(r store.Reader, before *Payment) {
	p, _ := payments.Get(r, before.ID)
	if p.Status == before.Status {
		return
	}
	e.Payout = p.ID
	e.Status = p.Status
	if p.Status != Settled {
		e.Taken = before.Out.Taken
	}
}

// waitUnplanned lets a line wait without matching it. A later import with another plan may still book it.
func (l *Line) waitUnplanned(ctx *fsm.Context, r *Receipt) Credit {
	named, _ := PayoutByDigits(ctx, l.Tenant, r.Payout)
	credit := Credit{Payment: named.ID, Reason: Unplanned, Line: l.External}
	r.External = l.External
	setAside(ctx, l.Tenant, Bank, r, credit)
	l.openRecall(ctx)
	return credit
}

// PlanID names the stored plan of a whole file, and has its hash. Package bankimport reads it.
type PlanID string
