package journeys_test

import (
	"fmt"
	"log/slog"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"coffer/fsm/identity"
	"coffer/http/console"
	"coffer/http/service/page/pagetest"
	"coffer/node"
)

const nothingFound = "Nothing was found"

func isCalled(b *pagetest.Bank, who pagetest.Person, name string) pagetest.Person {
	b.T.Helper()
	b.Send(http.MethodPatch, who, "/api/auth/me", object{"name": name})
	return who
}

func TestACustomerIsFoundByNameUntilTheyLeave(t *testing.T) {
	t.Parallel()
	b := pagetest.Open(t, "AEVION_RATE_STRICT", "0")
	dana, ann := b.Enters(b.Hires("dana", identity.MoneyAdmin)), isCalled(b, b.Joins("ann"), "Anneliese Müller")
	isCalled(b, b.Joins("bob"), "Robert Muller 52")
	if got := dana.Searches("MULLER anneliese").Path; got != "/console/customers/"+ann.ID {
		t.Errorf("the only hit leads to %s", got)
	}
	dana.Searches("müller").Reads("2 hits", "Robert Muller 52 bob@example.org AEVION Anneliese Müller ann@example.org")
	dana.Searches("Annel").Reads(nothingFound)
	dana.Searches("52").Reads(nothingFound)
	for _, role := range []string{identity.Accountant, identity.QashOperator} {
		b.Enters(b.Hires(role, role)).Searches("müller").Reads(nothingFound)
	}

	isCalled(b, ann, "Anneliese Schön")
	dana.Searches("anneliese müller").Reads(nothingFound)
	b.Send(http.MethodPost, ann, "/api/qpaynet/kyc/submit", object{"fullName": "Anna Elisabeth Schön", "iin": "123456789012"})
	dana.Searches("elisabeth").Reads("1 hit", "Anneliese Schön Identity check: Anna Elisabeth Schön")

	b.Send(http.MethodDelete, ann, "/api/auth/account", object{"password": pagetest.Password})
	b.Enters(b.Hires("audrey", identity.Auditor)).Searches("schon").Reads(nothingFound)
}

func TestAUserOfAPartnerIsFoundByTheNameOfTheirInquiry(t *testing.T) {
	t.Parallel()
	b := pagetest.Open(t)
	quim := b.Enters(b.Hires("quim", identity.QashOperator))
	enrolAtPartner(b, quim)
	quim.Searches("example eva").Reads("1 hit", "Identity check: Eva Example", "Qash: Acme").Follows("eva@").Reads("1,500.00 USD")
	b.Enters(b.Hires("dana", identity.MoneyAdmin)).Searches("example eva").Reads(nothingFound)
}

func TestEachOfficeFindsOnlyItsOwnNames(t *testing.T) {
	b := openThreeOffices(t)
	zarina, sam := b.joinsVirtuOZ("zarina", ""), b.joinsVirtuOZ("sam", identity.Support)
	b.Send(http.MethodPost, zarina, "/api/v1/me/kyc", object{
		"full_name": "Zarina Ospanova", "birth_date": "1990-04-01", "country": "KZ", "address": "1 Main Street",
		"document": object{"type": "passport", "number": "N1234567", "country": "KZ", "expires_on": "2099-01-01"},
		"files":    []object{{"kind": "front", "filename": "passport.pdf", "data": []byte("%PDF-1.7 passport")}},
	})
	b.Grants(b.gina, identity.MoneyAdmin)
	b.Send(http.MethodPost, b.ada, "/api/v1/customers/create", object{"name": "Café Zarina Ltd", "rpcUrl": "https://bsc-dataseed.binance.org/"})

	b.browser(b.everybody()).Searches("zarina").Reads("2 hits", "zarina@example.org VirtuOZ", "Café Zarina Ltd")
	b.browser(signIns{atCoffer: b.gina}).Searches("zarina").Reads(nothingFound)
	b.browser(signIns{atMyPayVerse: b.joinsMyPayVerse("otto")}).Searches("cafe").Reads(nothingFound)
	b.browser(signIns{atVirtuOZ: b.cora}).Searches("ospanova").Reads("Identity check: Zarina Ospanova")
	support := b.browser(signIns{atVirtuOZ: sam})
	support.Searches("Zarina").Reads("zarina@example.org").Lacks("Ospanova")
	support.Searches("ospanova").Reads(nothingFound)
}

func TestANewNodeFindsACommonNameOnSeveralPagesAndLogsNone(t *testing.T) {
	t.Parallel()
	b := pagetest.Open(t, append(pagetest.Secrets(), "AEVION_RATE_STRICT", "0", "AEVION_RATE_WRITE", "0")...)
	dana := b.Hires("dana", identity.MoneyAdmin)
	for i := range console.PageRows + 1 {
		b.Send(http.MethodPost, pagetest.Person{}, "/api/auth/register", object{
			"email": fmt.Sprintf("c%d@example.org", i), "password": pagetest.Password, "name": "Quentin Xylander",
		})
	}
	logs, err := os.Create(filepath.Join(t.TempDir(), "log"))
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = logs.Close() })
	restored := b.Restored(b.BacksUp(), func(c *node.Config) {
		c.AccessLog = true
		c.Logger = slog.New(slog.NewTextHandler(logs, &slog.HandlerOptions{Level: slog.LevelDebug}))
	})
	restored.Stranger().Searches("xylander").Reads("Sign in")
	restored.Enters(dana).Searches("xylander").Reads("50 hits", "c50@").Lacks("c0@").Follows("Older").Reads("1 hit", "c0@").Lacks("Older")
	logged, err := os.ReadFile(logs.Name())
	text := strings.ToLower(string(logged))
	if err != nil || !strings.Contains(text, "/console/search") || strings.Contains(text, "xylander") {
		t.Errorf("the log has %s, error %v", logged, err)
	}
}
