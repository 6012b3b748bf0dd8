package bankimport

import (
	"cmp"
	"encoding/binary"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"coffer/fsm/ledger"
	"coffer/fsm/money"
	"coffer/fsm/payment"
	"coffer/http/api/secret"
	"coffer/http/service/bank/statement"
	"coffer/store"
)

// item is an entry of a file or a part of one, with what the comparison has found. A file may have
// 200,000 of them, so it points to the file's texts and copies none.
type item struct {
	entry *statement.Entry
	part  *statement.Part // nil for the entry itself
	whole *item           // of a part: its entry

	named                    *named // nil if it names nobody
	uetr, names, party, text uint64 // keyed hashes; zero where there is none
	txID, endToEnd           uint64 // likewise
	day                      payment.Day
	occurrence               uint32
	ordinal                  uint32 // of its entry in the file

	same    *stored // the line that it repeats
	like    *stored // or that it may repeat
	number  uint64  // of its line
	send    bool    // a step has to carry it
	opens   bool    // it is an entry whose parts are still to be recorded
	closes  bool    // it is the last of those
	certain bool    // it ends the doubt about its line
	again   bool    // an earlier statement of the file has it, too
	byHand  bool    // a person may have booked it under another reference
	// withdraws is the line that it takes back. No file states such an item.
	withdraws *stored
	// transactions are the references of those in a ledger that it names.
	transactions []string

	isACHReturn bool   // it is a credit for ACH returns
	returnOf    string // the digits of the payout that the text of such a credit names

	counterpart string // see payment.Line.Counterpart

	isFirstFinal bool // the stored line was known only from notifications, intraday reports or files without balances
}

func (it *item) detail() *statement.Detail {
	if it.part != nil {
		return &it.part.Detail
	}
	return &it.entry.Detail
}

func (it *item) amount() ledger.Amount {
	if it.part != nil {
		return ledger.Amount(it.part.Amount)
	}
	return ledger.Amount(it.entry.Amount)
}

// split reports whether the item moves no money itself, because its parts do.
func (it *item) split() bool { return it.part == nil && len(it.entry.Parts) > 0 }

func (it *item) reversal() bool { return it.entry.Reversal || it.detail().Returned || it.isACHReturn }

// references are the bank's ids of the item, the one that says more first. Either may be empty.
func (it *item) references() (best, other string) {
	best, other = it.stated()
	return payment.PlainReference(best), payment.PlainReference(other)
}

func (it *item) hasNoReference() bool {
	best, _ := it.stated()
	return best == ""
}

// stated are the references as the bank has written them.
func (it *item) stated() (best, other string) {
	best = it.entry.Reference
	other = it.detail().OwnReference
	isPartWithOwnReference := it.part != nil && other != ""
	if isPartWithOwnReference || best == "" {
		best, other = other, best
	}
	if other == best {
		other = ""
	}
	return best, other
}

// recallID is the payer's id as it joins a credit and its recall. Many payers use the same short numbers, so such an
// id counts only together with the amount, and not for a recall that names its customer.
func (it *item) recallID() string {
	id, amount := it.detail().EndToEnd, it.amount()
	isCreditOrRecall := amount > 0 || it.reversal()
	switch {
	case id == "" || !isCreditOrRecall:
		return ""
	case !isCounter(id):
		return id
	case amount < 0 && it.named != nil:
		return ""
	}
	return fmt.Sprintf("%s\n%d", id, max(amount, -amount))
}

// former is the id under which version 1 booked the item. It is empty if the bank gives none.
func (it *item) former() string {
	if it.withdraws != nil {
		return it.withdraws.External + withdrawalMark
	}
	best, _ := it.stated()
	if it.part != nil && best != "" && best == it.entry.Reference {
		return fmt.Sprintf("%s#%d", best, it.part.Position)
	}
	return best
}

