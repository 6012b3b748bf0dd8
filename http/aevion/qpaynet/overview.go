package qpaynet

import (
	"errors"
	"time"

	"coffer/fsm"
	"coffer/fsm/identity/kyc"
	"coffer/fsm/identity/reputation"
	"coffer/fsm/ledger"
	"coffer/fsm/outbox"
	"coffer/fsm/wallet"
	"coffer/fsm/wallet/limits"
	"coffer/http/aevion/wire"
	"coffer/http/api"
	"coffer/store"
)

func (a *Area) overviewRoutes() []api.Route {
	return []api.Route{
		api.Get("/me/dashboard", a.dashboard, api.Spec{Summary: "Aggregated snapshot", Auth: api.Bearer}),
		api.Get("/stats", a.stats, wire.Private(api.Spec{Summary: "Public aggregates", Read: fsm.Stale})),
		api.Get("/health", a.health, api.Spec{Summary: "Liveness, storage, wallet count", Auth: api.PublicOrBearer, Read: fsm.Stale}),
	}
}

type currencyView struct {
	Count int64 `json:"count"`
	wire.BalanceSum
	balance ledger.Amount
}

type walletsView struct {
	ActiveCount     int64                   `json:"activeCount"`
	TotalBalanceKzt int64                   `json:"totalBalanceKzt"`
	ByCurrency      map[string]currencyView `json:"byCurrency"`
}

type monthView struct {
	InKzt   int64 `json:"inKzt"`
	OutKzt  int64 `json:"outKzt"`
	NetKzt  int64 `json:"netKzt"`
	TxCount int64 `json:"txCount"`
}

type dayView struct {
	Day    string `json:"day"`
	InKzt  int64  `json:"inKzt"`
	OutKzt int64  `json:"outKzt"`
}

type requestsView struct {
	Pending   int64 `json:"pending"`
	Paid      int64 `json:"paid"`
	Cancelled int64 `json:"cancelled"`
	Expired   int64 `json:"expired"`
}

type dashboardResponse struct {
	Wallets   walletsView       `json:"wallets"`
	ThisMonth monthView         `json:"thisMonth"`
	Last7Days []dayView         `json:"last7days"`
	Recent    []transactionView `json:"recentTransactions"`
	Requests  requestsView      `json:"paymentRequests"`
	Payouts   payoutSums        `json:"payouts"`
	KYC       struct {
		Status kyc.Status `json:"status"`
	} `json:"kyc"`
	Reputation struct {
		Score int64  `json:"score"`
		Rank  string `json:"rank"`
	} `json:"reputation"`
	Unread int64 `json:"unreadNotifications"`

	Incomplete bool `json:"recentTransactionsIncomplete,omitzero" doc:"Older ones are left out, because the archive cannot be read"`
}

// recentTransactions is how many a dashboard shows.
const recentTransactions = 5

func (a *Area) dashboard(c *api.Call, _ api.Empty) (out dashboardResponse, err error) {
	owner, now := user(c), c.Time().UTC()
	err = c.Read(func(v *store.View) error {
		out.Wallets = walletSums(v, owner)
		out.ThisMonth = monthOf(v, owner, now)
		out.Last7Days = lastDays(v, owner, now)
		page, _, err := ledger.HistoryOfOwner(v, owner).Page(nil, recentTransactions, func(*ledger.Movement) bool { return true })
		out.Incomplete = errors.As(err, new(*store.ArchiveError))
		if err != nil && !out.Incomplete {
			return err
		}
		people := a.Personal.In(v)
		out.Recent = make([]transactionView, len(page))
		for i := range page {
			out.Recent[i] = current(v, &page[i], people)
		}
		out.Payouts = sumsOf(v, string(owner))
		requests := wallet.RequestCountsOf(v, owner)
		out.Requests = requestsView{requests.Pending, requests.Paid, requests.Cancelled, requests.Expired}
		out.Unread = outbox.InboxOf(v, owner).Unread
		out.KYC.Status = kyc.StatusOf(v, c.Actor().Tenant, owner)
		out.Reputation.Score = reputation.Of(v, c.Actor().Tenant, owner).Score
		out.Reputation.Rank = reputation.RankOf(wire.Ladder(v), out.Reputation.Score).ID
		return nil
	})
	return out, err
}

