package safeguarding

import (
	"cmp"
	"slices"
	"strings"

	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/payment"
	"coffer/http/service/books"
	"coffer/store"
)

// Entry is one item between the bank's balance and the books.
type Entry struct {
	Figure    Figure        `json:"figure"`
	Kind      Kind          `json:"kind"`
	Date      string        `json:"date"`
	Amount    ledger.Amount `json:"amount"`              // what it adds to its figure
	Reference string        `json:"reference,omitempty"` // the bank's
	Payment   store.ID      `json:"payment,omitempty"`
	// BankAccount is set if the Item has BankAccounts.
	BankAccount string `json:"bankAccount,omitempty" doc:"The name of its bank account, if the item lists bankAccounts"`
}

// Figure names the member of an Item that an Entry is part of.
type Figure string

// The figures that have entries.
const (
	Unmatched  Figure = "unmatched"
	InTransit  Figure = "inTransit"
	Difference Figure = "difference"
)

// Kind says why an Entry stands between the bank and the books.
type Kind string

// The kinds of entry.
const (
	Waiting       Kind = "waiting"        // a line that waits for a person
	BankOnly      Kind = "bank_only"      // the books had not booked it yet
	BooksOnly     Kind = "books_only"     // the bank had not booked it yet
	AtStripe      Kind = "at_stripe"      // Stripe's balance and its payouts under way
	PaidOtherwise Kind = "paid_otherwise" // card payments and manual debits that the bank has not settled
	Dismissed     Kind = "dismissed"      // a line that a person has closed, and that nothing in the books stands for
	Overdue       Kind = "overdue"        // the other side has not booked it within transitDays
	OwnTransfer   Kind = "own_transfer"   // one side of a transfer between a ledger's bank accounts
)

// MaxEntries is how many entries an Item lists for each figure. The figures count all.
const MaxEntries = 200

// survey gathers the figures of one bank account at the end of a day.
type survey struct {
	*Comparison
	account    *account
	day        ledger.Day
	currencies map[string]*figures
	lines      strayLines
	err        error // of the first sum that is too large

	hasPositions bool
	carried      map[string]carriedBalance // by currency; nil until carryBalances has run
}

// figures are those of one currency.
type figures struct {
	owed, own, assets ledger.Amount
	exchanged         ledger.Amount // of own, what customers have sold, less what they have bought
	elsewhere         ledger.Amount // assets of the sandbox and on chains
	onChain           ledger.Amount // the latter
	ownAtStripe       ledger.Amount // what conversions and other movements at Stripe have brought
	unlocated         ledger.Amount // assets of a kind that this package does not know
	atStripe          ledger.Amount // in the books and not at the bank
	paid, refunded    ledger.Amount // without a payment that the bank's line could name
	doubtful          []Entry       // waiting lines that may be repeats

	atBank      bool                         // money has moved on the bank account, or a line says so
	explained   ledger.Amount                // the bank's balance according to the books and the lines
	assumed     map[ledger.Day]ledger.Amount // what is added to that until a statement closes the day
	overdue     ledger.Amount                // of that, what staff have confirmed and the bank should have stated by now
	confirmed   ledger.Amount                // and what it may still state
	earlyDebits []Entry                      // of payments that the books have recorded on a later day
	paidOut     ledger.Amount                // the payouts among those
	unclaimed   ledger.Amount                // credits that wait, and so are somebody else's money

	sums    map[Figure]ledger.Amount
	counts  map[Figure]int
	entries []Entry
}

func (c *Comparison) survey(a *account, day ledger.Day) (*survey, error) {
	s := &survey{Comparison: c, account: a, day: day, currencies: map[string]*figures{}}
	for at := range a.stated {
		if at.day == day {
			s.of(at.currency)
		}
	}
	if err := s.read(); err != nil {
		return nil, err
	}
	s.settleOtherwise()
	return s, s.explain()
}

func (s *survey) read() error {
	if s.account.ledger != nil {
		return s.readLedger()
	}
	if err := cmp.Or(s.account.books.Assets(s.day, s.addAsset), s.readLines()); err != nil {
		return err
	}
	return cmp.Or(s.readPayments(), s.readReleases())
}

func (s *survey) of(currency string) *figures {
	if s.currencies[currency] == nil {
		s.currencies[currency] = &figures{sums: map[Figure]ledger.Amount{}, counts: map[Figure]int{}, assumed: map[ledger.Day]ledger.Amount{}}
	}
	return s.currencies[currency]
}

func (s *survey) sum(amounts ...ledger.Amount) (sum ledger.Amount) {
	for _, amount := range amounts {
		var err error
		sum, err = sum.Plus(amount)
		s.err = cmp.Or(s.err, err)
	}
	return sum
}

