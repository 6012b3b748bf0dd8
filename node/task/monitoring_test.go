package task

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"

	"coffer/fsm"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/fsm/screening"
	"coffer/fsm/wallet"
	"coffer/http/service/screening/monitor"
	"coffer/node/tools/testenv"
	"coffer/store"
)

// recorder is a leader that keeps the alerts that were recorded, and may lose a proposal or its answer.
type recorder struct {
	leadOver
	raised  []screening.Raised
	records int
	loses   string
}

var errLost = errors.New("lost")

func (r *recorder) Propose(ctx context.Context, request fsm.Request) (fsm.Outcome, error) {
	if r.loses == "proposal" {
		return fsm.Outcome{}, errLost
	}
	outcome, err := r.leadOver.Propose(ctx, request)
	var alerts screening.Alerts
	r.b.Equal(store.Decode(request.Payload, &alerts), nil)
	if outcome.Rejection == nil {
		r.raised = append(r.raised, alerts.Raised...)
		r.records++
	}
	if r.loses == "answer" {
		return fsm.Outcome{}, errLost
	}
	return outcome, err
}

func (r *recorder) pass(work Task) (err error) {
	r.b.AsNode(func() { err = work.Pass(r.b.Context(), r) })
	return err
}

func (r *recorder) next(work Task) (due store.Time, ok bool) {
	r.b.Read(func(v *store.View) { due, ok = work.Next(v, r.b.Clock) })
	return due, ok
}

func (r *recorder) catchUp(work Task) {
	for _, ok := r.next(work); ok; _, ok = r.next(work) {
		r.b.Equal(r.pass(work), nil)
	}
}

func setRules(b *bank.Bank, rules ...screening.Rule) {
	bank.By(b, bank.Root, screening.SetRules, screening.Rules{Rules: rules})
}

var largePayment = screening.Rule{Name: monitor.Large, Currency: "KZT", Amount: 1000}

func openMonitored(t *testing.T) (*bank.Bank, *recorder) {
	b := bank.New(t, fsmtest.Options{})
	b.CreateLedger("shop")
	b.OpenAccounts(ledger.Asset, "KZT", book.Unlimited, "bank")
	b.OpenAccounts(ledger.Liability, "KZT", book.Unlimited, "ann", "bob")
	return b, &recorder{leadOver: leadOver{b: b}}
}

func TestMonitoringRestsWithoutRulesAndAfterItsOwnRecord(t *testing.T) {
	b, lead := openMonitored(t)
	work := Monitoring()
	b.Book(bank.Move("bank", "ann", 1000))
	lead.catchUp(work)
	setRules(b, largePayment)
	lead.catchUp(work)
	b.Equal(lead.records, 0)
	for range 50 {
		b.Book(bank.Move("bank", "ann", 1))
	}
	lead.catchUp(work)
	b.Equal([]int{lead.records, len(lead.raised)}, []int{1, 0})
	b.Book(bank.Move("bank", "ann", 1))
	due, _ := lead.next(work)
	b.Equal(due > b.Clock && due <= b.Clock.Add(store.Second), true)

	old := &recorder{leadOver: leadOver{b: bank.New(t, fsmtest.Options{Version: 2})}}
	old.b.CreateLedger("shop")
	old.b.OpenAccounts(ledger.Asset, "KZT", 0, "bank")
	_, ok := old.next(Monitoring())
	b.Equal(ok, false)
}

func TestEachEntryIsJudgedByTheRulesOfItsTime(t *testing.T) {
	b, lead := openMonitored(t)
	larger := screening.Rule{Name: monitor.Large, Currency: "KZT", Amount: 2000}
	for _, rules := range [][]screening.Rule{{largePayment}, nil, {larger}, nil} {
		setRules(b, rules...)
		b.Book(bank.Move("bank", "ann", 1000))
		b.Book(bank.Move("bank", "ann", 2000))
	}
	lead.catchUp(Monitoring())
	var versions []uint64
	for _, raised := range lead.raised {
		versions = append(versions, raised.Version)
	}
	b.Equal(versions, []uint64{1, 1, 3})
}