func walletSums(v *store.View, owner store.ID) walletsView {
	sums := walletsView{ByCurrency: map[string]currencyView{}}
	for _, w := range wallet.ByOwner(v, owner, nil) {
		if w.Status == wallet.Closed {
			continue
		}
		if w.Status == wallet.Active {
			sums.ActiveCount++
		}
		balance := wallet.Balance(v, w.ID)
		if w.Currency == wire.KZT {
			sums.TotalBalanceKzt += int64(balance)
		}
		view := sums.ByCurrency[w.Currency]
		view.Count, view.balance = view.Count+1, view.balance+balance
		view.BalanceSum = wire.BalanceSum(wire.In(w.Currency, view.balance))
		sums.ByCurrency[w.Currency] = view
	}
	return sums
}

func monthOf(v *store.View, owner store.ID, now time.Time) monthView {
	month, _ := limits.MonthOf(store.TimeOf(now))
	volume := limits.VolumeOf(v, owner, month)
	sum := monthView{TxCount: volume.Moves}
	for _, day := range volume.Days {
		sum.InKzt += day.In
		sum.OutKzt += day.Out
	}
	sum.NetKzt = sum.InKzt - sum.OutKzt
	return sum
}

// lastDays are seven days, oldest first, in UTC.
func lastDays(v *store.View, owner store.ID, now time.Time) []dayView {
	days := make([]dayView, 0, 7)
	for back := 6; back >= 0; back-- {
		at := now.AddDate(0, 0, -back)
		month, number := limits.MonthOf(store.TimeOf(at))
		view := dayView{Day: at.Format(time.DateOnly)}
		for _, day := range limits.VolumeOf(v, owner, month).Days {
			if day.Day == number {
				view.InKzt, view.OutKzt = day.In, day.Out
			}
		}
		days = append(days, view)
	}
	return days
}

type statsResponse struct {
	Service        string        `json:"service"`
	ActiveWallets  int64         `json:"activeWallets"`
	TotalWallets   int64         `json:"totalWallets"`
	Transactions   int64         `json:"totalTransactions"`
	TotalDeposited ledger.Amount `json:"totalDepositedKzt"`
	TotalVolume    ledger.Amount `json:"totalVolumeKzt"`
}

func (a *Area) stats(c *api.Call, _ api.Empty) (out statsResponse, err error) {
	err = wire.ReadPayments(c, func(v *store.View) error {
		s := wallet.StatsOf(v, c.Actor().Tenant)
		out = statsResponse{"qpaynet", s.Active, s.Total, s.Transactions, s.Deposited, s.Transferred}
		return nil
	})
	return out, err
}

type healthResponse struct {
	wire.ModuleHealth
	Wallets    *int64    `json:"wallets,omitzero" nullable:"false" doc:"In production only for staff who see money, unless COFFER_PUBLIC_CHAIN is on"`
	Pool       *struct{} `json:"pool"`
	Encryption string    `json:"encryption"`
	Stuck      int64     `json:"stuckWebhookDeliveries"`
}

func (a *Area) health(c *api.Call, _ api.Empty) (out healthResponse, err error) {
	out.Encryption = "enabled" // no node starts without a key
	out.ModuleHealth, err = wire.Alive(c, "qpaynet", func(v *store.View) error {
		if wire.SeesCounts(c, v) {
			out.Wallets = new(wallet.StatsOf(v, c.Actor().Tenant).Active)
		}
		out.Stuck = outbox.CountsOf(v, c.Actor().Tenant).Dead
		return nil
	})
	return out, err
}