// addAsset sorts an asset account by where its money is. Its name is code:currency:rail.
// What is not known to be elsewhere has to be at the bank, so a new kind of asset covers nothing by mistake.
func (s *survey) addAsset(api string, row books.Row) {
	f, parts := s.of(row.Currency), append(strings.SplitN(row.Name, ":", 3), "")
	f.assets = s.sum(f.assets, row.Closing)
	f.atBank = f.atBank || parts[0] == ledger.Bank || parts[2] == payment.Bank
	switch code, rail := parts[0], parts[2]; {
	case code == ledger.Converted, code == ledger.ProviderOther:
		f.ownAtStripe = s.sum(f.ownAtStripe, -row.Closing)
	case rail == payment.Stripe: // Its part of the account bank counts here until the lines take it out.
		f.atStripe = s.sum(f.atStripe, row.Closing)
	case rail == payment.Network, api == identity.VirtuOZ && code == ledger.Payout && rail == "":
		f.paid, f.refunded = s.sum(f.paid, row.Credits, max(-row.Opening, 0)), s.sum(f.refunded, row.Debits, max(row.Opening, 0))
	case rail == payment.Custody:
		f.onChain = s.sum(f.onChain, row.Closing)
		f.elsewhere = s.sum(f.elsewhere, row.Closing)
	case isPlayMoney(code, rail), code == ledger.BetweenApps: // What apps owe each other adds up to zero.
		f.elsewhere = s.sum(f.elsewhere, row.Closing)
	case code != ledger.Bank && rail != payment.Bank:
		f.unlocated = s.sum(f.unlocated, row.Closing)
	}
}

// isPlayMoney reports whether an asset account is the sandbox's. Instant deposits and withdrawals have no rail, nor has format 0.
func isPlayMoney(code, rail string) bool {
	hasNoRail := rail == "" || rail == "legacy"
	return rail == payment.Sandbox || hasNoRail && (code == ledger.Funding || code == ledger.Payout)
}

func (s *survey) add(currency string, e Entry) {
	if e.Amount == 0 {
		return
	}
	s.noteForShortfall(currency, e)
	s.list(currency, e)
}

// list is like add, but assumes nothing about the bank's balance because of the entry.
func (s *survey) list(currency string, e Entry) {
	f := s.of(currency)
	f.sums[e.Figure] = s.sum(f.sums[e.Figure], e.Amount)
	if f.counts[e.Figure]++; f.counts[e.Figure] <= MaxEntries {
		f.entries = append(f.entries, e)
	}
}

// item ends the figures of a currency. It is called once for each.
func (s *survey) item(currency string) Item {
	f := s.of(currency)
	s.add(currency, Entry{Figure: InTransit, Kind: AtStripe, Date: s.day.String(), Amount: -f.atStripe})
	s.add(currency, Entry{Figure: InTransit, Kind: PaidOtherwise, Date: s.day.String(), Amount: s.sum(f.paid, -f.refunded)})
	// Wallets do not tell where their money came from, so what is elsewhere counts against owed first.
	owed := s.sum(f.owed, -f.elsewhere)
	i := Item{API: s.account.name(), Account: s.account.number, Currency: currency, Owed: max(owed, 0), InTransit: f.sums[InTransit]}
	i.Own = s.sum(f.own, f.ownAtStripe, min(owed, 0))
	if s.account.ledger != nil {
		i.Books = &f.assets
	}
	if carried, found := s.carried[currency]; found && carried.from != 0 {
		i.CarriedFrom = carried.from.String()
	}
	bank, stated := s.bankBalance(currency)
	rest := func() ledger.Amount {
		return s.sum(bank, -i.Owed, -i.Own, -f.sums[Unmatched], -i.InTransit)
	}
	if !stated || rest() != 0 { // Otherwise the balance shows that the bank has not booked them again.
		for _, e := range f.doubtful {
			s.add(currency, e)
		}
	}
	if i.Unmatched = f.sums[Unmatched]; stated {
		i.Bank, i.Difference = &bank, new(rest())
	}
	i.Between = append([]Entry{}, f.entries...)
	if !i.Differs() { // They cancel each other, or nothing was stated that they could explain.
		i.Between, f.counts[Difference] = slices.DeleteFunc(i.Between, func(e Entry) bool { return e.Figure == Difference }), 0
	}
	for _, count := range f.counts {
		i.Omitted += max(count-MaxEntries, 0)
	}
	slices.SortStableFunc(i.Between, func(a, b Entry) int {
		return cmp.Or(cmp.Compare(a.Date, b.Date), cmp.Compare(a.Reference, b.Reference))
	})
	return i
}
