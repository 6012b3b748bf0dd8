package bankimport_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/fsm/payment"
	"coffer/http/service/bank/bankexport"
	"coffer/http/service/bank/bankfile"
	"coffer/http/service/bank/bankimport"
	"coffer/http/service/bank/banklink/double"
	"coffer/store"
)

// rejectsOf returns the first NACHA file as a bank sends it back, with a reject code in the entry of the first payout. That
// entry gets the given identification number.
func (s *usShop) rejectsOf(id string) string { return s.rejectOf(0, id) }

// rejectOf is rejectsOf for any payout.
func (s *usShop) rejectOf(payout int, id string) string {
	rejected := s.payout(payout)
	var file []byte
	s.Read(func(v *store.View) {
		batch, _ := payment.BatchOf(v, "shop", rejected.Out.Batch)
		var err error
		file, err = bankexport.File(v, s.importer.Personal, batch, bankfile.NACHA)
		s.must(err)
	})
	trace := rejected.Out.ACH.Trace
	records := strings.Split(string(file), "\n")
	for i, record := range records {
		if strings.HasPrefix(record, "6") && record[79:94] == trace {
			records[i] = record[:39] + id + record[54:79] + "REJ06030" + record[87:]
		}
	}
	return strings.Join(records, "\n")
}

func TestAnACHRejectPutsItsPayoutInDoubt(t *testing.T) {
	for _, hasID := range []bool{true, false} {
		s := newUSShop(t, double.US{WantsBalance: hasID})
		s.send(double.Handling{}, 10, 20)
		file := s.rejectsOf(strings.Repeat(" ", payment.ACHDigits))
		if hasID {
			file = s.rejectsOf(s.id(0))
		}
		s.Equal([]int64{s.takeAll(file).New, s.takeAll(file).Known}, []int64{1, 1})
		s.shows("submitted submitted")
		rejected, other := s.payout(0), s.payout(1)
		s.Equal([]any{rejected.Attention(), rejected.Out.Report.Reason, other.InDoubt()}, []any{payment.InDoubt, "REJ06030", false})

		s.takeAll("payout_id,outcome,reference,reason\n"+string(rejected.ID)+",returned,call-1,Rejected\n", file)
		s.shows("failed submitted")
	}
}

func TestDebitsLeaveOutTheRejectedPayouts(t *testing.T) {
	type amounts = []ledger.Amount
	for name, c := range map[string]struct{ second, debits amounts }{
		"of each file":  {amounts{10, 20}, amounts{20, 10}},
		"of both files": {amounts{400, 8}, amounts{420}},
	} {
		for _, isDebitFirst := range []bool{false, true} {
			t.Run(fmt.Sprint(name, " ", isDebitFirst), func(t *testing.T) {
				s := newUSShop(t, double.US{})
				s.sendUndebited(10, 20)
				s.sendUndebited(c.second...)
				for _, amount := range c.debits {
					s.debit("466", amount, "")
				}
				files := append([]string{s.rejectOf(0, s.id(0)), s.rejectOf(3, s.id(3))}, s.night()...)
				if isDebitFirst {
					slices.Reverse(files)
				}
				for _, file := range files {
					s.takeAsPlanned(file, s.planOf(file))
				}
				s.shows("submitted settled settled submitted")
			})
		}
	}
}

func TestARejectInOneOfTwoEqualFilesLeavesBothDebitsCertain(t *testing.T) {
	s := newUSShop(t, double.US{})
	s.sendUndebited(10, 21)
	s.sendUndebited(10, 21)
	s.debit("447", 21, "")
	s.debit("447", 31, "")
	s.takeAll(s.rejectsOf(s.id(0)))
	s.takeAll(s.night()...)
	s.shows("submitted settled settled settled")
}

func TestADebitThatARejectMakesCertainAfterItsPlanStaysOneLine(t *testing.T) {
	s := newUSShop(t, double.US{})
	s.sendUndebited(10, 20, 40)
	s.debit("466", 60, "")
	statement := s.night()[0]
	plan := s.planOf(statement)
	s.takeAll(s.rejectsOf(s.id(0)))
	s.takeAsPlanned(statement, plan)
	s.shows("submitted submitted submitted no_match:60")
	next := s.night()[0]
	s.takeAsPlanned(next, s.planOf(next))
	s.shows("submitted settled settled")
}

func TestAnACHRejectOfASettledPayoutRaisesAnAlarm(t *testing.T) {
	s := newUSShop(t, double.US{})
	s.send(double.Handling{}, 10)
	s.takeAll(s.night()...)
	s.takeAll(s.rejectsOf(s.id(0)))
	s.shows("settled " + payment.ACHReturnUnclear)
	s.has("ann", -10)
}

func TestRejectsOfNoKnownPayoutAreRefusedIfNobodyReadsTheNotes(t *testing.T) {
	s := newUSShop(t, double.US{})
	s.send(double.Handling{}, 10)
	file := s.rejectsOf("ABCDEF000000001")
	s.Equal(strings.Contains(s.takeAll(file).Notes[0], "matches no payout"), true)
	_, err := s.importer.Import(s.Context(), bankimport.Request{Origin: fsm.Origin{Actor: operator}, Tenant: "shop", File: strings.NewReader(file), Unattended: true})
	s.Equal(bankimport.ErrFile.Is(err), true)
}

func TestADryRunCountsRepeatedReturnsAsTheImportDoes(t *testing.T) {
	s := newUSShop(t, double.US{SumsReturns: true})
	returns, _ := s.bringBack(10, 20)
	var plan bankimport.Plan
	request := bankimport.Request{Origin: fsm.Origin{Actor: operator, DryRun: true}, Tenant: "shop", File: strings.NewReader(returns + returns), Planned: &plan}
	tried, err := s.importer.Import(s.Context(), request)
	s.must(err)
	s.Equal([]int64{tried.New, tried.Known, int64(len(plan))}, []int64{2, 2, 2})
	s.Equal(s.takeAll(returns+returns), tried)
}
