package safeguarding

import (
	"cmp"
	"errors"
	"fmt"
	"slices"

	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/fsm/payment"
)

// itemsOfBanks returns a ledger's figures in each currency of its bank accounts.
func (c *Comparison) itemsOfBanks(b *ledgerBanks, day ledger.Day) (items []Item, err error) {
	all, err := c.surveysOfBanks(b)
	if err != nil {
		return nil, err
	}
	for _, currency := range b.currencies() {
		item, err := all.item(currency, day)
		if err != nil {
			return nil, err
		}
		items = append(items, item)
	}
	return items, all.err
}

// item returns the ledger's figures in a currency.
func (all *bankSurveys) item(currency string, day ledger.Day) (Item, error) {
	accounts := all.banks.in(currency)
	total := Item{
		API: accounts[0].ledger.Ledger(), Account: leadingAccount(accounts).number, Currency: currency, Between: []Entry{},
		Bank: new(ledger.Amount), Books: new(ledger.Amount), Difference: new(ledger.Amount),
	}
	var err error
	total.WorkingsNow, err = all.workingsNow(currency)
	if err != nil {
		return Item{}, err
	}
	for _, a := range accounts {
		part, err := all.itemOf(a, currency, day)
		if err != nil {
			return Item{}, err
		}
		all.addPart(&total, a, &part, day)
	}
	slices.SortStableFunc(total.Between, func(a, b Entry) int { return cmp.Compare(a.Date, b.Date) })
	owed, err := all.owedOn(day)
	if err != nil {
		return Item{}, err
	}
	total.Owed = owed[currency]
	total.Own = all.sum(*total.Books, -total.Owed)
	total.Workings, err = all.workings(currency, day, day)
	total.Shortfall = total.Workings.shortfall()
	total.ShortfallNow = total.WorkingsNow.shortfall()
	return total, err
}

// leadingAccount is the one whose number stands for all: the oldest that is in use for customers, or else the oldest.
func leadingAccount(accounts []*account) *account {
	at := slices.IndexFunc(accounts, func(a *account) bool { return !a.ledger.Own && !a.ledger.isRetired })
	return accounts[max(at, 0)]
}

// addPart lists a bank account in the ledger's item, and adds its figures to the sums if it covers customers.
func (all *bankSurveys) addPart(total *Item, a *account, part *Item, day ledger.Day) {
	total.BankAccounts = append(total.BankAccounts, bankAccountItem(a, part, day))
	total.Between = append(total.Between, part.Between...)
	total.Omitted += part.Omitted
	if a.ledger.OwnOn(day) {
		return
	}
	*total.Books = all.sum(*total.Books, *part.Books)
	total.Unmatched = all.sum(total.Unmatched, part.Unmatched)
	total.InTransit = all.sum(total.InTransit, part.InTransit)
	if total.Bank == nil || part.Bank == nil {
		total.Bank = nil
		total.Difference = nil
		return
	}
	*total.Bank = all.sum(*total.Bank, *part.Bank)
	*total.Difference = all.sum(*total.Difference, *part.Difference)
}

func bankAccountItem(a *account, part *Item, day ledger.Day) BankAccountItem {
	return BankAccountItem{
		Name: a.ledger.Name(), Account: a.number, CoversCustomers: !a.ledger.OwnOn(day), Retired: a.ledger.isRetired,
		Bank: part.Bank, Books: *part.Books, Unmatched: part.Unmatched, InTransit: part.InTransit, Difference: part.Difference,
		CarriedFrom: part.CarriedFrom,
	}
}

// workingsNow reads a day that lies ahead, for the reason given at surveys.now.
func (all *bankSurveys) workingsNow(currency string) (*Workings, error) {
	today := all.calendar.DayAt(all.moment)
	ahead := today
	for _, a := range all.banks.accounts {
		for _, last := range a.lastDays() {
			ahead = max(ahead, last)
		}
	}
	return all.workings(currency, ahead+payment.NearDays, today)
}

// workings compares what the ledger owes at the end of a day with what covers it. The age of transfers is counted until today.
// It returns nil if accounts for customers have the currency, and nothing was ever imported for any of them.
func (all *bankSurveys) workings(currency string, day, today ledger.Day) (*Workings, error) {
	covering := slices.DeleteFunc(all.banks.in(currency), func(a *account) bool { return a.ledger.OwnOn(day) })
	if len(covering) > 0 && !slices.ContainsFunc(covering, func(a *account) bool { return a.imported }) {
		return nil, nil
	}
	owed, err := all.owedOn(day)
	if err != nil {
		return nil, err
	}
	w := &Workings{InBooks: owed[currency], IsSum: true}
	held := map[*account]ledger.Amount{}
	for _, a := range all.banks.in(currency) {
		s, err := all.of[a].on(day)
		if err != nil {
			return nil, err
		}
		w.PaidOut = min(all.sum(w.PaidOut, s.of(currency).paidOut), w.InBooks)
		if a.ledger.OwnOn(day) {
			continue
		}
		if held[a], err = all.addHeld(w, s, currency); err != nil {
			return nil, err
		}
	}
	all.addUnderWay(w, held, underWayOn(all.banks.transfers, currency, day, today))
	all.sum(w.Stated, w.Moved, w.Transfers, w.Overdraft, -w.InBooks, -w.Unclaimed) // This notes a surplus that overflows.
	return w, nil
}

