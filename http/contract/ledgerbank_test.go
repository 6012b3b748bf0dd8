package contract

import (
	"bytes"
	"encoding/json"
	"errors"
	"net/url"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"coffer/fsm/screening"
	"coffer/http/admin"
	ledger "coffer/http/ledger/client"
	"coffer/http/service/bank/banklink/double"
	"coffer/node/command/operator"
	"coffer/snapshot/audit"
)

// boundBooks are shopBooks with a bank account, from which keys may pay out 500 a day. Their key has all scopes.
type boundBooks struct {
	shopBooks
	outside *outside
}

func openBoundBooks(t *testing.T) boundBooks {
	b := openShopBooksWith(t, map[string]string{"COFFER_CHECKPOINT_INTERVAL": "10ms"}) // Proofs wait for a checkpoint.
	b.key = ledgerKey(t, b.node, "shop.all")
	o := newOutside(t, b.node, b.dataDir, nil)
	o.must("bind", outsideWish{Bind: admin.Bind{
		Tenant: "shop", Bank: "Example Ltd;" + shopIBAN + ";COBADEFF", Accounts: []string{"bank"}, DailyLimits: []string{"EUR:500"},
	}})
	return boundBooks{b, o}
}

// state imports the bank's next statement.
func (b boundBooks) state(bookings ...double.Movement) {
	b.outside.must("statement", outsideWish{Bookings: bookings})
}

func (b boundBooks) lines() []ledger.BankLine {
	return must[struct{ Items []ledger.BankLine }](b.t, b.client, "GET", "/bank/lines", b.key, "").Items
}

func payoutTo(name string, amount int64) ledger.NewPayout {
	return ledger.NewPayout{Reference: "to " + name, Debit: "ann", Amount: amount, Payee: ledger.Payee{Name: name, IBAN: "FR7630006000011234567890189"}}
}

func asSale(amount int64) ledger.LineBooking {
	return ledger.LineBooking{Postings: paying("bank", "sales", amount).Postings}
}

func TestTheGoClientBooksLinesAndPaysOutThoughAnswersAreLost(t *testing.T) {
	t.Parallel()
	b := openBoundBooks(t)
	c := b.through(&lossyNetwork{loses: func(request int64) bool { return request%2 == 1 }}, 0)
	ctx := t.Context()
	var log notes
	to, err := c.BankReference(ctx, "ann")
	log.add(err, to.Name, to.BIC)
	b.state(double.Movement{Amount: 2000, Text: to.Reference}, double.Movement{Amount: 70, Payer: "Bob Example"})
	for line, errList := range c.BankLines(ctx, url.Values{"status": {"waiting"}}) {
		booked, errBook := c.BookBankLine(ctx, line.ID, asSale(line.Amount))
		shown, err := c.BankLine(ctx, line.ID)
		log.add(errors.Join(errList, errBook, err), line.Reason, shown.Party.Name, shown.Status, shown == booked)
	}
	first, err := c.OrderPayout(ctx, payoutTo("Ann Example", 300))
	log.add(err, first.Status, first.NewPayout == payoutTo("Ann Example", 300))
	second, err := c.OrderPayout(ctx, payoutTo("Bob Example", 600))
	log.add(err, second.Status, b.available())
	second, err = c.CancelPayout(ctx, second.ID)
	log.add(err, second.Status, b.available())
	b.outside.must("batch", outsideWish{})
	b.state()
	for listed, errList := range c.Payouts(ctx, url.Values{"status": {"settled"}}) {
		shown, err := c.Payout(ctx, first.ID)
		log.add(errors.Join(errList, err), shown == listed, shown.TransactionID == b.lines()[2].TransactionID)
	}
	for _, date := range []string{"", "2026-01-01"} {
		report, err := c.Reconciliation(ctx, date)
		for _, item := range report.Items {
			log.add(err, item.Ledger, item.Bank != nil, item.Books, item.Owed, item.Own)
		}
	}
	log.are(t, "Example Ltd COBADEFF", "no_match Bob Example booked true", "approved true", "requested 2100", "cancelled 2700", "true true",
		"shop true 2770 2700 70", "shop false 0 0 0")
	checkHealth(t, b.node)
}

