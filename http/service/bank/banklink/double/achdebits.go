package double

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
)

// DebitUnit is for how many ACH payouts a bank books one debit.
type DebitUnit string

// With AsHandled, a file has a debit for each inner batch unless its Handling says otherwise.
const (
	AsHandled      DebitUnit = ""
	EachFile       DebitUnit = "file"
	EachDay        DebitUnit = "day" // all files of that day
	EachPayout     DebitUnit = "payout"
	EachPayoutByID DebitUnit = "payout-by-id" // with its identification number
)

// DueEntry is an entry that the bank has accepted, and not yet debited.
type DueEntry struct {
	Entry
	File     string // the key of its order
	Batch    int
	Handling Handling
	Return   string // the code with which it comes back on the day of its debit
}

// IsDue reports whether the bank has accepted a payout, and has yet to debit it.
func (b *Bank) IsDue(endToEnd string) bool { return b.dueEntry(endToEnd) != nil }

func (b *Bank) dueEntry(endToEnd string) *DueEntry {
	if b.US == nil {
		return nil
	}
	at := slices.IndexFunc(b.US.Due, func(e DueEntry) bool { return strings.EqualFold(e.ID, idOf(endToEnd)) })
	if at < 0 {
		return nil
	}
	return &b.US.Due[at]
}

// HasDebitsDue reports whether the bank has yet to debit any payout that it has accepted.
func (b *Bank) HasDebitsDue() bool { return b.US != nil && len(b.US.Due) > 0 }

// DebitWhatIsDue books the ACH debits of the day. State does that too.
func (b *Bank) DebitWhatIsDue() {
	if b.US == nil {
		return
	}
	var today, later []DueEntry
	for _, e := range b.US.Due {
		if b.US.OnEffectiveDay && e.Day > b.Today.Format("060102") {
			later = append(later, e)
		} else {
			today = append(today, e)
		}
	}
	b.US.Due = later
	if b.US.NetsReturns {
		b.returnAtOnce(today)
	}
	for rest := today; len(rest) > 0; {
		count := 1
		for count < len(rest) && b.US.debitsTogether(rest[0], rest[count]) {
			count++
		}
		b.debitACH(rest[:count])
		rest = rest[count:]
	}
	if !b.US.NetsReturns {
		b.returnAtOnce(today)
	}
}

func (b *Bank) returnAtOnce(entries []DueEntry) {
	for _, e := range entries {
		if e.Return != "" {
			b.returnACH(strings.ToLower(e.ID), e.Return)
		}
	}
}

func (us *US) debitsEachPayout() bool { return us.Debits == EachPayout || us.Debits == EachPayoutByID }

func (us *US) debitsTogether(first, next DueEntry) bool {
	switch {
	case us.debitsEachPayout():
		return false
	case us.Debits == EachDay:
		return true
	case us.Debits == EachFile || first.Handling.AsOneSum:
		return first.File == next.File
	}
	return first.File == next.File && first.Batch == next.Batch
}

func (b *Bank) debitACH(entries []DueEntry) {
	sum := b.US.describeDebit(entries[0])
	for _, e := range entries {
		debit := b.Numbered(Movement{Amount: -e.Amount, EndToEnd: strings.ToLower(e.ID)})
		sum.Amount += debit.Amount
		sum.Shares = append(sum.Shares, debit)
	}
	if at := b.sumOfReturns(); b.US.NetsReturns && at >= 0 && sum.Amount+b.Bookings[at].Amount < 0 {
		returns := b.Bookings[at]
		b.Bookings = slices.Delete(b.Bookings, at, at+1)
		b.Balance -= returns.Amount
		sum.Amount += returns.Amount
		sum.Shares = append(sum.Shares, returns.Shares...)
	}
	b.Book(sum)
}

// describeDebit returns the type code and the text of the debit that begins with an entry.
func (us *US) describeDebit(first DueEntry) Movement {
	m := Movement{Code: achFunding, Text: "ACH CREDITS SENT"}
	switch {
	case first.Handling.HidesBatch:
		return Movement{Text: "MISCELLANEOUS DEBIT"}
	case us.DebitCode != "":
		m.Code = us.DebitCode
	case us.debitsEachPayout():
	case first.Handling.AsOneSum:
		m.Code = achSettlement
	case us.WantsBalance: // The debit is an entry like that of any other company.
		m = Movement{Code: "455", Text: "OFFSET CO ID " + us.CompanyID}
	}
	if us.NamesCompany {
		m.Text = originatorText(companyName, us.CompanyID, "PAYOUT")
	}
	if us.Debits == EachPayoutByID {
		m.Text += " IND ID:" + first.shownID()
	}
	return m
}

func originatorText(name, id, description string) string {
	return fmt.Sprintf("ORIG CO NAME:%s ORIG ID:%s CO ENTRY DESCR:%s", name, id, description)
}

// DirectDebit books what another company has collected from the account by ACH.
func (b *Bank) DirectDebit(amount int64) Movement {
	return b.Book(Movement{Amount: -amount, Code: achReceived, Text: originatorText("CITY POWER", "9876543210", "UTILITY")})
}

// sumOfReturns is the position of the booking that has the day's returns, or -1.
func (b *Bank) sumOfReturns() int {
	return slices.IndexFunc(b.Bookings, func(m Movement) bool { return m.Text == sumOfReturnsText })
}

// creditReturn books the return of an entry, alone or as a part of the day's sum.
func (b *Bank) creditReturn(e Entry, code string) Movement {
	share := b.Numbered(Movement{Amount: e.Amount, EndToEnd: strings.ToLower(e.ID)})
	if !b.US.SumsReturns && !b.US.NetsReturns {
		b.handOverAnswers()
		text := "ACH RETURN " + code
		if !b.US.BlanksIDs {
			text += " IND ID " + e.shownID()
		}
		return b.Book(Movement{Amount: e.Amount, Code: cmp.Or(b.US.ReturnCode, returnedItem), Text: text, Shares: []Movement{share}})
	}
	at := b.sumOfReturns()
	if at < 0 {
		at = len(b.Bookings)
		b.Book(Movement{Code: cmp.Or(b.US.ReturnCode, returnedItems), Text: sumOfReturnsText})
	}
	b.Balance += e.Amount
	b.Bookings[at].Amount += e.Amount
	b.Bookings[at].Shares = append(b.Bookings[at].Shares, share)
	return b.Bookings[at]
}
