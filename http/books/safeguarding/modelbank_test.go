package safeguarding_test

import (
	"encoding/xml"
	"fmt"
	"math/rand/v2"
	"slices"
	"strconv"
	"strings"
	"time"
)

// modelBank holds one account in pesos. It imports nothing of Coffer, so its balance and its record of
// payouts are an independent measure of the books. All that it says goes into files.
type modelBank struct {
	random *rand.Rand
	swift  bool // its statements are MT940, and otherwise camt.053

	today    time.Time
	day      int // counts the days, and numbers the statements
	opening  int64
	balance  int64
	bookings []movement // of today
	count    int        // of all bookings

	paid     map[string]movement // the debit of each payout that has not come back, by EndToEndId
	rejected map[string]bool     // the payouts that it will never pay
	received map[string]bool     // the MsgId of each file of payouts
	outbox   []bankFile
	written  int
}

// movement is one booking on the account. A debit is below zero.
type movement struct {
	number, day int
	amount      int64
	reference   string
	text        string
	endToEnd    string
	reversal    bool
	batch       string     // the id of a file whose payouts are debited as one sum
	shares      []movement // those payouts, which no file lists
}

// bankFile is a file of the bank, with what it says in the bank's own terms.
type bankFile struct {
	serial   int
	name     string
	text     string
	closing  *closingBalance // of a statement
	notified []movement      // by a notice
	accepts  string          // the MsgId that a status report accepts
}

// closingBalance is what a statement says. A correction has a higher issue than what it corrects.
type closingBalance struct {
	day, issue int
	amount     int64
}

func newModelBank(random *rand.Rand, today time.Time) *modelBank {
	return &modelBank{
		random: random, swift: random.IntN(2) == 0, today: today, day: 1,
		paid: map[string]movement{}, rejected: map[string]bool{}, received: map[string]bool{},
	}
}

func (b *modelBank) send(f bankFile) {
	b.written++
	f.serial = b.written
	b.outbox = append(b.outbox, f)
}

// numbered gives a movement its number and its day, and a reference unless it has one.
func (b *modelBank) numbered(m movement) movement {
	b.count++
	m.number, m.day = b.count, b.day
	if m.reference == "" {
		m.reference = fmt.Sprint("B", m.number)
	}
	return m
}

// book moves the balance. Only the statement will say so.
func (b *modelBank) book(m movement) movement {
	m = b.numbered(m)
	b.balance += m.amount
	b.bookings = append(b.bookings, m)
	return m
}

// notify sends a notice of a booking. The implied ones are those without which it cannot have happened.
func (b *modelBank) notify(m movement, implied ...movement) {
	notified := m.shares
	if len(notified) == 0 {
		notified = []movement{m}
	}
	b.send(bankFile{name: "notice of " + m.reference, text: camt054(b.today, m), notified: slices.Concat(notified, implied)})
}

// bookAndPerhapsNotify gives notice of every other booking.
func (b *modelBank) bookAndPerhapsNotify(m movement, implied ...movement) movement {
	m = b.book(m)
	if b.random.IntN(2) == 0 {
		b.notify(m, implied...)
	}
	return m
}

func (b *modelBank) credit(amount int64, text string) movement {
	return b.bookAndPerhapsNotify(movement{amount: amount, text: text})
}

// creditNet gives notice of what the payer has sent, and books that less a charge.
func (b *modelBank) creditNet(gross, charge int64, text string) {
	m := b.book(movement{amount: gross - charge, text: text})
	m.amount = gross
	b.notify(m)
}

// reverse takes a credit back under its reference.
func (b *modelBank) reverse(credit movement) {
	b.bookAndPerhapsNotify(movement{amount: -credit.amount, reference: credit.reference, text: "Reversal", reversal: true})
}

// takeBack debits a credit without saying which.
func (b *modelBank) takeBack(credit movement) {
	b.bookAndPerhapsNotify(movement{amount: -credit.amount, text: "Recall by the payer"})
}

// bringBack credits a payout that the payee's bank has returned.
func (b *modelBank) bringBack(endToEnd string) {
	debit := b.paid[endToEnd]
	delete(b.paid, endToEnd)
	b.bookAndPerhapsNotify(movement{amount: -debit.amount, endToEnd: endToEnd, text: "Returned", reversal: true}, debit)
}

