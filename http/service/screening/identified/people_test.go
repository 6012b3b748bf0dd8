package identified

import (
	"strconv"
	"strings"
	"testing"

	"coffer/http/service/travelrule"
	"coffer/http/service/travelrule/ivms101"
	"coffer/store"
)

func TestWhatAFilingHasNoRoomForIsMarkedAsOmitted(t *testing.T) {
	people := People{Counterparties: map[store.ID]Counterparty{}, OmittedFrom: 3}
	large := Counterparty{Role: rolePayer, Name: strings.Repeat("x", maxPeriodBytes*2/5)}
	for i, fits := range []bool{true, true, false} {
		id := store.ID(strconv.Itoa(i))
		isKept := people.keep(id, large)
		party, isOmitted := people.InPeriod(id, uint64(i+1))
		if isKept != fits || (party == large) != fits || isOmitted == fits {
			t.Errorf("entry %d is kept: %t, and omitted: %t", i, isKept, isOmitted)
		}
	}
}

func TestAFilingOfAnEarlierReleaseGainsNoMark(t *testing.T) {
	_, isOmitted := new(People).InPeriod("tx", 7)
	if isOmitted {
		t.Error("its export has changed")
	}
}

func TestACounterpartyHasEveryPersonOfItsRecord(t *testing.T) {
	theirs := travelrule.Side{Name: "Bo", FamilyName: "Sample", GivenName: "Bob"}
	theirs.Imported.Persons = []ivms101.Person{ivms101.Natural("Sample", "Bob"), ivms101.Natural("Example", "Ann"), ivms101.Legal("Zenor Ltd")}
	want := Counterparty{Role: rolePayer, Name: "Bo", FamilyName: "Sample", GivenName: "Bob", FurtherPersons: "Ann Example; Zenor Ltd"}
	if got := otherSideOf(&travelrule.Record{Theirs: theirs}); got != want {
		t.Errorf("it is %+v, want %+v", got, want)
	}
}
