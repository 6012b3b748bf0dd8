package task

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/payment"
	"coffer/fsm/settings"
	"coffer/http/api/clock"
	"coffer/http/service/stripe"
	"coffer/store"
)

const (
	// overlap is how much of a round the next one reads again. It covers a transaction that Stripe
	// lists late, and a clock that is wrong.
	overlap = store.Hour
	// sessionSlack is how far the time of a page at Stripe may be from that of its checkout.
	sessionSlack = 5 * store.Minute
	// depositsPerView bounds one look for the first checkout.
	depositsPerView = 4096
)

// Reconciliation reads Stripe's balance transactions, one page in a pass. It does what missed
// events would have done, and then books the page with its cursor. A leader that fails in between
// leaves the page to be read again, which changes nothing twice.
func Reconciliation(cards *stripe.Rail, alert func(text string, about ...any)) Task {
	r := &reconciler{cards: cards, alert: alert}
	r.idle.Begin()
	return Task{Name: "stripe", Begin: r.idle.BeginOn, Next: r.next, Pass: r.pass}
}

type reconciler struct {
	cards *stripe.Rail
	alert func(text string, about ...any)
	idle  Interval // until the first round has ended
}

func (r *reconciler) next(v store.Reader, now store.Time) (store.Time, bool) {
	check, every := payment.ProviderCheckOf(v, identity.AEVION), settings.StripeReconcileEvery.Of(v)
	switch {
	case check.Cursor.After != "":
		return now, true
	case check.CheckedAt != 0:
		return check.CheckedAt.Add(every), true
	}
	r.idle.Length = time.Duration(every) * time.Microsecond
	return r.idle.Next(v, now)
}

func (r *reconciler) pass(ctx context.Context, lead Lead) error {
	at, err := cursor(ctx, lead)
	if err != nil {
		return err
	}
	if at.Since == 0 {
		r.idle.Begin()
		return nil
	}
	page, err := r.cards.Balance(ctx, at, func(id string) (booked bool) {
		err := lead.Read(ctx, fsm.Stale, func(v *store.View) error {
			booked = payment.HasProviderEntry(v, identity.AEVION, id)
			return nil
		})
		return err == nil && booked // the command looks again
	})
	if err != nil {
		return err
	}
	recovered, err := r.catchUp(ctx, lead, &page)
	if err != nil {
		return err
	}
	if at.After = page.After; at.After == "" {
		at.Since = max(at.Since, at.Began.Add(-overlap))
	}
	err = submit(ctx, lead, payment.BookProvider, payment.ProviderPage{Tenant: identity.AEVION, Entries: page.Entries, Next: at, Recovered: recovered})
	if i := slices.IndexFunc(page.Entries, func(e payment.ProviderEntry) bool { return e.Kind == payment.EntryUnreadable }); i >= 0 && err == nil {
		r.alert("a Stripe balance transaction was not booked, because the ledger cannot hold its amount or Stripe does not show its payment; look it up in Stripe", "id", page.Entries[i].ID)
	}
	return err
}

// catchUp applies what a page says of top-ups, and counts the changes of wallets. It skips a
// refund or dispute that the ledger will never take.
func (r *reconciler) catchUp(ctx context.Context, lead Lead, page *stripe.Balance) (recovered int64, err error) {
	defer func() {
		if recovered > 0 {
			r.alert("Stripe has payments, refunds or disputes for which no webhook had arrived; they have now been booked", "count", recovered)
		}
	}()
	count := func(c payment.Credit) {
		if c.Transaction != "" && !c.Repeated {
			recovered++
		}
	}
	credits, err := asStripe(ctx, lead).Credit(lead, page.Received...)
	if err != nil {
		return 0, fmt.Errorf("credit payments: %w", err)
	}
	for _, c := range credits {
		count(c)
	}
	for _, taken := range page.Taken {
		taken.Tenant = identity.AEVION
		c, err := payment.TakeBack.Submit(asStripe(ctx, lead), lead, taken)
		if rejection, ok := errors.AsType[*fsm.Rejection](err); ok && (rejection.Is(ledger.ErrTooLarge) || rejection.Kind == fsm.Internal) {
			r.alert("a refund or dispute at Stripe cannot be booked; correct the wallet by hand", "payment", taken.External, "reason", rejection.Code)
		} else if err != nil {
			return recovered, fmt.Errorf("book the refunds and disputes of payment %s: %w", taken.External, err)
		}
		count(c)
	}
	return recovered, nil
}

func asStripe(ctx context.Context, lead Lead) stripe.Provider {
	return stripe.Provider{Caller: lead.Caller(ctx), Tenant: identity.AEVION}
}

// cursor is where the next page begins. The first round goes back to the first checkout by card;
// Since is zero while there is none. In an upgraded ledger, people may have corrected the past by
// hand, so it goes back only as far as the operator asks.
func cursor(ctx context.Context, lead Lead) (at payment.ProviderCursor, err error) {
	var after store.Cursor
	now := store.TimeOf(clock.Now(lead))
	for first := true; err == nil && (first || after != nil); first = false {
		err = lead.Read(ctx, fsm.Stale, func(v *store.View) error {
			stored := payment.ProviderCheckOf(v, identity.AEVION).Cursor
			if legacyMayHaveManualCorrections(v) {
				stored = legacyCursor(v, stored, now)
			}
			if stored.Since != 0 {
				at, after = stored, nil
				return nil
			}
			var deposits []payment.Payment
			deposits, after = store.Collect(payment.All(v, identity.AEVION, payment.In, after), depositsPerView)
			for i := range deposits { // the newest first
				if deposits[i].Rail == payment.Stripe {
					at.Since = deposits[i].CreatedAt.Add(-sessionSlack)
				}
			}
			return nil
		})
	}
	if at.After == "" {
		at.Began = now
	}
	return at, err
}

// creditPaid asks Stripe whether checkouts that are about to expire were paid, and credits those.
// They come in the order of their time.
func creditPaid(ctx context.Context, lead Lead, cards *stripe.Rail, due []payment.Payment) error {
	due = slices.DeleteFunc(slices.Clone(due), func(p payment.Payment) bool { return p.Rail != payment.Stripe })
	if cards == nil || len(due) == 0 {
		return nil
	}
	paid, err := cards.Paid(ctx, due[0].CreatedAt.Add(-sessionSlack), due[len(due)-1].CreatedAt.Add(sessionSlack))
	if err != nil {
		return err
	}
	paid = slices.DeleteFunc(paid, func(r payment.Receipt) bool {
		return !slices.ContainsFunc(due, func(p payment.Payment) bool { return p.ID == r.Checkout })
	})
	for some := range slices.Chunk(paid, payment.MaxProviderPage) {
		if _, err := asStripe(ctx, lead).Credit(lead, some...); err != nil {
			return err
		}
	}
	return nil
}
