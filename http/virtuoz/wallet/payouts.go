package wallet

import (
	"cmp"
	"regexp"
	"strings"

	"coffer/fsm/identity/rbac"
	"coffer/fsm/money/asset"
	"coffer/fsm/payment"
	"coffer/fsm/settings"
	"coffer/fsm/wallet/funds"
	"coffer/http/api"
	"coffer/http/personal"
	"coffer/http/virtuoz/wire"
	"coffer/store"
)

type payoutRequest struct {
	wire.Money
	Name      string `json:"beneficiary_name" mod:"trim" validate:"required,max=140"`
	Account   string `json:"account" mod:"trim" validate:"required,max=34" doc:"An IBAN, which is checked, or a national number"`
	BankCode  string `json:"bank_code,omitempty" mod:"trim" validate:"max=11" doc:"A BIC, or a national code"`
	Country   string `json:"country" validate:"required,iso3166_1_alpha2"`
	Reference string `json:"reference,omitempty" mod:"trim" validate:"max=140" doc:"For the beneficiary to read"`
}

var (
	numberForm = regexp.MustCompile(`^([A-Za-z0-9][A-Za-z0-9 ./-]*)?$`)
	ibanStart  = regexp.MustCompile(`^[A-Z]{2}[0-9]{2}`)
	bicForm    = regexp.MustCompile(`^[A-Z0-9]{4}[A-Z]{2}[A-Z0-9]{2}([A-Z0-9]{3})?$`)
)

// Check refuses what no file for a bank can say: it would hold up the payouts of all others.
func (in *payoutRequest) Check() *api.Violation {
	currency, _ := asset.Find(in.Currency)
	switch compact := strings.ToUpper(strings.ReplaceAll(in.Account, " ", "")); {
	case currency.Crypto():
		return &api.Violation{Field: "currency", Reason: "must be a currency of banks", Code: wire.CurrencyUnsupported.Code}
	case !numberForm.MatchString(in.Account), ibanStart.MatchString(compact) && !settings.IsIBAN(compact):
		return &api.Violation{Field: "account", Reason: "must be an account number, or an IBAN whose check digits are right"}
	case !numberForm.MatchString(in.BankCode):
		return &api.Violation{Field: "bank_code", Reason: "must be letters and digits"}
	}
	return nil
}

func (in *payoutRequest) destination() payment.BankAccount {
	to := payment.BankAccount{Number: in.Account, Owner: in.Name, BankCode: in.BankCode, Country: in.Country, Note: in.Reference}
	if bicForm.MatchString(in.BankCode) {
		to.BIC, to.BankCode = in.BankCode, ""
	}
	return to
}

type payout struct {
	ID        store.ID        `json:"payout_id" doc:"Also its tx_id"`
	Amount    string          `json:"amount"`
	Currency  string          `json:"currency"`
	Name      *string         `json:"beneficiary_name"`
	Account   *string         `json:"account"`
	BankCode  *string         `json:"bank_code"`
	Country   *string         `json:"country"`
	Reference *string         `json:"reference"`
	Status    payment.Status  `json:"status" validate:"oneof=requested submitted settled failed returned"`
	Approvals *wire.Approvals `json:"approvals"`
	CreatedAt api.Time        `json:"created_at"`
	UpdatedAt api.Time        `json:"updated_at"`
}

func showPayout(t *funds.Transaction, to payment.BankAccount, staff bool) payout {
	return payout{
		ID: t.ID, Amount: wire.Format(t.Amount, t.Currency), Currency: t.Currency, Name: wire.Text(to.Owner), Account: wire.Text(to.Number),
		BankCode: wire.Text(cmp.Or(to.BIC, to.BankCode)), Country: wire.Text(to.Country), Reference: wire.Text(to.Note),
		Status: t.PayoutStatus(), Approvals: wire.ApprovalsOf(t.Approvals, staff), CreatedAt: api.Time(t.CreatedAt), UpdatedAt: api.Time(t.UpdatedAt),
	}
}

func (a *area) requestPayout(c *api.Call, in payoutRequest) (payout, error) {
	key, err := a.Personal.Of(c, store.ID(c.Actor().ID))
	if err != nil {
		return payout{}, err
	}
	to := in.destination()
	t, err := funds.RequestPayout.Submit(c, a.Proposer, funds.Payout{
		Amount: in.Minor(), Currency: in.Currency, Destination: personal.SealValue(key, to), Description: key.Seal(in.Reference),
	})
	return showPayout(&t, to, false), err
}

func (a *area) payouts(c *api.Call, in listRequest) (out wire.List[payout], err error) {
	err = c.Read(func(v *store.View) error {
		user, err := in.customer(v, c.Actor())
		if err != nil {
			return err
		}
		people, staff := a.Personal.In(v), rbac.IsStaff(v, c.Actor())
		out = wire.ListOf(funds.PayoutsOf(v, user, in.Cursor.Store()), in.Page, func(t funds.Transaction) payout {
			return showPayout(&t, personal.Value[payment.BankAccount](people, t.Destination), staff)
		})
		return nil
	})
	return out, err
}
