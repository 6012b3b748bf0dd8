package donation

import (
	"cmp"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/identity/kyc"
	"coffer/fsm/ledger"
	"coffer/fsm/wallet"
	"coffer/store"
)

// Disbursement is the input of DisburseCampaign.
type Disbursement struct {
	ID       store.ID       `cbor:"1,keyasint"`
	Amount   ledger.Amount  `cbor:"2,keyasint"`
	Currency string         `cbor:"3,keyasint,omitempty"` // as the caller named it; empty for the campaign's
	Memo     string         `cbor:"4,keyasint,omitempty"` // encrypted
	Booking  wallet.Booking `cbor:"5,keyasint"`
}

// Disbursed is a payment out of a treasury.
type Disbursed struct {
	Moved wallet.Moved  `cbor:"1,keyasint"`
	Left  ledger.Amount `cbor:"2,keyasint"` // in the treasury
}

// DisburseCampaign pays money of a campaign to its organizer's primary wallet.
var DisburseCampaign = fsm.Command[Disbursement, Disbursed]{
	Name: "donation.disburse/1",
	Rejects: fsm.Rejections{identity.ErrForbidden, identity.ErrSecondPerson, ErrNoCampaign, ErrTreasury, wallet.ErrRecipientNoWallet,
		wallet.ErrInactive, ledger.ErrCurrency},
	Words: fsm.Words{
		RequestTitle: "Payment out of a campaign",
		Act:          "pay {sum:Amount} out of campaign {campaign:ID}",
		Button:       "Pay {sum}",
		Warning:      "The money moves at once.",
		Group:        "money",
	},
}

func disburse(ctx *fsm.Context, c Disbursement) (Disbursed, error) {
	if !identity.Holds(ctx, ctx.Actor, identity.QGoodAdmin) {
		return Disbursed{}, identity.ErrForbidden
	}
	from, ok := Find(ctx, ctx.Actor, c.ID)
	if !ok {
		return Disbursed{}, ErrNoCampaign
	}
	if err := kyc.Unconcerned(ctx, from.Organizer); err != nil {
		return Disbursed{}, err
	}
	if err := cmp.Or(from.takes(c.Currency), from.holds(c.Amount)); err != nil {
		return Disbursed{}, err
	}
	to, ok := wallet.Primary(ctx, from.Organizer, from.Currency)
	if !ok {
		return Disbursed{}, wallet.ErrRecipientNoWallet
	}
	done, err := wallet.Move(ctx, &wallet.Operation{
		Kind: "settlement", Action: "campaign_disbursed", Event: DisbursedEvent,
		Payer:  wallet.Side{System: ledger.Treasury, Rail: string(from.ID)},
		Payee:  wallet.Side{Missing: wallet.ErrRecipientNoWallet, Inactive: wallet.ErrInactive, Notice: "payment_received"},
		Public: []ledger.Member{ledger.Text(campaignID, string(from.ID))},
	}, &wallet.Transfer{To: to.ID, Amount: c.Amount, Memo: c.Memo, Booking: c.Booking})
	if err != nil {
		return Disbursed{}, err
	}
	from.PaidOut += c.Amount
	campaigns.Put(ctx, from)
	return Disbursed{Moved: done, Left: from.Left()}, nil
}
