package safeguarding_test

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"coffer/fsm"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/money"
	"coffer/fsm/payment"
	"coffer/http/api/personal"
	"coffer/http/api/secret"
	"coffer/http/service/bank/bankfile"
	"coffer/http/service/bank/bankimport"
	"coffer/http/service/bank/banklink/double"
	"coffer/store"
)

// habit is something that a bank does in one week and not in another.
type habit string

const (
	repeats         habit = "repeats files"
	reorders        habit = "reorders files"
	rebooks         habit = "reverses a wrong credit and books the right one"
	addsLine        habit = "corrects a statement that lacks a credit"
	withdrawsLine   habit = "corrects a statement that has a credit too many"
	changesAmount   habit = "corrects an amount in a statement"
	netsBatch       habit = "debits a batch as one sum"
	netsCharge      habit = "credits less than its notice says"
	rejectsCopy     habit = "rejects the copy of a file"
	rejectsPayout   habit = "rejects a payout"
	returnsPayout   habit = "returns a payout"
	recalls         habit = "recalls a credit"
	recallsSilently habit = "recalls a credit without naming it"
	recallsSpent    habit = "recalls a credit that is spent"
)

var (
	// harmless habits leave nothing open, once the operator has followed the advice of alarms and notes.
	harmless = []habit{repeats, reorders, rebooks, netsBatch, rejectsCopy, rejectsPayout, returnsPayout, recalls}
	// lossless ones cost no money, but a person may have to close lines that wait as possible repeats.
	lossless = append([]habit{addsLine}, harmless...)
	// harmful ones can leave the books with other money than the bank has.
	harmful = []habit{withdrawsLine, changesAmount, netsCharge, recallsSilently, recallsSpent}
)

const (
	weekDays = 5
	idleDays = 2 // follow them, and have a statement without bookings
	// usersMoney is what the partner gives its user before the week. It covers all payouts.
	usersMoney = 500_000
)

// week is a partner, its user and an operator who deal with a simulated bank.
type week struct {
	*desk
	partner  *bank.Partner
	importer bankimport.Importer
	random   *rand.Rand
	model    *double.Bank

	due   map[habit]int // the day on which the bank shows each of its habits
	shown map[habit]bool

	credits  []double.Movement // that the bank may still recall
	orders   int
	given    ledger.Amount // to the user
	imported []double.File
	alarmed  bool     // an alarm was up after some step
	steps    []string // for the report of a failure
}

func newWeek(t *testing.T, seed uint64, habits []habit) *week {
	t.Helper()
	d, partner := qash(bank.New(t, fsmtest.Options{Unchecked: true})) // A replay of the log would take longer than the week.
	d.Set("QASH_HOLDER_ADDRESS", ";;;Frankfurt;DE")
	w := &week{desk: d, partner: partner, random: rand.New(rand.NewPCG(seed, 0)), due: map[habit]int{}, shown: map[habit]bool{}}
	w.model = double.New(iban, "COP", d.Clock.Std())
	w.model.Random = w.random
	w.model.Swift = w.random.IntN(2) == 0
	for _, h := range habits {
		w.due[h] = 1 + w.random.IntN(weekDays)
	}

	given, err := secret.NewDataKeys("the-data-key-of-the-weeks-at-a-bank")
	w.must(err)
	keys, err := personal.New(personal.Options{Given: given, Reader: d})
	w.must(err)
	first, err := keys.First()
	w.must(err)
	w.AsNode(func() { fsmtest.Must(w.Machine, identity.UseKeyVersion, first) })
	w.importer = bankimport.Importer{Reader: d, Proposer: w.Proposer(), Personal: keys}

	w.model.Book(double.Movement{Amount: 2 * usersMoney, Text: w.payIn()})
	w.endDay()
	w.takeAll()
	w.give(usersMoney)
	return w
}

// run lets the days pass, and imports all that the bank has written. It checks after every step.
func (w *week) run() {
	for day := 1; day <= weekDays; day++ {
		w.payInto(day)
		w.payOut(day)
		w.recall(day)
		w.fetch()
		w.misstate(day)
		w.endDay()
		w.fetch()
	}
	for range idleDays {
		w.endDay()
	}
	if w.has(reorders) {
		slices.Reverse(w.model.Outbox)
	}
	w.takeAll()
}

