package safeguarding_test

import (
	"fmt"
	"math/rand/v2"
	"testing"

	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/fsm/payment"
	"coffer/http/service/books/safeguarding"
	"coffer/node/tools/testenv"
)

func TestATransferIsCountedOnceInEveryOrder(t *testing.T) {
	// An order has p for the posting, d for the import of the debit, and c for that of the credit.
	orders := []string{"dc", "cd", "pdc", "pcd", "dpc", "cpd"}
	routes := map[string]struct {
		ends func(*firm) (from, to *branch)
		// surplus says what the steps so far lead to.
		surplus func(done map[rune]bool) ledger.Amount
	}{
		"between accounts for customers": {
			func(f *firm) (from, to *branch) { return f.main, f.second },
			func(map[rune]bool) ledger.Amount { return 0 },
		},
		"to an own account": {
			func(f *firm) (from, to *branch) { return f.main, f.own },
			func(map[rune]bool) ledger.Amount { return -400 },
		},
		"from an own account": {
			func(f *firm) (from, to *branch) { return f.own, f.main },
			func(done map[rune]bool) ledger.Amount { return map[bool]ledger.Amount{true: 400}[done['c']] },
		},
	}
	for name, route := range routes {
		for _, order := range orders {
			t.Run(name+" "+order, func(t *testing.T) {
				f := newFirm(t)
				from, to := route.ends(f)
				f.on(3)
				from.books(2, -400, to)
				to.books(3, 400, from)
				done := map[rune]bool{}
				for _, step := range order {
					switch step {
					case 'p':
						f.postTransfer(2, "move", from, to, 400)
					case 'd':
						from.state(3)
					case 'c':
						to.state(3)
					}
					done[step] = true
					f.wantsSurplus(route.surplus(done))
					for _, e := range append(f.total(2).Between, f.total(3).Between...) {
						f.Equal([]any{e.Figure, e.Kind}, []any{safeguarding.InTransit, safeguarding.OwnTransfer})
					}
				}
			})
		}
	}
}

func TestADebitTowardsAnotherBankCoversOnlyForALimitedTime(t *testing.T) {
	f := newFirm(t)
	f.on(2)
	f.main.books(2, -1000, f.second)
	f.main.state(2)
	f.second.state(2)
	f.Equal(f.total(2).Between, []safeguarding.Entry{{
		Figure: safeguarding.InTransit, Kind: safeguarding.OwnTransfer, Date: f.day(2).String(), Amount: -1000, Reference: "main-1", BankAccount: "main",
	}})
	last := 2 + payment.TransferDays
	f.on(last)
	f.second.state(last)
	f.wantsSurplus(0)
	f.on(last + 1)
	f.second.state(last + 1)
	f.wantsSurplus(-1000)
	f.Equal([]ledger.Amount{*f.total(last).Shortfall, *f.total(last + 1).Shortfall, f.total(last + 1).Unmatched}, []ledger.Amount{0, 1000, -1000})

	f.on(20)
	f.second.books(20, 1000, f.main)
	f.second.state(20)
	f.main.state(20)
	f.wantsSurplus(0)
}

func TestAPostedTransferCreatesNoCover(t *testing.T) {
	f := newFirm(t)
	f.on(2)
	f.main.books(2, -400, nil) // It is not known where this money has gone.
	f.main.state(2)
	f.wantsSurplus(-400)
	f.postTransfer(2, "a", f.main, f.second, 400)
	f.wantsSurplus(-400)
	f.postTransfer(2, "b", f.main, f.second, 70)
	f.postTransfer(2, "c", f.own, f.second, 90)
	f.wantsSurplus(-400)

	f.second.books(2, 90, nil) // Nor is it known whose money this is.
	f.second.state(2)
	f.wantsSurplus(-400)
}

func TestADebitThatNamesAnOwnAccountCoversNothingWhateverWasPosted(t *testing.T) {
	f := newFirm(t)
	f.on(2)
	f.postTransfer(2, "move", f.main, f.second, 400)
	f.main.books(2, -400, f.own, "move")
	f.main.state(2)
	f.wantsSurplus(-400)
}

func TestATransferOnItsWayIsFoundWithoutTheArchive(t *testing.T) {
	f := newFirm(t)
	f.on(4)
	f.main.books(2, -400, f.second)
	f.second.books(4, 400, f.main)
	f.main.state(4)
	f.second.state(4)
	mount := f.ArchiveAway()
	i := f.total(3)
	f.Equal([]ledger.Amount{i.InTransit, *i.Shortfall}, []ledger.Amount{-400, 0})
	mount()
}

