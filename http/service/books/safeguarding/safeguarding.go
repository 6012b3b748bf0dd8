package safeguarding

import (
	"cmp"
	"context"
	"errors"
	"maps"
	"slices"
	"time"

	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/fsm/money"
	"coffer/fsm/payment"
	"coffer/http/service/books"
	"coffer/store"
)

// Report is the comparison at the end of one day.
type Report struct {
	Date  string `json:"date"`
	Items []Item `json:"items"`
	// NotCovered names the ledgers of the ledger API that have no bank account, so that nothing compares their money.
	NotCovered []string `json:"notCovered,omitempty"`
	// Cover is of the present, whatever the date.
	Cover []Cover `json:"cover,omitempty"`
}

// Item is the bank account of payment APIs, or all bank accounts of a ledger, in one currency. Amounts are minor units.
type Item struct {
	API        string         `json:"api"` // several that share the account are joined by "+"
	Account    string         `json:"account"`
	Currency   string         `json:"currency"`
	Bank       *ledger.Amount `json:"bank"`           // nil, like Difference, unless the statements give the balance of the day
	Books      *ledger.Amount `json:"books,omitzero"` // of a ledger of the ledger API: the balance of its bound account
	Owed       ledger.Amount  `json:"owed"`
	Own        ledger.Amount  `json:"own"`
	Unmatched  ledger.Amount  `json:"unmatched"`
	InTransit  ledger.Amount  `json:"inTransit"`
	Difference *ledger.Amount `json:"difference"`
	Between    []Entry        `json:"between"` // by date; at most MaxEntries for each figure
	Omitted    int            `json:"omitted"` // entries beyond those
	// Shortfall is by how much the bank held less than was owed at the end of the day, and ShortfallNow by how much
	// it does at present. They are nil if the bank has stated neither a balance nor a line.
	Shortfall    *ledger.Amount `json:"shortfall"`
	ShortfallNow *ledger.Amount `json:"shortfallNow"`
	// Workings lead to Shortfall, and WorkingsNow to ShortfallNow. Each is nil if that is.
	Workings    *Workings `json:"-"`
	WorkingsNow *Workings `json:"-"`
	// BehindUSDC is how many of Qash's dollars have to stay at the bank for the USDC that it owes. Own includes them.
	BehindUSDC ledger.Amount `json:"behindUsdc,omitzero"`
	// BehindExchange is what customers have paid for another currency that still lacks cover. Owed includes it, and Own does not.
	BehindExchange ledger.Amount `json:"behindExchange,omitzero" doc:"Only for a payment API that exchanges currencies: the part of owed that customers have paid for another currency, which still lacks cover"`
	// CarriedFrom is set if no statement closes on the day, but those around it prove Bank. It is the last stated day before.
	CarriedFrom string `json:"carriedFrom,omitempty" doc:"The day of the last closing balance, if bank is carried over from it to a day without a statement"`
	// BankAccounts is set for a ledger that has several bank accounts, or one with the firm's own money. Bank, Books,
	// Unmatched, InTransit and Difference are then the sums over those that cover customers, and Between has the entries of all.
	BankAccounts []BankAccountItem `json:"bankAccounts,omitempty" doc:"Each bank account that has the currency. It is left out if the ledger has only one bank account, and that holds customers' money"`
}

// BankAccountItem is one of a ledger's bank accounts in the currency of an Item. Amounts are minor units.
type BankAccountItem struct {
	Name            string         `json:"name"`
	Account         string         `json:"account" doc:"The number of the bank account"`
	CoversCustomers bool           `json:"coversCustomers" doc:"False for an account with the firm's own money, which is in none of the ledger's sums"`
	Retired         bool           `json:"retired"`
	Bank            *ledger.Amount `json:"bank"` // nil, like Difference, if the balance of the day is unknown
	Books           ledger.Amount  `json:"books"`
	Unmatched       ledger.Amount  `json:"unmatched"`
	InTransit       ledger.Amount  `json:"inTransit"`
	Difference      *ledger.Amount `json:"difference"`
	CarriedFrom     string         `json:"carriedFrom,omitempty" doc:"The day of the last closing balance, if bank is carried over from it to a day without a statement"`
}

// Drawable is how much of Own is needed for no USDC.
func (i *Item) Drawable() ledger.Amount { return max(max(i.Own, 0)-i.BehindUSDC, 0) }

// WasShort reports whether the bank held less than was owed at the end of the day.
func (i *Item) WasShort() bool { return i.Shortfall != nil && *i.Shortfall > 0 }

