package journeys_test

import (
	"fmt"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"testing"

	"coffer/fsm/identity"
	"coffer/http/console/consoletest"
	"coffer/http/service/page/pagetest"
)

const (
	acceptTicked  = "Accept the ticked and filled-in lines"
	approveTicked = "Approve the ticked lines"
	otherIBAN     = "GB29NWBK60161331926819"
)

// bankLine is a line of a statement in CSV.
type bankLine struct {
	cents            int
	name, iban, text string
}

// statesLines imports lines whose references begin with a prefix, and are numbered from 0.
func (o *treasury) statesLines(prefix string, lines ...bankLine) {
	o.T.Helper()
	var file strings.Builder
	for i, l := range lines {
		fmt.Fprintf(&file, `<Ntry><Amt Ccy="EUR">%d.%02d</Amt>`, max(l.cents, -l.cents)/100, max(l.cents, -l.cents)%100)
		side, party := "CRDT", "Dbtr"
		if l.cents < 0 {
			side, party = "DBIT", "Cdtr"
		}
		fmt.Fprintf(&file, `<CdtDbtInd>%s</CdtDbtInd><Sts>BOOK</Sts><BookgDt><Dt>%s</Dt></BookgDt><AcctSvcrRef>%s%d</AcctSvcrRef><NtryDtls><TxDtls><RltdPties>`, side, pagetest.Today(), prefix, i)
		if l.name != "" {
			fmt.Fprintf(&file, `<%s><Nm>%s</Nm></%[1]s>`, party, l.name)
		}
		if l.iban != "" {
			fmt.Fprintf(&file, `<%sAcct><Id><IBAN>%s</IBAN></Id></%[1]sAcct>`, party, l.iban)
		}
		fmt.Fprintf(&file, `</RltdPties><RmtInf><Ustrd>%s</Ustrd></RmtInf></TxDtls></NtryDtls></Ntry>`, l.text)
	}
	const document = `<Document xmlns="urn:iso:std:iso:20022:tech:xsd:camt.054.001.02"><BkToCstmrDbtCdtNtfctn><GrpHdr><MsgId>%s</MsgId></GrpHdr>` +
		`<Ntfctn><Id>%[1]s</Id><Acct><Id><IBAN>%s</IBAN></Id></Acct>%s</Ntfctn></BkToCstmrDbtCdtNtfctn></Document>`
	consoletest.BankSays(o.Bank, "shop", fmt.Sprintf(document, prefix, consoletest.ShopIBAN, file.String()))
}

// booksLine states one line, and has the two treasurers book it from the list. Nothing else may be unmatched.
func (o *treasury) booksLine(reference string, line bankLine, account string) {
	o.T.Helper()
	o.statesLines(reference, line)
	opensFirstLine(o.tess).Presses("Book", "account", account).Reads(asked)
	o.theo.Get(reconciliation).Presses("Approve").Reads("has no unmatched statement lines")
}

func ticked(list *pagetest.Page, button string) int {
	_, values := list.Form(button)
	return len(values["ticked"])
}

