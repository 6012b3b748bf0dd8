package funds

import (
	"cmp"
	"strings"

	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/fsm/product/virtuoz/asset"
	"coffer/fsm/product/virtuoz/history"
	"coffer/store"
)

// Origin is the first event of an escrow's transaction, which its chain entry alone
// records. The recorded ones follow it; other transactions have only those.
func (t *Transaction) Origin(r store.Reader) []history.Event {
	if t.Reference.Type != OfEscrow {
		return nil
	}
	e, entry := t.event(), ledger.FactAt(r, t.Height-1)
	e.Sequence, e.Status, e.Height, e.At = 1, string(Posted), t.Height, t.CreatedAt
	e.Amount, e.Currency = int64(-entry.Legs[0].Net), entry.Currency
	e.ActorKind, e.Actor = fsm.User, t.CreatedBy
	return []history.Event{e}
}

// LegsAt are those of the chain entry at a height; there are none at 0.
func LegsAt(r store.Reader, height uint64) []Leg {
	if height == 0 {
		return nil
	}
	return legsOf(r, ledger.FactAt(r, height-1).Legs)
}

// Replay compares a transaction with its events, and with the chain entry that they name first.
func (t *Transaction) Replay(r store.Reader) *history.Replay {
	p := history.TrailOf(r, t.ID).Replay(r)
	p.Events = append(t.Origin(r), p.Events...)
	var last history.Event
	var review string
	var height uint64
	for _, last = range p.Events {
		review, height = cmp.Or(last.Fact("review").Text, review), cmp.Or(height, last.Height)
	}
	status := string(t.Status)
	if last.Kind == history.PayoutUpdated {
		status = string(t.PayoutStatus())
	}
	p.Compare("status", last.Status, status)
	p.Compare("currency", last.Currency, t.Currency)
	p.Compare("amount", asset.Format(ledger.Amount(last.Amount), t.Currency), asset.Format(t.Amount, t.Currency))
	if p.Whole {
		p.Compare("review.status", review, string(t.Review.Status))
		p.Compare("postings", t.describe(LegsAt(r, height)), t.describe(t.Legs))
	}
	return p
}

func (t *Transaction) describe(legs []Leg) string {
	var words []string
	for _, leg := range legs {
		words = append(words, string(leg.Account)+" "+FormatNet(leg.Net, t.Currency))
	}
	return strings.Join(words, ", ")
}

// ReplayWallets compares a customer's wallets with what their events say last, and with the
// sum of the chain entries that those name. Holds are left out: some have no event.
func ReplayWallets(r store.Reader, user store.ID, p *history.Replay) {
	for _, own := range positionsOf(r, user) {
		stored, _ := ledger.Get(r, own.Wallet)
		compare := func(field string, replayed ledger.Amount) {
			p.Compare(field+"."+own.Currency, FormatNet(replayed, own.Currency), asset.Format(stored.Balance(), own.Currency))
		}
		last, posted := own.replay(r, p.Events)
		if p.Whole || last.Kind != "" {
			compare("balance", ledger.Amount(last.Fact("available").Number+last.Fact("held").Number))
		}
		if p.Whole {
			compare("postings", posted)
		}
	}
}

// replay returns the last event of a wallet, and what the chain entries of all have posted to it.
func (p *position) replay(r store.Reader, events []history.Event) (last history.Event, posted ledger.Amount) {
	for _, e := range events {
		if e.Kind != history.WalletUpdated || e.Currency != p.Currency {
			continue
		}
		for _, leg := range LegsAt(r, e.Height) {
			if leg.Account == p.Wallet && e.Height != last.Height {
				posted += leg.Net
			}
		}
		last = e
	}
	return last, posted
}

// FormatNet writes an amount that may be below zero.
func FormatNet(net ledger.Amount, currency string) string {
	if net < 0 {
		return "-" + asset.Format(-net, currency)
	}
	return asset.Format(net, currency)
}