// askTheBank fails those payouts in doubt that the bank says it will never pay, as their alarm advises.
func (w *week) askTheBank() {
	var unpaid []store.ID
	w.Bank.Read(func(v *store.View) {
		for _, p := range payment.PayoutsInDoubt(v, w.api) {
			if w.model.Rejected[strings.TrimPrefix(string(p.ID), "pay_")] {
				unpaid = append(unpaid, p.ID)
			}
		}
	})
	for _, id := range unpaid {
		w.outcome(payment.Outcome{Payout: id, Returned: true, External: "call about " + string(id)})
		w.check("a payout in doubt is failed by hand")
	}
}

// followAdvice ends the doubts, and imports each file once more in the bank's order, as alarms and notes advise.
func (w *week) followAdvice() {
	w.askTheBank()
	bySerial := map[int]double.File{}
	for _, f := range w.imported {
		bySerial[f.Serial] = f
	}
	for _, serial := range slices.Sorted(maps.Keys(bySerial)) {
		w.take(bySerial[serial])
	}
}

func (w *week) has(h habit) bool { return w.due[h] != 0 }

// shows reports whether a habit is due on a day. The caller then lets the bank act on it.
func (w *week) shows(h habit, day int) bool {
	if w.due[h] != day {
		return false
	}
	w.shown[h] = true
	return true
}

func (w *week) payIn() string { return "Top-up " + payment.PayInReference(w.partner.Tenant) }

// amount is often one of two round sums, so that bookings look alike.
func (w *week) amount() int64 {
	if w.random.IntN(2) == 0 {
		return 1000 * (1 + w.random.Int64N(2))
	}
	return 100 + w.random.Int64N(5000)
}

func (w *week) give(amount ledger.Amount) {
	w.partner.Deposit(w.partner.Pesos, amount)
	w.given += amount
	w.check(fmt.Sprint("the partner gives its user ", amount))
}

func (w *week) payInto(day int) {
	for range 1 + w.random.IntN(2) {
		w.credits = append(w.credits, w.model.Credit(w.amount(), w.payIn()))
	}
	if w.shows(rebooks, day) {
		right := w.amount()
		w.model.Reverse(w.model.Credit(10*right, w.payIn()))
		w.model.Credit(right, w.payIn())
	}
	if w.shows(netsCharge, day) {
		gross := 100_000 + w.amount() // like no other credit, so its notice is booked and does not wait as a repeat
		w.model.CreditNet(gross, 1+w.random.Int64N(50), w.payIn())
	}
}

// payOut sends a file of payouts on the first day, on some others, and on each on which a habit needs one.
func (w *week) payOut(day int) {
	h := double.Handling{AsOneSum: w.shows(netsBatch, day), RejectsFirst: w.shows(rejectsPayout, day)}
	sendsTwice := w.shows(rejectsCopy, day)
	comesBack := w.shows(returnsPayout, day)
	if h == (double.Handling{}) && !sendsTwice && !comesBack && day > 1 && w.random.IntN(3) > 0 {
		return
	}
	h.AsOneSum = h.AsOneSum || w.has(netsBatch)
	file := w.export(2 + w.random.IntN(2))
	receipt, err := w.model.Receive(file, h)
	w.must(err)
	if sendsTwice {
		w.sendAgain(file, receipt.ID)
	}
	if comesBack {
		w.model.BringBack(receipt.Paid[w.random.IntN(len(receipt.Paid))])
	}
}

// sendAgain gives the bank a copy of a file, at once or after some of its answers have been imported.
func (w *week) sendAgain(file []byte, id string) {
	if w.random.IntN(2) == 0 {
		w.fetch()
	}
	reason := double.CopyReasons[w.random.IntN(len(double.CopyReasons))]
	accepted := slices.ContainsFunc(w.imported, func(f double.File) bool { return f.Accepts == id })
	if accepted && w.random.IntN(2) == 0 {
		reason = double.NoFunds
	}
	_, err := w.model.Receive(file, double.Handling{CopyReason: reason})
	w.must(err)
}

