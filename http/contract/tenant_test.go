package contract

import (
	"strings"
	"testing"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/identity/reputation"
	"coffer/fsm/wallet"
	"coffer/node"
)

// farWallet is a wallet of another tenant that has seen money.
func farWallet(t *testing.T, n *node.Node) (owner apiUser, id string) {
	t.Helper()
	owner = signUpIn(t, n, identity.VirtuOZ, "far")
	who := fsm.Actor{Kind: fsm.User, ID: owner.id, Session: owner.session, Tenant: identity.VirtuOZ}
	w, err := wallet.OpenWallet.Submit(askedBy(t, who), n, wallet.Open{Currency: "KZT"})
	if err != nil {
		t.Fatal(err)
	}
	payment := wallet.Payment{Wallet: w.ID, Amount: 5000, Booking: wallet.Booking{Module: "virtuoz"}}
	if _, err := wallet.DepositFunds.Submit(askedBy(t, who), n, payment); err != nil {
		t.Fatal(err)
	}
	payment.Amount = 500
	if _, err := wallet.WithdrawFunds.Submit(askedBy(t, who), n, payment); err != nil {
		t.Fatal(err)
	}
	return owner, string(w.ID)
}

// Administrators of a surface find nothing by ids of another tenant.
func TestAdministratorsSearchTheirOwnTenant(t *testing.T) {
	t.Parallel()
	n := startAPI(t, nil)
	c := newClient(n.URL())
	t.Cleanup(c.close)
	admin := signUp(t, n, "admin")
	owner, id := farWallet(t, n)
	for _, query := range []string{"actorUserId=" + owner.id, "fromIdentifier=qpaynet-wallet:" + id} {
		r, err := c.do("GET", "/api/veilnetx-ledger/entries?"+query, admin.token, "", nil)
		if got, want := string(r.body), `{"entries":[],"total":0}`; err != nil || got != want {
			t.Errorf("%s answers %.300s %v, want %s", query, got, err, want)
		}
	}
}

// The public leaderboard of a surface knows nobody of another tenant.
func TestScoresStayInTheirTenant(t *testing.T) {
	t.Parallel()
	n := startAPI(t, nil)
	c := newClient(n.URL())
	t.Cleanup(c.close)
	far := signUpIn(t, n, identity.VirtuOZ, "far")
	who := fsm.Actor{Kind: fsm.User, ID: far.id, Session: far.session, Tenant: identity.VirtuOZ}
	if _, err := reputation.ClaimStreak.Submit(askedBy(t, who), n, reputation.Claim{Kind: "login-streak", Source: "auth", Weight: 1}); err != nil {
		t.Fatal(err)
	}
	for path, want := range map[string]string{
		"/api/ztide/leaderboard":    `{"leaderboard":[],"entries":[],"total":0}`,
		"/api/ztide/rank/" + far.id: `{"userId":"` + far.id + `","score":0,`,
	} {
		if r, err := c.do("GET", path, "", "", nil); err != nil || !strings.HasPrefix(string(r.body), want) {
			t.Errorf("%s answers %s %v, want %s", path, r.body, err, want)
		}
	}
}
