//go:build linux

package release

import (
	"net/http"
	"path/filepath"
	"testing"
)

// knownFaults says which of two requests take money that they should not. Release 0.6 refused both only at guard level 6.
type knownFaults struct {
	capturesAllForNull  bool // a capture whose postings are null takes the whole hold
	paysOutUnearnedFees bool // a payout overdraws a revenue account without an approval
}

// tryKnownFaults makes both requests in the bound ledger, with accounts and references that have the given name.
func (n *boundNode) tryKnownFaults(name string) (found knownFaults) {
	payee, fees := "customers:"+name, "fees:"+name
	n.askLedger("POST", "/accounts", `{"name":"`+payee+`","type":"liability","currency":"EUR"}`)
	n.askLedger("POST", "/accounts", `{"name":"`+fees+`","type":"revenue","currency":"EUR"}`)

	hold := n.askLedger("POST", "/holds", `{"debit":"customers:ann","credit":"`+payee+`","amount":400}`)["id"]
	status, body, _ := n.try(ledgerCall("POST", "/holds/"+hold+"/capture", `{"postings":null}`))
	found.capturesAllForNull = n.askLedger("GET", "/accounts/"+payee, "")["balance"] != "0"
	if !found.capturesAllForNull && status != http.StatusBadRequest {
		n.t.Errorf("the capture answers %d: %s", status, body)
	}

	order := `{"reference":"` + name + `","debit":"` + fees + `","amount":100,"payee":{"name":"Ann Example","iban":"` + payeeIBAN + `"}}`
	found.paysOutUnearnedFees = n.askLedger("POST", "/payouts", order)["status"] != "requested"
	return found
}

func (n *boundNode) expectKnownFaults(when string, want knownFaults) {
	n.t.Helper()
	if got := n.tryKnownFaults(when); got != want {
		n.t.Errorf("%s finalizing: got %+v, want %+v", when, got, want)
	}
}

func TestAnUpgradeEndsTheKnownFaults(t *testing.T) {
	t.Parallel()
	t.Run("release 0.5", func(t *testing.T) {
		t.Parallel()
		serveBound(t, filepath.Join(releases, "6d008242", boundFixture)).expectKnownFaults("after", knownFaults{})
	})
	t.Run("release 0.6 at guard level 4", func(t *testing.T) {
		t.Parallel()
		n := unpackWeakest(t)
		n.runOn(n.program.start("serve", n.dir))
		n.expectKnownFaults("before", knownFaults{capturesAllForNull: true, paysOutUnearnedFees: true})
		n.finalize()
		n.expectKnownFaults("after", knownFaults{})
	})
}
