package book_test

import (
	"fmt"
	"math/rand/v2"
	"testing"

	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/fsm/payment"
	"coffer/node/tools/testenv"
	"coffer/store"
)

func feeOrder(name, debit string, amount, fee ledger.Amount) book.PayoutOrder {
	return book.PayoutOrder{Reference: reference(name, 1), Debit: debit, Amount: amount, Payee: "sealed", Fee: &book.Fee{Credit: "fees", Amount: fee}}
}

// shopWithFees is a bound shop with the revenue account fees. Its customer ann has 1,000, of which 300 are on hold.
func shopWithFees(t *testing.T) *shop {
	s := boundShop(t)
	s.OpenAccounts(ledger.Revenue, "EUR", 0, "fees")
	return s
}

func (s *shop) sentWithFee(debit string, amount, fee ledger.Amount) book.OfPayout {
	s.Helper()
	p := book.OfPayout{ID: fsmtest.Must(s.Machine, book.OrderPayout, feeOrder("with a fee", debit, amount, fee)).State.ID}
	s.export()
	return p
}

func TestAFeeFollowsItsPayoutAsAModelSays(t *testing.T) {
	s, random := shopWithFees(t), rand.New(rand.NewPCG(testenv.Seed(t), 0))
	s.Book(move("cash", "bob", 100_000))
	type modelled struct {
		book.OfPayout
		amount, fee ledger.Amount
		status      string
	}
	var all []*modelled
	for step := range 200 {
		s.Advance(store.Day)
		order := feeOrder(fmt.Sprint(step), "bob", ledger.Amount(1+random.IntN(100)), ledger.Amount(1+random.IntN(9)))
		if step == 0 || random.IntN(4) == 0 {
			id := fsmtest.Must(s.Machine, book.OrderPayout, order).State.ID
			all = append(all, &modelled{book.OfPayout{ID: id}, order.Amount, order.Fee.Amount, "approved"})
		}
		switch p, isLucky := pick(random, all[max(len(all)-4, 0):]...), random.IntN(3) > 0; {
		case p.status == "approved" && !isLucky:
			fsmtest.Must(s.Machine, book.CancelPayout, p.OfPayout)
			p.status = "cancelled"
		case p.status == "approved":
			s.export()
			for _, other := range all {
				if other.status == "approved" {
					other.status = "submitted"
				}
			}
		case p.status == "submitted" && isLucky:
			s.StateLine(-p.amount, bank.Naming(p.OfPayout, false))
			p.status = "settled"
		case p.status == "submitted":
			s.StateLine(p.amount, bank.Naming(p.OfPayout, true))
			p.status = "failed"
		case p.status == "settled" && !isLucky:
			s.StateLine(p.amount, bank.Naming(p.OfPayout, true))
			p.status = "returned"
		}
		if step%40 == 39 {
			s.Reopen(random.IntN(2) == 0)
		}
		var paid, held, earned ledger.Amount
		for _, p := range all {
			s.Equal(s.payout(p.OfPayout).Status(), p.status)
			switch p.status {
			case "approved", "submitted":
				held += p.amount + p.fee
			case "settled":
				paid += p.amount + p.fee
				earned += p.fee
			}
		}
		s.has("bob", 100_000-paid, held)
		s.has("fees", earned, 0)
	}
}

func TestAPayoutAndItsFeeAreHeldTogetherOrNotAtAll(t *testing.T) {
	s := shopWithFees(t)
	refusal := fsmtest.Rejects(s.Machine, book.OrderPayout, feeOrder("a", "ann", 700, 1), ledger.ErrFunds)
	available, _ := refusal.Detail("available")
	s.Equal(available.Number, int64(700))
	s.has("ann", 1000, 300)
	for credit, want := range map[string]string{"nobody": book.ErrNoAccount.Code, "cash": book.ErrInvalid.Code} {
		order := feeOrder("a", "ann", 5, 1)
		order.Fee.Credit = credit
		s.Equal(codeOf(bank.Submit(s.Bank, book.OrderPayout, order)), want)
	}
	p := fsmtest.Must(s.Machine, book.OrderPayout, feeOrder("a", "ann", 699, 1))
	s.has("ann", 1000, 1000)
	_ = fsmtest.Rejects(s.Machine, book.ReleaseHold, book.Releasing{ID: p.Fee.Record.Hold}, book.ErrHoldOfPayout)
	_ = fsmtest.Rejects(s.Machine, book.ChangeAccount, book.Change{Name: "fees", SetStatus: true, Status: ledger.Closed}, ledger.ErrNotEmpty)
}

func (s *shop) actAsKeyWith(scopes ...string) {
	key := bank.LedgerKey
	key.Scopes = scopes
	key.Hash = "of another key"
	issued := bank.By(s.Bank, bank.Root, book.IssueKey, book.KeyOrder{Ledger: "shop", Key: key})
	s.As(issued.Actor())
}

