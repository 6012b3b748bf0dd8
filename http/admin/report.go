package admin

import (
	"cmp"
	"math"
	"slices"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/outbox"
	"coffer/fsm/payment"
	"coffer/fsm/wallet"
	"coffer/http/api"
	"coffer/http/service/books"
	"coffer/store"
)

func (a *area) reportRoutes() []api.Route {
	auth := api.Require(operator)
	return []api.Route{
		api.Get("/report", a.report, api.Spec{
			Summary: "How a tenant stands, with its partners", Auth: auth, Read: fsm.Stale, Rejections: books.Rejections.And(errNoTenant),
		}),
		api.Get("/report/moved", a.moved, api.Spec{
			Summary: "Money moved since a time, a part of the chain with each call", Auth: auth, Read: fsm.Stale, Rejections: fsm.Rejections{errNoTenant},
		}),
	}
}

type reportRequest struct {
	tenantOf
	Since api.Bound `query:"since"`
	From  string    `query:"from" doc:"First day in the ledger's time zone, instead of since"`
	To    string    `query:"to" doc:"Last day. What is owed is that of its end"`

	from, to ledger.Day
}

// Report is a digest for operators. It names no customer.
type Report struct {
	Tenant     string           `json:"tenant"`
	Since      api.Time         `json:"since"`
	Until      api.Time         `json:"until"`
	Moved      []Moved          `json:"moved"`
	NewUsers   int64            `json:"newUsers" doc:"Without those who have left; at most 100,000 are counted"`
	Wallets    WalletReport     `json:"wallets"`
	Payouts    PayoutReport     `json:"payouts"`
	Lines      LineReport       `json:"waitingLines"`
	Deliveries DeliveryReport   `json:"deliveries"`
	Books      []CurrencyReport `json:"books"`
	Alarms     []Alarm          `json:"alarms"`
	Chain      ChainReport      `json:"chain"`
}

// WalletReport counts wallets.
type WalletReport struct {
	Active int64 `json:"active"`
	Frozen int64 `json:"frozen"`
	Total  int64 `json:"total"`
}

// PayoutReport counts payouts that wait.
type PayoutReport struct {
	Requested int64 `json:"requested" doc:"For an administrator"`
	Approved  int64 `json:"approved" doc:"For the bank's file"`
	Submitted int64 `json:"submitted" doc:"For the bank"`
}

// LineReport counts the lines of a bank or of Stripe that wait for a person now, whatever the period.
type LineReport struct {
	Credits int64 `json:"credits"`
	Debits  int64 `json:"debits"`
}

// DeliveryReport counts webhook messages.
type DeliveryReport struct {
	Waiting int64 `json:"waiting"`
	Dead    int64 `json:"dead" doc:"Given up; they can be sent again"`
}

// CurrencyReport holds the books of a currency against themselves. Both differences
// must be 0.
type CurrencyReport struct {
	Currency string        `json:"currency"`
	Decimals int           `json:"decimals"`
	Owed     ledger.Amount `json:"owedMinor" doc:"To customers: all liabilities above zero"`
	Drift    ledger.Amount `json:"driftMinor" doc:"Of the liabilities from what came in less what went out"`
	Cards    ledger.Amount `json:"cardDriftMinor" doc:"Of what the card provider has stated from the ledger"`
}

// ChainReport is the public chain and its latest verification as a whole.
type ChainReport struct {
	Height     uint64   `json:"height"`
	Verified   uint64   `json:"verified" doc:"Entries from the first on that were recomputed"`
	VerifiedAt api.Time `json:"verifiedAt" nullable:"true"`
	BrokenAt   uint64   `json:"brokenAt,omitzero"`
	Reason     string   `json:"reason,omitzero"`
}

// MaxNewUsers keeps a report from reading all users.
const MaxNewUsers = 100_000

func (a *area) report(c *api.Call, in reportRequest) (out Report, err error) {
	if err := in.check(c); err != nil {
		return out, err
	}
	out = Report{Tenant: in.Tenant, Until: api.Time(store.TimeOf(c.Time())), Moved: []Moved{}, Books: []CurrencyReport{}}
	alarms, err := a.alarms(c, api.Empty{})
	if err != nil {
		return out, err
	}
	out.Alarms = alarms.Alarms
	var group books.Group
	err = c.Read(func(v *store.View) error {
		first, last, err := in.period(v)
		if err != nil {
			return err
		}
		out.Since, out.Until = api.Time(first), cmp.Or(api.Time(last), out.Until)
		for _, tenant := range books.Tenants(v, in.Tenant) {
			out.count(v, tenant, first, last)
			out.addSums(v, tenant, tenant != in.Tenant)
		}
		out.Lines = countWaiting(v, in.Tenant)
		scan, _ := ledger.LatestScan(v)
		out.Chain = ChainReport{Height: ledger.Size(v), Verified: scan.To, VerifiedAt: api.Time(scan.Recorded), BrokenAt: scan.BrokenAt, Reason: scan.Reason}
		if group, err = books.OpenGroup(c.Context, v, a.Services.Reader, in.Tenant); ledger.ErrNotReady.Is(err) && in.to == 0 {
			return nil // Until an upgrade has indexed the accounts, the sums have to do.
		}
		return err
	})
	if err == nil && group != nil {
		err = out.addOwed(group, in.to)
	}
	return out, err
}