func TestATransferThatIsDatedBeforeTheFirstStatementCreatesNoCover(t *testing.T) {
	f := newFirm(t)
	f.postTransfer(0, "early", f.main, f.second, 400)
	f.Equal(f.total(1).WorkingsNow.Surplus(), ledger.Amount(0))
}

func TestAReversedTransferToAnOwnAccountCoversAgain(t *testing.T) {
	f := newFirm(t)
	id := f.postTransfer(1, "move", f.main, f.own, 400)
	f.wantsSurplus(-400)
	fsmtest.Must(f.Machine, book.Reverse, book.Reversal{ID: id})
	f.wantsSurplus(0)
}

func TestATransferThatComesBackIsNoLongerOnItsWay(t *testing.T) {
	for _, isMarked := range []bool{false, true} {
		f := newFirm(t)
		f.on(3)
		f.main.books(2, -400, f.second)
		f.main.books(3, 400, f.second)
		f.main.lines[2].receipt.Reversal = isMarked
		f.main.state(3)
		f.wantsSurplus(0)
	}
}

func TestATransferThatArrivesInOtherAmountsIsCountedOnce(t *testing.T) {
	for name, credits := range map[string][]ledger.Amount{"less a charge": {985}, "in two parts": {500, 500}} {
		t.Run(name, func(t *testing.T) {
			f := newFirm(t)
			f.on(2)
			f.main.books(2, -1000, f.second)
			for _, amount := range credits {
				f.second.books(2, amount, f.main)
			}
			f.main.state(2)
			f.second.state(2)
			f.wantsSurplus(f.second.balance(2) - 1000)
		})
	}
}

func TestAPostedTransferDoesNotTakeTheCreditOfASmallerOne(t *testing.T) {
	f := newFirm(t)
	f.on(2)
	f.second.books(2, 390, f.main)
	f.second.state(2)
	f.postTransfer(2, "next", f.main, f.second, 400)
	f.wantsSurplus(0)
}

func TestATransferThatOnlyOneBankNamesIsCountedOnce(t *testing.T) {
	t.Run("the sender's", func(t *testing.T) {
		f := newFirm(t)
		f.on(2)
		debit := f.main.books(2, -400, f.second)
		credit := f.second.books(2, 400, nil)
		f.main.state(2)
		f.second.state(2)
		f.wantsSurplus(0)
		f.second.bookAs(credit, bank.Move("second", "clearing", 400))
		f.wantsSurplus(0)
		f.main.bookAs(debit, bank.Move("clearing", "main", 400))
		f.wantsSurplus(0)
	})
	t.Run("the receiver's", func(t *testing.T) {
		f := newFirm(t)
		f.on(2)
		debit := f.main.books(2, -400, nil)
		credit := f.second.books(2, 400, f.main)
		f.second.state(2)
		f.second.bookAs(credit, bank.Move("second", "clearing", 400))
		f.wantsSurplus(0)
		f.main.state(2)
		f.wantsSurplus(0)
		f.main.bookAs(debit, bank.Move("clearing", "main", 400))
		f.wantsSurplus(0)
	})
}

func TestACustomersDepositIsNotTakenForTheArrivalOfATransfer(t *testing.T) {
	f := newFirm(t)
	f.on(2)
	f.main.books(2, -400, f.second)
	f.second.deposit(2, 400)
	f.main.state(2)
	f.second.state(2)
	f.wantsSurplus(0)
}

func TestATransferThatIsPostedThroughAClearingAccountIsCountedOnce(t *testing.T) {
	f := newFirm(t)
	f.on(2)
	f.post(2, "out", bank.Move("clearing", "main", 400))
	f.post(2, "in", bank.Move("second", "clearing", 400))
	f.main.books(2, -400, f.second, "out")
	f.main.state(2)
	f.wantsSurplus(0)
	f.second.books(2, 400, f.main, "in")
	f.second.state(2)
	f.wantsSurplus(0)
}