func TestASuggestionFollowsEarlierBookings(t *testing.T) {
	t.Parallel()
	rent := bankLine{-700_00, "Example Estates", otherIBAN, "Rent March 2026"}
	fee := bankLine{cents: -9_90, text: "Account fee 03/2026"}
	deposit := bankLine{20_00, "Bob Example", consoletest.PayeeIBAN, "Top-up"}
	type booking struct {
		line    bankLine
		account string
	}
	cases := map[string]struct {
		earlier []booking
		line    bankLine
		reads   string
		ticked  int
	}{
		"the same text in another month": {
			[]booking{{fee, "fees"}}, bankLine{cents: -11_00, text: "ACCOUNT FEE April"}, "Book to fees The last line with the same text was booked this way.", 1,
		},
		"the same IBAN with another text": {
			[]booking{{deposit, "customers:bob"}, {deposit, "customers:bob"}}, bankLine{5_00, "B. Example", deposit.iban, "Hello"},
			"Book to customers:bob The last 2 lines with the same counterparty were booked this way.", 1,
		},
		"one counterparty for two purposes": {
			[]booking{{rent, "rent"}, {bankLine{-30_00, rent.name, rent.iban, "Reminder"}, "fees"}}, rent, "Book to rent The last line with the same counterparty and text", 1,
		},
		"bookings that disagree": {[]booking{{fee, "rent"}, {fee, "fees"}}, fee, "Book to fees The last line with the same text was booked this way, but an earlier one was not.", 0},
		"a namesake":             {[]booking{{deposit, "customers:bob"}}, bankLine{5_00, deposit.name, otherIBAN, "Top-up"}, "but this line has another IBAN", 0},
		"a customer's text alone": {
			[]booking{{bankLine{cents: 7_00, text: "Top-up"}, "customers:bob"}}, bankLine{cents: 5_00, text: "Top-up"}, "Book to customers:bob", 0,
		},
		"a payer who has paid once, with another text": {[]booking{{deposit, "customers:bob"}}, bankLine{5_00, deposit.name, deposit.iban, "From Zed"}, "but had another text", 0},
		"a text that names another account": {
			[]booking{{deposit, "customers:bob"}, {deposit, "customers:bob"}}, bankLine{5_00, deposit.name, deposit.iban, "For customers:ann."}, "1 other recipient may fit too", 0,
		},
		"a much larger charge": {[]booking{{fee, "fees"}}, bankLine{cents: -900_00, text: fee.text}, "but had a much smaller amount", 0},
		"the other direction":  {[]booking{{fee, "fees"}}, bankLine{cents: 9_90, text: fee.text}, "Unmatched lines 1 line", 0},
	}
	for name, c := range cases {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			o := openTreasury(t, identity.Treasurer)
			o.shop.Opens("expense", "EUR", "rent")
			o.shop.Opens("liability", "EUR", "customers:bob")
			for i, b := range c.earlier {
				o.booksLine(fmt.Sprint("OLD", i, "-"), b.line, b.account)
			}
			o.statesLines("NEW", c.line)
			list := o.tess.Get(reconciliation).Reads(c.reads)
			if got := ticked(list, acceptTicked); got != c.ticked {
				t.Errorf("%d lines are ticked, want %d:\n%s", got, c.ticked, list.Text)
			}
		})
	}
}

func TestAPostedTransactionComesBeforeAHabit(t *testing.T) {
	t.Parallel()
	o := openTreasury(t, identity.Treasurer)
	deposit := bankLine{20_00, "Ann Example", consoletest.PayeeIBAN, "Top-up"}
	o.booksLine("OLD", deposit, "customers:ann")
	o.shop.Posts("/transactions", map[string]any{"postings": []any{consoletest.Posting("bank", "customers:ann", 20_00)}})
	o.statesLines("NEW", deposit)
	list := o.tess.Get(reconciliation).Reads("Match with Transaction").Lacks("Book to")
	if ticked(list, acceptTicked) != 0 {
		t.Errorf("an equal amount alone is ticked:\n%s", list.Text)
	}
}

func TestSeveralLinesAreAcceptedAndApprovedAtOnceAndEachByItsOwnPreview(t *testing.T) {
	t.Parallel()
	o := openTreasury(t, identity.Treasurer)
	o.shop.Opens("liability", "EUR", "customers:bob")
	fee := bankLine{cents: -1_00, text: "Account fee"}
	o.booksLine("OLD", fee, "fees")
	o.statesLines("NEW", fee, fee, bankLine{cents: 30_00, name: "Bob Example"}, bankLine{cents: 4_00, name: "Eve Example"}, bankLine{cents: 5_00, name: "Left Example"})

	list := o.tess.Get(reconciliation).Lacks("Look at this first")
	list.Presses(acceptTicked, "typed.2", "customers:bob", "typed.3", "customers:nobody").
		Reads("3 of 4 done", "Eve Example, 4.00 EUR Not resolved.", "must be the name of an account of the ledger")
	list.Presses(acceptTicked, "typed.2", "customers:bob").Reads("A second person must approve 3 requests", "Waiting for another person’s approval 3 lines").Lacks(approveTicked)

	approvals := o.theo.Get(reconciliation).Reads("Waiting for your approval 3 lines", "Debit bank, credit customers:bob Requested", "credit bank The last line with the same text was booked this way.", "Requested by tess")
	o.shop.Posts("/transactions", map[string]any{"postings": []any{consoletest.Posting("bank", "customers:bob", 30_00)}})
	approvals.Presses(approveTicked).Reads("2 of 3 done", "The data behind this request has changed")
	o.has("fees", 3_00)
	o.has("customers:bob", 30_00)
	o.theo.Get(reconciliation).Reads("The effect of this request has changed").Lacks(approveTicked)
}

