package wallet

import (
	"cmp"
	"regexp"

	"coffer/fsm/identity"
	"coffer/fsm/money"
	"coffer/fsm/payment"
	"coffer/fsm/product/virtuoz/asset"
	"coffer/fsm/product/virtuoz/funds"
	"coffer/fsm/product/virtuoz/rbac"
	"coffer/http/api"
	"coffer/http/api/personal"
	"coffer/http/service/bank/bankfile"
	"coffer/http/service/bank/payee"
	"coffer/http/virtuoz/wire"
	"coffer/store"
)

type payoutRequest struct {
	wire.Money
	Name      string         `json:"beneficiary_name" mod:"trim" validate:"required,max=140"`
	Account   string         `json:"account" mod:"trim" validate:"required,max=80" doc:"An IBAN, which is checked and may have spaces, or a national number of up to 34 characters"`
	BankCode  string         `json:"bank_code,omitempty" mod:"trim" validate:"max=40" doc:"A BIC, or a national code of up to 11 characters"`
	Country   string         `json:"country" validate:"required,iso3166_1_alpha2"`
	Reference string         `json:"reference,omitempty" mod:"trim" validate:"max=140" doc:"For the beneficiary to read; a QR-IBAN needs its QR reference here"`
	Address   *payee.Address `json:"beneficiary_address,omitempty" doc:"Banks need it for most payouts abroad"`
	Birth     string         `json:"beneficiary_birth_date,omitempty" mod:"trim" validate:"max=10" doc:"A date such as 1980-02-01, or a year. Only screening reads it, and no bank gets it"`

	AccountType string `json:"account_type,omitempty" validate:"omitempty,oneof=checking savings" doc:"For ACH. The default is checking"`
	HolderType  string `json:"holder_type,omitempty" validate:"omitempty,oneof=person business" doc:"For ACH. The default is person"`
	Speed       string `json:"speed,omitempty" validate:"omitempty,oneof=standard instant same_day" doc:"The default is standard. instant is for euros within SEPA, and same_day for dollars by ACH"`
}

var numberForm = regexp.MustCompile(`^([A-Za-z0-9][A-Za-z0-9 ./-]*)?$`)

// maxBankCode is the length of the longest BIC, and of the longest national code.
const maxBankCode = 11

// Check refuses what no file for a bank can say: it would hold up the payouts of all others.
func (in *payoutRequest) Check() *api.Violation {
	currency, _ := asset.Find(in.Currency)
	_, _, err := money.ReadAccount(in.Account)
	switch to := in.destination(); {
	case currency.Crypto():
		return &api.Violation{Field: "currency", Reason: "must be a fiat currency, not a cryptocurrency", Code: wire.CurrencyUnsupported.Code}
	case err != nil:
		return &api.Violation{Field: "account", Reason: err.Error()}
	case !numberForm.MatchString(to.Number), len(to.Number) > money.MaxAccount:
		return &api.Violation{Field: "account", Reason: "must be an IBAN, or an account number of at most 34 characters"}
	case !numberForm.MatchString(to.BankCode), len(to.BankCode) > maxBankCode:
		return &api.Violation{Field: "bank_code", Reason: "must be a BIC, or at most 11 letters and digits"}
	}
	return payee.CheckBirth("beneficiary_birth_date", in.Birth)
}

func (in *payoutRequest) destination() payment.BankAccount {
	to := payment.BankAccount{
		Number: in.Account, Owner: in.Name, BankCode: in.BankCode, Country: in.Country, Note: in.Reference, Address: in.Address.Stored(), Birth: in.Birth,
	}
	return payee.WithTypes(to.Electronic(), in.AccountType, in.HolderType)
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
	Speed     string          `json:"speed" validate:"oneof=standard instant same_day"`
	Status    payment.Status  `json:"status" validate:"oneof=requested submitted settled failed returned"`
	Approvals *wire.Approvals `json:"approvals"`
	CreatedAt api.Time        `json:"created_at"`
	UpdatedAt api.Time        `json:"updated_at"`
	payee.SnakeBankState
}

func showPayout(t *funds.Transaction, to payment.BankAccount, bank payee.BankState, staff bool) payout {
	return payout{
		ID: t.ID, Amount: wire.Format(t.Amount, t.Currency), Currency: t.Currency, Name: wire.Text(to.Owner), Account: wire.Text(to.Number),
		BankCode: wire.Text(cmp.Or(to.BIC, to.BankCode)), Country: wire.Text(to.Country), Reference: wire.Text(to.Note),
		Status: t.PayoutStatus(), Approvals: wire.ApprovalsOf(t.Approvals, staff), CreatedAt: api.Time(t.CreatedAt), UpdatedAt: api.Time(t.UpdatedAt),
		Speed: payee.ShowSpeed(t.Speed), SnakeBankState: bank.Snake(),
	}
}

func (a *area) requestPayout(c *api.Call, in payoutRequest) (payout, error) {
	key, err := a.Personal.Of(c, store.ID(c.Actor().ID))
	if err != nil {
		return payout{}, err
	}
	to := in.destination()
	order := bankfile.Payout{Amount: in.Minor(), Currency: in.Currency, Method: payment.ToAccount, To: to, Speed: payee.ReadSpeed(in.Speed)}
	err = c.Read(func(v *store.View) error {
		if c.IsRemembered(v) {
			return nil
		}
		return payee.CheckOrder(v, a.Personal, identity.VirtuOZ, &order, "bank_code")
	})
	if err != nil {
		return payout{}, err
	}
	t, err := funds.RequestPayout.Submit(c, a.Proposer, funds.Payout{
		Amount: in.Minor(), Currency: in.Currency, Destination: personal.SealValue(key, to), Description: key.Seal(in.Reference), Speed: order.Speed,
	})
	return showPayout(&t, to, payee.ShowBankState(payment.BankState{}, key.Text), false), err
}

func (a *area) payouts(c *api.Call, in listRequest) (out wire.List[payout], err error) {
	err = c.Read(func(v *store.View) error {
		user, err := in.customer(v, c.Actor())
		if err != nil {
			return err
		}
		people, staff := a.Personal.In(v), rbac.IsStaff(v, c.Actor())
		out = wire.ListOf(funds.PayoutsOf(v, user, in.Cursor.Store()), in.Page, func(t funds.Transaction) payout {
			p, _ := payment.Get(v, identity.VirtuOZ, t.ID)
			return showPayout(&t, personal.Value[payment.BankAccount](people, t.Destination), payee.ShowBankState(p.BankState(), people.Text), staff)
		})
		return nil
	})
	return out, err
}
