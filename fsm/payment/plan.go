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

// Unplanned is the reason why a line is left unmatched if booking it would have a different effect than the one that two
// people have approved.
const Unplanned = "not_as_approved"

// Plan restricts the rows of one import step to the effects that two people have approved for the file. The zero value
// imposes no restriction.
type Plan struct {
	Wanted bool `cbor:"1,keyasint,omitempty"` // asks for the effect of each row in Followed.Effects
	// Agreed holds the digest of the approved effect of each row. A row either has exactly that effect or books nothing.
	Agreed []uint64 `cbor:"2,keyasint,omitempty"`
	// File is the SHA-256 of the file, in hexadecimal, if the step runs under a permit or an acceptance. See KeepFileAuthors.
	File string `cbor:"3,keyasint,omitempty" since:"6"`
}

// RowEffect is what one row of a file books. A row is a statement line, an Outcome, a Verdict or an ACHAnswer.
type RowEffect struct {
	Postings    []fsm.Movement `cbor:"1,keyasint,omitempty" json:",omitempty"`
	Transaction string         `cbor:"2,keyasint,omitempty" json:",omitempty"` // the existing transaction matched with the row
	Payout      store.ID       `cbor:"3,keyasint,omitempty" json:",omitempty"` // the payout that the row ends
	Status      Status         `cbor:"4,keyasint,omitempty" json:",omitempty"` // of that payout afterwards
	// Taken is set if the row refunds a payout that the bank had accepted before. It is that acceptance.
	Taken Finding `cbor:"5,keyasint,omitempty" json:",omitempty"`
	// ByReport means that the row is a status report. The ReportRules have already taken Taken into account, so Taken is
	// shown to the approver but left out of the digest. A bank's acknowledgement and its rejection are often pending
	// approval at the same time, and importing the first changes Taken.
	ByReport bool `cbor:"6,keyasint,omitempty" json:",omitempty"`
	// ByReturn means that the row is an ACH return, for which only the payout goes into the digest. The payout's debit is
	// often pending approval at the same time. Which of the two is imported first changes the postings and the status, but
	// not what the customer gets back.
	ByReturn bool `cbor:"7,keyasint,omitempty" json:",omitempty"`
}

// Digest returns a hash of the parts of the effect that must equal the approved ones. It is zero only for a row that books
// nothing.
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

// anySuspense replaces the payment's id within the id of a suspense account by a placeholder. A file may contain both a
// credit and its recall, and the credit's suspense account gets a different id each time the import is run, which would
// change the digest.
func anySuspense(account store.ID) store.ID {
	if !strings.HasPrefix(string(account), ledger.Suspense+":") {
		return account
	}
	return account[:strings.LastIndexByte(string(account), ':')+1] + fsm.NewObjectID
}

// Followed is the result of applying a Plan to an import step.
type Followed struct {
	Effects []RowEffect `cbor:"1,keyasint,omitempty"` // set only if Plan.Wanted is
	// Departed has the indexes of the rows that were not booked, because their effect would have differed from the approved
	// one.
	Departed []int64 `cbor:"2,keyasint,omitempty"`
}

// rowBooker books one row of a step. If departs is set, the row's effect differs from the approved one, and the row must not
// be booked. The function may be called again for the same row after an undo. It returns a function that fills in the rest
// of the row's effect, whose postings are already set.
type rowBooker func(row int, departs bool) (complete func(*RowEffect), err error)

// follow books the rows of a step according to the plan. The store can undo only a whole command. So whenever a pass finds
// new rows that deviate from the plan, follow undoes everything and books all rows again, with those rows held back. It must
// therefore be called before the command writes anything that has to last.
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

// completeForLine adds to the effect the payout that a line has ended, or the existing transaction that it was matched with.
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

// nameOwner replaces the customer's wallet with the customer's id in the postings. VirtuOZ opens a wallet on its first
// credit, so the wallet's id differs each time the import is run, which would change the digest.
func (e *RowEffect) nameOwner(p *Payment) {
	for i := range e.Postings {
		for _, account := range []*store.ID{&e.Postings[i].Debit, &e.Postings[i].Credit} {
			if *account == p.Wallet || *account == fsm.NewObjectID {
				*account = p.Owner
			}
		}
	}
}

// completeForPayout adds the payout and its new status to the effect, if the row has changed that status.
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

// waitUnplanned stores a line as unmatched, with the reason Unplanned, without trying to match it. A later import with
// another plan may still book it.
func (l *Line) waitUnplanned(ctx *fsm.Context, r *Receipt) Credit {
	named, _ := PayoutByDigits(ctx, l.Tenant, r.Payout)
	credit := Credit{Payment: named.ID, Reason: Unplanned, Line: l.External}
	r.External = l.External
	setAside(ctx, l.Tenant, Bank, r, credit)
	l.openRecall(ctx)
	return credit
}

// PlanID identifies the stored plan of a whole file, and contains the plan's hash. Package bankimport interprets it.
type PlanID string
