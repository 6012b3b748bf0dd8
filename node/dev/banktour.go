package dev

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"time"

	"coffer/http/admin"
	"coffer/http/api"
)

// bankTimeout is how long the tour waits for its link.
const bankTimeout = 30 * time.Second

// The bank gets accounts of its own. Examples post to bank and customers: without any statement, which would raise an alarm.
var (
	tourBinding = admin.Bind{
		Tenant: tourLedger, Bank: "Tour Ltd;" + tourIBAN + ";TOURDEFF",
		Accounts: []string{"savings-bank"}, Safeguard: []string{"savers:"}, DailyLimits: []string{"EUR:500000"},
	}
	openSavings = []api.Step{
		ledgerStep("Next, money moves through a simulated bank. This asset mirrors your account there.",
			"POST /accounts", `{"name":"savings-bank","type":"asset","currency":"EUR"}`),
		ledgerStep("Cleo has a savings account with you.", "POST /accounts", `{"name":"savers:cleo","type":"liability","currency":"EUR"}`),
	}
	askReference = ledgerStep("Cleo gets a reference to write on her bank transfers.", "POST /accounts/savers:cleo/bank-reference", `{}`)
	showDeposit  = ledgerStep("Her transfer of 80.00 EUR is on the bank's statement, and Coffer has booked it.", "GET /bank/lines", "")
	orderPayout  = ledgerStep("Cleo withdraws 30.00 EUR. The money is held until the bank has paid it.", "POST /payouts",
		`{"reference":"tour-payout-1","debit":"savers:cleo","amount":3000,"payee":{"name":"Cleo Example","iban":"DE02120300000000202051"},"text":"Savings"}`)
	showSettled = []api.Step{
		ledgerStep("The bank's next statement shows the payment, so the payout is settled.", "GET /payouts", ""),
		ledgerStep("The bank and the ledger agree on a balance of 50.00 EUR.", "GET /bank/reconciliation?date=$TODAY", ""),
	}
)

func ledgerStep(say, route, body string) api.Step {
	method, path, _ := strings.Cut(route, " ")
	return api.Step{Say: say, Method: method, Path: "/ledger/v1" + path, As: api.LedgerKeyName, Body: body}
}

// visitBank shows a deposit and a payout. The tour moves the bank itself, so that each call shows a finished step.
func (t *tour) visitBank(dataDir string) error {
	b, err := bankIn(dataDir, t.now())
	if err != nil {
		return err
	}
	if err := t.walk(openSavings); err != nil {
		return err
	}
	if err := bind(t.ctx, dataDir, tourBinding); err != nil {
		return err
	}
	if err := b.link(t.ctx); err != nil {
		return err
	}
	t.explain("The tour has added the bank account with coffer payment bind, and connected to the bank with coffer payment link.")
	if err := t.deposit(b); err != nil {
		return err
	}
	return t.payOut(b)
}

func (t *tour) deposit(b *playedBank) error {
	answer, err := t.call(askReference)
	if err != nil {
		return err
	}
	transfer := fmt.Sprint("80.00 ", answer["reference"])
	path := filepath.Join(b.dataDir, bankDir, depositsDir, "Cleo")
	t.explain("Cleo transfers 80.00 EUR. Paste this to simulate another deposit.\necho %s > %s", transfer, quoted(path))
	if err := os.WriteFile(path, []byte(transfer), 0o600); err != nil {
		return err
	}
	if err := t.exchangeFiles(b); err != nil {
		return err
	}
	_, err = t.call(showDeposit)
	return err
}

func (t *tour) payOut(b *playedBank) error {
	if _, err := t.call(orderPayout); err != nil {
		return err
	}
	t.explain("This command sends all approved payouts to the bank in a pain.001 file. Encrypted copies are kept in %s, and coffer payment link show FILE prints one.\ncoffer payment link run --ledger %s --data-dir %s",
		filepath.Join(b.dataDir, bankDir, copiesDir), tourLedger, quoted(b.dataDir))
	for range 2 { // The first exchange sends the file, and the second fetches its answers.
		if err := t.exchangeFiles(b); err != nil {
			return err
		}
	}
	if len(b.Account.Paid) == 0 {
		return errors.New("the payout was not sent. To see why, run: coffer payment waiting --ledger " + tourLedger)
	}
	t.kept["TODAY"] = b.Account.Today.Format(time.DateOnly)
	return t.walk(showSettled)
}

// exchangeFiles lets first the bank work, and then the link.
func (t *tour) exchangeFiles(b *playedBank) error {
	ctx, cancel := context.WithTimeout(t.ctx, bankTimeout)
	defer cancel()
	if err := b.work(ctx, t.now()); err != nil {
		return err
	}
	return runLink(ctx, b.dataDir)
}

// quoted is one word for a shell.
func quoted(text string) string { return "'" + strings.ReplaceAll(text, "'", `'\''`) + "'" }
