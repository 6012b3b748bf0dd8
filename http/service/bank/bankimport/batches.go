package bankimport

import (
	"regexp"
	"slices"
	"strconv"
	"strings"

	"coffer/fsm/ledger"
	"coffer/fsm/money"
	"coffer/fsm/payment"
	"coffer/http/service/bank/bankfile"
	"coffer/http/service/bank/statement"
	"coffer/store"
)

// batchIDEnd is the day and the number with which the id of a batch ends.
var batchIDEnd = regexp.MustCompile(`-\d{8}-([1-9]\d{0,11})`)

// batchesIn returns the batches whose ids stand in a text.
func batchesIn(v *store.View, tenant, text string) (batches []payment.Batch) {
	text = strings.ToUpper(text)
	for _, at := range batchIDEnd.FindAllStringSubmatchIndex(text, -1) {
		number, err := strconv.ParseUint(text[at[2]:at[3]], 10, 64)
		b, known := payment.BatchOf(v, tenant, number)
		if err == nil && known && strings.HasSuffix(text[:at[1]], strings.ToUpper(bankfile.MessageID(b))) {
			batches = append(batches, b)
		}
	}
	return batches
}

// batchIn returns the first batch whose id stands in a text.
func batchIn(v *store.View, tenant, text string) (payment.Batch, bool) {
	batches := batchesIn(v, tenant, text)
	if len(batches) == 0 {
		return payment.Batch{}, false
	}
	return batches[0], true
}

func payoutsOf(v *store.View, b payment.Batch) (payouts []payment.Payment) {
	for _, p := range payment.InBatch(v, b.Tenant, b.Number) {
		payouts = append(payouts, p)
	}
	return payouts
}

// splitBatches gives each debit that has the id and the sum of a batch one part for each payout, as if
// the bank had listed them. So each payout has a line of its own, which other files may state again.
func (j *job) splitBatches(v *store.View, s *statement.Statement) {
	loaded := map[uint64][]payment.Payment{}
	for i := range s.Entries {
		e := &s.Entries[i]
		named := j.batchesOfDebit(v, e)
		if len(named) == 0 {
			continue
		}
		var paid []payment.Payment
		for i := 0; i < len(named) && len(paid) == 0; i++ {
			b := named[i]
			if loaded[b.Number] == nil {
				loaded[b.Number] = payoutsInFile(v, b)
			}
			if int64(len(loaded[b.Number])) >= b.InFile { // Otherwise the debit may be that of payouts which a restore has lost.
				paid = paidBy(e, loaded[b.Number])
			}
		}
		if len(paid) == 0 {
			j.result.note("A debit of %s %s names batch %d, but is not the sum of its payouts. "+
				"If the bank has rejected some, import the bank's status report and then this file again.",
				money.Format(ledger.Amount(-e.Amount), e.Currency), e.Currency, named[0].Number)
			continue
		}
		if !slices.ContainsFunc(paid, func(p payment.Payment) bool { return !settledByHand(v, j.Tenant, &p) }) {
			continue // one line to close is less work than one for each payout
		}
		inferParts(e, paid)
	}
}

func inferParts(e *statement.Entry, paid []payment.Payment) {
	for at, p := range paid {
		detail := statement.Detail{EndToEnd: statement.FindPayout(string(p.ID)), Code: e.Code}
		e.Parts = append(e.Parts, statement.Part{Line: e.Line, Position: at + 1, Amount: -int64(p.Amount), Inferred: true, Detail: detail})
	}
}

// batchesOfDebit returns the batches that a plain debit names, unless the debit is that of a single payout.
func (j *job) batchesOfDebit(v *store.View, e *statement.Entry) []payment.Batch {
	if e.Amount >= 0 || e.Reversal || len(e.Parts) > 0 {
		return nil
	}
	unbroken := strings.ReplaceAll(e.Text, "\n", "") // banks break lines anywhere
	named := batchesIn(v, j.Tenant, strings.Join([]string{e.Order, e.EndToEnd, e.Reference, e.OwnReference, e.Structured, e.Name, e.Text, unbroken}, " "))
	if len(named) == 0 {
		return nil
	}
	p, namesPayout := payment.PayoutByDigits(v, j.Tenant, nameOf(v, j.Tenant, &e.Detail, true).payout)
	if namesPayout && !e.Batch && int64(p.Amount) >= -e.Amount {
		return nil
	}
	return named
}

// paidBy returns the payouts of a batch whose sum a debit is: all in its currency, or all but those that the
// bank has rejected. It tries no other choice, because a sum that fits by chance would settle the wrong ones.
func paidBy(e *statement.Entry, batch []payment.Payment) []payment.Payment {
	left := slices.Clone(batch)
	for _, leaveOut := range []func(payment.Payment) bool{
		func(p payment.Payment) bool { return p.Currency != e.Currency },
		func(p payment.Payment) bool { return p.Status == payment.Failed && !p.Out.Bounced },
		func(p payment.Payment) bool { return p.InDoubt() },
	} {
		left = slices.DeleteFunc(left, leaveOut)
		if addUpTo(left, ledger.Amount(-e.Amount)) {
			return left
		}
	}
	return nil
}

func addUpTo(payouts []payment.Payment, rest ledger.Amount) bool {
	for _, p := range payouts {
		if p.Amount > rest {
			return false
		}
		rest -= p.Amount
	}
	return rest == 0
}

// settledByHand reports whether a payout was settled under a reference that is not that of a line of its amount.
func settledByHand(v *store.View, tenant string, p *payment.Payment) bool {
	l, _ := payment.LineOf(v, tenant, p.External)
	return p.External != "" && l.Amount != -p.Amount
}

// BatchNumberOf reads what a person has typed for a batch: its number, or the MsgId of one of the tenant's batches.
func BatchNumberOf(v *store.View, tenant, typed string) (number uint64, isBatch bool) {
	number, err := strconv.ParseUint(typed, 10, 64)
	if err == nil {
		return number, true
	}
	b, isBatch := batchIn(v, tenant, typed)
	return b.Number, isBatch
}
