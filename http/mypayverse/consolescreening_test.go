package mypayverse_test

import (
	"net/http"
	"testing"

	"coffer/fsm/identity"
	"coffer/http/console/consoletest"
)

func TestTheConsoleTellsCustomersNothingOfAHeldPayout(t *testing.T) {
	f := open(t, builtIn)
	consoletest.ImportList(f.Bank, "own", "stop", "1,company,Brindlewick Shipping,,"+address("7"))
	owner, officer := f.enters(f.joins("olga", "owner")), f.Enters(f.Hires("omar", identity.ScreeningOfficer))
	page := root + "/transactions/" + f.pays("500", address("7"))

	owner.Get(root).Reads("Nothing waits for you").Lacks("creening")
	owner.Get(page).Lacks("Approve…", "Reject…", "Cancel…", "creening")
	if status := f.enters(f.admin).Get(root + "/cases").Status; status != http.StatusNotFound {
		t.Errorf("the cases answer %d to an administrator of MyPayVerse", status)
	}
	officer.Get(consoletest.WaitingPath).Reads("500 TEST", "MyPayVerse: Acme", address("7")).Follows("Open the case").
		Presses("Clear as a false alarm", "reason", "The list is wrong")
	owner.Get(page).Reads("Approve…", "Cancel…")
}
