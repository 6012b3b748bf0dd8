package journeys_test

import (
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"coffer/fsm/identity"
	"coffer/http/admin"
	"coffer/http/console/consoletest"
	"coffer/http/service/bank/banklink/double"
	"coffer/http/service/page/pagetest"
)

// links gives the shop a running link to a simulated bank.
func (o *treasury) links(trust string) *double.Gateway {
	o.T.Helper()
	return o.linksAt("shop", consoletest.ShopIBAN, trust)
}

// linksAt is links for any bank account of the shop.
func (o *treasury) linksAt(tenant, iban, trust string) *double.Gateway {
	o.T.Helper()
	day := time.Date(2026, time.March, 3, 0, 0, 0, 0, time.UTC)
	g := &double.Gateway{Bank: double.New(iban, "EUR", day), In: o.T.TempDir(), Out: o.T.TempDir()}
	values := admin.LinkValues{Send: "file://" + g.In, Fetch: "file://" + g.Out, Trust: trust}
	err := errors.Join(
		o.Operator.SetLink(o.T.Context(), tenant, admin.NewLink{LinkValues: values}, ""),
		o.Operator.StartLink(o.T.Context(), tenant),
	)
	if err != nil {
		o.T.Fatal(err)
	}
	return g
}

func (o *treasury) runsLink() {
	o.T.Helper()
	o.runsLinkOf("shop")
}

func (o *treasury) runsLinkOf(tenant string) {
	o.T.Helper()
	err := o.Operator.RunLink(o.T.Context(), tenant)
	if err != nil {
		o.T.Fatal(err)
	}
}

// fetches lets the link find one file in the bank's folder.
func (o *treasury) fetches(g *double.Gateway, name, content string) {
	o.T.Helper()
	err := os.WriteFile(filepath.Join(g.Out, name), []byte(content), 0o600)
	if err != nil {
		o.T.Fatal(err)
	}
	o.runsLink()
}

func TestTwoTreasurersAcceptOrDismissAFileThatTheLinkHolds(t *testing.T) {
	t.Parallel()
	o := openTreasury(t, identity.Treasurer)
	g := o.links("")
	o.fetches(g, "day.sta", o.morning())
	o.tess.Get(waiting).Reads("Held file day.sta of shop", "20.00 EUR", "Nothing in the file is booked").Presses("Accept the file", "note", "compared online").Reads(asked)
	o.runsLink()
	o.has("customers:ann", 100_00)
	o.theo.Get(bankFiles).Reads("compared online", "20.00 EUR from bank to customers:ann").Presses("Accept the file").Reads("Accepted the file")
	o.runsLink()
	o.has("customers:ann", 120_00)

	o.fetches(g, "letter.pdf", "%PDF-1.7")
	o.tess.Get(bankFiles).Reads("is a PDF").Lacks("Accept…").Presses("Dismiss the file", "note", "a letter").Reads(asked)
	o.theo.Get(waiting).Presses("Dismiss the file").Reads("Dismissed the file")
	o.runsLink()
	_, err := os.Stat(filepath.Join(g.Out, "letter.pdf"))
	if !errors.Is(err, os.ErrNotExist) {
		t.Errorf("the dismissed file is still in the bank's folder: %v", err)
	}
}

func TestAHeldFileCreditsNobodyWhomItsCardHasNotNamed(t *testing.T) {
	t.Parallel()
	o := openTreasury(t, identity.Treasurer)
	o.shop.Opens("liability", "EUR", "customers:bob")
	const bob = "/ledger/v1/accounts/customers:bob"
	reference := pagetest.Call[struct{ Reference string }](o.Bank, o.shop.Key, bob+"/bank-reference", map[string]any{}).Reference
	o.Send("PATCH", o.shop.Key, bob, map[string]any{"status": "closed"})
	o.fetches(o.links(""), "day.sta", strings.ReplaceAll(o.morning(), o.reference, reference))
	o.tess.Get(waiting).Presses("Accept the file").Reads(asked)
	card := o.theo.Get(waiting).Lacks("to customers:bob")

	o.Send("PATCH", o.shop.Key, bob, map[string]any{"status": "open"})
	card.Presses("Accept the file").Reads("Accepted the file")
	o.runsLink()
	o.has("customers:bob", 0)
	o.tess.Get(waiting).Reads("would have differed from what was approved")
}

func TestOneTreasurerStopsTheLink(t *testing.T) {
	t.Parallel()
	o := openTreasury(t, identity.Treasurer)
	o.links("channel")
	o.tess.Get(bankFiles).Presses("Stop the bank connection", "note", "the bank has called").Reads("Stopped the bank connection")
	o.theo.Get(bankFiles).Reads("The bank connection is stopped").Lacks("Stop the bank connection…")
	if o.Operator.RunLink(t.Context(), "shop") == nil {
		t.Error("the stopped link has run")
	}
	o.auditLog().Reads("tess stopped the", "the bank has called")
}

func TestTwoTreasurersEndTheDoubtAboutAPayout(t *testing.T) {
	t.Parallel()
	o := openTreasury(t, identity.Treasurer)
	g := o.links("channel")
	paid := o.shop.PaysOut("one", "Eva Example", 5_00)
	unpaid := o.shop.PaysOut("two", "Eva Example", 7_00)
	o.runsLink()
	receipts, err := g.Collect(double.Handling{})
	if err != nil || len(receipts) != 1 {
		t.Fatalf("the bank has received %v: %v", receipts, err)
	}
	g.Outbox = nil // The acceptance is lost.
	g.Report(receipts[0].ID, double.DuplicateFile)
	err = g.Deliver()
	if err != nil {
		t.Fatal(err)
	}
	o.runsLink()

	const payouts = "/console/ledgers/shop/payouts/"
	o.tess.Get(waiting).Reads("2 decisions wait", "Get the bank’s confirmation before you record an outcome").Lacks("Reject…")
	o.tess.Get(payouts+paid).Presses("Settle 5.00 EUR", "reference", "DEBIT-1", "note", "by letter").Reads(asked)
	o.tess.Get(payouts+unpaid).Presses("Refund 7.00 EUR", "reference", "LETTER-2", "note", "by letter").Reads(asked)
	o.has("customers:ann", 100_00)
	o.theo.Get(waiting).Reads("LETTER-2", "the money has left twice").Presses("Settle 5.00 EUR").Presses("Refund 7.00 EUR").Reads("Nothing waits for you")
	o.payoutIs(paid, "settled")
	o.payoutIs(unpaid, "failed")
	o.has("customers:ann", 95_00)
}
