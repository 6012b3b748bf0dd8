package journeys_test

import (
	"testing"

	"coffer/fsm/identity"
	"coffer/http/api/clock/clocktest"
	"coffer/http/api/secret"
	"coffer/http/console/consoletest"
	"coffer/http/service/page/pagetest"
)

func TestAWrongFirstCodeIsNoDeadEnd(t *testing.T) {
	t.Parallel()
	b := pagetest.OpenProduction(t)
	for role, start := range map[string]string{identity.Auditor: "The ledger has no entry yet", identity.OnCall: "The only node"} {
		who := b.Joins(role)
		b.Grants(who, role)
		form := b.Stranger().Get("/console").Presses("Sign in", "email", who.Email, "password", pagetest.Password).
			Presses("Show the key", "password", pagetest.Password).Presses("Turn", "code", "12345x").Reads("The code must").
			Follows("Start again").Presses("Show the key", "password", pagetest.Password)
		code, err := secret.AppCode(form.Code()[0], clocktest.Now())
		if err != nil {
			t.Fatal(err)
		}
		form.Presses("Turn", "code", code).Follows("Open the console").Reads(start)
	}
}

func TestWhoComesSecondHearsOfTheFirst(t *testing.T) {
	t.Parallel()
	o := consoletest.OpenOffice(t)
	dana, timur, payout := o.Enters(o.Dana), o.Enters(o.Timur), o.Payout(200_000)
	late := timur.Get(payout)
	dana.Get(payout).Presses("Send 2,000.00 KZT").Reads("coffer payment export")
	late.Presses("Send 2,000.00 KZT").Reads("is now “Approved”").Lacks("Not sent", "Send 2,000.00 KZT").Follows("Back").Reads("Nothing waits for you")

	till := o.Wallet(o.Joins("bob"), 0)
	refund := "/console/refund/" + o.Transfer(till, 100_000)
	dana.Get(refund).Presses("Refund 1,000.00 KZT", "reason", "wrong goods")
	timur.Get(refund).Reads("dana asked").Follows("A refund of this payment is already pending approval").Reads("This item needs your decision")
	timur.Get("/console/refund/" + o.Transfer(till, 100)).Lacks("already pending approval")
}
