package bankimport_test

import (
	"testing"

	"coffer/fsm"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/ledger"
	"coffer/fsm/payment"
	"coffer/store"
)

var atVersion6 = fsmtest.Options{Version: 6}

// beforeAndAfterFinalizing runs a test twice. It calls mayFinalize once it has switched a check off at version 6.
func beforeAndAfterFinalizing(t *testing.T, test func(t *testing.T, mayFinalize func(*books), isChecked bool)) {
	t.Run("at version 6", func(t *testing.T) { test(t, func(*books) {}, false) })
	t.Run("after finalizing", func(t *testing.T) { test(t, (*books).finalize, true) })
}

func TestAPostedDepositIsCreditedAgainOnlyBelowGuardLevel6(t *testing.T) {
	beforeAndAfterFinalizing(t, func(t *testing.T, mayFinalize func(*books), isChecked bool) {
		s := newShopWith(t, atVersion6)
		s.Set("COFFER_GUARD_LEVEL", "5")
		mayFinalize(s.books)
		s.post(0, "portal", bank.Move("cash", "ann", 500))
		waiting := s.state(s.onDay(0, statementOf(1, 0, topUp(2, 500, "A"))))
		if isChecked {
			s.Equal(waiting, []string{payment.Doubtful})
			s.has("ann", 500)
		} else {
			s.has("ann", 1000)
		}
	})
}

func TestABookedLineIsCreditedAgainByHandOnlyBelowGuardLevel6(t *testing.T) {
	for name, open := range depositDesks {
		t.Run(name, func(t *testing.T) {
			d := open(t, atVersion6)
			d.Set("COFFER_GUARD_LEVEL", "5")
			d.Equal(d.reasonsOf("B-1", "B-2"), []string(nil))
			d.must(d.enter("PORTAL-77"))
			d.finalize()
			d.Equal(payment.ErrStatedBefore.Is(d.enter("PORTAL-78")), true)
		})
	}
}

func TestAnUnmarkedRecallWithholdsNothingOnlyBelowGuardLevel6(t *testing.T) {
	beforeAndAfterFinalizing(t, func(t *testing.T, mayFinalize func(*books), isChecked bool) {
		s := newShopWith(t, atVersion6)
		s.Set("COFFER_GUARD_LEVEL", "5")
		mayFinalize(s.books)
		s.state(csv("A,500,COP,PAYIN", "B,-500,COP,Back PAYIN"))
		s.Equal(s.recalled("ann"), map[bool]ledger.Amount{true: 500}[isChecked])
	})
}

func TestAPartnersEntryRepeatsALineOnlyWhileItsCheckIsOff(t *testing.T) {
	b := newBooks(t, atVersion6)
	b.Set("QASH_CHECK_ENTRIES", "0")
	b.take(b.onDay(0, notice("N", topUp(2, 100, "A"))))
	b.Book(payment.Funded, 100, "FIRST")
	b.finalize()
	b.As(bank.Ana)
	second := payment.Manual{Kind: payment.Funded, Partner: b.Tenant.ID, Amount: 100, Currency: "COP", External: "SECOND"}
	_ = fsmtest.Rejects(b.Machine, payment.BookByHand, second, payment.ErrStatedBefore)
}

// importAlone imports a deposit as the first of two operators, and reports whether that waits for the second.
func (b *books) importAlone() (wanted payment.WantedFile, waits bool) {
	request := b.request(notice("N", topUp(2, 25, "IN")))
	request.Origin.Actor = bank.FirstOperator
	request.Described = func(file payment.WantedFile) { wanted = file }
	_, err := b.importer.Import(b.Context(), request)
	if refusal, isRefused := fsm.AsRejection(err); isRefused {
		_, waits = refusal.Detail("approvalId")
	}
	if !waits {
		b.must(err)
	}
	return wanted, waits
}

func TestOneOperatorImportsAloneOnlyWhileDualControlIsNotStrict(t *testing.T) {
	beforeAndAfterFinalizing(t, func(t *testing.T, mayFinalize func(*books), isChecked bool) {
		b := newBooks(t, atVersion6)
		b.Set("COFFER_DUAL_CONTROL_STRICT", "0")
		mayFinalize(b)
		b.SwitchDualControlOn()
		_, waits := b.importAlone()
		b.Equal(waits, isChecked)
		b.Equal(b.standing().Credited, map[bool]ledger.Amount{false: 25}[isChecked])
	})
}

func TestOperatorsAgreeWithoutAPlanOnlyBelowGuardLevel5(t *testing.T) {
	beforeAndAfterFinalizing(t, func(t *testing.T, mayFinalize func(*books), isChecked bool) {
		b := newBooks(t, atVersion6)
		b.Set("COFFER_GUARD_LEVEL", "4")
		mayFinalize(b)
		b.SwitchDualControlOn()
		wanted, _ := b.importAlone()
		b.Read(func(v *store.View) {
			plan, isAsked := payment.PlanOf(v, wanted, b.Clock)
			b.Equal([]bool{isAsked, plan != ""}, []bool{true, isChecked})
		})
	})
}
