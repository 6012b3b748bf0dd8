package hotwallet

import (
	"cmp"

	"coffer/fsm"
	"coffer/fsm/custody"
	"coffer/fsm/identity"
	"coffer/fsm/product/mypayverse/access"
	"coffer/fsm/screening"
	"coffer/store"
)

// Decision is the input of Decide.
type Decision struct {
	ID      store.ID `cbor:"1,keyasint"`
	Approve bool     `cbor:"2,keyasint,omitempty"`
	Sight   Sight    `cbor:"3,keyasint"`
}

// DecideRejects is what Decide may answer.
var DecideRejects = fsm.Rejections{ErrNoTransaction, ErrNotWaiting, identity.ErrSecondPerson, access.ErrRelated, identity.ErrSuspended, ErrDestination, ErrInsufficient, ErrUnread}

// Decide approves or rejects a payout that waits, once.
func Decide(ctx *fsm.Context, d Decision) (Transaction, error) {
	return changeOne(ctx, d.ID, func(b *books, t Transaction) (Transaction, error) {
		if t.State != custody.Requested {
			return t, ErrNotWaiting
		}
		if err := access.Apart(ctx, ctx.Actor, store.ID(t.Customer), t.Request.Person); err != nil {
			return t, err
		}
		if t.held(ctx) || d.Approve && t.screenedOut(ctx) {
			return t, identity.ErrSuspended
		}
		if !d.Approve && b.mayHavePaidUnseen(ctx) {
			return t, ErrUnread
		}
		t.Request.DecidedBy, t.Request.DecidedAt, t.Request.Rejected = store.ID(ctx.Actor.ID), ctx.Now, !d.Approve
		if !d.Approve {
			b.enter(&t, custody.Failed, "")
			return t, nil
		}
		if !b.mayPay(t.To) {
			return t, ErrDestination
		}
		if t.stopped(ctx) {
			return t, identity.ErrSuspended
		}
		return b.approve(t, d.Sight)
	})
}

// mayHavePaidUnseen reports whether a transaction that the books have forgotten may have paid an unsigned payout.
// Nobody may reject a payout then, just as nobody may cancel one, because its remark could not warn them yet.
func (c Customer) mayHavePaidUnseen(r store.Reader) bool {
	return c.Pause.Unread && !legacyRejectsBeforeReading(r)
}

// Cancel ends an unsigned payout. For a signed one it asks for a filler, and a block decides.
// It may answer ErrNoTransaction, ErrCompleted, ErrUnread and identity.ErrSuspended.
func Cancel(ctx *fsm.Context, id store.ID) (Transaction, error) {
	return changeOne(ctx, id, func(b *books, t Transaction) (Transaction, error) {
		switch {
		case t.State.Final() || t.Moved:
			return t, ErrCompleted
		case t.Kind != Withdraw:
			return t, ErrNoTransaction
		case t.unsigned() && b.Pause.Unread: // a transaction that the books forgot may have paid it
			return t, ErrUnread
		case t.held(ctx):
			return t, identity.ErrSuspended
		case t.unsigned():
			b.enter(&t, custody.Failed, CancelledByRequest)
		default:
			t.Request.Cancelling = true
			b.save(&t)
		}
		return t, nil
	})
}

func changeOne(ctx *fsm.Context, id store.ID, work func(*books, Transaction) (Transaction, error)) (Transaction, error) {
	t, ok := Get(ctx, id)
	if !ok {
		return t, ErrNoTransaction
	}
	return change(ctx, t.Customer, func(b *books) (Transaction, error) { return work(b, t) })
}

// allUnsigned lists what waits for a person or a signature. MaxOpen and maxSweeps bound it.
func (b *books) allUnsigned() []Transaction {
	return append(rows(queue.Scan(b.ctx, path(b.ID, string(custody.Requested)), nil)), rows(approved(b.ctx, b.ID))...)
}

// reconsider hands each unsigned payout to a person for which there is a remark.
func (b *books) reconsider(remark func(Transaction) string) {
	for _, t := range b.allUnsigned() {
		t.Remark = remark(t)
		if t.Kind == Withdraw && t.Remark != "" {
			b.askAgain(&t)
		}
	}
}

// askAgain takes the approval from a payout with a remark. A blocked payout goes on holding its tokens,
// and waits for a person when it is released.
func (b *books) askAgain(t *Transaction) {
	switch {
	case !screening.IsBlocked(b.ctx, t.ID):
		t.Request.Automatic = false
		b.enter(t, custody.Requested, "")
	case !legacyBlockedKeepApproval(b.ctx):
		b.save(t)
	}
}

// barred keeps an earlier remark, which may warn of a second payment.
func (b *books) barred(t Transaction) string {
	if b.mayPay(t.To) {
		return ""
	}
	return cmp.Or(t.Remark, "The destination was taken off the list")
}

// Expire ends some transactions that nobody has decided or signed in time. Signed ones never expire,
// and none does in the pause after a restore.
var Expire = fsm.Command[fsm.Nothing, fsm.Nothing]{
	Name: "hotwallet.expire/1", Rejects: fsm.Rejections{fsm.ErrNotPermitted},
	Words: fsm.Words{Title: "Expiry of crypto payouts"},
}

var expiring = store.AddIndex(transactions, "expiry", func(t *Transaction) (store.Time, bool) { return t.ExpiresAt, t.ExpiresAt != 0 })

// NextExpiry is when Expire has something to do.
func NextExpiry(r store.Reader) (store.Time, bool) {
	t, ok := first(expiring.Scan(r, store.All{}, nil))
	return t.ExpiresAt, ok
}

func expire(ctx *fsm.Context, done fsm.Nothing) (fsm.Nothing, error) {
	if ctx.Actor.Kind != fsm.Node {
		return done, fsm.ErrNotPermitted
	}
	due := func(t Transaction, count int) bool { return t.ExpiresAt <= ctx.Now && count < store.MaxLimit }
	end := func(b *books, t Transaction) (Transaction, error) {
		if b.Has(Restored) || t.held(ctx) { // it may have been paid since the backup, or people have yet to decide
			t.ExpiresAt = expiry(t.State, ctx.Now)
			b.save(&t)
		} else {
			b.enter(&t, custody.Failed, Expired)
		}
		return t, nil
	}
	for _, t := range rowsWhile(expiring.Scan(ctx, store.All{}, nil), due) {
		if _, err := changeOne(ctx, t.ID, end); err != nil {
			return done, err
		}
	}
	return done, nil
}
