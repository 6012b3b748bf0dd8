package payment

import (
	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/payment/settlement"
	"coffer/fsm/screening"
	"coffer/fsm/settings"
	"coffer/fsm/wallet"
	"coffer/store"
)

// ManualKind is what an operator books by hand.
type ManualKind string

// What a bank says of a partner's own money, what treasury allows, and what a bank says
// of a payout.
const (
	Funded          ManualKind = "funding"
	FundingReversed ManualKind = "funding_reversed"
	Withdrawn       ManualKind = "withdrawn"
	CreditLimit     ManualKind = "credit_limit"
	PayoutSettled   ManualKind = "payout_settled"
	PayoutReturned  ManualKind = "payout_returned"
)

// OfPayout tells that it is about a payout, not a partner.
func (k ManualKind) OfPayout() bool { return k == PayoutSettled || k == PayoutReturned }

// Manual is the input of BookByHand.
type Manual struct {
	Kind     ManualKind    `cbor:"1,keyasint"`
	Partner  store.ID      `cbor:"2,keyasint,omitempty"` // or
	Payout   store.ID      `cbor:"3,keyasint,omitempty"`
	Amount   ledger.Amount `cbor:"4,keyasint,omitempty"` // a payout's own when zero, like the currency
	Currency string        `cbor:"5,keyasint,omitempty"`
	External string        `cbor:"6,keyasint,omitempty"` // the bank's id of the fact; a limit has none
}

// ErrOtherAmount answers a fact that names a payout, but not its amount or currency.
var ErrOtherAmount = fsm.Reject(fsm.Conflict, OtherAmount)

// ErrStatedBefore answers a credit by hand, or a fact about a partner, that a statement may have booked under another reference.
var ErrStatedBefore = fsm.Reject(fsm.Conflict, "stated_before")

// BookByHand books one fact about a partner, as an act that a second operator approves. The
// bank's id counts once, here and in statements; a line that waits under it has ended.
var BookByHand = fsm.Command[Manual, fsm.Nothing]{
	Name:    "payment.book_by_hand/1",
	Rejects: fsm.Rejections{identity.ErrNoPartner, ErrNoPayout, ErrPayoutState, ErrOtherAmount, wallet.ErrRefConflict, wallet.ErrInactive, settlement.ErrUncovered, ErrStatedBefore},
	Words: fsm.Words{
		RequestTitle: "Manual entry",
		Act:          "book {sum:Amount} as “{words:Kind}” for {party:Partner}",
		Button:       "Book {sum}",
		Group:        "money",
		Variant:      fsm.VariantOf(func(in Manual) string { return string(in.Kind) }),
		Variants: map[string]fsm.Words{
			string(Funded):          {Warning: "The partner can pass the money on to its users at once."},
			string(FundingReversed): {Warning: "The amount is deducted from the partner’s settlement balance at once."},
			string(Withdrawn):       {Warning: "The amount is deducted from the partner’s settlement balance at once."},
			string(PayoutReturned):  {Act: "mark payout {Payout} as returned", Warning: "The money goes back to the user at once."},
			string(PayoutSettled):   {Act: "mark payout {Payout} as paid", Warning: "The partner is told that the money has arrived."},
			string(CreditLimit): {
				RequestTitle: "Credit limit",
				Act:          "set the credit limit of {party:Partner} to {sum:Amount}",
				Warning:      "The partner’s settlement balance may then go below zero by up to this amount.",
			},
		},
	},
}

func bookByHand(ctx *fsm.Context, c Manual) (fsm.Nothing, error) {
	if c.Kind == FundingReversed || c.Kind == PayoutReturned {
		c.External = bookingID(ctx, ctx.Actor.Tenant, c.External, c.Kind == FundingReversed)
	}
	if c.Kind.OfPayout() {
		return fsm.Nothing{}, c.ofPayout(ctx)
	}
	return fsm.Nothing{}, c.ofPartner(ctx)
}

var fundingStates = map[ManualKind]Status{Funded: Credited, FundingReversed: Reversed, Withdrawn: Settled}

