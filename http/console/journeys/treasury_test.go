package journeys_test

import (
	"context"
	"net/http"
	"regexp"
	"strings"
	"testing"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/settings"
	"coffer/http/console/consoletest"
	"coffer/http/service/page/pagetest"
)

const (
	waiting   = consoletest.WaitingPath
	bankFiles = "/console/bank-files"
	annsPage  = "/console/ledgers/shop/accounts/customers:ann"
	asked     = "A second person must approve this"
	importing = "is being imported"
)

// treasury is a bank in production with the bound ledger shop, and two people with each role that they need.
type treasury struct {
	*pagetest.Bank
	shop       consoletest.CreatedLedger
	reference  string // of customers:ann, who has 100.00 EUR
	tess, theo *pagetest.Client
}

func openTreasury(t *testing.T, roles ...string) *treasury {
	return treasuryOf(pagetest.OpenProduction(t, "COFFER_STAFF_TASKS", "1"), roles...)
}

func treasuryOf(b *pagetest.Bank, roles ...string) *treasury {
	o := &treasury{Bank: b}
	o.shop, o.reference = consoletest.OpenBoundShop(b)
	o.shop.Opens("expense", "EUR", "fees")
	o.tess = b.Enters(b.Hires("tess", roles...))
	o.theo = b.Enters(b.Hires("theo", roles...))
	return o
}

func (o *treasury) has(account string, want int64) {
	o.T.Helper()
	got := pagetest.Read[struct{ Balance int64 }](o.Bank, o.shop.Key, "/ledger/v1/accounts/"+account).Balance
	if got != want {
		o.T.Errorf("%s has %d, want %d", account, got, want)
	}
}

func (o *treasury) payoutIs(id, want string) {
	o.T.Helper()
	got := pagetest.Read[struct{ Status string }](o.Bank, o.shop.Key, "/ledger/v1/payouts/"+id).Status
	if got != want {
		o.T.Errorf("the payout is %s, want %s", got, want)
	}
}

func (o *treasury) auditLog() *pagetest.Page {
	return o.Enters(o.Hires("audrey", identity.Auditor)).Get("/console/record")
}

// upload sends a form with files. A pair whose name begins with "@" is a file.
func upload(c *pagetest.Client, path string, pairs ...string) *pagetest.Page {
	var body strings.Builder
	for i := 0; i < len(pairs); i += 2 {
		disposition := "name=" + pairs[i]
		if name, isFile := strings.CutPrefix(pairs[i], "@"); isFile {
			disposition = "name=file; filename=" + name
		}
		body.WriteString("--b\r\nContent-Disposition: form-data; " + disposition + "\r\n\r\n" + pairs[i+1] + "\r\n")
	}
	return c.Sends(http.MethodPost, path, "multipart/form-data; boundary=b", body.String()+"--b--\r\n")
}

// morning is the second statement of the shop: a credit by ann's reference, one that mistypes it, and a charge.
func (o *treasury) morning() string {
	mistyped := o.reference[:len(o.reference)-1] + string('0'+(o.reference[len(o.reference)-1]-'0'+1)%10)
	return strings.Join([]string{
		":20:SHOP", ":25:" + consoletest.ShopIBAN, ":28C:2", ":60F:C260302EUR100,00",
		":61:260303C20,00NTRFNONREF//B2", ":86:" + o.reference, ":61:260303C7,00NTRFNONREF//B3", ":86:" + mistyped, ":61:260303D1,50NCHGNONREF//B4", ":86:Fee",
		":62F:C260303EUR125,50", "-", "",
	}, "\n")
}

