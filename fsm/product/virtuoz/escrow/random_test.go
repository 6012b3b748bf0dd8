package escrow_test

import (
	"flag"
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"

	"coffer/fsm"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/product/virtuoz/escrow"
	"coffer/fsm/product/virtuoz/rbac"
	"coffer/node/tools/testenv"
	"coffer/store"
)

var givenSeed = flag.Uint64("seed", 0, "of the random history; 0 draws one")

// game plays the same acts on the machine and on the model.
type game struct {
	*market
	*rand.Rand
	model
	actors map[string]fsm.Actor
	counts map[string]int
}

func TestARandomHistoryAgreesWithAPlainModel(t *testing.T) {
	const contracts, actsEach = 150, 16
	seed := testenv.SeedOr(t, *givenSeed)
	m := open(bank.New(t, fsmtest.Options{}))
	g := &game{
		market: m, Rand: rand.New(rand.NewPCG(seed, 0)), counts: map[string]int{},
		model:  model{money: map[string]ledger.Amount{"ann": opening, "bob": opening, "cid": opening}},
		actors: map[string]fsm.Actor{"ann": m.ann, "bob": m.bob, "cid": m.Customer("cid"), "judge": m.judge, "second": m.Staff("second", rbac.Admin)},
	}
	neverSucceeded := func(verb string) bool { return g.counts[verb] == 0 }
	drawn := 0
	for ; drawn < contracts || slices.ContainsFunc(verbs, neverSucceeded) && drawn < 10*contracts; drawn++ {
		g.draw()
		for range actsEach {
			g.act()
		}
		if g.compareMoney(); t.Failed() {
			return
		}
	}
	for _, who := range append([]string{""}, customers...) {
		m.Read(func(v *store.View) { g.compareLists(v, who) })
	}
	t.Logf("%d contracts, %d acts: %v", drawn, drawn*actsEach, g.counts)
	for _, verb := range verbs {
		if neverSucceeded(verb) {
			t.Errorf("no %s has succeeded", verb)
		}
	}
}

func pick[T any](g *game, of ...T) T { return of[g.IntN(len(of))] }

func (g *game) draw() {
	t := &trade{buyer: pick(g, customers...), seller: pick(g, customers...), status: "created"}
	t.amount, t.bps = ledger.Amount(3+g.IntN(pick(g, 300, 3_000_00))), ledger.Amount(g.IntN(501))
	g.Set("VIRTUOZ_ESCROW_FEE_BPS", fmt.Sprint(t.bps))
	creator, d := t.buyer, draft(t.amount, t.seller)
	if t.seller == t.buyer {
		t.seller, d.Counterparty = "", ""
	} else if d.Selling = pick(g, true, false); d.Selling {
		creator, d.Counterparty = t.seller, t.buyer
	}
	t.id = bank.By(g.Bank, g.actors[creator], escrow.Create, d).Contract.ID
	g.trades = slices.Insert(g.trades, 0, t)
}

var verbs = []string{"fund", "fund", "fund", "release", "cancel", "dispute", "dispute", "reject", "resolve", "resolve", "resolve"}

// act lets anybody try anything, mostly on a contract that is new or holds money.
func (g *game) act() {
	t := pick(g, g.trades[:min(3, len(g.trades))]...)
	if held := slices.DeleteFunc(slices.Clone(g.trades), func(t *trade) bool { return !t.status.Holds() }); g.IntN(12) < min(6, len(held)) {
		t = pick(g, held...)
	}
	who, verb := pick(g, t.buyer, pick(g, customers...), pick(g, judges...)), pick(g, verbs...)
	g.As(g.actors[who])
	modelled, err := g.submit(verb, t)
	got, want := ok, escrow.ErrNotFound.Code
	if refusal, refused := fsm.AsRejection(err); refused {
		got = refusal.Code
	}
	if t.party(who) || slices.Contains(judges, who) {
		want = modelled(t, who)
	}
	if status := g.status(t.id); got != want || status != t.status {
		g.Fatalf("%s of %s gives %s and leaves it %s; the model says %s, %+v", verb, who, got, status, want, t)
	}
	if got == ok {
		got = verb
	}
	g.counts[got]++
}

// submit asks the machine, and returns the same act of the model.
func (g *game) submit(verb string, t *trade) (func(*trade, string) string, error) {
	switch s := (escrow.Subject{ID: t.id}); verb {
	case "fund":
		return g.fund, bank.Submit(g.Bank, escrow.Fund, s)
	case "release":
		return g.release, bank.Submit(g.Bank, escrow.Release, s)
	case "cancel":
		return g.cancel, bank.Submit(g.Bank, escrow.Cancel, s)
	case "dispute":
		return g.dispute, bank.Submit(g.Bank, escrow.OpenDispute, escrow.Complaint{ID: t.id})
	case "reject":
		return g.reject, bank.Submit(g.Bank, escrow.RejectDispute, escrow.Dismissal{ID: t.id})
	}
	d := pick(g, escrow.Decision{Outcome: escrow.ToBuyer}, escrow.Decision{Outcome: escrow.ToSeller, Seller: t.amount},
		escrow.Decision{Outcome: escrow.Split, Seller: pick(g, 1, t.amount*2/3)})
	d.ID, d.Buyer = t.id, t.amount-d.Seller
	return func(t *trade, who string) string { return g.resolve(t, who, d.Seller) }, bank.Submit(g.Bank, escrow.Resolve, d)
}

func (g *game) compareMoney() {
	locked := map[string]ledger.Amount{}
	for _, t := range g.trades {
		if t.status == "funded" || t.status == "disputed" {
			locked[t.buyer] += t.amount
		}
	}
	for _, who := range customers {
		has := g.dollars(g.actors[who])
		g.Equal([]any{who, has.Available, has.InEscrow}, []any{who, g.money[who], locked[who]})
	}
	g.Read(func(v *store.View) {
		g.Equal(ledger.SystemBalance(v, identity.VirtuOZ, ledger.Fees, "USD"), g.money["house"])
	})
}

// compareLists pages through every list of a customer, or of all.
func (g *game) compareLists(v *store.View, who string) {
	compare := func(trades []*trade, status escrow.Status, list func(store.Cursor) escrow.Rows) {
		var got, want []store.ID
		for _, t := range trades {
			if (who == "" || t.party(who)) && (status == "" || status == t.status) {
				want = append(want, t.id)
			}
		}
		for next := (store.Cursor{}); next != nil; {
			var page []escrow.Contract
			page, next = store.Collect(list(next), 1+g.IntN(7))
			for _, c := range page {
				got = append(got, c.ID)
			}
		}
		g.Equal(got, want)
	}
	party := store.ID(g.actors[who].ID)
	compare(g.queue, "", func(at store.Cursor) escrow.Rows { return escrow.Queue(v, party, at) })
	for _, status := range append([]escrow.Status{""}, escrow.Statuses...) {
		compare(g.trades, status, func(at store.Cursor) escrow.Rows {
			return escrow.List(v, escrow.Filter{Party: party, Status: status}, at)
		})
	}
}
