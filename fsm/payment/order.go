package payment

import (
	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/money"
	"coffer/fsm/payment/settlement"
	"coffer/fsm/wallet"
	"coffer/store"
)

// ToAccount is the method of payouts whose destination is a BankAccount.
const ToAccount = "bank_account"

// BankAccount is whom a bank is to pay. State holds it as encrypted JSON.
type BankAccount struct {
	Number         string `json:"number"`
	Savings        bool   `json:"savings,omitzero"`   // else it is a checking account
	BankCode       string `json:"bankCode,omitempty"` // in the country's clearing system
	BankName       string `json:"bankName,omitempty"`
	Owner          string `json:"owner"`
	DocumentType   string `json:"documentType,omitempty"` // of the owner, such as "CC"
	DocumentNumber string `json:"documentNumber,omitempty"`
	BIC            string `json:"bic,omitempty"`
	Purpose        string `json:"purpose,omitempty"`
	Country        string `json:"country,omitempty"`
	Note           string `json:"note,omitempty"` // for the owner to read
	// Address is that of the owner. It is given from version 3 on.
	Address money.Address `json:"address,omitzero"`
	// Birth is that of the owner, as a date or a year. It is given from version 4 on. It serves screening, and no file for a bank has it.
	Birth string `json:"birth,omitempty"`
	// Business says that the owner is no person, which decides the class of an ACH entry. It is given from version 5 on.
	Business bool `json:"business,omitzero"`
	// Payer is given from version 6 on, and only for a ledger's payout. It is kept here so that it is encrypted, screened
	// and compared together with the payee.
	Payer Payer `json:"payer,omitzero"`
}

// Payer is the party on whose behalf the holder of the bank account pays. It is zero if the holder pays for itself.
type Payer struct {
	Name     string `json:"name"`
	Birth    string `json:"birth,omitempty"` // Birth and Business are as in BankAccount
	Business bool   `json:"business,omitzero"`
}

// Electronic returns the account with its IBAN and BIC as banks read them. A bank code that is a
// BIC becomes the BIC. What cannot be read stays as it is.
func (a BankAccount) Electronic() BankAccount {
	a.Number, _, _ = money.ReadAccount(a.Number)
	if _, isBIC := money.ReadBIC(a.BankCode); isBIC && a.BIC == "" {
		a.BIC, a.BankCode = a.BankCode, ""
	}
	a.BIC, _ = money.ReadBIC(a.BIC)
	return a
}

// Order is the input of OrderPayout. Outgoing explains its members.
type Order struct {
	Payout    Payout `cbor:"1,keyasint"`
	Reference string `cbor:"2,keyasint"`
	Facts     string `cbor:"3,keyasint"`
	Fails     string `cbor:"4,keyasint,omitempty"`
}

var (
	byOrder = store.AddUnique(payments, "order", func(p *Payment) (store.Pair[store.Text, store.Text], bool) {
		return store.PairOf(store.Text(p.Tenant), store.Text(p.Out.Reference)), p.Out.Reference != ""
	})
	byOrderID = store.AddUnique(payments, "order_id", func(p *Payment) (store.Pair[store.Text, store.Text], bool) {
		return store.PairOf(store.Text(p.Tenant), store.Text(p.ID)), p.Out.Reference != ""
	})
)

// Ordered returns a payout of a partner, by its own id or ours. Those of others are never read.
func Ordered(r store.Reader, tenant, id string) (Payment, bool) {
	key := store.PairOf(store.Text(tenant), store.Text(id))
	if p, ok := byOrder.Get(r, key); ok {
		return p, true
	}
	return byOrderID.Get(r, key)
}

// OrderPayout is RequestPayout for a partner's user: it needs money that is covered, but no approval unless
// staff may have seen the key. A reference that comes again answers the first payout, or refuses other facts.
var OrderPayout = fsm.Command[Order, Payment]{
	Name: "payment.order_payout/1",
	Rejects: fsm.Rejections{identity.ErrInvalidKey, wallet.ErrNoRail, wallet.ErrNotFound, wallet.ErrRefConflict,
		ledger.ErrInsufficient, ledger.ErrCurrency, ledger.ErrTooLarge, settlement.ErrUncovered, wallet.ErrInactive, fsm.ErrApproverRequired},
	Words: fsm.Words{Title: "Payout request"},
}

func orderPayout(ctx *fsm.Context, c Order) (Payment, error) {
	if ctx.Actor.Key == "" {
		return Payment{}, identity.ErrInvalidKey
	}
	if first, used := Ordered(ctx, ctx.Actor.Tenant, c.Reference); used {
		if first.Owner != store.ID(ctx.Actor.ID) || !c.repeats(&first) {
			return Payment{}, wallet.ErrRefConflict
		}
		return first, nil
	}
	p := Payment{
		ID: ctx.NewID("pay"), Platform: identity.PlatformOf(ctx, ctx.Actor.Tenant), Status: Approved, ApprovedAt: ctx.Now,
		Out: Outgoing{Reference: c.Reference, Facts: c.Facts, Fails: c.Fails},
	}
	done, err := p.hold(ctx, c.Payout)
	p = done.Payment
	if err == nil && (p.uncovered(ctx) || p.ownerWaits(ctx)) { // Screening lets it wait, and tells nobody.
		return Payment{}, settlement.ErrUncovered
	}
	if err != nil {
		return p, err
	}
	return p, p.ApproveOrder(ctx, c.Reference, c.Facts)
}

// ApproveOrder asks for an approver if a key that staff may have seen has just ordered the payout. The facts identify the order
// and its payee, whose encrypted form differs in each attempt.
func (p *Payment) ApproveOrder(ctx *fsm.Context, facts ...any) error {
	if !identity.ActsWithSeenKey(ctx) {
		return nil
	}
	shown := fsm.Object{Kind: fsm.PayoutKind, ID: fsm.NewObjectID, Amount: int64(p.Amount), Currency: p.Currency, Fields: []fsm.Field{
		{Name: "amount", Value: money.Text(p.Amount, p.Currency)},
		{Name: "account", Value: string(p.Wallet), Format: fsm.AsAccount},
		{Name: "payee", Value: p.encodePayee(), Format: fsm.AsPayee},
	}}
	return identity.RequireUseApproval(ctx, identity.UseOf("order a payout", shown, append(facts, p.Wallet, p.Amount)...))
}

func (c *Order) repeats(first *Payment) bool {
	t := &c.Payout.Transfer
	return c.Facts == first.Out.Facts && t.Amount == first.Amount && t.Currency == first.Currency && (t.From == "" || t.From == first.Wallet)
}