func TestTwoTreasurersTakeAStatementToAReconciledDay(t *testing.T) {
	t.Parallel()
	o := openTreasury(t, identity.Treasurer)
	upload(o.tess, bankFiles, "tenant", "shop", "columns", "amount=Sum", "@day.sta", "nonsense").Reads("This file would be refused", "The file was not imported")
	foreign := strings.Replace(o.morning(), consoletest.ShopIBAN, consoletest.PayeeIBAN, 1)
	upload(o.tess, bankFiles, "tenant", "shop", "@day.sta", foreign).Reads("check which bank account you have chosen").Lacks("--tenant")
	upload(o.tess, bankFiles, "tenant", "shop", "@day.sta", o.morning()).Reads("1 line would be booked", "Would stay unmatched").Presses("Import the file").Reads(asked)
	o.tess.Get(waiting).Reads("Waiting for another person").Lacks("Approve…")
	o.has("customers:ann", 100_00)

	card := o.theo.Get(waiting).Reads("Import of a bank file for shop", "credits of 27.00 EUR, debits of 1.50 EUR", "20.00 EUR from bank to customers:ann", "The import would book 20.00 EUR")
	card.Follows("See what the file would book").Reads("1 line would be booked")
	card.Presses("Import the file").After(importing).Reads("1 line was booked", "Lines that need manual matching")
	card.Presses("Import the file").After(importing).Reads("1 line was booked")
	o.has("customers:ann", 120_00)

	lines := o.tess.Get(waiting).Reads("2 decisions wait", "near match for this recipient’s reference")
	stale := o.theo.Get(waiting)
	lines.Presses("Book 1.50 EUR", "account", "nobody", "note", "March").Reads("must be the name of an account").
		Presses("Book 1.50 EUR", "account", "fees").Reads(asked)
	lines.Presses("Book 7.00 EUR").Reads(asked)
	stale.Presses("Book 7.00 EUR").Reads("A colleague’s request for the same item")
	o.theo.Get(waiting).Reads("2 decisions wait", "customers:ann 120.00 EUR +7.00 EUR 127.00 EUR", "March").
		Presses("Book 7.00 EUR").Reads("Booked 7.00 EUR").Presses("Book 1.50 EUR").Reads("Nothing waits for you")
	o.has("customers:ann", 127_00)
	o.has("bank", 125_50)
	o.tess.Get("/console/ledgers/shop/bank").Reads("At the bank 125.50 EUR", "In the books 125.50 EUR")
	o.auditLog().Reads(
		"theo approved tess’s request to book the bank line B3 of 7.00 EUR in the ledger shop (7.00 EUR from bank to customers:ann)",
		"credits of 27.00 EUR, debits of 1.50 EUR",
	)
}

func TestTheSecondTreasurerSeesAGapAndWhatAFileGivesBack(t *testing.T) {
	t.Parallel()
	o := openTreasury(t, identity.Treasurer)
	payout := o.shop.PaysOut("one", "Eva Example", 5_00)
	forged := strings.NewReplacer("EUR100,00", "EUR200,00", "EUR125,50", "EUR225,50").Replace(o.morning())
	for _, file := range []string{forged, "payout_id,outcome,reference,reason\n" + payout + ",returned,BACK,closed\n"} {
		upload(o.tess, bankFiles, "tenant", "shop", "@file", file).Presses("Import the file").Reads(asked)
	}
	o.theo.Get(waiting).Reads("A statement in EUR is missing", "The file refunds payouts of 5.00 EUR", "you lose that amount")
	o.tess.Get(bankFiles).Reads("No statement is missing")
}

func TestACorrectionWarnsOfTheBankAccountAndOfAnOverdraft(t *testing.T) {
	t.Parallel()
	o := openTreasury(t, identity.Accountant)
	const form = "/console/ledgers/shop/correction?debit=customers:ann&credit=bank&amount="
	o.tess.Get(form + "100").Reads("makes the books differ from the bank")
	o.tess.Get(form+"101").Reads("This would be refused", "available balance of the account is too low")
}

func TestACreditToALiabilityThatIsNotSafeguardedIsFlagged(t *testing.T) {
	t.Parallel()
	o := openTreasury(t, identity.Treasurer)
	o.shop.Opens("liability", "EUR", "suspense")
	terms := map[string]any{"tenant": "shop", "bank": "Example Ltd;" + consoletest.ShopIBAN + ";COBADEFF", "accounts": []string{"bank"}, "safeguard": []string{"customers:"}}
	err := o.Operator.Call(t.Context(), http.MethodPost, "/admin/v1/payments/bind", terms, new(any))
	if err != nil {
		t.Fatal(err)
	}
	consoletest.BankSays(o.Bank, "shop", o.morning())
	const warning = "is not safeguarded, so money credited to it counts as your company’s own"
	line := o.tess.Get("/console/ledgers/shop/lines").Follows("Credit B3").Reads("a liability whose name begins with customers:")
	line.Presses("Book 7.00 EUR", "account", "customers:ann").Reads(asked)
	o.theo.Get(waiting).Reads("from bank to customers:ann").Lacks(warning)
	o.tess.Get(line.Path).Presses("Withdraw the request").Presses("Book 7.00 EUR", "account", "suspense").Reads(asked)
	o.theo.Get(waiting).Reads("suspense " + warning)
}

