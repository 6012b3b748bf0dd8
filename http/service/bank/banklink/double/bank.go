// Package double simulates a bank, for tests and for coffer dev. It imports nothing of Coffer, so its balance and
// its record of payouts are an independent measure of the books. All that it learns and says is in files.
package double

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"time"
)

// Bank holds one account. It is for one goroutine at a time, and can be stored as JSON.
type Bank struct {
	IBAN     string // or the account's number in the US
	Currency string
	Swift    bool // its statements are MT940, and otherwise camt.053
	BAI2     bool // they are that instead. It needs US, and a day has only one.
	US       *US  `json:",omitempty"`
	// ExtraDecimals is how many decimals the currency has beyond two, such as -2 for yen. Receive needs it to be zero.
	ExtraDecimals int

	// Random makes the bank give notice of every other booking, and accept every other file without a word.
	// Without it the bank gives no notice by itself, and answers every file.
	Random *rand.Rand `json:"-"`

	Today     time.Time
	Statement int // the number of the next one
	Opening   int64
	Balance   int64
	Bookings  []Movement // since the last statement
	Count     int        // of all bookings

	Received map[string]int      // how often each file of payouts has come, by MsgId or by the key of its Order
	Given    map[string]int      // how often each payout has come, by EndToEndId, in copies too
	Paid     map[string]Movement // the debit of each payout that has not come back
	Rejected map[string]bool     // the payouts that it will never pay

	Outbox      []File // written, and not yet handed over
	LateReports []File `json:",omitempty"` // that follow the next statement
	Written     int
}

// Movement is one booking on the account. A debit is below zero.
type Movement struct {
	Number    int
	Statement int
	Amount    int64
	Reference string
	Payer     string
	Text      string
	EndToEnd  string
	Reversal  bool
	Reason    string     // ISO's code for the return of a payout
	Code      string     // the type code of BAI2, for ACH
	Batch     string     // the id of a file whose payouts are debited as one sum
	Shares    []Movement // those payouts, or the returns in a credit, which no statement lists

	// A camt file names both accounts. MT940 names that of the other party, and a virtual account number. BAI2 names neither.
	DebtorAccount   string `json:",omitempty"` // from which the money comes
	CreditorAccount string `json:",omitempty"` // to which it was sent; for a credit, that may be a virtual account number
}

// File is a file of the bank, with what it says in the bank's own terms.
type File struct {
	Serial   int
	Name     string
	Text     string
	Closing  *Closing   // of a statement
	Notified []Movement // by a notice
	Accepts  string     // the MsgId that a status report accepts
}

// New opens an account without money.
func New(iban, currency string, today time.Time) *Bank {
	return &Bank{
		IBAN: iban, Currency: currency, Today: today, Statement: 1,
		Received: map[string]int{}, Given: map[string]int{}, Paid: map[string]Movement{}, Rejected: map[string]bool{},
	}
}

// Numbered gives a movement its number and its statement, and a reference unless it has one.
func (b *Bank) Numbered(m Movement) Movement {
	b.Count++
	m.Number = b.Count
	m.Statement = b.Statement
	if m.Reference == "" {
		m.Reference = fmt.Sprint("B", m.Number)
	}
	return m
}

// Book moves the balance. Only the statement will say so.
func (b *Bank) Book(m Movement) Movement {
	m = b.Numbered(m)
	b.Balance += m.Amount
	b.Bookings = append(b.Bookings, m)
	return m
}

// Notify writes a notice of a booking. The implied ones are those without which it cannot have happened.
func (b *Bank) Notify(m Movement, implied ...Movement) {
	notified := m.Shares
	if len(notified) == 0 {
		notified = []Movement{m}
	}
	b.send(File{Name: "camt.054-" + m.Reference + ".xml", Text: b.camt054(m), Notified: slices.Concat(notified, implied)})
}

// Credit books money that has arrived.
func (b *Bank) Credit(amount int64, text string) Movement {
	return b.bookAndPerhapsNotify(Movement{Amount: amount, Text: text})
}

// CreditNet gives notice of what the payer has sent, and books that less a charge.
func (b *Bank) CreditNet(gross, charge int64, text string) {
	m := b.Book(Movement{Amount: gross - charge, Text: text})
	m.Amount = gross
	b.Notify(m)
}

// Reverse takes a credit back under its reference.
func (b *Bank) Reverse(credit Movement) {
	b.bookAndPerhapsNotify(Movement{Amount: -credit.Amount, Reference: credit.Reference, Text: "Reversal", Reversal: true})
}

// ReverseByID takes a credit back under a reference of its own, and with the payer's end-to-end id.
func (b *Bank) ReverseByID(credit Movement) {
	b.bookAndPerhapsNotify(Movement{Amount: -credit.Amount, EndToEnd: credit.EndToEnd, Text: "Reversal", Reversal: true})
}

// TakeBack debits a credit without saying which.
func (b *Bank) TakeBack(credit Movement) {
	b.bookAndPerhapsNotify(Movement{Amount: -credit.Amount, Text: "Recall by the payer"})
}

func (b *Bank) bookAndPerhapsNotify(m Movement, implied ...Movement) Movement {
	m = b.Book(m)
	if b.byChance() {
		b.Notify(m, implied...)
	}
	return m
}

func (b *Bank) byChance() bool { return b.Random != nil && b.Random.IntN(2) == 0 }

func (b *Bank) send(f File) {
	b.Written++
	f.Serial = b.Written
	b.Outbox = append(b.Outbox, f)
}
