package simulate

import (
	"bytes"
	"math/rand/v2"
	"slices"
	"strings"
	"time"

	"coffer/http/service/bank/banklink/double"
	"coffer/node/command/operator"
)

const (
	// openingDeposit lets a customer pay for a year, and openingCapital covers the bank's charges and the loans.
	openingDeposit = 3_000_000
	openingCapital = 90_000_000
)

// bankSide is the bank that holds a tenant's account, and the files that have gone between the two.
type bankSide struct {
	accountName string // of the bank account
	accountPlan
	bank        *double.Bank
	past        []double.Movement // of the days that the bank has closed
	purposes    map[int]purpose   // by the number of a movement, for those that name no payout
	parts       map[string]*order // the lost payouts whose lines staff have split off a sum, by the references of those lines
	mistakes    []double.Movement // that only a wrong file has
	mistakeDays map[int]time.Time // by their numbers
	lastRefusal string            // of a line in the console, for whoever reads a failure
	isMisstated bool              // the bank has yet to correct its latest file
	rests       bool              // it writes a statement on each banking day, and on no other
	statedOn    time.Time         // the day of its latest statement
	misstatedOn time.Time         // of the latest wrong file
	statements  []closedDay       // the day and the balance of each true one
	closedDays  []closedDay       // of a bank that rests, until the judge has seen their balances
	waits       map[int]*wait     // of the lines that a story counts, by the numbers of their movements
	link        *link             // nil while an operator carries the files
	sent        []string          // paths of the files that an operator has carried
	imported    []string          // likewise, in the order of their first import
	corrections map[string]int    // how many the program has followed, by payee in the US
	returnIDs   map[string]string // of returns to payers in the US, by their identification numbers
}

type purposeKind int

const (
	customersMoney purposeKind = iota
	ownMoney
	bankCharge
	inTheBooks // The books have the money already, so staff close the line.
	betweenOwnAccounts
)

// purpose is what staff can find out about a movement by asking the bank or the payer.
type purpose struct {
	kind     purposeKind
	customer string
	credit   *credit // that it is or recalls; nil for others

	transfer *ownTransfer // of which it is one side; nil for others
	isPlain  bool         // the credit has its customer's deposit reference or virtual account number, and nothing that disagrees
}

func (t *tenant) openBank(iban, currency string) {
	t.bank = double.New(iban, currency, t.today)
	t.purposes = map[int]purpose{}
	t.parts = map[string]*order{}
	t.waits = map[int]*wait{}
	t.mistakeDays = map[int]time.Time{}
	if t.isInUS() {
		t.enrolForACH()
	}
}

func (t *tenant) payInOpeningMoney() {
	for i, name := range customerNames {
		t.payIn(name, openingDeposit+int64(i), t.bankAPI().payInText(name))
	}
	t.explain(t.bank.Book(double.Movement{Amount: openingCapital, Text: "Capital"}), purpose{kind: ownMoney})
	t.passDays(1)
	t.importAll()
	t.clearLines()
}

// movements is the bank's portal.
func (t *tenant) movements() []double.Movement { return slices.Concat(t.past, t.bank.Bookings) }

func (t *tenant) explain(m double.Movement, p purpose) { t.purposes[m.Number] = p }

func (t *tenant) lastMovement() double.Movement { return t.bank.Bookings[len(t.bank.Bookings)-1] }

// objectOf names a credit in the report of meetings. Each bank counts its references from one.
func (t *tenant) objectOf(c *credit) string { return t.tenantAt(c.bankAccount) + c.reference }

func (t *tenant) useSwift(step) { t.bank.Swift = true }

func (t *tenant) useNotices(step) {
	if !t.isInUS() {
		t.bank.Random = rand.New(rand.NewPCG(1, 1))
	}
}

func (t *tenant) deposit(s step) {
	customer := s.arguments[0]
	reference := t.bankAPI().payInText(customer)
	text := map[string]string{"with-reference": reference, "without-reference": "Thank you", "mistyped": reference[:len(reference)-1]}[s.arguments[2]]
	t.payIn(customer, 1+s.number(1), text)
	if text == reference && t.hasSeveralBanks() {
		t.notePlainCredit()
	}
}

// depositQuoting has a payer choose an end-to-end id that is the reference of the oldest transfer, which may be archived.
func (t *tenant) depositQuoting(s step) {
	if len(t.payments) == 0 {
		return
	}
	customer := s.arguments[0]
	t.bookCredit(customer, double.Movement{Amount: 1 + s.number(1), Text: "Top-up " + t.bankAPI().payInText(customer), EndToEnd: t.payments[0].reference})
}

func (t *tenant) payIn(customer string, amount int64, text string) {
	t.bookCredit(customer, double.Movement{Amount: amount, Text: "Top-up " + text})
}

func (t *tenant) bookCredit(customer string, m double.Movement) {
	m.Payer = fullNames[customer]
	m = t.bank.Book(m)
	if t.bank.Random != nil && m.Number%2 == 0 {
		t.bank.Notify(m)
	}
	t.noteCredit(customer, m)
}

// noteCredit enters a credit that the bank has booked into the records.
func (t *tenant) noteCredit(customer string, m double.Movement) {
	c := &credit{bankAccount: t.accountName, reference: m.Reference, customer: customer, amount: m.Amount}
	t.credits = append(t.credits, c)
	t.explain(m, purpose{customer: customer, credit: c})
	t.meetings.begin(t.objectOf(c), feature(t.name), deposits)
	t.meetStop(t.objectOf(c), customer)
	if t.gone[customer] {
		t.meetings.note(t.objectOf(c), leaving)
	}
}