func (c *Manual) ofPartner(ctx *fsm.Context) error {
	partner, err := identity.Operated(ctx, c.Partner)
	switch {
	case err != nil:
		return err
	case c.Kind == CreditLimit:
		settlement.SetCreditLimit(ctx, string(partner.ID), c.Currency, c.Amount)
		return nil
	case c.Kind != Funded && screening.Stops(ctx, c.Partner): // Only a statement's line takes money from it.
		return wallet.ErrInactive
	case c.Kind == Withdrawn && !c.mayWithdraw(ctx):
		return settlement.ErrUncovered
	case !legacySkipsPartnerEntryCheck(ctx) && c.mayRepeatLine(ctx, partner.Platform):
		return ErrStatedBefore
	}
	if c.Kind == Funded && !legacySkipsPartnerEntryCheck(ctx) {
		credit := CreditByHand{Holder: partner.Platform, To: c.Partner, Amount: c.Amount, Currency: c.Currency, External: c.External}
		if err := credit.Check(ctx, DayOf(ctx.Now)); err != nil {
			return err
		}
	}
	p, err := fund(ctx, partner, fundingStates[c.Kind], &Receipt{External: c.External, Amount: c.Amount, Currency: c.Currency})
	if err != nil {
		return err
	}
	return p.explains(ctx, c.External, c.Kind != Funded)
}

// mayRepeatLine tells that a line of the last days has booked the same for the partner. An entry
// under an id that is in use is judged by that id instead.
func (c *Manual) mayRepeatLine(ctx *fsm.Context, platform string) bool {
	const weekendDays = 3 // from a Friday to the Monday
	if (&Line{Tenant: platform, External: c.External}).idIsUsed(ctx) {
		return false
	}
	clue := Clue{Tenant: platform, Currency: c.Currency, Amount: c.Amount}
	if c.Kind != Funded {
		clue.Amount = -c.Amount
	}
	today := DayOf(ctx.Now)
	for l := range Lines(ctx, clue, today.Plus(-weekendDays), today.Plus(weekendDays)) {
		p, _, _ := booked(ctx, externalOf(platform, Bank, l.External))
		if p.Direction == Funding && p.Tenant == string(c.Partner) && p.Status == fundingStates[c.Kind] {
			return true
		}
	}
	return false
}

// mayWithdraw tells that the partner has the money, and owes none in another currency.
func (c *Manual) mayWithdraw(ctx *fsm.Context) bool {
	tenant := string(c.Partner)
	a, _ := ledger.Get(ctx, settlement.Account(tenant, c.Currency))
	return a.Spendable(ctx) >= c.Amount && (settlement.Covered(ctx, tenant) || settings.Sandbox.Of(ctx))
}

func (c *Manual) ofPayout(ctx *fsm.Context) error {
	p, ok := Get(ctx, ctx.Actor.Tenant, c.Payout)
	switch {
	case !ok || p.Direction != Out || ctx.Actor.Kind != fsm.Operator:
		return ErrNoPayout
	case c.Amount != 0 && c.Amount != p.Amount, c.Currency != "" && c.Currency != p.Currency:
		return ErrOtherAmount
	case p.taken(ctx, c.External):
		return wallet.ErrRefConflict
	case c.Kind == PayoutSettled && p.Unpaid(ctx, c.External), c.Kind == PayoutReturned && p.Held(ctx):
		return wallet.ErrInactive
	}
	if c.Kind == PayoutReturned && !legacySkipsPartnerEntryCheck(ctx) {
		_, deposited := DepositLike(ctx, &p, DayOf(ctx.Now))
		if deposited {
			return ErrStatedBefore
		}
	}
	p.expectDebit(ctx, c.Kind == PayoutSettled)
	if _, err := p.conclude(ctx, &Outcome{Returned: c.Kind == PayoutReturned, External: c.External, Reason: ReturnedByBank}); err != nil {
		return err
	}
	return p.explains(ctx, c.External, c.Kind == PayoutSettled)
}

// explains ends the wait of the statement's line that a person has booked.
func (p *Payment) explains(ctx *fsm.Context, external string, debit bool) error {
	u, stated := unmatched.Get(ctx, externalOf(p.holder(), p.Rail, external))
	switch {
	case !stated, u.isAttachedTo(p):
		return nil
	case !u.fits(ctx, p, debit):
		return wallet.ErrRefConflict
	}
	u.NoteRecall(ctx)
	u.Payment, u.EndedAt, u.EndedBy = p.ID, ctx.Now, store.ID(ctx.Actor.ID)
	unmatched.Put(ctx, u)
	FollowRecalls(ctx, u.Tenant, u.External)
	return nil
}

// fits tells that a line waits for people, and says the same as a payment. Only for a payout that it
// names may the bank have kept charges.
func (u *Unmatched) fits(r store.Reader, p *Payment, debit bool) bool {
	return u.Waits() && !u.Held(r, AsCredit) && !u.MustGoBack(r) && u.Debit == debit && (p.Direction == Out && u.Payment == p.ID || u.Amount == p.Amount && u.Currency == p.Currency)
}