// source is one statement of a file, with its items in the order in which they are recorded.
type source struct {
	*statement.Statement
	id    uint64 // keyed hash of what it says
	items []item
	// firstDay is the earliest day of its items that have one.
	firstDay payment.Day
	// paper and page are as in a Mention. They are zero unless the statement has a number or pages.
	paper, page uint64
	// days has the balance between each two of its days, and chain the stored statements by source.
	days  map[ledger.Amount]bool
	chain map[uint64]*payment.Statement
	seen  bool // the same bytes were imported before, so a new line comes of other columns
	// succession orders the statements of chain. Few imports need it, so the first call computes it.
	succession        func() *succession
	hasBothDirections bool // it has balances, a credit and a debit
	numbers           ledgerNumbers
}

// hasher hides texts from whoever lacks the data key. Equal texts have equal hashes on all nodes.
type hasher struct{ *secret.Tokens }

// of is never zero, but for the empty text.
func (h hasher) of(text string) uint64 {
	if text == "" {
		return 0
	}
	sum := h.Name("statement " + text)
	return binary.BigEndian.Uint64(sum[:]) | 1
}

// words is a text as it is compared: spacing, line breaks and case do not count.
func words(d *statement.Detail) string {
	return strings.ToUpper(strings.Join(strings.Fields(d.Name+" "+d.Account+" "+d.EndToEnd+" "+d.Structured+" "+d.Text), ""))
}

// newSource makes the items of a statement. Reversals come last, so that they find what they undo
// in a file that begins with the newest entry.
func newSource(v *store.View, tenant string, h hasher, s *statement.Statement) *source {
	count := len(s.Entries)
	for i := range s.Entries {
		count += len(s.Entries[i].Parts)
	}
	src := &source{Statement: s, items: make([]item, 0, count)} // never grows: parts point to their entry
	src.numbers = ledgerNumbersOf(v, tenant)
	for _, reversals := range []bool{false, true} {
		for i := range s.Entries {
			if e := &s.Entries[i]; (e.Reversal || e.Returned) == reversals {
				src.add(v, tenant, h, e)
			}
		}
	}
	type twin struct {
		day    payment.Day
		amount ledger.Amount
		text   uint64
	}
	twins, sum := map[twin]uint32{}, uint64(0)
	for i := range src.items {
		it := &src.items[i]
		best, _ := it.references()
		key := twin{it.day, it.amount(), it.text}
		if it.day != 0 {
			src.firstDay = min(it.day, cmp.Or(src.firstDay, it.day))
		}
		twins[key]++
		it.occurrence = twins[key]
		if it.part == nil || !it.part.Inferred {
			sum += h.of(fmt.Sprint(key, best))
		}
	}
	src.id = h.of(fmt.Sprintln(s.Format, s.ID, s.Sequence, s.Opening, s.Closing, sum))
	src.place(h)
	return src
}

// add appends an entry and its parts.
func (s *source) add(v *store.View, tenant string, h hasher, e *statement.Entry) {
	day := cmp.Or(e.Day, e.ValueDay)
	if day == 0 && s.Closing != nil {
		day = s.Closing.Day
	}
	describe := func(it item) *item {
		d := it.detail()
		it.day = payment.Day(day)
		it.uetr = h.of(d.UETR)
		if !isCounter(d.TxID) {
			it.txID = h.of(d.TxID)
		}
		it.text = h.of(words(d))
		if it.part == nil && e.Former != nil {
			it.text = h.of(words(e.Former))
		}
		if iban, ok := money.ParseIBAN(d.Account); ok {
			it.party = h.of(string(iban))
		}
		n := nameOf(v, tenant, d, it.amount() < 0)
		it.counterpart = s.numbers.counterpart(d)
		switch {
		case it.reversal():
		case it.counterpart != "": // A transfer between the ledger's own accounts is no deposit, whatever its text quotes.
			if it.amount() < 0 { // The hash still leads to a credit at the other bank that was taken for a deposit.
				it.names = h.of(n.reference)
			}
			n = named{payout: n.payout, owner: n.owner}
		case it.amount() > 0:
			s.numbers.addVirtual(&n, d)
		}
		isSumOfBatch := it.part == nil && e.Batch
		if n != (named{}) && !isSumOfBatch {
			it.named = &n
			it.names = h.of(n.key(tenant))
		}
		it.endToEnd = h.of(it.recallID())
		s.items = append(s.items, it)
		return &s.items[len(s.items)-1]
	}
	whole := describe(item{entry: e})
	for i := range e.Parts {
		part := describe(item{entry: e, part: &e.Parts[i], whole: whole})
		if e.Parts[i].Inferred { // the entry is the same one, whether or not its batch is recognised
			continue
		}
		whole.text += h.of(strconv.FormatInt(e.Parts[i].Amount, 10) + " " + strconv.FormatUint(part.text, 10)) // in any order
		if !e.Batch && e.Parts[i].Position > 0 {                                                               // one payment with its charges
			whole.uetr = part.uetr
			whole.names = part.names
		}
	}
}