func TestAFeeIsBookedWhenStaffBookADebitWithCharges(t *testing.T) {
	s := shopWithFees(t)
	p := s.sentWithFee("ann", 50, 7)
	gross := []book.Posting{move("ann", "cash", 50), move("owner", "cash", 2)}
	fsmtest.Must(s.Machine, book.BookLine, book.LineBooking{Line: s.StateLine(-52, bank.Naming(p, false)), Postings: gross})
	s.has("ann", 943, 300)
	s.has("fees", 7, 0)
	_ = fsmtest.Rejects(s.Machine, book.Reverse, book.Reversal{ID: s.payout(p).Fee.Record.Transaction}, book.ErrHasLine)
}

func TestTheFeeOfAPayoutThatTheBankHasPaidPassesAStopAndIsNotedInTheCase(t *testing.T) {
	s := shopWithFees(t)
	p := s.sentWithFee("ann", 50, 7)
	ann := s.party("ann", "Ann", "ann")
	s.Stop(ann.Ref())
	s.StateLine(-50, bank.Naming(p, false))
	s.has("fees", 7, 0)
	paid := s.payout(p)
	s.Equal(s.CaseOf(ann.Subject).Booked, []uint64{ledger.HeightOf(paid.State.Transaction), ledger.HeightOf(paid.Fee.Record.Transaction)})
}

func TestAFeeThatWasSpentStillGoesBack(t *testing.T) {
	s := shopWithFees(t)
	p := s.sentWithFee("ann", 50, 7)
	s.StateLine(-50, bank.Naming(p, false))
	s.Book(move("fees", "owner", 7))
	s.status("fees", ledger.Closed)
	back := s.StateLine(50, bank.Naming(p, true))
	s.Equal(s.fate(back), "waiting wallet_closed")
	booking := book.LineBooking{Line: back, Payouts: []payment.Share{{Payout: p.ID}}}
	_ = fsmtest.Rejects(s.Machine, book.BookLine, booking, ledger.ErrClosed)
	s.status("fees", 0)
	fsmtest.Must(s.Machine, book.BookLine, booking)
	s.has("ann", 1000, 300)
	s.has("fees", -7, 0)
}

func TestTheFeeOfAClosedAccountFollowsItsReturnedMoney(t *testing.T) {
	s := shopWithFees(t)
	s.Book(move("cash", "owner", 57))
	p := s.sentWithFee("owner", 50, 7)
	s.StateLine(-50, bank.Naming(p, false))
	s.status("owner", ledger.Closed)
	fsmtest.Must(s.Machine, book.BookLine, book.LineBooking{Line: s.StateLine(50, bank.Naming(p, true)), Postings: []book.Posting{move("cash", "bob", 50)}})
	s.has("bob", 57, 0)
	s.has("fees", 0, 0)
}

func TestErasingATransactionOfAPayoutHidesItsPayee(t *testing.T) {
	s := shopWithFees(t)
	p := s.sentWithFee("ann", 50, 7)
	s.StateLine(-50, bank.Naming(p, false))
	entry := func() (f ledger.Fact, hidesParty bool) {
		id := s.payout(p).State.Transaction
		s.Read(func(v *store.View) {
			f, _ = book.FindEntry(v, "shop", id)
			hidesParty = book.HidesParty(v, &f)
		})
		return f, hidesParty
	}
	f, before := entry()
	s.Erase(f.ID)
	_, after := entry()
	s.Equal([]bool{before, after}, []bool{false, true})
}

func TestAPayoutThatIsLeftOutSaysSoUntilItLeaves(t *testing.T) {
	s := boundShop(t)
	p := s.PayOut("p", "ann", 50)
	leaveOut := func(payouts ...payment.Omission) payment.Attention {
		bank.By(s.Bank, bank.Root, payment.LeaveOut, payment.Omissions{Tenant: "shop", Payouts: payouts})
		return s.payout(p).State.Attention()
	}
	omission := payment.Omission{Payout: p.ID, Cause: "has no address"}
	s.Equal([]payment.Attention{leaveOut(omission), leaveOut(omission), leaveOut(), leaveOut(omission)}, []payment.Attention{"left_out", "left_out", "", "left_out"})
	s.export()
	var told []string
	s.Read(func(v *store.View) {
		l, _ := book.Find(v, "shop")
		for e := range eventsAfter(v, l, 0) {
			if e.Type == book.PayoutUpdated {
				then := e.Payout(v)
				told = append(told, then.Status()+" "+then.State.BankState().Omission)
			}
		}
	})
	s.Equal(told, []string{"approved has no address", "approved ", "approved has no address", "submitted "})
}
