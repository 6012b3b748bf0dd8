package unclaimed

import (
	"cmp"
	"slices"
	"strconv"

	"coffer/fsm"
	"coffer/fsm/approval"
	"coffer/fsm/identity"
	"coffer/fsm/identity/kyc"
	"coffer/fsm/ledger"
	"coffer/fsm/payment"
	"coffer/fsm/product/aevion/donation"
	"coffer/fsm/product/qash/exchange"
	"coffer/fsm/product/vaultspay/transfer"
	"coffer/fsm/product/virtuoz/funds"
	"coffer/fsm/wallet"
	"coffer/store"
)

// Since is the version that has these commands.
const Since = 5

// Module is the domain for the list of all domains.
func Module() fsm.Module {
	return fsm.Module{Name: "unclaimed", Commands: []fsm.Handler{fsm.Handle(Pay, pay), fsm.Handle(GiveBack, giveBack)}}
}

// ErrAmount answers an Order of nothing, or of more than is free.
var ErrAmount = fsm.Reject(fsm.Conflict, "unclaimed_amount_not_free")

var rejections = fsm.Rejections{identity.ErrForbidden, identity.ErrSecondPerson, payment.ErrNotUnclaimed, payment.ErrUnclaimedHeld}

// Order is the input of Pay. Its texts are encrypted under the appliance's key, because the owner's may be gone.
type Order struct {
	Account store.ID      `cbor:"1,keyasint"`
	Amount  ledger.Amount `cbor:"2,keyasint"` // in the currency of the account
	Payee   string        `cbor:"3,keyasint"` // the JSON of a payment.BankAccount
	Name    string        `cbor:"4,keyasint"` // the payee's, as Payee has it
	Number  string        `cbor:"5,keyasint"` // of the payee's account, likewise
	Note    string        `cbor:"6,keyasint"` // says why the payee is entitled to it
	// Debit is the waiting line of a payout that a restore has lost. It settles the new payout at once, so nothing is sent.
	Debit store.ID `cbor:"7,keyasint,omitempty"`
}

// Pay makes an approved payout of unclaimed money, without a fee or a limit. It is screened and exported like any other, and
// if it fails, the money is unclaimed again. Callers ask for it with Order.Act, which brings in the second person.
var Pay = fsm.Command[Order, payment.Payment]{
	Name: "unclaimed.pay/1", Since: Since, Rejects: rejections.And(ErrAmount, ErrNoDebit, wallet.ErrNoRail, exchange.ErrTooSmall, ledger.ErrTooLarge),
	Words: fsm.Words{
		RequestTitle: "Payout of unclaimed money",
		Act:          "pay out unclaimed money of {party:Account}",
		Button:       "Pay out {sum}",
		Done:         "Approved the payout of {sum}",
		Warning:      "The owner of the money has not requested this payout. The payout is sent to the bank with the next payout file.",
		Group:        "money",
		Variant:      fsm.VariantOf(func(o Order) string { return strconv.FormatBool(o.Debit != "") }),
		Variants: map[string]fsm.Words{
			"true": {
				RequestTitle: "Lost payout of unclaimed money",
				Act:          "book a debit as the payout of unclaimed money of {party:Account}",
				Button:       "Book {sum} as paid",
				Done:         "Booked {sum} as paid",
				Warning:      "No money is sent. Approve only if the bank’s statement shows that this debit was the payout of this unclaimed money.",
			},
		},
	},
}

// Act is the input of approval.AskFor. In production it takes two people, whatever the settings say.
// They are the staff of the account's platform, so who asks cannot choose who approves.
// Its only error is payment.ErrNotUnclaimed, for an unknown account.
func (o Order) Act(r store.Reader) (approval.Act, error) {
	a, found := ledger.Get(r, o.Account)
	if !found {
		return approval.Act{}, payment.ErrNotUnclaimed
	}
	platform := identity.PlatformOf(r, a.Tenant)
	act := approval.ActOf(KindOf(platform), Pay, o)
	_, act.Roles = Deciders(platform, ToBank)
	act.Strict = true
	return act, nil
}

// KindOf is the kind of the requests about a platform's unclaimed money.
func KindOf(platform string) string { return "unclaimed_" + platform }

// AccountIn returns the account whose unclaimed money an act is about. It is empty for any other act.
func AccountIn(act approval.Act) store.ID {
	return cmp.Or(approval.InputOf(act, Pay).Account, approval.InputOf(act, GiveBack).Account)
}

// Deciders returns who lets money of a platform take an exit: the users of home who have one of the roles.
func Deciders(platform string, exit Exit) (home string, roles []string) {
	if exit == ToDonors || exit == ToSponsor {
		return identity.AEVION, []string{identity.QGoodAdmin}
	}
	if exit == ToParties {
		return identity.VirtuOZ, resolvers()
	}
	return payment.Clearers(platform)
}