// line is an item as it is stored, but for its details.
func (s *source) line(it *item) payment.Line {
	best, other := it.references()
	l := payment.Line{
		Number: it.number, Day: it.day, ValueDay: payment.Day(it.entry.ValueDay), Undated: it.day == 0, Occurrence: it.occurrence,
		Amount: it.amount(), Currency: it.entry.Currency, Batch: it.part == nil && it.entry.Batch, UETR: it.uetr, Names: it.names,
		References: slices.DeleteFunc([]string{best, other}, func(r string) bool { return r == "" }),
		Mentions:   []payment.Mention{{Format: string(s.Format), Source: s.id, Text: it.text, Day: it.day, Paper: s.paper, Page: s.page}},
		Party:      it.party, TxID: it.txID, EndToEnd: it.endToEnd, Reversal: it.reversal(), Stripe: strings.Contains(words(it.detail()), "STRIPE"),
	}
	l.Counterpart = it.counterpart
	if it.part != nil {
		l.Entry = it.whole.number
	} else {
		l.Parts = int64(len(it.entry.Parts))
	}
	if it.isACHReturn {
		l.ReturnSum = l.Amount
		l.ReturnOf = it.returnOf
	}
	if it.withdraws != nil {
		l.UETR = it.withdraws.UETR
		l.Names = it.withdraws.Names
	}
	if it.like != nil {
		l.Doubt = payment.Doubtful
		l.Like = it.like.Number
	} else if it.withdraws != nil {
		l.Doubt = Withdrawn
		l.Like = it.withdraws.Number
	} else if s.seen || s.Correction || it.byHand {
		l.Doubt = payment.Doubtful
	} else if b := cmp.Or(s.Closing, s.Opening); b != nil && b.Currency != l.Currency {
		l.Doubt = payment.OtherCurrency // the file does not say what the account has got
	} else if it.hasSeveralPayees() {
		l.Doubt = payment.SeveralPayees
	}
	return l
}

// balances are those of a statement as they are stored, if it has a dated closing balance.
func (s *source) balances(account string) (payment.Statement, bool) {
	if s.Closing == nil || s.Closing.Day == 0 {
		return payment.Statement{}, false
	}
	b := payment.Statement{
		Account: account, Currency: s.Closing.Currency, Source: s.id, Format: string(s.Format), Sequence: s.Sequence,
		Closing: payment.Balance{Day: payment.Day(s.Closing.Day), Amount: ledger.Amount(s.Closing.Amount)},
		Entries: int64(len(s.Entries)), Interim: s.Format == statement.Camt052,
		Reissued: s.Copy || s.Correction,
	}
	if s.Opening != nil {
		b.Opening = payment.Balance{Day: payment.Day(s.Opening.Day), Amount: ledger.Amount(s.Opening.Amount)}
	}
	return b, true
}