func TestColumnsAreTakenAsTheMessageWritesThem(t *testing.T) {
	t.Parallel()
	o := openTreasury(t, identity.Treasurer)
	const columns = "date=Day,amount=Sum,currency=In,reference=No,text=Why"
	file := "Day,Sum,In,No,Why\n2026-03-03,20.00,EUR,B2," + o.reference + "\n"
	for _, typed := range []string{columns, "'" + columns + "'", "--columns '" + columns + "'", `--columns="` + columns + `"`} {
		upload(o.tess, bankFiles, "tenant", "shop", "columns", typed, "@day.csv", file).Reads("1 line would be booked")
	}
}

func TestTheNoteOfABookingStaysOffTheCustomersStatement(t *testing.T) {
	t.Parallel()
	const note = "tell compliance"
	o := openTreasury(t, identity.Treasurer)
	consoletest.BankSays(o.Bank, "shop", o.morning())
	o.tess.Get("/console/ledgers/shop/lines").Follows("Credit B3").Presses("Book 7.00 EUR", "note", note).Reads(asked)
	o.theo.Get(waiting).Reads(note).Presses("Book 7.00 EUR").Reads("Booked 7.00 EUR")

	o.tess.Get(annsPage).Reads("Bank credit: " + o.reference).Lacks(note)
	statement := string(o.Send(http.MethodGet, o.shop.Key, "/ledger/v1/accounts/customers:ann/statement?format=csv", nil))
	if strings.Contains(statement, note) || strings.Count(statement, "Bank credit") != 3 {
		t.Errorf("the statement is\n%s", statement)
	}
	o.auditLog().Reads(note)
}

func TestTheAuthorOfARejectedRequestLearnsWhy(t *testing.T) {
	t.Parallel()
	const heading = "Your requests that were not carried out"
	o := openTreasury(t, identity.Treasurer)
	upload(o.tess, bankFiles, "tenant", "shop", "@day.sta", o.morning()).Presses("Import the file").Reads(asked)
	o.theo.Get(waiting).Presses("Reject request", "reason", "wrong file").Lacks(heading)
	o.tess.Get(waiting).Reads(heading, "Import of a bank file for shop", "theo", "wrong file")
}

func TestARequestAboutALineEndsWhenTheProgramBooksIt(t *testing.T) {
	t.Parallel()
	o := openTreasury(t, identity.Treasurer)
	consoletest.BankSays(o.Bank, "shop", o.morning())
	line := o.tess.Get("/console/ledgers/shop/lines").Follows("Debit B4")
	line.Presses("Dismiss the line", "note", "a test of the bank").Reads(asked)
	line.Presses("Book 1.50 EUR", "account", "fees").Reads(asked)
	card := o.theo.Get(line.Path).Reads("Booking of a statement line in shop: B4").Lacks("Dismissal", "Match…")

	id := regexp.MustCompile(`lin_\w+`).FindString(line.Path)
	o.shop.Posts("/bank/lines/"+id+"/book", map[string]any{"postings": []any{consoletest.Posting("fees", "bank", 1_50)}})
	card.Presses("Book 1.50 EUR").Reads("Not approved", "has been booked or dismissed in the meantime")
	o.theo.Get(waiting).Reads("This request cannot be approved now").Presses("Reject request").Reads("Rejected the request")
	o.has("fees", 1_50)
}

