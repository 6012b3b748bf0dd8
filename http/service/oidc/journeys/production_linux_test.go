package journeys

import (
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"coffer/fsm/identity"
	"coffer/fsm/settings"
	"coffer/http/api/clock/clocktest"
	"coffer/http/service/oidc/oidctest"
	"coffer/http/service/page/pagetest"
	"coffer/node"
)

const waiting = "/console/waiting"

func TestPlainHTTPIsForLoopbackInDevelopment(t *testing.T) {
	for _, c := range []struct{ mode, issuer string }{{settings.Production, "http://127.0.0.1:1"}, {settings.Development, "http://id.bank.example"}} {
		variables := oidctest.Variables(c.issuer, groupRoles)
		config := node.Config{DataDir: t.TempDir()}
		err := config.Complete(c.mode, func(name string) (string, bool) {
			at := slices.Index(variables, name)
			if at < 0 {
				return "", false
			}
			return variables[at+1], true
		})
		if err == nil || !strings.Contains(err.Error(), `COFFER_OIDC_ISSUER "`+c.issuer+`" must begin with https://`) {
			t.Errorf("%s in %s: %v", c.issuer, c.mode, err)
		}
	}
}

// A process reads SSL_CERT_FILE once, so no other test of this package may use TLS.
func TestProductionWithAProviderOnTLS(t *testing.T) {
	p, certificate := oidctest.StartTLS(t)
	t.Setenv("SSL_CERT_FILE", certificate)
	b := bank{pagetest.OpenProduction(t, append(oidctest.Variables(p.Issuer, groupRoles), "COFFER_OIDC_MFA_ACR", "gold",
		"COFFER_CHAIN_KEY", strings.Repeat("5a17", 16), "QPAYNET_BANK_ACCOUNT", "Example LLP;KZ86125KZT5004100100;KCJBKZKX")...), p}
	p.Now = b.Node.Now
	p.Register(b.URL)

	b.run("amr or acr has to show a second factor", func(_ *testing.T, b bank) {
		dana := employee("dana", everyGroup...)
		for _, weak := range []said{{}, {"amr": []string{"pwd"}}, {"amr": []string{"pwd"}, "acr": "silver"}} {
			b.refuses(saying(dana, weak), http.StatusForbidden, "Your roles need a second factor")
		}
		for _, strong := range []said{{"amr": []string{"mfa"}}, {"amr": []string{"pwd", "otp"}}, {"acr": "gold"}} {
			b.enters(saying(dana, strong), identity.StaffTenants...)
		}
	})
	b.run("a fresh sign-in needs a recent auth_time", func(_ *testing.T, b bank) {
		c, dana := b.Stranger(), saying(employee("dana", "treasury"), said{"acr": "gold"})
		remembered := saying(dana, said{"auth_time": clocktest.Now().Add(-time.Hour).Unix()})
		b.refused(c, c.Get(b.approves(b.leaves(c, "?fresh=1"), remembered)), http.StatusUnauthorized, "auth_time")
		c.Get(b.approves(b.leaves(c, "?fresh=1"), dana)).Reads("Sign out")
	})
	b.run("one person is not both halves of a dual control", onePersonIsOneHalf)
	b.run("VirtuOZ asks for a recent sign-in, and for a second person", aRoleInVirtuOZTakesTwo)
}

func aRoleInVirtuOZTakesTwo(t *testing.T, b bank) {
	account := said{"email": "zarina@example.org", "password": pagetest.Password, "display_name": "zarina"}
	id, _ := pagetest.Call[struct{ User said }](b.Bank, pagetest.Person{}, "/api/v1/auth/register", account).User["user_id"].(string)
	if _, err := b.Operator.ChangeUser(t.Context(), "verify", identity.VirtuOZ, id, ""); err != nil {
		t.Fatal(err)
	}
	user, vera := "/console/virtuoz/users/"+id, saying(employee("vera", "escrow"), said{"acr": "gold"})
	second := b.enters(saying(employee("walter", "escrow"), said{"acr": "gold"}), identity.VirtuOZ)
	c := b.enters(saying(vera, said{"auth_time": clocktest.Now().Add(-time.Hour).Unix()}), identity.VirtuOZ)
	gives := func(p *pagetest.Page) *pagetest.Page {
		return p.Presses("Give the role", "role", identity.Support, "reason", "Hired")
	}
	request := b.follows(c, gives(c.Get(user)).Reads("This action needs a recent sign-in"))
	if !strings.Contains(request, "prompt=login") {
		t.Errorf("the provider is not asked to authenticate anew: %s", request)
	}
	gives(c.Get(b.approves(request, vera))).Reads("Another approval is needed")

	b.enters(saying(vera, said{"sid": "another", "email": "married@example.org"}), identity.VirtuOZ).Get(waiting).Reads("Nothing waits for you")
	second.Get(waiting).Presses("Give the role support", "reason", "Checked").Reads("Nothing waits for you")
	second.Get(user).Reads("Support.")
}

func onePersonIsOneHalf(t *testing.T, b bank) {
	statement := filepath.Join(t.TempDir(), "statement.csv")
	if err := os.WriteFile(statement, []byte("reference,amount_minor,currency,details\nGIFT,700,KZT,for Ann\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	if _, err := b.Operator.ImportFile(t.Context(), identity.AEVION, statement); err != nil {
		t.Fatal(err)
	}
	enters := func(name string, claims said) *pagetest.Client {
		return b.enters(saying(saying(employee(name, "treasury"), said{"acr": "gold"}), claims), identity.AEVION)
	}
	wallet := b.Wallet(b.Joins("ann"), 0)
	enters("dana", nil).Get(waiting).Presses("Credit 7.00 KZT", "payee", wallet).Reads("A second person must approve this")

	enters("Dana Married", said{"sub": "id-of-dana", "email": "married@example.org"}).Get(waiting).Reads("Nothing waits for you").
		Follows("Booking of a statement line: GIFT").Reads("Another person must decide this item").Lacks("Approve…", "Credit 7.00 KZT…")
	enters("timur", nil).Get(waiting).Reads("Dana Married asked").Presses("Credit 7.00 KZT").Reads("Credited 7.00 KZT to ann", "GIFT")
}
