package double

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
)

// The type codes of BAI2 with which the bank books ACH.
const (
	achSettlement = "466"
	achFunding    = "447"
	returnedItem  = "257"
	returnedItems = "168"
)

// Answer is a return or a notification of change for an entry.
type Answer struct {
	Entry
	Reason    string // such as R03 or C01
	Corrected string // the field of a notification
}

// Correction is what a receiver's bank wants changed. At least one member must be set.
type Correction struct {
	Routing, Account string
	Code             int // 22 or 32
}

// NewUS opens an account in dollars at a bank in the US.
func NewUS(b *Bank, us US) *Bank {
	us.Entries = map[string]Entry{}
	us.Files = map[string]string{}
	us.Traces = map[string]bool{}
	b.US = &us
	return b
}

// Keep remembers the entries of an order, so that receivers can answer them. It moves no money.
func (b *Bank) Keep(o Order) {
	for _, e := range slices.Concat(o.Batches...) {
		if b.US.ReplacesTraces {
			e.Trace = fmt.Sprintf("%.8s%07d", b.US.Routing, 9_000_000-len(b.US.Entries))
		}
		b.US.Entries[strings.ToLower(e.ID)] = e
	}
}

// receiveACH debits a file as a whole or by batch. It drops a file whose day and modifier it has had, and tells
// only a person. It refuses another file that has those, or a trace number, again.
func (b *Bank) receiveACH(file []byte, h Handling) (Receipt, error) {
	o, err := b.ReadOrder(file)
	if err != nil {
		return Receipt{}, fmt.Errorf("read a NACHA file: %w", err)
	}
	entries := slices.Concat(o.Batches...)
	first, isRepeat := b.US.Files[o.Stamp]
	isTraced := func(e Entry) bool { return b.US.Traces[e.Trace] }
	if isRepeat && first != o.Number || !isRepeat && slices.ContainsFunc(entries, isTraced) {
		return Receipt{}, fmt.Errorf("the file %s has the modifier or a trace number of an earlier one", o.Number)
	}
	b.US.Files[o.Stamp] = o.Number
	b.Received[o.Number]++
	for _, e := range entries {
		b.US.Traces[e.Trace] = true
		b.Given[strings.ToLower(e.ID)]++
	}
	receipt := Receipt{ID: o.Number}
	if isRepeat {
		return receipt, nil
	}
	b.Keep(o)
	if h.AsOneSum {
		o.Batches = [][]Entry{entries}
	}
	for _, batch := range o.Batches {
		receipt.Paid = append(receipt.Paid, b.debitACH(batch, h)...)
	}
	return receipt, nil
}

func (b *Bank) debitACH(entries []Entry, h Handling) (paid []string) {
	sum := Movement{Code: achFunding, Text: "ACH CREDITS SENT"}
	switch {
	case h.HidesBatch:
		sum = Movement{Text: "MISCELLANEOUS DEBIT"}
	case h.AsOneSum:
		sum.Code = achSettlement
	case b.US.WantsBalance: // The debit is an entry like that of any other company.
		sum = Movement{Code: "455", Text: "OFFSET CO ID " + b.US.CompanyID}
	}
	for _, e := range entries {
		debit := b.Numbered(Movement{Amount: -e.Amount, EndToEnd: strings.ToLower(e.ID)})
		b.Paid[debit.EndToEnd] = debit
		paid = append(paid, debit.EndToEnd)
		sum.Amount += debit.Amount
		sum.Shares = append(sum.Shares, debit)
	}
	b.Book(sum)
	return paid
}

// idOf is the identification number of the entry that has paid a payout.
func idOf(endToEnd string) string { return endToEnd[:min(len(endToEnd), 15)] }

// PaidByACH reports whether the bank has an entry for a payout.
func (b *Bank) PaidByACH(endToEnd string) bool {
	return b.US != nil && b.US.Entries[idOf(endToEnd)].Amount > 0
}

