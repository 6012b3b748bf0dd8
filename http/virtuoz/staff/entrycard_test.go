package staff_test

import (
	"strings"
	"testing"
	"time"

	"coffer/fsm/product/virtuoz/rbac"
	"coffer/http/service/page/pagetest"
)

// entryDesk has two operators, and a customer with 100.00 USD.
type entryDesk struct {
	house
	dana, timur *pagetest.Client
	zarina      pagetest.Person
}

func openEntryDesk(t *testing.T) *entryDesk {
	h := open(t, "AEVION_FOUR_EYES", "1", "VIRTUOZ_SUSPENSE", "0", "VIRTUOZ_BANK_ACCOUNT", "Example LLP;KZ86125KZT5004100100;KCJBKZKX")
	d := &entryDesk{house: h, zarina: h.registers("zarina", rbac.Customer)}
	d.dana = h.enters(h.registers("dana", rbac.Operator))
	d.timur = h.enters(h.registers("timur", rbac.Operator))
	d.enter("manual_credit", "100", "opening")
	d.timur.Get(root).Reads("funding:virtuoz:USD:bank").Presses("Approve 100.00", "note", "Seen").Reads("Approved")
	return d
}

func (d *entryDesk) enter(kind, amount, reference string) *pagetest.Page {
	return d.dana.Get(root+"/users/"+d.zarina.ID).
		Presses("Make the entry", "type", kind, "amount", amount, "currency", "USD", "external_reference", reference, "description", "By hand")
}

// states imports one line of 7.00 USD under the bank's id BACK.
func (d *entryDesk) states(side, isReversal string) {
	d.imports(strings.NewReplacer("CRDT", side, ">true<", ">"+isReversal+"<").Replace(reversedDebit))
}

func (d *entryDesk) clears(button string) {
	d.dana.Get(root+"/reconcile").FollowsPath("line=").Presses(button, "payee", d.zarina.Email).Reads("A second person must approve this")
	d.timur.Get(root).Presses(button)
}

func TestAManualEntryIsStaleOnceItsGroundsAreGone(t *testing.T) {
	for name, c := range map[string]struct {
		side, kind, reference string
		happens               func(*entryDesk)
		says, balance         string
	}{
		"its line is taken":           {"DBIT", "manual_debit", "BACK", func(d *entryDesk) { d.clears("Take 7.00") }, "has already moved the same amount", "93.00 USD"},
		"a mistyped line is credited": {"CRDT", "manual_credit", "BAKC", func(d *entryDesk) { d.clears("Credit 7.00") }, "has already moved the same amount", "107.00 USD"},
		"its line is recalled":        {"CRDT", "manual_credit", "BACK", func(d *entryDesk) { d.states("DBIT", "true") }, "has recalled the incoming payment", "100.00 USD"},
	} {
		t.Run(name, func(t *testing.T) {
			d := openEntryDesk(t)
			d.states(c.side, "false")
			d.enter(c.kind, "7", c.reference)
			card := d.timur.Get(root).Lacks("stale", "cannot be approved")
			c.happens(d)
			card.Presses("Approve 7.00", "note", "Seen").Reads("invalid_state")
			d.timur.Get(root).Reads("This entry cannot be approved", c.says).Lacks("Approve…", "Withdraw the entry")
			d.dana.Get(root).Follows("Manual").Presses("Withdraw the entry").Reads("Withdrew the entry")
			d.dana.Get(root + "/users/" + d.zarina.ID).Reads(c.balance + " 0.00 USD")
		})
	}
}

func TestTheLineOfAManualDebitIsNotTakenAgain(t *testing.T) {
	d := openEntryDesk(t)
	d.states("DBIT", "false")
	d.enter("manual_debit", "7", "BACK")
	d.timur.Get(root).Reads("The bank statement shows a debit of 7.00 USD").Presses("Approve 7.00", "note", "Seen")
	d.dana.Get(root+"/reconcile").FollowsPath("line=").Presses("Take 7.00", "payee", d.zarina.Email).Reads("has already been booked")
}

func TestALineThatWasTakenIsNotDebitedByHand(t *testing.T) {
	d := openEntryDesk(t)
	d.states("DBIT", "false")
	d.clears("Take 7.00")
	d.enter("manual_debit", "7", "BACK").Reads("Not entered", "external_reference_used")
}

func TestARecallThatIsBookedIsNotDebitedByHandUnderTheIDOfItsCredit(t *testing.T) {
	d := openEntryDesk(t)
	d.states("CRDT", "false")
	d.clears("Credit 7.00")
	d.states("DBIT", "true")
	d.enter("manual_debit", "7", "BACK").Reads("external_reference_used")
}

func TestAMistypedManualDebitMakesTheTakingOfItsLineStale(t *testing.T) {
	d := openEntryDesk(t)
	d.states("DBIT", "false")
	d.dana.Get(root+"/reconcile").FollowsPath("line=").Presses("Take 7.00", "payee", d.zarina.Email)
	d.enter("manual_debit", "7", "BAKC")
	d.timur.Get(root).Lacks("stale", "The effect of this request has changed").Presses("Approve 7.00", "note", "Seen").Reads("The effect of this request has changed").Lacks("Approve…")
}

func TestThePayerGetsWhatTheBankHasNotRecalled(t *testing.T) {
	d := openEntryDesk(t)
	d.states("CRDT", "false")
	d.imports(strings.NewReplacer("CRDT", "DBIT", "7.00", "3.00").Replace(reversedDebit))
	for range 2 { // The first is the recall, and the second that part of the credit.
		d.dana.Get(root).Presses("Book 3.00 USD as a charge")
		d.timur.Get(root).Presses("Book 3.00 USD as a charge").Reads("Booked 3.00 USD")
	}
	d.dana.Get(root).Presses("Return 4.00 USD", "name", "Eva Example", "account", "DE89370400440532013000")
	d.timur.Get(root).Reads("Partial return of your transfer of 2026-03-02, reference BACK”").Presses("Return 4.00 USD").Reads("Approved the return")
}

func TestTheApproverOfALineReadsThatItsAmountWasCreditedByHand(t *testing.T) {
	d := openEntryDesk(t)
	d.enter("manual_credit", "7", "PORTAL")
	d.timur.Get(root).Presses("Approve 7.00", "note", "Seen")
	d.states("CRDT", "false")
	d.dana.Get(root+"/reconcile").FollowsPath("line=").Presses("Credit 7.00", "payee", d.zarina.Email)
	d.timur.Get(root).Reads("Staff credited the same amount manually under the reference PORTAL")
}

func TestALineThatWasCreditedIsNotCreditedByHandUnderAnotherReference(t *testing.T) {
	d := openEntryDesk(t)
	d.creditsLineOf(7)
	d.enter("manual_credit", "7", "PORTAL").Reads("Not entered", "A bank statement already credited this amount to the customer within the last week")
}

func TestTheApproverOfAManualCreditReadsOfAnOlderLineWithItsAmount(t *testing.T) {
	d := openEntryDesk(t)
	d.creditsLineOf(8)
	d.enter("manual_credit", "7", "PORTAL")
	d.timur.Get(root).Reads("A bank statement already credited the same amount", "under the reference BACK")
}

// creditsLineOf imports a credit of 7.00 USD that the bank has booked some days ago, and gives it to the customer.
func (d *entryDesk) creditsLineOf(daysAgo int) {
	day := d.Clock.Now().UTC().AddDate(0, 0, -daysAgo).Format(time.DateOnly)
	d.imports(strings.NewReplacer(">true<", ">false<", "2026-03-02", day).Replace(reversedDebit))
	d.clears("Credit 7.00")
}
