package exchange_test

import (
	"fmt"
	"math/big"
	"math/rand/v2"
	"testing"
	"time"

	"coffer/fsm"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/ledger"
	"coffer/fsm/money"
	"coffer/fsm/product/qash/exchange"
	"coffer/node/tools/testenv"
	"coffer/store"
)

func offer(b *bank.Bank, from, to string, sold ledger.Amount) (q exchange.Quote, err error) {
	b.Read(func(v *store.View) { q, err = exchange.Offer(v, from, to, sold, b.Clock) })
	return q, err
}

func order(p *bank.Partner, from, to string, sold ledger.Amount) exchange.Order {
	p.Helper()
	q, err := offer(p.Bank, from, to, sold)
	if err != nil {
		p.Fatal(err)
	}
	return exchange.Order{QuoteID: fmt.Sprint(int64(p.Clock)), Quote: q, Booking: bank.Partnered}
}

func TestRefusals(t *testing.T) {
	on := func(code string, change func(*bank.Partner, *exchange.Order)) bank.Refusal {
		return bank.OfPartner(exchange.ExecuteQuote, code, func(p *bank.Partner) exchange.Order {
			p.Deposit(p.Dollars, 1000)
			o := order(p, "USD", "COP", 101)
			change(p, &o)
			return o
		})
	}
	bank.CheckRefusals(t, "exchange.", []bank.Refusal{
		on("quote_executed", func(p *bank.Partner, o *exchange.Order) { fsmtest.Must(p.Machine, exchange.ExecuteQuote, *o) }),
		on("quote_expired", func(p *bank.Partner, _ *exchange.Order) { p.Advance(exchange.Lifetime) }),
		on("position_limit_reached", func(p *bank.Partner, _ *exchange.Order) { p.Set("QASH_FX_LIMIT", "1") }),
		on("amount_overflow", func(p *bank.Partner, _ *exchange.Order) { p.WearOut() }),
		on("wallet_not_found", func(_ *bank.Partner, o *exchange.Order) { o.Quote.To = "USDC" }),
		on("currency_mismatch", func(p *bank.Partner, o *exchange.Order) { o.To = p.Dollars }),
		on("insufficient_balance", func(_ *bank.Partner, o *exchange.Order) { o.Quote.Sold = 1001 }),
		bank.OfPartner(exchange.RecordRates, "not_permitted", func(*bank.Partner) exchange.Published { return exchange.Published{} }),
		bank.OfPartner(exchange.RecordRates, "invalid_rate", func(p *bank.Partner) exchange.Published {
			p.As(fsm.Actor{Kind: fsm.Node, ID: "node-1"})
			return exchange.Published{Rates: []exchange.Rate{{Value: 4200_0000, Last: 30_000}}}
		}),
	})
}

// Even without a spread nobody gains on the way there and back, and everybody can
// recompute an amount from its price.
func TestRemaindersAreTheOperators(t *testing.T) {
	seed := testenv.Seed(t)
	random, b := rand.New(rand.NewPCG(seed, 0)), bank.New(t, fsmtest.Options{Unchecked: true})
	b.Set("QASH_FX_SPREAD_BPS", "0")
	whole := func(units int64, decimals int) *big.Rat {
		r, _ := new(big.Rat).SetString(money.FormatDecimal(units, decimals))
		return r
	}
	for range 300 {
		b.Set("QASH_TRM", money.FormatDecimal(1000_0000+random.Int64N(9000_0000), exchange.RateDecimals))
		assets, pick := []string{"USD", "COP", "USDC"}, random.Perm(3)
		from, to, sold := assets[pick[0]], assets[pick[1]], ledger.Amount(100_000+random.Int64N(1e11))
		there, err := offer(b, from, to, sold)
		back, backErr := offer(b, to, from, there.Bought)
		if err != nil || backErr != nil || back.Bought > sold {
			t.Fatalf("%+v %v, and back %+v %v", there, err, back, backErr)
		}
		exact := new(big.Rat).Mul(whole(int64(sold), money.Decimals(from)), whole(there.Price, exchange.PriceDecimals))
		if exact.Cmp(whole(int64(there.Bought), money.Decimals(to))) < 0 || exact.Cmp(whole(int64(there.Bought)+1, money.Decimals(to))) >= 0 {
			t.Fatalf("%+v is not %s, cut", there, exact.FloatString(12))
		}
	}
}

func TestTheLimitIsNetForOneTenantAndDay(t *testing.T) {
	p := bank.New(t, fsmtest.Options{}).NewPartner()
	p.Set("QASH_FX_LIMIT", "100")
	p.Deposit(p.Dollars, 1000_00)
	p.Account("USDC")
	trade := func(from, to string, sold ledger.Amount) {
		fsmtest.Must(p.Machine, exchange.ExecuteQuote, order(p, from, to, sold))
	}
	trade("USD", "COP", 100_00)
	trade("USD", "USDC", 500_00)
	fsmtest.Rejects(p.Machine, exchange.ExecuteQuote, order(p, "USDC", "COP", 10), exchange.ErrLimit)
	trade("COP", "USD", 42_500_00)
	trade("USDC", "COP", 10_000_000)
	fsmtest.Rejects(p.Machine, exchange.ExecuteQuote, order(p, "USD", "COP", 2), exchange.ErrLimit)
	p.Advance(store.Day)
	trade("USD", "COP", 100_00)

	rival := p.NewPartner()
	rival.Deposit(rival.Pesos, 1_000_000_00)
	fsmtest.Rejects(p.Machine, exchange.ExecuteQuote, order(p, "COP", "USD", 430_000_00), exchange.ErrLimit)
	trade("COP", "USD", 420_000_00)
}

func TestAMissingOrOldRateIsNone(t *testing.T) {
	b := bank.New(t, fsmtest.Options{})
	quoted := func() bool { _, err := offer(b, "USD", "COP", 100); return !exchange.ErrNoRate.Is(err) }
	_, err := offer(b, "AED", "USD", 100)
	b.Equal(exchange.ErrNoRate.Is(err), true)
	b.Set("COFFER_SANDBOX", "0")
	b.Equal(quoted(), false)

	midnight := store.TimeOf(time.Date(2027, 3, 3, 0, 0, 0, 0, time.FixedZone("Bogotá", -5*3600)))
	b.Clock = midnight.Add(-store.Second)
	today := exchange.DayOf(b.Clock)
	b.AsNode(func() {
		fsmtest.Must(b.Machine, exchange.RecordRates, exchange.Published{Feed: "https://a.example", Rates: []exchange.Rate{{Value: 4100_0000, First: today, Last: today}}})
	})
	b.Set("QASH_TRM", "https://b.example")
	b.Equal(quoted(), false)
	b.Set("QASH_TRM", "https://a.example")
	b.Equal(quoted(), true)
	b.Clock = midnight
	b.Equal(quoted(), false)
}
