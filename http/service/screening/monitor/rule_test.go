package monitor

import (
	"strings"
	"testing"

	"coffer/fsm/ledger"
	"coffer/fsm/screening"
	"coffer/store"
)

var (
	large1000     = screening.Rule{Name: Large, Currency: "KZT", Amount: 1000}
	threeBelow    = screening.Rule{Name: Structuring, Currency: "KZT", Amount: 1000, Count: 3, Hours: 72}
	through1000   = screening.Rule{Name: PassThrough, Currency: "KZT", Amount: 1000, Hours: 24}
	threeOthers   = screening.Rule{Name: Fan, Count: 3, Hours: 24}
	silentAMonth  = screening.Rule{Name: Dormant, Currency: "KZT", Amount: 1000, Days: 30}
	largeInEuros  = screening.Rule{Name: Large, Currency: "EUR", Amount: 1000}
	othersInEuros = screening.Rule{Name: Fan, Currency: "EUR", Count: 3, Hours: 24}
)

// move is a payment so many microseconds after the first.
type move struct {
	at       int64
	from, to string
	amount   ledger.Amount
}

func in(at int64, amount ledger.Amount) move  { return move{at, outside, "ann", amount} }
func out(at int64, amount ledger.Amount) move { return move{at, "ann", outside, amount} }
func from(at int64, payer string) move        { return move{at, payer, "ann", 5} }
func to(at int64, payee string) move          { return move{at, "ann", payee, 5} }

const (
	hour = store.Hour
	day  = store.Day
)

var edges = []struct {
	name  string
	rule  screening.Rule
	moves []move
	want  [][]int // the moves of each alert on Ann
}{
	{"large begins at its amount, in both directions and without the fee", large1000,
		[]move{in(0, 999), in(1, 1000), out(2, 999), out(3, 1000), {4, "ann", "bob", 999}, {5, "bob", "ann", 1000}}, [][]int{{1}, {3}, {5}}},
	{"large sees no other currency", largeInEuros, []move{in(0, 5000)}, nil},

	{"structuring takes from 90 % of its amount to just below", threeBelow,
		[]move{in(0, 900), in(1, 899), in(2, 1000), in(3, 999), in(4, 950)}, [][]int{{0, 3, 4}}},
	{"structuring leaves the fee out", threeBelow, []move{out(0, 999), {1, "ann", "bob", 999}, out(2, 999)}, [][]int{{0, 1, 2}}},
	{"structuring keeps the directions apart", threeBelow, []move{in(0, 950), in(1, 950), out(2, 950), out(3, 950)}, nil},
	{"structuring looks back less than its hours", threeBelow, []move{in(0, 950), in(1, 950), in(72*hour, 950)}, nil},
	{"structuring looks back nearly its hours", threeBelow, []move{in(0, 950), in(1, 950), in(72*hour-1, 950)}, [][]int{{0, 1, 2}}},
	{"structuring fires again after as many more", threeBelow,
		[]move{in(0, 950), in(1, 950), in(2, 950), in(3, 950), in(4, 950), in(5, 950)}, [][]int{{0, 1, 2}, {3, 4, 5}}},

	{"pass_through fires at 90 %", through1000, []move{in(0, 1000), out(1, 899), out(2, 1)}, [][]int{{0, 1, 2}}},
	{"pass_through needs its amount to have come", through1000, []move{in(0, 999), out(1, 999)}, nil},
	{"pass_through adds up what has come", through1000, []move{in(0, 500), {1, "bob", "ann", 500}, {2, "ann", "cy", 900}}, [][]int{{0, 1, 2}}},
	{"pass_through counts nothing that left before", through1000, []move{out(0, 900), in(1, 1000), out(2, 1)}, nil},
	{"pass_through fires once for the same money", through1000,
		[]move{in(0, 1000), out(1, 900), out(2, 100), in(3, 1000), out(4, 1000)}, [][]int{{0, 1}, {3, 4}}},
	{"pass_through looks back less than its hours", through1000, []move{in(0, 1000), out(24*hour, 1000)}, nil},
	{"pass_through looks back nearly its hours", through1000, []move{in(0, 1000), out(24*hour-1, 1000)}, [][]int{{0, 1}}},

	{"fan counts each payer once", threeOthers, []move{from(0, "bob"), from(1, "cy"), from(2, "bob"), from(3, "dee"), from(4, "dee"), from(5, "eve")}, [][]int{{0, 1, 3}}},
	{"fan counts payees", threeOthers, []move{to(0, "bob"), to(1, "cy"), to(2, "dee")}, [][]int{{0, 1, 2}}},
	{"fan keeps payers and payees apart", threeOthers, []move{from(0, "bob"), from(1, "cy"), to(2, "dee"), to(3, "eve")}, nil},
	{"fan counts nobody outside", threeOthers, []move{from(0, "bob"), from(1, "cy"), from(2, outside)}, nil},
	{"fan looks back less than its hours", threeOthers, []move{from(0, "bob"), from(1, "cy"), from(24*hour, "dee")}, nil},
	{"fan with a currency sees no other", othersInEuros, []move{from(0, "bob"), from(1, "cy"), from(2, "dee")}, nil},

	{"dormant fires after its days, and once", silentAMonth, []move{in(0, 1), out(30*day, 1000), out(30*day+1, 1000)}, [][]int{{1}}},
	{"dormant does not fire a moment sooner", silentAMonth, []move{in(0, 1), in(30*day-1, 1000)}, nil},
	{"dormant needs its amount, and a small payment ends the silence", silentAMonth, []move{in(0, 1), in(40*day, 999), in(41*day, 1000)}, nil},
	{"dormant spares the first payment of a new customer", silentAMonth, []move{in(29*day, 1000)}, nil},
	{"dormant fires on the first payment of an old customer", silentAMonth, []move{in(30*day, 1000)}, [][]int{{0}}},
}

