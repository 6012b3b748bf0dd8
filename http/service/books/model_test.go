package books_test

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"iter"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"coffer/fsm"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/http/api/personal"
	"coffer/http/service/books"
	"coffer/node/tools/testenv"
	"coffer/store"
)

// office is a machine whose reports a test reads.
type office struct {
	*bank.Bank
	beforePart func() // runs before each part of a report, if it is set
}

func newOffice(t *testing.T) *office {
	o := &office{Bank: bank.New(t, fsmtest.Options{Unchecked: true})}
	t.Cleanup(o.CheckInvariants)
	return o
}

// Read implements fsm.Reader.
func (o *office) Read(_ context.Context, _ fsm.Level, read func(*store.View) error) (err error) {
	if o.beforePart != nil {
		o.beforePart()
	}
	o.Bank.Read(func(v *store.View) { err = read(v) })
	return err
}

// open returns the books as they stand. Descriptions are not encrypted here, so they need no key.
func (o *office) open(name string) (live *books.Live) {
	o.Bank.Read(func(v *store.View) {
		var err error
		live, err = books.Open(o.Context(), v, o, new(personal.Keys), name)
		o.Equal(err, nil)
	})
	return live
}

func (o *office) file(source books.Source, r books.Request) string {
	o.Helper()
	var text strings.Builder
	if err := r.Write(&text, source); err != nil {
		o.Fatal(err)
	}
	return text.String()
}

func (o *office) described(text string) book.Texts {
	object, err := json.Marshal(map[string]string{"description": text})
	o.Equal(err, nil)
	return book.Texts{Sealed: string(object)}
}

func gathered[T any](t testing.TB, items iter.Seq2[T, error]) (all []T) {
	t.Helper()
	for item, err := range items {
		if err != nil {
			t.Fatal(err)
		}
		all = append(all, item)
	}
	return all
}

// paperBooks are the model: a list of transactions, from which every report is added up anew.
type paperBooks struct {
	*office
	random   *rand.Rand
	keys     map[string]fsm.Actor
	accounts map[string][]books.Account
	booked   []paperEntry
}

type paperEntry struct {
	ledger string
	books.Transaction
}

// The names of ledgers and accounts sort otherwise with a colon behind them. Both own currencies have one code.
var (
	paperLedgers = []string{"c1", "c10", "c1-x"}
	paperNames   = []string{"a", "a-b", "a:x", "a:x:1", "a:x-1", "a:y", "a.b:x", "B", "c1:x", "c10:x", "c1:x:y:z", "c1"}
)

func newPaperBooks(t *testing.T, transactions int) *paperBooks {
	seed := testenv.Seed(t)
	p := &paperBooks{office: newOffice(t), random: rand.New(rand.NewPCG(seed, 0)), keys: map[string]fsm.Actor{}, accounts: map[string][]books.Account{}}
	for i, name := range paperLedgers {
		p.CreateLedger(name)
		p.keys[name] = p.Actor
		currencies := []books.Account{{Currency: "EUR", Decimals: 2}, {Currency: "KWD", Decimals: 3}, {Currency: "PTS9", Decimals: []int{0, 9, 3}[i]}}
		fsmtest.Must(p.Machine, book.DefineCurrency, book.Currency{Code: "PTS9", Decimals: int64(currencies[2].Decimals)})
		for n, at := range p.random.Perm(len(paperNames)) {
			a := currencies[n%3]
			a.Name, a.Kind = paperNames[at], ledger.Kind(1+p.random.IntN(5))
			p.OpenAccounts(a.Kind, a.Currency, book.Unlimited, a.Name)
			p.accounts[name] = append(p.accounts[name], a)
		}
	}
	for range transactions {
		p.post("", "")
	}
	return p
}

func (p *paperBooks) someDay() ledger.Day {
	return ledger.DayOf(p.Clock) - ledger.Day(p.random.IntN(1+p.random.IntN(100)))
}

// post books up to three postings, which may have different currencies and may cancel each other.
func (p *paperBooks) post(reference, description string) {
	name := paperLedgers[p.random.IntN(len(paperLedgers))]
	accounts, d := p.accounts[name], book.Draft{Day: p.someDay(), Texts: p.described(description)}
	if reference != "" {
		d.Reference = book.Reference{Text: reference, Facts: []byte{1}}
	}
	var legs []books.Leg
	add := func(a books.Account, debit ledger.Amount) {
		if at := slices.IndexFunc(legs, func(l books.Leg) bool { return l.Account == a }); at >= 0 {
			legs[at].Debit += debit
		} else {
			legs = append(legs, books.Leg{Account: a, Debit: debit})
		}
	}
	for range 1 + p.random.IntN(3) {
		at, amount := p.random.IntN(len(accounts)), []ledger.Amount{1, 1000, 1000, ledger.Amount(1 + p.random.Int64N(1e13))}[p.random.IntN(4)]
		debit, credit := accounts[at], accounts[(at+3+3*p.random.IntN(3))%len(accounts)]
		d.Postings = append(d.Postings, bank.Move(debit.Name, credit.Name, amount))
		add(debit, amount)
		add(credit, -amount)
	}
	p.As(p.keys[name])
	entry := books.Entry{ID: fsmtest.Must(p.Machine, book.Post, d).ID, Day: d.Day, Reference: reference, Description: description}
	if legs = slices.DeleteFunc(legs, func(l books.Leg) bool { return l.Debit == 0 }); len(legs) > 0 {
		p.booked = append(p.booked, paperEntry{name, books.Transaction{Entry: entry, Legs: legs}})
	}
}