func TestTheButtonOfARowSendsOnlyThatRow(t *testing.T) {
	t.Parallel()
	o := openTreasury(t, identity.Treasurer)
	fee := bankLine{cents: -1_00, text: "Account fee"}
	o.booksLine("OLD", fee, "fees")
	o.statesLines("NEW", fee, bankLine{cents: -2_00, text: fee.text})
	list := o.tess.Get(reconciliation)
	list.Presses(acceptTicked, "only", "1").Reads("A second person must approve 1 request", "Unmatched lines 1 line")
	path, values := list.Form(acceptTicked)
	o.tess.Do(http.MethodPost, path, url.Values{"act": values["act"]}).Reads("no row was ticked or filled in")
	o.theo.Get(reconciliation).Presses(approveTicked)
	o.has("fees", 3_00)
}

func TestARiskyRequestIsNotApprovedAlongWithOthers(t *testing.T) {
	t.Parallel()
	o := openTreasury(t, identity.Treasurer)
	o.shop.Opens("liability", "EUR", "loan")
	o.posts("bank", "customers:ann", 30_00)
	o.statesLines("NEW", bankLine{cents: 30_00, name: "First"}, bankLine{7_00, "Second", consoletest.PayeeIBAN, ""}, bankLine{cents: 8_00, name: "Third"})
	opensFirstLine(o.tess).Presses("Book 30.00 EUR", "account", "customers:ann").
		Presses("Return 7.00 EUR", "account", otherIBAN).
		Presses("Dismiss the line", "note", "A repeat.").Reads("Waiting for another person’s approval 3 lines")

	list := o.theo.Get(reconciliation).Reads("This money may be booked already", "Return of a credit", "Dismissal of a statement line")
	if ticked(list, approveTicked) != 0 || strings.Count(list.Body, `name="ticked"`) != 1 {
		t.Errorf("only the booking may have a box, and that must be empty:\n%s", list.Text)
	}
	list.Follows("Second").Reads("Will be paid to Second "+otherIBAN, "The money would go to "+otherIBAN).Lacks("to its payer", "Waits:", "Cleared as", "External id")
}

func TestALinesPageGoesOnToTheNextLineAndAsksAboutPayoutsOnlyAfterARefusal(t *testing.T) {
	t.Parallel()
	o := openTreasury(t, identity.Treasurer)
	o.shop.PaysOut("rent", "Example Estates", 10_00)
	if _, err := o.Operator.ExportPayouts(t.Context(), "shop", "csv", 0, new(strings.Builder)); err != nil {
		t.Fatal(err)
	}
	o.statesLines("NEW", bankLine{cents: -1_00, name: "First"}, bankLine{cents: -10_50, name: "Second"}, bankLine{cents: -3_00, name: "Third"})
	const question = "If the account has a payout of about this sum"
	o.tess.Get(reconciliation).Follows("Second").Lacks(question).
		Presses("Book 10.50 EUR", "account", "customers:ann").Reads("may belong to a payout", question).
		Presses("Book 10.50 EUR", "noPayout", "true").Reads(asked, "Debit NEW2")
}

func TestAPaymentAPILearnsItsBankCharges(t *testing.T) {
	t.Parallel()
	o := consoletest.OpenOffice(t)
	dana, timur := o.Enters(o.Dana), o.Enters(o.Timur)
	consoletest.BankStates(o.Bank, identity.AEVION, "FEE1,-500,KZT,Account fee 1")
	dana.Get("/console/reconcile").Follows("FEE1").Presses("Book 5.00 KZT as a charge").Reads(asked)
	timur.Get("/console/reconcile").Presses(approveTicked)
	consoletest.BankStates(o.Bank, identity.AEVION, "FEE2,-600,KZT,Account fee 2")
	dana.Get("/console/reconcile").Reads("Book as bank charge").Presses(acceptTicked)
	timur.Get("/console/reconcile").Reads("Debit bank-charges:aevion:KZT").Presses(approveTicked).Reads("has no unmatched statement lines")
}

