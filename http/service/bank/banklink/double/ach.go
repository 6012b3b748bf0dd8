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
	achReceived   = "451"
	returnedItem  = "257"
	returnedItems = "168"
)

const (
	companyName      = "EXAMPLE LTD"
	sumOfReturnsText = "ACH RETURN SETTLEMENT"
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

// registerACH reads a file, and notes that it has come. It is an error if another file has had the same day and modifier, or
// one of the trace numbers.
func (b *Bank) registerACH(file []byte) (o Order, isRepeat bool, err error) {
	o, err = b.ReadOrder(file)
	if err != nil {
		return o, false, fmt.Errorf("read a NACHA file: %w", err)
	}
	key, entries := o.Key(), slices.Concat(o.Batches...)
	first, isRepeat := b.US.Files[o.Stamp]
	isTraced := func(e Entry) bool { return b.US.Traces[e.Trace] }
	if isRepeat && first != key || !isRepeat && slices.ContainsFunc(entries, isTraced) {
		return o, false, fmt.Errorf("the file %s has the modifier or a trace number of an earlier one", key)
	}
	b.US.Files[o.Stamp] = key
	b.Received[key]++
	for _, e := range entries {
		b.US.Traces[e.Trace] = true
	}
	return o, isRepeat, nil
}

// receiveACH accepts a file, and debits it as is the bank's habit. It drops a file that it has had, and tells only a person.
func (b *Bank) receiveACH(file []byte, h Handling) (Receipt, error) {
	o, isRepeat, err := b.registerACH(file)
	if err != nil {
		return Receipt{}, err
	}
	key, entries := o.Key(), slices.Concat(o.Batches...)
	for _, e := range entries {
		b.Given[strings.ToLower(e.ID)]++
	}
	if isRepeat {
		return Receipt{ID: key}, nil
	}
	if h.RejectsFirst && b.US.SendsRejects {
		b.Rejected[strings.ToLower(entries[0].ID)] = true
		b.sendRejects(entries[:1])
		o.Batches[0] = o.Batches[0][1:]
	}
	receipt := Receipt{ID: key, Paid: b.acceptACH(key, o, h)}
	if waitsForTheEvening := b.US.Debits == EachDay || b.US.NetsReturns; !waitsForTheEvening {
		b.DebitWhatIsDue()
	}
	return receipt, nil
}

func (b *Bank) acceptACH(key string, o Order, h Handling) (paid []string) {
	b.Keep(o)
	for i, batch := range o.Batches {
		for _, e := range batch {
			id := strings.ToLower(e.ID)
			b.Paid[id] = Movement{Amount: -e.Amount, EndToEnd: id}
			b.US.Due = append(b.US.Due, DueEntry{Entry: e, File: key, Batch: i, Handling: h})
			paid = append(paid, id)
		}
	}
	return paid
}

// sendRejects sends entries back as they came, but with a reject code in their trace numbers.
func (b *Bank) sendRejects(entries []Entry) {
	var lines []string
	var all totals
	for i, e := range entries {
		sums := totals{records: 1, hash: record(e.Routing).number(1, 8), credits: e.Amount}
		all.add(sums)
		lines = append(lines,
			b.US.batchHeader(e, b.US.Routing, i+1),
			fmt.Sprintf("6%d%s%-17s%010d%-15s%-22s  0REJ06030%s", e.Code, e.Routing, e.Account, e.Amount, e.shownID(), e.Name, e.Trace[8:]),
			b.US.batchControl(sums, b.US.Routing, i+1))
	}
	b.send(File{Name: "rejects.ach", Text: b.achFile(len(entries), all, lines)})
}

// idOf is the identification number of the entry that has paid a payout.
func idOf(endToEnd string) string { return endToEnd[:min(len(endToEnd), idLength)] }

// PaidByACH reports whether the bank has an entry for a payout.
func (b *Bank) PaidByACH(endToEnd string) bool {
	return b.US != nil && b.US.Entries[idOf(endToEnd)].Amount > 0
}

// returnACH credits a return. Its file follows at once, or with the statement if the bank sums or nets returns.
// A payout that is not yet debited comes back on the day of its debit.
func (b *Bank) returnACH(endToEnd, code string) Movement {
	if due := b.dueEntry(endToEnd); due != nil {
		due.Return = code
		return Movement{}
	}
	e := b.US.Entries[idOf(endToEnd)]
	b.US.Answers = append(b.US.Answers, Answer{Entry: e, Reason: code})
	return b.creditReturn(e, code)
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
	var lines []string
	var all totals
	for i, a := range answers {
		id, trace := a.shownID(), fmt.Sprintf("%.8s%07d", a.Routing, (b.Written+i+1)%10_000_000)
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
			us.batchHeader(a.Entry, a.Routing, i+1),
			fmt.Sprintf("6%d%s%-17s%010d%-15s%-22s  1%s", a.Code-1, us.Routing, a.Account, a.Amount, id, a.Name, trace),
			fmt.Sprintf("7%s%s%s%6s%.8s%-44s%s", kind, a.Reason, a.Trace, "", a.Routing, a.Corrected, trace),
			us.batchControl(sums, a.Routing, i+1))
	}
	return b.achFile(len(answers), all, lines)
}

// batchHeader begins a batch that the bank with a routing number writes about an entry.
func (us *US) batchHeader(e Entry, routing string, number int) string {
	return fmt.Sprintf("5220%-16s%20s%-10s%s%-10s%6s%s0001%.8s%07d", companyName, "", us.CompanyID, e.Class, "PAYOUT", "", e.Day, routing, number)
}

func (us *US) batchControl(sums totals, routing string, number int) string {
	return fmt.Sprintf("8220%06d%010d%012d%012d%-10s%25s%.8s%07d", sums.records, sums.hash, 0, sums.credits, us.CompanyID, "", routing, number)
}

// achFile puts a file header and a file control around the records of some batches.
func (b *Bank) achFile(batches int, all totals, records []string) string {
	us := b.US
	header := fmt.Sprintf("101 %s %[1]s%s%02d%02dA094101%-23s%s", us.Routing, b.Today.Format("060102"), b.Written/60%24, b.Written%60, companyName, "TEST BANK")
	lines := append([]string{header}, records...)
	blocks := len(lines)/10 + 1
	lines = append(lines, fmt.Sprintf("9%06d%06d%08d%010d%012d%012d", batches, blocks, all.records, all.hash, 0, all.credits))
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