func (t *tenant) recall(s step) {
	mayBeRecalled := func(c *credit) bool {
		return c.bankAccount == t.accountName && !c.isRecalled && !c.goesBack && c.recalledPart == 0
	}
	c, _, found := fromNewest(those(t.credits[len(customerNames):], mayBeRecalled), s.number(0))
	if !found {
		return
	}
	c.isRecalled = true
	m := double.Movement{Amount: c.amount, Reference: c.reference}
	if s.arguments[1] == "silently" {
		t.bank.TakeBack(m)
	} else {
		t.bank.Reverse(m)
	}
	t.explain(t.lastMovement(), purpose{customer: c.customer, credit: c})
	t.meetings.begin(t.objectOf(c), recalls)
}

func (t *tenant) charge(s step) {
	o, _, found := fromNewest(those(t.ordersHere(), func(o *order) bool { return o.timesPaid > 0 && o.amount > 500 }), 0)
	endToEnd := ""
	if found && s.arguments[0] == "a-payout" {
		endToEnd = o.digits()
		t.meetings.note(o.reference, bankHabits)
	}
	t.bank.Charge(endToEnd, 35)
	t.explain(t.lastMovement(), purpose{kind: bankCharge})
}

// passDays has each bank write its statement, and moves all clocks on to a later morning. That is one on which no bank rests.
func (w *world) passDays(days int64) {
	w.today = w.today.AddDate(0, 0, int(days))
	for w.isDayOfRest() {
		w.today = w.today.AddDate(0, 0, 1)
	}
	for _, t := range w.tenantsWithBanks() {
		if cards, hasCards := t.api.(*vaultsPayAPI); hasCards {
			cards.settleWithTheNetwork()
		}
		t.atEachBank(func() {
			t.writeStatement()
			t.passDaysBetween()
		})
	}
	w.clock.Advance(max(time.Hour, w.today.Sub(w.clock.Now())))
}

// writeStatement has the bank state all that it has booked since its last statement. For a retired account, it writes none
// unless it has something to say, or staff have asked for one.
func (t *tenant) writeStatement() {
	t.bank.DebitWhatIsDue()
	hasNews := len(t.bank.Bookings) > 0 || len(t.bank.LateReports) > 0 || t.isMisstated
	if t.isRetired && !hasNews && !t.owesStatement {
		return
	}
	t.owesStatement = false
	t.countLateLines()
	for _, m := range t.bank.Bookings {
		t.logEvent("  the bank of %s has booked %+v", t.account(), m)
	}
	t.past = append(t.past, t.bank.Bookings...)
	t.bank.State()
	t.statements = append(t.statements, closedDay{day: t.bank.Today, balance: t.bank.Balance})
	t.statedOn = t.bank.Today
	t.isMisstated = false
}

// night lets days pass.
func (w *world) night(s step) {
	for _, t := range w.tenants {
		t.readOutcomes()
	}
	w.passDays(s.number(0))
}

func (t *tenant) importFiles(s step) {
	switch s.arguments[0] {
	case "newest-only":
		last := max(0, len(t.bank.Outbox)-1)
		newest := slices.Clone(t.bank.Outbox[last:])
		t.bank.Outbox = t.bank.Outbox[:last]
		t.importNew(newest)
	case "reversed":
		slices.Reverse(t.bank.Outbox)
		t.importAll()
	default:
		t.importAll()
	}
}

// importAll ends with an empty outbox, although the bank answers what a link sends while it fetches.
func (t *tenant) importAll() {
	for len(t.bank.Outbox) > 0 {
		files := t.bank.Outbox
		t.bank.Outbox = nil
		t.importNew(files)
	}
	t.readOutcomes()
	t.judgeReports()
	t.judgeSettled()
	t.judgeAgreement()
	t.judgeSeveralBanks()
}

func (t *tenant) importNew(files []double.File) {
	for _, f := range files {
		t.logEvent("  %s gets %s", t.account(), f.Name)
	}
	if t.link != nil {
		t.fetch(files)
		return
	}
	for _, f := range files {
		path := t.write(f.Name, []byte(f.Text))
		t.imported = append(t.imported, path)
		t.importFile(path)
	}
}

func (t *tenant) importAgain(s step) {
	path, _, found := fromNewest(t.filesFromTheBank(), s.number(0))
	if found {
		t.importFile(path)
	}
}

// importFilesAbout imports again what the bank has said about a payout that the books did not know then.
// Such an import matches waiting lines anew, so a credit whose return has failed may reach a customer whom the backup still has.
func (t *tenant) importFilesAbout(o *order) {
	failed := those(t.bankAPI().waitingLines(), func(l line) bool { return l.Reason == "return_failed" })
	for _, path := range t.filesFromTheBank() {
		isAbout := o.isACH || bytes.Contains(t.readBankFile(path), []byte(o.digits()[:16])) // The debit of a NACHA file names no payout.
		if isAbout && !strings.HasSuffix(path, ".csv") {
			t.importFile(path)
		}
	}
	waiting := t.bankAPI().waitingLines()
	for _, l := range failed {
		isBooked := !slices.ContainsFunc(waiting, func(now line) bool { return now.ID == l.ID })
		if c := t.purposes[t.movementOf(l).Number].credit; c != nil && isBooked {
			c.goesBack = false
		}
	}
}

func (t *tenant) importFile(path string) {
	t.must(t.together(func(o *operator.Operator) error {
		file := operator.BankFile{Tenant: t.name, Path: path}
		if strings.HasSuffix(path, ".csv") { // Other files name their bank account.
			file = t.csvFile(path)
		}
		if strings.HasSuffix(path, withdrawalName) {
			file.Columns = withdrawalColumns
		}
		_, err := o.Import(t.ctx, file)
		return err
	}))
}
