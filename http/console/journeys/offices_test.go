package journeys_test

import (
	"fmt"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"testing"

	"coffer/fsm/identity"
	"coffer/http/console/consoletest"
	"coffer/http/service/page/pagetest"
	"coffer/node"
)

type object = map[string]any

const (
	atCoffer     = "/console"
	atVirtuOZ    = "/console/virtuoz"
	atMyPayVerse = "/console/mypayverse"

	// The titles of the decisions that wait in threeOffices, from the oldest.
	payoutTitle, campaignTitle, transferTitle = "Payout of Acme", "Campaign “Wells”", "Incoming transfer on bitcoin"
)

// threeOffices is a bank where one decision waits in each console, and who may decide it.
type threeOffices struct {
	*pagetest.Bank
	gina, cora, ada pagetest.Person // of AEVION, VirtuOZ and MyPayVerse
}

func openThreeOffices(t *testing.T) threeOffices {
	t.Parallel()
	b := threeOffices{Bank: pagetest.Open(t, "AEVION_RATE_STRICT", "0", "VIRTUOZ_RATE_STRICT", "0", "MYPAYVERSE_RATE_LIMIT_PER_MIN", "0")}
	b.gina, b.cora, b.ada = b.Joins("gina"), b.joinsVirtuOZ("cora", identity.Compliance), b.joinsMyPayVerse("ada")
	b.Grants(b.gina, identity.QGoodAdmin)
	b.operates("grant", identity.MyPayVerse, b.ada, identity.Admin)

	type created struct{ Result struct{ CustomerID string } }
	acme := pagetest.Call[created](b.Bank, b.ada, "/api/v1/customers/create", object{"name": "Acme", "rpcUrl": "https://bsc-dataseed.binance.org/"}).Result.CustomerID
	b.Send(http.MethodPost, b.ada, "/api/v1/customers/wallet", object{"customerId": acme, "userId": "ann"})
	b.Send(http.MethodPost, b.ada, "/api/v1/assetsTransaction/WithdrawAsset", object{
		"customerId": acme, "userId": "ann", "walletAddress": "0x" + strings.Repeat("1", 40), "amount": "500",
	})
	b.Send(http.MethodPost, b.Joins("olga"), "/api/qgood/campaigns", object{"title": "Wells", "targetKzt": 900_000, "description": "Water for a village by the sea."})
	b.Send(http.MethodPost, b.cora, "/api/v1/compliance/travel-rule", object{
		"direction": "incoming", "asset": "BTC", "network": "bitcoin", "amount": "0.25", "originator": object{"name": "Otto", "account": "a-1"},
	})
	return b
}

func (b threeOffices) operates(verb, tenant string, who pagetest.Person, role string) {
	b.T.Helper()
	if _, err := b.Operator.ChangeUser(b.T.Context(), verb, tenant, who.Email, role); err != nil {
		b.T.Fatal(err)
	}
}

func (b threeOffices) joinsVirtuOZ(name, role string) pagetest.Person {
	b.T.Helper()
	who := pagetest.Person{Email: name + "@example.org"}
	b.Send(http.MethodPost, who, "/api/v1/auth/register", object{"email": who.Email, "password": pagetest.Password, "display_name": name})
	if role != "" {
		b.operates("grant", identity.VirtuOZ, who, role)
	}
	who.Token = fmt.Sprint(pagetest.Call[object](b.Bank, who, "/api/v1/auth/login", object{"email": who.Email, "password": pagetest.Password})["access_token"])
	return who
}

func (b threeOffices) joinsMyPayVerse(name string) pagetest.Person {
	b.T.Helper()
	who := pagetest.Person{Email: name + "@example.org"}
	b.Send(http.MethodPost, who, "/api/auth/register", object{"email": who.Email, "password": pagetest.Password, "country": "India", "mobile": "+911234567"})
	b.operates("verify", identity.MyPayVerse, who, "")
	who.Token = pagetest.Call[struct{ Token string }](b.Bank, who, "/api/auth/login", object{"email": who.Email, "password": pagetest.Password}).Token
	return who
}

// signIns are the accounts of one browser, by the root of their console.
type signIns map[string]pagetest.Person

