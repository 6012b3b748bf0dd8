package screening_test

import (
	"testing"

	"coffer/http/console/consoletest"
)

func TestTheRequestsOfACaseAreFoundBehind2000NewerOnes(t *testing.T) {
	b := openBank(t, consoletest.NoRateLimits()...)
	registers(b.Bank, "temur", "Temur Vorlane")
	ids := idsOn(b.olga.Get(allCases))
	page := allCases + "/" + ids[0]
	b.olga.Get(page).Presses("Clear as a false alarm", "reason", "A namesake")
	b.omar.Get(page).Presses("Reject request", "reason", "Look at his passport")
	b.olga.Get(page).Presses("Block under sanctions", "reason", "It is him")

	b.Backlog(2000)
	b.omar.Get(page).Reads("A decision is pending approval by a second officer", "Look at his passport").Lacks("Clear…")
	reviews(b.olga, "/console", "clear", ids...).Reads("Another decision on this case is already pending approval")
	reviews(b.omar, "/console", "second", ids...).Reads("1 decision needs", "It is him")
	b.omar.Get("/console/several-cases").Reads("1 decision needs").Lacks("More decisions are pending approval")
}
