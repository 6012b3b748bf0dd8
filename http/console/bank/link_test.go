package bank_test

import (
	"errors"
	"os"
	"path/filepath"
	"testing"

	"coffer/fsm/identity"
	"coffer/http/admin"
	"coffer/http/console/consoletest"
)

func TestTheBankPageShowsTheLinkAndItsFilesAsText(t *testing.T) {
	o := consoletest.OpenOffice(t)
	const path = "/console/bank-files"
	operator := o.Enters(o.Hires("oleg", identity.OnCall))
	operator.Get(path).Lacks("The bank connection")

	folder := t.TempDir()
	values := admin.LinkValues{Send: "file://" + folder, Fetch: "file://" + folder, Cutoff: "09:00"}
	err := errors.Join(
		os.WriteFile(filepath.Join(folder, "<i>day.pdf"), []byte("%PDF-1.7"), 0o600),
		o.Operator.SetLink(t.Context(), identity.AEVION, admin.NewLink{LinkValues: values}, ""),
		o.Operator.StartLink(t.Context(), identity.AEVION),
		o.Operator.RunLink(t.Context(), identity.AEVION),
	)
	if err != nil {
		t.Fatal(err)
	}
	operator.Get(path).Reads("The bank connection is running", "09:00 UTC", "0 held, 1 refused", "<i>day.pdf", "is a PDF")
}
