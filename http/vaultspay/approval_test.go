package vaultspay_test

import (
	"testing"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/product/vaultspay/account"
	"coffer/fsm/product/vaultspay/client"
	"coffer/fsm/product/vaultspay/transfer"
	"coffer/http/service/page/pagetest"
)

// submit sends a command of a credential past the API, whose encryption in production is no concern of this test.
func submit[In, Out any](b *pagetest.Bank, who fsm.Actor, c fsm.Command[In, Out], in In, want *fsm.Rejection) Out {
	b.T.Helper()
	out, err := c.Submit(fsm.NewCaller(b.T.Context(), fsm.Origin{Actor: who}), b.Node, in)
	if want == nil && err != nil || want != nil && !want.Is(err) {
		b.T.Fatalf("%s: got %v, want %v", c.Name, err, want)
	}
	return out
}

func TestStaffApproveInTheConsoleWhatACredentialAsksFor(t *testing.T) {
	b := pagetest.OpenProduction(t, "VAULTSPAY_BANK_ACCOUNT", "Example LLC;AE070331234567890123456;EXMPAEAD")
	_, dataKey, err := b.Node.Personal().Draw(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	app := client.NewApp{Name: "Operator", Credential: identity.NewKey{Name: "Settings", Hash: "first"}, DataKey: dataKey}
	founded := submit(b, fsm.Actor{Kind: fsm.Node, ID: "test"}, client.FoundApp, app, nil)
	first := founded.Credential.Key.Actor()
	sara := b.Hires("sara", identity.CardStaff)
	staff, stranger := b.Enters(sara), b.Enters(b.Hires("quim", identity.QashOperator))

	backEnd := identity.NewKey{Name: pagetest.Hostile, Scopes: []string{"issuing", "transfer"}, Hash: "second"}
	submit(b, first, client.CreateCredential, backEnd, fsm.ErrApproverRequired)
	stranger.Get("/console/waiting").Lacks("New API key")
	staff.Get("/console/waiting").Reads("New API key", "The credential “Settings” of Operator asked", "issuing, transfer", pagetest.Hostile).Presses("Allow the key")
	submit(b, first, client.CreateCredential, backEnd, nil)

	own := submit(b, first, account.OpenAccount, account.Open{Holder: founded.App.User, Currency: "AED"}, nil).Account
	credit := transfer.Report{Type: transfer.Credit, Account: own.Number, Amount: 2_500_000, Currency: "AED", Reference: "BANK-7"}
	entry := submit(b, first, transfer.ReportEntry, credit, nil)
	submit(b, first, transfer.DecideEntry, transfer.Decision{Entry: entry.Number, Approve: true}, fsm.ErrApproverRequired)
	t.Run("in a browser", func(t *testing.T) {
		r := pagetest.NewReader(t)
		r.Enters(b, sara)
		r.Open(b.URL + "/console/waiting")
		r.Looks("request of a credential")
	})
	staff.Get("/console/waiting").Reads("Bank entry", "BANK-7", own.Digits).Presses("Book 25,000.00 AED").Lacks("BANK-7")

	submit(b, first, account.UpdateAccount, account.Update{Account: own.Number, SetCredit: true, CreditLimit: 5000}, fsm.ErrApproverRequired)
	staff.Get("/console/waiting").Reads("Higher credit limit", "0.00 AED → 50.00 AED").Presses("Reject request")

	name := "Credential “Settings” (" + first.ID + ")"
	b.Enters(b.Hires("aida", identity.Auditor)).Get("/console/record").Reads(
		name+" asked to enter “CREDIT” of 25,000.00 AED with the bank’s reference BANK-7",
		"sara approved "+name+"’s request to approve reported entry 1",
		name+" created the credential",
		"sara rejected "+name+"’s request to change the credit limit of account 1 to 50.00 AED",
	)
}