// export orders payouts, and returns their pain.001.
func (w *week) export(count int) []byte {
	for range count {
		w.orders++
		fsmtest.Must(w.Machine, payment.OrderPayout, bank.Payout(ledger.Amount(w.amount()), fmt.Sprint(w.orders)))
	}
	batch := bankfile.Batch{Batch: bank.By(w.Bank, bank.Root, payment.ExportPayouts, payment.Export{Tenant: w.api})}
	payee := payment.BankAccount{Number: "DE02120300000000202051", Owner: "Eva Example", BIC: "BYLADEM1001"}
	payee.Address = money.Address{Town: "Berlin", Country: "DE"}
	w.Bank.Read(func(v *store.View) {
		for _, p := range payment.InBatch(v, w.api, batch.Number) {
			batch.Payouts = append(batch.Payouts, bankfile.Payout{ID: string(p.ID), Amount: p.Amount, Currency: p.Currency, Method: p.Method, To: payee})
		}
	})
	file, err := bankfile.Write(bankfile.Pain001, &batch)
	w.must(err)
	w.check(fmt.Sprintf("%d payouts are exported", count))
	return file
}

func (w *week) recall(day int) {
	if w.shows(recalls, day) {
		w.model.Reverse(w.someCredit())
	}
	if w.shows(recallsSilently, day) {
		w.model.TakeBack(w.someCredit())
	}
	// This comes last, because a partner in debt can order no more payouts.
	if day == weekDays && w.has(recallsSpent) {
		credit := w.model.Book(double.Movement{Amount: usersMoney, Text: w.payIn()}) // more than later credits make good
		w.model.Notify(credit)
		w.takeAll()
		w.give(w.partner.Position().Balance)
		w.model.Reverse(credit)
		w.shown[recallsSpent] = true
	}
}

// someCredit returns a credit of today or of an earlier day that has not been recalled.
func (w *week) someCredit() double.Movement {
	if len(w.credits) == 0 {
		return w.model.Credit(w.amount(), w.payIn())
	}
	at := w.random.IntN(len(w.credits))
	credit := w.credits[at]
	w.credits = slices.Delete(w.credits, at, at+1)
	return credit
}

// misstate lets the bank send a statement with the mistakes that are due.
func (w *week) misstate(day int) {
	var wrong []double.Movement
	var right []double.Movement
	if w.shows(addsLine, day) {
		right = append(right, double.Movement{Amount: w.amount(), Text: w.payIn()})
	}
	if w.shows(withdrawsLine, day) {
		wrong = append(wrong, w.model.Numbered(double.Movement{Amount: w.amount(), Text: w.payIn()}))
	}
	if w.shows(changesAmount, day) {
		m := double.Movement{Amount: w.amount(), Reference: "TYPED", Text: w.payIn()}
		right = append(right, m)
		m.Amount += 90
		wrong = append(wrong, m)
	}
	if len(wrong)+len(right) == 0 {
		return
	}
	w.model.Misstate(slices.Concat(w.model.Bookings, wrong))
	for _, m := range right {
		w.model.Book(m)
	}
}

func (w *week) endDay() {
	w.model.CloseDay()
	w.Advance(store.Day)
}

// fetch imports what the bank has ready. A bank that reorders keeps some files for later.
func (w *week) fetch() {
	files := w.model.Outbox
	ready := len(files)
	if w.has(reorders) {
		w.random.Shuffle(len(files), func(i, j int) { files[i], files[j] = files[j], files[i] })
		ready = w.random.IntN(len(files) + 1)
	}
	w.model.Outbox = files[ready:]
	for _, f := range files[:ready] {
		w.takeNew(f)
	}
	if w.has(repeats) {
		w.take(w.imported[w.random.IntN(len(w.imported))])
		w.shown[repeats] = true
	}
}

func (w *week) takeAll() {
	for _, f := range w.model.Outbox {
		w.takeNew(f)
	}
	w.model.Outbox = nil
}

func (w *week) takeNew(f double.File) {
	if slices.ContainsFunc(w.imported, func(before double.File) bool { return before.Serial > f.Serial }) {
		w.shown[reorders] = true
	}
	w.take(f)
}

func (w *week) take(f double.File) {
	w.imported = append(w.imported, f)
	_, err := w.importer.Import(w.Context(), bankimport.Request{Origin: fsm.Origin{Actor: bank.Root}, Tenant: w.api, File: strings.NewReader(f.Text)})
	if err != nil {
		w.Fatalf("%s: %v\n%s", f.Name, err, f.Text)
	}
	w.check(f.Name)
}
