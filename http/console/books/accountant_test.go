package books_test

import (
	"net/http"
	"slices"
	"strings"
	"testing"

	"coffer/fsm/identity"
	coffer "coffer/http"
	"coffer/http/aevion"
	"coffer/http/api"
	"coffer/http/console"
	"coffer/http/qash"
	"coffer/http/service/page/pagetest"
	"coffer/http/vaultspay"
)

// ofAccountants lists every page and action with a role that the role accountant opens.
var ofAccountants = []string{
	"GET /console", "GET /console/transactions", "GET /console/transactions.csv", "GET /console/ledger/{height}", "GET /console/ledger/{height}/proof",
	"GET /console/books", "GET /console/books/volume", "GET /console/books/periods", "GET /console/books/download", "GET /console/books/safeguarding",
	"GET /console/books/income-statement", "GET /console/books/balance-sheet",
	"GET /console/ledgers", "GET /console/ledgers/{ledger}", "GET /console/ledgers/{ledger}/holds", "GET /console/ledgers/{ledger}/accounts/{account}",
	"GET /console/ledgers/{ledger}/accounts/{account}/statement", "GET /console/ledgers/{ledger}/accounts/{account}/proof",
	"GET /console/ledgers/{ledger}/bank", "GET /console/ledgers/{ledger}/lines", "GET /console/ledgers/{ledger}/lines/{id}",
	"GET /console/ledgers/{ledger}/payouts", "GET /console/ledgers/{ledger}/payouts/{id}",
	"GET /console/payouts", "POST /console/closings",
	"GET /console/waiting/{id}", "GET /console/ledgers/{ledger}/correction", "GET /console/ledgers/{ledger}/reversals/{id}",
	// The routes of tasks share their roles. Package clerk lets an accountant ask only for journal entries, reversals and new accounts.
	"POST /console/tasks/ask", "POST /console/tasks/decide", "POST /console/tasks/renew", "POST /console/tasks/withdraw",
	"POST /console/ledger-tasks/correction", "POST /console/ledger-tasks/address", "POST /console/ledger-tasks/outcome",
	"POST /console/ledger-tasks/requeue", "POST /console/ledger-tasks/account", "GET /console/ledgers/{ledger}/new-account",
}

func TestAnAccountantOpensTheBooksAndNothingElse(t *testing.T) {
	t.Parallel()
	b := pagetest.Open(t)
	alma := b.Hires("alma", identity.Accountant)
	c, s := b.Enters(alma), api.Services{Secret: func(string) string { return strings.Repeat("a secret", 8) }}
	parts := []console.Part{aevion.Console(s), qash.Console(s), vaultspay.Console(s)}
	refused := 0
	for _, area := range console.New(console.Options{Services: s, Node: &console.Node{}, Parts: coffer.WithCommonParts(s, parts)}).Areas {
		for _, r := range area.Routes {
			route, path := r.Method+" "+area.Prefix+r.Pattern, area.Prefix+strings.NewReplacer("{", "", "}", "").Replace(r.Pattern)
			switch allowed := slices.Contains(ofAccountants, route); {
			case allowed != slices.Contains(r.Spec.Roles, identity.Accountant):
				t.Errorf("%s is for %v", route, r.Spec.Roles)
			case area.Prefix != console.Prefix:
				if p := c.Do(r.Method, path, nil, "Authorization", "Bearer "+alma.Token); p.Status != http.StatusUnauthorized {
					t.Errorf("%s answers %d without the console's form", route, p.Status)
				}
			case len(r.Spec.Roles) > 0:
				p := c.Do(r.Method, path, nil)
				if (p.Status == http.StatusForbidden) == allowed {
					t.Errorf("%s answers %d", route, p.Status)
				}
				if !allowed {
					refused++
				}
			}
		}
	}
	if refused == 0 {
		t.Error("no page is for other roles")
	}
}

func TestAnAccountantReadsEntriesWithoutNamesAndWithoutButtons(t *testing.T) {
	t.Parallel()
	b := pagetest.Open(t)
	zarina := b.Joins("zarina")
	wallet := b.Wallet(zarina, 10_00)
	c := b.Enters(b.Hires("alma", identity.Accountant))
	statement := c.Get("/console/transactions?wallet="+wallet).Reads("Balance 10.00 KZT", zarina.ID, "salary")
	for _, page := range []*pagetest.Page{statement, statement.Follows("Deposit").Reads("customers:"+wallet, "checked just now"), c.Get("/console"), c.Get("/console/books")} {
		if page.Lacks("zarina", "curl"); strings.Count(page.Body, `method="post"`) != 1 {
			t.Errorf("%s offers more than to sign out", page.Path)
		}
	}
	c.Get("/console/transactions?customer=" + zarina.ID).Reads("There is no such page")
	c.Get("/console/ledgers").Reads("aevion", "qash", "vaultspay", "virtuoz")
	b.Enters(b.Hires("dana", identity.Auditor)).Get("/console/books?ledger=virtuoz").Reads("There is no such page")
	b.Enters(b.Hires("timur", identity.MoneyAdmin)).Get("/console/books").Reads("do not have a role that can open")
	c.Get("/console/books").Follows("Safeguarding").Reads("No imported bank statement has a balance")
}

func TestARefusalNamesTheAuditorOnlyForWhatAnAuditorMayDo(t *testing.T) {
	b := pagetest.Open(t)
	onCall := b.Enters(b.Hires("olga", identity.OnCall))
	onCall.Get("/console/books").Reads("do not have a role that can open", "accountant, auditor.")
	onCall.Get("/console/search?q=ann").Reads("do not have a role that can open", ", auditor.")
	onCall.Do(http.MethodPost, "/console/test-payment", nil).Reads("do not have a role that can open").Lacks("auditor")
}
