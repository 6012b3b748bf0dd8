package donation

import (
	"math/big"

	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/fsm/money"
	"coffer/fsm/wallet"
	"coffer/fsm/wallet/limits"
	"coffer/store"
)

// MaxReturned is how many donations one call of ReturnRest handles. Each makes at most two postings, so a card lists them all.
const MaxReturned = fsm.MaxEffects / 2

const restModule = "qgood"

// CampaignOf returns the campaign whose treasury an account is.
func CampaignOf(r store.Reader, account store.ID) (Campaign, bool) {
	return campaigns.Get(r, store.ID(ledger.RailOf(account)))
}

// PoolOf returns the pool whose money an account holds.
func PoolOf(r store.Reader, account store.ID) (Pool, bool) {
	return pools.Get(r, store.ID(ledger.RailOf(account)))
}

// ReturnRest closes a campaign, and shares what it has left among its donors and pools in proportion to what they have given.
// It handles the next MaxReturned donations, and the treasury is empty after the last one. It needs no archive.
// The caller has checked that the organizer cannot get the money, and that two people agree.
func (c *Campaign) ReturnRest(ctx *fsm.Context) error {
	if c.Status == Active {
		c.shut(ctx)
	}
	before := c.Left()
	given, next := store.Collect(To(ctx, c.ID, c.ReturnedThrough), MaxReturned)
	for _, d := range given {
		if d.RefundedAt != 0 || d.IsShared {
			continue
		}
		if err := d.returnShare(ctx, c); err != nil {
			return err
		}
		donations.Put(ctx, d)
	}
	stays := fsm.Field{Name: "left for a further request", Value: money.Text(c.Left(), c.Currency)}
	ctx.NoteObject(fsm.Object{Kind: fsm.CampaignRestKind, ID: string(c.ID), Amount: int64(before - c.Left()), Currency: c.Currency, Fields: []fsm.Field{stays}})
	c.ReturnedThrough = next
	campaigns.Put(ctx, *c)
	return nil
}

// returnShare rounds down what is still left, so the remainders go to the older donations, and the last one gets the rest.
func (d *Donation) returnShare(ctx *fsm.Context, c *Campaign) error {
	share := proportion(c.Left(), d.whole(), c.Raised-c.Shared)
	toPool := proportion(share, d.Match, d.whole())
	if err := d.payDonor(ctx, share-toPool); err != nil {
		return err
	}
	if err := d.takeBack(ctx, c, restModule, toPool); err != nil {
		return err
	}
	if share == d.whole() {
		d.RefundedAt = ctx.Now
		return d.count(ctx, c, -1)
	}
	d.IsShared = true
	d.Returned = share - toPool
	d.MatchReturned = toPool
	c.Shared += d.whole()
	c.Returned += share
	return nil
}

// proportion is amount times part divided by whole, rounded down. The part is at most the whole.
func proportion(amount, part, whole ledger.Amount) ledger.Amount {
	product := new(big.Int).Mul(big.NewInt(int64(amount)), big.NewInt(int64(part)))
	return ledger.Amount(product.Quo(product, big.NewInt(int64(whole))).Int64())
}

func (d *Donation) payDonor(ctx *fsm.Context, amount ledger.Amount) error {
	if amount == 0 {
		return nil
	}
	op := wallet.Operation{
		Kind: "refund", Action: "donation_refunded", Event: "wallet.refunded", Uncounted: true, Tenant: d.Tenant,
		Payer: wallet.Side{System: ledger.Treasury, Rail: string(d.Campaign)}, Payee: wallet.Side{Notice: "refund_issued"},
		Public: append(d.members(), ledger.Text("originalTransactionId", d.Transaction)),
	}
	limits.TakeBack(ctx, d.Donor, d.CreatedAt, limits.CapAmount(ctx, int64(amount), d.Currency))
	return wallet.PayUser(ctx, op, d.Donor, wallet.Transfer{Amount: amount, Currency: d.Currency, Booking: wallet.Booking{Module: restModule}})
}

// ReturnRest gives what a pool has left back to its sponsor. The caller has checked that two people agree.
// It needs the archive if that has the pool's opening. If the opening is erased, the money waits for nobody in particular.
func (p *Pool) ReturnRest(ctx *fsm.Context) error {
	sponsor := p.sponsor(ctx)
	back := wallet.Transfer{Amount: p.Left, Currency: p.Currency, Booking: wallet.Booking{Module: restModule}}
	p.Returned += p.Left
	p.Left = 0
	p.Status = PoolExhausted
	pools.Put(ctx, *p)
	op := wallet.Operation{
		Kind: "settlement", Action: "matching_pool_returned", Event: "wallet.passed_on", Uncounted: true, Tenant: p.Tenant,
		Payer: wallet.Side{System: ledger.Matching, Rail: string(p.ID)}, Payee: wallet.Side{Notice: "payment_received"},
	}
	return wallet.PayUser(ctx, op, sponsor, back)
}

// sponsor is who has paid the pool in. Only the chain records that.
func (p *Pool) sponsor(r store.Reader) store.ID {
	end := ledger.HeightAfter(r, p.CreatedAt)
	for height := ledger.HeightAfter(r, p.CreatedAt-1); height < end; height++ {
		legs := ledger.FactAt(r, height-1).Legs
		if len(legs) == 2 && legs[1].Account == p.account() {
			payer, _ := ledger.Get(r, legs[0].Account)
			return payer.Owner
		}
	}
	return ""
}
