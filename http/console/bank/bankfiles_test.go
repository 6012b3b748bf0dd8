package bank_test

import (
	"io"
	"net/http"
	"strings"
	"testing"

	"coffer/fsm/identity"
	"coffer/http/console/consoletest"
	"coffer/http/service/bank/bankcopy"
	"coffer/http/service/page/pagetest"
)

func TestOnCallPreviewsABankFileAndCannotImportIt(t *testing.T) {
	o := consoletest.OpenOffice(t)
	const path = "/console/bank-files"
	upload := func(c *pagetest.Client, file string) *pagetest.Page {
		return c.Sends(http.MethodPost, path, "multipart/form-data; boundary=b",
			"--b\r\nContent-Disposition: form-data; name=tenant\r\n\r\naevion\r\n"+
				"--b\r\nContent-Disposition: form-data; name=file; filename=day.csv\r\n\r\n"+file+"\r\n--b--\r\n")
	}
	operator := o.Enters(o.Hires("oleg", identity.OnCall))
	if page := operator.Get(path).Reads("No statement is missing", "KZ86125KZT5004100100", "Preview"); !strings.Contains(page.Body, `enctype="multipart/form-data"`) {
		t.Error("a browser would send the name of the file without its content")
	}

	file := "reference;amount_minor;currency;details\nNEXT;70000;KZT;" + o.Announce(70_000) + "\n<i>FEE</i>;-250;KZT;Fee\n"
	for range 2 {
		upload(operator, file).Reads("1 line would be booked", "700.00", "<i>FEE</i>", "This line does not refer to any payout")
	}
	var linksCopy strings.Builder
	keys := o.Node.Personal().Given
	err := bankcopy.Write(&linksCopy, keys, keys.Newest(), func(w io.Writer) error {
		_, err := io.WriteString(w, file)
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	upload(operator, linksCopy.String()).Reads("1 line would be booked", "700.00")
	upload(operator, linksCopy.String()[:linksCopy.Len()-1]).Reads("This file would be refused", "changed or cut short")
	upload(operator, "reference,amount_minor,currency,details\nA,0.5,KZT,\n").Reads("This file would be refused", "line 2: amount_minor")
	if page := upload(o.Enters(o.Ann), file); page.Status != http.StatusForbidden {
		t.Errorf("a customer's preview is answered %d", page.Status)
	}
}