// count adds the users of one tenant who came within a period, and its wallets, deliveries and payouts.
func (r *Report) count(v *store.View, tenant string, first, last store.Time) {
	for _, u := range identity.Users(v, tenant, nil) {
		if u.CreatedAt < first || r.NewUsers == MaxNewUsers {
			break
		}
		if last == 0 || u.CreatedAt <= last {
			r.NewUsers++
		}
	}
	w, d := wallet.StatsOf(v, tenant), outbox.CountsOf(v, tenant)
	r.Wallets = WalletReport{r.Wallets.Active + w.Active, r.Wallets.Frozen + w.Frozen, r.Wallets.Total + w.Total}
	r.Deliveries = DeliveryReport{r.Deliveries.Waiting + d.Waiting, r.Deliveries.Dead + d.Dead}
	waiting := func(s payment.Status) int64 {
		return payment.SumOf(v, tenant, s).Count + payment.SumOf(v, payment.ReturnsOf(tenant), s).Count
	}
	r.Payouts.Requested += waiting(payment.Requested)
	r.Payouts.Approved += waiting(payment.Approved)
	r.Payouts.Submitted += waiting(payment.Submitted)
}

// countWaiting counts the lines of a tenant's own bank account. A partner has none.
func countWaiting(r store.Reader, tenant string) (lines LineReport) {
	for _, u := range payment.AllUnmatched(r, tenant, true, nil) {
		if u.Debit {
			lines.Debits++
		} else {
			lines.Credits++
		}
	}
	return lines
}

// Moved is the money that one kind of entries has moved in one currency.
type Moved struct {
	Kind     string        `json:"kind"`
	Currency string        `json:"currency"`
	Count    int64         `json:"count"`
	Amount   ledger.Amount `json:"amountMinor" doc:"Without fees"`
	Fees     ledger.Amount `json:"feesMinor"`
}

type movedRequest struct {
	reportRequest
	Below int64 `query:"below" validate:"min=0" doc:"Height to go on below, 0 for the end of the chain"`
	Limit int   `query:"limit" clamp:"8192,8192" doc:"Entries to add up: some hundredths of a second"`
}

// MovedPage is what a part of the chain has moved.
type MovedPage struct {
	Moved []Moved `json:"moved"`
	Below uint64  `json:"below,omitzero" doc:"Where the next part begins, if there is one"`
}

// moved adds up a part of the chain, newest first. Amounts by kind and time are kept
// nowhere: that would cost every transfer, and a report is rare.
func (a *area) moved(c *api.Call, in movedRequest) (out MovedPage, err error) {
	out.Moved = []Moved{}
	if err := in.check(c); err != nil {
		return out, err
	}
	err = c.Read(func(v *store.View) error {
		since, until, err := in.period(v)
		if err != nil {
			return err
		}
		below := uint64(in.Below)
		if below == 0 || below > ledger.Size(v) {
			below = ledger.Size(v) + 1
		}
		if until != 0 {
			below = min(below, ledger.HeightAfter(v, until))
		}
		oldest := ledger.HeightAfter(v, since-1)
		first := max(oldest, below-min(below-1, uint64(in.Limit)))
		for height := below - 1; height >= first; height-- {
			f := ledger.FactAt(v, height-1)
			out.add(v, in.Tenant, &f)
		}
		if first > oldest {
			out.Below = first
		}
		return nil
	})
	return out, err
}

// add counts an entry if it moves money of a tenant or of one of its partners.
func (p *MovedPage) add(v *store.View, of string, f *ledger.Fact) {
	if len(f.Legs) == 0 {
		return // a fact without money
	}
	account, _ := ledger.Get(v, f.Legs[0].Account)
	tenant := account.Tenant
	if !identity.Within(v, tenant, of) {
		return
	}
	if f.Currency == "" { // An entry with several currencies counts once in each.
		var each []Moved
		for _, leg := range f.Legs {
			each = AddMoved(each, Moved{Kind: f.Kind, Currency: currencyIn(v, tenant, leg.Currency, tenant != of), Amount: max(leg.Net, 0)})
		}
		for _, m := range each {
			m.Count = 1
			p.Moved = AddMoved(p.Moved, m)
		}
		return
	}
	m := Moved{Kind: f.Kind, Currency: currencyIn(v, tenant, f.Currency, tenant != of), Count: 1, Amount: ledger.Amount(max(f.Amount, -f.Amount))}
	fees := ledger.System(tenant, ledger.Fees, f.Currency)
	if f.Legacy {
		fees = ledger.Legacy(v, tenant, ledger.Fees, f.Currency).ID
	}
	for _, leg := range f.Legs {
		if leg.Account == fees {
			m.Fees += leg.Net
		}
	}
	p.Moved = AddMoved(p.Moved, m)
}

// AddMoved adds to sums that stand in the order of kind and currency.
func AddMoved(sums []Moved, m Moved) []Moved {
	at, known := slices.BinarySearchFunc(sums, m, func(a, b Moved) int {
		return cmp.Or(cmp.Compare(a.Kind, b.Kind), cmp.Compare(a.Currency, b.Currency))
	})
	if !known {
		return slices.Insert(sums, at, m)
	}
	sum := &sums[at]
	sum.Count, sum.Amount, sum.Fees = sum.Count+m.Count, saturate(sum.Amount, m.Amount), saturate(sum.Fees, m.Fees)
	return sums
}

// saturate stops at the largest amount: a statistic is no money.
func saturate(a, b ledger.Amount) ledger.Amount {
	sum, err := a.Plus(b)
	if err != nil {
		return math.MaxInt64
	}
	return sum
}