// returnACH credits a return. Its file follows at once, or with the statement if the bank sums returns.
func (b *Bank) returnACH(endToEnd, code string) Movement {
	e := b.US.Entries[idOf(endToEnd)]
	b.US.Answers = append(b.US.Answers, Answer{Entry: e, Reason: code})
	share := b.Numbered(Movement{Amount: e.Amount, EndToEnd: idOf(endToEnd)})
	if !b.US.SumsReturns {
		b.handOverAnswers()
		text := "ACH RETURN " + code
		if !b.US.BlanksIDs {
			text += " IND ID " + e.ID
		}
		return b.Book(Movement{Amount: e.Amount, Code: returnedItem, Text: text, Shares: []Movement{share}})
	}
	at := slices.IndexFunc(b.Bookings, func(m Movement) bool { return m.Code == returnedItems })
	if at < 0 {
		at = len(b.Bookings)
		b.Book(Movement{Code: returnedItems, Text: "ACH RETURN SETTLEMENT"})
	}
	b.Balance += e.Amount
	b.Bookings[at].Amount += e.Amount
	b.Bookings[at].Shares = append(b.Bookings[at].Shares, share)
	return b.Bookings[at]
}

// Correct writes a notification of change for a payout that the bank has had. It moves no money.
func (b *Bank) Correct(endToEnd string, c Correction) {
	a := Answer{Entry: b.US.Entries[idOf(endToEnd)]}
	hasRouting, hasAccount, hasCode := c.Routing != "", c.Account != "", c.Code != 0
	switch {
	case hasRouting && hasCode:
		a.Reason, a.Corrected = "C07", fmt.Sprintf("%s%-17s%d", c.Routing, cmp.Or(c.Account, a.Account), c.Code)
	case hasRouting && hasAccount:
		a.Reason, a.Corrected = "C03", c.Routing+"   "+c.Account
	case hasAccount && hasCode:
		a.Reason, a.Corrected = "C06", fmt.Sprintf("%-17s   %d", c.Account, c.Code)
	case hasRouting:
		a.Reason, a.Corrected = "C02", c.Routing
	case hasCode:
		a.Reason, a.Corrected = "C05", fmt.Sprint(c.Code)
	default:
		a.Reason, a.Corrected = "C01", c.Account
	}
	a.Amount = 0
	a.Class = "COR"
	b.send(File{Name: "changes.ach", Text: b.answerFile([]Answer{a})})
}

func (b *Bank) handOverAnswers() {
	if b.US != nil && len(b.US.Answers) > 0 {
		b.send(File{Name: "returns.ach", Text: b.answerFile(b.US.Answers)})
		b.US.Answers = nil
	}
}

// answerFile has a batch for each answer, as from so many receiving banks.
func (b *Bank) answerFile(answers []Answer) string {
	us := b.US
	lines := []string{fmt.Sprintf("101 %s %[1]s%s%02d%02dA094101%-23s%s", us.Routing, b.Today.Format("060102"), b.Written/60%24, b.Written%60, "EXAMPLE LTD", "TEST BANK")}
	var all totals
	for i, a := range answers {
		id, trace := a.ID, fmt.Sprintf("%.8s%07d", a.Routing, (b.Written+i+1)%10_000_000)
		if us.BlanksIDs {
			id = ""
		}
		kind := "99"
		if a.Class == "COR" {
			kind = "98"
		}
		sums := totals{records: 2, hash: record(us.Routing).number(1, 8), credits: a.Amount}
		all.add(sums)
		lines = append(lines,
			fmt.Sprintf("5220%-16s%20s%-10s%s%-10s%6s%s0001%.8s%07d", "EXAMPLE LTD", "", us.CompanyID, a.Class, "PAYOUT", "", a.Day, a.Routing, i+1),
			fmt.Sprintf("6%d%s%-17s%010d%-15s%-22s  1%s", a.Code-1, us.Routing, a.Account, a.Amount, id, a.Name, trace),
			fmt.Sprintf("7%s%s%s%6s%.8s%-44s%s", kind, a.Reason, a.Trace, "", a.Routing, a.Corrected, trace),
			fmt.Sprintf("8220%06d%010d%012d%012d%-10s%25s%.8s%07d", sums.records, sums.hash, 0, sums.credits, us.CompanyID, "", a.Routing, i+1))
	}
	blocks := len(lines)/10 + 1
	lines = append(lines, fmt.Sprintf("9%06d%06d%08d%010d%012d%012d", len(answers), blocks, all.records, all.hash, 0, all.credits))
	for len(lines) < 10*blocks {
		lines = append(lines, string(filler))
	}
	var text strings.Builder
	for _, line := range lines {
		if us.TrimsLines {
			text.WriteString(strings.TrimRight(line, " ") + "\n")
		} else {
			fmt.Fprintf(&text, "%-94s\r\n", line)
		}
	}
	return text.String()
}