func (b threeOffices) everybody() signIns {
	return signIns{atCoffer: b.gina, atVirtuOZ: b.cora, atMyPayVerse: b.ada}
}

func (b threeOffices) browser(accounts signIns) *pagetest.Client {
	b.T.Helper()
	c := b.Stranger()
	for at, who := range accounts {
		c.Get(at+"/sign-in").Presses("Sign in", "email", who.Email, "password", pagetest.Password).Reads("Sign out")
	}
	return c
}

func TestThreeAPIsAreDecidedInOneQueue(t *testing.T) {
	b := openThreeOffices(t)
	r := pagetest.NewReader(t)
	r.Open(b.Node.ConsoleLink())
	r.Reads("3 decisions wait for you", "VirtuOZ: admin")
	r.Presses("Waiting for you")
	r.Reads("Oldest first")
	const cards = `[...document.querySelectorAll(".card header")].map((e) => e.querySelector("p").textContent + ": " + e.querySelector("h2").textContent)`
	want := []string{"MyPayVerse: " + payoutTitle, "AEVION: " + campaignTitle, "VirtuOZ: " + transferTitle}
	if got := pagetest.Ask[[]string](r, cards); !slices.Equal(got, want) {
		t.Errorf("the queue has %q, want %q", got, want)
	}
	r.Looks("one-queue")

	for _, step := range []struct{ open, button, done, left string }{
		{"Approve…", "Send 500", "Approved 500", "2 decisions wait"}, {"Approve…", "Publish campaign", "Published the campaign", "1 decision waits"},
	} {
		r.Presses(step.open)
		r.Presses(step.button)
		r.Reads(step.done, step.left)
	}
	r.Presses("Reject…")
	r.Writes("Note", "No beneficiary\r")
	r.Reads("Rejected the transfer", "Nothing waits for you")
	if at := pagetest.Ask[string](r, "location.pathname"); at != consoletest.WaitingPath {
		t.Errorf("the last decision leads to %s", at)
	}

	r.Presses("Overview")
	r.Reads("Your node is running")
	r.Open(b.URL + atVirtuOZ + "/travel-rule#menu") // a narrow screen shows the menu over the page
	r.Reads("Identity checks", "MyPayVerse", "Money")
	r.Looks("one-menu")
}

func TestEveryPageHasTheMenuOfAllOffices(t *testing.T) {
	b := openThreeOffices(t)
	c := b.browser(b.everybody())
	for _, path := range []string{atCoffer, consoletest.WaitingPath, atVirtuOZ + "/contracts", atMyPayVerse + "/customers", "/developers"} {
		page := c.Get(path).Reads("Waiting for you 3", "VirtuOZ: compliance", "gina", "cora", b.ada.Email).Lacks("Add an account")
		for _, link := range []string{atCoffer + "/campaigns", atVirtuOZ + "/kyc", atMyPayVerse + "/pending"} {
			if !slices.Contains(page.Links(), link) {
				t.Errorf("%s does not lead to %s", path, link)
			}
		}
		if entries := strings.Count(page.Body, ">Waiting for you <span>"); entries != 1 || !strings.Contains(page.Body, `role="search"`) {
			t.Errorf("%s has %d queues in its menu, or no search", path, entries)
		}
	}
	for _, at := range []string{atVirtuOZ, atMyPayVerse} {
		c.Get(at+"/waiting").Reads("3 decisions wait for you", payoutTitle, campaignTitle, transferTitle)
	}
	c.Get(consoletest.WaitingPath).Follows(transferTitle).Reads("This item needs your decision", "Otto").
		Presses("Reject the transfer", "note", "No beneficiary").Reads("2 decisions wait for you")
}

func TestALongQueueNamesTheAPIOfEachRow(t *testing.T) {
	b := openThreeOffices(t)
	for i := range 3 {
		b.Send(http.MethodPost, b.Joins(fmt.Sprint("olga", i)), "/api/qgood/campaigns", object{"title": "Roofs", "targetKzt": 900_000, "description": "Roofs for a village by the sea."})
	}
	b.browser(b.everybody()).Get(consoletest.WaitingPath).Reads("6 decisions wait", payoutTitle+" MyPayVerse", campaignTitle+" AEVION", transferTitle+" VirtuOZ").
		Follows(payoutTitle).Presses("Send 500").Reads("5 decisions wait")
}

