package transfers

import (
	"cmp"
	"strings"

	"coffer/fsm"
	"coffer/fsm/money"
	"coffer/fsm/payment"
	"coffer/fsm/product/vaultspay/account"
	"coffer/fsm/settings"
	"coffer/http/api"
	"coffer/http/vaultspay/wire"
	"coffer/store"
)

var errIBAN = fsm.Reject(fsm.Invalid, "iban_not_valid")

// sandboxTitles are what the banks of the sandbox that have a look-up say of any account.
var sandboxTitles = map[string]string{"030": "Test Holder", "096": "Test Company"}

// returningBank sends back all that the sandbox pays to it.
const returningBank = "999"

type ibanRequest struct {
	IBAN  string `json:"iban" validate:"required,max=120"`
	Owner string `json:"accountTitle,omitempty" mod:"trim" validate:"max=120" doc:"Needed where it cannot be looked up"`
}

type payeeDetails struct {
	BankCode string  `json:"bankCode"`
	Owner    string  `json:"accountTitle"`
	IBAN     string  `json:"iban"`
	BIC      *string `json:"swiftCode" doc:"Null for a bank that is not in the directory"`
	BankName *string `json:"bankName" doc:"Likewise"`
}

func detailsOf(p payment.BankAccount) payeeDetails {
	return payeeDetails{p.BankCode, p.Owner, p.Number, wire.OrNull(p.BIC), wire.OrNull(p.BankName)}
}

type ibanResponse struct {
	Valid     bool         `json:"valid"`
	Reference string       `json:"uniqueReference"`
	Details   payeeDetails `json:"details"`
	NameMatch nameMatch    `json:"nameMatch" validate:"oneof=MATCH CLOSE_MATCH NO_MATCH NOT_CHECKED" doc:"How accountTitle fits the holder of one of our accounts. Other banks' are NOT_CHECKED, and valid only says that the number is"`
}

func (a *area) validateIBAN(c *api.Call, in ibanRequest) (out ibanResponse, err error) {
	err = c.Read(func(v *store.View) error {
		payee, err := a.lookUp(v, in)
		if err != nil {
			return err
		}
		out = ibanResponse{Valid: true, Reference: payee.Number, Details: detailsOf(payee), NameMatch: notChecked}
		ours, found := account.ByIBAN(v, payee.Number)
		if found {
			out.NameMatch = matchNames(in.Owner, a.Personal.In(v).Text(ours.Title(v)))
		}
		return nil
	})
	return out, err
}

// lookUp says what is known of an IBAN. One with our bank code must be that of an account.
func (a *area) lookUp(v *store.View, in ibanRequest) (payment.BankAccount, error) {
	number, ok := money.ParseIBAN(in.IBAN)
	if !ok {
		return payment.BankAccount{}, errIBAN
	}
	code, title := localBank(number), ""
	switch ours, found := account.ByIBAN(v, string(number)); {
	case found:
		title = a.Personal.In(v).Text(ours.Title(v))
	case code != "" && code == settings.IBANBankCode.Of(v):
		return payment.BankAccount{}, errIBAN
	case settings.Sandbox.Of(v):
		title = sandboxTitles[code]
	}
	if title = cmp.Or(mask(title), in.Owner); title == "" {
		return payment.BankAccount{}, api.Invalid("accountTitle", "is required, because the account holder's name cannot be looked up")
	}
	bank := settings.Banks.Of(v)[code]
	return payment.BankAccount{Number: string(number), Owner: title, BankCode: number.Bank(), BankName: bank.Name, BIC: bank.BIC}, nil
}

// localBank is the code of a bank where our own IBANs are. Elsewhere the same digits mean
// another bank.
func localBank(number money.IBAN) string {
	if number.Country() != "AE" {
		return ""
	}
	return number.Bank()
}

func mask(title string) string {
	letters := []rune(title)
	shown := min(4, len(letters))
	return string(letters[:shown]) + strings.Repeat("*", len(letters)-shown)
}
