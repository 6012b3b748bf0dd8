package payment

import (
	"iter"

	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/fsm/wallet"
	"coffer/store"
)

// returns says how much of a deposit can still go back over its rail. A bank transfer
// does not say where it came from, so its owner asks for a payout instead.
func returns(ctx *fsm.Context, r *wallet.Return) error {
	if r.Rail == "" {
		return nil
	}
	p, ok := byTransaction.Get(ctx, store.Text(r.Deposit))
	if !ok || p.Rail == Bank {
		return wallet.ErrNotRefundable.With(fsm.Text("provider", r.Rail))
	}
	r.Left = min(r.Left, p.Amount-p.In.TakenBack)
	return nil
}

// returned counts what an administrator gives back as taken back. The rail for cards
// has to be asked for it: a leader does so once this is committed.
func returned(ctx *fsm.Context, r wallet.Return) error {
	if r.Rail == "" {
		return nil
	}
	p, _ := byTransaction.Get(ctx, store.Text(r.Deposit))
	known := p.reversal(ctx)
	known.count(ctx)
	known.Ordered, known.Own = known.Ordered+r.Amount, known.Own+r.Amount
	reversals.Put(ctx, known)
	p.hasGoneBack(ctx, known.owed())
	if p.Rail == Stripe {
		payments.Put(ctx, Payment{
			ID: r.Refund, Tenant: p.Tenant, Direction: Back, Rail: p.Rail, Status: Submitted, Owner: p.Owner, Wallet: p.Wallet,
			Currency: p.Currency, Amount: r.Amount, Transaction: string(r.Refund), CreatedAt: ctx.Now, Out: Outgoing{Of: p.ID},
		})
	}
	return nil
}

// notReturned tells the wallets' domain that this refund has reached nobody.
func (p *Payment) notReturned(ctx *fsm.Context) {
	deposit, _ := payments.Get(ctx, p.Out.Of)
	wallet.NotReturned(ctx, wallet.Return{Deposit: deposit.Transaction, Refund: p.ID, Amount: p.Amount}, p.Currency)
}

// Returning visits the refunds that a rail has not answered yet, the oldest first, each
// with the payment that it gives back.
func Returning(r store.Reader) iter.Seq2[Payment, Payment] {
	return func(yield func(refund, of Payment) bool) {
		for _, p := range returning.Scan(r, store.All{}, nil) {
			of, _ := payments.Get(r, p.Out.Of)
			if !yield(p, of) {
				return
			}
		}
	}
}

// ErrUnanswered answers a rail that takes back what it has not said yet. It tells again.
var ErrUnanswered = fsm.Reject(fsm.Unavailable, "refund_unanswered")

// hasFailed is the verdict on a refund that has reached nobody: a person sends the money
// in another way, unless the rail had refused and it is back in the wallet.
func (p *Payment) hasFailed() (Credit, error) {
	switch p.Status {
	case Submitted:
		return Credit{}, ErrUnanswered
	case Settled:
		return Credit{Payment: p.Out.Of, Reason: RefundFailed}, nil
	}
	return Credit{Payment: p.Out.Of, Repeated: true}, nil
}

// Answer is what a rail says of a refund.
type Answer struct {
	Refund   store.ID `cbor:"1,keyasint"`
	External string   `cbor:"2,keyasint,omitempty"` // the rail's own id of it
	Refused  string   `cbor:"3,keyasint,omitempty"` // why the rail will never do it
}

// CloseRefund books the answer of a rail, once. What it refuses comes back into the
// wallet.
var CloseRefund = fsm.Command[Answer, fsm.Nothing]{
	Name: "payment.close_refund/1", Rejects: fsm.Rejections{fsm.ErrNotPermitted, ledger.ErrTooLarge},
}

func closeRefund(ctx *fsm.Context, c Answer) (fsm.Nothing, error) {
	if ctx.Actor.Kind != fsm.Node {
		return fsm.Nothing{}, fsm.ErrNotPermitted
	}
	refund, ok := payments.Get(ctx, c.Refund)
	if !ok || refund.Direction != Back || refund.Status != Submitted {
		return fsm.Nothing{}, nil // another leader was faster
	}
	refund.Status, refund.External, refund.Reason, refund.EndedAt = Settled, c.External, c.Refused, ctx.Now
	if c.Refused != "" {
		refund.Status = Failed
	}
	payments.Put(ctx, refund)
	if c.Refused == "" {
		return fsm.Nothing{}, nil
	}
	refund.notReturned(ctx)
	p, _ := payments.Get(ctx, refund.Out.Of)
	known := p.reversal(ctx)
	known.Ordered, known.Own = known.Ordered-refund.Amount, max(known.Own-refund.Amount, 0)
	reversals.Put(ctx, known)
	_, _, err := p.followReversal(ctx)
	return fsm.Nothing{}, err
}
