package bankimport

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"coffer/fsm/payment"
	"coffer/http/service/bank/statement"
	"coffer/store"
)

// The type codes of BAI2 for ACH credits that have come back. Banks use the shared ones for other credits too.
var (
	achReturnCodes       = []string{"168", "257"}        // ACH Return Item or Adjustment Settlement, Individual ACH Return Item
	achSharedReturnCodes = []string{"142", "169", "261"} // ACH Credit Received, Miscellaneous ACH Credit, Individual Rejected Item
)

// achReturnText is how a bank begins its own description of a return. A payer's words come later in the text.
var achReturnText = regexp.MustCompile(`(?i)^ACH (CREDIT )?(RETURN|REJECT)`)

// achMention is an identification number in the text of a line.
type achMention struct {
	digits string
	payout payment.Payment // zero if a restore has lost it
}

// fits reports whether the line may be the debit or the return of just this payout. A lost payout has no known amount.
func (m *achMention) fits(amount int64) bool {
	return m.payout.ID == "" || int64(m.payout.Amount) == max(amount, -amount)
}

// achMentionsIn returns the payouts of NACHA files, even refused ones, whose identification numbers stand in the texts of a payment.
func achMentionsIn(v *store.View, tenant string, d *statement.Detail) (found []achMention) {
	text := d.EndToEnd + " " + d.Text
	if strings.Contains(d.Text, "\n") { // Banks break lines anywhere.
		text += " " + strings.ReplaceAll(d.Text, "\n", "")
	}
	for _, word := range achID.FindAllString(text, -1) {
		digits := strings.ToLower(word)
		if slices.ContainsFunc(found, func(m achMention) bool { return m.digits == digits }) {
			continue
		}
		p, isKnown := payment.PayoutByDigits(v, tenant, digits)
		if isKnown && p.WasInACHFile(v) || !isKnown && payment.IsLost(v, digits) {
			found = append(found, achMention{digits: digits, payout: p})
		}
	}
	return found
}

// onlyFitting returns the one mention that fits an amount.
func onlyFitting(mentions []achMention, amount int64) (only achMention, found bool) {
	mentions = slices.DeleteFunc(mentions, func(m achMention) bool { return !m.fits(amount) })
	if len(mentions) != 1 {
		return achMention{}, false
	}
	return mentions[0], true
}

// mark finds the payouts that the items of a statement name by their identification numbers, and marks the credits for ACH returns.
func (a *achSums) mark(s *source, h hasher) {
	if a == nil {
		return
	}
	for i := range s.items {
		it := &s.items[i]
		isSumOfBatch := it.part == nil && it.entry.Batch
		switch {
		case it.entry.Currency != dollars || it.split():
		case it.part != nil && it.part.Inferred:
			if it.amount() > 0 && it.namesPayout() { // The bank has netted this return.
				it.isACHReturn = true
				it.returnOf = it.named.payout[:payment.ACHDigits]
			}
		case it.part == nil && it.amount() > 0 && a.markReturn(it):
		case !it.namesPayout() && !isSumOfBatch:
			a.name(it, h)
		}
	}
}

// markReturn marks a credit if it is for ACH returns, and reports whether it is.
func (a *achSums) markReturn(it *item) bool {
	hasOwnCode := slices.Contains(achReturnCodes, it.entry.Code)
	hasSharedCode := slices.Contains(achSharedReturnCodes, it.entry.Code)
	if !hasOwnCode && (!hasSharedCode || it.namesPayout()) {
		return false
	}
	detail := it.entry.Detail
	if it.namesPayout() {
		named, found := payment.PayoutByDigits(a.view, a.tenant, it.named.payout)
		if found && named.Out.ACH.Trace == "" { // No file of returns tells of a payout that has left in another format.
			return false
		}
		detail = statement.Detail{EndToEnd: it.named.payout[:payment.ACHDigits]}
	}
	mention, isNamed := onlyFitting(achMentionsIn(a.view, a.tenant, &detail), it.entry.Amount)
	it.returnOf = mention.digits
	it.isACHReturn = hasOwnCode || isNamed || it.named == nil && achReturnText.MatchString(it.entry.Text)
	return it.isACHReturn
}

// name lets an item name the payout whose identification number and amount it has.
func (a *achSums) name(it *item, h hasher) {
	mention, isNamed := onlyFitting(achMentionsIn(a.view, a.tenant, it.detail()), int64(it.amount()))
	isLost := mention.payout.ID == ""
	if !isNamed || isLost && !payment.IsBound(a.view, a.tenant) {
		return
	}
	if it.named == nil {
		it.named = new(named)
	}
	it.named.payout = cmp.Or(statement.FindPayout(string(mention.payout.ID)), mention.digits)
	it.named.owner = mention.payout.Owner
	it.names = h.of(it.named.payout)
	if it.part != nil && !it.entry.Batch && it.part.Position > 0 { // one payment with its charges
		it.whole.names = it.names
	}
}

// attachReturns ends the wait of the credits whose returns the books have by now, whichever file has brought the last of them.
func (j *job) attachReturns() error {
	for !j.Origin.DryRun {
		var credits []payment.Unmatched
		err := j.view(func(v *store.View) error {
			if _, sendsACH := payment.OriginatorOf(v, j.Tenant); !sendsACH {
				return nil
			}
			for _, u := range payment.AllUnmatched(v, j.Tenant, true, nil) {
				if len(u.AttachableReturns(v)) > 0 {
					credits = append(credits, u)
				}
			}
			return nil
		})
		if err != nil {
			return err
		}
		hasRest := false
		for _, u := range credits {
			sum, err := submit(j, payment.AttachReturns, payment.CreditOfReturns{Tenant: j.Tenant, Line: u.External, File: j.allowed})
			if err != nil {
				return err
			}
			j.result.attached(&u, sum)
			hasRest = hasRest || sum > 0 && sum < u.Amount
		}
		if !hasRest {
			break
		}
	}
	return nil
}
