package hotwallet

import (
	"cmp"
	"iter"

	"coffer/fsm"
	"coffer/fsm/custody"
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/screening"
	"coffer/store"
)

// Ref names a payout or a deposit as a subject of screening.
func (t Transaction) Ref() screening.Ref {
	if t.Kind == Withdraw {
		return screening.Ref{ID: t.ID, Kind: screening.Payout, Tenant: t.Customer, Owner: t.Request.Person}
	}
	return screening.Ref{ID: t.ID, Kind: screening.Deposit, Tenant: t.Customer}
}

// held reports whether screening keeps a payout from going either way.
func (t Transaction) held(r store.Reader) bool {
	return t.Kind == Withdraw && t.unsigned() && screening.Holds(r, t.ID)
}

// screenedOut reports whether a payout may not be approved or signed: it is held, or screening stops its customer
// or the person who has asked for it.
func (t Transaction) screenedOut(r store.Reader) bool {
	if t.held(r) {
		return true
	}
	return t.Kind == Withdraw && screening.StopsCustomer(r, t.Customer, t.Request.Person)
}

// UnsignedPayouts iterates over the payouts of all customers that wait for a person or a signature.
func UnsignedPayouts(r store.Reader, after store.Cursor) iter.Seq2[store.Cursor, Transaction] {
	return keeping(queue.Scan(r, store.All{}, after), func(t Transaction) bool { return t.Kind == Withdraw })
}

func keeping(all iter.Seq2[store.Cursor, Transaction], keep func(Transaction) bool) iter.Seq2[store.Cursor, Transaction] {
	return func(yield func(store.Cursor, Transaction) bool) {
		for at, t := range all {
			if keep(t) && !yield(at, t) {
				return
			}
		}
	}
}

// screen asks for a check of the address of a new payout, and of the sender of tokens that come from outside.
// If a transaction ends in spite of its case, screen records that in the case.
func (b *books) screen(before, t *Transaction) {
	if !screening.On(b.ctx) {
		return
	}
	_, fromUs := b.wallet(t.From)
	isIncoming := t.Kind == Deposit || t.Kind == Credit
	comesIn := isIncoming && t.State == custody.Mined && t.From != "" && !fromUs
	switch {
	case before.ID == "" && t.Kind == Withdraw, comesIn && before.State != custody.Mined:
		screening.Ask(b.ctx, t.Ref())
	case t.State.Final() && !before.State.Final():
		b.err = cmp.Or(b.err, screening.Overtake(b.ctx, t.ID))
	}
}

// stoppedInHot is what the hot wallets have got from senders whom screening stops. No payout may spend it.
func (c Customer) stoppedInHot(r store.Reader) (sum custody.Native) {
	if !screening.On(r) {
		return ""
	}
	for _, t := range seenIn.Scan(r, depth(c.ID, false), nil) {
		if c.isHot(t.To) && screening.Stops(r, t.ID) {
			sum = sum.Plus(t.Amount)
		}
	}
	return sum
}

// parked returns the account from which a block takes the money of a transaction, and how much.
func (c Customer) parked(t Transaction) (from store.ID, amount ledger.Amount) {
	p, _ := c.postingOf(t) // An amount beyond the ledger is none.
	return p.Debit, p.Amount
}

func screened(ctx *fsm.Context, c *screening.Change) error {
	t, found := Get(ctx, c.Ref.ID)
	if !found {
		if c.Ref.Kind.IsPayment() || c.Stops() {
			return nil
		}
		return resumeAfterStop(ctx, c.Ref)
	}
	waits := t.State == custody.Mined
	if t.Kind == Withdraw {
		waits = t.unsigned()
	}
	stopsTransaction := c.Blocks() || c.Rejects()
	if stopsTransaction && !waits {
		return screening.ErrUnfit
	}
	customer, _ := CustomerOf(ctx, t.Customer)
	if c.Rejects() && t.Kind == Withdraw && customer.mayHavePaidUnseen(ctx) {
		return screening.ErrUnfit.With(fsm.Text("reason", "The payout may have been paid. Wait until the blockchain is read to its end after the restore."))
	}
	from, amount := customer.parked(t)
	changesBlock := c.Blocks() || c.Unblocks()
	if amount > 0 && changesBlock {
		if err := screening.Park(ctx, c, "hotwallet", from, customer.account(ledger.Blocked, ""), customer.Currency(), amount); err != nil {
			return err
		}
	}
	if c.Standing == screening.Review || c.Overtaken {
		return nil
	}
	_, err := changeOne(ctx, t.ID, func(b *books, t Transaction) (Transaction, error) {
		b.followCase(&t, c)
		return t, nil
	})
	return err
}

func (b *books) followCase(t *Transaction, c *screening.Change) {
	switch {
	case t.Kind != Withdraw:
		b.finalize()
		b.sweepDue()
	case c.Rejects():
		b.enter(t, custody.Failed, "")
	case c.Blocks(): // An approved payout holds its tokens, so no other can spend them.
		b.enter(t, custody.Approved, "")
	case c.Unblocks() && !t.Request.Automatic && t.Request.DecidedBy == "":
		b.enter(t, custody.Requested, "")
	case c.Unblocks() && t.Remark != "" && !legacyBlockedKeepApproval(b.ctx): // Its approval may be older than the remark.
		t.Request.Automatic = false
		b.enter(t, custody.Requested, "")
	case t.State == custody.Approved:
		b.runBuiltIn(t)
	}
}

// resumeAfterStop lets the built-in chain pay the approved payouts that waited while screening stopped a customer or a person.
func resumeAfterStop(ctx *fsm.Context, who screening.Ref) error {
	if !identity.Within(ctx, who.Tenant, identity.MyPayVerse) {
		return nil
	}
	for _, t := range rows(UnsignedPayouts(ctx, nil)) {
		isTheirs := t.Customer == string(who.ID) || t.Request.Person == who.ID
		if t.State != custody.Approved || !isTheirs {
			continue
		}
		if _, err := changeOne(ctx, t.ID, func(b *books, t Transaction) (Transaction, error) {
			b.runBuiltIn(&t)
			return t, nil
		}); err != nil {
			return err
		}
	}
	return nil
}
