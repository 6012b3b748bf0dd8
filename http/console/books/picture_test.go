package books_test

import (
	"fmt"
	"math/rand/v2"
	"sync/atomic"
	"testing"
	"time"

	"coffer/fsm/identity"
	"coffer/http/console/consoletest"
	"coffer/http/service/page/pagetest"
)

// sampleBank has wallets with a bank account in KZT, and a marketplace on the ledger API in EUR and USD.
// Its clock begins 29 days ago, and the same seed gives the same amounts.
type sampleBank struct {
	*pagetest.Bank
	ago     *atomic.Int64 // days
	random  *rand.Rand
	market  consoletest.CreatedLedger
	people  []pagetest.Person
	wallets []string
	atBank  int // whole tenge
}

func openSampleBank(t *testing.T) *sampleBank {
	s := &sampleBank{ago: new(atomic.Int64), random: rand.New(rand.NewPCG(3, 0))}
	s.ago.Store(29)
	clock := func() time.Time { return daysAgo(int(s.ago.Load())) }
	s.Bank = pagetest.OpenAt(t, clock, "COFFER_SANDBOX", "0", "QPAYNET_BANK_ACCOUNT", "Example LLP;KZ86125KZT5004100100;KCJBKZKX",
		"AUTH_JWT_EXPIRES_IN", "60d", "AEVION_RATE_STRICT", "0", "AEVION_RATE_WRITE", "0", "AEVION_RATE_MONEY", "0")
	for _, name := range []string{"ann", "bob", "dana", "emil", "farah", "timur"} {
		who := s.Joins(name)
		s.people = append(s.people, who)
		s.wallets = append(s.wallets, s.Wallet(who, 0))
	}
	s.market = consoletest.CreateLedger(s.Bank, "market")
	for _, currency := range []string{"EUR", "USD"} {
		s.market.Opens("asset", currency, "bank:"+currency)
		s.market.Opens("liability", currency, "sellers:"+currency)
		s.market.Opens("revenue", currency, "fees:"+currency)
	}
	return s
}

// trades is one day: sales, a deposit with the bank's statement, and transfers. Business grows, and rests at weekends.
func (s *sampleBank) trades(ago int) {
	s.ago.Store(int64(ago))
	size := 70 - ago + s.random.IntN(20)
	weekday := daysAgo(ago).Weekday()
	if weekday == time.Saturday || weekday == time.Sunday {
		size = size * 3 / 5
	}
	if ago%2 == 0 {
		s.sells("EUR", size*41_37)
	} else {
		s.sells("USD", size*17_93)
	}
	payer := ago % len(s.people)
	who := s.people[payer]
	s.deposits(who, s.wallets[payer], size*1000, ago)
	for i, memo := range []string{"Rent", "Dinner"} {
		pagetest.Call[struct{}](s.Bank, who, "/api/qpaynet/transfer", object{
			"fromWalletId": s.wallets[payer], "toWalletId": s.wallets[(payer+i+1)%len(s.wallets)], "memo": memo,
			"amountKzt": size * (150 + s.random.IntN(250)) * 100,
		})
	}
}

func (s *sampleBank) sells(currency string, amount int) {
	s.market.Posts("/transactions", object{"description": "Orders of the day", "postings": []any{
		consoletest.Posting("bank:"+currency, "sellers:"+currency, amount), consoletest.Posting("sellers:"+currency, "fees:"+currency, amount/50),
	}})
}

func (s *sampleBank) deposits(who pagetest.Person, wallet string, tenge, ago int) {
	checkout := pagetest.Call[struct{ Bank struct{ Reference string } }](s.Bank, who, "/api/qpaynet/deposit/checkout", object{"walletId": wallet, "amountKzt": tenge * 100})
	consoletest.BankSays(s.Bank, identity.AEVION, fmt.Sprintf(
		":20:S%[1]d\n:25:KZ86125KZT5004100100\n:28C:%[1]d\n:60F:C%[2]sKZT%[3]d,00\n:61:%[2]sC%[4]d,00NTRFNONREF//B%[1]d\n:86:%[5]s\n:62F:C%[2]sKZT%[6]d,00\n-\n",
		30-ago, daysAgo(ago).Format("060102"), s.atBank, tenge, checkout.Bank.Reference, s.atBank+tenge))
	s.atBank += tenge
}

// The picture of this test is the README's: see "make picture".
func TestTheOverviewShowsAMonthOfBusiness(t *testing.T) {
	s := openSampleBank(t)
	for ago := 29; ago > 0; ago-- {
		s.trades(ago)
	}
	s.ago.Store(0)
	r := pagetest.NewReader(t)
	r.Open(s.Node.ConsoleLink())
	r.Reads("Held for customers")
	s.trades(0)
	r.Open(s.URL + "/console")
	r.Reads("Your node is running", "These sums cover all ledgers", "Covered", dateAgo(0), "Dinner", "Live")
	bars := pagetest.Ask[int](r, `document.querySelector(".chart").querySelectorAll("rect").length`)
	if bars != 30 {
		t.Errorf("the chart has %d bars, want one for each of 30 days", bars)
	}
	r.Looks("overview-month")
	r.Poses("console", 1152)
}