// claim returns money that can take one of some exits now, to staff who decide on it and whom it does not concern.
// It lets one hold pass, which may be none.
func claim(ctx *fsm.Context, id store.ID, passes Hold, exits ...Exit) (Money, error) {
	m, isUnclaimed := Of(ctx, id)
	if !isUnclaimed || !slices.Contains(exits, m.Exit) {
		return m, payment.ErrNotUnclaimed
	}
	home, roles := Deciders(m.Platform, m.Exit)
	if ctx.Actor.Tenant != home || !identity.Holds(ctx, ctx.Actor, roles...) {
		return m, identity.ErrForbidden
	}
	if m.Owner != "" && (identity.AmongPeople(ctx, m.Owner, store.ID(ctx.Actor.ID), ctx.Approver) || kyc.Unconcerned(ctx, m.Owner) != nil) {
		return m, identity.ErrSecondPerson
	}
	if hold := m.Hold(ctx, ctx.Now); hold != "" && hold != passes {
		return m, hold.Err()
	}
	ctx.NoteObject(m.show())
	return m, nil
}

func pay(ctx *fsm.Context, o Order) (payment.Payment, error) {
	var passes Hold
	if o.Debit != "" {
		passes = payment.LostDebit
	}
	m, err := claim(ctx, o.Account, passes, ToBank, AsDollars)
	if err != nil {
		return payment.Payment{}, err
	}
	if o.Amount < 1 || o.Amount > min(m.Free, ledger.MaxAmount) {
		return payment.Payment{}, ErrAmount
	}
	p, err := o.makePayout(ctx, &m)
	if err == nil && o.Debit != "" {
		err = o.bookDebit(ctx, m.Platform, &p)
	}
	return p, err
}

func (o *Order) makePayout(ctx *fsm.Context, m *Money) (payment.Payment, error) {
	rail, err := payment.RailOf(ctx, m.Tenant)
	if err != nil {
		return payment.Payment{}, err
	}
	c := payment.Claim{Wallet: m.Account, Destination: o.Number, Payee: o.Name, Details: o.Payee}
	switch m.Platform {
	case identity.VaultsPay:
		return transfer.SendUnclaimed(ctx, &c, rail, o.Amount)
	case identity.VirtuOZ:
		return funds.PayUnclaimed(ctx, &c, o.Amount)
	case identity.Qash:
		return payAtQash(ctx, m, o, rail)
	}
	c.Method = "bank_transfer"
	c.Booking = wallet.Booking{Module: "qpaynet"}
	return c.PayApproved(ctx, rail, o.Amount)
}

func payAtQash(ctx *fsm.Context, m *Money, o *Order, rail string) (payment.Payment, error) {
	booking := wallet.Booking{Module: identity.Qash, Exempt: true, Numbered: true}
	c := payment.Claim{Wallet: m.Account, Method: payment.ToAccount, Destination: o.Payee, Booking: booking}
	if m.Exit == ToBank {
		return c.PayApproved(ctx, rail, o.Amount)
	}
	w, _ := wallet.Get(ctx, m.Tenant, m.Account)
	changed, err := exchange.ToDollars(ctx, &w, o.Amount, booking)
	if err != nil {
		return payment.Payment{}, err
	}
	c.Wallet = changed.To
	return c.PayApproved(ctx, rail, changed.Quote.Bought)
}

// MaxDonations is how many donations of a campaign one GiveBack returns.
const MaxDonations = donation.MaxReturned

// Return is the input of GiveBack.
type Return struct {
	Account store.ID `cbor:"1,keyasint"`
	Note    string   `cbor:"2,keyasint"` // encrypted under the appliance's key
}

// GiveBack returns the rest of a campaign to its donors, or that of a pool to its sponsor. Callers ask for it with Return.Act.
var GiveBack = fsm.Command[Return, fsm.Nothing]{
	Name: "unclaimed.give_back/1", Since: Since, Rejects: rejections,
	Words: fsm.Words{
		RequestTitle: "Return of donations",
		Act:          "return what is left in {party:Account} to those who have given it",
		Button:       "Return {sum}",
		Warning:      "The donations are refunded at once. If they belong to a campaign, the campaign is closed. Money that a matching pool has added goes back to that pool.",
		Group:        "money",
	},
}

// Act is the input of approval.AskFor. In production it takes two people, whatever the settings say.
func (c Return) Act() approval.Act {
	act := approval.ActOf(KindOf(identity.AEVION), GiveBack, c)
	_, act.Roles = Deciders(identity.AEVION, ToDonors)
	act.Strict = true
	return act
}

func giveBack(ctx *fsm.Context, c Return) (fsm.Nothing, error) {
	m, err := claim(ctx, c.Account, "", ToDonors, ToSponsor)
	if err != nil {
		return fsm.Nothing{}, err
	}
	if m.Exit == ToSponsor {
		pool, _ := donation.PoolOf(ctx, m.Account)
		return fsm.Nothing{}, pool.ReturnRest(ctx)
	}
	campaign, _ := donation.CampaignOf(ctx, m.Account)
	return fsm.Nothing{}, campaign.ReturnRest(ctx)
}