func TestAFloodOfAlertsIsRecordedInPartsAndMakesOneCase(t *testing.T) {
	b, lead := openMonitored(t)
	setRules(b, largePayment)
	draft := book.Draft{Postings: []book.Posting{bank.Move("bank", "ann", 1000)}}
	fsmtest.Must(b.Machine, book.PostBatch, book.Batch{Drafts: slices.Repeat([]book.Draft{draft}, 300)})
	work := Monitoring()
	b.Equal(lead.pass(work), nil)
	due, _ := lead.next(work)
	b.Equal([]any{len(lead.raised), due}, []any{monitor.Enough, b.Clock})
	lead.catchUp(work)
	b.Read(func(v *store.View) {
		open, _ := store.Collect(screening.Cases(v, screening.Open, nil), 10)
		b.Equal([]any{len(open), open[0].Subject.Kind, open[0].Alerts, open[0].Omitted}, []any{1, screening.Alert, lead.raised[:100], int64(200)})
	})
	b.Book(bank.Move("ann", "bank", 1))
}

func isBehind(b *bank.Bank) (raised bool) {
	b.Seal()
	b.Read(func(v *store.View) {
		raised = slices.ContainsFunc(screening.Alarms(v), func(a fsm.Alarm) bool { return a.Kind == screening.Behind && a.Node == "monitoring" })
	})
	return raised
}

func TestAnAlarmRisesWhileMonitoringIsAnHourBehind(t *testing.T) {
	b, lead := openMonitored(t)
	b.Advance(2 * store.Hour)
	b.Equal(isBehind(b), false)
	setRules(b, largePayment)
	b.Book(bank.Move("bank", "ann", 1000))
	b.Advance(59 * store.Minute)
	b.Equal(isBehind(b), false)
	b.Advance(store.Minute)
	b.Equal(isBehind(b), true)
	mount := b.ArchiveAway()
	b.Equal(isBehind(b), true)
	mount()
	lead.catchUp(Monitoring())
	b.Equal([]any{isBehind(b), len(lead.raised)}, []any{false, 1})
}

// traffic is random payments of users with several wallets, and of a ledger with parties and a joint account.
type traffic struct {
	*bank.Bank
	random   *rand.Rand
	key      fsm.Actor
	owners   []fsm.Actor
	wallets  []store.ID
	accounts []string
}

func newTraffic(b *bank.Bank, random *rand.Rand) *traffic {
	tr := &traffic{Bank: b, random: random, key: b.Actor, accounts: []string{"bank", "ann", "bob", "savings", "joint", "cy", "dee"}}
	b.OpenAccounts(ledger.Liability, "KZT", book.Unlimited, tr.accounts[3:]...)
	b.Set("AUTH_JWT_EXPIRES_IN", "365d")
	for i := range 4 {
		user := b.Register(fmt.Sprint("user", i, "@example.org"))
		tr.owners = append(tr.owners, user, user)
		tr.wallets = append(tr.wallets, b.Open("KZT", "first", 0), b.Open("KZT", "second", 0))
	}
	b.As(tr.key)
	b.ImportList()
	for _, accounts := range [][]string{{"ann", "savings", "joint"}, {"bob", "joint"}} {
		fsmtest.Must(b.Machine, book.PutParty, book.Naming{Name: accounts[0], Who: book.Who{Sealed: "sealed", Facts: accounts[0]}, Accounts: accounts})
	}
	b.PassChecks()
	return tr
}

