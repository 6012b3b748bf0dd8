package clearing_test

import (
	"testing"

	"coffer/fsm"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/ledger"
	"coffer/fsm/product/vaultspay/account"
	"coffer/fsm/product/vaultspay/clearing"
	"coffer/fsm/product/vaultspay/holder"
	"coffer/fsm/product/vaultspay/issuing"
	"coffer/store"
)

func TestAClearingHasTheRateOfItsAuthorization(t *testing.T) {
	s := newShop(t)
	billed := s.purchase(300, "CHF")
	billed.Message.Billed = 1000
	var all []clearing.Authorization
	for _, r := range []clearing.Request{s.purchase(200, "USD"), s.purchase(1000, "JPY"), s.purchase(1500, "KWD"), billed} {
		all = append(all, s.authorize(r))
	}
	s.Set("VAULTSPAY_RATES", `{"USD/AED":"9"}`)
	for i, want := range [][]any{{"3.6725", 735, 367}, {"0.025", 2500, 250}, {"12", 1800, 120}, {"3.33333333", 1000, 333}} {
		posted := must(s, clearing.Clear, s.after(all[i].Number, 100)).Posting
		s.Equal([]any{all[i].Rate, int(all[i].Billed.Amount), int(posted.Billed.Amount)}, want)
	}
}

func TestRefundsInAnotherCurrencyAreHeldToWhatTheMerchantGot(t *testing.T) {
	s := newShop(t)
	paid := func() uint64 {
		return must(s, clearing.Clear, s.after(s.authorize(s.purchase(400, "USD")).Number, 0)).Posting.Record
	}
	halved, risen := paid(), s.after(paid(), 401)
	for _, want := range []ledger.Amount{735, 734} { // of 1469
		s.Equal(must(s, clearing.Refund, s.after(halved, 200)).Posting.Billed.Amount, want)
	}
	fsmtest.Rejects(s.Machine, clearing.Refund, risen, clearing.ErrMessage)
	risen.Money.Amount, risen.Billed = 400, 1500
	s.Equal(must(s, clearing.Refund, risen).Posting.Billed.Amount, risen.Billed)
}

func TestFactsReachTheAccountThatHasPaidWhenAllIsClosed(t *testing.T) {
	s := newShop(t)
	held, other := s.authorize(s.purchase(100, "AED")), s.Account(s.card.Holder, "AED").Number
	must(s, issuing.ChangeAccount, issuing.NewAccount{Subject: s.it(), Account: other})
	s.wait(8 * store.Day)
	s.closeAll(s.card.Account, other)
	must(s, holder.Delete, holder.Deletion{Holder: s.card.Holder})

	must(s, clearing.Clear, s.after(held.Number, 2*credit))
	must(s, clearing.Refund, s.after(held.Number, 1))
	must(s, clearing.Clear, s.byPAN(5, "AED"))
	s.Equal([]ledger.Amount{s.Funds(s.card.Account).Available, s.Funds(other).Available}, []ledger.Amount{1 - 2*credit, -5})
	s.Read(func(v *store.View) { s.Equal(fsm.Alarms(v)[0].Kind, account.Overdrawn) })
}

func (s *shop) closeAll(accounts ...uint64) {
	must(s, issuing.CloseCard, s.it())
	for _, number := range accounts {
		must(s, account.UpdateAccount, account.Update{Account: number, Status: account.Closed})
	}
}

func TestAHolderStaysUntilTheDisputeEnds(t *testing.T) {
	s := newShop(t)
	number, leave := s.disputed(), holder.Deletion{Holder: s.card.Holder}
	bank.By(s.Bank, s.Second, clearing.DecideDispute, clearing.Ruling{Dispute: number, Status: clearing.Credited})
	s.closeAll(s.card.Account)
	fsmtest.Rejects(s.Machine, holder.Delete, leave, holder.ErrInUse)
	bank.By(s.Bank, s.Second, clearing.DecideDispute, clearing.Ruling{Dispute: number, Status: clearing.Won})
	must(s, holder.Delete, leave)
}

func TestADisputeDoesNotPayAgainWhatWasRefundedMeanwhile(t *testing.T) {
	s := newShop(t)
	d := must(s, clearing.OpenDispute, clearing.Claim{Payment: s.paid(100)})
	for _, status := range []clearing.DisputeStatus{clearing.Credited, clearing.Won} {
		must(s, clearing.Refund, s.after(d.Payment, 30))
		d = bank.By(s.Bank, s.Second, clearing.DecideDispute, clearing.Ruling{Dispute: d.Number, Status: status})
		s.Equal(s.Funds(s.card.Account).Available, ledger.Amount(0))
	}
	s.Equal(d.Amount, ledger.Amount(40))

	d = must(s, clearing.OpenDispute, clearing.Claim{Payment: s.paid(100)})
	must(s, clearing.Refund, s.after(d.Payment, 100))
	s.As(s.Second)
	fsmtest.Rejects(s.Machine, clearing.DecideDispute, clearing.Ruling{Dispute: d.Number, Status: clearing.Won}, clearing.ErrDisputeState)
	must(s, clearing.DecideDispute, clearing.Ruling{Dispute: d.Number, Status: clearing.Withdrawn})
}

func TestTheDefaultDecidesWhatAFailedNodeLeftOpen(t *testing.T) {
	for approve, want := range map[bool]clearing.Standing{
		true:  {Stage: clearing.Captured, DecidedBy: clearing.ByTimeout, Captured: 100},
		false: {Stage: clearing.Declined, DecidedBy: clearing.ByTimeout},
	} {
		s := newShop(t)
		endpoint, r := s.askPartner(approve), s.withdrawal(100)
		asked := must(s, clearing.Authorize, r)
		s.Equal(asked.Question, clearing.Question{Endpoint: endpoint.ID, Account: s.card.Account, Balance: -100})
		s.Reopen(false)
		s.wait(clearing.Grace)
		s.Equal(must(s, clearing.Authorize, r), clearing.Answer{Authorization: asked.Authorization})

		s.wait(2 * store.Second)
		late := must(s, clearing.Decide, clearing.Verdict{Authorization: asked.Authorization.Number, Answered: true, Approved: !approve})
		s.Equal(late.Authorization.Standing, want)
		s.Equal(must(s, clearing.Authorize, r), late)
	}
}

// BenchmarkAuthorize is the cost below the log of 100 purchases in one entry.
func BenchmarkAuthorize(b *testing.B) {
	s := shopIn(bank.New(b, fsmtest.Options{Unchecked: true}))
	s.Lend(s.card.Account, ledger.MaxAmount)
	s.Set("VAULTSPAY_LIMITS", `[{"transactionType":"PURCHASE","frequency":"DAILY","limitType":"COUNT","limit":1000000000,"allowedLimit":1000000000}]`)
	s.enable(clearing.BlockAbroad, clearing.AnyType)
	entry := make([]fsm.Request, 100)
	for b.Loop() {
		for i := range entry {
			entry[i] = fsmtest.Request(s.Machine, clearing.Authorize, s.purchase(1, "AED"))
		}
		s.Apply(entry...)
	}
	s.Equal(s.Funds(s.card.Account).Held, ledger.Amount(s.sent))
}