func TestEachRuleAtItsEdges(t *testing.T) {
	for kind, open := range map[string]func(testing.TB) books{"wallets": openWallets, "ledger": openLedger} {
		for _, c := range edges {
			t.Run(kind+": "+c.name, func(t *testing.T) {
				b := open(t)
				b.Equal(Check(&c.rule), nil)
				start := b.Clock.Add(store.Second)
				var heights []uint64
				for _, m := range c.moves {
					b.Clock = start.Add(m.at)
					b.pay(m.from, m.to, m.amount)
					heights = append(heights, sizeOf(b.Bank))
				}
				var want [][]uint64
				for i, moves := range c.want {
					want = append(want, nil)
					for _, number := range moves {
						want[i] = append(want[i], heights[number])
					}
				}
				b.Equal(alertsOn(b.Bank, b.ann, c.rule), want)
			})
		}
	}
}

func TestCheckSaysWhatIsWrongWithARule(t *testing.T) {
	for want, rule := range map[string]screening.Rule{
		"rule must be":                         {Name: "huge", Currency: "EUR", Amount: 1},
		"large needs amount":                   {Name: Large, Currency: "EUR"},
		"large needs the currency":             {Name: Large, Amount: 1},
		"large takes no hours":                 {Name: Large, Currency: "EUR", Amount: 1, Hours: 1},
		"fan needs count, from 2 to 1000":      {Name: Fan, Count: 1, Hours: 1},
		"fan needs hours, from 1 to 744":       {Name: Fan, Count: 2, Hours: 745},
		"dormant needs days, from 1 to 3660":   {Name: Dormant, Currency: "EUR", Amount: 1, Days: -1},
		"pass_through needs amount, from 1 to": {Name: PassThrough, Currency: "EUR", Amount: ledger.MaxAmount + 1, Hours: 1},
	} {
		if err := Check(&rule); err == nil || !strings.HasPrefix(strings.TrimPrefix(err.Error(), "the rule "), want) {
			t.Errorf("got %v, want %s", err, want)
		}
	}
}