func (p *paperBooks) journal(s books.Scope) (all []books.Transaction) {
	for _, e := range p.booked {
		if s.Ledger != "" && s.Ledger != e.ledger || e.Day < s.From || s.To != 0 && e.Day > s.To {
			continue
		}
		e.Legs = slices.Clone(e.Legs)
		for i := 0; i < len(e.Legs) && s.Ledger == ""; i++ {
			e.Legs[i].Name, e.Legs[i].Currency = e.ledger+":"+e.Legs[i].Name, strings.Replace(e.Legs[i].Currency, "PTS", e.ledger+":PTS", 1)
		}
		all = append(all, e.Transaction)
	}
	slices.SortStableFunc(all, func(x, y books.Transaction) int { return cmp.Compare(x.Day, y.Day) })
	return all
}

func (p *paperBooks) trial(s books.Scope, depth int) []books.Row {
	accounts, groups := map[books.Account]books.Row{}, map[books.Account]books.Row{}
	for _, t := range p.journal(books.Scope{Ledger: s.Ledger, To: s.To}) {
		for _, leg := range t.Legs {
			row := accounts[leg.Account]
			if t.Day < s.From {
				row.Opening += leg.Debit
			} else {
				row.Debits, row.Credits = row.Debits+max(leg.Debit, 0), row.Credits+max(-leg.Debit, 0)
			}
			row.Closing += leg.Debit
			accounts[leg.Account] = row
		}
	}
	for a, row := range accounts {
		if parts := strings.Split(a.Name, ":"); depth > 0 {
			a.Name = strings.Join(parts[:min(depth, len(parts))], ":")
		}
		if sum := groups[a]; row != (books.Row{}) {
			groups[a] = books.Row{Account: a, Opening: sum.Opening + row.Opening, Debits: sum.Debits + row.Debits, Credits: sum.Credits + row.Credits, Closing: sum.Closing + row.Closing}
		}
	}
	order := func(r books.Row) string { return r.Name + " " + r.Type() + " " + r.Currency }
	return slices.SortedFunc(maps.Values(groups), func(x, y books.Row) int { return cmp.Compare(order(x), order(y)) })
}

func (p *paperBooks) checkStatement(source books.Source, s books.Scope, a books.Account) {
	p.Helper()
	var opening, balance ledger.Amount
	var lines []books.Line
	for _, t := range p.journal(books.Scope{Ledger: s.Ledger, To: s.To}) {
		for _, leg := range t.Legs {
			if leg.Account != a {
				continue
			}
			if a.Kind != ledger.Asset && a.Kind != ledger.Expense {
				leg.Debit = -leg.Debit
			}
			if balance += leg.Debit; t.Day < s.From {
				opening = balance
			} else {
				lines = append(lines, books.Line{Entry: t.Entry, Amount: leg.Debit, Balance: balance})
			}
		}
	}
	got, err := source.Statement(s, a.Name)
	p.Equal(err, nil)
	p.Equal([]any{got.Account, got.Opening, got.Closing, gathered(p.TB, got.Lines)}, []any{a, opening, balance, lines})
}

func (p *paperBooks) someScope() books.Scope {
	one, other := p.someDay(), p.someDay()
	s := books.Scope{From: min(one, other) * ledger.Day(min(p.random.IntN(4), 1)), To: max(one, other) * ledger.Day(min(p.random.IntN(4), 1))}
	s.Ledger = append([]string{"", ""}, paperLedgers...)[p.random.IntN(len(paperLedgers)+2)]
	return s
}

func (p *paperBooks) check(source books.Source, s books.Scope) {
	p.Helper()
	p.Equal(gathered(p.TB, source.Transactions(s)), p.journal(s))
	for depth := range 6 {
		want := p.trial(s, depth)
		p.Equal(gathered(p.TB, books.TrialBalance(source, s, depth, "")), want)
		if len(want) > 0 { // A page begins with any name.
			first := want[p.random.IntN(len(want))].Name
			p.Equal(gathered(p.TB, books.TrialBalance(source, s, depth, first)), want[slices.IndexFunc(want, func(r books.Row) bool { return r.Name == first }):])
		}
	}
	for _, a := range p.accounts[s.Ledger] {
		p.checkStatement(source, s, a)
	}
}

func TestReportsAreThoseOfTheModel(t *testing.T) {
	p := newPaperBooks(t, 0)
	for round := range 40 {
		s := p.someScope()
		source := p.open(s.Ledger)
		if p.check(source, s); s.Ledger != "" {
			p.checkTotals(s)
		}
		if t.Failed() {
			t.Fatalf("in %+v", s)
		}
		for i := range 8 {
			p.post(fmt.Sprint("order-", round, "-", i), fmt.Sprint("Text ", i))
		}
		p.Advance(p.random.Int64N(store.Day))
	}
}

// checkTotals holds the totals of the API's pages, which come from turnovers, against the model's rows.
func (p *paperBooks) checkTotals(s books.Scope) {
	want := books.Totals{}
	for _, row := range p.trial(s, 0) {
		p.Equal(want.Add(row), nil)
	}
	p.Bank.Read(func(v *store.View) {
		got, err := books.TotalsOf(v, s)
		idle := func(t books.Total) bool { return t.Debits == 0 && t.Credits == 0 }
		p.Equal([]any{slices.DeleteFunc(got, idle), err}, []any{slices.DeleteFunc(want, idle), nil})
	})
}

func TestLaterTransactionsStayOutOfAReportWhateverTheirDate(t *testing.T) {
	p := newPaperBooks(t, 100)
	for range 6 {
		s := p.someScope()
		source, before := p.open(s.Ledger), len(p.booked)
		for range 30 {
			p.post("", "")
		}
		all := p.booked
		p.booked = all[:before]
		p.check(source, s)
		p.booked = all
	}
}