// payoutFile is what the bank reads of a pain.001.
type payoutFile struct {
	ID        string `xml:"CstmrCdtTrfInitn>GrpHdr>MsgId"`
	Transfers []struct {
		EndToEnd string `xml:"PmtId>EndToEndId"`
		Amount   string `xml:"Amt>InstdAmt"`
	} `xml:"CstmrCdtTrfInitn>PmtInf>CdtTrfTxInf"`
}

// handling is how the bank treats a file of payouts.
type handling struct {
	asOneSum     bool
	rejectsFirst bool   // the first payee's account is closed
	copyReason   string // the status of a file that the bank has had before; see copyReasons
}

// receive pays a pain.001, or rejects it if it is a copy. It returns the file's id and the payouts that it has paid.
func (b *modelBank) receive(pain001 []byte, h handling) (id string, paid []string, err error) {
	var file payoutFile
	err = xml.Unmarshal(pain001, &file)
	if err != nil {
		return "", nil, err
	}
	if b.received[file.ID] {
		b.send(bankFile{name: "rejection of a copy", text: pain002(file.ID, h.copyReason)})
		return file.ID, nil, nil
	}
	b.received[file.ID] = true
	if h.rejectsFirst {
		b.send(bankFile{name: "rejection of a payout", text: pain002(file.ID, closedAccount(file.Transfers[0].EndToEnd))})
		b.rejected[file.Transfers[0].EndToEnd] = true
		file.Transfers = file.Transfers[1:]
	} else if b.random.IntN(2) == 0 {
		b.send(bankFile{name: "acceptance", text: pain002(file.ID, acceptance), accepts: file.ID})
	}
	sum := movement{batch: file.ID, text: "Bulk order"}
	for _, t := range file.Transfers {
		amount, err := strconv.ParseInt(strings.Replace(t.Amount, ".", "", 1), 10, 64)
		if err != nil {
			return "", nil, err
		}
		debit := movement{amount: -amount, endToEnd: t.EndToEnd, text: "Transfer"}
		if h.asOneSum {
			debit = b.numbered(debit)
		} else {
			debit = b.bookAndPerhapsNotify(debit)
		}
		b.paid[t.EndToEnd] = debit
		paid = append(paid, t.EndToEnd)
		sum.amount += debit.amount
		sum.shares = append(sum.shares, debit)
	}
	if h.asOneSum {
		b.bookAndPerhapsNotify(sum)
	}
	return file.ID, paid, nil
}

// state sends an issue of today's statement with these bookings, which need not be the true ones.
func (b *modelBank) state(issue int, bookings []movement) {
	closing := b.opening
	for _, m := range bookings {
		closing += m.amount
	}
	write := camt053
	if b.swift {
		write = mt940
	}
	b.send(bankFile{
		name:    fmt.Sprintf("statement %d, issue %d", b.day, issue),
		text:    write(b.today, b.day, b.opening, closing, bookings),
		closing: &closingBalance{day: b.day, issue: issue, amount: closing},
	})
}

// misstate sends a wrong statement, which the one at the close of the day corrects.
func (b *modelBank) misstate(bookings []movement) { b.state(0, bookings) }

// closeDay sends the true statement, and begins the next day.
func (b *modelBank) closeDay() {
	b.state(1, b.bookings)
	b.opening, b.bookings = b.balance, nil
	b.day++
	b.today = b.today.AddDate(0, 0, 1)
}

// balanceAccordingTo is the bank's balance as far as some of its files tell it: the newest closing
// balance, and what the notices say of later days. With all files it is the true balance.
func balanceAccordingTo(files []bankFile) int64 {
	var last closingBalance
	for _, f := range files {
		c := f.closing
		if c != nil && (c.day > last.day || c.day == last.day && c.issue > last.issue) {
			last = *c
		}
	}
	balance, counted := last.amount, map[int]bool{}
	for _, f := range files {
		for _, m := range f.notified {
			if m.day > last.day && !counted[m.number] {
				counted[m.number] = true
				balance += m.amount
			}
		}
	}
	return balance
}
