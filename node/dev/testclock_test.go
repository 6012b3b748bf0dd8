package dev_test

import (
	"net/http"
	"net/http/httptest"
	"strconv"
	"testing"
	"time"

	"coffer/http/api"
	"coffer/http/api/clock/clocktest"
	"coffer/http/ledger/client"
)

func TestWhatFallsDueCanBeReadWhenTheClockHasMoved(t *testing.T) {
	l, ctx := newSite(t).newShop("shop"), t.Context()
	for i, jump := range []time.Duration{time.Hour, 100 * day, 49 * 365 * day} {
		due := must(l.Now(ctx)).Add(jump)
		later := due.Add(day)
		first := must(l.PlaceHold(ctx, client.NewHold{Debit: "ann", Credit: "bank", Amount: 100, ExpiresAt: &due}))
		must(l.PlaceHold(ctx, client.NewHold{Debit: "ann", Credit: "bank", Amount: 7, ExpiresAt: &later}))
		must(l.AdvanceTo(ctx, due))
		equal(t, must(l.Hold(ctx, first.ID)).Status, "expired")
		equal(t, l.account("ann").Held, 7)
		expiries := 0
		for event, err := range l.Events(ctx, "") {
			if must(event, err).Type == "hold.expired" {
				expiries++
			}
		}
		equal(t, expiries, 2*i+1)
		l.expectBank(due.Format(time.DateOnly), 10000)
	}
	equal(t, must(l.SettlePayout(ctx, l.order("ann", "1"))).Status, "settled")
}

func TestTheClockOnlyMovesForwardAndWithinItsLimit(t *testing.T) {
	l, ctx := newSite(t).newLedger("shop", "UTC"), t.Context()
	refused(t, errorOf(l.Advance(ctx, 0)), "invalid_request", "seconds")
	refused(t, errorOf(l.Advance(ctx, -day)), "invalid_request", "seconds")
	refused(t, errorOf(l.Advance(ctx, 51*365*day)), "invalid_request", "50 years")
	refused(t, errorOf(l.AdvanceTo(ctx, time.Date(9999, 1, 1, 0, 0, 0, 0, time.UTC))), "invalid_request", "50 years")
	refused(t, errorOf(l.AdvanceTo(ctx, clocktest.Now().Add(-day))), "invalid_request", "never goes back")
	refused(t, errorOf(l.AdvanceTo(ctx, time.Time{})), "invalid_request", "never goes back")
	refused(t, errorOf(l.Advance(ctx, day, client.DryRun())), api.CodeNoDryRun, "")
	equal(t, must(l.Now(ctx)).Sub(clocktest.Now()).Round(day), 0)
}

func TestAWebhookIsSignedWithTheRealTime(t *testing.T) {
	l, ctx := newSite(t).newLedger("shop", "UTC"), t.Context()
	stamps := make(chan string, 100)
	receiver := httptest.NewServer(http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) { stamps <- r.Header.Get("Webhook-Timestamp") }))
	defer receiver.Close()
	must(l.AddWebhook(ctx, receiver.URL))
	must(l.Advance(ctx, 90*day))
	l.open("bank", "ann", "EUR")
	signed := time.Unix(must(strconv.ParseInt(<-stamps, 10, 64)), 0)
	equal(t, signed.Sub(clocktest.Now()).Round(day), 0)
}