func TestATransferInTheOpeningBalanceOfANewAccountHasArrived(t *testing.T) {
	f := oneBankFirm(t)
	f.second = f.bind("second", "NL91ABNA0417164300", "")
	f.on(4)
	f.postTransfer(2, "move", f.main, f.second, 400)
	f.main.books(2, -400, f.second)
	f.main.state(4)
	f.second.opening = 400
	f.second.next = 4
	f.second.state(4)
	f.wantsSurplus(0)
	f.wantsOn(3, figures{1000, 1000, 0, 0, 0, 0})
}

// randomFirm makes random deposits and transfers, and keeps what really happens.
type randomFirm struct {
	*firm
	random    *rand.Rand
	transfers []realTransfer
}

type realTransfer struct {
	from, to        *branch
	amount          ledger.Amount
	leaves, arrives int
	isPosted        bool
}

const ownCapital = 1_000_000

func TestRandomTransfersNeverCoverMoreThanTheRealMoney(t *testing.T) {
	seed := testenv.Seed(t)
	for run := range uint64(3) {
		f := &randomFirm{firm: newFirm(t), random: rand.New(rand.NewPCG(seed, run))}
		all := []*branch{f.main, f.second, f.own}
		f.on(2)
		for _, b := range all {
			capital := b.books(2, ownCapital, nil)
			b.state(2)
			b.bookAs(capital, bank.Move(b.name, "owner", ownCapital))
		}
		const lastBusinessDay, lastDay = 14, 18
		for day := 3; day <= lastDay; day++ {
			f.on(day)
			for i := 0; i < 3 && day <= lastBusinessDay; i++ {
				f.doBusiness(day, all)
			}
			for _, at := range f.random.Perm(len(all)) {
				all[at].state(day - f.random.IntN(4))
				f.checkCover(day)
			}
		}
		for _, b := range all {
			b.state(lastDay)
		}
		f.wantsSurplus(f.realSurplus(lastDay))
		for day := 1; day <= lastDay; day++ {
			i := f.total(day)
			f.Equal([]ledger.Amount{*i.Bank, i.Unmatched, *i.Difference}, []ledger.Amount{f.main.balance(day) + f.second.balance(day), 0, 0})
		}
		f.Equal(len(f.total(lastDay).Between), 0)
	}
}

// doBusiness makes a deposit or a transfer. A transfer is posted or not. Its banks name each other, quote its reference, or do both.
func (f *randomFirm) doBusiness(today int, all []*branch) {
	order := f.random.Perm(len(all))
	from, to := all[order[0]], all[order[1]]
	amount := ledger.Amount(100 + 10*len(f.transfers)) // Nobody could tell two transfers of one amount apart.
	if f.random.IntN(4) == 0 {
		[]*branch{f.main, f.second}[f.random.IntN(2)].deposit(today, amount)
		return
	}
	kind := f.random.IntN(4)
	transfer := realTransfer{from: from, to: to, amount: amount, leaves: today, arrives: today + f.random.IntN(4), isPosted: kind > 0}
	f.transfers = append(f.transfers, transfer)
	reference := fmt.Sprint("move-", len(f.transfers))
	if transfer.isPosted {
		f.postTransfer(today, reference, from, to, amount)
	}
	line := func(at *branch, day int, amount ledger.Amount, other *branch) {
		switch kind {
		case 0, 1:
			at.books(day, amount, other)
		case 2:
			at.books(day, amount, other, reference)
		default:
			at.books(day, amount, nil, reference)
		}
	}
	line(from, today, -amount, to)
	line(to, transfer.arrives, amount, from)
}

// realSurplus is the firm's money that is at or between the accounts for customers. Deposits do not change it.
func (f *randomFirm) realSurplus(today int) ledger.Amount {
	surplus := ledger.Amount(2 * ownCapital)
	for _, t := range f.transfers {
		if t.to == f.own {
			surplus -= t.amount
		}
		if t.from == f.own && t.arrives <= today {
			surplus += t.amount
		}
	}
	return surplus
}

// checkCover wants exactly the real surplus, apart from the transfers with the own account that Coffer cannot know of yet.
func (f *randomFirm) checkCover(today int) {
	f.Helper()
	want := f.realSurplus(today)
	for _, t := range f.transfers {
		isDebitStated := t.leaves < t.from.next
		isCreditStated := t.arrives < t.to.next
		if t.from == f.own && t.arrives <= today && !isCreditStated {
			want -= t.amount
		}
		if t.to == f.own && !t.isPosted && !isDebitStated && !isCreditStated {
			want += t.amount
		}
	}
	f.wantsSurplus(want)
}
