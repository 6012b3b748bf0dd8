package bankimport

import (
	"slices"
	"strings"

	"coffer/fsm/payment"
	"coffer/http/service/bank/bankexport"
	"coffer/http/service/bank/bankfile"
	"coffer/http/service/bank/statement"
)

// A WEB credit has its payer's name in place of the payout's digits. So if the bank has also replaced its trace number, only
// the payer, the account, the amount and the day of payment tell which payout an answer is about.

// webCredit is a payout that has left as a WEB credit.
type webCredit struct {
	payout payment.Payment
	payer  string // as the file spells it, but not cut
	due    payment.Day
}

// webPayoutOf returns the only WEB credit that fits an answer. Payouts that have come back count too, so that a file which
// is imported twice cannot return a second one.
func (m *achMatcher) webPayoutOf(e *statement.ACHEntry, fits func(*payment.Payment) bool) (payment.Payment, bool) {
	mayBeWeb := e.Batch.Class == "WEB" || e.Batch.Class == "COR" // Notifications of change have a class of their own.
	if !mayBeWeb || e.IsReject() || e.ID == "" {
		return payment.Payment{}, false
	}
	var found []webCredit
	for _, c := range m.webCreditsTo(bankfile.BareACHAccount(e.Account)) {
		if fits(&c.payout) && strings.HasPrefix(c.payer, strings.ToUpper(e.ID)) {
			found = append(found, c)
		}
	}
	if len(found) > 1 {
		found = slices.DeleteFunc(found, func(c webCredit) bool { return c.due != payment.Day(e.Batch.Day) })
	}
	isReturnedByFile := func(c webCredit) bool { return c.payout.Out.ACH.ReturnedIn.ID == m.file.ID }
	if at := slices.IndexFunc(found, isReturnedByFile); at >= 0 { // An equal payout has left since the file was first imported.
		return found[at].payout, true
	}
	if len(found) != 1 {
		return payment.Payment{}, false
	}
	return found[0].payout, true
}

// webCreditsTo returns the WEB credits to an account that the file may answer. It returns none if a restore may have lost one.
func (m *achMatcher) webCreditsTo(account string) []webCredit {
	if m.webCredits != nil {
		return m.webCredits[account]
	}
	m.webCredits = map[string][]webCredit{}
	batches := slices.DeleteFunc(slices.Clone(m.answerableBatches()), func(b payment.Batch) bool {
		hasWeb := slices.ContainsFunc(b.ACH.Sums, func(s payment.ACHSum) bool { return s.Group.Web })
		return !hasWeb || payment.DayOf(b.ACH.Created) > m.file.Day
	})
	if payment.RestoreOf(m.view, m.Tenant).Open() || slices.ContainsFunc(batches, func(b payment.Batch) bool { return b.Forgotten }) {
		return nil
	}
	for i := range batches {
		m.addWebCredits(&batches[i])
	}
	return m.webCredits[account]
}

func (m *achMatcher) addWebCredits(b *payment.Batch) {
	for _, p := range payment.InBatch(m.view, m.Tenant, b.Number) {
		if !p.Out.ACH.Group.Web {
			continue
		}
		to := bankexport.PayeeOf(m.view, m.people, &p)
		account := bankfile.BareACHAccount(to.Number)
		credit := webCredit{payout: p, payer: bankfile.ACHText(to.Payer.Name), due: dueDayOf(b, p.Out.ACH.Group)}
		m.webCredits[account] = append(m.webCredits[account], credit)
	}
}