func TestALineIsMatchedWithASuggestedTransactionOrDismissed(t *testing.T) {
	t.Parallel()
	o := openTreasury(t, identity.Treasurer)
	o.shop.Posts("/transactions", map[string]any{"date": "2026-03-02", "postings": []any{consoletest.Posting("fees", "bank", 1_50)}})
	consoletest.BankSays(o.Bank, "shop", o.morning())
	lines := o.tess.Get("/console/ledgers/shop/lines")
	lines.Follows("Debit B4").Reads("Suggested: Same amount").Presses("Match 1.50 EUR").Reads(asked)
	lines.Follows("Credit B3").Presses("Dismiss the line", "note", "sent back by the bank").Reads(asked)
	o.theo.Get(waiting).Presses("Match 1.50 EUR").Presses("Dismiss the line").Reads("Nothing waits for you")
	o.has("fees", 1_50)
	o.has("customers:ann", 120_00)
}

func TestATreasurerDecidesPayoutsOneByOneOrManyAtOnce(t *testing.T) {
	t.Parallel()
	o := openTreasury(t, identity.Treasurer)
	var ids []string
	for _, reference := range []string{"one", "two", "three", "four"} {
		ids = append(ids, o.shop.PaysOut(reference, "Eva Example", 21_00))
	}
	first := o.tess.Get(waiting+"/"+ids[0]).Reads("Eva Example", consoletest.PayeeIBAN, "This takes effect immediately")
	late := o.theo.Get(waiting + "/" + ids[0])
	first.Presses("Pay 21.00 EUR").Reads("Approved 21.00 EUR")
	late.Presses("Reject 21.00 EUR", "note", "on second thought").Reads("Rejected 21.00 EUR")
	first.Presses("Pay 21.00 EUR")
	o.payoutIs(ids[0], "cancelled")
	o.tess.Get("/console/ledgers/shop/payouts/"+ids[0]).Reads("Rejected by theo", "on second thought")

	page := "/console/ledgers/shop/payouts/" + ids[1]
	o.tess.Get(page).Presses("Supply the address", "address.town", "Lyon", "address.country", "XX").Reads("Nothing was done").
		Presses("Supply the address", "address.country", "FR").Reads(asked)
	o.theo.Get(page).Reads("Lyon").Presses("Supply the address").Reads("Supplied the address")

	o.tess.Get("/console/ledgers/shop/payouts").Follows("Review the oldest pending payouts").Reads("3 payouts need", "63.00 EUR").
		Presses("Approve 3 payouts").Reads("3 of 3 done")
	o.payoutIs(ids[3], "approved")
	o.auditLog().Reads("tess approved payout "+ids[3]+" of 21.00 EUR in the ledger shop", "on second thought")
}

// namedOperator has a name at the machine, which whoever runs the tests may lack.
type namedOperator struct{ context.Context }

func (namedOperator) Origin() fsm.Origin {
	return fsm.Origin{Actor: fsm.Actor{Kind: fsm.Operator, ID: "coffer", From: "ann@a"}, RequestID: fsm.NewRequestID()}
}

func (namedOperator) Settled(fsm.Outcome) {}

func TestUnderDualControlAPayoutTakesTwoTreasurers(t *testing.T) {
	t.Parallel()
	o := openTreasury(t, identity.Treasurer)
	id := o.shop.PaysOut("one", "Eva Example", 21_00)
	update := settings.Update{By: "ann", Changes: []settings.Change{{Name: settings.DualControl.Name, Text: "1"}}}
	_, err := settings.UpdateSettings.Submit(namedOperator{t.Context()}, o.Node, update)
	if err != nil {
		t.Fatal(err)
	}
	const several = "/console/ledgers/shop/several-payouts"
	o.tess.Get(several).Presses("Approve 1 payout").Reads(asked)
	o.tess.Get(several).Reads("0 payouts need")
	o.payoutIs(id, "requested")
	o.theo.Get(several).Reads("tess has approved it").Presses("Approve 1 payout").Reads("1 of 1 done")
	o.payoutIs(id, "approved")
}