func TestTheListsOfReconciliationAreAccessible(t *testing.T) {
	t.Parallel()
	b := pagetest.OpenProduction(t)
	o := treasuryOf(b, identity.Treasurer)
	fee := bankLine{cents: -1_00, text: "Account fee"}
	o.booksLine("OLD", fee, "fees")
	o.statesLines("NEW", fee, fee, bankLine{cents: 30_00, name: "Bob Example", text: strings.Repeat("w", 140)})
	o.tess.Get(reconciliation).Presses(acceptTicked, "only", "0")

	r := pagetest.NewReader(t)
	r.Enters(b, b.Hires("tara", identity.Treasurer))
	r.Presses("Reconciliation")
	r.Reads("Waiting for your approval", "Book to fees")
	r.Looks("reconciliation-list")
	r.Presses(approveTicked)
	r.Reads("Approved.")
	r.Presses("Bob Example")
	r.Reads("Credit NEW2")
	r.Looks("reconciliation-line")
	o.has("fees", 2_00)
}

func opensFirstLine(c *pagetest.Client) *pagetest.Page {
	return c.Get(reconciliation).FollowsPath("line=")
}

func TestAHabitIsNotTickedIfAPayoutOrATransactionMayBeTheMoney(t *testing.T) {
	t.Parallel()
	fee := bankLine{cents: -9_00, text: "Transfer 1"}
	deposit := bankLine{20_00, "Ann Example", consoletest.PayeeIBAN, "Top-up"}
	for warning, line := range map[string]bankLine{
		"This debit may be for the payout first of 10.00 EUR":         {cents: -10_50, text: fee.text},
		"This debit may be for the payouts of batch 1 with 17.00 EUR": {cents: -17_50, text: fee.text},
		"This credit may be the return of the payout first":           {10_00, deposit.name, deposit.iban, deposit.text},
		"This money may be booked already":                            {88_50, deposit.name, deposit.iban, deposit.text},
	} {
		t.Run(warning, func(t *testing.T) {
			t.Parallel()
			o := openTreasury(t, identity.Treasurer)
			o.booksLine("FEE", fee, "fees")
			o.booksLine("DEPOSIT", deposit, "customers:ann")
			o.shop.PaysOut("first", "Ann Example", 10_00)
			o.shop.PaysOut("second", "Ann Example", 7_00)
			if _, err := o.Operator.ExportPayouts(t.Context(), "shop", "csv", 0, new(strings.Builder)); err != nil {
				t.Fatal(err)
			}
			if line.cents == 88_50 {
				o.shop.Posts("/transactions", map[string]any{"postings": []any{consoletest.Posting("bank", "customers:ann", 90_00)}})
			}
			o.statesLines("NEW", line)
			list := o.tess.Get(reconciliation).Reads(warning)
			list.Presses(acceptTicked, "only", "0")
			if got := ticked(list, acceptTicked) + ticked(o.theo.Get(reconciliation).Reads(warning), approveTicked); got != 0 {
				t.Errorf("%d of the two treasurers find the line ticked", got)
			}
		})
	}
}

func TestRequestsDoNotCrowdOutTheLinesThatStillNeedOne(t *testing.T) {
	t.Parallel()
	o := openTreasury(t, identity.Treasurer)
	fee := bankLine{cents: -1_00, text: "Account fee"}
	o.booksLine("OLD", fee, "fees")
	o.statesLines("NEW", slices.Repeat([]bankLine{fee}, 60)...)
	first := o.tess.Get(reconciliation).Reads("Unmatched lines 50 of 60 lines")
	first.Follows("Older").Reads("Unmatched lines 10 lines").Lacks("Older")
	first.Presses(acceptTicked).Reads("Unmatched lines 10 lines", "another person’s approval 50 lines").Presses(acceptTicked)
	o.theo.Get(reconciliation).Reads("Waiting for your approval 50 of 60 lines").Presses(approveTicked).Presses(approveTicked).Reads("has no unmatched statement lines")
	o.has("fees", 61_00)
}
