package staff

import (
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/wallet"
	"coffer/http/api"
	"coffer/http/console"
	"coffer/ledgerchain"
	"coffer/store"
)

// What a test payment sends, and what is deposited when that runs out, in tiyin.
const testAmount, testDeposit = 1_200_00, 10_000_00

// TestPayment moves money between two wallets of the reader by the calls that any client
// makes. It is for development, where a deposit needs no bank.
var TestPayment = console.Page{Path: "/test-payment", Roles: []string{identity.MoneyAdmin}, Do: payForTest}

// OfferTestPayment is the button of TestPayment.
func OfferTestPayment(v *console.Visit) []console.Ask {
	if !v.Holds(TestPayment.Roles...) {
		return nil
	}
	return []console.Ask{{Button: "Make a test payment", To: console.Prefix + TestPayment.Path}}
}

func payForTest(v *console.Visit) (api.Responder, error) {
	index, err := sendTestPayment(v)
	if err != nil {
		return v.Refused("The request for a test payment ended with an error", err), nil
	}
	return v.Done(console.Path("ledger", index+1), "<b>Made a test payment.</b> You can copy its API request below."), nil
}

// sendTestPayment returns the index of its chain entry.
func sendTestPayment(v *console.Visit) (uint64, error) {
	from, balance, err := testWallet(v, "Spending")
	if err != nil {
		return 0, err
	}
	to, _, err := testWallet(v, "Savings")
	if err != nil {
		return 0, err
	}
	if balance < 2*testAmount {
		if err := v.Send(console.Post("/api/qpaynet/deposit", map[string]any{"walletId": from, "amountKzt": testDeposit}), nil); err != nil {
			return 0, err
		}
	}
	var sent struct{ LedgerEntryID string }
	transfer := map[string]any{"fromWalletId": from, "toWalletId": to, "amountKzt": testAmount, "memo": "Test payment"}
	if err := v.Send(console.Post("/api/qpaynet/transfer", transfer), &sent); err != nil {
		return 0, err
	}
	index, _, err := ledgerchain.ParseEntryID(sent.LedgerEntryID)
	return index, err
}

// testWallet finds the reader's wallet of a name, or opens it.
func testWallet(v *console.Visit, name string) (id store.ID, balance ledger.Amount, err error) {
	err = v.Read(func() error {
		own, _ := store.Collect(wallet.ByOwner(v.View, store.ID(v.Actor().ID), nil), console.PageRows)
		for _, w := range own {
			if w.Status == wallet.Active && w.Currency == "KZT" && v.People.Text(w.Name) == name {
				id, balance = w.ID, wallet.Balance(v.View, w.ID)
			}
		}
		return nil
	})
	if err != nil || id != "" {
		return id, balance, err
	}
	var opened struct{ ID store.ID }
	request := console.Post("/api/qpaynet/wallets", map[string]any{"name": name})
	request.Step = name
	err = v.Send(request, &opened)
	return opened.ID, 0, err
}
