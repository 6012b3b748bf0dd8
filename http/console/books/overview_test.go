package books_test

import (
	"fmt"
	"net/http"
	"strings"
	"testing"
	"time"

	"coffer/fsm/identity"
	"coffer/http/api/clock/clocktest"
	"coffer/http/console/consoletest"
	"coffer/http/service/page/pagetest"
)

const qashToken = "2c8e4a6f1d3b5970e1c7a5930b6d4f28"

// settled loads a page until it says a text, as the page's script does for figures that are worked out beside it.
func settled(c *pagetest.Client, path, text string) *pagetest.Page {
	page := c.Get(path)
	for end := time.Now().Add(time.Minute); !strings.Contains(page.Text, text) && time.Now().Before(end); {
		time.Sleep(50 * time.Millisecond)
		page = c.Get(path)
	}
	return page.Reads(text)
}

func daysAgo(days int) time.Time { return clocktest.Now().UTC().AddDate(0, 0, -days) }

func dateAgo(days int) string { return daysAgo(days).Format(time.DateOnly) }

// owing opens a ledger that has taken in an amount for a customer on each of some days.
func owing(b *pagetest.Bank, name, currency string, decimals, amount int, days ...int) {
	l := consoletest.CreateLedger(b, name)
	if currency == "POINTS" {
		l.Send(http.MethodPut, l.Key, "/ledger/v1/currencies/POINTS", object{"decimals": decimals})
	}
	l.Opens("asset", currency, "bank")
	l.Opens("liability", currency, "customer")
	for _, ago := range days {
		l.Posts("/transactions", object{"date": dateAgo(ago), "postings": []any{consoletest.Posting("bank", "customer", amount)}})
	}
}

func TestTheOverviewAddsUpLedgersOnlyWithinOneCurrencyAndScale(t *testing.T) {
	t.Parallel()
	b := pagetest.Open(t, "AEVION_RATE_STRICT", "0")
	consoletest.AnnPaysBob(b)
	owing(b, "shop", "KZT", 2, 100_00, 29, 30)
	owing(b, "miles", "POINTS", 0, 7, 3)
	owing(b, "stamps", "POINTS", 0, 11, 3)
	owing(b, "stars", "POINTS", 2, 13, 3)

	page := settled(b.Enters(b.Hires("alma", identity.Accountant)), "/console", "cover all ledgers")
	page.Reads("10,197.50 KZT AEVION 9,997.50 · Ledger API 200.00", "7 miles:POINTS", "11 stamps:POINTS", "0.13 stars:POINTS")
	page.Reads("Volume by day 12,602.50 KZT", daysAgo(29).Format("2 Jan")+" 100.00 KZT 0.00 KZT", daysAgo(28).Format("2 Jan")+" 0.00 KZT")
	page.Follows("stars:POINTS").Reads("Volume by day 0.13 POINTS")
	b.Enters(b.Hires("quim", identity.QashOperator)).Get("/console?currency=KZT").Reads("No money is held").Lacks("KZT", "POINTS")
}

// At 23:30 UTC it is tomorrow in Berlin, where these ledgers are.
func TestABookingOfTomorrowMovesOnlyTheChartOfItsCurrency(t *testing.T) {
	t.Parallel()
	late := daysAgo(0).Truncate(24 * time.Hour).Add(23*time.Hour + 30*time.Minute)
	b := pagetest.OpenAt(t, clocktest.At(late).Now)
	owing(b, "east", "EUR", 2, 5_00, 29, -1)
	owing(b, "west", "USD", 2, 7_00, 29, 0)
	oldest, tomorrow := " "+daysAgo(29).Format("2 Jan")+" ", " "+daysAgo(-1).Format("2 Jan")+" "

	alma := b.Enters(b.Hires("alma", identity.Accountant))
	settled(alma, "/console?currency=EUR", "Volume by day 5.00 EUR").Reads(tomorrow + "5.00 EUR").Lacks(oldest + "5.00 EUR")
	settled(alma, "/console?currency=USD", "Volume by day 14.00 USD").Reads(oldest + "7.00 USD").Lacks(tomorrow + "0.00 USD")
}

