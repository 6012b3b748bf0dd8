package contract

import (
	"bytes"
	"io"
	"os"
	"path/filepath"
	"testing"

	"coffer/fsm"
	"coffer/http/admin"
	ledger "coffer/http/ledger/client"
)

// openBooksWithTwoBanks adds the bank account "new" to boundBooks. The default stays main.
func openBooksWithTwoBanks(t *testing.T) boundBooks {
	b := openBoundBooks(t)
	must[any](t, b.client, "POST", "/accounts", b.key, `{"name":"bank:new","type":"asset","currency":"EUR"}`)
	b.outside.must("bind", outsideWish{Bind: admin.Bind{
		Tenant: "shop", BankAccount: "new", Bank: "Example Ltd;DE02120300000000202051;BYLADEM1",
		Accounts: []string{"bank:new"}, DailyLimits: []string{"EUR:500"},
	}})
	return b
}

// orderAt orders the payout to a payee from a bank account. It returns the payout's bank account and status, or the code of the refusal.
func (b boundBooks) orderAt(bankAccount, payee string) string {
	order := payoutTo(payee, 100)
	order.BankAccount = bankAccount
	p, err := b.through(nil, 0).OrderPayout(b.t.Context(), order)
	if err != nil {
		return ledger.Code(err)
	}
	return p.BankAccount + " " + p.Status
}

// exportFile writes the next payout file of a tenant, and returns its path.
func (b boundBooks) exportFile(tenant string) string {
	var file bytes.Buffer
	if _, err := b.outside.operator.ExportPayouts(b.t.Context(), tenant, "pain.001", 0, &file); err != nil {
		b.t.Fatal(err)
	}
	path := filepath.Join(b.t.TempDir(), "sent.xml")
	if err := os.WriteFile(path, file.Bytes(), 0o600); err != nil {
		b.t.Fatal(err)
	}
	return path
}

// payoutEvents lists the bank account and the status in each event of a payout.
func (b boundBooks) payoutEvents() (events []string) {
	type event struct{ Data ledger.Payout }
	for _, e := range must[struct{ Items []event }](b.t, b.client, "GET", "/events?types=payout.created,payout.updated", b.key, "").Items {
		if e.Data.Reference != "" { // The list also has ledger.restored.
			events = append(events, e.Data.Reference+" "+e.Data.BankAccount+" "+e.Data.Status)
		}
	}
	return events
}

func TestAfterARestoreAPayoutStaysWithTheBankThatHadIt(t *testing.T) {
	t.Parallel()
	lost := openBooksWithTwoBanks(t)
	equalLists(t, "lost payouts", []string{"new approved", "new approved"}, []string{lost.orderAt("new", "Ann"), lost.orderAt("new", "Bob")})
	sent := lost.exportFile("shop@new")

	// The restored books lack the payout to Ann, and expect the one to Bob to leave from main.
	b := openBooksWithTwoBanks(t)
	b.orderAt("main", "Bob")
	submit(t, b.node, fsm.Actor{Kind: fsm.Node, ID: "restored"}, fsm.BeginEpoch, fsm.EpochReason{Epoch: 2, Reason: "restored"})
	if _, err := b.outside.operator.ResumeExports(t.Context(), "shop", []string{sent}, false, io.Discard); err != nil {
		t.Fatal(err)
	}

	for _, payee := range []string{"Ann", "Bob"} {
		got := []string{b.orderAt("main", payee), b.orderAt("main", payee), b.orderAt("", payee), b.orderAt("new", payee)}
		equalLists(t, "orders for "+payee, []string{"new submitted", "new submitted", "new submitted", "reference_conflict"}, got)
	}
	want := []string{
		"to Bob main approved",
		"to Bob main approved", // It has been restored.
		"to Bob new submitted", "to Ann new submitted",
	}
	equalLists(t, "events", want, b.payoutEvents())
	checkHealth(t, b.node)
}
