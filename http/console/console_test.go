package console_test

import (
	"testing"

	"coffer/fsm/identity"
	"coffer/http/page/pagetest"
)

func TestStaffSignInWithASecondFactor(t *testing.T) {
	b := pagetest.OpenProduction(t)
	timur := b.Hires("timur", identity.QPayNetAdmin)
	b.Enters(timur).Get("/console/nothing").Reads("There is no such page", "timur").Presses("Sign out").Reads("You are signed out")

	r := pagetest.NewReader(t)
	r.Open(b.URL + "/console/sign-in")
	r.Looks("sign-in")
	r.Enters(b, timur)
	r.Open(b.URL + "/console/nothing")
	r.Looks("not-found")
}
