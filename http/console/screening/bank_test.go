package screening_test

import (
	"strings"
	"testing"
	"time"

	"coffer/fsm/identity"
	"coffer/http/api/clock/clocktest"
	"coffer/http/api/secret"
	"coffer/http/console/consoletest"
	"coffer/http/service/page/pagetest"
)

const (
	waiting  = consoletest.WaitingPath
	allCases = "/console/cases"
	virtuoz  = "/console/virtuoz"
	hostile  = pagetest.Hostile
	iban     = "DE89370400440532013000"
)

// listed are the rows of the bank's own list. All names are invented.
const listed = `1,person,"VORLANE, Temur",1971-04-02,P4471902
1,person,"Tim <img src=x onerror=""throw 1"">",,
2,person,Ilse Quandrill,,
3,company,Brindlewick Shipping,,`

type object = map[string]any

// bank is in production, and has two officers beside its administrators and its customer.
type bank struct {
	*consoletest.Office
	olga, omar *pagetest.Client
}

func openBank(t *testing.T, variables ...string) bank {
	t.Parallel()
	o := consoletest.OpenOffice(t, append(variables, "VIRTUOZ_RATE_STRICT", "0", "AEVION_RATE_STRICT", "0")...)
	consoletest.ImportList(o.Bank, "own", "stop", listed)
	return bank{o, o.Enters(o.Hires("olga", identity.ScreeningOfficer)), o.Enters(o.Hires("omar", identity.ScreeningOfficer))}
}

// registers opens an account of AEVION under a name.
func registers(b *pagetest.Bank, mailbox, name string) (id string) {
	b.T.Helper()
	account := object{"email": mailbox + "@example.org", "password": pagetest.Password, "name": name}
	return pagetest.Call[struct{ User struct{ ID string } }](b, pagetest.Person{}, "/api/auth/register", account).User.ID
}

// toListed is the text of a payment that names a listed company.
const toListed = "For Brindlewick Shipping " + hostile

// paysOut asks for a payout of 50.00 KZT.
func (b bank) paysOut(who pagetest.Person, wallet, text string) (id string) {
	b.T.Helper()
	return pagetest.Call[struct{ ID string }](b.Bank, who, "/api/qpaynet/payouts", object{
		"walletId": wallet, "amountKzt": 5000, "method": "kaspi", "destination": "+77015554821", "memo": text,
	}).ID
}

// caseOf opens the newest case whose title begins so.
func caseOf(reader *pagetest.Client, title string) *pagetest.Page {
	return reader.Get(allCases).Follows(title)
}

// awaits opens a page until the leader's work has put a text on it.
func awaits(t *testing.T, reader *pagetest.Client, path, text string) *pagetest.Page {
	t.Helper()
	page := reader.Get(path)
	for end := time.Now().Add(2 * time.Minute); !strings.Contains(page.Text, text) && time.Now().Before(end); page = reader.Get(path) {
		time.Sleep(50 * time.Millisecond)
	}
	return page.Reads(text)
}

func wantsStatus(t *testing.T, page *pagetest.Page, status int) {
	t.Helper()
	if page.Status != status {
		t.Errorf("%s answers %d, want %d:\n%s", page.Path, page.Status, status, page.Text)
	}
}

// joinsVirtuOZ registers a user of that API.
func joinsVirtuOZ(b *pagetest.Bank, mailbox, name string) pagetest.Person {
	b.T.Helper()
	who := pagetest.Person{Email: mailbox + "@example.org"}
	account := object{"email": who.Email, "password": pagetest.Password, "display_name": name}
	who.ID, _ = pagetest.Call[struct{ User object }](b, who, "/api/v1/auth/register", account).User["user_id"].(string)
	return who
}

// worksAtVirtuOZ signs somebody in to that API's office, with a role and a fresh second factor.
func worksAtVirtuOZ(b *pagetest.Bank, name, role string) *pagetest.Client {
	b.T.Helper()
	c, _ := enrolsAtVirtuOZ(b, name, role)
	return c
}

// enrolsAtVirtuOZ is worksAtVirtuOZ that also returns the recovery codes.
func enrolsAtVirtuOZ(b *pagetest.Bank, name, role string) (officer *pagetest.Client, recovery []string) {
	b.T.Helper()
	who := joinsVirtuOZ(b, name, name)
	if _, err := b.Operator.ChangeUser(b.T.Context(), "grant", identity.VirtuOZ, who.ID, role); err != nil {
		b.T.Fatal(err)
	}
	c := b.Stranger()
	c.Get(virtuoz).Presses("Sign in", "email", who.Email, "password", pagetest.Password)
	offer := c.Get(virtuoz+"/second-factor").Presses("Show the key", "password", pagetest.Password)
	code, err := secret.AppCode(offer.Code()[0], clocktest.Now())
	if err != nil {
		b.T.Fatal(err)
	}
	codes := offer.Presses("Turn the second factor on", "code", code).Reads("Recovery codes")
	return c, strings.Fields(codes.Code()[0])
}
