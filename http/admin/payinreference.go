package admin

import (
	"fmt"

	"coffer/fsm/ledger"
	"coffer/fsm/payment"
	"coffer/http/api"
	"coffer/http/service/bank/statement"
	"coffer/store"
)

// PayInReference is a pay-in reference that a restore has lost, with the account that it belongs to. An operator enters it
// again.
type PayInReference struct {
	Tenant    string `json:"tenant" validate:"required,max=100"`
	Account   string `json:"account" validate:"required,max=200" doc:"The name of a ledger's account, or the id of a wallet of AEVION or of a customer of VirtuOZ"`
	Reference string `json:"reference" validate:"required,max=40"`
}

var referenceCodes = api.Codes{
	payment.ErrNoPayee.Code:          {Message: "There is no such account. Give the name of an account in a ledger that has a bank account, the id of an AEVION wallet, or the id of a VirtuOZ customer."},
	payment.ErrReferenceRefused.Code: {Message: "The deposit reference cannot be added to this account:"},
}

func (a *area) enterReference(c *api.Call, in PayInReference) (PayInReference, error) {
	in.Reference = statement.Compact(in.Reference)
	lost := payment.WalletReference{Tenant: in.Tenant, Wallet: store.ID(in.Account), Reference: in.Reference}
	err := c.Read(func(v *store.View) error {
		if id, isNamed := ledger.OwnID(v, in.Tenant, in.Account); isNamed {
			lost.Wallet = id
		}
		return nil
	})
	if err == nil {
		_, err = payment.EnterReference.Submit(c, a.Proposer, lost)
	}
	return in, err
}

func describeReference(v *store.View, s payment.WalletReference) string {
	account := string(s.Wallet)
	if ledger.IsOwn(s.Wallet) {
		account = ledger.NameOf(v, s.Wallet)
	}
	return fmt.Sprintf("credit all incoming bank transfers with the deposit reference %s to %s of %s", s.Reference, account, s.Tenant)
}