func TestTheOverviewAddsUpAnAPIWithManyPartners(t *testing.T) {
	t.Parallel()
	b := pagetest.OpenProduction(t, "QASH_ADMIN_TOKEN", "root:"+qashToken, "QASH_BANK_ACCOUNT", "Qash SAS;0012345678;COLOCOBM")
	var rows []string
	for i := range 25 {
		rows = append(rows, fmt.Sprintf("W%d,100,USD,%s", i, partnerReference(b, fmt.Sprint("Partner ", i))))
	}
	consoletest.BankStates(b, identity.Qash, strings.Join(rows, "\n"))
	c := b.Enters(b.Hires("quim", identity.QashOperator))
	settled(c, "/console", "Held for customers 25.00 USD Qash").Reads("Volume by day 25.00 USD")
	settled(c, "/console", "Qash, USD No statement yet 25.00 USD")
}

func TestTheOverviewBeginsWithWhatIsWrongAtTheBank(t *testing.T) {
	t.Parallel()
	b := pagetest.OpenProduction(t, "QASH_ADMIN_TOKEN", "root:"+qashToken, "QASH_BANK_ACCOUNT", "Qash SAS;0012345678;COLOCOBM", "AEVION_RATE_STRICT", "0")
	consoletest.BankSays(b, identity.Qash, closingAt(daysAgo(1), 25))
	awaitSafeguarding(t, b, true)
	alma, dana := b.Enters(b.Hires("alma", identity.Accountant)), b.Enters(b.Hires("dana", identity.Auditor))

	page := settled(alma, "/console", "Something needs attention A bank's balance differs from the books")
	page.Reads("Qash, USD Differs by 25.00 USD "+dateAgo(1)+" 525.00 USD 0.00 USD").Lacks("alarm", "Alarms")
	page.Follows("See the figures of Qash, USD").Reads("the statement line is not booked yet")
	dana.Get("/console").Reads("Safeguarding (qash/USD): the balance on the bank").Follows("See all alarms").Reads("Safeguarding: qash/USD")
	b.Enters(b.Hires("timur", identity.MoneyAdmin)).Get("/console").Reads("Nothing waits for you").Lacks("USD", "bank")

	consoletest.BankSays(b, identity.Qash, closingAt(daysAgo(1), 0))
	settled(alma, "/console", "Qash, USD Covered").Reads("Nothing waits for you")
}

func TestSignInsStayOutOfTheFeed(t *testing.T) {
	t.Parallel()
	b := pagetest.Open(t, "AEVION_RATE_STRICT", "0")
	ann, _, _, _ := consoletest.AnnPaysBob(b)
	for range 25 {
		b.Send(http.MethodPost, pagetest.Person{}, "/api/auth/login", object{"email": ann.Email, "password": pagetest.Password})
	}
	page := b.Enters(b.Hires("dana", identity.MoneyAdmin)).Get("/console").Reads("ann to bob").Lacks("Sign-in")
	page.Follows("Show all").Follows("Sign-in").Reads("identity.start_session")
}

func TestTheOverviewNamesBothAShortfallAndADifference(t *testing.T) {
	t.Parallel()
	b := pagetest.OpenProduction(t, "QASH_ADMIN_TOKEN", "root:"+qashToken, "QASH_BANK_ACCOUNT", "Qash SAS;0012345678;COLOCOBM")
	consoletest.BankSays(b, identity.Qash, closingAt(daysAgo(1), 25))
	consoletest.BankStates(b, identity.Qash, "RECALL,-90000,USD,taken back")
	alma := b.Enters(b.Hires("alma", identity.Accountant))
	settled(alma, "/console", "A bank holds less than is owed to customers, and a bank's balance differs from the books").
		Reads("Now short by", "and differs by 25.00 USD", "Both amounts are as of the statement date", "unmatched statement lines and money in transit")
}
