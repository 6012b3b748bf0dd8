package journeys_test

import (
	"testing"

	"coffer/fsm/identity"
	"coffer/http/service/page/pagetest"
)

func TestAPartnersSecondKeyTakesTwoOperatorsInProduction(t *testing.T) {
	b := pagetest.OpenProduction(t)
	quinn, rosa := b.Enters(b.Hires("quinn", identity.QashOperator)), b.Enters(b.Hires("rosa", identity.QashOperator))
	partner := quinn.Get("/console/partners").Presses("Add the partner", "name", "Acme").Follows("Acme").Path
	issues := func() *pagetest.Page { return quinn.Get(partner).Presses("Issue the key") }
	issues().Reads("The key is issued")
	issues().Reads("A second person must approve this key").Lacks("qash_secret")
	quinn.Get("/console/waiting").Lacks("Approve…")
	rosa.Get("/console/waiting").Reads("New API key", "Issue a key with the scope partner for Acme").Presses("Allow the key").Lacks("qash_secret")
	issues().Reads("The key is issued", "qash_secret")
	issues().Reads("A second person must approve this key")
	rosa.Get("/console/waiting").Presses("Reject request", "reason", "Acme has not asked for it")
	quinn.Get("/console/waiting").Reads("Acme has not asked for it")
}