func TestOneSessionShowsOnlyTheDecisionsOfItsOffice(t *testing.T) {
	b := openThreeOffices(t)
	titles := map[string]string{atCoffer: campaignTitle, atVirtuOZ: transferTitle, atMyPayVerse: payoutTitle}
	for at, who := range b.everybody() {
		page := b.browser(signIns{at: who}).Get(consoletest.WaitingPath).Reads("1 decision waits for you", "Waiting for you 1", titles[at])
		for other, title := range titles {
			if other != at {
				page.Lacks(title)
			}
		}
	}
	b.Stranger().Get(consoletest.WaitingPath).Reads("Sign in to Coffer")
	b.browser(signIns{atVirtuOZ: b.joinsVirtuOZ("zarina", "")}).Get(consoletest.WaitingPath).Reads("You do not have a role that can open this page").Lacks(transferTitle, identity.MoneyAdmin)
}

func TestACustomerOfMyPayVerseSeesNothingOfTheBank(t *testing.T) {
	b := openThreeOffices(t)
	c := b.browser(signIns{atMyPayVerse: b.joinsMyPayVerse("eve")})
	c.Get(consoletest.WaitingPath).Reads("Nothing waits for you")
	for _, path := range []string{atCoffer, consoletest.WaitingPath, atMyPayVerse + "/customers", "/console/search?q=" + b.gina.Email} {
		page := c.Get(path).Reads("Sign out").Lacks("Acme", "Wells", "bitcoin", "Alarm", "Commands", "Coffer", "VirtuOZ", "AEVION", "Waiting for you 1", "Add an account")
		for _, link := range page.Links() {
			if strings.HasPrefix(link, "/") && !strings.HasPrefix(link, atMyPayVerse) && link != consoletest.WaitingPath {
				t.Errorf("%s leads to %s", path, link)
			}
		}
	}
}

func TestRolesOfTwoAccountsInOneBrowserDoNotMix(t *testing.T) {
	b := openThreeOffices(t)
	dana := b.Joins("dana")
	b.Grants(dana, identity.Auditor)
	// An auditor of one tenant is none of another, and neither is an administrator.
	c := b.browser(signIns{atCoffer: dana, atVirtuOZ: b.joinsVirtuOZ("sam", identity.Support), atMyPayVerse: b.ada})
	c.Get(consoletest.WaitingPath).Reads("1 decision waits for you", campaignTitle).Lacks(transferTitle, "Publish campaign", "Travel Rule")
	c.Get(atVirtuOZ + "/travel-rule").Reads("You do not have a role that can open this page")

	c = b.browser(signIns{atCoffer: b.Joins("nobody"), atVirtuOZ: b.joinsVirtuOZ("audrey", identity.Auditor), atMyPayVerse: b.joinsMyPayVerse("eve")})
	c.Get(consoletest.WaitingPath).Reads("Nothing waits for you", transferTitle).Lacks(campaignTitle, payoutTitle, "Cluster")
	c.Get(atCoffer + "/cluster").Reads("You do not have a role that can open this page")
}

func TestTheFormOfOneOfficeActsInNoOther(t *testing.T) {
	b := openThreeOffices(t)
	c := b.browser(b.everybody())
	path, form := c.Get(consoletest.WaitingPath).Form("Send 500")
	if path != atMyPayVerse+"/act" {
		t.Errorf("the form goes to %s", path)
	}
	for _, at := range []string{atCoffer, atVirtuOZ} {
		c.Do(http.MethodPost, at+"/act", form).Reads("Nothing was done", "Waiting for you 3")
	}
}

func TestTheOverviewLeadsStaffOfABranchToTheirFirstPage(t *testing.T) {
	b := openThreeOffices(t)
	for want, accounts := range map[string]signIns{
		atVirtuOZ + "/waiting":    {atVirtuOZ: b.cora},
		atVirtuOZ + "/contracts":  {atVirtuOZ: b.joinsVirtuOZ("sam", identity.Support)},
		atMyPayVerse + "/waiting": {atMyPayVerse: b.ada, atCoffer: b.Joins("nobody")},
		atCoffer:                  b.everybody(),
	} {
		if page := b.browser(accounts).Get(atCoffer); page.Path != want || page.Status != http.StatusOK {
			t.Errorf("the overview leads to %s (%d), want %s", page.Path, page.Status, want)
		}
	}
}