// IsShort reports whether the bank holds less than is owed at present.
func (i *Item) IsShort() bool { return i.ShortfallNow != nil && *i.ShortfallNow > 0 }

// Differs reports whether the bank has stated a balance which the books do not explain. It looks only at the sum of
// BankAccounts, in which their differences may cancel out.
func (i *Item) Differs() bool { return i.Difference != nil && *i.Difference != 0 }

// Differs reports whether the bank has stated a balance of this account which the books do not explain.
func (b *BankAccountItem) Differs() bool { return b.Difference != nil && *b.Difference != 0 }

// Comparison is the books and the statements of all bank accounts as they stood in one view.
type Comparison struct {
	accounts   []*account
	moment     store.Time
	calendar   ledger.Calendar
	notCovered []string
	needsCover bool
}

// Open fixes the moment of a view, which must be closed before the comparison is read. It answers books.Rejections.
// It starts from the books, so it also has the payment APIs that hold money without a bank account.
func Open(ctx context.Context, v *store.View, reader fsm.Reader) (*Comparison, error) {
	tenants := payment.BankTenants(v)
	var notCovered []string
	for l := range book.All(v) {
		switch {
		case slices.Contains(tenants, BankTenant(l)):
		case !l.BuiltIn():
			notCovered = append(notCovered, l.Name)
		case NeedsCover(v) && len(slices.Collect(ledger.Supplies(v, l.Name))) > 0:
			tenants = append(tenants, l.API)
		}
	}
	c, err := OpenFor(ctx, v, reader, tenants...)
	if err != nil {
		return nil, err
	}
	c.notCovered = notCovered
	return c, nil
}

// OpenFor is Open for some tenants, which share their bank accounts with no others. A ledger's name stands for all its bank accounts.
func OpenFor(ctx context.Context, v *store.View, reader fsm.Reader, tenants ...string) (c *Comparison, err error) {
	c = &Comparison{accounts: accountsOf(v, tenants), moment: v.Applied().Time, calendar: ledger.CalendarOf(v)}
	c.needsCover = NeedsCover(v)
	for _, a := range c.accounts {
		if a.books, err = books.OpenGroup(ctx, v, reader, a.apis...); err != nil {
			return nil, err
		}
		if a.banks != nil {
			for _, further := range a.banks.accounts {
				further.books = a.books
			}
		}
	}
	return c, nil
}

// Keep leaves out the bank accounts that have an API which the reader may not see, and the names of ledgers likewise.
func (c *Comparison) Keep(sees func(api string) bool) {
	if !sees(book.Platform) {
		c.notCovered = nil
	}
	c.accounts = slices.DeleteFunc(c.accounts, func(a *account) bool {
		if a.ledger != nil {
			return !sees(book.Platform)
		}
		return slices.ContainsFunc(a.apis, func(api string) bool { return !sees(api) })
	})
}

// UsualDay is the last day on which any statement closes, or yesterday if there is none. For a ledger with several bank accounts,
// it counts only a day that the statements of all its accounts for customers have reached.
func (c *Comparison) UsualDay(now time.Time) (day ledger.Day) {
	for _, a := range c.accounts {
		if a.banks != nil {
			day = max(day, a.banks.usualDay())
			continue
		}
		for _, last := range a.lastDays() {
			day = max(day, last)
		}
	}
	return cmp.Or(day, c.calendar.DayAt(store.TimeOf(now))-1)
}

// Report compares all bank accounts at the end of a day. It reads every account twice, and every payment once for
// that day, for the present, and for each last stated day. For a day between two statements it also reads every line.
func (c *Comparison) Report(day ledger.Day) (Report, error) {
	r := Report{Date: day.String(), Items: []Item{}, NotCovered: c.notCovered}
	for _, a := range c.accounts {
		surveys := c.surveysOf(a)
		covers, err := surveys.covers()
		if err != nil {
			return r, err
		}
		r.Cover = append(r.Cover, covers...)
		items, err := surveys.items(day)
		if err != nil {
			return r, err
		}
		r.Items = append(r.Items, items...)
	}
	return r, nil
}

