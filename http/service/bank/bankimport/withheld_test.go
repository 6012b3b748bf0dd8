package bankimport_test

import (
	"strings"
	"testing"

	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/identity"
	"coffer/fsm/modules"
	"coffer/fsm/payment"
	"coffer/fsm/payment/link"
	"coffer/http/service/bank/bankfile"
	"coffer/store"
)

// newLinkedBatch is newSentBatch for a batch that a link has sent once.
func newLinkedBatch(t *testing.T, o fsmtest.Options, count int) *sentBatch {
	t.Helper()
	b := &sentBatch{books: newBooks(t, o)}
	b.Book(payment.Funded, 10_000, "seed")
	b.Deposit(b.Pesos, 10_000)
	for i := range count {
		id := fsmtest.Must(b.Machine, payment.OrderPayout, bank.Payout(400, strings.Repeat("p", i+1))).ID
		b.digits = append(b.digits, strings.TrimPrefix(string(id), "pay_"))
	}
	l := bank.By(b.Bank, bank.Root, link.Set, link.Config{
		Tenant: identity.Qash, Send: "file:///in", Fetch: "file:///out", Every: store.Minute, Silence: store.Hour, Calendar: link.Calendar{Zone: "UTC", Weekdays: 0b0111110},
	})
	l = bank.By(b.Bank, bank.Root, link.Start, link.Starting{Tenant: identity.Qash, Revision: l.Revision})
	ref := link.Ref{Tenant: identity.Qash, Revision: l.Revision}
	b.AsNode(func() {
		fsmtest.Must(b.Machine, link.MakeBatch, link.Making{Link: ref})
		fsmtest.Must(b.Machine, link.BeginSending, link.Upload{Link: ref, Number: 1, SHA256: link.Hash(strings.Repeat("a", 64)), Part: "part", Name: "1.xml"})
		fsmtest.Must(b.Machine, link.FinishSending, link.Renamed{Tenant: identity.Qash, Number: 1, Part: "part"})
	})
	b.Read(func(v *store.View) {
		batch, _ := payment.BatchOf(v, identity.Qash, 1)
		b.message = bankfile.MessageID(batch)
	})
	return b
}

func TestMS03FailsASinglePayoutThatWasSentOnce(t *testing.T) {
	withheld, rejected := because("MS03", ""), element("GrpSts", "RJCT")
	for name, c := range map[string]struct {
		reports []string
		fails   bool
	}{
		"the payout is rejected":          {[]string{ofFirst("RJCT", withheld)}, true},
		"its file is rejected with it":    {[]string{statusReport("MESSAGE", rejected, block(firstIs("RJCT", withheld)))}, true},
		"the code stands at its file":     {[]string{statusReport("MESSAGE", rejected+withheld, block(firstIs("RJCT", "")))}, true},
		"the payee gives no reason":       {[]string{ofFirst("RJCT", because("MS02", ""))}, true},
		"it was accepted":                 {[]string{ofFile("ACSP"), ofFirst("RJCT", withheld)}, true},
		"it was accepted, and has words":  {[]string{ofFile("ACSP"), ofFirst("RJCT", because("MS03", "Refused by the payee's bank"))}, true},
		"it was reported as paid":         {[]string{ofFile("ACSC"), ofFirst("RJCT", withheld)}, false},
		"the words hint at a copy":        {[]string{ofFirst("RJCT", because("MS03", "Already received"))}, false},
		"the file is called a duplicate":  {[]string{statusReport("MESSAGE", rejected+because("DU01", ""), block(firstIs("RJCT", withheld)))}, false},
		"only the whole file is rejected": {[]string{ofFile("RJCT", withheld)}, false},
		"it is cancelled":                 {[]string{ofFirst("CANC", withheld)}, false},
	} {
		t.Run(name, func(t *testing.T) {
			b := newLinkedBatch(t, fsmtest.Options{}, 1)
			b.answer(c.reports...)
			if c.fails {
				b.wants("", refunded)
			} else {
				b.wants(modules.PayoutInDoubt, underWay)
			}
		})
	}
}

func TestMS03FailsNothingThatMayHaveACopy(t *testing.T) {
	resent := newLinkedBatch(t, fsmtest.Options{}, 1)
	bank.By(resent.Bank, bank.Root, link.Resend, link.Resending{Tenant: identity.Qash, Number: 1})
	carried := newSentBatch(t, fsmtest.Options{}, 1)
	for _, b := range []*sentBatch{resent, carried} {
		b.Equal(strings.Contains(b.answer(ofFirst("RJCT", because("MS03", ""))), "without a clear reason"), true)
		b.wants(modules.PayoutInDoubt, underWay)
	}
}

func TestMS03FailsOnlyThePayoutThatItNames(t *testing.T) {
	b := newLinkedBatch(t, fsmtest.Options{}, 2)
	b.answer(statusReport("MESSAGE", element("GrpSts", "PART"), block(firstIs("RJCT", because("MS03", "")))))
	b.wants("", refunded, underWay)
}