func TestTwoAccountantsCorrectAndReverse(t *testing.T) {
	t.Parallel()
	o := openTreasury(t, identity.Accountant)
	form := o.tess.Get(annsPage).Follows("Book a journal entry").Path + "&credit=fees&amount="
	o.tess.Get(form + "2,500").Reads("is ambiguous").Lacks("What will be booked")
	preview := o.tess.Get(form + "2,50").Reads("customers:ann 100.00 EUR −2.50 EUR 97.50 EUR")
	preview.Presses("Book 2.50 EUR", "note", "Fee of March").Reads(asked)
	preview.Presses("Book 2.50 EUR", "note", "Fee of March")
	o.theo.Get(form+"2.50").Presses("Book 2.50 EUR", "note", "Fee").Reads("A colleague’s request for the same item")

	card := o.theo.Get(waiting).Reads("1 decision waits", "tess asked", "Fee of March")
	moved := o.shop.Posts("/transactions", map[string]any{"postings": []any{consoletest.Posting("customers:ann", "fees", 10_00)}})
	o.theo.Get(waiting).Reads("90.00 EUR −2.50 EUR 87.50 EUR")
	card.Presses("Book 2.50 EUR").Reads("Booked 2.50 EUR")
	o.has("customers:ann", 87_50)

	o.tess.Get("/console/ledgers/shop/reversals/"+moved).Reads("87.50 EUR +10.00 EUR 97.50 EUR").Presses("Reverse the transaction", "note", "Charged twice").Reads(asked)
	o.theo.Get(waiting).Presses("Reverse the transaction").Reads("Reversed the transaction")
	o.has("customers:ann", 97_50)
	o.tess.Get(annsPage).Reads("Fee of March", "Charged twice")
	o.auditLog().Reads("request to book a journal entry in the ledger shop", "(2.50 EUR from customers:ann to fees)", "(10.00 EUR from fees to customers:ann)")
}

func TestRolesOfEarlierReleasesGainNothingWithoutTheSetting(t *testing.T) {
	t.Parallel()
	o := treasuryOf(pagetest.OpenProduction(t), identity.Accountant, identity.ScreeningOfficer)
	o.tess.Get(annsPage).Lacks("correcting entry", "Freeze")
	o.tess.Get("/console/ledgers/shop/correction?debit=customers:ann&credit=fees&amount=1").Reads("COFFER_STAFF_TASKS").Lacks("Book 1.00")
	o.tess.Get("/console/sanctions-lists").Reads("COFFER_STAFF_TASKS")
	if page := upload(o.tess, "/console/sanctions-lists", "@own.csv", ownList(3)); page.Status != http.StatusForbidden {
		t.Errorf("an upload is answered %d", page.Status)
	}
}

func TestOnePersonFreezesAnAccountAndTwoThawIt(t *testing.T) {
	t.Parallel()
	o := openTreasury(t, identity.Treasurer)
	officer := o.Enters(o.Hires("olga", identity.ScreeningOfficer))
	officer.Get(officer.Get(waiting).Follows("Freeze an account").Path+"?account=customers:ann").Lacks("100.00").
		Presses("Freeze the account", "note", "a court order").Reads("Froze the account", "Status Frozen")
	o.tess.Get(annsPage).Reads("Last freeze by staff olga", "a court order").Presses("Unfreeze the account", "note", "lifted").Reads(asked, "Status Frozen")
	officer.Get(waiting).Reads("Unfreezing of an account in shop: customers:ann", "lifted", "a court order").Presses("Unfreeze the account").Reads("Unfroze the account")
	o.tess.Get(annsPage).Reads("Status Open").Lacks("a court order")
	o.auditLog().Reads("olga froze the account customers:ann in the ledger shop", "a court order", "request to thaw the account customers:ann")
}

func TestTheAuthorOfAThawLearnsThatANewerFreezeHasEndedIt(t *testing.T) {
	t.Parallel()
	o := openTreasury(t, identity.Treasurer)
	o.Send("PATCH", o.shop.Key, "/ledger/v1/accounts/customers:ann", map[string]any{"status": "frozen"})
	account := o.theo.Get(annsPage)
	o.tess.Get(annsPage).Presses("Unfreeze the account", "note", "lifted").Reads(asked)
	account.Presses("Freeze the account", "note", "a court order")
	o.tess.Get(waiting).Reads("Unfreezing of an account in shop. This request was cancelled")
}

// ownList has some invented companies.
func ownList(entries int) string {
	rows := "id,type,name\n"
	for _, name := range []string{"Zarvox", "Quillomar", "Drenthyl"}[:entries] {
		rows += name + ",company," + name + " Trading\n"
	}
	return rows
}