// items returns the figures of each currency that is worth listing.
func (all surveys) items(day ledger.Day) (items []Item, err error) {
	if all.account.banks != nil {
		return all.itemsOfBanks(all.account.banks, day)
	}
	if all.account.number == "" {
		return nil, nil
	}
	present, err := all.presentBalances()
	if err != nil {
		return nil, err
	}
	now := shortfallsOf(present)
	s, err := all.withPositions(day)
	if err != nil {
		return nil, err
	}
	if err := s.carryBalances(); err != nil {
		return nil, err
	}
	balances, err := all.balances(s)
	if err != nil {
		return nil, err
	}
	then := shortfallsOf(balances)
	backing := s.behindExchanges(balances)
	for currency := range now {
		s.of(currency)
	}
	for _, currency := range slices.Sorted(maps.Keys(s.currencies)) {
		item := s.item(currency)
		item.Shortfall, item.ShortfallNow = known(then, currency), known(now, currency)
		item.Workings = balances[currency].workings()
		item.WorkingsNow = present[currency].workings()
		if b := balances[currency]; b != nil {
			item.BehindUSDC = b.behindUSDC
		}
		item.BehindExchange = min(backing[currency], item.Drawable())
		item.Own -= item.BehindExchange
		item.Owed = s.sum(item.Owed, item.BehindExchange)
		if item.listed() {
			items = append(items, item)
		}
	}
	return items, s.err
}

func known(amounts map[string]ledger.Amount, currency string) *ledger.Amount {
	amount, found := amounts[currency]
	if !found {
		return nil
	}
	return &amount
}

// listed leaves out a currency in which nothing is held, and tokens unless they count against the bank.
func (i *Item) listed() bool {
	if i.Bank != nil || i.Books != nil || i.IsShort() {
		return true
	}
	isISOCurrency := money.Of(i.Currency).Numeric != ""
	holdsMoney := i.Owed != 0 || i.Own != 0 || len(i.Between) > 0
	countsAgainstBank := i.Shortfall != nil && i.Owed > 0
	return isISOCurrency && holdsMoney || countsAgainstBank
}

// Alarms names each bank account and currency in which the bank holds less than is owed now, or whose latest
// statement has a difference or an issue with a lower balance, and each currency that lacks cover.
// It reads all accounts and payments. In a sandbox, it reads only those of bank accounts that have imports.
func (c *Comparison) Alarms() (alarms []fsm.Alarm, err error) {
	for _, a := range c.accounts {
		if a.banks != nil {
			ofBanks, err := c.alarmsOfBanks(a.banks)
			if err != nil {
				return nil, err
			}
			alarms = append(alarms, ofBanks...)
			continue
		}
		reasons, err := c.surveysOf(a).reasons()
		if err != nil {
			return nil, err
		}
		for _, currency := range slices.Sorted(maps.Keys(reasons)) {
			alarms = append(alarms, fsm.Alarm{Kind: fsm.Safeguarding, Node: a.name() + "/" + currency, Reason: reasons[currency]})
		}
	}
	return alarms, nil
}

// shortReason names no amount and no day, so that the alarm stays the same while the shortfall lasts.
const shortReason = "shortfall: the bank holds less than is owed to customers; run coffer books safeguarding"

// reasons says for each currency why it needs an alarm. A shortfall comes before a difference.
func (all surveys) reasons() (map[string]string, error) {
	reasons := map[string]string{}
	for currency, day := range all.account.lastDays() {
		s, err := all.on(day)
		if err != nil {
			return nil, err
		}
		if reason := s.statementReason(currency); reason != "" {
			reasons[currency] = reason
		}
	}
	covers, err := all.covers()
	if err != nil && !errors.Is(err, ledger.ErrOverflow) {
		return nil, err
	}
	for _, c := range covers {
		if c.Uncovered > 0 {
			reasons[c.Currency] = uncoveredReason
		}
	}
	short, err := all.present()
	overflows := short != nil && errors.Is(err, ledger.ErrOverflow)
	if err != nil && !overflows {
		return nil, err
	}
	for currency, amount := range short {
		if amount > 0 || overflows { // Sums that are too large prove no cover.
			reasons[currency] = shortReason
		}
	}
	return reasons, nil
}

// statementReason says why the statement that closes the survey's day needs an alarm. It is empty if it needs none.
func (s *survey) statementReason(currency string) string {
	s.of(currency).own = s.of(currency).assets // The books balance, so this is owed and own together.
	item := s.item(currency)
	switch {
	case item.Differs() || s.err != nil:
		return "the balance on the bank's statement differs from the books; run coffer books safeguarding --date " + s.day.String()
	case s.account.hasLowerIssue(closing{currency, s.day}):
		return "the bank has issued its statement of " + s.day.String() + " with two different closing balances, and the lower one may be right; ask the bank, or import its next statement"
	}
	return ""
}

// Imports counts the steps of all imports. It is cheap, and zero while no statement can have a difference.
func Imports(r store.Reader) (steps uint64) {
	for _, api := range payment.BankTenants(r) {
		steps += payment.IntakeOf(r, api).Steps
	}
	return steps
}
