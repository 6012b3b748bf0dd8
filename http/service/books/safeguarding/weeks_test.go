package safeguarding_test

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"

	"coffer/fsm"
	"coffer/fsm/fsmtest"
	"coffer/fsm/modules"
	"coffer/fsm/payment"
	"coffer/fsm/wallet"
	"coffer/http/service/bank/banklink/double"
	"coffer/store"
)

// bookedTotals is what the books say of the bank account.
type bookedTotals struct {
	Booked   int64   // the partner's money, less its debt
	Owed     int64   // the same without the debt
	Waiting  int64   // lines that wait, credits less debits
	Doubtful []int64 // those that wait as possible repeats, which Waiting leaves out
	// Bounced are the payouts whose return has come before their debit. The books have neither of the two.
	Bounced []int64
}

func (w *week) standing() bookedTotals {
	p := w.partner.Position()
	s := bookedTotals{Booked: int64(p.Balance + p.Users + p.Leaving), Owed: int64(max(p.Balance, 0) + p.Users + p.Leaving)}
	w.Bank.Read(func(v *store.View) {
		for _, u := range payment.AllUnmatched(v, w.api, true, nil) {
			amount := int64(u.Amount)
			if u.Debit {
				amount = -amount
			}
			if u.Reason == payment.Doubtful {
				s.Doubtful = append(s.Doubtful, amount)
			} else {
				s.Waiting += amount
			}
		}
		for _, p := range payment.All(v, w.api, payment.Out, nil) {
			if p.Out.Bounced && p.External == "" {
				s.Bounced = append(s.Bounced, int64(p.Amount))
			}
		}
	})
	return s
}

// agreesWith reports whether a balance covers what is owed, and is exactly what is booked or waits. Each
// doubtful line may be money of its own or a repeat, and the debit of a bounced payout may be part of a sum that waits.
func (s bookedTotals) agreesWith(balance int64) bool {
	explained := []int64{s.Booked + s.Waiting}
	for _, amount := range slices.Concat(s.Doubtful, s.Bounced) {
		for _, without := range explained {
			explained = append(explained, without+amount)
		}
	}
	return balance >= s.Owed && slices.Contains(explained, balance)
}

// alarms returns the kinds of all alarms that are up.
func (w *week) alarms() (kinds []string) {
	alarms, err := w.open().Alarms()
	w.must(err)
	w.Bank.Read(func(v *store.View) { alarms = append(alarms, modules.Alarms(v)...) })
	for _, a := range alarms {
		kinds = append(kinds, a.Kind)
	}
	return kinds
}

// check holds after every step. The books cannot know of a file that has not come, so they are
// measured by those that have. Only the alarm about the bank's balance excuses a disagreement.
func (w *week) check(step string) {
	w.Helper()
	books, balance, alarms := w.standing(), double.BalanceAccordingTo(w.imported), w.alarms()
	w.steps = append(w.steps, fmt.Sprintf("%s: bank %d, books %+v, alarms %v", step, balance, books, alarms))
	w.alarmed = w.alarmed || len(alarms) > 0
	if !books.agreesWith(balance) && !slices.Contains(alarms, fsm.Safeguarding) {
		w.Fatal("bank and books disagree, and no alarm says so")
	}
	w.checkPayouts()
}

// checkPayouts wants no refund of a payout that the bank has paid, whether or not a file has said so
// yet. No alarm excuses one.
func (w *week) checkPayouts() {
	w.Helper()
	var refunded []string
	var paid, left int64
	w.Bank.Read(func(v *store.View) {
		left = int64(wallet.Balance(v, w.partner.Pesos))
		for endToEnd, debit := range w.model.Paid {
			paid -= debit.Amount
			p, _ := payment.PayoutByDigits(v, w.api, endToEnd)
			if p.Status != payment.Submitted && p.Status != payment.Settled {
				refunded = append(refunded, endToEnd)
			}
		}
	})
	if len(refunded) > 0 || left+paid > int64(w.given) {
		w.Fatalf("paid and refunded: %v; of %d the bank has paid %d, and the user still has %d", refunded, w.given, paid, left)
	}
}

// wantsAllSettled is for the end of a week: the books have the bank's balance, the user has all that
// the bank has not paid, and nothing needs a person.
func (w *week) wantsAllSettled() {
	w.Helper()
	w.Equal(w.standing(), bookedTotals{Booked: w.model.Balance, Owed: w.model.Balance})
	w.Equal(w.alarms(), []string(nil))
	left := int64(w.given)
	for _, debit := range w.model.Paid {
		left += debit.Amount
	}
	p := w.partner.Position()
	w.Equal([]int64{int64(p.Users), int64(p.Leaving)}, []int64{left, 0})
}

// runWeek runs a week with some habits under the name of its seed, and then the checks of its end.
// Habits are mixed at random by the years of node/tools/simulate.
func runWeek(t *testing.T, habits []habit, atEnd func(*week)) {
	seed := fsmtest.RandomSeed()
	t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
		w := newWeek(t, seed, habits)
		defer func() {
			if t.Failed() {
				t.Logf("again with SEED=%d; the bank %q\n%s", seed, habits, strings.Join(w.steps, "\n"))
			}
		}()
		w.run()
		w.Equal(slices.Sorted(maps.Keys(w.shown)), slices.Sorted(slices.Values(habits)))
		w.Equal(double.BalanceAccordingTo(w.imported), w.model.Balance)
		atEnd(w)
		w.CheckInvariants()
	})
}

func settlesByAdvice(w *week) {
	w.followAdvice()
	w.wantsAllSettled()
}

func TestAWeekAtAnOrderlyBankNeverRaisesAnAlarm(t *testing.T) {
	runWeek(t, nil, func(w *week) {
		w.wantsAllSettled()
		w.Equal(w.alarmed, false)
	})
}

func TestAWeekOfHarmlessHabitsEndsWithoutAnAlarm(t *testing.T) {
	runWeek(t, harmless, settlesByAdvice)
}

func TestAWeekWithOneHarmfulHabitEndsWithAnAlarm(t *testing.T) {
	for _, h := range harmful {
		t.Run(string(h), func(t *testing.T) {
			runWeek(t, []habit{h}, func(w *week) {
				w.Equal(w.standing().agreesWith(w.model.Balance), false)
				w.Equal(w.alarms(), []string{fsm.Safeguarding})
			})
		})
	}
}

func TestAWeekOfLosslessHabitsEndsInAgreement(t *testing.T) {
	runWeek(t, lossless, func(w *week) {
		w.followAdvice()
		w.Equal(w.standing().agreesWith(w.model.Balance), true)
	})
}