func TestTheTypeScriptClientBooksLinesAndPaysOut(t *testing.T) {
	t.Parallel()
	b := openBoundBooks(t)
	b.state(double.Movement{Amount: 70, Reference: "B-70", Payer: "Bob Example"})
	b.runTypeScript("coffer-typescript-bank", shopIBAN+"\nbooked line_ended\nBob Example\n70 null\napproved cancelled\npay-17\nB-70\nAnn Example 1 Rue Haute Acme Ltd\n")
}

func TestAWebhookHearsOfLinesAndPayoutsAsTheyWereThen(t *testing.T) {
	t.Parallel()
	b := openBoundBooks(t)
	shop := newReceiver(t)
	hook := must[struct{ Secret string }](t, b.client, "POST", "/webhooks", ledgerKey(t, b.node, "shop"), `{"url":"`+shop.URL+`/shop"}`)
	c := b.through(nil, 0)
	_, errOrder := c.OrderPayout(t.Context(), payoutTo("Ann Example", 300))
	b.outside.must("batch", outsideWish{})
	b.state(double.Movement{Amount: 70})
	_, errBook := c.BookBankLine(t.Context(), b.lines()[1].ID, asSale(70))
	if err := errors.Join(errOrder, errBook); err != nil {
		t.Fatal(err)
	}
	want := []string{
		"hold.created held", "payout.created approved", "payout.updated submitted",
		"payout.updated submitted", // The bank has accepted it.
		"transaction.created", "hold.captured captured",
		"payout.updated settled", "line.created booked", "line.created waiting", "transaction.created", "line.updated booked",
	}
	eventually(t, "the shop hears", func() bool { return len(shop.at("/shop")) >= len(want) })

	events := must[struct{ Items []json.RawMessage }](t, b.client, "GET", "/events", b.key, "").Items
	var heard []string
	for _, got := range shop.at("/shop") {
		var event struct{ Data struct{ Status string } }
		err := json.Unmarshal([]byte(got.raw), &event)
		isListed := slices.ContainsFunc(events, func(listed json.RawMessage) bool { return string(listed) == got.raw })
		if err != nil || !isListed || !verifiesAsStandardWebhook(got, hook.Secret) {
			t.Errorf("%s is not signed, or not among the events %s: %v", got.raw, events, err)
		}
		heard = append(heard, strings.TrimSpace(got.Type+" "+event.Data.Status))
	}
	equalLists(t, "events", want, heard)
}

func TestANewListHoldsALedgersOpenPayoutsAndWaitingCredits(t *testing.T) {
	t.Parallel()
	b := openBoundBooks(t)
	importList(t, b.node, sanctioned)
	c := b.through(nil, 0)
	ctx := t.Context()
	var log notes
	approved, errFirst := c.OrderPayout(ctx, payoutTo("Osk Berrowin", 100))
	requested, errSecond := c.OrderPayout(ctx, payoutTo("Annika Drevholm", 600))
	_, errThird := c.OrderPayout(ctx, payoutTo("Ann Example", 50))
	b.state(double.Movement{Amount: 70, Payer: "Marrowgate Mills"})
	line := b.lines()[0]
	log.add(errors.Join(errFirst, errSecond, errThird), approved.Status, requested.Status, line.Reason, len(b.casesBySubject()))

	importList(t, b.node, sanctioned+"3,person,Osk Berrowin,,\n4,person,Annika Drevholm,,\n5,company,Marrowgate Mills,,\n")
	cases := b.casesBySubject()
	log.add(nil, cases[approved.ID].Kind, cases[requested.ID].Kind, cases[line.ID].Kind, len(cases))
	_, err := c.BookBankLine(ctx, line.ID, asSale(70))
	log.add(err)
	b.outside.must("batch", outsideWish{})
	log.add(nil, len(b.outside.bank.Paid), b.outside.bank.Balance)

	b.decide(cases[requested.ID].ID, screening.Block)
	_, err = c.CancelPayout(ctx, requested.ID)
	log.add(err, b.available())
	b.decide(cases[approved.ID].ID, screening.FalseAlarm)
	b.decide(cases[line.ID].ID, screening.FalseAlarm)
	b.outside.must("batch", outsideWish{})
	b.state()
	line, err = c.BookBankLine(ctx, line.ID, asSale(70))
	log.add(err, line.Status, b.outside.bank.Balance)
	log.are(t, "approved requested no_match 0", "payout payout credit 3", "line_waits_for_screening", "1 20", "250 account_frozen", "booked -80")

	b.checkProof(approved.ID, cases[approved.ID].ID)
	b.checkProof(b.lines()[2].ID, cases[approved.ID].ID)
	b.checkProof(line.ID, cases[line.ID].ID)
	checkHealth(t, b.node)
}

