package books_test

import (
	"path"
	"testing"

	"coffer/fsm/identity"
)

func TestTwoTreasurersReopenADismissedLine(t *testing.T) {
	s := openBoundShop(t)
	if _, err := s.Operator.Change(t.Context(), "AEVION_FOUR_EYES", new("1")); err != nil {
		t.Fatal(err)
	}
	reader := s.Enters(s.Hires("dana", identity.MoneyAdmin))
	first, second := s.Enters(s.Hires("tess", identity.Treasurer)), s.Enters(s.Hires("theo", identity.Treasurer))
	line := reader.Get(shopPath + "/bank").Follows("Bank lines").Follows("Credit B2").Path
	if _, err := s.Operator.DismissLine(t.Context(), path.Base(line), "A repeat"); err != nil {
		t.Fatal(err)
	}
	first.Get(line).Reads("This line was dismissed, so nothing was booked").Presses("Reopen the line", "note", "Bob has paid twice").Reads("A second person must approve this")
	reader.Get(line).Reads("This line was dismissed, so nothing was booked")
	second.Get("/console/waiting").Reads("Bob has paid twice").Presses("Reopen the line").Reads("Reopened the line")
	reader.Get(line).Reads("How to resolve this line")
	whenCompared(reader, shopPath+"/bank").Reads("Unmatched 7.00 EUR")
}

func TestAnUnmatchedLineShowsItsRemedy(t *testing.T) {
	explained := []string{"No reference on this line fits a payout, transaction or account", "If the books have this money already, match the line"}
	s := openBoundShop(t)
	reader, treasurer := s.Enters(s.Hires("dana", identity.MoneyAdmin)), s.Enters(s.Hires("tess", identity.Treasurer))
	reader.Get(shopPath + "/lines").Follows("Credit B2").Reads("How to resolve this line").Reads(explained...)
	treasurer.Get(shopPath + "/lines").Follows("Credit B2").Reads("All unmatched lines of shop").Reads(explained...)
}