func TestTheQueueSaysWhichSessionHasEnded(t *testing.T) {
	b := openThreeOffices(t)
	all, one := b.browser(b.everybody()), b.browser(signIns{atVirtuOZ: b.cora})
	b.operates("suspend", identity.AEVION, b.gina, "")
	b.Send(http.MethodPost, b.cora, "/api/v1/auth/logout-all", object{})
	all.Get(consoletest.WaitingPath).Reads("1 decision waits for you", "The pending items of Coffer are not listed", "The pending items of VirtuOZ are not listed").Lacks(campaignTitle, transferTitle)
	one.Get(consoletest.WaitingPath).Reads("Sign in to VirtuOZ")
}

func TestSigningOutEndsAllSessionsOfTheBrowser(t *testing.T) {
	b := openThreeOffices(t)
	once := http.Client{CheckRedirect: func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse }}
	for from := range b.everybody() {
		var cookies []string
		for at, who := range b.everybody() {
			answer, err := once.PostForm(b.URL+at+"/sign-in", url.Values{"email": {who.Email}, "password": {pagetest.Password}})
			if err != nil || answer.Body.Close() != nil || len(answer.Cookies()) != 1 {
				t.Fatalf("the answer is %v: %v", answer, err)
			}
			cookies = append(cookies, answer.Cookies()[0].Name+"="+answer.Cookies()[0].Value)
		}
		copied := func(method, path string) *pagetest.Page {
			return b.Stranger().Do(method, path, nil, "Cookie", strings.Join(cookies, "; "))
		}
		copied(http.MethodGet, consoletest.WaitingPath).Reads("3 decisions wait")
		copied(http.MethodPost, from+"/sign-out").Reads("You are signed out")
		for at := range b.everybody() {
			copied(http.MethodGet, at+"/waiting").Reads("Sign in to")
		}
	}
	c := b.browser(b.everybody())
	c.Get(atVirtuOZ).Presses("Sign out")
	c.Get(atCoffer+"/sign-in").Presses("Sign in", "email", b.gina.Email, "password", pagetest.Password).Reads("Add an account").
		Follows("Waiting for you").Reads("1 decision waits").Lacks("not listed") // no cookie is left
}

func TestTheDevelopersLinkOpensTheOfficesThatAreOn(t *testing.T) {
	t.Parallel()
	opens := func(b *pagetest.Bank) *pagetest.Page {
		return b.Stranger().Get(strings.TrimPrefix(b.Node.ConsoleLink(), b.URL))
	}
	opens(pagetest.Open(t, "COFFER_SURFACES", "aevion,virtuoz")).Reads("Administrator", "VirtuOZ: admin").Lacks("MyPayVerse: ")

	b := pagetest.Open(t, pagetest.Secrets()...)
	c := b.Stranger()
	for _, link := range c.Get(strings.TrimPrefix(b.Node.ConsoleLink(), b.URL)).Reads("Administrator", "VirtuOZ: admin", "MyPayVerse: ").Links() {
		if strings.HasPrefix(link, atVirtuOZ) || strings.HasPrefix(link, atMyPayVerse) {
			if page := c.Get(link); page.Status != http.StatusOK || page.Path != link {
				t.Errorf("%s leads to %s (%d)", link, page.Path, page.Status)
			}
		}
	}
	opens(b.Restored(b.BacksUp(), func(*node.Config) {})).Reads("Administrator", "VirtuOZ: admin", "MyPayVerse: ") // the accounts are there

	taken := threeOffices{Bank: pagetest.Open(t)}
	taken.Send(http.MethodPost, pagetest.Person{}, "/api/v1/auth/register", object{"email": "developer@console.invalid", "password": pagetest.Password, "display_name": "Eve"})
	opens(taken.Bank).Reads("Administrator").Lacks("VirtuOZ: ")
	taken.browser(signIns{atVirtuOZ: {Email: "developer@console.invalid"}}).Get(atVirtuOZ).Reads("You do not have a role that can open this page")
}