func TestAnOfficerImportsAListAndTwoWeakenIt(t *testing.T) {
	t.Parallel()
	o := openTreasury(t, identity.ScreeningOfficer)
	const lists = "/console/sanctions-lists"
	upload(o.tess, lists, "list", "own", "@own.csv", ownList(3)).Reads("own would gain 3 entries and lose 0", "Drenthyl Trading", "This takes effect immediately").
		Presses("Import the list").Reads("Imported the list", "own Holds payments 1 3")
	refused := upload(o.tess, lists, "list", "own", "@own.csv", ownList(2)).Reads("The sanctions list was not changed", "would lose 1 of 3 entries")
	if _, typed := refused.Form("Preview"); typed.Get("list") != "own" {
		t.Errorf("the form has kept %v", typed)
	}
	upload(o.tess, lists, "list", "own", "shrink", "true", "@own.csv", ownList(2)).Presses("Import the list").Reads(asked, "own Holds payments 1 3")
	o.theo.Get(waiting).Reads("This import weakens the sanctions list", "Drenthyl Trading").Presses("Import the list").Reads("Imported the list")
	o.theo.Get(lists).Reads("own Holds payments 2 2")
	o.auditLog().Reads("tess imported the sanctions list own with 3 entries", "(entries removed: 1)")
}

func TestAttemptsThatARoleDoesNotAllowAreRecordedAtABoundedRate(t *testing.T) {
	t.Parallel()
	o := openTreasury(t, identity.Treasurer)
	const attempts = 30
	for range attempts {
		o.tess.Get("/console/ledgers/shop/correction").Reads("You do not have a role that can open this page")
	}
	o.Enters(o.Joins("eve")).Get("/console/ledgers").Reads("You do not have a role that can open this page")
	log := o.auditLog().Lacks("eve tried")
	recorded := strings.Count(log.Text, "tess tried what their roles do not allow (GET /ledgers/{ledger}/correction)")
	if recorded < 5 || recorded > 10 { // The attempts may fall into two minutes.
		t.Errorf("%d of %d attempts are recorded:\n%s", recorded, attempts, log.Text)
	}
}

// A node without a vote may not import, so the import stops at once there.
func TestAnImportThatHasStoppedGoesOnAtAnotherNode(t *testing.T) {
	t.Parallel()
	leader, follower := pagetest.OpenPair(t, "AEVION_FOUR_EYES", "1")
	o := treasuryOf(leader, identity.Treasurer)
	upload(o.tess, bankFiles, "tenant", "shop", "@day.sta", o.morning()).Presses("Import the file").Reads(asked)
	o.theo.At(follower).Get(waiting).Presses("Import the file").After(importing).Reads("The import has not finished")
	o.tess.Get(waiting).Reads("Unfinished import for shop").Presses("Continue import").After(importing).Reads("1 line was booked")
	o.tess.Get(waiting).Lacks("Unfinished import")
	o.has("customers:ann", 120_00)
}

func TestADaysWorkInABrowser(t *testing.T) {
	t.Parallel()
	b := pagetest.OpenProduction(t, "COFFER_STAFF_TASKS", "1")
	o := treasuryOf(b, identity.Treasurer, identity.Accountant)
	payout := o.shop.PaysOut("one", pagetest.Hostile, 21_00)
	consoletest.BankSays(b, "shop", o.morning())
	o.tess.Get("/console/ledgers/shop/correction?debit=customers:ann&credit=fees&amount=1").Presses("Book 1.00 EUR", "note", pagetest.Hostile)
	r := pagetest.NewReader(t)
	r.Enters(b, b.Hires("rita", identity.Treasurer, identity.Accountant, identity.ScreeningOfficer))
	for _, page := range [][2]string{
		{"treasury-queue", waiting}, {"treasury-payout", "/console/ledgers/shop/payouts/" + payout}, {"treasury-several", "/console/ledgers/shop/several-payouts"},
		{"treasury-reconcile", reconciliation}, {"treasury-files", bankFiles}, {"treasury-lists", "/console/sanctions-lists"},
		{"treasury-correction", "/console/ledgers/shop/correction?debit=customers:ann&credit=fees&amount=3"},
	} {
		r.Open(b.URL + page[1])
		r.Looks(page[0])
	}
	r.Writes("Description", "By keyboard\r")
	r.Reads(asked)
}