// addHeld adds what the bank of a survey holds, and returns that amount.
func (all *bankSurveys) addHeld(w *Workings, s *survey, currency string) (ledger.Amount, error) {
	stated := s.account.lastDayUntil(currency, s.day)
	held, err := all.of[s.account].held(s, currency, stated)
	if !s.account.imported { // Only the books say that this bank has money.
		held = min(held, 0)
	}
	closed := s.account.stated[closing{currency, stated}].Closing.Amount
	w.StatedDay = max(w.StatedDay, stated)
	w.Stated = all.sum(w.Stated, closed)
	w.Moved = all.sum(w.Moved, held, -closed)
	w.Unclaimed = all.sum(w.Unclaimed, s.of(currency).unclaimed)
	all.err = cmp.Or(all.err, s.err)
	return held, err
}

// addUnderWay corrects each bank's balance by the transfers, and then adds back each overdraft. Money that is on its way to an
// overdrawn account covers only as far as it exceeds the overdraft.
//
// If more has arrived from an account than it holds, then its debit is probably among those that count as on their way, but
// in other amounts. So that excess is taken off the money on its way.
func (all *bankSurveys) addUnderWay(w *Workings, held map[*account]ledger.Amount, u underWay) {
	var onItsWay, excess ledger.Amount
	for a, amount := range held {
		corrected := all.sum(amount, u.incoming[a], -u.outgoing[a])
		overdraft := max(-corrected, 0)
		w.Transfers = all.sum(w.Transfers, u.incoming[a], -u.outgoing[a])
		w.Overdraft = all.sum(w.Overdraft, overdraft)
		onItsWay = all.sum(onItsWay, min(u.incoming[a], max(corrected, 0)))
		excess = all.sum(excess, min(u.outgoing[a], overdraft))
	}
	w.Overdraft -= min(onItsWay, excess)
}

// alarmsOfBanks names the ledger for a shortfall, and the bank account for what is wrong with its last statement.
func (c *Comparison) alarmsOfBanks(b *ledgerBanks) (alarms []fsm.Alarm, err error) {
	all, err := c.surveysOfBanks(b)
	if err != nil {
		return nil, err
	}
	name := b.accounts[0].ledger.Ledger()
	for _, currency := range b.currencies() {
		all.err = nil
		w, err := all.workingsNow(currency)
		err = cmp.Or(err, all.err)
		overflows := errors.Is(err, ledger.ErrOverflow) // Sums that are too large prove no cover.
		if err != nil && !overflows {
			return nil, err
		}
		if overflows || w != nil && w.Surplus() < 0 {
			alarms = append(alarms, fsm.Alarm{Kind: fsm.Safeguarding, Node: name + "/" + currency, Reason: shortReason})
		}
		for _, a := range b.in(currency) {
			reason, err := all.statementReason(a, currency)
			if err != nil {
				return nil, err
			}
			if reason != "" {
				subject := fmt.Sprintf("%s@%s/%s", name, a.ledger.Name(), currency)
				reason = fmt.Sprintf("bank account %s of ledger %s: %s", a.ledger.Name(), name, reason)
				alarms = append(alarms, fsm.Alarm{Kind: fsm.Safeguarding, Node: subject, Reason: reason})
			}
		}
	}
	return alarms, nil
}

// statementReason says why the last statement of a bank account in a currency needs an alarm. It is empty if it needs none.
func (all *bankSurveys) statementReason(a *account, currency string) (string, error) {
	day := a.lastDays()[currency]
	if day == 0 {
		return "", nil
	}
	s, err := all.of[a].on(day)
	if err != nil {
		return "", err
	}
	return s.statementReason(currency), nil
}

// latestItemsOfBanks is latestItemsOf for all bank accounts of a ledger.
func (c *Comparison) latestItemsOfBanks(b *ledgerBanks, until ledger.Day) (items []LatestItem, err error) {
	all, err := c.surveysOfBanks(b)
	if err != nil {
		return nil, err
	}
	for _, currency := range b.currencies() {
		var latest LatestItem
		stated := map[*account]ledger.Day{}
		for _, a := range b.in(currency) {
			part, err := all.latestOf(a, currency, until)
			if err != nil {
				return nil, err
			}
			if part.Bank != nil {
				stated[a] = part.Day
			}
			latest.Accounts = append(latest.Accounts, part)
			latest.StatedLater = latest.StatedLater || part.StatedLater
		}
		latest.Day = cmp.Or(b.commonDay(func(a *account) ledger.Day { return stated[a] }), until)
		latest.Item, err = all.item(currency, latest.Day)
		if err != nil {
			return nil, err
		}
		items = append(items, latest)
	}
	return items, all.err
}

// latestOf compares one bank account on a day if its balance is known then, and otherwise on its last stated day before.
func (all *bankSurveys) latestOf(a *account, currency string, until ledger.Day) (LatestBankAccount, error) {
	day := until
	part, err := all.itemOf(a, currency, day)
	if err == nil && part.Bank == nil {
		day = cmp.Or(a.lastDayUntil(currency, until), until)
		part, err = all.itemOf(a, currency, day)
	}
	if err != nil {
		return LatestBankAccount{}, err
	}
	return LatestBankAccount{BankAccountItem: bankAccountItem(a, &part, until), Day: day, StatedLater: a.lastDays()[currency] > until}, nil
}
