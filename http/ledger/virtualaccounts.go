package ledger

import (
	"net/http"
	"regexp"
	"strings"

	"coffer/fsm"
	"coffer/fsm/ledger/book"
	"coffer/fsm/money"
	"coffer/fsm/payment"
	"coffer/http/api"
	"coffer/http/service/bank/statement"
	"coffer/store"
)

const virtualAccountDescription = "Your bank issues the number, and Coffer only records it. A credit to the number is then booked to the account without " +
	"a deposit reference. If the credit also has the deposit reference of another account, it stays unmatched.\n\n" +
	"A number belongs to one account of the ledger, and cannot be the number of one of the ledger's bank accounts. An account has at most one " +
	"number at each bank account, so its old number keeps working while you change your bank. A new number replaces the one that the account " +
	"had at the same bank account."

func (a *area) virtualAccountRoutes() []api.Route {
	const path = "/accounts/{name}/virtual-account"
	return []api.Route{
		api.Put(path, a.setVirtualAccount, api.Spec{
			Summary: "Give an account a virtual account number", Operation: "setVirtualAccount", Description: virtualAccountDescription,
			Scope: book.BookLines, Rejections: book.SetVirtualAccount.Rejects,
		}),
		api.Get(path, a.virtualAccount, api.Spec{
			Summary: "Show the virtual account number of an account", Operation: "getVirtualAccount",
			Rejections: fsm.Rejections{book.ErrNoBank, book.ErrUnknownBank, book.ErrNoAccount, book.ErrNoVirtual},
		}),
		api.Delete(path, a.removeVirtualAccount, api.Spec{
			Summary: "Take a virtual account number from its account", Operation: "removeVirtualAccount",
			Description: "Later credits to the number stay unmatched, unless they have a deposit reference. Another account can then get the number.",
			Scope:       book.BookLines, Status: http.StatusNoContent, Rejections: book.RemoveVirtualAccount.Rejects,
		}),
	}
}

type virtualAccountView struct {
	Account     string `json:"account"`
	Number      string `json:"number" doc:"In capital letters and digits only"`
	BankAccount string `json:"bankAccount" doc:"On which money that is sent to the number arrives"`
}

func showVirtualAccount(account string, virtual book.VirtualAccount) virtualAccountView {
	return virtualAccountView{Account: account, Number: virtual.Number, BankAccount: payment.BankAccountOf(virtual.Tenant)}
}

// shortestIBAN is the length below which a number is a national one even if it begins like an IBAN, as VA7700123 does.
const shortestIBAN = 15

var nationalNumber = regexp.MustCompile(`^[A-Z0-9]{4,34}$`)

// readVirtualNumber rewrites a virtual account number from the form in which people type it to the one in which statements
// have it. The argument member is the request field that holds the number.
func readVirtualNumber(member string, number *string) *api.Violation {
	read, _, errIBAN := money.ReadAccount(*number)
	*number = statement.Compact(strings.ReplaceAll(read, "-", ""))
	switch {
	case errIBAN != nil && len(*number) >= shortestIBAN:
		return &api.Violation{Field: member, Reason: errIBAN.Error()}
	case !nationalNumber.MatchString(*number):
		return &api.Violation{Field: member, Reason: "must be an IBAN, or 4 to 34 letters and digits, which spaces or hyphens may separate"}
	}
	return nil
}

type newVirtualAccount struct {
	named
	Number      string `json:"number" validate:"required,max=100" doc:"An IBAN with correct check digits, or a national number of 4 to 34 letters and digits. A number of 15 or more that begins like an IBAN must be one. Spaces, hyphens and case do not matter"`
	BankAccount string `json:"bankAccount,omitempty" validate:"max=200" doc:"The bank account for which the bank has issued the number. Without it, the one that the account's bank-reference names"`
}

// Check reads the number.
func (r *newVirtualAccount) Check() *api.Violation { return readVirtualNumber("number", &r.Number) }

func (a *area) setVirtualAccount(c *api.Call, in newVirtualAccount) (virtualAccountView, error) {
	virtual, err := book.SetVirtualAccount.Submit(c, a.Proposer, book.Numbering{Name: in.Name, Number: in.Number, BankAccount: in.BankAccount})
	return showVirtualAccount(in.Name, virtual), err
}

type virtualAccountRequest struct {
	named
	BankAccount string `query:"bankAccount" validate:"max=200" doc:"The bank account at which the account has the number. Without it, the one that the account's bank-reference names"`
}

func (a *area) virtualAccount(c *api.Call, in virtualAccountRequest) (out virtualAccountView, err error) {
	err = readBound(c, func(v *store.View, l book.Ledger) error {
		account, err := find(v, l, "name", in.Name)
		if err != nil {
			return err
		}
		virtual, err := book.FindVirtualAccount(v, &account, in.BankAccount)
		out = showVirtualAccount(in.Name, virtual)
		return err
	})
	return out, err
}

func (a *area) removeVirtualAccount(c *api.Call, in virtualAccountRequest) (api.Empty, error) {
	_, err := book.RemoveVirtualAccount.Submit(c, a.Proposer, book.Numbering{Name: in.Name, BankAccount: in.BankAccount})
	return api.Empty{}, err
}