func (tr *traffic) pay() {
	tr.Advance(tr.random.Int64N(store.Hour))
	if tr.random.IntN(60) == 0 {
		tr.Advance(2 * store.Day)
	}
	amount := ledger.Amount(850 + tr.random.IntN(200))
	w, a := tr.random.Perm(len(tr.wallets)), tr.random.Perm(len(tr.accounts))
	owner := tr.owners[w[0]]
	switch kind := tr.random.IntN(10); {
	case kind < 5:
		draft := book.Draft{Day: ledger.DayOf(tr.Clock) - ledger.Day(tr.random.IntN(3)), Postings: []book.Posting{bank.Move(tr.accounts[a[0]], tr.accounts[a[1]], amount)}}
		if kind == 0 {
			draft.Postings = append(draft.Postings, bank.Move(tr.accounts[a[1]], tr.accounts[a[2]], 900))
		}
		fsmtest.Must(tr.Machine, book.Post, draft)
	case kind == 5:
		bank.By(tr.Bank, owner, ledger.AppendExternal, ledger.External{Kind: "note", Currency: "KZT"})
	case tr.Balance(tr.wallets[w[0]]) < 2*amount:
		bank.By(tr.Bank, owner, wallet.DepositFunds, wallet.Payment{Wallet: tr.wallets[w[0]], Amount: 3 * amount, Booking: bank.Deposits})
	default:
		bank.By(tr.Bank, owner, wallet.TransferFunds, wallet.Transfer{From: tr.wallets[w[0]], To: tr.wallets[w[1]], Amount: amount, Booking: bank.Transfers})
	}
}

func TestTheLeaderRaisesTheAlertsOfTheBacktest(t *testing.T) {
	skipIfShort(t)
	seed := testenv.Seed(t)
	b, lead := openMonitored(t)
	tr := newTraffic(b, rand.New(rand.NewPCG(seed, 0)))
	rules := []screening.Rule{
		largePayment, {Name: monitor.Structuring, Currency: "KZT", Amount: 1000, Count: 3, Hours: 72}, {Name: monitor.PassThrough, Currency: "KZT", Amount: 1500, Hours: 48},
		{Name: monitor.Fan, Count: 2, Hours: 24}, {Name: monitor.Dormant, Currency: "KZT", Amount: 850, Days: 1},
	}
	for range 50 {
		tr.pay()
	}
	b.Advance(store.Day)
	first := ledger.DayOf(b.Clock)
	setRules(b, rules...)
	leaders := [2]Task{Monitoring(), Monitoring()}
	for range 80 {
		for range 1 + tr.random.IntN(15) {
			tr.pay()
		}
		leader := &leaders[tr.random.IntN(5)/4]
		if tr.random.IntN(5) == 0 {
			*leader = Monitoring()
		}
		lead.loses = []string{"proposal", "answer", "", "", "", ""}[tr.random.IntN(6)]
		b.Equal(lead.pass(*leader) != nil, lead.loses != "")
	}
	lead.loses = ""
	lead.catchUp(leaders[0])

	results, err := monitor.Backtest(t.Context(), lead, rules, first, 0)
	b.Equal(err, nil)
	for _, result := range results {
		var live []screening.Raised
		customers := map[store.ID]bool{}
		for _, raised := range lead.raised {
			if raised.Rule == result.Rule {
				raised.Version = 0
				live = append(live, raised)
				customers[raised.Customer.ID] = true
			}
		}
		b.Equal([]any{len(live) > 0, int64(len(live)), int64(len(customers))}, []any{true, result.Alerts, result.Customers})
		b.Equal(live[:len(result.Examples)], result.Examples)
	}
	b.Equal(lead.raised, judgedOneByOne(b))
}

// judgedOneByOne gives each entry a judge of its own, which knows nothing but the chain.
func judgedOneByOne(b *bank.Bank) (all []screening.Raised) {
	b.Read(func(v *store.View) {
		rules, _ := screening.RulesOf(v, 1)
		for height := rules.From; height < ledger.Size(v); height++ {
			all = append(all, monitor.NewJudge(rules, height).Step(v, height+1, nil)...)
		}
	})
	return all
}