func TestALicenceCoversOnePayoutAndAPayoutAtTheBankGetsACase(t *testing.T) {
	t.Parallel()
	b := openBoundBooks(t)
	importList(t, b.node, sanctioned)
	c := b.through(nil, 0)
	var log notes
	licensed, errFirst := c.OrderPayout(t.Context(), payoutTo("Quillhaven Freight", 100))
	b.decide(b.casesBySubject()[licensed.ID].ID, screening.Block)
	b.decide(b.casesBySubject()[licensed.ID].ID, screening.Release)
	again := payoutTo("Quillhaven Freight", 101)
	again.Reference = "again"
	later, errSecond := c.OrderPayout(t.Context(), again)
	sent, errThird := c.OrderPayout(t.Context(), payoutTo("Osk Berrowin", 50))
	b.outside.must("batch", outsideWish{})
	log.add(errors.Join(errFirst, errSecond, errThird), len(b.outside.bank.Paid), b.casesBySubject()[later.ID].Status)

	importList(t, b.node, sanctioned+"3,person,Osk Berrowin,,\n")
	cases := b.casesBySubject()
	log.add(nil, cases[licensed.ID].Status, cases[sent.ID].Status, len(cases))
	log.are(t, "2 open", "released open 3")

	b.state()
	proof, err := b.outside.operator.ScreeningProof(t.Context(), sent.ID, 0)
	if err != nil || !slices.Equal(proof.Customers, []string{sent.ID}) {
		t.Errorf("the proof of the payout that the bank has paid all the same names %q: %v", proof.Customers, err)
	}
}

func (b boundBooks) casesBySubject() map[string]ledger.Case {
	cases := map[string]ledger.Case{}
	for _, c := range must[struct{ Items []ledger.Case }](b.t, b.client, "GET", "/cases", b.key, "").Items {
		cases[c.Subject] = c
	}
	return cases
}

// checkProof verifies the proof of a payout or a line as an auditor does. It must show that people have cleared a case.
func (b boundBooks) checkProof(id, caseID string) {
	b.t.Helper()
	var published bytes.Buffer
	errShow := operator.ShowPolicy(b.t.Context(), b.dataDir, &published)
	policy, errPolicy := audit.ParsePolicy(published.Bytes())
	proof, errProof := b.outside.operator.ScreeningProof(b.t.Context(), id, 0)
	text, errText := json.Marshal(proof)
	path := filepath.Join(b.t.TempDir(), "proof.json")
	if err := errors.Join(errShow, errPolicy, errProof, errText, os.WriteFile(path, text, 0o600)); err != nil {
		b.t.Fatalf("%s: %v", id, err)
	}
	report := audit.VerifyScreening(policy, path)
	if !report.OK {
		b.t.Fatalf("the proof of %s does not verify: %+v", id, report)
	}
	got := report.Screened[0]
	if got.Result != "cleared" || got.Set != 2 || !slices.Equal(got.Decisions, []audit.ScreeningVerdict{{Case: caseID, Decision: "clear"}}) {
		b.t.Errorf("the proof of %s says %+v", id, got)
	}
}
